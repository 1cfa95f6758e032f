//! Clusters that break, checked from outside.

mod chaos;
mod stages;
