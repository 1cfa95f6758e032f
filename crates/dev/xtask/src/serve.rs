//! `cargo xtask serve`: a development server for `dist/` on 127.0.0.1.

use std::net::TcpListener;
use std::path::{Path, PathBuf};
use std::time::{Duration, SystemTime};

use oxhttp::model::{Body, Method, Request, Response, StatusCode};

use crate::dist;
use crate::sh::{self, Result, root};

#[derive(clap::Args)]
pub struct Options {
    /// Port to listen on; 0 picks a free one
    #[arg(long, default_value_t = 8080)]
    port: u16,
    /// Rebuild when a source file changes
    #[arg(long)]
    watch: bool,
    /// Serve the existing dist/
    #[arg(long)]
    no_build: bool,
    /// Let real kubectl, Helm, etcdctl and controllers connect to the cluster in the tab
    #[arg(long, conflicts_with = "watch")]
    connect: bool,
    /// With --connect: flags for `etcdscope serve`
    #[arg(last = true, requires = "connect")]
    flags: Vec<String>,
    #[command(flatten)]
    build: dist::Options,
}

/// Builds the site and serves it until the process is terminated.
pub fn serve(options: Options) -> Result {
    let profile = options.build.profile_or(dist::Profile::Wasm);
    if !options.no_build {
        if !options.build.quick {
            eprintln!(
                "xtask: the first optimized build takes several minutes; `serve --quick` takes about half as long"
            );
        }
        dist::build(profile, None)?;
    }
    if options.connect {
        // The cluster runs in the browser, so an unoptimized program is enough.
        let mut command = sh::cargo(&["run", "-p", "etcdscope-cli", "--", "serve", "--profile", "kubeadm"]);
        command.arg("--dir").arg(sh::target().join("cluster")).arg("--page").arg(dist::dir());
        return sh::run(command.args(["--page-port", &options.port.to_string()]).args(options.flags));
    }
    println!("etcdscope: {}", start(options.port)?);
    let mut built = last_source_change();
    loop {
        std::thread::sleep(Duration::from_millis(500));
        if options.watch && last_source_change() != built {
            built = last_source_change();
            match dist::build(profile, None) {
                Ok(()) => eprintln!("xtask: rebuilt; reload the page"),
                Err(error) => eprintln!("xtask: {error}"),
            }
        }
    }
}

/// Serves `dist/` in the background and returns its URL. Port 0 picks a free port.
pub fn start(port: u16) -> Result<String> {
    let listen = || -> std::io::Result<String> {
        // oxhttp does not report the port it binds, so resolve port 0 first.
        let address = TcpListener::bind(("127.0.0.1", port))?.local_addr()?;
        oxhttp::Server::new(|request| respond(&dist::dir(), request)).bind(address).spawn()?;
        Ok(format!("http://{address}/"))
    };
    listen().map_err(|e| format!("127.0.0.1:{port}: {e}"))
}

fn last_source_change() -> Option<SystemTime> {
    let trunk_output = root().join("web/parts");
    ["crates", "web", "static"]
        .iter()
        .flat_map(|dir| sh::files(&root().join(dir)))
        .filter(|path| !path.starts_with(&trunk_output))
        .filter_map(|path| path.metadata().ok()?.modified().ok())
        .max()
}

fn respond(dir: &Path, request: &Request<Body>) -> Response<Body> {
    let error = |status| Response::builder().status(status).body(Body::empty()).expect("valid status");
    if ![Method::GET, Method::HEAD].contains(request.method()) {
        return error(StatusCode::METHOD_NOT_ALLOWED);
    }
    let Some(file) = resolve(dir, request.uri().path()) else { return error(StatusCode::NOT_FOUND) };
    let Ok(data) = std::fs::read(&file) else { return error(StatusCode::NOT_FOUND) };
    let hashed = file.file_name().is_some_and(|name| name.to_string_lossy().contains('-'));
    // Each document has a policy of its own, which names its inline script. A worker gets one only from this header.
    let policy = if file.extension().is_some_and(|e| e == "html") { String::new() } else { dist::policy("") };
    Response::builder()
        .header("Content-Type", media_type(&file))
        .header("Cache-Control", if hashed { "max-age=31536000, immutable" } else { "no-cache" })
        .header("Content-Security-Policy", format!("frame-ancestors 'self'; {policy}"))
        .header("X-Content-Type-Options", "nosniff")
        .header("Referrer-Policy", "no-referrer")
        .body(if request.method() == Method::HEAD { Body::empty() } else { data.into() })
        .expect("valid headers")
}

/// Maps a URL path to a file inside `dir`. The site is also mounted at `/sub/path/`, to test relative URLs.
fn resolve(dir: &Path, path: &str) -> Option<PathBuf> {
    let path = path.strip_prefix("/sub/path").unwrap_or(path).trim_start_matches('/');
    let escapes = path.split('/').any(|part| part == ".." || part.contains(['\\', '%', ':']));
    let index = if path.is_empty() || path.ends_with('/') { "index.html" } else { "" };
    (!escapes).then(|| dir.join(format!("{path}{index}")))
}

fn media_type(path: &Path) -> &'static str {
    match path.extension().and_then(|e| e.to_str()).unwrap_or("") {
        "html" => "text/html; charset=utf-8",
        "js" => "text/javascript; charset=utf-8",
        "css" => "text/css; charset=utf-8",
        "txt" => "text/plain; charset=utf-8",
        "wasm" => "application/wasm",
        "json" => "application/json",
        "webmanifest" => "application/manifest+json",
        "xml" => "application/xml",
        "svg" => "image/svg+xml",
        "woff2" => "font/woff2",
        "png" => "image/png",
        _ => "application/octet-stream",
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn serves_only_files_inside_the_directory() {
        let status = |uri| {
            let request = Request::get(uri).body(Body::empty()).unwrap();
            respond(&root().join("web"), &request).status().as_u16()
        };
        assert_eq!(["/", "/Cargo.toml", "/sub/path/Cargo.toml?x=1"].map(status), [200; 3]);
        assert_eq!(["/../Cargo.toml", "/%2e%2e/Cargo.toml", "/src"].map(status), [404; 3]);
    }

    #[test]
    fn wasm_has_the_media_type_for_streaming() {
        assert_eq!(media_type(Path::new("engine-00.wasm")), "application/wasm");
    }
}
