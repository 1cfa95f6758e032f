use crate::common::{check, run};
use shell::{Fs, NoHost, Session, SessionEvent};
use sim::Sim;
use std::cell::RefCell;
use std::rc::Rc;

// Expected output is from an interactive bash 5.2, whose messages have no line number.
#[test]
fn words_are_expanded_as_bash_does() {
    check("x='a  b'; echo $x \"$x\" '$x'", "a b a  b $x\n");
    check("echo ${u:-d} ${u:+n}. ${#HOME}", "d . 5\n");
    check(
        "f=a.tar.gz; echo ${f%.*} ${f%%.*} ${f#*.} ${f##*.} ${f/a/b} ${f//a/b}",
        "a.tar a tar.gz gz b.tar.gz b.tbr.gz\n",
    );
    check("echo {1..3} {a,b}x pre{c,d}post", "1 2 3 ax bx precpost predpost\n");
    check("echo $(echo a; echo b) `echo c`", "a b c\n");
    check("set -- 'a b' c; for x in \"$@\"; do echo $x; done; echo $#", "a b\nc\n2\n");
    check("printf '%s=%03d\\n' a 7 b 42", "a=007\nb=042\n");
    check("cat=1; echo ${cat}s ~ \"~\"", "1s /root ~\n");
}

#[test]
fn compound_commands() {
    check("if false; then echo a; elif true; then echo b; else echo c; fi", "b\n");
    check("i=0; while [ $i -lt 3 ]; do echo $i; i=$((i+1)); done", "0\n1\n2\n");
    check("case foo.yaml in *.json) echo j;; *.yaml|*.yml) echo y;; esac", "y\n");
    check("f() { local x=1; echo $x $1; return 3; }; f a; echo $? ${x:-unset}", "1 a\n3 unset\n");
    check("for i in 1 2 3; do [ $i = 2 ] && continue; echo $i; done", "1\n3\n");
    check("(cd /tmp; pwd); pwd", "/tmp\n/root\n");
    check("! true; echo $?; true && false || echo or", "1\nor\n");
    check("[[ abc == a* && 3 -gt 2 ]] && echo yes", "yes\n");
}

// Expected output is from bash and the GNU tools.
#[test]
fn links_archives_and_menus() {
    check(
        "mkdir d; echo a > d/f; ln -s d l; cat l/f; ls l; readlink l; rm l; cat d/f; cat l",
        "a\nf\nd\na\ncat: l: No such file or directory\n",
    );
    check(
        "ln -s a b; ln -s b a; cat a; [ -L a ] && echo link",
        "cat: a: Too many levels of symbolic links\nlink\n",
    );
    check(
        "mkdir d; echo a > d/f; tar czf x.tgz d; rm -r d; tar xvf x.tgz; cat d/f; tar tf x.tgz | wc -l",
        "d/\nd/f\na\n2\n",
    );
    check("echo a > f; gzip f; ls; zcat f.gz; gunzip f.gz; cat f; echo x | gzip | gunzip", "f.gz\na\na\nx\n");
    check("select x in a b; do echo $x $REPLY; done <<< 2 2> /dev/null", "b 2\n\n");
}

#[test]
fn sed_insert_and_grep_context() {
    check("echo 1 | sed '1i\\  a\\n\\tb'", "  a\n\tb\n1\n");
    check("printf 'a\\nb\\na\\nb\\n' | grep -m1 -A2 a", "a\nb\na\n");
}

#[test]
fn redirections_and_here_documents() {
    check("x=1; read a b <<EOF\nv$x w z\nEOF\necho $a-$b", "v1-w z\n");
    check("read a <<'EOF'\nv$x\nEOF\necho \"$a\"", "v$x\n");
    check("echo a > /tmp/f; echo b >> /tmp/f; while read l; do echo \"<$l>\"; done < /tmp/f", "<a>\n<b>\n");
    check("nosuch 2>/dev/null; echo $?", "127\n");
    check("printf 'a b\\nc\\n' > /tmp/f; wc < /tmp/f; wc /tmp/f", "2 3 6\n2 3 6 /tmp/f\n");
    check(
        "{ echo out; nosuch; } 2>&1 | while read l; do echo \"[$l]\"; done",
        "[out]\n[bash: nosuch: command not found]\n",
    );
}

#[test]
fn errors_have_bash_texts_and_statuses() {
    assert_eq!(run("nosuch"), ("bash: nosuch: command not found\n".into(), 127));
    assert_eq!(run("echo a | | b").1, 2);
    assert_eq!(run("cd /nope"), ("bash: cd: /nope: No such file or directory\n".into(), 1));
    assert_eq!(run("set -e; false; echo no"), (String::new(), 1));
    assert_eq!(run("echo ${x:?gone}; echo no").0, "bash: x: gone\n");
    assert_eq!(run("exit 7").1, 7);
    // The error aborts the enclosing function and the rest of the line only.
    check("f() { echo $((1/0)); echo no; }\nf 2>/dev/null; echo no\necho $?", "1\n");
}

#[test]
fn a_reader_that_leaves_ends_the_writer() {
    check("yes | { read l; echo $l; }", "y\n");
    check("set -o pipefail; yes | read l; echo $?", "141\n");
}

#[test]
fn deep_nesting_is_refused_not_fatal() {
    let deep = format!("{} echo{}", "( ".repeat(5_000), ")".repeat(5_000));
    assert_ne!(run(&deep).1, 0);
    let subst = format!("echo {}x{}", "$(echo ".repeat(3_000), ")".repeat(3_000));
    assert_eq!(run(&subst).1, 2);
    assert_ne!(run("f() { f; }; f").1, 0);
    assert!(run(&format!("echo $(({}1{}))", "(".repeat(9_000), ")".repeat(9_000))).1 != 0);
}

#[test]
fn random_bytes_never_panic() {
    let pieces = [
        "$(",
        "${",
        "\"",
        "'",
        "`",
        "<<E\n",
        "((",
        "[[ ",
        "if ",
        "; then",
        "fi",
        "{",
        "}",
        "|",
        "&",
        ")",
        "\\",
        "a=",
        "*",
        "#",
        "$'\\x",
        "for x in",
        "do",
        "done",
        "case a in",
        "\n",
        " ",
    ];
    for seed in 0..400u64 {
        let rng = sim::Rng::new(seed, "parse");
        let text: String =
            (0..rng.below(20)).map(|_| pieces[rng.below(pieces.len() as u64) as usize]).collect();
        let _ = shell::parse(&text); // seed names the input
    }
}

// Expected output is from Debian 12, except for the virtual date.
#[test]
fn tools_match_debian() {
    check("printf 'b\\na\\nb\\n' | sort | uniq -c", "      1 a\n      2 b\n");
    check("seq 10 | head -3 | tail -n +2", "2\n3\n");
    check("printf 'x=1\\ny=2\\n' | grep -n '^y' | cut -d= -f2", "2\n");
    check("printf 'one two\\n' | wc", "      1       2       8\n");
    check("printf abc | tr a-c A-C", "ABC");
    check(
        "printf 'k8s\\0\\n' | hexdump -C",
        "00000000  6b 38 73 00 0a                                    |k8s..|\n00000005\n",
    );
    check("printf 'hello' | xxd", "00000000: 6865 6c6c 6f                             hello\n");
    check("printf hello | base64; printf aGVsbG8= | base64 -d", "aGVsbG8=\nhello");
    check("printf abc | sha256sum", "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad  -\n");
    check("printf abc | md5sum", "900150983cd24fb0d6963f7d28e17f72  -\n");
    check("printf 'a b\\nc\\n' | xargs -n1 echo -", "- a\n- b\n- c\n");
    check(
        "mkdir d && echo 1 > d/f && ls d && cat d/f && rm -r d && ls d",
        "f\n1\nls: cannot access 'd': No such file or directory\n",
    );
    check("date -u +%FT%TZ; sleep 90; date +%T", "2026-01-01T00:00:00Z\n00:01:30\n");
    check("timeout 2 sleep 5; echo $?; sh -c 'echo $0 $1' a b", "124\na b\n");
    check("echo aXb | grep -o '[A-Z]'; echo a | grep b; echo $?", "X\n1\n");
}

#[test]
fn terminal_reports_finished_jobs() {
    let sim = Sim::new(1);
    let out: Rc<RefCell<Vec<u8>>> = Rc::default();
    let o = out.clone();
    let emit = move |e: SessionEvent| {
        if let SessionEvent::Output(d) = e {
            o.borrow_mut().extend_from_slice(&d);
        }
    };
    let commands = Rc::new(coreutils::commands());
    let s = Rc::new(Session::new(&sim.process("t"), &Fs::new(), commands, Rc::new(NoHost), emit));
    for line in ["sleep 1 &", "jobs", "sleep 2", "history"] {
        s.line(line);
        while s.busy() && sim.step() {}
    }
    let text = String::from_utf8_lossy(&out.borrow()).into_owned();
    assert_eq!(
        text,
        "[1] 1001\n[1]+  Running                 sleep 1 &\n[1]+  Done                    sleep 1\n    1  sleep 1 &\n    2  jobs\n    3  sleep 2\n    4  history\n"
    );
}

// Made and read by OpenSSL 3.0.
#[test]
fn openssl_decrypts_upstream_ciphertext() {
    let key = "-K 568080975ac4093b6de83a087ce8538c109ba7f4dcdf672edc04d043c158bd9b -iv fb5ef465df39f1ccc529b7626f9ff3b1";
    let sealed = "MGeyweuvWiQZSoc+00sawA==";
    check(&format!("echo {sealed} | openssl enc -d -aes-256-cbc {key} -a"), "hello secret");
    check(&format!("printf 'hello secret' | openssl enc -aes-256-cbc {key} -a"), &format!("{sealed}\n"));
    let password = "-aes-256-cbc -pass pass:x -S 0011223344556677 -a";
    check(&format!("printf hi | openssl enc -pbkdf2 {password}"), "qVc8cWHfnOyB8WImNRdCAQ==\n");
    check(&format!("printf hi | openssl enc {password} 2> e"), "UjlKA6cHYIVrl8dxPmOWCQ==\n");
    check(
        "printf a | openssl dgst -sha256 -hmac k",
        "HMAC-SHA2-256(stdin)= 78da91511e675587f5b9df78bedebaf5560da2abb88162ee875dcdf744951d9e\n",
    );
}

#[test]
fn signals_run_traps_or_kill() {
    check(
        "trap 'echo heard' USR1; kill -USR1 $$; echo on; trap",
        "heard\non\ntrap -- 'echo heard' SIGUSR1\n",
    );
    check("(trap 'echo bye; exit 3' TERM; sleep 9) & sleep 1; kill $!; wait $!; echo $?", "bye\n3\n");
    check("sleep 9 & kill $!; wait $!; echo $?; timeout 1 sleep 9; echo $?", "143\n124\n");
}

#[test]
fn missing_programs_name_an_alternative() {
    let installed = "etcdctl, etcdutl and kubectl are installed; help lists every program";
    for (name, alternative) in [
        ("apt", installed),
        ("apt-get", installed),
        ("bc", "use $((...)) or awk"),
        ("docker", "use crictl ps -a and crictl logs"),
        ("expr", "use $((...))"),
        ("journalctl", "use crictl logs, or read the files in /var/log"),
        (
            "kube-apiserver",
            "edit its flags in /etc/kubernetes/manifests/kube-apiserver.yaml, and it restarts",
        ),
        ("kubeadm", "the cluster is already set up; its manifests and certificates are in /etc/kubernetes"),
        (
            "minikube",
            "this terminal is on the control plane; the certificates are in /var/lib/minikube/certs",
        ),
        ("python", "use jq for JSON"),
        ("python3", "use jq for JSON"),
        ("split", "use head and tail"),
        ("ssh", "all hosts share this terminal and its files; run the commands here"),
        ("su", "this shell already runs as root"),
        ("wget", "use curl"),
    ] {
        assert_eq!(run(name), (format!("not modelled here: {name} ({alternative})\n"), 127));
    }
    check("help | grep -cwE 'bc|expr|python3?|split|wget'", "0\n");
}

#[test]
fn openssl_generation_points_to_the_sample_pair() {
    for command in ["genrsa", "genpkey", "ecparam", "req -x509", "req -new", "x509 -req"] {
        let hint = "use ~/tls.{crt,key} in the browser, or /etc/kubernetes/pki/etcd/server.{crt,key}";
        let expected = format!("openssl: not modelled here: openssl {command} ({hint})\n");
        assert_eq!(run(&format!("openssl {command} -out x")), (expected, 1));
    }
}
