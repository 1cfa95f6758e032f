//! The module's allocator: size-class free lists in front of dlmalloc, because each request makes thousands
//! of small allocations. Memory grows in 1 MiB steps, because growing is slow in browsers and triggers
//! garbage collection.

use dlmalloc::Dlmalloc;
use std::alloc::{GlobalAlloc, Layout};
use std::cell::UnsafeCell;
use std::ptr;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering::Relaxed};

const GROWTH_STEP: usize = 1 << 20;
/// Size granularity and alignment of small blocks, in bytes.
const UNIT: usize = 8;
/// Largest size served from the free lists, in bytes.
const MAX_SMALL: usize = 512;
/// Size of the chunks that small blocks are carved from, in bytes.
const CHUNK_SIZE: usize = 1 << 14;
/// Size of a WebAssembly page, in bytes.
const PAGE_SIZE: usize = 1 << 16;

/// The most memory that the instance may have, in bytes.
pub static LIMIT: AtomicUsize = AtomicUsize::new(usize::MAX);
/// Whether an allocation has trapped because of [`LIMIT`].
pub static LIMIT_EXCEEDED: AtomicBool = AtomicBool::new(false);

/// A free-list node, stored in the freed block.
struct FreeBlock(*mut FreeBlock);

struct Heap {
    large: Dlmalloc,
    /// Free-list heads, indexed by size in units.
    free: [*mut FreeBlock; MAX_SMALL / UNIT + 1],
    /// Start of the unused part of the current chunk.
    chunk: *mut u8,
    remaining: usize,
}

struct Allocator(UnsafeCell<Heap>);

// SAFETY: a wasm instance has one thread.
#[cfg(target_arch = "wasm32")]
unsafe impl Sync for Allocator {}

#[cfg(target_arch = "wasm32")]
#[global_allocator]
static ALLOCATOR: Allocator = Allocator::new();

impl Allocator {
    const fn new() -> Allocator {
        let mut large = Dlmalloc::new();
        assert!(large.set_granularity(GROWTH_STEP));
        let free = [ptr::null_mut(); MAX_SMALL / UNIT + 1];
        Allocator(UnsafeCell::new(Heap { large, free, chunk: ptr::null_mut(), remaining: 0 }))
    }
}

/// Returns the size class in units, or `None` if the allocation goes to dlmalloc.
#[inline]
fn units(size: usize, align: usize) -> Option<usize> {
    (size <= MAX_SMALL && align <= UNIT).then(|| size.div_ceil(UNIT))
}

impl Heap {
    /// Returns dlmalloc for an allocation of `size` bytes. Traps if growing by as much would exceed [`LIMIT`].
    fn large_for(&mut self, size: usize) -> &mut Dlmalloc {
        let pages: usize = cfg_select! {
            target_arch = "wasm32" => std::arch::wasm32::memory_size(0),
            _ => 0,
        };
        if pages.saturating_mul(PAGE_SIZE).saturating_add(size) > LIMIT.load(Relaxed) {
            LIMIT_EXCEEDED.store(true, Relaxed);
            std::process::abort();
        }
        &mut self.large
    }

    /// # Safety
    /// As `GlobalAlloc::alloc`; `units` is in 1..=MAX_SMALL / UNIT.
    #[inline]
    unsafe fn pop(&mut self, units: usize) -> *mut u8 {
        let first = self.free[units];
        if first.is_null() {
            return unsafe { self.carve(units * UNIT) };
        }
        // SAFETY: every block in the list was initialized by `push` and is unused.
        self.free[units] = unsafe { (*first).0 };
        first.cast()
    }

    /// # Safety
    /// `block` must be an unused block of `units` units.
    #[inline]
    unsafe fn push(&mut self, block: *mut u8, units: usize) {
        let block: *mut FreeBlock = block.cast();
        // SAFETY: a block is large enough and aligned for a pointer.
        unsafe { block.write(FreeBlock(self.free[units])) };
        self.free[units] = block;
    }

    /// Carves a block from the current chunk. If the remainder is too small, frees it and starts a new chunk.
    #[cold]
    unsafe fn carve(&mut self, size: usize) -> *mut u8 {
        if self.remaining < size {
            // SAFETY: the chunk's layout is valid, and `remaining` is a multiple of `UNIT`.
            unsafe {
                if self.remaining > 0 {
                    self.push(self.chunk, self.remaining / UNIT);
                }
                self.chunk = self.large_for(CHUNK_SIZE).malloc(CHUNK_SIZE, UNIT);
            }
            self.remaining = if self.chunk.is_null() { 0 } else { CHUNK_SIZE };
            if self.chunk.is_null() {
                return self.chunk;
            }
        }
        let block = self.chunk;
        // SAFETY: `size` bytes are left.
        self.chunk = unsafe { block.add(size) };
        self.remaining -= size;
        block
    }
}

// SAFETY: the layout alone selects the free lists or dlmalloc, so a block returns to its source. No method
// re-enters the allocator while it borrows the heap.
unsafe impl GlobalAlloc for Allocator {
    #[inline]
    unsafe fn alloc(&self, layout: Layout) -> *mut u8 {
        let heap = unsafe { &mut *self.0.get() };
        match units(layout.size(), layout.align()) {
            Some(units) => unsafe { heap.pop(units) },
            None => unsafe { heap.large_for(layout.size()).malloc(layout.size(), layout.align()) },
        }
    }

    unsafe fn alloc_zeroed(&self, layout: Layout) -> *mut u8 {
        let heap = unsafe { &mut *self.0.get() };
        let Some(units) = units(layout.size(), layout.align()) else {
            return unsafe { heap.large_for(layout.size()).calloc(layout.size(), layout.align()) };
        };
        let block = unsafe { heap.pop(units) };
        if !block.is_null() {
            unsafe { block.write_bytes(0, layout.size()) };
        }
        block
    }

    #[inline]
    unsafe fn dealloc(&self, block: *mut u8, layout: Layout) {
        let heap = unsafe { &mut *self.0.get() };
        match units(layout.size(), layout.align()) {
            Some(units) => unsafe { heap.push(block, units) },
            None => unsafe { heap.large.free(block, layout.size(), layout.align()) },
        }
    }

    unsafe fn realloc(&self, block: *mut u8, layout: Layout, size: usize) -> *mut u8 {
        let (old, new) = (units(layout.size(), layout.align()), units(size, layout.align()));
        if old.is_none() && new.is_none() {
            let heap = unsafe { &mut *self.0.get() };
            return unsafe { heap.large_for(size).realloc(block, layout.size(), layout.align(), size) };
        }
        if old == new {
            return block;
        }
        // SAFETY: the caller gives a valid size for this alignment.
        let moved = unsafe { self.alloc(Layout::from_size_align_unchecked(size, layout.align())) };
        if !moved.is_null() {
            unsafe {
                ptr::copy_nonoverlapping(block, moved, layout.size().min(size));
                self.dealloc(block, layout);
            }
        }
        moved
    }
}

// These run natively. tests/wasm/engine.test.ts checks the growth and the limit of the module's memory.
#[cfg(test)]
mod tests {
    use super::*;
    use std::slice::from_raw_parts;

    /// The sizes on both sides of each boundary.
    const SIZES: [usize; 9] = [1, 7, 8, 9, 504, 511, 512, 513, 20_000];

    fn layout(size: usize, align: usize) -> Layout {
        Layout::from_size_align(size, align).unwrap()
    }

    fn layouts() -> impl Iterator<Item = Layout> + Clone {
        SIZES.into_iter().flat_map(|size| [1, 8, 16, 256].map(|align| layout(size, align)))
    }

    #[test]
    fn live_blocks_are_aligned_and_keep_their_bytes() {
        let (heap, mut live) = (Allocator::new(), Vec::new());
        let free = |(block, layout, byte): (*mut u8, Layout, u8)| unsafe {
            assert!(from_raw_parts(block, layout.size()) == vec![byte; layout.size()], "{layout:?}");
            heap.dealloc(block, layout);
        };
        for (index, layout) in layouts().cycle().take(5000).enumerate() {
            let block = unsafe { heap.alloc(layout) };
            assert_eq!(block.addr() % layout.align(), 0, "{layout:?}");
            unsafe { block.write_bytes(index as u8, layout.size()) };
            live.push((block, layout, index as u8));
            if index % 3 == 0 {
                free(live.swap_remove(index * 7919 % live.len()));
            }
        }
        live.into_iter().for_each(free);
    }

    #[test]
    fn a_freed_block_is_reused_only_by_its_size_class() {
        let heap = Allocator::new();
        unsafe {
            let block = heap.alloc(layout(17, 1));
            heap.dealloc(block, layout(17, 1));
            let reused = [16, 25, 24, 24].map(|size| heap.alloc(layout(size, 8)) == block);
            assert_eq!(reused, [false, false, true, false]);
        }
    }

    #[test]
    fn the_end_of_a_chunk_is_not_lost() {
        let heap = Allocator::new();
        // 32 blocks of 504 bytes leave 256, so the next one starts a new chunk.
        let blocks = [504; 33].map(|size| unsafe { heap.alloc(layout(size, 8)) });
        assert_eq!(unsafe { heap.alloc(layout(256, 8)) }, blocks[0].wrapping_add(32 * 504));
    }

    #[test]
    fn a_reused_block_is_zeroed_on_request() {
        let heap = Allocator::new();
        for layout in layouts().flat_map(|layout| [layout; 2]) {
            unsafe {
                let block = heap.alloc_zeroed(layout);
                assert!(from_raw_parts(block, layout.size()) == vec![0; layout.size()], "{layout:?}");
                block.write_bytes(0xff, layout.size());
                heap.dealloc(block, layout);
            }
        }
    }

    #[test]
    fn resizing_keeps_the_bytes_and_the_alignment() {
        let heap = Allocator::new();
        for (index, (old, size)) in layouts().flat_map(|old| SIZES.map(|size| (old, size))).enumerate() {
            let bytes: Vec<u8> = (index..).take(old.size().min(size)).map(|n| n as u8).collect();
            unsafe {
                let block = heap.alloc(old);
                block.copy_from(bytes.as_ptr(), bytes.len());
                let block = heap.realloc(block, old, size);
                assert_eq!(block.addr() % old.align(), 0, "{old:?} to {size}");
                assert!(from_raw_parts(block, bytes.len()) == bytes, "{old:?} to {size}");
                heap.dealloc(block, layout(size, old.align()));
            }
        }
    }
}
