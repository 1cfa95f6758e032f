//! Puts the figure together: its rows with their states, its marks, and the arrows of the selected write.

use super::marks::{self, Placed};
use super::rows::{self, Folded};
use super::state::States;
use super::tree::Tree;
use super::{Shown, by_directness, cause, effects, scope_of, unread_by, waiting};
use crate::change::{is_background, target};
use crate::compare::{Decrypt, printable};
use cluster::World;
use indexmap::IndexMap;
use protocol::explanation::changes::{Arrow, Figure, Focus, Mark, Objects, Row, Selection, Space};
use sim::Trigger;
use sim::journal::{Change, Records};
use std::collections::BTreeSet;

/// The number of arrows that end at the selected write, and of those further back.
const MAX_ARROWS: usize = 8;
/// The number of its effects that are looked at.
const MAX_EFFECTS: usize = 100;
/// The number of characters of a key in a tooltip.
const MAX_KEY: usize = 400;

/// Returns the figure of a selection. It is empty if that has no writes.
pub fn figure(world: &World, decrypt: Decrypt, selection: &Selection, space: Space) -> Figure {
    let journal = &*world.sim().journal().records();
    let states = States::new(world, decrypt, journal);
    let Some(shown) =
        scope_of(journal, selection).and_then(|scope| Shown::new(journal, &states, scope, selection))
    else {
        return Figure::default();
    };
    let (tree, changes) = (&shown.tree, &shown.changes);
    let focused =
        selection.focus.and_then(|focus @ (Focus::Reveal(id) | Focus::Open(id) | Focus::Close(id))| {
            let change = changes[changes.binary_search_by_key(&id, |change| change.id).ok()?];
            Some((tree.node_of(change)?, Some(focus)))
        });
    let (node, focus) = focused.unwrap_or((shown.open, None));
    let folded = rows::fold(tree, node, focus, space.rows);
    let waiting = waiting(world, changes);
    let is_waiting = |change: &Change| unread_by(&waiting, change).next().is_some();
    let marks = marks::fit(&place(tree, &folded, changes), folded.len(), space.width, is_waiting);
    Figure {
        rows: folded.iter().map(|folded| row(tree, &states, folded)).collect(),
        arrows: arrows(journal, &marks, shown.selected),
        marks,
        selected: Some(shown.selected.id),
        revisions: (changes[0].revision, changes[changes.len() - 1].revision),
    }
}

/// Gives each write the row of its object, or of the nearest owner that has one.
fn place<'a>(tree: &Tree, rows: &[Folded], changes: &[&'a Change]) -> Vec<Placed<'a>> {
    let mut places = vec![(0, false); tree.nodes.len()];
    for (row, Folded { nodes, depth, is_open }) in rows.iter().enumerate() {
        let held = if *is_open { nodes.clone() } else { tree.below(nodes) };
        held.iter().for_each(|node| places[*node] = (row, *depth == 0 && held.len() > 1));
    }
    let placed = |change: &&'a Change| {
        let (row, is_folded) = places[tree.node_of(change)?];
        Some(Placed { change, row, is_folded })
    };
    changes.iter().filter_map(placed).collect()
}

fn row(tree: &Tree, states: &States, Folded { nodes, depth, is_open }: &Folded) -> Row {
    let first = &tree.nodes[nodes[0]];
    let id = first.changes[0].id;
    let (objects, toggle) = if nodes.len() == 1 {
        let toggle = if *is_open { Focus::Close(id) } else { Focus::Open(id) };
        let objects = Objects::One(target(first.subject), printable(&first.subject.key, MAX_KEY));
        (objects, (!first.children.is_empty()).then_some(toggle))
    } else {
        let mut kinds = IndexMap::<&str, usize>::new();
        nodes.iter().for_each(|node| *kinds.entry(&tree.nodes[*node].object.kind).or_default() += 1);
        (
            Objects::Several(kinds.into_iter().map(|(kind, n)| (kind.to_owned(), n)).collect()),
            Some(Focus::Close(id)),
        )
    };
    let (state, in_state) = states.of_row(tree, nodes);
    Row { objects, depth: *depth, is_open: *is_open, toggle, state, in_state }
}

/// Returns the arrows from the causes of the selected write, and to its most direct effect in each row, other than
/// Events. Further back, each write has only one, from its most direct cause.
fn arrows(journal: &Records, marks: &[Mark], selected: &Change) -> Vec<Arrow> {
    let mark_of = |change: &Change| marks.iter().position(|mark| mark.ids.binary_search(&change.id).is_ok());
    let causes = |change: &Change| {
        let at = |trigger: Trigger| cause(journal, change, &trigger).filter(|cause| mark_of(cause).is_some());
        by_directness(change).into_iter().filter_map(at).take(MAX_ARROWS).collect::<Vec<_>>()
    };
    let direct = causes(selected);
    let chain = core::iter::successors(direct.first().copied(), |effect| causes(effect).first().copied());
    let chain: Vec<_> = chain.take(MAX_ARROWS).collect();
    let mut rows = BTreeSet::new();
    let effects = effects(journal, selected).into_iter().filter(|effect| !is_background(effect));
    let effects = effects
        .take(MAX_EFFECTS)
        .filter(|effect| mark_of(effect).is_some_and(|at| rows.insert(marks[at].row)));
    let pairs = (direct.iter().map(|cause| (*cause, selected)))
        .chain(chain.windows(2).map(|pair| (pair[1], pair[0])))
        .chain(effects.map(|effect| (selected, effect)));
    let mut arrows: Vec<Arrow> = Vec::new();
    for (cause, effect) in pairs {
        if let Some((from, to)) = mark_of(cause).zip(mark_of(effect))
            && from != to
            && arrows.iter().all(|arrow| (arrow.from, arrow.to) != (from, to))
        {
            arrows.push(Arrow { from, to, is_effect: cause.id == selected.id });
        }
    }
    arrows
}
