//! `openssl` 3.0: random bytes, digests, ciphers, and printing keys, certificates and signing requests.
//!
//! Not modelled here: key and certificate generation, signatures, encrypted keys, and the commands in
//! `OTHERS`.

mod certificate;
mod digest;
mod enc;
mod extension;
mod keys;
mod name;
mod request;
mod text;

use shell::{Cmd, CommandResult, Exit, FsError};

const VERSION: &str = "OpenSSL 3.0.19 27 Jan 2026 (Library: OpenSSL 3.0.19 27 Jan 2026)";

/// OpenSSL commands that are not modelled.
const OTHERS: &str = "asn1parse ca ciphers cmp cms crl crl2pkcs7 dhparam dsa dsaparam engine errstr fipsinstall gendsa help \
                      info kdf list mac nseq ocsp passwd pkcs12 pkcs7 pkcs8 pkeyparam pkeyutl prime rehash rsautl s_client \
                      s_server s_time sess_id smime speed spkac srp storeutl ts verify";

/// Placeholder for the thread address that starts OpenSSL's error lines.
const THREAD: &str = "8000000000000000";

/// An error message (exit status 1) or a closed pipe.
enum OpensslError {
    Message(String),
    Closed(Exit),
}

impl From<Exit> for OpensslError {
    fn from(exit: Exit) -> OpensslError {
        OpensslError::Closed(exit)
    }
}

impl From<String> for OpensslError {
    fn from(text: String) -> OpensslError {
        OpensslError::Message(text)
    }
}

impl From<x509_cert::der::Error> for OpensslError {
    fn from(error: x509_cert::der::Error) -> OpensslError {
        OpensslError::Message(error.to_string())
    }
}

/// Reports a command that would generate a key, a signing request or a certificate.
fn no_generation(command: &str) -> OpensslError {
    let hint = "use ~/tls.{crt,key} in the browser, or /etc/kubernetes/pki/etcd/server.{crt,key}";
    format!("openssl: not modelled here: openssl {command} ({hint})").into()
}

type RunResult = Result<i32, OpensslError>;

pub(crate) async fn openssl(cmd: Cmd) -> CommandResult {
    let Some((name, args)) = cmd.args.split_first() else {
        return cmd.fail(1, "not modelled here: openssl without a command").await;
    };
    let call = Line { cmd: &cmd, name, args };
    let done = match name.as_str() {
        "version" => cmd.out(format!("{VERSION}\n")).await.map(|()| 0).map_err(OpensslError::from),
        "rand" => digest::rand(call).await,
        "dgst" => digest::dgst(call).await,
        "enc" | "base64" => enc::enc(call).await,
        "genrsa" | "genpkey" | "ecparam" => Err(no_generation(name)),
        "rsa" | "ec" | "pkey" => keys::convert(call).await,
        "req" => request::req(call).await,
        "x509" => certificate::x509(call).await,
        other if digest::is_digest(other) => digest::dgst(call).await,
        other if enc::is_cipher(other) => enc::enc(call).await,
        other if OTHERS.split(' ').any(|o| o == other) => {
            Err(format!("openssl: not modelled here: openssl {other}").into())
        }
        other => Err(format!("Invalid command '{other}'; type \"help\" for a list.").into()),
    };
    match done {
        Ok(status) => Ok(status),
        Err(OpensslError::Closed(exit)) => Err(exit),
        Err(OpensslError::Message(text)) => {
            cmd.err(format!("{text}\n")).await?;
            Ok(1)
        }
    }
}

/// A subcommand and its unparsed arguments.
struct Line<'a> {
    cmd: &'a Cmd,
    name: &'a str,
    args: &'a [String],
}

/// One call of a command with its options, in order.
struct Call<'a> {
    cmd: &'a Cmd,
    /// The command's name, as `x509`.
    name: &'a str,
    given: Vec<(&'a str, &'a str)>,
    operands: Vec<&'a str>,
}

impl<'a> Line<'a> {
    /// Fails if one of `options`, which select generation, is given.
    fn reject_generation(&self, options: &[&str]) -> Result<(), OpensslError> {
        let option = self.args.iter().find(|arg| options.contains(&arg.as_str()));
        option.map_or(Ok(()), |option| Err(no_generation(&format!("{} {option}", self.name))))
    }

    /// `flags` and `values` name the options that are known, without and with a value.
    fn read(self, flags: &str, values: &str) -> Result<Call<'a>, OpensslError> {
        let Line { cmd, name, args } = self;
        let mut call = Call { cmd, name, given: Vec::new(), operands: Vec::new() };
        let mut args = args.iter();
        while let Some(arg) = args.next() {
            let Some(option) = arg.strip_prefix('-').filter(|o| !o.is_empty()) else {
                call.operands.push(arg);
                call.operands.extend(args.by_ref().map(String::as_str));
                break;
            };
            let option = option.strip_prefix('-').unwrap_or(option);
            if values.split(' ').any(|known| known == option) {
                let Some(value) = args.next() else {
                    return Err(format!("{name}: Option -{option} needs a value\n{}", call.hint()).into());
                };
                call.given.push((option, value));
            } else if flags.split(' ').any(|known| known == option) {
                call.given.push((option, ""));
            } else {
                return Err(format!("{name}: not modelled here: -{option}").into());
            }
        }
        Ok(call)
    }
}

impl<'a> Call<'a> {
    fn hint(&self) -> String {
        format!("{}: Use -help for summary.", self.name)
    }

    fn has(&self, option: &str) -> bool {
        self.given.iter().any(|g| g.0 == option)
    }

    /// The last value of an option.
    fn get(&self, option: &str) -> Option<&'a str> {
        self.given.iter().rev().find(|g| g.0 == option).map(|g| g.1)
    }

    fn number(&self, option: &str) -> Result<Option<u64>, OpensslError> {
        self.get(option).map(|text| self.parse(text)).transpose()
    }

    fn parse(&self, text: &str) -> Result<u64, OpensslError> {
        text.parse()
            .map_err(|_| format!("{}: Can't parse \"{text}\" as a number\n{}", self.name, self.hint()).into())
    }

    /// The bytes of the file that an option names, or of standard input.
    async fn input(&self, option: &str) -> Result<Vec<u8>, OpensslError> {
        match self.get(option) {
            None => Ok(self.cmd.io.stdin.read_all().await),
            Some(file) => self.cmd.read_file(file).await.map(|b| b.to_vec()).map_err(|_| {
                let (why, code) = (FsError::NotFound, "error:80000002:system library:BIO_new_file");
                format!("Can't open \"{file}\" for reading, {why}\n{THREAD}:{code}:{why}:../crypto/bio/bss_file.c:67:calling fopen({file}, rb)\n{THREAD}:error:10000080:BIO routines:BIO_new_file:no such file:../crypto/bio/bss_file.c:75:").into()
            }),
        }
    }

    /// Parses the file named by `option`, or standard input, with `read`. Errors call the content `what`.
    async fn load<T>(
        &self,
        option: &str,
        what: &str,
        read: impl Fn(&[u8]) -> Option<T>,
    ) -> Result<T, OpensslError> {
        let file = self.get(option);
        let data = match file {
            None => self.cmd.io.stdin.read_all().await,
            Some(file) => match self.cmd.read_file(file).await {
                Ok(data) => data.to_vec(),
                Err(_) => {
                    return Err(format!(
                        "Could not open file or uri for loading {what} from {file}\n\
                         {THREAD}:error:16000069:STORE routines:ossl_store_get0_loader_int:unregistered scheme:../crypto/store/store_register.c:237:scheme=file\n\
                         {THREAD}:error:80000002:system library:file_open:No such file or directory:../providers/implementations/storemgmt/file_store.c:266:calling stat({file})"
                    )
                    .into());
                }
            },
        };
        read(&data).ok_or_else(|| {
            let file = file.unwrap_or("<stdin>");
            // OpenSSL reports no store error for empty input.
            let why = if data.is_empty() {
                String::new()
            } else {
                format!("\n{THREAD}:error:1608010C:STORE routines:ossl_store_handle_load_result:unsupported:../crypto/store/store_result.c:149:")
            };
            format!("Could not read {what} from {file}{why}").into()
        })
    }

    /// Writes to the option's file or to standard output. Secret files are readable only by their owner.
    async fn output(
        &self,
        option: &str,
        data: impl Into<bytes::Bytes>,
        secret: bool,
    ) -> Result<(), OpensslError> {
        let data = data.into();
        let Some(file) = self.get(option) else { return Ok(self.cmd.out(data).await?) };
        let path = self.cmd.path(file);
        let fs = self.cmd.fs();
        let new = fs.stat(&path).is_err();
        fs.write(&path, &data).map_err(|why| format!("Can't open \"{file}\" for writing, {why}"))?;
        if secret && new {
            fs.set_mode(&path, 0o600).map_err(|why| format!("{file}: {why}"))?;
        }
        Ok(())
    }

    /// Now, in seconds since 1970.
    fn now(&self) -> i64 {
        self.cmd.sim().unix_nanos().div_euclid(1_000_000_000)
    }
}
