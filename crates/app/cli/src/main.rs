//! `etcdscope`: the world without the page.

mod grade;
mod lessons;
mod run;

const USAGE: &str = "etcdscope: the storage path of Kubernetes, simulated.

usage:
  etcdscope run [flags] [FILE|-]    run a shell script in a fresh world and exit with its status
  etcdscope lesson check FILE…      play a lesson's solution, other ways and wrong answers in fresh worlds
  etcdscope lesson solve FILE       play its solution and print the result file
  etcdscope grade DIR [flags]       replay a folder of lesson results and write a table of verdicts
  etcdscope help

flags of run:
  --seed N                 the world's seed (default 1): the same seed and script give the same output
  --members 1|3|5          etcd members (default 3)
  --world kube|etcd        kube (default): etcd with an API server; etcd: an empty etcd cluster at revision 1
  --nodes N                nodes with a kubelet (default 1); with 0, Pods stay Pending
  --kubelet full|hollow    hollow: as kubemark's, without events, and Pods run at once (default full)
  --controllers on|off     scheduler and controllers (default on); off: a bare API server
  --encryption-config F    start with this EncryptionConfiguration
  --apiserver-flags FLAGS  more flags for kube-apiserver
  --etcd-flags FLAGS       more flags for etcd
  --trace FILE             write every request's trace, in OTLP's file format
";

fn main() {
    let args: Vec<String> = std::env::args().skip(1).collect();
    let status = match args.first().map(String::as_str) {
        Some("run") if !args[1..].iter().any(|a| a == "--help" || a == "-h") => run::run(&args[1..]),
        Some("grade") => grade::run(&args[1..]),
        Some("lesson") => lessons::run(&args[1..]),
        None | Some("run" | "help" | "--help" | "-h") => {
            print!("{USAGE}");
            0
        }
        Some(other) => {
            eprintln!("etcdscope: unknown command {other:?}\n\n{USAGE}");
            2
        }
    };
    std::process::exit(status);
}
