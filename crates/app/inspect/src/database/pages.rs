//! Classifies and describes the pages of a database.

use super::KEY_BUCKET;
use super::index::{Index, IndexedRow};
use bolt::format::{META_PAGES, META_SIZE, PAGE_HEADER};
use bolt::{Content, Database, Element, Extent, Value};
use mvcc::BucketKey;
use protocol::query::storage::{self, MAX_CELLS, Page, PageMap, PageUse, RowState};

fn row_of<'a, V>(index: &'a Index, element: &Element<V>) -> Option<&'a IndexedRow> {
    index.row(BucketKey::from_bytes(element.key)?)
}

fn use_of<V: Value>(page: &bolt::Page<V>, index: &Index) -> PageUse {
    if page.is_branch() {
        return PageUse::Branch;
    }
    if page.bucket.is_none_or(|name| **name != *KEY_BUCKET) {
        return PageUse::Bookkeeping;
    }
    let elements = page.elements();
    match elements.iter().filter(|element| row_of(index, element).is_some_and(|row| row.current)).count() {
        0 => PageUse::Old,
        current if current < elements.len() => PageUse::Mixed,
        _ => PageUse::Current,
    }
}

/// Returns the use of each page, by ID.
pub(super) fn uses<V: Value>(tree: &Database<V>, index: &Index) -> Vec<PageUse> {
    let mut uses = vec![PageUse::Free; tree.meta().pages as usize];
    let mut set = |extent: Extent, usage| uses[extent.first as usize..extent.end() as usize].fill(usage);
    set(Extent { first: 0, count: META_PAGES }, PageUse::Meta);
    tree.freelist_pages().into_iter().for_each(|extent| set(extent, PageUse::Freelist));
    tree.pending_pages().for_each(|extent| set(extent, PageUse::Pending));
    tree.pages().iter().for_each(|page| set(page.extent(), use_of(page, index)));
    uses
}

/// Reduces up to `pages` pages from the ID `first` to at most [`MAX_CELLS`] cells.
pub(super) fn map(uses: &[PageUse], first: u64, pages: u64) -> PageMap {
    let clamp = |id: u64| id.min(uses.len() as u64) as usize;
    let uses = &uses[clamp(first)..clamp(first.saturating_add(pages))];
    let per_cell = uses.len().div_ceil(MAX_CELLS).max(1);
    let most_common = |cell: &[PageUse]| {
        let mut sorted = cell.to_vec();
        sorted.sort_unstable();
        sorted.chunk_by(PageUse::eq).rev().max_by_key(|run| run.len()).map_or(PageUse::Free, |run| run[0])
    };
    let cells = uses.chunks(per_cell).map(most_common).collect();
    PageMap { first, pages: uses.len() as u64, pages_per_cell: per_cell as u64, cells }
}

/// Describes page `id`, or the page that it continues.
pub(super) fn describe<V: Value>(tree: &Database<V>, index: &Index, id: u64, usage: PageUse) -> Page {
    let blank = Page { id, page_size: tree.page_size(), usage, ..Page::default() };
    if id < META_PAGES {
        let meta = tree.meta_pages()[id as usize];
        return Page {
            meta: Some((meta.txid, meta.root)),
            used_bytes: (PAGE_HEADER + META_SIZE) as u64,
            ..blank
        };
    }
    let Some(page) = tree.page(id) else { return blank };
    let elements = page.elements();
    let children = elements.iter().filter_map(|element| match element.content {
        Content::Child(child) => Some(child),
        _ => None,
    });
    let other_keys =
        elements.iter().filter(|_| usage == PageUse::Bookkeeping).map(|element| element.key.to_vec());
    Page {
        id: page.id,
        overflow: page.overflow,
        used_bytes: page.used as u64,
        bucket: page.bucket.map(|name| String::from_utf8_lossy(name).into_owned()).unwrap_or_default(),
        children: children.collect(),
        rows: page.rows_of(KEY_BUCKET).iter().map(|element| describe_row(index, element)).collect(),
        other_keys: other_keys.collect(),
        ..blank
    }
}

/// Describes a row of the `key` bucket. A malformed one has no key.
fn describe_row<V>(index: &Index, element: &Element<V>) -> storage::RevisionRow {
    let row = row_of(index, element);
    let owner = row.and_then(|row| Some((index.history_of(row)?, row)));
    storage::RevisionRow {
        key: owner.map(|(history, _)| history.key.to_vec()).unwrap_or_default(),
        revision: row.map_or(0, |row| row.revision),
        state: owner.map_or(RowState::Tombstone, |(history, row)| history.state(row)),
        offset: (element.offset + element.key.len()) as u32,
        size: element.value_size as u32,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use PageUse::{Current, Free, Old};

    #[test]
    fn a_cell_has_the_most_common_use_of_its_pages() {
        let uses = [[Current, Old, Old].repeat(1000), vec![Free]].concat();
        let whole = map(&uses, 0, u64::MAX);
        assert_eq!((whole.pages, whole.pages_per_cell), (3001, 3));
        assert_eq!(whole.cells, [vec![Old; 1000], vec![Free]].concat());
        assert_eq!(map(&uses, 2997, 512).cells, [Current, Old, Old, Free]);
        assert_eq!(map(&uses, 5000, 512).cells, []);
    }
}
