//! Words a breakpoint.

use protocol::view::Breakpoint;

/// Describes the requests that a breakpoint matches, such as `PUT configmaps`.
pub fn requests(b: &Breakpoint, any: &str) -> String {
    let words: Vec<&str> =
        [b.verb.as_str(), b.resource.as_str()].into_iter().filter(|w| !w.is_empty()).collect();
    if words.is_empty() { any.to_string() } else { words.join(" ") }
}

#[cfg(test)]
mod tests {
    use super::*;
    use trace::Stage;

    #[test]
    fn a_breakpoint_says_which_requests() {
        let b = |verb: &str, resource: &str| Breakpoint {
            stage: Stage::Codec,
            trace: None,
            verb: verb.into(),
            resource: resource.into(),
        };
        assert_eq!(requests(&b("PUT", "configmaps"), "any"), "PUT configmaps");
        assert_eq!(requests(&b("", ""), "any"), "any");
    }
}
