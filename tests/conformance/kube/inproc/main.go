// Inproc calls kube-apiserver's functions in process. It reads one JSON request per line from standard input
// and writes one JSON response per line. Its subcommands generate corpora instead.
//
// See tests/conformance/README.md for the requests and tests/golden/README.md for the corpora.
package main

import (
	"bufio"
	"encoding/json"
	"flag"
	"fmt"
	"os"

	"k8s.io/kubernetes/pkg/capabilities"
)

func main() {
	if err := run(os.Args[1:]); err != nil {
		fmt.Fprintln(os.Stderr, "inproc:", err)
		os.Exit(1)
	}
}

func run(args []string) error {
	capabilities.Setup(true, 0) // as with --allow-privileged
	if len(args) > 0 && (args[0] == "generate" || args[0] == "patches") {
		f := flag.NewFlagSet(args[0], flag.ContinueOnError)
		seed := f.Uint64("seed", 1, "seed of the mutations")
		n := f.Int("n", 6000, "cases")
		bases := f.String("bases", "", "the file of manifests to mutate")
		out := f.String("o", "", "the file to write, gzip JSONL")
		others := f.Bool("others", false, "generate: the kinds of kinds.go")
		if err := f.Parse(args[1:]); err != nil {
			return err
		}
		if args[0] == "patches" {
			return generatePatches(*seed, *n, *bases, *out)
		}
		kinds := strategies
		if *others {
			kinds = otherStrategies
		}
		return generate(kinds, *seed, *n, *bases, *out)
	}
	in := bufio.NewReaderSize(os.Stdin, 1<<20)
	out := bufio.NewWriter(os.Stdout)
	for {
		line, err := in.ReadBytes('\n')
		if len(line) > 1 {
			var req request
			var resp response
			if e := json.Unmarshal(line, &req); e != nil {
				resp.Error = "request: " + e.Error()
			} else {
				resp = handle(&req)
			}
			b, e := marshal(resp)
			if e != nil {
				return e
			}
			if _, e := out.Write(append(b, '\n')); e != nil {
				return e
			}
			if e := out.Flush(); e != nil {
				return e
			}
		}
		if err != nil {
			return nil // end of input
		}
	}
}
