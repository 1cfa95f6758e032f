//! Shell syntax, as the terminal and the editor parse it. Nothing is executed.

const SCRIPTS: [&str; 6] = [
    include_str!("../../../../static/scripts/history.sh"),
    include_str!("../../../../static/scripts/txn.sh"),
    r#"f() { local -A m=([a]=1 b); m[$1]+="${2:-$'\n'} ${#m[@]} ${x//a/b} ${!x@Q}"; } 2>&1 &>>log"#,
    "for ((i = 0; i < $[2]; i++)); do case $((i % 2)) in 0 | a*) echo {01..9..2} {a,{b..d}} ;;& (*) ! : ;; esac; done &",
    "if [[ $a =~ ^(b|c) && -n `id` ]]; then time -p a |& b; elif ((1)); then (cat <(a) <<<b); else until a; do b; done; fi",
    "function g { select x in a \\\n b; do cat <<-A <<'B'; done; } # comment\n\t$(a) `b`\n\tA\n$c\nB\n",
];

pub fn run(data: &[u8]) {
    let _ = shell::parse(&String::from_utf8_lossy(data));
}

pub fn seeds() -> Vec<Vec<u8>> {
    SCRIPTS.map(Vec::from).into()
}
