//! Compares codecs and patches with recorded upstream results.

mod corpus;
mod patch;
mod paths;
