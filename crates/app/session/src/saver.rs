//! Streams a saved cluster in chunks. WebAssembly memory never shrinks, so the file is never assembled in it.

use bytes::Bytes;
use cluster::World;

/// A chunk ends with the part that takes it past this size.
const CHUNK_SIZE: usize = 128 << 10;

#[derive(Default)]
pub struct Saver {
    /// [`World::changes`] at the start of the last save.
    saved_at: Option<u64>,
    remaining: Option<std::vec::IntoIter<Bytes>>,
}

impl Saver {
    pub fn is_dirty(&self, world: &World) -> bool {
        self.saved_at != Some(world.changes())
    }

    pub fn next_chunk(&mut self, world: &World) -> Vec<u8> {
        let parts = self.remaining.get_or_insert_with(|| {
            self.saved_at = Some(world.changes());
            world.save().into_parts().into_iter()
        });
        let mut chunk = Vec::new();
        while chunk.len() < CHUNK_SIZE
            && let Some(part) = parts.next()
        {
            chunk.extend_from_slice(&part);
        }
        self.remaining.take_if(|_| chunk.is_empty());
        chunk
    }
}
