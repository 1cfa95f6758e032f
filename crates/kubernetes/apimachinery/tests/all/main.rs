//! Kinds, codecs, rules and patches, held to what the originals answered.

mod corpus;
mod patch;
