//! Seeded randomness, with an independent stream per component.
//!
//! A stream depends only on the seed and its name (such as `"raft/m1"`), so draws by one component never
//! affect another.

use rand_chacha::ChaCha8Rng;
use rand_core::{Rng as _, SeedableRng};
use std::cell::RefCell;
use std::hash::Hasher;
use std::rc::Rc;

/// A handle to one component's stream. Clones share the stream.
#[derive(Clone)]
pub struct Rng(Rc<RefCell<ChaCha8Rng>>);

impl Rng {
    /// Creates the stream for `component` under `seed`.
    pub fn new(seed: u64, component: &str) -> Rng {
        let mut key = [0u8; 32];
        key[..8].copy_from_slice(&seed.to_le_bytes());
        for (part, basis) in [(8..16, 0xcbf2_9ce4_8422_2325), (16..24, 0x6c62_272e_07bb_0142)] {
            let mut hasher = fnv::FnvHasher::with_key(basis);
            hasher.write(component.as_bytes());
            key[part].copy_from_slice(&hasher.finish().to_le_bytes());
        }
        Rng(Rc::new(RefCell::new(ChaCha8Rng::from_seed(key))))
    }

    /// Returns 32 random bits.
    pub fn next_u32(&self) -> u32 {
        self.0.borrow_mut().next_u32()
    }

    /// Returns 64 random bits.
    pub fn next_u64(&self) -> u64 {
        self.0.borrow_mut().next_u64()
    }

    /// Returns a uniform number in `0..n` by rejection sampling, or 0 if `n` is 0.
    pub fn below(&self, n: u64) -> u64 {
        if n < 2 {
            return 0;
        }
        let limit = u64::MAX - u64::MAX % n;
        loop {
            let x = self.next_u64();
            if x < limit {
                return x % n;
            }
        }
    }

    /// Returns true with probability `millionths` / 1,000,000.
    pub fn chance(&self, millionths: u32) -> bool {
        millionths > 0 && self.below(1_000_000) < u64::from(millionths)
    }

    /// Fills `out` with random bytes.
    pub fn fill(&self, out: &mut [u8]) {
        self.0.borrow_mut().fill_bytes(out);
    }

    /// Returns a version 4 UUID.
    pub fn uuid(&self) -> String {
        let mut b = [0u8; 16];
        self.fill(&mut b);
        b[6] = b[6] & 0x0f | 0x40;
        b[8] = b[8] & 0x3f | 0x80;
        let hex = format!("{:032x}", u128::from_be_bytes(b));
        format!("{}-{}-{}-{}-{}", &hex[..8], &hex[8..12], &hex[12..16], &hex[16..20], &hex[20..])
    }
}
