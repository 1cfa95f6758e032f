//! `cargo xtask build --single-file`: packs the site into `dist/etcdscope.html`, which runs from a disk.
//!
//! Each asset is a data block of base64-encoded gzip. The one inline script, `web/js/single-file.ts`, unpacks them and
//! starts the same code as the site does.

use std::path::Path;

use base64::prelude::{BASE64_STANDARD, Engine};

use crate::dist::{self, esbuild};
use crate::licenses;
use crate::sh::{self, Result, cmd, root, step, target};

const NAME: &str = "etcdscope.html";

/// Builds the site with the single file. That is added last, so the service worker does not cache it.
pub fn build(profile: dist::Profile, base_url: Option<&str>) -> Result {
    dist::build(profile, base_url)?;
    step("packing the single file", || {
        let dir = dist::dir();
        sh::write(&dir.join(NAME), pack(&dir)?)?;
        let link = format!(
            r#"<link rel="alternate" type="text/html" id="single-file" href="./{NAME}">
</head>"#
        );
        let index = dir.join("index.html");
        sh::write(&index, sh::read_text(&index)?.replace("</head>", &link))
    })
}

/// Returns the document that contains the site in `dir`.
fn pack(dir: &Path) -> Result<String> {
    let built = |file| dist::hashed_name(dir, file).map(|name| dir.join(name));
    // A script in a blob cannot import chunks by relative URLs, so this bundle is not split.
    let boot = target().join("xtask/boot.js");
    sh::write(&boot, sh::output(&mut dist::boot_script())?)?;
    let assets = [
        ("boot-js", "text/javascript", boot),
        ("page-js", "text/javascript", built("page.js")?),
        ("worker-js", "text/javascript", built("worker.js")?),
        ("page-wasm", "application/wasm", built("page.wasm")?),
        ("engine-wasm", "application/wasm", built("engine.wasm")?),
        ("lessons-json", "application/json", built("lessons.json")?),
        ("licenses", "text/plain;charset=utf-8", dir.join(licenses::FILE)),
    ];
    let count = format!("--define:ASSET_COUNT={}", assets.len());
    let loader = sh::output(&mut esbuild(&["web/js/single-file.ts", "--format=esm", &count]))?;
    // Only a running script can create a blob, and no source allows a request to a host or for another local file.
    let policy = format!(
        "default-src 'none'; script-src {} blob: 'wasm-unsafe-eval'; style-src 'unsafe-inline'; img-src data:; \
         font-src data:; connect-src blob:; worker-src blob:; base-uri 'none'; form-action 'none'",
        dist::hash_source(&loader)
    );
    let styles = dist::with_fonts(dist::styles()?, |_, font| {
        Ok(format!("data:font/woff2;base64,{}", BASE64_STANDARD.encode(font)))
    })?;
    let head = format!("<style>{styles}</style>\n<script type=\"module\">{loader}</script>");
    let mut body = sh::read_text(&root().join("web/cannot-start.html"))?;
    for (id, media_type, path) in assets {
        let data = gzip_base64(&path)?;
        body += &format!(
            r#"<script type="text/plain" data-asset="{id}" data-type="{media_type}">{data}</script>"#
        );
    }
    dist::document(&policy, &head, &body)
}

/// Compresses and encodes a file. Node.js does it, because xtask and its dependencies are not optimized.
fn gzip_base64(path: &Path) -> Result<String> {
    let script = "zlib.gzipSync(fs.readFileSync(process.argv[1]), { level: 9 }).toString('base64')";
    sh::output(cmd("node", &["--print", script]).arg(path))
}
