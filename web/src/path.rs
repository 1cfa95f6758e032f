//! The one path as rows: which stages there are, in which process, and which of the way back share a row.

use trace::Stage;

/// The way down: a stage and the group it belongs to. Position means depth: clients at the top, the disk at the bottom.
pub const WRITE: &[(Stage, Group)] = &[
    (Stage::Kubectl, Group::Client),
    (Stage::Http, Group::ApiServer),
    (Stage::Authn, Group::ApiServer),
    (Stage::Authz, Group::ApiServer),
    (Stage::Decode, Group::ApiServer),
    (Stage::Default, Group::ApiServer),
    (Stage::Mutate, Group::ApiServer),
    (Stage::Strategy, Group::ApiServer),
    (Stage::Validate, Group::ApiServer),
    (Stage::Admit, Group::ApiServer),
    (Stage::Storage, Group::ApiServer),
    (Stage::Convert, Group::ApiServer),
    (Stage::Codec, Group::ApiServer),
    (Stage::Transformer, Group::ApiServer),
    (Stage::ClientTxn, Group::ApiServer),
    (Stage::Propose, Group::Etcd),
    (Stage::Append, Group::Etcd),
    (Stage::Quorum, Group::Etcd),
    (Stage::Commit, Group::Etcd),
    (Stage::Apply, Group::Etcd),
    (Stage::Mvcc, Group::Etcd),
    (Stage::DbPage, Group::Etcd),
];

/// The way back: a stage and the row of the way down that it shares.
pub const READ: &[(Stage, Stage)] = &[
    (Stage::Watcher, Stage::Kubectl),
    (Stage::Response, Stage::Http),
    (Stage::WatchCache, Stage::Storage),
    (Stage::Reflector, Stage::Codec),
    (Stage::TxnResponse, Stage::ClientTxn),
    (Stage::EtcdWatch, Stage::Propose),
];

/// Where a stage runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Group {
    Client,
    ApiServer,
    Etcd,
}

impl Group {
    /// Its name; the same in every language.
    pub fn name(self) -> &'static str {
        match self {
            Group::Client => "kubectl",
            Group::ApiServer => "apiserver",
            Group::Etcd => "etcd",
        }
    }
}

/// Returns the stage's position in the write pipeline, from 1.
pub fn number(stage: Stage) -> Option<usize> {
    WRITE.iter().position(|(s, _)| *s == stage).map(|i| i + 1)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn transformer_is_the_fourteenth_of_twenty_two() {
        assert_eq!(WRITE.len(), 22);
        assert_eq!(number(Stage::Transformer), Some(14));
        assert_eq!(number(Stage::Response), None);
    }

    #[test]
    fn the_way_back_shares_rows_that_exist() {
        for (_, row) in READ {
            assert!(number(*row).is_some(), "{row:?}");
        }
    }
}
