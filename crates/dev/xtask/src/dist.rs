//! `cargo xtask build`: assembles `dist/` from the engine (a wasm module without imports), the page (Yew,
//! through wasm-bindgen), the scripts and the styles (esbuild), and the static pages (`web/site`).
//!
//! File names contain a content hash and all URLs are relative, so the site works on any static host.

use std::path::{Path, PathBuf};
use std::process::Command;

use base64::prelude::{BASE64_STANDARD, Engine};
use sha2::{Digest, Sha256};

use crate::licenses;
use crate::sh::{self, Result, cargo, cmd, root, run, step, target};
use crate::tools::{self, WASM_TARGET};

/// The oldest browsers that have what esbuild cannot lower: `subgrid` in Chrome and Edge, `zoom` in Firefox, and
/// compression streams and lookbehind assertions in Safari. esbuild adds the prefixes and the syntax that they need.
const BROWSERS: &str = "chrome117,edge117,firefox126,safari16.4,ios16.4";

/// The bundled fonts. Each is the Latin subset of a package of `@fontsource-variable`, and `NAME.woff2` in the styles.
const FONTS: [&str; 2] = ["inter", "jetbrains-mono"];

/// Returns the site's Content Security Policy, which also allows the scripts that `inline` names.
pub fn policy(inline: &str) -> String {
    format!(
        "default-src 'none'; script-src 'self' {inline} 'wasm-unsafe-eval'; style-src 'self' 'unsafe-inline'; \
         img-src 'self' data:; font-src 'self' data:; connect-src 'self'; worker-src 'self'; manifest-src 'self'; \
         base-uri 'none'; form-action 'none'"
    )
}

/// Returns the source expression with which a Content Security Policy allows an inline script.
pub fn hash_source(script: &str) -> String {
    format!("'sha256-{}'", BASE64_STANDARD.encode(Sha256::digest(script)))
}

#[derive(clap::Args, Clone, Copy, Default)]
#[group(skip)]
pub struct Options {
    /// Skip optimization: the build is shorter and incremental, and the page is slower
    #[arg(long)]
    pub quick: bool,
}

impl Options {
    /// Returns the profile that the flag selects, or else `default`.
    pub fn profile_or(self, default: Profile) -> Profile {
        if self.quick { Profile::Quick } else { default }
    }
}

/// A profile of Cargo.toml with which the modules are compiled.
#[derive(Clone, Copy)]
pub enum Profile {
    /// Unoptimized and incremental.
    Quick,
    /// For `serve` and the default tests.
    Wasm,
    /// What is published and measured: `Wasm` with link-time optimization.
    Dist,
}

impl Profile {
    fn name(self) -> &'static str {
        match self {
            Profile::Quick => "quick",
            Profile::Wasm => "wasm",
            Profile::Dist => "dist",
        }
    }

    fn description(self) -> &'static str {
        match self {
            Profile::Quick => "unoptimized",
            Profile::Wasm => "optimized",
            Profile::Dist => "with link-time optimization",
        }
    }

    /// Returns the path of a compiled module.
    pub fn artifact(self, file: &str) -> PathBuf {
        target().join(WASM_TARGET).join(self.name()).join(file)
    }

    /// Returns the path of the engine module. `ENGINE_WASM` overrides it with a prebuilt one.
    pub fn engine(self) -> PathBuf {
        std::env::var_os("ENGINE_WASM").map_or_else(|| self.artifact("engine.wasm"), PathBuf::from)
    }
}

/// Returns the output directory.
pub fn dir() -> PathBuf {
    root().join("dist")
}

/// Compiles the engine and what Cargo's `flags` select to wasm. A single invocation builds their common dependencies
/// once and keeps all cores busy.
pub fn compile(profile: Profile, flags: &[&str]) -> Result {
    tools::wasm_target()?;
    let engine = std::env::var_os("ENGINE_WASM").is_none().then_some(["-p", "etcdscope-engine"]);
    let selection: Vec<_> = flags.iter().chain(engine.iter().flatten()).collect();
    if selection.is_empty() {
        return Ok(());
    }
    let mut command = cargo(&["build", "--locked", "--target", WASM_TARGET, "--profile", profile.name()]);
    if let Profile::Quick = profile {
        // Unoptimized recursive parsers need more than the default 1 MiB of stack. A profile cannot set this.
        command
            .arg(format!("--config=target.{WASM_TARGET}.rustflags=['-Clink-arg=-zstack-size={}']", 8 << 20));
    }
    step(&format!("compiling to wasm, {}", profile.description()), || run(command.args(selection)))
}

/// Runs wasm-bindgen and returns the directory that contains `page.js` and `page_bg.wasm`.
fn generate_bindings(profile: Profile) -> Result<PathBuf> {
    let out = target().join("xtask/page");
    wasm_bindgen_cli_support::Bindgen::new()
        .input_path(profile.artifact("etcdscope-web.wasm"))
        .out_name("page")
        .typescript(false)
        .remove_name_section(true)
        .remove_producers_section(true)
        .web(true)
        .and_then(|bindgen| bindgen.generate(&out))
        .map_err(|e| format!("wasm-bindgen: {e:#}"))?;
    Ok(out)
}

/// Returns a command that bundles TypeScript, JavaScript or CSS.
pub fn esbuild(args: &[&str]) -> Command {
    let launcher = if cfg!(windows) { "esbuild.cmd" } else { "esbuild" };
    let mut command = cmd(root().join("node_modules/.bin").join(launcher), args);
    let engines = if args.contains(&"--platform=node") { "node26" } else { BROWSERS };
    command.args(["--bundle", "--minify", &format!("--target=es2022,{engines}"), "--log-level=warning"]);
    command.args(["--loader:.svg=dataurl", "--external:*.woff2"]);
    command
}

/// Returns a command that bundles the page's entry point, with the catalogs that the site's build has written.
pub fn boot_script() -> Command {
    let mut command =
        esbuild(&["web/js/boot.ts", "--format=esm", "--loader:.yaml=text", "--legal-comments=none"]);
    command.arg("--charset=utf8").arg(format!("--alias:catalogs={}", catalogs_dir().display()));
    command
}

fn catalogs_dir() -> PathBuf {
    target().join("xtask/catalogs")
}

/// Returns the path of `web/site/build.ts` as JavaScript.
fn site_builder() -> PathBuf {
    target().join("xtask/site.cjs")
}

/// Compiles the site builder, and has it write the catalog of each language.
fn write_catalogs() -> Result {
    let outfile = format!("--outfile={}", site_builder().display());
    run(esbuild(&["web/site/build.ts", "--platform=node", &outfile]).arg("--minify=false"))?;
    run(cmd("node", &[]).arg(site_builder()).arg("catalogs").arg(catalogs_dir()))
}

/// Writes the engine, the lessons and the scripts that load them to `out`. `entry_names` is an esbuild name template.
fn write_engine_and_scripts(profile: Profile, out: &Path, entry_names: &str) -> Result {
    let engine = sh::read(&profile.engine())?;
    let output = [format!("--entry-names={entry_names}"), format!("--outdir={}", out.display())];
    write_catalogs()?;
    run(boot_script()
        .args(["web/js/static-page.ts", "--splitting", "--chunk-names=[name]-[hash]"])
        .arg(format!("--define:LESSONS_FILE={:?}", write_hashed(out, "lessons.json", lessons()?)?))
        .args(&output))?;
    // The worker is a classic script, because Chromium starts no module worker in a local file.
    run(esbuild(&["web/js/worker.ts", "--format=iife", "--legal-comments=none"])
        .arg(format!("--define:ENGINE_FILE={:?}", write_hashed(out, "engine.wasm", &engine)?))
        .arg(format!("--define:ENGINE_SIZE={}", engine.len()))
        .args(&output))
}

/// Returns the files in `static/lessons` as a JSON array of strings, in the order of their names.
fn lessons() -> Result<String> {
    let mut files = sh::files(&root().join("static/lessons"));
    files.retain(|path| path.extension().is_some_and(|e| e == "yaml"));
    files.sort();
    let texts = files.iter().map(|path| sh::read_text(path)).collect::<Result<Vec<_>>>()?;
    Ok(serde_json::Value::from(texts).to_string())
}

/// Concatenates and minifies our style sheets, xterm's and uPlot's.
pub fn styles() -> Result<String> {
    let mut sheets = sh::files(&root().join("static/styles"));
    sheets.retain(|path| path.extension().is_some_and(|e| e == "css"));
    sheets.push(root().join("node_modules/@xterm/xterm/css/xterm.css"));
    sheets.push(root().join("node_modules/uplot/dist/uPlot.min.css"));
    let sheets = sheets.iter().map(|path| sh::read_text(path)).collect::<Result<Vec<_>>>()?;
    let path = target().join("xtask/etcdscope.css");
    sh::write(&path, sheets.join("\n"))?;
    sh::output(esbuild(&[]).arg(path))
}

/// Replaces the name of each font in `css` with the URL that `publish` returns for that name and the font's bytes.
pub fn with_fonts(mut css: String, publish: impl Fn(&str, Vec<u8>) -> Result<String>) -> Result<String> {
    for font in FONTS {
        let source = format!("node_modules/@fontsource-variable/{font}/files/{font}-latin-wght-normal.woff2");
        let name = format!("{font}.woff2");
        css = css.replace(&name, &publish(&name, sh::read(&root().join(source))?)?);
    }
    Ok(css)
}

/// Writes `NAME.EXT` as `NAME-HASH.EXT` and returns that name.
fn write_hashed(dir: &Path, file: &str, data: impl AsRef<[u8]>) -> Result<String> {
    let hash: String = Sha256::digest(&data)[..8].iter().map(|byte| format!("{byte:02x}")).collect();
    let name = file.replacen('.', &format!("-{hash}."), 1);
    sh::write(&dir.join(&name), data)?;
    Ok(name)
}

/// Finds the `NAME-HASH.EXT` of `NAME.EXT` in `dir`.
pub fn hashed_name(dir: &Path, file: &str) -> Result<String> {
    let unhashed = |name: &str| Some(format!("{}.{}", name.rsplit_once('-')?.0, name.rsplit_once('.')?.1));
    let found = sh::file_names(dir).into_iter().find(|name| unhashed(name).as_deref() == Some(file));
    found.ok_or_else(|| format!("{} has no {file}", dir.display()))
}

/// Fills in `web/index.html` with a Content Security Policy, and markup for its head and the start of its body.
pub fn document(policy: &str, head: &str, body: &str) -> Result<String> {
    let template = sh::read_text(&root().join("web/index.html"))?;
    let html: String = template.split_inclusive('\n').filter(|line| !line.contains("data-trunk")).collect();
    let head = format!("<meta http-equiv=\"Content-Security-Policy\" content=\"{policy}\">\n{head}");
    Ok(html.replace("<!-- head -->", &head).replace("<!-- body -->", body))
}

/// Builds `dist/`. A `base_url` adds a sitemap and link previews.
pub fn build(profile: Profile, base_url: Option<&str>) -> Result {
    tools::npm_packages()?;
    compile(profile, &["-p", "etcdscope-web"])?;
    let page = step("generating bindings", || generate_bindings(profile))?;
    let dist = dir();
    sh::recreate_dir(&dist)?;

    write_engine_and_scripts(profile, &dist, "[name]-[hash]")?;
    let page_wasm = write_hashed(&dist, "page.wasm", sh::read(&page.join("page_bg.wasm"))?)?;
    let bindings = sh::output(esbuild(&["--format=esm"]).arg(page.join("page.js")))?;
    let page_js = write_hashed(&dist, "page.js", bindings)?;
    let icons = root().join("static/icons");
    let mut manifest = sh::read_text(&icons.join("app.webmanifest"))?;
    for icon in ["icon.svg", "icon-192.png", "icon-512.png"] {
        manifest = manifest.replace(icon, &write_hashed(&dist, icon, sh::read(&icons.join(icon))?)?);
    }
    let manifest = write_hashed(&dist, "app.webmanifest", manifest)?;
    let publish = |name: &str, font| write_hashed(&dist, name, font);
    let styles = with_fonts(styles()?, publish)?;
    // Exercise files refer to the schema by its URL, so its name has no hash.
    sh::write(&dist.join("lesson.schema.json"), sh::read(&root().join("static/lesson.schema.json"))?)?;

    // The service worker caches these files, so it leaves out the notices.
    let files = sh::file_names(&dist);
    licenses::write(&dist)?;
    let (boot, worker) = (hashed_name(&dist, "boot.js")?, hashed_name(&dist, "worker.js")?);
    let size = |name: &str| sh::read(&dist.join(name)).map(|bytes| bytes.len());
    let (page_bytes, engine_bytes) = (size(&page_wasm)?, size(&hashed_name(&dist, "engine.wasm")?)?);
    let sizes = format!(r#"data-page-bytes="{page_bytes}" data-engine-bytes="{engine_bytes}""#);
    // The engine is not preloaded: a worker cannot use the document's preloads and would fetch it again.
    let links = format!(
        r#"<link rel="manifest" href="./{manifest}">
<link rel="modulepreload" id="page-js" href="./{page_js}">
<link rel="preload" as="fetch" crossorigin id="page-wasm" href="./{page_wasm}" {sizes}>
<link rel="modulepreload" id="worker-js" href="./{worker}">
<script type="module" src="./{boot}"></script>"#
    );
    // With its styles and script inline, the first screen needs no other request. That script adds the links.
    let head = format!(
        r#"<style>{styles}</style>
<link rel="license" id="licenses" href="./{}">
<template id="application">{links}</template>"#,
        licenses::FILE
    );
    let script = sh::output(&mut esbuild(&["web/js/first-screen.ts", "--format=iife"]))?;
    let html = document(
        &policy(&hash_source(&script)),
        &head,
        &sh::read_text(&root().join("web/not-served.html"))?,
    )?;
    sh::write(
        &dist.join("index.html"),
        html.replace("</body>", &format!("<script>{script}</script>\n</body>")),
    )?;
    let page_styles = target().join("xtask/page.css");
    sh::write(&page_styles, with_fonts(sh::output(&mut esbuild(&["web/site/page.css"]))?, publish)?)?;
    let mut pages = cmd("node", &[]);
    pages.arg(site_builder()).arg("pages").arg(&dist).arg(page_styles);
    for file in ["static-page.js", "icon.svg", "icon-512.png"] {
        pages.arg(hashed_name(&dist, file)?);
    }
    run(pages.args(base_url))?;

    let assets = format!("--define:ASSETS={files:?}");
    sh::write(&dist.join("sw.js"), sh::output(&mut esbuild(&["web/js/sw.ts", "--format=iife", &assets]))?)
}

/// Builds the engine, scripts, styles, fonts and licence notices into `web/parts`, which Trunk copies.
pub fn build_for_trunk() -> Result {
    tools::npm_packages()?;
    compile(Profile::Wasm, &[])?;
    let parts = root().join("web/parts");
    sh::recreate_dir(&parts)?;
    let styles = with_fonts(styles()?, |name, font| write_hashed(&parts, name, font))?;
    sh::write(&parts.join("etcdscope.css"), styles)?;
    licenses::write(&parts)?;
    write_engine_and_scripts(Profile::Wasm, &parts, "[name]")
}
