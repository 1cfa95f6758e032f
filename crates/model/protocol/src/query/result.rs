//! Pairs a query with the type of its result, on both sides of the worker boundary.

use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use serde_bytes::ByteBuf;

use super::AnyQuery;

/// A request for data that a view needs.
///
/// The engine encodes a result through its query, and the page decodes it by the type of that query:
///
/// ```
/// # use protocol::query::*;
/// let result = ClusterQuery {}.found(Cluster::default());
/// let cluster: Cluster = result.decode::<ClusterQuery>().unwrap();
/// assert_eq!(cluster, Cluster::default());
/// ```
///
/// So the engine cannot respond with another type,
///
/// ```compile_fail,E0308
/// # use protocol::query::*;
/// let result = ClusterQuery {}.found(Keys::new(1, 0, 0));
/// ```
///
/// and the page cannot expect one:
///
/// ```compile_fail,E0308
/// # use protocol::query::*;
/// let result = ClusterQuery {}.found(Cluster::default());
/// let keys: Keys = result.decode::<ClusterQuery>().unwrap();
/// ```
pub trait Query: Into<AnyQuery> + 'static {
    /// What the engine responds with if the subject exists.
    type Result: Serialize + DeserializeOwned;

    /// Encodes the result of this query.
    fn found(&self, result: Self::Result) -> QueryResult {
        QueryResult(Ok(crate::encode(&result).into()))
    }

    /// Encodes the result if there is one. `None` is not found, without a reason.
    fn found_if_some(&self, result: Option<Self::Result>) -> QueryResult {
        result.map_or_else(|| QueryResult::not_found(""), |result| self.found(result))
    }

    /// Encodes what was read from a member. `None` means that it is not running.
    fn found_if_available(&self, result: Option<Self::Result>) -> QueryResult {
        result.map_or(QueryResult::UNAVAILABLE, |result| self.found(result))
    }
}

/// Why a query has no result.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Missing {
    /// The subject does not exist. The text is upstream's error, the path of a file, or empty.
    NotFound(String),
    /// The subject may exist, but the process that has it is not running.
    Unavailable,
}

/// The encoded result of a [`Query`], or the reason why it has none.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct QueryResult(Result<ByteBuf, Missing>);

impl QueryResult {
    /// See [`Missing::Unavailable`].
    pub const UNAVAILABLE: QueryResult = QueryResult(Err(Missing::Unavailable));

    /// Reports that the subject does not exist. `reason` is upstream's error message, the path of a file, or empty.
    pub fn not_found(reason: impl ToString) -> QueryResult {
        QueryResult(Err(Missing::NotFound(reason.to_string())))
    }

    /// Decodes the result of a query of type `Q`.
    ///
    /// # Errors
    /// Returns why there is no result.
    ///
    /// # Panics
    /// May panic if this is the response to a query of another type.
    pub fn decode<Q: Query>(self) -> Result<Q::Result, Missing> {
        Ok(crate::decode(&self.0?).expect("a result has the type that its query declares"))
    }
}
