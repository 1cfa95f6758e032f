//! What a check returns.

/// The result of a check. The error describes the violation.
pub type Verdict = Result<(), String>;

/// Returns the formatted violation unless the condition holds.
macro_rules! ensure {
    ($condition:expr, $($violation:tt)+) => {
        if !$condition {
            return Err(format!($($violation)+));
        }
    };
}
