//! The engine comes twice: first what a first visit runs, then the whole of it, while the page is already in use.
//!
//! ```text
//!   engine.wasm ─ marked ─▶ a module that notes what runs ─ first visits, played in Node ─▶ numbers of stretches of code
//!              └─ split ──▶ first    those stretches, and the data they can reach; a trap in place of everything else
//!                           whole    all functions and the other data; works in first's memory
//! ```
//!
//! The linear memory is the world, and a function has the same number in both tables, so the whole engine goes on where the first
//! was. Whoever gets to a trap before that waits for the whole engine, which runs the same inputs again (ARCHITECTURE.md, "Going
//! back, exactly").

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use walrus::ir::{BinaryOp, Block, IfElse, Instr, InstrLocId, InstrSeqId, Loop, Value};
use walrus::{
    ConstExpr, DataKind, ElementItems, FunctionBuilder, FunctionId, LocalFunction, Module, ModuleConfig,
    ValType,
};

mod reach;
mod visit;

use crate::dist::hash;
use crate::sh::{self, Result, root, target};

/// A stretch that did not run is kept if it has at most so many instructions and calls nothing new: a collection that fills
/// otherwise, a flag that stands otherwise. Longer ones are other features, and failures.
const SPARE: usize = 6;
/// Prefix of the exported marks.
const MARK: &str = "ran:";

fn read(bytes: &[u8]) -> Result<Module> {
    let config =
        || ModuleConfig::new().generate_name_section(false).generate_producers_section(false).clone();
    let mut module = config().parse(bytes).map_err(|e| format!("the engine module: {e:#}"))?;
    // Relocations and symbols: for the linker, and for `reach`.
    for (id, _) in
        module.customs.iter().map(|(id, custom)| (id, custom.name().to_owned())).collect::<Vec<_>>()
    {
        module.customs.delete(id);
    }
    Ok(module)
}

/// Leaves of the module's initial data only these addresses (in order, apart from each other).
fn keep_data(module: &mut Module, ranges: &[Range<u32>]) {
    let mut parts = Vec::new();
    for data in module.data.iter() {
        let DataKind::Active { memory, offset: ConstExpr::Value(Value::I32(start)) } = data.kind else {
            continue;
        };
        let (start, end) = (start as u32, start as u32 + data.value.len() as u32);
        for r in ranges.iter().filter(|r| r.start < end && r.end > start) {
            let (from, to) = (r.start.max(start), r.end.min(end));
            parts.push((memory, from, data.value[(from - start) as usize..(to - start) as usize].to_vec()));
        }
    }
    for id in module.data.iter().map(|d| d.id()).collect::<Vec<_>>() {
        module.data.delete(id);
    }
    for memory in module.memories.iter_mut() {
        memory.data_segments.clear();
    }
    for (memory, at, bytes) in parts {
        let offset = ConstExpr::Value(Value::I32(at as i32));
        let id = module.data.add(DataKind::Active { memory, offset }, bytes);
        module.memories.get_mut(memory).data_segments.insert(id);
    }
}

/// What lies between ranges.
fn others(ranges: &[Range<u32>]) -> Vec<Range<u32>> {
    let mut at = 0;
    let mut gaps = Vec::new();
    for r in ranges {
        gaps.push(at..r.start);
        at = r.end;
    }
    gaps.push(at..u32::MAX);
    gaps.retain(|r| !r.is_empty());
    gaps
}

/// Where a function may go on or not: the first instructions of its stretches, each of which runs as a whole or not at all.
fn stretches(body: &LocalFunction) -> Vec<(InstrSeqId, usize)> {
    let (mut found, mut todo) = (Vec::new(), vec![body.entry_block()]);
    while let Some(id) = todo.pop() {
        let seq = body.block(id);
        let mut begins = true;
        for (at, (instr, _)) in seq.instrs.iter().enumerate() {
            if std::mem::take(&mut begins) {
                found.push((id, at));
            }
            match instr {
                Instr::Block(Block { seq }) | Instr::Loop(Loop { seq }) => todo.push(*seq),
                Instr::IfElse(IfElse { consequent, alternative }) => todo.extend([*consequent, *alternative]),
                Instr::BrIf(_) => {}
                _ => continue,
            }
            begins = true;
        }
    }
    found
}

/// The functions of a module, in its order.
fn functions(module: &Module) -> Vec<FunctionId> {
    module.funcs.iter_local().map(|(id, _)| id).collect()
}

/// The engine for a first visit, and the whole engine that continues in its memory.
///
/// # Errors
/// The module is not as rustc's linker makes it with `--emit-relocs`, or the first visit did not run.
pub fn for_a_first_visit(engine: &[u8]) -> Result<(Vec<u8>, Vec<u8>)> {
    // They are what this folder makes of the engine and the manifests: of the same ones they are not made twice.
    let mut given = sh::files(&root().join("crates/dev/xtask/src/split"));
    given.extend(sh::files(&root().join("static/manifests")));
    let hashes = given.iter().map(|path| Ok(hash(&sh::read(path)?))).collect::<Result<String>>()?;
    let name = hash((hashes + &hash(engine)).as_bytes());
    let folder = target().join("xtask/split");
    let kept = ["first", "whole"].map(|part| folder.join(format!("{part}-{name}.wasm")));
    if let (Ok(first), Ok(whole)) = (sh::read(&kept[0]), sh::read(&kept[1])) {
        return Ok((first, whole));
    }
    sh::fresh(&folder)?;
    let path = folder.join("marked.wasm");
    sh::write(&path, marked(engine)?)?;
    let ran = sh::step("playing first visits", || visit::play(&path))?;
    let (first, whole) = split(engine, &ran)?;
    sh::write(&kept[0], &first)?;
    sh::write(&kept[1], &whole)?;
    Ok((first, whole))
}

/// The module with exported globals `ran:N`, whose bits say which stretches have run, counted through all functions.
fn marked(engine: &[u8]) -> Result<Vec<u8>> {
    let mut module = read(engine)?;
    let (mut number, mut mark) = (0u32, None);
    for id in functions(&module) {
        let mut marks = Vec::new();
        for place in stretches(module.funcs.get(id).kind.unwrap_local()) {
            if number.is_multiple_of(32) {
                let global =
                    module.globals.add_local(ValType::I32, true, false, ConstExpr::Value(Value::I32(0)));
                module.exports.add(&format!("{MARK}{}", number / 32), global);
                mark = Some(global);
            }
            marks.push((place, mark.expect("made with the first"), 1i32 << (number % 32)));
            number += 1;
        }
        let body = module.funcs.get_mut(id).kind.unwrap_local_mut();
        for ((seq, at), global, bit) in marks.into_iter().rev() {
            body.builder_mut()
                .instr_seq(seq)
                .global_get_at(at, global)
                .const_at(at + 1, Value::I32(bit))
                .binop_at(at + 2, BinaryOp::I32Or)
                .global_set_at(at + 3, global);
        }
    }
    Ok(module.emit_wasm())
}

/// The two modules; `ran` has the numbers of the stretches that the first needs.
fn split(engine: &[u8], ran: &BTreeSet<u32>) -> Result<(Vec<u8>, Vec<u8>)> {
    let (mut first, mut whole) = (read(engine)?, read(engine)?);
    let ids = functions(&first);
    let mut places = Vec::new();
    let mut called = BTreeSet::new();
    let mut number = 0;
    for id in &ids {
        let found = stretches(first.funcs.get(*id).kind.unwrap_local());
        if found.is_empty() || ran.contains(&number) {
            called.insert(*id);
        }
        let numbers = number..number + found.len() as u32;
        number = numbers.end;
        places.push(numbers.zip(found).collect::<Vec<_>>());
    }
    for (id, places) in ids.iter().zip(places) {
        let body = first.funcs.get_mut(*id).kind.unwrap_local_mut();
        let mut cut = BTreeMap::new();
        for (number, (seq, at)) in places {
            let needed = ran.contains(&number)
                || called.contains(id) && is_spare(&body.block(seq).instrs[at..], &called);
            if !needed {
                cut.entry(seq).or_insert(at);
            }
        }
        for (seq, at) in cut {
            body.block_mut(seq).instrs.truncate(at);
            body.builder_mut().instr_seq(seq).unreachable();
        }
    }
    // Whoever is never called needs no body of its own in the table.
    let mut empty = FunctionBuilder::new(&mut first.types, &[], &[ValType::F64, ValType::F64]);
    empty.func_body().unreachable();
    let empty = empty.finish(vec![], &mut first.funcs);
    for segment in first.elements.iter_mut() {
        if let ElementItems::Functions(items) = &mut segment.items {
            items.iter_mut().filter(|f| !called.contains(f)).for_each(|f| *f = empty);
        }
    }
    walrus::passes::gc::run(&mut first);

    let reached = reach::reached(engine, &instructions(&first))?;
    keep_data(&mut first, &reached);
    keep_data(&mut whole, &others(&reached));
    let memory = whole.memories.iter().next().ok_or("the engine module has no memory")?.id();
    whole.exports.remove("memory").map_err(|e| e.to_string())?;
    let import = whole.imports.add("e", "memory", memory);
    whole.memories.get_mut(memory).import = Some(import);
    Ok((first.emit_wasm(), whole.emit_wasm()))
}

/// Is the stretch that begins here short, and does it call only what is called anyway?
fn is_spare(instrs: &[(Instr, InstrLocId)], called: &BTreeSet<FunctionId>) -> bool {
    for (instr, _) in instrs.iter().take(SPARE) {
        match instr {
            Instr::Call(call) if !called.contains(&call.func) => return false,
            Instr::Unreachable(_) => return false,
            Instr::Block(_) | Instr::Loop(_) | Instr::IfElse(_) => return true,
            Instr::Br(_) | Instr::BrIf(_) | Instr::BrTable(_) | Instr::Return(_) => return true,
            _ => {}
        }
    }
    instrs.len() <= SPARE
}

/// Where in the file that was read the instructions of a module stood.
fn instructions(module: &Module) -> BTreeSet<usize> {
    struct Places(BTreeSet<usize>);
    impl<'a> walrus::ir::Visitor<'a> for Places {
        fn visit_instr(&mut self, _: &'a Instr, place: &'a InstrLocId) {
            if !place.is_default() {
                self.0.insert(place.data() as usize);
            }
        }
    }
    let mut places = Places(BTreeSet::new());
    for (_, body) in module.funcs.iter_local() {
        walrus::ir::dfs_in_order(&mut places, body, body.entry_block());
    }
    places.0
}
