# Reads the known failures, our results and upstream's results, and prints a verdict for each case of `suite`.
# Fails if a case differs without a known reason, or if a known failure is out of date.

function problem(text) {
  print suite ": " text > "/dev/stderr"
  status = 1
}

function verdict(result, text) {
  print $1, result, text
  total[result]++
}

BEGIN { FS = OFS = "\t" }
FILENAME == ARGV[1] { if ($1 == suite) { known[$2] = $3; reason[$2] = $4 }; next }
FILENAME == ARGV[2] { ours[$1] = $2; detail[$1] = $3; next }
$2 != "passed" { verdict("not counted", "does not pass against upstream's programs here"); next }
ours[$1] == "passed" { verdict("agrees", detail[$1] == "" ? "passed" : detail[$1]); next }
$1 in known { verdict(known[$1], reason[$1]); next }
{ verdict("differs", "not diagnosed"); problem("differs: " $1) }
END {
  for (name in known) if (ours[name] != "failed") problem("listed in known-failures.tsv, but did not fail: " name)
  for (result in total) printf "%7d %s\n", total[result], result > "/dev/stderr"
  exit status
}
