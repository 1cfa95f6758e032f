//! Copies the keys of one revision into a new database, for a cluster to start on.
//!
//! The copy has no old revisions, so it takes memory for the live data only. Keys keep their revisions, versions and
//! leases. Members, alarms and etcd's users belong to the cluster that the file came from, and are left behind.

use crate::past::Past;
use crate::startup::Settings;
use crate::{Selection, State};
use apimachinery::json::Json;
use apimachinery::time::Time;
use apimachinery::types::OrZero;
use apimachinery::types::apiregistrationv1::APIService;
use apimachinery::types::corev1::RangeAllocation;
use apimachinery::types::metav1::ObjectMeta;
use apimachinery::types::networkingv1::ServiceCIDR;
use bytes::Bytes;
use cluster::World;
use indexmap::IndexMap;
use inspect::database::IndexedRow;
use mvcc::backend::meta;
use mvcc::{Backend, Bucket, BucketKey, Revision, Write};
use protocol::Config;
use protocol::backup::{Failure, Gap, Startup, ValueError};
use protocol::snapshot::Checksum;
use std::collections::BTreeMap;
use std::rc::Rc;
use wire::Message;
use wire::leasepb::Lease;
use wire::mvccpb::KeyValue;

/// The TTL of a lease that is not to expire, in seconds: ten years.
const LASTING_TTL: i64 = 10 * 365 * 24 * 3600;
/// The number of the last written objects that are searched for the newest timestamp.
const RECENT: usize = 1000;
/// The number of rows in each commit to the copy.
const COMMIT: usize = 10_000;
/// What keeps the objects as they are. A webhook has no server here, and would reject even the API server's own writes.
const APISERVER_FLAGS: &str = "--watch-cache=false --etcd-compaction-interval=0 \
    --disable-admission-plugins=MutatingAdmissionWebhook,ValidatingAdmissionWebhook";
/// etcd's default quota in bytes.
const DEFAULT_QUOTA: u64 = 2 << 30;

/// What to copy.
#[derive(Clone, Debug, Default)]
pub struct CopyOptions {
    /// Of the objects in namespaces, only those of this one.
    pub namespace: Option<String>,
    /// Whether controllers or kubelets will run. Leases then have their stored TTL, and the API server maintains its
    /// own objects. Otherwise only a client's request changes anything.
    pub is_rehearsal: bool,
    /// The text of the cluster's EncryptionConfiguration.
    pub encryption: Option<String>,
}

/// A database with the keys of one revision, and the settings that a cluster needs to serve them.
pub struct ClusterCopy {
    /// The rows.
    pub database: Backend,
    /// Everything else.
    pub settings: Settings,
}

impl ClusterCopy {
    /// Serializes the copy for another instance of this build: a bbolt file, the settings, and their length as a
    /// little-endian u32.
    pub fn into_bytes(self) -> Vec<u8> {
        let (mut parts, settings) = (self.database.database().snapshot(), protocol::encode(&self.settings));
        parts.push([&settings[..], &(settings.len() as u32).to_le_bytes()].concat().into());
        parts.concat()
    }

    /// Reads the result of [`Self::into_bytes`].
    pub fn from_bytes(mut file: Bytes) -> Result<Self, String> {
        let length = file.last_chunk().map(|length| u32::from_le_bytes(*length) as usize);
        let end =
            length.and_then(|length| (file.len() - 4).checked_sub(length)).ok_or("the copy is truncated")?;
        let settings = file.split_off(end);
        let settings = protocol::decode(&settings[..settings.len() - 4])?;
        Ok(Self { database: mvcc::Backend::open(&file).map_err(|e| e.to_string())?, settings })
    }

    /// Boots a cluster on the copy. The file's settings come before those of `config`, which therefore win, and the
    /// clock starts at the later of their dates.
    ///
    /// # Errors
    /// A message for the user if the configuration is invalid.
    pub fn boot(&self, config: Config) -> Result<World, String> {
        let Settings { startup, start_date, apiserver_flags, encryption, .. } = &self.settings;
        let flags = apiserver_flags.as_ref().map(|flags| flags.join(" "));
        let quota = DEFAULT_QUOTA.max(2 * self.database.size());
        let config = Config {
            kube: config.kube && flags.is_some(),
            start_date: config.start_date.max(*start_date),
            encryption: encryption.clone(),
            apiserver_flags: format!(
                "{APISERVER_FLAGS} {} {}",
                flags.unwrap_or_default(),
                config.apiserver_flags
            ),
            etcd_flags: format!("--quota-backend-bytes={quota} {}", config.etcd_flags),
            ..config
        };
        World::boot_on(config, &self.database, !startup.is_rehearsal)
    }
}

impl State<'_> {
    /// Returns the live rows that a copy would have, oldest first.
    fn rows_to_copy(&self, namespace: Option<&str>) -> Vec<&IndexedRow> {
        let is_wanted =
            |key| namespace.is_none_or(|name| [b"", name.as_bytes()].contains(&self.group(key).namespace));
        let everything = Selection::default();
        let entries = self.entries(&everything).filter(|entry| is_wanted(entry.history.key));
        let mut rows: Vec<&IndexedRow> = entries.filter_map(|entry| entry.live()).collect();
        rows.sort_unstable_by_key(|row| row.bucket_key());
        rows.dedup_by_key(|row| row.bucket_key());
        rows
    }

    /// Returns the size in bytes of the live rows in each namespace. Those in none have an empty name.
    pub fn sizes(&self) -> IndexMap<&[u8], u64> {
        let mut sizes = IndexMap::new();
        for entry in self.entries(&Selection::default()) {
            if let Some(row) = entry.live() {
                *sizes.entry(self.group(entry.history.key).namespace).or_default() += u64::from(row.size);
            }
        }
        sizes
    }

    /// Copies the live keys, and checks that each object can be read.
    ///
    /// # Errors
    /// If a row cannot be read from the file, or etcd would refuse it.
    pub async fn copy(&self, options: &CopyOptions) -> Result<ClusterCopy, ValueError> {
        let rows = self.rows_to_copy(options.namespace.as_deref());
        let mut database = Backend::new();
        for rows in rows.chunks(COMMIT) {
            let mut writes = Vec::new();
            for (row, kv) in rows.iter().zip(self.backup.read_all(rows).await) {
                writes.push(
                    Write::checked_row(row.bucket_key(), kv?)
                        .map_err(|e| ValueError::Invalid(e.to_string()))?,
                );
            }
            database.commit(writes);
        }
        database.commit(self.bookkeeping(options.is_rehearsal));
        let objects = || database.rows().map(|(_, kv)| kv).filter(|kv| self.group(&kv.key).is_object());
        let recent = objects().skip(objects().count().saturating_sub(RECENT));
        let newest = recent.filter_map(|kv| newest_time(&self.decrypter.object(kv).ok()?)).max();
        let (resources, gaps) = self.survey(&Vec::from_iter(objects())).await;
        let settings = Settings {
            startup: Startup {
                revision: self.revision,
                keys: rows.len() as u64,
                namespace: options.namespace.clone(),
                is_rehearsal: options.is_rehearsal,
                writes: Vec::new(),
                gaps,
            },
            // Timestamps are truncated to seconds.
            start_date: newest
                .map(|time| (time.unix_nanos() / 1_000_000_000 + 1).clamp(0, u32::MAX.into()) as u32),
            apiserver_flags: self.apiserver_flags().await,
            encryption: options.encryption.as_deref().map(without_kms),
            resources,
        };
        Ok(ClusterCopy { database, settings })
    }

    /// Returns the leases, and the compaction that sets the copy's revision.
    fn bookkeeping(&self, leases_expire: bool) -> Vec<Write> {
        let lease = |stored: &Lease| {
            let lease =
                if leases_expire { *stored } else { Lease { ttl: LASTING_TTL, remaining_ttl: 0, ..*stored } };
            Write::Put(Bucket::Lease, lease.id.to_be_bytes().to_vec().into(), lease.encode_to_vec().into())
        };
        let revision = BucketKey { rev: Revision::new(self.revision, 0), tombstone: false }.to_bytes();
        let compaction = [meta::SCHEDULED_COMPACT, meta::FINISHED_COMPACT]
            .map(|key| Write::Put(Bucket::Meta, key.into(), revision.clone()));
        self.backup.snapshot.model.leases().iter().map(lease).chain(compaction).collect()
    }

    /// Returns each resource with one of its keys and its number of objects, and what no API server here can serve.
    async fn survey(&self, objects: &[&Rc<KeyValue>]) -> (Vec<(String, Vec<u8>, u64)>, Vec<Gap>) {
        let (mut resources, mut unreadable, mut gaps) = (IndexMap::new(), IndexMap::new(), Vec::new());
        let mut removed = BTreeMap::<_, Vec<_>>::new();
        for kv in objects {
            let resource = String::from_utf8_lossy(&self.group(&kv.key).resource).into_owned();
            let checked = self.check(kv);
            if let Err(ValueError::Removed(kind)) = checked {
                removed.entry(kind).or_default().push(self.identity(&kv.key));
                continue;
            }
            if let Err(error) = checked {
                let first = || (0, Failure { object: self.identity(&kv.key), error });
                unreadable.entry(resource.clone()).or_insert_with(first).0 += 1;
            } else if resource == "apiservices"
                && let Some(service) = self
                    .decrypter
                    .object(kv)
                    .and_then(|o| self.served(kv, o))
                    .ok()
                    .and_then(|o| APIService::from_json(&o).ok())
                && service.spec().service().is_some()
            {
                gaps.push(Gap::Aggregated { name: service.name().to_owned() });
            }
            resources.entry(resource).or_insert_with(|| (kv.key.to_vec(), 0)).1 += 1;
        }
        for (resource, (key, _)) in &resources {
            if self
                .definition(key)
                .await
                .is_some_and(|d| d.spec().conversion().or_zero().strategy() == "Webhook")
            {
                gaps.push(Gap::ConversionWebhook { resource: resource.clone() });
            }
        }
        let webhooks = ["mutatingwebhookconfigurations", "validatingwebhookconfigurations"];
        gaps.extend(
            webhooks.iter().any(|name| resources.contains_key(*name)).then_some(Gap::AdmissionWebhooks),
        );
        gaps.extend(removed.into_iter().map(|(kind, objects)| Gap::Removed { kind, objects }));
        let is_altered = self.backup.snapshot.info.checksum == Checksum::Mismatch;
        gaps.extend(is_altered.then_some(Gap::WrongChecksum));
        gaps.splice(..0, unreadable.into_values().map(|(count, first)| Gap::Unreadable { count, first }));
        (resources.into_iter().map(|(resource, (key, count))| (resource, key, count)).collect(), gaps)
    }

    /// Returns the flags that the file's API server had, as far as the file tells; `None` if it had none. With other
    /// ranges, the repair loops would rewrite the allocations.
    async fn apiserver_flags(&self) -> Option<Vec<String>> {
        let root = self.root()?;
        let range = async |name: &str| {
            let allocation = self.last_object(root, &format!("ranges/{name}")).await?;
            Some(RangeAllocation::from_json(&allocation).ok()?.range().to_owned())
        };
        let cidr = self.last_object(root, "servicecidrs/kubernetes").await;
        let cidrs =
            cidr.and_then(|cidr| Some(ServiceCIDR::from_json(&cidr).ok()?.spec().cidrs().to_vec().join(",")));
        let flags = [
            ("etcd-prefix", Some(String::from_utf8_lossy(root).into_owned())),
            ("service-cluster-ip-range", cidrs.or(range("serviceips").await)),
            ("service-node-port-range", range("servicenodeports").await),
        ];
        // The values come from the file, and must not add flags of their own.
        let is_word = |value: &String| !value.is_empty() && value.bytes().all(|byte| byte.is_ascii_graphic());
        Some(
            flags
                .into_iter()
                .filter_map(|(name, value)| Some(format!("--{name}={}", value.filter(is_word)?)))
                .collect(),
        )
    }
}

/// Returns the time of an object's last write, as the API server recorded it.
fn newest_time(object: &Json) -> Option<Time> {
    let meta = ObjectMeta::from_json(object.get("metadata")?).ok()?;
    meta.managed_fields().iter().filter_map(|entry| entry.time()).chain(meta.creation_timestamp()).max()
}

/// Replaces the KMS providers of a configuration. The API server would wait for their plugins for ever.
fn without_kms(text: &str) -> String {
    let Ok(mut config) = apimachinery::yaml::to_json(text.as_bytes()) else { return text.to_owned() };
    for entry in config.get_mut("resources").and_then(Json::as_arr_mut).into_iter().flatten() {
        let Some(providers) = entry.get_mut("providers").and_then(Json::as_arr_mut) else { continue };
        providers.retain(|provider| provider.get("kms").is_none());
        if providers.is_empty() {
            providers.push(Json::parse(br#"{"identity":{}}"#).expect("it is JSON"));
        }
    }
    apimachinery::yaml::from_json(&config)
}
