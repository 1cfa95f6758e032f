//! Keys, values and rows.

use bytes::Bytes;
use std::borrow::Borrow;
use std::cmp::Ordering;
use std::fmt;
use std::ops::Deref;
use std::rc::Rc;

/// The longest key that needs no allocation. etcd's revisions have 17 or 18 bytes.
const SHORT_KEY: usize = 22;

/// A row's key or a bucket's name. Keys are ordered by their bytes.
#[derive(Clone)]
pub struct Key(Repr);

#[derive(Clone)]
enum Repr {
    Short(u8, [u8; SHORT_KEY]),
    Long(Rc<[u8]>),
}

impl From<&[u8]> for Key {
    fn from(key: &[u8]) -> Key {
        let mut short = [0; SHORT_KEY];
        let Some(prefix) = short.get_mut(..key.len()) else { return Key(Repr::Long(key.into())) };
        prefix.copy_from_slice(key);
        Key(Repr::Short(key.len() as u8, short))
    }
}

impl Deref for Key {
    type Target = [u8];

    #[inline]
    fn deref(&self) -> &[u8] {
        match &self.0 {
            Repr::Short(len, bytes) => &bytes[..usize::from(*len)],
            Repr::Long(bytes) => bytes,
        }
    }
}

impl Borrow<[u8]> for Key {
    fn borrow(&self) -> &[u8] {
        self
    }
}

impl PartialEq for Key {
    fn eq(&self, other: &Key) -> bool {
        **self == **other
    }
}

impl Eq for Key {}

impl PartialOrd for Key {
    fn partial_cmp(&self, other: &Key) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl Ord for Key {
    fn cmp(&self, other: &Key) -> Ordering {
        (**self).cmp(&**other)
    }
}

impl fmt::Debug for Key {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "\"{}\"", self.escape_ascii())
    }
}

/// A row's value. Cloning one should be cheap, because a commit copies the rows of each page that it modifies.
pub trait Value: Clone {
    /// Returns the size of the value in the file, in bytes.
    fn size(&self) -> usize;
}

/// A value of which only the size is known.
impl Value for u32 {
    fn size(&self) -> usize {
        *self as usize
    }
}

impl Value for Bytes {
    fn size(&self) -> usize {
        self.len()
    }
}

/// A key and its value.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Row<V> {
    /// The key.
    pub key: Key,
    /// The value.
    pub value: V,
}

impl<V: Value> Row<V> {
    /// Returns the bytes that the row takes in a page, including its element.
    pub(crate) fn size(&self) -> usize {
        crate::format::ELEMENT + self.key.len() + self.value.size()
    }
}
