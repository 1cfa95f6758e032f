//! A `memcmp` that compares eight bytes at a time. WebAssembly has no such instruction, and the compiler's
//! bytewise version is slow on the long common prefixes of keys and paths.

use std::ffi::c_void;

/// Compares two byte ranges like C's `memcmp`.
///
/// # Safety
/// `a` and `b` must be valid for reads of `len` bytes.
#[cfg_attr(target_arch = "wasm32", unsafe(no_mangle))]
unsafe extern "C" fn memcmp(a: *const c_void, b: *const c_void, len: usize) -> i32 {
    let (a, b) = (a.cast::<u8>(), b.cast::<u8>());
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

#[test]
fn the_first_difference_within_the_length_decides() {
    for at in 0..25 {
        let (a, mut b) = ([0x7f_u8; 26], [0x7f; 26]);
        (b[at], b[at + 1]) = (0x80, 0);
        for len in 0..=26 {
            let signs = [(a, b), (b, a)]
                .map(|(a, b)| unsafe { memcmp(a.as_ptr().cast(), b.as_ptr().cast(), len) }.signum());
            assert_eq!(signs, if at < len { [-1, 1] } else { [0, 0] }, "byte {at} of {len}");
        }
    }
}
