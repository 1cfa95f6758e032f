use super::*;

/// Proposes and applies a put of `key` for a cause.
fn put(sim: &Sim, revision: i64, key: &'static str, cause: Cause) {
    let (s, id) = (sim.clone(), sim.next_sequence());
    sim.block_on(async move { s.with_cause(cause, || s.journal().propose(id)) });
    let effect = Effect::Put { version: 1, size: 1 };
    // The second call is that of another member.
    for _ in 0..2 {
        sim.journal().apply(id, revision, || vec![Row { key: key.into(), effect, previous: 0 }]);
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
