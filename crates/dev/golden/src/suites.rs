//! The scorecard's section on other projects' test suites. `tests/conformance/suites.sh` runs them and writes
//! the verdicts to `tests/golden/suites`.

const INTRODUCTION: &str = "
## Upstream test suites

[suites.sh](../../tests/conformance/README.md#upstream-test-suites) runs other projects' tests and programs, outside
`cargo xtask test`, and these are the [verdicts](../../tests/golden/suites) of its last run. A case that uses
`etcdscope serve` is counted only if it passes against upstream's servers on the same machine.
";

const RAFT: &str = "\
Each directive of a transcript in `testdata` must print upstream's text, without masks. That covers every Ready (soft and hard state,
entries, committed entries, snapshot metadata, and messages with their fields), `status`, `raft-state`, `raft-log`, errors, and the log
lines at the transcript's log level. Transcripts do not show message contexts or snapshot data, and show nothing while their log level
is `none`. etcd uses neither joint consensus nor asynchronous storage writes; a transcript that needs one is compared up to that line.
";

const PORCUPINE: &str = "\
Our linearizability checker must return the verdict that Porcupine's tests assert for each Jepsen history of etcd in `test_data/jepsen`.
*Unknown* counts as a difference. `etcd_095.log` is empty and has no verdict.
";

const STORAGE: &str = "\
The tests of `pkg/storage/etcd3` run upstream's Go store on our etcd, so they say nothing about our `storage` crate.
";

const APIMACHINERY: &str = "\
The sig-api-machinery tests of Kubernetes' conformance suite run on our API server and controllers, except for the 26
that deploy a webhook or an aggregated API server. This is a small part of that suite: etcdscope is not a conformant
Kubernetes.
";

const APISERVER: &str = "\
A real kube-apiserver runs on our three members. We wrote the cases: start, apply, watch, compaction and a leader crash.
";

const CLIENTS: &str = "\
Real kubectl, etcdctl and Helm use a served cluster, without flags that work around it. We wrote the cases.
";

const CONTROLLER: &str = "\
Our [example controller](../examples/controller) reconciles a custom resource on a served cluster. We wrote the cases.
";

/// The detail of a storage test that passes without reaching our code.
const STARTS_NO_ETCD: &str = "starts no etcd";

/// Renders the section. Fails if a file of verdicts cannot be read or is malformed.
pub fn section() -> Result<String, String> {
    let mut out = INTRODUCTION.to_owned();
    for (file, title, method) in [
        ("raft.tsv", "Raft transcripts", RAFT),
        ("porcupine.tsv", "Porcupine's histories", PORCUPINE),
        ("storage.tsv", "Kubernetes' storage tests", STORAGE),
        ("apimachinery.tsv", "Kubernetes' API machinery tests", APIMACHINERY),
        ("apiserver.tsv", "kube-apiserver on our etcd", APISERVER),
        ("clients.tsv", "Real clients", CLIENTS),
        ("controller.tsv", "A controller on controller-runtime", CONTROLLER),
    ] {
        let path = crate::folder().join("suites").join(file);
        let verdicts = std::fs::read_to_string(&path).map_err(|e| e.to_string());
        let tables =
            verdicts.and_then(|text| tables(&text)).map_err(|e| format!("{}: {e}", path.display()))?;
        out += &format!("\n### {title}\n\n{method}\n{tables}");
    }
    Ok(out)
}

/// Renders the totals, and every case that does not agree. The first line of `verdicts` is `# MODULE VERSION`,
/// and the others have a name, a result and a detail, separated by tabs.
fn tables(verdicts: &str) -> Result<String, String> {
    let mut lines = verdicts.lines();
    let module = lines.next().and_then(|line| line.strip_prefix("# ")).ok_or("the module is missing")?;
    let (mut agree, mut differ, mut not_modelled) = (0, 0, 0);
    let mut without_etcd = Vec::new();
    let mut cases = String::new();
    for line in lines {
        let invalid = || format!("invalid verdict: {line}");
        let [name, result, detail] = line.split('\t').collect::<Vec<_>>()[..] else { return Err(invalid()) };
        match result {
            "agrees" => agree += 1,
            "differs" => differ += 1,
            "not modelled" => not_modelled += 1,
            "not counted" => {}
            _ => return Err(invalid()),
        }
        if result != "agrees" {
            cases += &format!("| `{name}` | {result} | {detail} |\n");
        } else if detail == STARTS_NO_ETCD {
            without_etcd.push(format!("`{name}`"));
        }
    }
    if !cases.is_empty() {
        cases.insert_str(0, "\n| case | result | reason |\n|---|---|---|\n");
    }
    if !without_etcd.is_empty() {
        let (with_etcd, names) = (agree - without_etcd.len(), without_etcd.join(", "));
        cases += &format!("\nOf the tests that agree, {with_etcd} start an etcd. These do not: {names}.\n");
    }
    Ok(format!(
        "| module | agree | differ | not modelled |\n|---|---|---|---|\n\
         | {module} | {agree} | {differ} | {not_modelled} |\n{cases}"
    ))
}

#[test]
fn cases_that_say_nothing_about_our_code_are_named() {
    let text = tables("# m v1\na\tagrees\tx\nb\tagrees\tstarts no etcd\nc\tnot counted\ty\n").unwrap();
    assert!(text.contains("| m v1 | 2 | 0 | 0 |\n"), "{text}");
    assert!(text.contains("| `c` | not counted | y |\n"), "{text}");
    assert!(text.ends_with("1 start an etcd. These do not: `b`.\n"), "{text}");
}

#[test]
fn every_case_that_does_not_agree_is_listed() {
    let text =
        tables("# m v1\na\tagrees\tx\nb\tdiffers\tline 3\nc\tnot modelled\ty\nd\tagrees\tx\n").unwrap();
    assert!(text.contains("| m v1 | 2 | 1 | 1 |\n"), "{text}");
    assert!(text.ends_with("---|\n| `b` | differs | line 3 |\n| `c` | not modelled | y |\n"), "{text}");
    assert_eq!(tables("# m v1\na\tpassed\tx\n"), Err("invalid verdict: a\tpassed\tx".into()));
}
