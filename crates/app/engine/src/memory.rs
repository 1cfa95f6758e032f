//! The module's allocator. Small blocks come from lists of freed ones of the same size, since a request takes and gives back
//! thousands; everything else, and the runs they are cut from, from the standard library's own allocator. Memory grows by a megabyte
//! at a time instead of a page: growing is slow in a browser, and makes its garbage collector look around.

use dlmalloc::Dlmalloc;
use std::alloc::{GlobalAlloc, Layout};
use std::cell::UnsafeCell;
use std::ptr;

/// By how much the memory grows, bytes.
const STEP: usize = 1 << 20;
/// Sizes of small blocks are multiples of this, and so are their addresses.
const UNIT: usize = 8;
/// The largest small block, bytes.
const SMALL: usize = 512;
/// How much is taken at once to be cut into small blocks, bytes.
const RUN: usize = 1 << 14;

/// A freed small block: where the next one of its size is.
struct Free(*mut Free);

struct Heap {
    large: Dlmalloc,
    /// Freed small blocks, by their size in units.
    free: [*mut Free; SMALL / UNIT + 1],
    /// What is left of the run that is being cut.
    run: *mut u8,
    left: usize,
}

struct Memory(UnsafeCell<Heap>);

// SAFETY: a wasm instance has one thread.
unsafe impl Sync for Memory {}

#[global_allocator]
static MEMORY: Memory = Memory(UnsafeCell::new({
    let mut large = Dlmalloc::new();
    assert!(large.set_granularity(STEP));
    Heap { large, free: [ptr::null_mut(); SMALL / UNIT + 1], run: ptr::null_mut(), left: 0 }
}));

/// A small block's size in units; `None`: it is not small.
#[inline]
fn units(size: usize, align: usize) -> Option<usize> {
    (size <= SMALL && align <= UNIT).then(|| size.div_ceil(UNIT))
}

impl Heap {
    /// # Safety
    /// As `GlobalAlloc::alloc`; `units` is in 1..=SMALL / UNIT.
    #[inline]
    unsafe fn take(&mut self, units: usize) -> *mut u8 {
        let first = self.free[units];
        if first.is_null() {
            return unsafe { self.cut(units * UNIT) };
        }
        // SAFETY: what is in the list was given back by `put`, and nobody has it.
        self.free[units] = unsafe { (*first).0 };
        first.cast()
    }

    /// # Safety
    /// `block` came from `take` with the same `units`, and nobody uses it any more.
    #[inline]
    unsafe fn put(&mut self, block: *mut u8, units: usize) {
        let block: *mut Free = block.cast();
        // SAFETY: a block has room for an address, and is aligned to a unit.
        unsafe { block.write(Free(self.free[units])) };
        self.free[units] = block;
    }

    /// A new small block. What is left of a run that is too short for it becomes a block of its own.
    #[cold]
    unsafe fn cut(&mut self, size: usize) -> *mut u8 {
        if self.left < size {
            // SAFETY: a run's size and alignment are valid; its rest is `left` bytes, a multiple of the unit.
            unsafe {
                if self.left > 0 {
                    self.put(self.run, self.left / UNIT);
                }
                self.run = self.large.malloc(RUN, UNIT);
            }
            self.left = if self.run.is_null() { 0 } else { RUN };
            if self.run.is_null() {
                return self.run;
            }
        }
        let block = self.run;
        // SAFETY: `size` bytes are left.
        self.run = unsafe { block.add(size) };
        self.left -= size;
        block
    }
}

// SAFETY: a block is small or not by its layout alone, so it goes back where it came from; no function here calls another of the
// global allocator.
unsafe impl GlobalAlloc for Memory {
    #[inline]
    unsafe fn alloc(&self, layout: Layout) -> *mut u8 {
        let heap = unsafe { &mut *self.0.get() };
        match units(layout.size(), layout.align()) {
            Some(units) => unsafe { heap.take(units) },
            None => unsafe { heap.large.malloc(layout.size(), layout.align()) },
        }
    }

    unsafe fn alloc_zeroed(&self, layout: Layout) -> *mut u8 {
        let heap = unsafe { &mut *self.0.get() };
        let Some(units) = units(layout.size(), layout.align()) else {
            return unsafe { heap.large.calloc(layout.size(), layout.align()) };
        };
        let block = unsafe { heap.take(units) };
        if !block.is_null() {
            unsafe { block.write_bytes(0, layout.size()) };
        }
        block
    }

    #[inline]
    unsafe fn dealloc(&self, block: *mut u8, layout: Layout) {
        let heap = unsafe { &mut *self.0.get() };
        match units(layout.size(), layout.align()) {
            Some(units) => unsafe { heap.put(block, units) },
            None => unsafe { heap.large.free(block, layout.size(), layout.align()) },
        }
    }

    unsafe fn realloc(&self, block: *mut u8, layout: Layout, size: usize) -> *mut u8 {
        let (old, new) = (units(layout.size(), layout.align()), units(size, layout.align()));
        if old.is_none() && new.is_none() {
            let heap = unsafe { &mut *self.0.get() };
            return unsafe { heap.large.realloc(block, layout.size(), layout.align(), size) };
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
