//! Aligns the rows of a hex grid.

use protocol::query::Layer;

/// Returns the number of blank cells before the first byte that aligns rows with cipher blocks.
pub fn shift(layer: &Layer, wide: usize) -> usize {
    if layer.block == 0 {
        0
    } else {
        (wide - layer.block_start.saturating_sub(layer.at) as usize % wide) % wide
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_row_is_one_cipher_block() {
        // 23 bytes of prefix and 16 of IV are before the first block.
        let encrypted = Layer { block: 16, block_start: 39, ..Layer::default() };
        assert_eq!(shift(&encrypted, 16), 9);
        assert_eq!((39 + shift(&encrypted, 16)) % 16, 0);
        assert_eq!(shift(&Layer::default(), 16), 0);
    }
}
