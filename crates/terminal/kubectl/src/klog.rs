//! klog output for `-v`: 6 logs requests, 7 headers, 8 bodies and 9 curl commands. Timings are not modelled.

use crate::errors::KubectlError;
use apimachinery::json::Json;
use gocompat::strconv::quote;
use shell::{Cmd, Output};
use wire::http::{Request, Response};

/// Maximum body length at `-v 8`.
const MAX_BODY_LEN: usize = 1024;

#[derive(Clone)]
pub(crate) struct Log {
    out: Output,
    sim: sim::Sim,
    level: i64,
    first: std::rc::Rc<std::cell::RefCell<Option<String>>>,
    /// The last error response.
    refused: std::rc::Rc<std::cell::RefCell<Option<String>>>,
}

impl Log {
    /// Creates a logger whose first line reports the loaded kubeconfig.
    pub(crate) fn new(cmd: &Cmd, level: i64, files: &[String]) -> Log {
        let there = files.iter().find(|f| cmd.fs().stat(&cmd.path(f)).is_ok());
        let first = there.map(|f| format!("Config loaded from file:  {f}"));
        Log {
            out: cmd.io.stderr.clone(),
            sim: cmd.sim().clone(),
            level,
            first: std::rc::Rc::new(std::cell::RefCell::new(first)),
            refused: std::rc::Rc::default(),
        }
    }

    /// Writes a line to standard error.
    pub(crate) async fn line(&self, text: &str) -> Result<(), KubectlError> {
        Ok(self.out.line(text).await?)
    }

    /// Writes a klog line: severity, date, time, process and upstream source location.
    pub(crate) async fn klog(&self, severity: char, place: &str, text: &str) -> Result<(), KubectlError> {
        self.line(&apimachinery::klog::line(severity, self.sim.unix_nanos(), place, text)).await
    }

    pub(crate) async fn request(&self, req: &Request, url: &str, token: bool) -> Result<(), KubectlError> {
        if self.level < 6 {
            return Ok(());
        }
        let first = self.first.borrow_mut().take();
        if let Some(f) = first {
            self.klog('I', "loader.go:408", &f).await?;
        }
        if self.level >= 8 {
            let text = format!("\"Request Body\" body={}", body(&req.body));
            self.klog('I', place(&req.body), &text).await?;
        }
        if self.level >= 7 {
            let mut headers: Vec<String> = req
                .headers
                .iter()
                .filter(|h| !h.0.eq_ignore_ascii_case("host") && !h.0.eq_ignore_ascii_case("content-length"))
                .map(|(n, v)| format!("{n}: {v}"))
                .collect();
            if token {
                headers.push("Authorization: Bearer <masked>".into());
            }
            headers.sort();
            let (method, url) = (&req.method, format!("{url}{}", req.target));
            let text = if self.level >= 9 {
                let headers: String = headers.iter().map(|h| format!(" -H {}", quote(h))).collect();
                format!("\"Request\" curlCommand=<\n\tcurl -v -X{method} {headers} '{url}'\n >")
            } else {
                let (method, url) = (quote(method), quote(&url));
                format!("\"Request\" verb={method} url={url} headers=<\n\t{}\n >", headers.join("\n\t"))
            };
            self.klog('I', "round_trippers.go:527", &text).await?;
        }
        Ok(())
    }

    pub(crate) async fn response(
        &self,
        req: &Request,
        url: &str,
        response: &Response,
        nanos: i64,
    ) -> Result<(), KubectlError> {
        if self.level < 6 {
            return Ok(());
        }
        let mut text = "\"Response\"".to_owned();
        if self.level == 6 {
            text += &format!(" verb={} url={}", quote(&req.method), quote(&format!("{url}{}", req.target)));
        }
        text += &format!(" status=\"{} {}\"", response.status, wire::http::reason(response.status));
        if self.level >= 8 {
            let mut headers: Vec<String> =
                response.headers.iter().map(|(n, v)| format!("\t{n}: {v}")).collect();
            headers.sort();
            text += &format!(" headers=<\n{}\n >", headers.join("\n"));
        }
        text += &format!(" milliseconds={}", nanos / 1_000_000);
        self.klog('I', "round_trippers.go:632", &text).await?;
        if self.level >= 8 && !response.body.is_empty() {
            let text = format!("\"Response Body\" body={}", body(&response.body));
            self.klog('I', place(&response.body), &text).await?;
        }
        Ok(())
    }

    /// Saves an error response, to be logged if the command fails.
    pub(crate) fn save_error(&self, response: &Response) {
        if self.level < 4 {
            return;
        }
        let text = match Json::parse(&response.body) {
            Ok(_) => String::from_utf8_lossy(&apimachinery::json::indent_text(&response.body, "  "))
                .trim_end()
                .to_owned(),
            Err(_) => String::from_utf8_lossy(&response.body).into_owned(),
        };
        *self.refused.borrow_mut() = Some(text);
    }

    /// Logs the saved error response (`-v 4` and above).
    pub(crate) async fn refused(&self) -> Result<(), KubectlError> {
        let text = self.refused.borrow_mut().take();
        match text {
            Some(t) => self.klog('I', "helpers.go:247", &format!("server response object: {t}")).await,
            None => Ok(()),
        }
    }
}

/// Returns the upstream source location that logs a body, which differs for protobuf clients.
fn place(body: &[u8]) -> &'static str {
    if body.starts_with(b"k8s\0") { "type.go:165" } else { "helper.go:246" }
}

/// Formats a body like klog: a hex dump if binary, quoted if one line, otherwise an indented block.
fn body(b: &[u8]) -> String {
    let text = match core::str::from_utf8(b) {
        Ok(t) if !b.starts_with(b"k8s\0") => t.to_owned(),
        _ => dump(b),
    };
    let text = match text.char_indices().nth(MAX_BODY_LEN) {
        Some((at, _)) => format!("{} [truncated {} chars]", &text[..at], text.len() - at),
        None => text,
    };
    if text.contains('\n') {
        let lines: Vec<String> = text.trim_end_matches('\n').split('\n').map(|l| format!("\t{l}")).collect();
        format!("<\n{}\n >", lines.join("\n"))
    } else {
        quote(&text)
    }
}

/// As `hexdump -C`.
fn dump(b: &[u8]) -> String {
    let mut out = String::new();
    for (i, row) in b.chunks(16).enumerate() {
        let mut hex = String::new();
        for (j, byte) in row.iter().enumerate() {
            hex += &format!("{byte:02x} ");
            if j == 7 {
                hex.push(' ');
            }
        }
        let text: String =
            row.iter().map(|c| if (0x20..0x7f).contains(c) { char::from(*c) } else { '.' }).collect();
        out += &format!("{:08x}  {hex:<49} |{text}|\n", i * 16);
    }
    out
}
