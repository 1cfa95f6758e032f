//! `cargo xtask build`: everything the browser needs, as static files with content hashes in their names.
//!
//! Three parts are built and put together: the engine (a plain wasm cdylib, profile `engine`, checked to import
//! nothing), the page (Yew, profile `page`, through wasm-bindgen) and the JavaScript around them (boot, worker, terminal,
//! editor; esbuild). Every address in the result is relative, so it works from any host and any sub-path.

use std::path::{Path, PathBuf};

use crate::sh::{self, Result, cargo, cmd, root, run, step, target};
use crate::{split, wasm};

const WASM: &str = "wasm32-unknown-unknown";

/// How the two modules are compiled.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Build {
    /// As they are given away: small, and minutes in the making.
    Small,
    /// For trying a change: seconds.
    Quick,
}

impl Build {
    /// `--quick` among a command's arguments.
    pub fn from_args(args: &[String]) -> Build {
        if args.iter().any(|a| a == "--quick") { Build::Quick } else { Build::Small }
    }

    /// The Cargo profile of a module whose own profile is `small`.
    fn profile(self, small: &'static str) -> &'static str {
        match self {
            Build::Small => small,
            Build::Quick => "quick",
        }
    }
}

/// The policy the page is served with; the same stands in index.html for hosts that send no headers.
pub const CSP: &str = "default-src 'none'; script-src 'self' 'wasm-unsafe-eval'; style-src 'self' 'unsafe-inline'; \
img-src 'self' data:; connect-src 'self'; worker-src 'self'; manifest-src 'self'; base-uri 'none'; form-action 'none'";

/// What a machine with only rustup, Node.js and a C toolchain still lacks.
pub fn set_up() -> Result {
    if sh::have("rustup") {
        let installed = sh::output(&mut cmd("rustup", &["target", "list", "--installed"]))?;
        if !installed.lines().any(|line| line == WASM) {
            step("adding the wasm target (rustup)", || run(&mut cmd("rustup", &["target", "add", WASM])))?;
        }
    }
    npm()
}

/// The JavaScript packages of package-lock.json, without running their install scripts.
pub fn npm() -> Result {
    if !sh::have("node") {
        return Err("Node.js is needed (20 or later); install it and run this again".into());
    }
    let stamp = root().join("node_modules/.package-lock.json");
    let lock = root().join("package-lock.json");
    let newer = |a: &Path, b: &Path| match (a.metadata(), b.metadata()) {
        (Ok(a), Ok(b)) => a.modified().ok() >= b.modified().ok(),
        _ => false,
    };
    if !newer(&stamp, &lock) {
        step("installing the JavaScript packages (npm ci)", || {
            run(&mut cmd("npm", &["ci", "--ignore-scripts", "--no-audit", "--no-fund", "--silent"]))
        })?;
    }
    Ok(())
}

/// The engine module's path, built and checked; ENGINE_WASM names one that is built already.
pub fn engine(build: Build) -> Result<PathBuf> {
    if let Some(path) = std::env::var_os("ENGINE_WASM").map(PathBuf::from) {
        wasm::check_engine(&sh::read(&path)?)?;
        return Ok(path);
    }
    let profile = build.profile("engine");
    step(&format!("building the engine (wasm, profile {profile})"), || {
        // The relocations tell `split` which data belongs to which functions.
        run(&mut cargo(&[
            "rustc",
            "-p",
            "etcdscope-engine",
            "--lib",
            "--target",
            WASM,
            "--profile",
            profile,
            "--",
            "-C",
            "link-arg=--emit-relocs",
        ]))?;
        let path = target().join(WASM).join(profile).join("engine.wasm");
        wasm::check_engine(&sh::read(&path)?)?;
        Ok(path)
    })
}

/// The module that speeds are measured with, compiled as the engine is.
pub fn load() -> Result<PathBuf> {
    step("building the load (wasm, profile engine)", || {
        run(&mut cargo(&[
            "build",
            "-p",
            "etcdscope-bench",
            "--lib",
            "--target",
            WASM,
            "--profile",
            "engine",
        ]))?;
        Ok(target().join(WASM).join("engine/load.wasm"))
    })
}

/// The page's module and its glue: `page.js` and `page_bg.wasm` in the folder that is returned.
fn page(build: Build) -> Result<PathBuf> {
    let profile = build.profile("page");
    step(&format!("building the page (wasm, profile {profile})"), || {
        run(&mut cargo(&["build", "-p", "etcdscope-web", "--target", WASM, "--profile", profile]))?;
        let out = target().join("xtask/page");
        sh::fresh(&out)?;
        wasm_bindgen_cli_support::Bindgen::new()
            .input_path(target().join(WASM).join(profile).join("etcdscope-web.wasm"))
            .out_name("page")
            .web(true)
            .map_err(|e| e.to_string())?
            .typescript(false)
            .remove_name_section(true)
            .remove_producers_section(true)
            .generate(&out)
            .map_err(|e| format!("wasm-bindgen: {e:#}"))?;
        number_imports(&out)?;
        Ok(out)
    })
}

/// wasm-bindgen's names of imports end in hashes, which do not compress: module and script get numbers instead.
fn number_imports(dir: &std::path::Path) -> Result {
    let (wasm, js) = (dir.join("page_bg.wasm"), dir.join("page.js"));
    let parsed = walrus::ModuleConfig::new().generate_producers_section(false).parse_file(&wasm);
    let (mut module, mut script) =
        (parsed.map_err(|e| format!("the page module: {e:#}"))?, sh::read_text(&js)?);
    for (n, import) in module.imports.iter_mut().enumerate() {
        let property = format!(" {}: ", import.name);
        if script.contains(&property) {
            script = script.replace(&property, &format!(" i{n}: "));
            import.name = format!("i{n}");
        }
    }
    sh::write(&wasm, module.emit_wasm())?;
    sh::write(&js, script)
}

/// Boot, worker, terminal and editor, bundled; names carry a hash when `hashed`.
fn scripts(hashed: bool) -> Result<PathBuf> {
    step("bundling the scripts (esbuild)", || {
        let out = target().join("xtask/js");
        sh::fresh(&out)?;
        let entry = if hashed { "--entry-names=[name]-[hash]" } else { "--entry-names=[name]" };
        run(cmd("node", &["node_modules/esbuild/bin/esbuild", "web/js/boot.ts", "web/js/worker.ts"])
            .args([
                "--bundle",
                "--format=esm",
                "--splitting",
                "--loader:.yaml=text",
                "--minify",
                "--target=es2022",
                "--log-level=warning",
            ])
            .args([entry, "--chunk-names=[name]-[hash]", "--legal-comments=none"])
            .arg(format!("--outdir={}", out.display())))?;
        Ok(out)
    })
}

/// One script or style sheet without imports, as text.
fn esbuild_one(path: &str, format: &str) -> Result<String> {
    sh::output(cmd("node", &["node_modules/esbuild/bin/esbuild", path]).args([
        "--bundle",
        &format!("--format={format}"),
        "--minify",
        "--target=es2022",
        "--log-level=warning",
    ]))
}

/// One style sheet: ours, then the terminal's.
fn style() -> Result<Vec<u8>> {
    let mut css = Vec::new();
    let dir = root().join("static/styles");
    let mut sheets = sh::files(&dir);
    sheets.retain(|path| path.extension().is_some_and(|e| e == "css"));
    sheets.push(root().join("node_modules/@xterm/xterm/css/xterm.css"));
    for sheet in sheets {
        css.extend(sh::read(&sheet)?);
        css.push(b'\n');
    }
    let path = target().join("xtask/etcdscope.css");
    sh::write(&path, css)?;
    Ok(esbuild_one(&path.to_string_lossy(), "esm")?.into_bytes())
}

/// 64-bit FNV-1a, as 16 hex digits: names change exactly when the content does.
pub fn hash(data: &[u8]) -> String {
    let mut value = 0xcbf2_9ce4_8422_2325_u64;
    for byte in data {
        value = (value ^ u64::from(*byte)).wrapping_mul(0x0100_0000_01b3);
    }
    format!("{value:016x}")
}

/// Builds `dist/` and gives its path.
pub fn build(build: Build) -> Result<PathBuf> {
    set_up()?;
    let engine = sh::read(&engine(build)?)?;
    let page = page(build)?;
    let js = scripts(true)?;
    let dist = root().join("dist");
    sh::fresh(&dist)?;

    let put = |name: &str, ext: &str, data: &[u8]| -> Result<String> {
        let name = format!("{name}-{}.{ext}", hash(data));
        sh::write(&dist.join(&name), data)?;
        Ok(name)
    };
    let mut engine = engine;
    let mut whole_link = String::new();
    if build == Build::Small {
        let (first, whole) = step("making the engine's first file", || split::for_a_first_visit(&engine))?;
        let whole = put("whole", "wasm", &whole)?;
        engine = first;
        // Only named: fetched at once, it would take the line from what the first screen needs.
        whole_link = format!("<link rel=\"related\" id=\"engine-whole\" href=\"./{whole}\">\n");
    }
    let engine_name = put("engine", "wasm", &engine)?;
    let page_wasm = put("page", "wasm", &sh::read(&page.join("page_bg.wasm"))?)?;
    let page_js = put("page", "js", esbuild_one(&page.join("page.js").to_string_lossy(), "esm")?.as_bytes())?;
    let css = put("etcdscope", "css", &style()?)?;
    let (mut boot, mut worker) = (String::new(), String::new());
    for path in sh::files(&js) {
        let name = path.file_name().expect("a file has a name").to_string_lossy().into_owned();
        sh::write(&dist.join(&name), sh::read(&path)?)?;
        if name.starts_with("boot-") {
            boot = name;
        } else if name.starts_with("worker-") {
            worker = name;
        }
    }
    let icons = root().join("static/icons");
    let mut manifest = sh::read_text(&icons.join("app.webmanifest"))?;
    for (name, ext) in [("icon", "svg"), ("icon-192", "png"), ("icon-512", "png")] {
        let file = format!("{name}.{ext}");
        manifest = manifest.replace(&file, &put(name, ext, &sh::read(&icons.join(&file))?)?);
    }
    let manifest = put("app", "webmanifest", manifest.as_bytes())?;

    let links = format!(
        "<meta http-equiv=\"Content-Security-Policy\" content=\"{CSP}\">\n\
         <link rel=\"manifest\" href=\"./{manifest}\">\n\
         <link rel=\"stylesheet\" href=\"./{css}\">\n\
         <link rel=\"modulepreload\" id=\"page-js\" href=\"./{page_js}\">\n\
         <link rel=\"preload\" as=\"fetch\" crossorigin id=\"page-wasm\" href=\"./{page_wasm}\">\n\
         <link rel=\"prefetch\" as=\"fetch\" crossorigin id=\"engine-wasm\" href=\"./{engine_name}\">\n\
         {whole_link}\
         <link rel=\"modulepreload\" id=\"worker-js\" href=\"./{worker}\">\n\
         <script type=\"module\" src=\"./{boot}\"></script>"
    );
    let html: String = sh::read_text(&root().join("web/index.html"))?
        .lines()
        .filter(|line| !line.contains("data-trunk"))
        .map(|line| if line.trim() == "<!-- assets -->" { links.clone() + "\n" } else { format!("{line}\n") })
        .collect();
    sh::write(&dist.join("index.html"), html)?;

    // The service worker knows every file by name.
    let names: Vec<String> = sh::files(&dist)
        .iter()
        .filter_map(|path| path.strip_prefix(&dist).ok())
        .map(|path| format!("{:?}", path.to_string_lossy()))
        .filter(|name| name != "\"index.html\"")
        .chain(["\"./\"".to_string()])
        .collect();
    let worker = esbuild_one("web/js/sw.ts", "iife")?.replace("\"__FILES__\"", &names.join(","));
    sh::write(&dist.join("sw.js"), worker)?;

    let size = |path: &Path| path.metadata().map(|m| m.len()).unwrap_or(0);
    let total: u64 = sh::files(&dist).iter().map(|path| size(path)).sum();
    eprintln!(
        "xtask: dist/ has {} files, {} kB (engine {} kB)",
        sh::files(&dist).len(),
        total / 1000,
        size(&dist.join(engine_name)) / 1000
    );
    Ok(dist)
}

/// What Trunk does not build itself: engine, scripts and styles, under fixed names in `web/parts` (not tracked).
pub fn parts_for_trunk() -> Result {
    set_up()?;
    let parts = root().join("web/parts");
    sh::fresh(&parts)?;
    sh::write(&parts.join("engine.wasm"), sh::read(&engine(Build::Small)?)?)?;
    sh::write(&parts.join("etcdscope.css"), style()?)?;
    let js = scripts(false)?;
    for path in sh::files(&js) {
        sh::write(&parts.join(path.file_name().expect("a file has a name")), sh::read(&path)?)?;
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    #[test]
    fn fnv_1a_known_values() {
        assert_eq!(super::hash(b""), "cbf29ce484222325");
        assert_eq!(super::hash(b"foobar"), "85944171f73967e8");
    }
}
