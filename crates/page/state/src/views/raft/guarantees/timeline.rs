//! Places the client operations of a violation on a grid.

use protocol::query::guarantees::Operation;

/// Returns the grid lines, from 0, at which each operation starts and ends.
pub fn grid_lines(operations: &[Operation]) -> Vec<(usize, usize)> {
    // At one instant, responses come before the calls that they lead to. An operation that takes no time ends last.
    let span = |o: &Operation| [(o.start, 1), (o.end, if o.end == o.start { 2 } else { 0 })];
    let mut times: Vec<_> = operations.iter().flat_map(span).collect();
    times.sort_unstable();
    times.dedup();
    let line = |time| times.partition_point(|other| *other < time);
    operations.iter().map(|operation| span(operation).map(line).into()).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use protocol::query::guarantees::{Request, Response};

    #[test]
    fn bars_overlap_only_if_the_operations_do() {
        let operation = |(start, end)| Operation {
            number: 0,
            client: 0,
            key: String::new(),
            request: Request::Get,
            response: Response::Failed,
            revision: 0,
            servers: Vec::new(),
            start,
            end,
            trace: None,
            marked: false,
        };
        let operations = [(10, 500), (20, 21), (500, 500), (500, 950)].map(operation);
        assert_eq!(grid_lines(&operations), [(0, 3), (1, 2), (4, 5), (4, 6)]);
    }
}
