//! The module's `memcmp`. WebAssembly has no instruction for it, and the compiler's own goes byte by byte; keys, paths and names
//! share long beginnings, so this one goes by words.

/// As C's: the sign says which of two ranges of `len` bytes is first.
///
/// # Safety
/// Both ranges can be read.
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
