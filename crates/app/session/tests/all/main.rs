//! The page's world without a browser.

mod common;
mod leader;
mod race;
