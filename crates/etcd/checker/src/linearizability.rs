//! A linearizability checker: Wing and Gong's depth-first search with Lowe's memoization.
//!
//! The search extends a sequential order by one operation at a time. An operation can be next if the model
//! accepts it and it was called before any remaining operation returned. The history is linearizable once the
//! order has every operation that got a response. Orders with the same operations and the same resulting state
//! have the same extensions, so only one is explored.
//!
//! An operation with an unknown outcome can take effect at any time after its call, or never. Trying every
//! subset of them would take exponential time, so they are tried last, and an order is skipped if another
//! reached the same point with a subset of its unknown operations: that one can still do all that it can.

use core::fmt::Debug;
use std::collections::{BTreeMap, BTreeSet};

/// The sequential specification of a system.
pub trait Model {
    /// The state between operations.
    type State: Clone + Ord;
    /// The request.
    type Input: Debug;
    /// The response.
    type Output: Debug;

    /// Returns the initial state.
    fn init(&self) -> Self::State;

    /// Returns the next state, or `None` if `output` is not a valid response to `input`. An unknown output
    /// (`None`) matches any response.
    fn step(
        &self,
        state: &Self::State,
        input: &Self::Input,
        output: Option<&Self::Output>,
    ) -> Option<Self::State>;
}

/// One operation of a history.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Operation<I, O> {
    /// The client ID.
    pub client: u32,
    /// The request.
    pub input: I,
    /// The time of the call.
    pub call: u64,
    /// The response, or `None` if the outcome is unknown.
    pub output: Option<O>,
    /// The time of the return. Ignored if the outcome is unknown: the operation may then take effect at any
    /// later time.
    pub ret: u64,
}

/// The result of a linearizability check.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// A valid sequential order, as indexes into the history. It omits the operations with an unknown outcome
    /// that it does not need.
    Linearizable(Vec<usize>),
    /// No valid order exists.
    Violation {
        /// The longest partial linearization found, as indexes into the history.
        longest: Vec<usize>,
        /// Index of the operation that returned before it could be linearized.
        stuck: usize,
    },
    /// The search reached this step limit without a result.
    Unknown(u64),
}

impl Verdict {
    /// Returns whether a valid order was found.
    pub fn is_ok(&self) -> bool {
        matches!(self, Verdict::Linearizable(_))
    }
}

/// The completed operations that an order does not have yet.
#[derive(Clone, Default, PartialEq, Eq, PartialOrd, Ord)]
struct Frontier {
    /// How many completed operations, in call order, are in the order or in `ready`.
    called: usize,
    /// The operations that can be next, as indexes into the history. Empty if none remains.
    ready: Vec<usize>,
}

impl Frontier {
    /// Returns the remaining operation that returns first.
    fn first_return<I, O>(&self, history: &[Operation<I, O>]) -> Option<usize> {
        self.ready.iter().copied().min_by_key(|&op| history[op].ret)
    }

    /// Adds the operations that can now be next. A call at the time of a return is concurrent with it.
    fn advance<I, O>(&mut self, history: &[Operation<I, O>], completed: &[usize]) {
        let mut deadline = self.first_return(history).map_or(u64::MAX, |op| history[op].ret);
        while let Some(&op) = completed.get(self.called).filter(|&&op| history[op].call <= deadline) {
            deadline = deadline.min(history[op].ret);
            self.ready.push(op);
            self.called += 1;
        }
    }
}

/// A valid order of some operations, whose extensions have not been explored.
struct Prefix<S> {
    frontier: Frontier,
    state: S,
    /// The operations with an unknown outcome that took effect.
    unknown: BTreeSet<usize>,
    last: Option<LinkId>,
}

/// An index into a list of (operation, previous link). Orders share their common prefixes there.
type LinkId = usize;

/// Returns the order that ends at `last`.
fn order(links: &[(usize, Option<LinkId>)], last: Option<LinkId>) -> Vec<usize> {
    let mut order: Vec<_> = core::iter::successors(last, |&id| links[id].1).map(|id| links[id].0).collect();
    order.reverse();
    order
}

/// Searches for a linearization of `history`, and returns [`Verdict::Unknown`] after `max_steps` steps. A step
/// is one call of the model or one comparison with an earlier order, so the limit bounds time and memory.
pub fn check<M: Model>(model: &M, history: &[Operation<M::Input, M::Output>], max_steps: u64) -> Verdict {
    let mut by_call: Vec<usize> = (0..history.len()).collect();
    by_call.sort_by_key(|&op| history[op].call);
    let (completed, unknown): (Vec<usize>, Vec<usize>) =
        by_call.into_iter().partition(|&op| history[op].output.is_some());
    let mut frontier = Frontier::default();
    frontier.advance(history, &completed);
    let mut seen = BTreeMap::new();
    seen.insert((frontier.clone(), model.init()), vec![BTreeSet::new()]);
    let mut stack = vec![Prefix { frontier, state: model.init(), unknown: BTreeSet::new(), last: None }];
    let mut links = Vec::new();
    // The order with the most completed operations: their number, its end, and the operation that blocks it.
    let mut deepest = (None, None, 0);
    let mut steps = 0;
    while let Some(prefix) = stack.pop() {
        let Some(first_return) = prefix.frontier.first_return(history) else {
            return Verdict::Linearizable(order(&links, prefix.last));
        };
        let depth = Some(prefix.frontier.called - prefix.frontier.ready.len());
        if depth > deepest.0 {
            deepest = (depth, prefix.last, first_return);
        }
        let called = unknown.iter().take_while(|&&op| history[op].call <= history[first_return].ret);
        let candidates = prefix.frontier.ready.iter().chain(called.filter(|op| !prefix.unknown.contains(op)));
        // The stack yields the last extension first.
        for &op in candidates.collect::<Vec<_>>().into_iter().rev() {
            steps += 1;
            if steps > max_steps {
                return Verdict::Unknown(max_steps);
            }
            let Operation { input, output, .. } = &history[op];
            let Some(state) = model.step(&prefix.state, input, output.as_ref()) else { continue };
            let (mut frontier, mut unknown) = (prefix.frontier.clone(), prefix.unknown.clone());
            if output.is_some() {
                frontier.ready.retain(|&other| other != op);
                frontier.advance(history, &completed);
            } else {
                unknown.insert(op);
            }
            let earlier = seen.entry((frontier.clone(), state.clone())).or_default();
            if earlier.iter().inspect(|_| steps += 1).any(|set| set.is_subset(&unknown)) {
                continue;
            }
            earlier.retain(|set| !set.is_superset(&unknown));
            earlier.push(unknown.clone());
            links.push((op, prefix.last));
            stack.push(Prefix { frontier, state, unknown, last: Some(links.len() - 1) });
        }
    }
    let (_, last, stuck) = deepest;
    Verdict::Violation { longest: order(&links, last), stuck }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Register, RegisterInput as In, RegisterOutput as Out};
    use bytes::Bytes;

    type Op = Operation<In, Out>;

    fn op(client: u32, input: In, call: u64, output: Option<Out>, ret: u64) -> Op {
        Operation { client, input, call, output, ret }
    }

    fn w(client: u32, v: &'static str, call: u64, ret: u64) -> Op {
        op(client, In::Write(v.into()), call, Some(Out::Done), ret)
    }

    fn r(client: u32, v: Option<&'static str>, call: u64, ret: u64) -> Op {
        op(client, In::Read, call, Some(Out::Value(v.map(Into::into))), ret)
    }

    fn verdict(h: &[Op]) -> Verdict {
        check(&Register, h, 1_000_000)
    }

    #[test]
    fn sequential_histories() {
        assert!(verdict(&[]).is_ok());
        assert_eq!(verdict(&[w(1, "a", 0, 1), r(1, Some("a"), 2, 3)]), Verdict::Linearizable(vec![0, 1]));
        let lost = [w(1, "a", 0, 1), r(1, None, 2, 3)];
        assert_eq!(verdict(&lost), Verdict::Violation { longest: vec![0], stuck: 1 });
    }

    #[test]
    fn overlapping_operations_may_take_either_order() {
        let h = [w(1, "a", 0, 10), w(2, "b", 0, 10), r(3, Some("a"), 11, 12)];
        assert_eq!(verdict(&h), Verdict::Linearizable(vec![1, 0, 2]));
        // Readers must observe the same order.
        let h = [w(1, "a", 0, 100), r(2, Some("a"), 1, 2), r(3, None, 3, 4)];
        assert!(matches!(verdict(&h), Verdict::Violation { .. }));
    }

    #[test]
    fn unknown_outcomes_can_take_effect_only_after_the_call() {
        let lost = |seen| [op(1, In::Write("a".into()), 5, None, 0), r(2, seen, 10, 11)];
        assert!(verdict(&lost(Some("a"))).is_ok());
        assert!(verdict(&lost(None)).is_ok());
        let early = [r(2, Some("a"), 0, 1), op(1, In::Write("a".into()), 5, None, 0)];
        assert!(!verdict(&early).is_ok());
        // Once observed, the write cannot disappear.
        let h = [op(1, In::Write("a".into()), 0, None, 0), r(2, Some("a"), 1, 2), r(2, None, 3, 4)];
        assert!(!verdict(&h).is_ok());
    }

    #[test]
    fn compare_and_swap() {
        let cas = |c, old: Option<&'static str>, new: &'static str, ok, call, ret| {
            let swap = In::Cas { expected: old.map(Into::into), new: new.into() };
            op(c, swap, call, Some(Out::Swapped(ok)), ret)
        };
        let h = [cas(1, None, "a", true, 0, 10), cas(2, None, "b", true, 0, 10)];
        assert!(!verdict(&h).is_ok(), "only one may win");
        let h = [cas(1, None, "a", true, 0, 10), cas(2, None, "b", false, 0, 10), r(1, Some("a"), 11, 12)];
        assert!(verdict(&h).is_ok());
    }

    #[test]
    fn terminates_on_long_histories() {
        let mut h = Vec::new();
        for i in 0..2000u64 {
            h.push(w((i % 4) as u32, if i % 2 == 0 { "a" } else { "b" }, i * 10, i * 10 + 25));
        }
        assert!(verdict(&h).is_ok());
        assert_eq!(check(&Register, &h, 100), Verdict::Unknown(100));
    }

    /// 40 writes time out. Every third takes effect much later, in reverse order, and is read.
    fn many_timeouts() -> Vec<Op> {
        let value = |i: u64| Bytes::from(i.to_string());
        let mut h: Vec<Op> = (0..40).map(|i| op(i as u32, In::Write(value(i)), i, None, 0)).collect();
        for i in (0..40).step_by(3) {
            let at = 1000 - 10 * i;
            h.extend([
                w(40, "a", at, at + 1),
                op(41, In::Read, at + 2, Some(Out::Value(Some(value(i)))), at + 3),
            ]);
        }
        h
    }

    #[test]
    fn many_unknown_outcomes_need_few_steps() {
        let mut h = many_timeouts();
        assert!(check(&Register, &h, 200_000).is_ok());
        h.push(r(42, Some("a"), 2000, 2001));
        let verdict = check(&Register, &h, 200_000);
        assert!(matches!(verdict, Verdict::Violation { stuck, .. } if stuck == h.len() - 1), "{verdict:?}");
    }

    #[test]
    fn a_search_that_runs_out_of_steps_is_unknown() {
        let h = [w(1, "a", 0, 10), w(2, "b", 0, 10), r(3, Some("c"), 11, u64::MAX)];
        let verdicts: Vec<_> = (0..20).map(|steps| check(&Register, &h, steps)).collect();
        // Four writes in two orders, and the read after each.
        assert_eq!(verdicts[..6], (0..6).map(Verdict::Unknown).collect::<Vec<_>>());
        assert!(verdicts[6..].iter().all(|v| matches!(v, Verdict::Violation { stuck: 2, .. })));
    }

    /// Applies `op` after `done`, unless a completed operation that is not in `done` must precede it.
    fn apply(h: &[Op], done: &[usize], state: &Option<Bytes>, op: usize) -> Option<Option<Bytes>> {
        let precedes = |i: usize| h[i].output.is_some() && h[i].ret < h[op].call && !done.contains(&i);
        let allowed = !done.contains(&op) && !(0..h.len()).any(precedes);
        Register.step(state, &h[op].input, h[op].output.as_ref()).filter(|_| allowed)
    }

    fn is_complete(h: &[Op], done: &[usize]) -> bool {
        (0..h.len()).all(|i| h[i].output.is_none() || done.contains(&i))
    }

    fn try_every_order(h: &[Op], done: &[usize], state: &Option<Bytes>) -> bool {
        let extends = |op| {
            apply(h, done, state, op).is_some_and(|next| try_every_order(h, &[done, &[op]].concat(), &next))
        };
        is_complete(h, done) || (0..h.len()).any(extends)
    }

    #[test]
    fn agrees_with_trying_every_order() {
        let mut linearizable = 0;
        for seed in 0..5000u64 {
            let mut x = seed;
            let mut below = |n: u64| {
                x = x.wrapping_mul(6364136223846793005).wrapping_add(1442695040888963407);
                (x >> 33) % n
            };
            let h: Vec<Op> = (0..7)
                .map(|client| {
                    let [old, new] = [(); 2].map(|()| ["a", "b", "c"][below(3) as usize].into());
                    let (input, output) = match below(7) {
                        0 | 1 => (In::Read, Out::Value(Some(old))),
                        2 | 3 => (In::Write(new), Out::Done),
                        4 => (In::Delete, Out::Done),
                        n => (In::Cas { expected: Some(old), new }, Out::Swapped(n == 5)),
                    };
                    let call = below(10);
                    op(client, input, call, (below(3) > 0).then_some(output), call + below(5))
                })
                .collect();
            let expected = try_every_order(&h, &[], &None);
            match verdict(&h) {
                Verdict::Linearizable(order) => {
                    let end =
                        (0..order.len()).try_fold(None, |state, i| apply(&h, &order[..i], &state, order[i]));
                    assert!(expected && end.is_some() && is_complete(&h, &order), "seed {seed}");
                    linearizable += 1;
                }
                Verdict::Violation { .. } => assert!(!expected, "seed {seed}"),
                Verdict::Unknown(_) => panic!("seed {seed}"),
            }
        }
        assert!((1000..4000).contains(&linearizable), "both verdicts are common: {linearizable}");
    }
}
