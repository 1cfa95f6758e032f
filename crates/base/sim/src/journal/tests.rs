use super::*;
use trace::Request;

/// Proposes and applies a put of `key` for a cause.
fn put(sim: &Sim, revision: i64, key: &'static str, cause: Cause) {
    put_traced(sim, revision, key, cause, None);
}

fn put_traced(sim: &Sim, revision: i64, key: &'static str, cause: Cause, ctx: Option<Ctx>) {
    let (s, id) = (sim.clone(), sim.next_sequence());
    ctx.into_iter().for_each(|ctx| sim.trace().link(id, ctx));
    sim.block_on(async move { s.with_cause(cause, || s.journal().propose(id)) });
    let effect = Effect::Put { version: 1, size: 1 };
    // The second call is that of another member.
    for _ in 0..2 {
        sim.journal().apply(id, Position { revision, ..Position::default() }, || {
            vec![Row { key: key.into(), effect: effect.clone(), previous: 0 }]
        });
    }
}

fn commands(sim: &Sim) -> Vec<(i64, Vec<u64>)> {
    sim.journal().records().changes().iter().map(|c| (c.revision, c.commands.to_vec())).collect()
}

#[test]
fn a_write_belongs_to_the_commands_of_all_its_causes() {
    let sim = Sim::new(1);
    put(&sim, 2, "a", sim.new_command("one"));
    put(&sim, 3, "b", sim.new_command("two"));
    let mut merged = sim.caused_by(2, Origin::Watch);
    merged.merge(&sim.caused_by(3, Origin::Watch));
    put(&sim, 4, "c", merged);
    put(&sim, 5, "d", Cause::from_origin(Origin::Periodic));
    assert_eq!(commands(&sim), [(2, vec![1]), (3, vec![2]), (4, vec![1, 2]), (5, vec![])]);
    assert_eq!(sim.journal().records().gap(), None);
}

#[test]
fn a_revision_from_before_a_restore_is_not_a_cause() {
    let sim = Sim::new(1);
    put(&sim, 10, "a", sim.new_command("before"));
    assert_eq!(sim.journal().records().gap(), Some((Gap::Reload, 10)));
    let timer = sim.caused_by(10, Origin::Timer);
    put(&sim, 10, "b", sim.new_command("after"));
    put(&sim, 11, "c", timer);
    assert_eq!(commands(&sim), [(10, vec![2]), (11, vec![])]);
    assert_eq!(sim.journal().records().gap(), Some((Gap::Restore, 10)));
}

#[test]
fn periodic_writes_do_not_displace_others() {
    let sim = Sim::new(1);
    put(&sim, 2, "a", sim.new_command("one"));
    (3..5000).for_each(|revision| put(&sim, revision, "lease", Cause::from_origin(Origin::Periodic)));
    let records = sim.journal().records();
    assert!(records.changes().len() <= MAX_PERIODIC + 1);
    assert_eq!((records.at(2).count(), records.at(3).count(), records.at(4999).count()), (1, 0, 1));
}

#[test]
fn a_long_chain_keeps_its_command_when_its_start_is_evicted() {
    let sim = Sim::new(1);
    put(&sim, 2, "a", sim.new_command("fight"));
    (3..70_000).for_each(|revision| put(&sim, revision, "a", sim.caused_by(revision - 1, Origin::Watch)));
    assert_eq!(sim.journal().records().gap(), Some((Gap::Eviction, 15_003)));
    assert_eq!(commands(&sim).last(), Some(&(69_999, vec![1])));
}

/// Traces a controller's request with a payload of 32 KiB.
fn request(sim: &Sim) -> Ctx {
    let ctx = sim.trace().begin(Request::http("PUT", "/"), trace::Client::from_process("controller"));
    sim.trace().span(&ctx, "store", "etcd").record_output(|| vec![0; 1 << 15]);
    ctx
}

/// Makes a traced write in response to the revision before it.
fn effect(sim: &Sim, revision: i64) -> crate::TraceId {
    let ctx = request(sim);
    put_traced(sim, revision, "b", sim.caused_by(revision - 1, Origin::Watch), Some(ctx));
    ctx.trace
}

fn has_payload(sim: &Sim, id: crate::TraceId) -> Option<bool> {
    sim.trace().inspect(id, |t| t.spans[0].output().is_some())
}

#[test]
fn over_budget_a_long_chain_keeps_the_traces_of_its_start_and_its_end() {
    let sim = Sim::new(1);
    put(&sim, 2, "a", sim.new_command("scale"));
    let ids: Vec<_> = (3..2003).map(|revision| effect(&sim, revision)).collect();
    let kept = [0, 99, 100, 1999].map(|i| has_payload(&sim, ids[i]));
    assert_eq!(kept, [Some(true), Some(true), None, Some(true)]);
}

#[test]
fn over_budget_the_effects_of_the_last_20_commands_keep_their_payloads() {
    let sim = Sim::new(1);
    let effect_of_command = |revision| {
        put(&sim, revision, "a", sim.new_command("apply"));
        effect(&sim, revision + 1)
    };
    let effects: Vec<_> = (1..=22).map(|n| effect_of_command(2 * n)).collect();
    // 64 MiB of requests that no command caused.
    (0..2048).for_each(|_| _ = request(&sim));
    let kept: Vec<_> = effects.iter().map(|id| has_payload(&sim, *id)).collect();
    assert_eq!(kept, [&[None; 2][..], &[Some(true); 20]].concat());
    assert_eq!(commands(&sim)[1], (3, vec![1]));
}
