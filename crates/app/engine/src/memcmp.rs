//! A `memcmp` that compares eight bytes at a time. WebAssembly has no such instruction, and the compiler's
//! bytewise version is slow on the long common prefixes of keys and paths.

/// Compares two byte ranges like C's `memcmp`.
///
/// # Safety
/// `a` and `b` must be valid for reads of `len` bytes.
#[unsafe(no_mangle)]
unsafe extern "C" fn memcmp(a: *const u8, b: *const u8, len: usize) -> i32 {
    let mut at = 0;
    // SAFETY: nothing is read beyond `len`.
    unsafe {
        while len - at >= 8
            && a.add(at).cast::<u64>().read_unaligned() == b.add(at).cast::<u64>().read_unaligned()
        {
            at += 8;
        }
        while at < len {
            let difference = i32::from(*a.add(at)) - i32::from(*b.add(at));
            if difference != 0 {
                return difference;
            }
            at += 1;
        }
    }
    0
}
