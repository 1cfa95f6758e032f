//! What a chart shows, and how its values are formatted.

mod data;
mod unit;

pub use self::data::{ChartData, ChartMark, ChartMarkKind, Series, Stroke, Threshold};
pub use self::unit::{Unit, format_time};
