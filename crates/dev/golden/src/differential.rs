//! The scorecard's section on generated requests. `tests/conformance/suites.sh differential` writes its counts.

use std::collections::BTreeMap;

const INTRODUCTION: &str = "
## Generated requests

The [differential suite](../../tests/conformance/kube/differential/README.md) sends the same random requests to upstream and to
`etcdscope serve`, and compares the responses, watch events, revisions and stored values. *Every kind* is one fixed sequence
for each stored resource. These are the counts of its last run, which had no difference other than the listed ones.
";

/// Renders the section. Fails if the counts cannot be read or are malformed.
pub fn section() -> Result<String, String> {
    let path = crate::folder().join("suites/differential.tsv");
    let counts = std::fs::read_to_string(&path).map_err(|e| e.to_string());
    let tables = counts.and_then(|text| tables(&text)).map_err(|e| format!("{}: {e}", path.display()))?;
    Ok(INTRODUCTION.to_owned() + &tables)
}

/// The first line of `counts` is `# seeds A to B`. The others have an area, what is counted, a name, a detail and a
/// number, separated by tabs. For requests, the name is a verb and the detail a status.
fn tables(counts: &str) -> Result<String, String> {
    let mut lines = counts.lines();
    let seeds = lines.next().and_then(|line| line.strip_prefix("# ")).ok_or("the seeds are missing")?;
    let mut areas: BTreeMap<&str, (u64, u64)> = BTreeMap::new();
    let mut verbs: BTreeMap<(&str, &str), Vec<String>> = BTreeMap::new();
    let mut exceptions = String::new();
    for line in lines {
        let invalid = || format!("invalid count: {line}");
        let [area, kind, name, detail, n] = line.split('\t').collect::<Vec<_>>()[..] else {
            return Err(invalid());
        };
        let n: u64 = n.parse().map_err(|_| invalid())?;
        match kind {
            "requests" => {
                let (all, succeeded) = areas.entry(area).or_default();
                *all += n;
                *succeeded += if detail == "OK" || detail.starts_with('2') { n } else { 0 };
                verbs.entry((area, name)).or_default().push(format!("{detail}: {n}"));
            }
            "listed" => exceptions += &format!("| {area} | differs: {name} | {n} | {detail} |\n"),
            "not counted" => exceptions += &format!("| {area} | not counted | {n} | {detail} |\n"),
            _ => return Err(invalid()),
        }
    }
    let mut out = format!("It used {seeds}.\n\n| area | requests | succeeded |\n|---|---|---|\n");
    out.extend(areas.iter().map(|(area, (all, succeeded))| format!("| {area} | {all} | {succeeded} |\n")));
    out += &format!("\n| area | result | requests | reason |\n|---|---|---|---|\n{exceptions}");
    out += "\n| area | verb | requests by status |\n|---|---|---|\n";
    out.extend(
        verbs.iter().map(|((area, verb), counts)| format!("| {area} | {verb} | {} |\n", counts.join(", "))),
    );
    Ok(out)
}

#[test]
fn requests_are_summed_and_differences_listed() {
    let text =
        tables("# seeds 1 to 2\nk\trequests\tget\t200\t3\nk\trequests\tget\t404\t2\nk\tlisted\tX\twhy\t1\n")
            .unwrap();
    for row in ["| k | 5 | 3 |", "| k | differs: X | 1 | why |", "| k | get | 200: 3, 404: 2 |"] {
        assert!(text.lines().any(|line| line == row), "{text}");
    }
    assert_eq!(tables("# seeds\nk\trequests\t3"), Err("invalid count: k\trequests\t3".into()));
}
