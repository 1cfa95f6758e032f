//! Unix tools for the simulated terminal, one module per program. Common flags and messages match Debian 12.

mod awk;
mod base64;
mod basename;
mod binary;
mod cat;
mod checksum;
mod chmod;
mod column;
mod comm;
mod cp;
mod curl;
mod cut;
mod date;
mod dd;
mod diff;
mod dirname;
mod du;
mod env;
mod envsubst;
mod expand;
mod find;
mod fold;
mod getopt;
mod grep;
mod gzip;
mod head;
mod help;
mod join;
mod jq;
mod less;
mod lines;
mod ln;
mod ls;
mod mkdir;
mod mktemp;
mod mv;
mod nl;
mod not_modelled;
mod openssl;
mod paste;
mod pgrep;
mod ps;
mod realpath;
mod rev;
mod rm;
mod rmdir;
mod sed;
mod seq;
mod sh;
mod shuf;
mod sleep;
mod sort;
mod stat;
mod sudo;
mod system_info;
mod tac;
mod tail;
mod tar;
mod tee;
mod timeout;
mod touch;
mod tr;
mod truncate;
mod uniq;
mod vi;
mod watch;
mod wc;
mod which;
mod xargs;
mod yes;

use help::{clear, help};
use shell::{Cmd, Commands, Exit, FsError, Input, command};

/// Returns all tools by name.
pub fn commands() -> Commands {
    let mut c = Commands::new();
    c.insert("awk", command!(awk::awk));
    c.insert("base64", command!(base64::base64));
    c.insert("basename", command!(basename::basename));
    c.insert("bash", command!(sh::sh));
    c.insert("cat", command!(cat::cat));
    c.insert("chmod", command!(chmod::chmod));
    c.insert("chown", command!(sudo::chown));
    c.insert("clear", command!(clear));
    c.insert("cmp", command!(binary::cmp::cmp));
    c.insert("column", command!(column::column));
    c.insert("comm", command!(comm::comm));
    c.insert("cp", command!(cp::cp));
    c.insert("curl", command!(curl::curl));
    c.insert("cut", command!(cut::cut));
    c.insert("dash", command!(sh::sh));
    c.insert("date", command!(date::date));
    c.insert("dd", command!(dd::dd));
    c.insert("diff", command!(diff::diff));
    c.insert("dirname", command!(dirname::dirname));
    c.insert("du", command!(du::du));
    c.insert("egrep", command!(grep::grep));
    c.insert("env", command!(env::env));
    c.insert("envsubst", command!(envsubst::envsubst));
    c.insert("expand", command!(expand::expand));
    c.insert("fgrep", command!(grep::grep));
    c.insert("find", command!(find::find));
    c.insert("fold", command!(fold::fold));
    c.insert("gawk", command!(awk::awk));
    c.insert("grep", command!(grep::grep));
    c.insert("gunzip", command!(gzip::gzip));
    c.insert("gzip", command!(gzip::gzip));
    c.insert("hd", command!(binary::hexdump::hexdump));
    c.insert("head", command!(head::head));
    c.insert("help", command!(help));
    c.insert("hexdump", command!(binary::hexdump::hexdump));
    c.insert("hostname", command!(system_info::hostname));
    c.insert("id", command!(system_info::id));
    c.insert("join", command!(join::join));
    c.insert("jq", command!(jq::jq));
    c.insert("killall", command!(pgrep::pgrep));
    c.insert("less", command!(less::less));
    c.insert("ln", command!(ln::ln));
    c.insert("ls", command!(ls::ls));
    c.insert("mawk", command!(awk::awk));
    c.insert("md5sum", command!(checksum::sum));
    c.insert("mkdir", command!(mkdir::mkdir));
    c.insert("mktemp", command!(mktemp::mktemp));
    c.insert("more", command!(less::less));
    c.insert("mv", command!(mv::mv));
    c.insert("nano", command!(vi::editor));
    c.insert("nl", command!(nl::nl));
    c.insert("nohup", command!(sudo::nohup));
    c.insert("nproc", command!(system_info::nproc));
    c.insert("od", command!(binary::od::od));
    c.insert("openssl", command!(openssl::openssl));
    c.insert("paste", command!(paste::paste));
    c.insert("pgrep", command!(pgrep::pgrep));
    c.insert("pkill", command!(pgrep::pgrep));
    c.insert("printenv", command!(env::env));
    c.insert("ps", command!(ps::ps));
    c.insert("readlink", command!(realpath::realpath));
    c.insert("realpath", command!(realpath::realpath));
    c.insert("rev", command!(rev::rev));
    c.insert("rm", command!(rm::rm));
    c.insert("rmdir", command!(rmdir::rmdir));
    c.insert("sed", command!(sed::sed));
    c.insert("seq", command!(seq::seq));
    c.insert("sh", command!(sh::sh));
    c.insert("sha1sum", command!(checksum::sum));
    c.insert("sha256sum", command!(checksum::sum));
    c.insert("sha512sum", command!(checksum::sum));
    c.insert("shuf", command!(shuf::shuf));
    c.insert("sleep", command!(sleep::sleep));
    c.insert("sort", command!(sort::sort));
    c.insert("stat", command!(stat::stat));
    c.insert("strings", command!(binary::strings::strings));
    c.insert("sudo", command!(sudo::sudo));
    c.insert("sync", command!(system_info::sync));
    c.insert("tac", command!(tac::tac));
    c.insert("tail", command!(tail::tail));
    c.insert("tar", command!(tar::tar));
    c.insert("tee", command!(tee::tee));
    c.insert("timeout", command!(timeout::timeout));
    c.insert("touch", command!(touch::touch));
    c.insert("tr", command!(tr::tr));
    c.insert("truncate", command!(truncate::truncate));
    c.insert("tty", command!(system_info::tty));
    c.insert("uname", command!(system_info::uname));
    c.insert("uniq", command!(uniq::uniq));
    c.insert("uptime", command!(system_info::uptime));
    c.insert("vi", command!(vi::editor));
    c.insert("vim", command!(vi::editor));
    c.insert("watch", command!(watch::watch));
    c.insert("wc", command!(wc::wc));
    c.insert("which", command!(which::which));
    c.insert("whoami", command!(system_info::whoami));
    c.insert("xargs", command!(xargs::xargs));
    c.insert("xxd", command!(binary::xxd::xxd));
    c.insert("yes", command!(yes::yes));
    c.insert("zcat", command!(gzip::gzip));
    for (name, _) in not_modelled::ALTERNATIVES {
        c.insert(name, command!(not_modelled::report));
    }
    c
}

/// Opens a file to read; `-` is standard input.
pub(crate) fn open(cmd: &Cmd, file: &str) -> Result<Input, FsError> {
    if file == "-" {
        return Ok(cmd.io.stdin.clone());
    }
    let path = cmd.path(file);
    match Input::device(cmd.sim(), &path) {
        Some(device) => Ok(device),
        None if ["/dev/stdin", "/dev/fd/0"].contains(&path.as_str()) => Ok(cmd.io.stdin.clone()),
        None => cmd.fs().read(&path).map(Input::data),
    }
}

/// Opens a file, or reports `NAME: PREFIXFILE: REASON`, where `{}` in the prefix is the file.
pub(crate) async fn open_or_report(cmd: &Cmd, file: &str, prefix: &str) -> Result<Option<Input>, Exit> {
    match open(cmd, file) {
        Ok(input) => Ok(Some(input)),
        Err(error) => {
            let text = match (prefix.strip_suffix(": "), error) {
                (Some(p), FsError::NotFound) => format!("{}: {error}", p.replace("{}", file)),
                _ => format!("{file}: {error}"),
            };
            report_error(cmd, &text).await?;
            Ok(None)
        }
    }
}

/// Writes `NAME: TEXT` to standard error.
pub(crate) async fn report_error(cmd: &Cmd, text: &str) -> Result<(), Exit> {
    cmd.err(format!("{}: {text}\n", cmd.name)).await
}
