//! Sizes the columns of the Changes diagram.

/// The width of the widest column, in px.
pub const MAX_COLUMN: i32 = 64;

/// Fits a column to the `available` px, but never makes it narrower than a revision of this many digits.
pub fn column_width(available: i32, digits: i32) -> i32 {
    available.min(MAX_COLUMN).max(digits.max(3) * 7 + 3)
}

#[cfg(test)]
mod tests {
    #[test]
    fn a_bumped_revision_widens_its_column() {
        assert_eq!(
            [(10, 3), (500, 3), (500, 10)].map(|(px, digits)| super::column_width(px, digits)),
            [24, 64, 73]
        );
    }
}
