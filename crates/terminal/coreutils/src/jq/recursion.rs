//! Bounds the recursion of a program's own functions, which jaq runs on the native stack without a limit.
//!
//! [`super::rewrite`] wraps each function's body in `__guard`, which counts how many bodies are being evaluated inside
//! each other. Unlike the size of the stack, that number is the same on every platform. A function's tail calls of
//! itself need no stack, and have a higher limit. The built-in loops, such as `until`, count their iterations.

use super::{Kind, Val};
use jaq_core::native::Fun;
use jaq_core::{Bind, Exn, Native, ValXs};
use std::cell::Cell;

/// The most nested calls. With twice as many, a body that uses `map_values` overflows the stack of Node.js.
const MAX_DEPTH: u32 = 128;
/// The most tail calls in a row. A function that extends an array or a string copies it in each.
const MAX_TAIL_CALLS: u32 = 10_000;
/// The most iterations between two outputs, during which a program cannot be interrupted.
const MAX_ITERATIONS: u32 = 1_000_000;
pub(super) const GUARD: &str = "__guard";
pub(super) const TAIL_CALLS: &str = "__tail_calls";

/// How close a running program is to the limits.
#[derive(Default)]
pub(super) struct Limits {
    calls: Cell<u32>,
    iterations: Cell<u32>,
    /// The depth that was exceeded. It stays set, or `def f: f + f;` would reach it on each of its branches.
    exceeded: Cell<Option<u32>>,
}

impl Limits {
    /// Names the limit that the last output has exceeded, if any, and starts to count for the next.
    pub(super) fn check(&self) -> Result<(), String> {
        if let Some(depth) = self.exceeded.get() {
            Err(format!("recursion deeper than {depth} calls"))
        } else if self.iterations.take() > MAX_ITERATIONS {
            Err(format!("more than {MAX_ITERATIONS} iterations without output"))
        } else {
            Ok(())
        }
    }

    /// Counts an iteration, and returns its input.
    fn iterate<'a, T: 'a>(&self, input: T) -> ValXs<'a, T, Val> {
        self.iterations.update(|iterations| iterations.saturating_add(1));
        let is_allowed = self.iterations.get() <= MAX_ITERATIONS;
        Box::new(std::iter::once(if is_allowed { Ok(input) } else { Err(Exn::halt(5)) }))
    }

    /// Records whether `limit` is exceeded now, and returns whether any depth has been.
    fn must_halt(&self, is_exceeded: bool, limit: u32) -> bool {
        self.exceeded.update(|earlier| earlier.or(is_exceeded.then_some(limit)));
        self.exceeded.get().is_some()
    }

    /// Returns its input, or halts if `calls` is above `limit`.
    fn within<'a, T: 'a>(&self, calls: &Val, limit: u32, input: T) -> ValXs<'a, T, Val> {
        let must_halt = self.must_halt(calls.number() > Some(limit.into()), limit);
        Box::new(std::iter::once(if must_halt { Err(Exn::halt(5)) } else { Ok(input) }))
    }

    /// Returns the outputs of a function's body. Beyond the limit, it halts instead, which `try` does not catch.
    fn call<'a, T: 'a>(&'a self, body: impl FnOnce() -> ValXs<'a, T, Val> + 'a) -> ValXs<'a, T, Val> {
        let mut outputs = Some(std::iter::once_with(body).flatten());
        Box::new(std::iter::from_fn(move || {
            if self.must_halt(self.calls.get() == MAX_DEPTH, MAX_DEPTH) {
                return outputs.take().map(|_| Err(Exn::halt(5)));
            }
            self.calls.update(|calls| calls + 1);
            let output = outputs.as_mut().and_then(Iterator::next);
            self.calls.update(|calls| calls - 1);
            output
        }))
    }
}

/// Returns `__guard(f)`, which acts as `f` does, also in `path` and on the left of `|=`.
pub(super) fn guard() -> Fun<Kind> {
    let native = Native::<Kind>::new(|(mut caller, input)| {
        let (body, context) = caller.pop_fun();
        caller.data().limits.call(move || body.run((context, input)))
    })
    .with_paths(|(mut caller, input)| {
        let (body, context) = caller.pop_fun();
        caller.data().limits.call(move || body.paths((context, input)))
    })
    .with_update(|(mut caller, input), update| {
        let (body, context) = caller.pop_fun();
        caller.data().limits.call(move || body.update((context, input), update))
    });
    (GUARD, [Bind::Fun(())].into(), native)
}

/// Returns `__iteration`, which acts as `.` does.
pub(super) fn iteration() -> Fun<Kind> {
    let native = Native::<Kind>::new(|(context, input)| context.data().limits.iterate(input))
        .with_paths(|(context, input)| context.data().limits.iterate(input))
        // On the left of `|=`, jaq nests the iterations.
        .with_update(|(context, input), update| context.data().limits.call(move || update(input)));
    ("__iteration", [].into(), native)
}

/// Returns `__tail_calls($count)`, which acts as `.` does while the count is within the limit.
pub(super) fn tail_calls() -> Fun<Kind> {
    let native = Native::<Kind>::new(|(mut context, input)| {
        let calls = context.pop_var();
        // Comparing or walking a value needs stack for each level. Measuring it is too slow for every call.
        let is_measured = matches!(calls, Val::Int(calls) if calls > 0 && calls % i64::from(MAX_DEPTH) == 0);
        let limit = if is_measured && has_levels(&input, MAX_DEPTH) { MAX_DEPTH } else { MAX_TAIL_CALLS };
        context.data().limits.within(&calls, limit, input)
    })
    // jaq frees a path recursively.
    .with_paths(|(mut context, input)| context.data().limits.within(&context.pop_var(), MAX_DEPTH, input))
    .with_update(|(context, input), update| context.data().limits.call(move || update(input)));
    (TAIL_CALLS, [Bind::Var(())].into(), native)
}

/// Reports whether something lies at least `levels` deep in a value.
fn has_levels(value: &Val, levels: u32) -> bool {
    let Some(rest) = levels.checked_sub(1) else { return true };
    match value {
        Val::Arr(array) => array.iter().any(|child| has_levels(child, rest)),
        Val::Obj(object) => object.values().any(|child| has_levels(child, rest)),
        _ => false,
    }
}
