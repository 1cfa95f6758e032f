//! Rotates the encryption key, in the steps of the Kubernetes documentation.
//!
//! | Step | Local key | KMS |
//! |---|---|---|
//! | 1 | Add the new key second, on every server | Rotate the KEK in the plugin |
//! | 2 | Make it the first key, on every server | Wait until every server has a seed for it |
//! | 3 | Rewrite every Secret | Rewrite every Secret |
//! | 4 | Remove the old key | Destroy the old KEK |
//!
//! A fault can delay a create that was encrypted with the old key until after step 3. Step 4 therefore waits for
//! the end of the run, and follows a second rewrite.

use crate::history::History;
use crate::patience::{Patience, require_service};
use crate::{Outcome, Plan, Provider, Reached, Request, Violation, keys};
use etcd_soak::between;
use futures::lock::Mutex;
use sim::Process;
use std::cell::RefCell;
use std::rc::Rc;

/// The administrator who rotates the keys.
pub(crate) struct Operator {
    process: Process,
    provider: Provider,
    automatic_reload: bool,
    history: Rc<History>,
    patience: Rc<Patience>,
    /// The numbers of the local keys or the KEKs, newest first.
    keys: RefCell<Vec<u8>>,
    /// Held during a rotation, so that another waits.
    rotating: Mutex<()>,
}

impl Operator {
    pub fn new(plan: &Plan, history: Rc<History>, patience: Rc<Patience>) -> Operator {
        Operator {
            process: patience.sim.process("operator"),
            provider: plan.provider,
            automatic_reload: plan.automatic_reload,
            history,
            patience,
            keys: RefCell::new(vec![1]),
            rotating: Mutex::default(),
        }
    }

    pub fn has_old_keys(&self) -> bool {
        self.keys.borrow().len() > 1
    }

    /// Runs steps 1 to 3.
    pub async fn rotate(&self) -> Result<(), Violation> {
        let _rotating = self.rotating.lock().await;
        let old = self.keys.borrow().clone();
        let new = [old[0] + 1];
        let keys = [&new[..], &old].concat();
        if self.provider == Provider::Kms {
            self.rotate_kek().await?;
        } else {
            self.roll_out(&[&old[..], &new].concat()).await?;
            self.roll_out(&keys).await?;
        }
        self.keys.replace(keys);
        self.rewrite().await
    }

    async fn rotate_kek(&self) -> Result<(), Violation> {
        let (servers, key_id) = (&self.history.servers, kms::Plugin::new(self.process.sim()).rotate(None));
        for server in servers.all() {
            let check = async || {
                let key = servers.get(server).transformers().kms_providers()[0].write_key();
                key.filter(|key| key.key_id == key_id).map(drop).ok_or(Violation::KeysOutdated { server })
            };
            self.patience.retry(check).await?;
        }
        Ok(())
    }

    /// Changes the local keys in the file, and returns when every server has them.
    async fn roll_out(&self, keys: &[u8]) -> Result<(), Violation> {
        let (servers, config) = (&self.history.servers, keys::configuration(self.provider, keys));
        servers.config.replace(config.clone());
        for server in servers.all() {
            let (process, is_current) =
                (servers.process(server), || servers.get(server).encryption_config() == config);
            let starts = process.starts();
            // A server that is down reads the file when its fault ends.
            if !self.automatic_reload && process.alive() && !is_current() {
                servers.start(server);
            }
            let check = async || {
                if is_current() {
                    servers.check_ready(server)
                } else {
                    Err(Violation::KeysOutdated { server })
                }
            };
            let was_current = is_current();
            self.patience.retry(check).await?;
            if !was_current && process.starts() == starts {
                self.history.findings.count(Reached::ConfigReloaded);
            }
        }
        Ok(())
    }

    /// Updates every Secret without changing it, like `kubectl get secrets -o json | kubectl replace -f -`.
    pub async fn rewrite(&self) -> Result<(), Violation> {
        let (history, rng) = (&self.history, self.process.sim().rng("soak/operator"));
        let attempt = async || {
            let server = between(&rng, 0, history.servers.all().end - 1);
            let Outcome::List(_, secrets) = history.call(&self.process, server, "", Request::List(0)).await
            else {
                return require_service(false);
            };
            for (name, old) in secrets {
                match history.call(&self.process, server, &name, Request::Update(old.clone())).await {
                    Outcome::Secret(new) if new != old => history.findings.count(Reached::Rewritten),
                    Outcome::Failed(_) => return require_service(false),
                    // It has the new key already, or another client has written or deleted it.
                    _ => {}
                }
            }
            Ok(())
        };
        self.patience.retry(attempt).await
    }

    /// Runs step 4, and restarts the servers, so that they forget the old keys and what they have decrypted.
    pub fn remove_old_keys(&self) {
        let (History { servers, findings, .. }, mut keys) = (&*self.history, self.keys.borrow_mut());
        let plugin = kms::Plugin::new(self.process.sim());
        for _ in keys.drain(1..) {
            if self.provider == Provider::Kms {
                plugin.destroy(&plugin.key_ids()[0]).expect("the oldest KEK is not the current one");
                findings.count(Reached::KekRotated);
            } else {
                findings.count(Reached::LocalKeyRotated);
            }
        }
        servers.config.replace(keys::configuration(self.provider, &keys));
        servers.all().for_each(|server| servers.start(server));
    }
}
