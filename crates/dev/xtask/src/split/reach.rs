//! Which of a module's initial data can be reached from some of its functions: read from the relocations that the linker leaves
//! with `--emit-relocs` (tool-conventions, Linking.md).

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use wasmparser::{DataKind, KnownCustom, Linking, Parser, Payload, RelocationType, SymbolInfo};

use crate::sh::Result;

/// Address ranges of data that the instructions at these places of the file can reach, in order, not touching each other. Data
/// without a symbol counts as reached.
pub fn reached(module: &[u8], instructions: &BTreeSet<usize>) -> Result<Vec<Range<u32>>> {
    let fail = |e: wasmparser::BinaryReaderError| e.to_string();
    let mut code_start = 0;
    let mut data: Vec<(usize, u32, u32)> = Vec::new(); // where a segment's bytes begin in its section, address, length
    let mut symbols: Vec<Option<Range<u32>>> = Vec::new();
    let mut relocations: Vec<(bool, Vec<wasmparser::RelocationEntry>)> = Vec::new();
    let (mut section, mut code_index) = (0, None);
    for payload in Parser::new(0).parse_all(module) {
        let payload = payload.map_err(fail)?;
        match &payload {
            Payload::CodeSectionStart { range, .. } => {
                code_start = range.start;
                code_index = Some(section);
            }
            Payload::CodeSectionEntry(_) => continue,
            Payload::DataSection(reader) => {
                let data_start = reader.range().start;
                for segment in reader.clone() {
                    let segment = segment.map_err(fail)?;
                    let DataKind::Active { offset_expr, .. } = segment.kind else {
                        return Err("passive data".into());
                    };
                    let mut ops = offset_expr.get_operators_reader();
                    let wasmparser::Operator::I32Const { value } = ops.read().map_err(fail)? else {
                        return Err("data at no constant address".into());
                    };
                    data.push((
                        segment.range.end - segment.data.len() - data_start,
                        value as u32,
                        segment.data.len() as u32,
                    ));
                }
            }
            Payload::CustomSection(custom) => match custom.as_known() {
                KnownCustom::Linking(reader) => {
                    for part in reader.subsections() {
                        let Linking::SymbolTable(table) = part.map_err(fail)? else { continue };
                        for symbol in table {
                            symbols.push(match symbol.map_err(fail)? {
                                SymbolInfo::Data { symbol: Some(s), .. } => {
                                    let at = data[s.index as usize].1 + s.offset;
                                    Some(at..at + s.size)
                                }
                                _ => None,
                            });
                        }
                    }
                }
                KnownCustom::Reloc(reader) => {
                    let of_code = Some(reader.section_index()) == code_index;
                    let entries: std::result::Result<Vec<_>, _> = reader.entries().into_iter().collect();
                    relocations.push((of_code, entries.map_err(fail)?));
                }
                _ => {}
            },
            Payload::Version { .. } | Payload::End(_) => continue,
            _ => {}
        }
        section += 1;
    }
    let is_memory = |ty: RelocationType| {
        matches!(
            ty,
            RelocationType::MemoryAddrLeb
                | RelocationType::MemoryAddrSleb
                | RelocationType::MemoryAddrI32
                | RelocationType::MemoryAddrRelSleb
                | RelocationType::MemoryAddrLocrelI32
        )
    };
    // From a place in the data to the symbols named there.
    let mut within: BTreeMap<u32, u32> = BTreeMap::new();
    let mut wanted: Vec<u32> = Vec::new();
    for (of_code, entries) in &relocations {
        for entry in entries.iter().filter(|e| is_memory(e.ty)) {
            let at = entry.offset as usize;
            if *of_code {
                // Before the address stands the instruction's one byte, and for a load or store its alignment.
                let at = code_start + at;
                if instructions.range(at - 2..at).next().is_some() {
                    wanted.push(entry.index);
                }
            } else if let Some((start, address, _)) = data.iter().rev().find(|(start, ..)| *start <= at) {
                within.insert(address + (at - start) as u32, entry.index);
            }
        }
    }
    let mut seen: BTreeSet<u32> = BTreeSet::new();
    while let Some(symbol) = wanted.pop() {
        if !seen.insert(symbol) {
            continue;
        }
        if let Some(Some(range)) = symbols.get(symbol as usize) {
            wanted.extend(within.range(range.clone()).map(|(_, s)| *s));
        }
    }
    // Everything but what only unreached symbols cover.
    let mut keep: Vec<Range<u32>> =
        seen.iter().filter_map(|s| symbols.get(*s as usize)?.clone()).filter(|r| !r.is_empty()).collect();
    let mut covered: Vec<Range<u32>> = symbols.iter().flatten().filter(|r| !r.is_empty()).cloned().collect();
    covered.sort_by_key(|r| r.start);
    for (_, address, len) in &data {
        let mut at = *address;
        for range in covered.iter().filter(|r| r.start < address + len && r.end > *address) {
            if range.start > at {
                keep.push(at..range.start);
            }
            at = at.max(range.end);
        }
        if at < address + len {
            keep.push(at..address + len);
        }
    }
    keep.sort_by_key(|r| r.start);
    let mut joined: Vec<Range<u32>> = Vec::new();
    for range in keep {
        match joined.last_mut() {
            Some(last) if range.start <= last.end + 8 => last.end = last.end.max(range.end),
            _ => joined.push(range),
        }
    }
    Ok(joined)
}
