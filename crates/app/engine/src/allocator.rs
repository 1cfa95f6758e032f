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
unsafe impl Sync for Allocator {}

#[global_allocator]
static ALLOCATOR: Allocator = Allocator(UnsafeCell::new({
    let mut large = Dlmalloc::new();
    assert!(large.set_granularity(GROWTH_STEP));
    Heap { large, free: [ptr::null_mut(); MAX_SMALL / UNIT + 1], chunk: ptr::null_mut(), remaining: 0 }
}));

/// Returns the size class in units, or `None` if the allocation goes to dlmalloc.
#[inline]
fn units(size: usize, align: usize) -> Option<usize> {
    (size <= MAX_SMALL && align <= UNIT).then(|| size.div_ceil(UNIT))
}

impl Heap {
    /// Returns dlmalloc for an allocation of `size` bytes. Traps if growing by as much would exceed [`LIMIT`].
    fn large_for(&mut self, size: usize) -> &mut Dlmalloc {
        let used = std::arch::wasm32::memory_size(0).saturating_mul(PAGE_SIZE);
        if used.saturating_add(size) > LIMIT.load(Relaxed) {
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
