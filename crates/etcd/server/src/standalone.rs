//! A single-member cluster started by running `etcd --data-dir …` in the terminal.

use crate::{Cluster, backend};
use bytes::Bytes;
use etcd_client::Client;
use mvcc::{BucketKey, Write, backend::Bucket, bolt};
use prost::Message;
use sim::{Process, Sim};
use std::rc::Rc;
use wire::mvccpb::KeyValue;

/// The configuration of a standalone member.
#[derive(Clone, Debug)]
pub struct Alone {
    /// `--name`
    pub name: String,
    /// The first of `--listen-client-urls`.
    pub client_url: String,
    /// The first of `--listen-peer-urls`.
    pub peer_url: String,
    /// The contents of `member/snap/db` in the data directory, if that file exists.
    pub saved: Option<Bytes>,
}

/// A running standalone member. Dropping it stops the member.
pub struct Running {
    cluster: Cluster,
}

/// Reads the rows to restore from a database file. The old cluster's membership is omitted.
pub(crate) fn rows(file: &Bytes) -> Result<Vec<Write>, String> {
    let mut out = Vec::new();
    for (name, rows) in bolt::read(file).map_err(|e| e.to_string())? {
        let Some(bucket) = Bucket::ALL.into_iter().find(|b| b.name().as_bytes() == &name[..]) else {
            continue;
        };
        for (k, v) in rows {
            match bucket {
                Bucket::Key => {
                    let key = BucketKey::from_bytes(&k).ok_or("a row of bucket key has no revision")?;
                    let value = KeyValue::decode(v).map_err(|e| e.to_string())?;
                    out.push(Write::Row(key, Rc::new(value)));
                }
                Bucket::Alarm | Bucket::Auth | Bucket::AuthRoles | Bucket::AuthUsers | Bucket::Lease => {
                    out.push(Write::Put(bucket, k, v));
                }
                Bucket::Meta if k.ends_with(b"CompactRev") => out.push(Write::Put(bucket, k, v)),
                _ => {}
            }
        }
    }
    Ok(out)
}

impl Alone {
    /// Starts the member in a new process with its own disk.
    ///
    /// # Errors
    /// The database file is invalid.
    pub fn start(self, sim: &Sim) -> Result<Running, String> {
        let process_name = format!("{}@{}", self.name, sim.unix_nanos());
        if let Some(file) = &self.saved {
            let disk = sim.disk(&process_name);
            for part in backend::record(&rows(file)?) {
                disk.append(backend::FILE, part);
            }
        }
        let cluster = Cluster::standalone(sim, &process_name, &self.name, self.client_url, self.peer_url);
        Ok(Running { cluster })
    }
}

impl Running {
    /// Exports the current database as a bbolt file.
    pub fn saved(&self) -> Option<Bytes> {
        self.cluster.saved(0)
    }

    /// Returns the member's recent log output.
    pub fn log(&self) -> Vec<crate::LogLine> {
        self.cluster.log(0)
    }

    /// A client of it that runs in `process`.
    pub fn client(&self, process: &Process) -> Client {
        self.cluster.client(process)
    }
}

impl Drop for Running {
    fn drop(&mut self) {
        self.cluster.stop(0);
    }
}
