//! Lists a directory of the terminals' file system.

use protocol::query::FileEntry;

pub fn list(fs: &shell::Fs, dir: &str) -> Vec<FileEntry> {
    let entry = |name: String| {
        let path = shell::Fs::resolve(dir, &name);
        let stat = fs.stat(&path).ok()?;
        Some(FileEntry { path, dir: stat.dir, size: if stat.dir { 0 } else { stat.size as u32 } })
    };
    fs.list(dir).unwrap_or_default().into_iter().filter_map(entry).collect()
}
