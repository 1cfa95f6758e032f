//! Lists a directory of the terminals' file system.

use protocol::query::FileEntry;

pub fn list(fs: &shell::Fs, dir: &str) -> Vec<FileEntry> {
    let below = if dir == "/" { "/".to_owned() } else { format!("{dir}/") };
    let entry = |(p, d): (String, bytes::Bytes)| {
        let path = p.trim_end_matches('/');
        let name = path.strip_prefix(&below).filter(|name| !name.is_empty() && !name.contains('/'));
        name.map(|_| FileEntry { path: path.to_owned(), dir: p.ends_with('/'), size: d.len() as u32 })
    };
    fs.export().into_iter().filter_map(entry).collect()
}
