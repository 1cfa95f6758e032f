//! Which names and contents the editor accepts, and how it writes paths.

/// The home directory, as the page writes it.
pub const HOME: &str = "~";

/// The size limit of the editor. It is above etcd's request limit of 1.5 MiB, so that one can be exceeded.
pub const MAX_MIB: usize = 2;
/// [`MAX_MIB`] in bytes.
pub const MAX_BYTES: usize = MAX_MIB << 20;

/// `NAME_MAX` on Linux, in bytes.
const MAX_NAME: usize = 255;

/// Why a file cannot be opened.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OpenError {
    /// It is not UTF-8 text.
    Binary,
    /// It has nothing but white space.
    Empty,
    /// It exceeds a size limit.
    TooLarge {
        /// The limit, in MiB.
        limit_mib: usize,
    },
    /// It is a folder.
    Folder,
    /// Reading it failed.
    Unreadable,
    /// More than one file was dropped.
    Several,
}

/// Why a file cannot have a name.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NameError {
    /// The name is empty.
    Empty,
    /// It has a character or form that is not allowed.
    Invalid,
    /// It exceeds `NAME_MAX`.
    TooLong,
    /// A file has this name.
    FileExists,
    /// A folder has this name.
    FolderExists,
}

/// A name that is in use in a folder.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Taken {
    /// The name, without its folder.
    pub name: String,
    /// Whether it belongs to a folder.
    pub is_folder: bool,
}

/// Returns the contents of a file in the cluster as text. Editing anything else would corrupt it.
pub fn text(bytes: &[u8]) -> Result<&str, OpenError> {
    if bytes.len() > MAX_BYTES {
        return Err(OpenError::TooLarge { limit_mib: MAX_MIB });
    }
    str::from_utf8(bytes).ok().filter(|text| !text.contains('\0')).ok_or(OpenError::Binary)
}

/// Returns the text of a file from the user's computer, without a byte order mark and with LF line endings.
pub fn uploaded_text(bytes: &[u8]) -> Result<String, OpenError> {
    let text = text(bytes)?.trim_start_matches('\u{feff}');
    if text.trim().is_empty() { Err(OpenError::Empty) } else { Ok(text.replace("\r\n", "\n")) }
}

/// Checks a new file name. A leading `-` or `~` is invalid because commands would not take it literally.
pub fn check_name(name: &str, taken: &[Taken]) -> Result<(), NameError> {
    let invalid = matches!(name, "." | "..")
        || name.starts_with(['-', '~'])
        || name.contains(|c: char| c == '/' || c.is_control());
    match taken.iter().find(|taken| taken.name == name) {
        _ if name.is_empty() => Err(NameError::Empty),
        _ if invalid => Err(NameError::Invalid),
        _ if name.len() > MAX_NAME => Err(NameError::TooLong),
        Some(Taken { is_folder: true, .. }) => Err(NameError::FolderExists),
        Some(_) => Err(NameError::FileExists),
        None => Ok(()),
    }
}

/// Returns the first of `untitled.yaml`, `untitled-2.yaml` and so on that is not taken.
pub fn unused_name(taken: &[Taken]) -> String {
    let numbered = (2..).map(|n| format!("untitled-{n}.yaml"));
    let mut names = ["untitled.yaml".to_owned()].into_iter().chain(numbered);
    names.find(|name| check_name(name, taken).is_ok()).expect("the candidates are endless")
}

/// Returns a valid name for the manifest of an object as it was at a revision, such as `web-42.yaml`.
pub fn manifest_name(object: &str, revision: i64) -> String {
    let name: String =
        object.chars().take(63).map(|c| if c.is_ascii_alphanumeric() { c } else { '-' }).collect();
    format!("{name}-{revision}.yaml").trim_start_matches('-').to_owned()
}

/// Abbreviates the home directory to `~`, so that each file has one path in the page.
pub fn abbreviate(path: &str) -> String {
    match path.strip_prefix("/root") {
        Some(rest) if rest.is_empty() || rest.starts_with('/') => format!("{HOME}{rest}"),
        _ => path.to_owned(),
    }
}

/// Returns the path of a name in a folder.
pub fn join(folder: &str, name: &str) -> String {
    format!("{}/{name}", folder.trim_end_matches('/'))
}

/// Returns the last component of a path.
pub fn file_name(path: &str) -> &str {
    path.rsplit_once('/').map_or(path, |(_, name)| name)
}

/// Returns the folder that contains `path`, or `None` for the root and home directories.
pub fn parent(path: &str) -> Option<&str> {
    let (folder, _) = path.rsplit_once('/').filter(|_| path != "/")?;
    Some(if folder.is_empty() { "/" } else { folder })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn taken() -> Vec<Taken> {
        [("untitled.yaml", false), ("untitled-2.yaml", false), (".kube", true)]
            .map(|(name, is_folder)| Taken { name: name.into(), is_folder })
            .into()
    }

    #[test]
    fn uploads_must_be_text() {
        assert_eq!(uploaded_text(b"\xef\xbb\xbfa: 1\r\nb: 2\r\n").as_deref(), Ok("a: 1\nb: 2\n"));
        assert_eq!(uploaded_text("name: 한글".as_bytes()).as_deref(), Ok("name: 한글"));
        for binary in [&b"\x89PNG"[..], b"k8s\0\n", b"\xff\xfea\0"] {
            assert_eq!(uploaded_text(binary), Err(OpenError::Binary));
        }
        for empty in [&b""[..], b" \r\n", b"\xef\xbb\xbf"] {
            assert_eq!(uploaded_text(empty), Err(OpenError::Empty));
        }
    }

    #[test]
    fn a_file_in_the_cluster_may_be_empty_but_not_too_large() {
        assert_eq!(text(b""), Ok(""));
        assert!(text(&vec![b'a'; 2 * 1024 * 1024]).is_ok());
        assert_eq!(text(&vec![b'a'; 2 * 1024 * 1024 + 1]), Err(OpenError::TooLarge { limit_mib: 2 }));
    }

    #[test]
    fn names_are_checked() {
        let check = |name: &str| check_name(name, &taken());
        for valid in ["pod.yaml", "my pod (1).yaml", "파드.yaml", ".env", "Untitled.yaml"] {
            assert_eq!(check(valid), Ok(()), "{valid}");
        }
        for invalid in [".", "..", "a/b", "../a", "-", "~a", "a\nb"] {
            assert_eq!(check(invalid), Err(NameError::Invalid), "{invalid}");
        }
        assert_eq!(check(""), Err(NameError::Empty));
        assert_eq!(check(&"a".repeat(256)), Err(NameError::TooLong));
        assert_eq!(check("untitled.yaml"), Err(NameError::FileExists));
        assert_eq!(check(".kube"), Err(NameError::FolderExists));
    }

    #[test]
    fn the_suggested_name_is_free() {
        assert_eq!(unused_name(&[]), "untitled.yaml");
        assert_eq!(unused_name(&taken()), "untitled-3.yaml");
    }

    #[test]
    fn paths() {
        assert_eq!(
            ["/root", &join("/root", "a"), "/rooted", "/etc"].map(abbreviate),
            ["~", "~/a", "/rooted", "/etc"]
        );
        assert_eq!([join("/", "a"), join("~", "a")], ["/a", "~/a"]);
        assert_eq!(
            ["~/a/b", "~/a", "/etc", "/", "~"].map(parent),
            [Some("~/a"), Some("~"), Some("/"), None, None]
        );
        assert_eq!(file_name("~/a/b.yaml"), "b.yaml");
    }
}
