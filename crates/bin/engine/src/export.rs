//! The module's exported functions. All state is in linear memory, so the worker can checkpoint the simulation
//! by copying that memory between calls.
//!
//! The caller writes a request into a buffer from `alloc`, passes it to `call`, and releases the request and the
//! response with `free`. After a trap, `panic_ptr` and `panic_len` locate the panic message.

use crate::{State, allocator};
use std::cell::RefCell;
use std::io::{Cursor, Write};
use std::sync::Once;
use std::sync::atomic::Ordering::Relaxed;

thread_local! {
    static STATE: RefCell<State> = RefCell::default();
    /// A fixed buffer, because the heap may be exhausted when a panic occurs.
    static PANIC: RefCell<Cursor<[u8; 4096]>> = const { RefCell::new(Cursor::new([0; 4096])) };
}

/// Allocates a request buffer of `len` bytes.
#[unsafe(no_mangle)]
extern "C" fn alloc(len: usize) -> *mut u8 {
    Box::into_raw(vec![0u8; len].into_boxed_slice()).cast()
}

/// Releases a request or response buffer.
///
/// # Safety
/// `ptr` and `len` must describe a live buffer from `alloc` or `call`.
#[unsafe(no_mangle)]
unsafe extern "C" fn free(ptr: *mut u8, len: usize) {
    // SAFETY: guaranteed by the caller.
    drop(unsafe { Box::from_raw(std::ptr::slice_from_raw_parts_mut(ptr, len)) });
}

/// Handles a request and returns the response buffer as `ptr << 32 | len`.
///
/// # Safety
/// `ptr` must be a live buffer from `alloc(len)`.
#[unsafe(no_mangle)]
unsafe extern "C" fn call(ptr: *const u8, len: usize) -> u64 {
    static HOOK: Once = Once::new();
    HOOK.call_once(|| {
        std::panic::set_hook(Box::new(|info| {
            // A message that does not fit is truncated.
            let _ = PANIC.with_borrow_mut(|buffer| write!(buffer, "{info}"));
        }));
    });
    // SAFETY: guaranteed by the caller.
    let request = unsafe { std::slice::from_raw_parts(ptr, len) };
    let response = STATE.with_borrow_mut(|state| crate::respond(state, request)).into_boxed_slice();
    let len = response.len() as u64;
    ((Box::into_raw(response).cast::<u8>() as u64) << 32) | len
}

/// Returns the address of the panic message, in UTF-8.
#[unsafe(no_mangle)]
extern "C" fn panic_ptr() -> *const u8 {
    PANIC.with_borrow(|buffer| buffer.get_ref().as_ptr())
}

/// Returns the length of the panic message, or 0 if there was no panic.
#[unsafe(no_mangle)]
extern "C" fn panic_len() -> usize {
    PANIC.with_borrow(|buffer| buffer.position() as usize)
}

/// Makes an allocation trap if it could take the memory past `bytes`.
#[unsafe(no_mangle)]
extern "C" fn set_memory_limit(bytes: usize) {
    allocator::LIMIT.store(bytes, Relaxed);
}

/// Returns whether that limit caused the last trap.
#[unsafe(no_mangle)]
extern "C" fn memory_limit_exceeded() -> bool {
    allocator::LIMIT_EXCEEDED.load(Relaxed)
}
