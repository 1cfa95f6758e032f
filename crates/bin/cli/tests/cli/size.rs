//! The formats and refusals of `etcdscope size`.

use std::process::Command;

const TINY: &str = "--nodes 20 --pods 30 --members 1 --duration-minutes 1";

/// Returns standard output, or standard error if the exit status is 2.
fn size(args: &str) -> Result<String, String> {
    let output =
        Command::new(env!("CARGO_BIN_EXE_etcdscope")).arg("size").args(args.split(' ')).output().unwrap();
    match output.status.code() {
        Some(0) => Ok(String::from_utf8(output.stdout).unwrap()),
        Some(2) => Err(String::from_utf8(output.stderr).unwrap()),
        _ => panic!("{output:?}"),
    }
}

#[test]
fn json_describes_the_measured_cluster() {
    let json: serde_json::Value =
        serde_json::from_str(&size(&format!("{TINY} --format json")).unwrap()).unwrap();
    assert_eq!((json["nodes"].as_u64(), json["pods"].as_u64()), (Some(20), Some(30)));
    assert_eq!(json["db_size_bytes"], json["measured"]["samples"][6]["db_size_bytes"]);
    assert!(json["db_size_bytes"].as_u64().unwrap() > 30 * 2000);
    assert_eq!(json["measured"]["parameters"]["configmap_updates"], 2, "one per ten nodes");
    assert_eq!(json["projected"]["larger"][3]["pods"], 150_000);
    assert_eq!(json["quoted"]["rows"][2]["memory_gb"], 32);
}

#[test]
fn the_table_keeps_three_kinds_of_figure_apart() {
    let table = size(&format!("{TINY} --compaction-minutes 0")).unwrap();
    let titles = table.lines().filter_map(|line| line.split(' ').next().filter(|word| !word.is_empty()));
    assert_eq!(titles.collect::<Vec<_>>(), ["MEASURED", "PROJECTED", "QUOTED"]);
    assert!(
        table.contains("20 nodes, 30 Pods, 1 etcd member, watch cache on, 1 virtual minute\n"),
        "{table}"
    );
    assert!(table.contains("days. The largest resource is leases."), "{table}");
}

#[test]
fn refuses_bad_input_with_the_limit() {
    let error = size("--pods -1").unwrap_err();
    assert_eq!(error, "etcdscope: --pods must be a whole number from 0 to 150000, not \"-1\"\n");
    let error = size("--custom-resources 100000 --custom-resource-bytes 1000000").unwrap_err();
    assert!(error.contains("the limit is 1536 MiB\n  Use --project"), "{error}");
}
