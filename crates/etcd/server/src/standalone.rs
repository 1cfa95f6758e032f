//! A single-member cluster started by running `etcd --data-dir …` in the terminal.

use crate::snapshot::{SnapshotError, restorable_rows};
use crate::{Cluster, backend};
use bytes::Bytes;
use sim::Sim;

/// The configuration of a standalone member.
#[derive(Clone, Debug)]
pub struct StandaloneConfig {
    /// `--name`
    pub name: String,
    /// The first of `--listen-client-urls`.
    pub client_url: String,
    /// The first of `--listen-peer-urls`.
    pub peer_url: String,
    /// The contents of `member/snap/db` in the data directory, if that file exists.
    pub database: Option<Bytes>,
}

/// A running standalone member. Dropping it stops the member.
pub struct StandaloneMember {
    cluster: Cluster,
}

impl StandaloneConfig {
    /// Starts the member in a new process with its own disk.
    ///
    /// # Errors
    /// The database file is invalid.
    pub fn start(self, sim: &Sim) -> Result<StandaloneMember, SnapshotError> {
        let process_name = format!("{}@{}", self.name, sim.unix_nanos());
        if let Some(file) = &self.database {
            let disk = sim.disk(&process_name);
            for part in backend::record(&restorable_rows(file)?) {
                disk.append(backend::FILE, part);
            }
        }
        let cluster = Cluster::standalone(sim, &process_name, &self.name, self.client_url, self.peer_url);
        Ok(StandaloneMember { cluster })
    }
}

impl StandaloneMember {
    /// Exports the current database as a bbolt file.
    pub fn export_database(&self) -> Option<Bytes> {
        self.cluster.export_database(0)
    }

    /// Returns the member's recent log output.
    pub fn log(&self) -> Vec<crate::LogLine> {
        self.cluster.log(0)
    }
}

impl Drop for StandaloneMember {
    fn drop(&mut self) {
        self.cluster.stop(0);
    }
}
