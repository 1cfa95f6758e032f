// Command settings writes the flags and feature gates of kube-apiserver as two tables.
//
//	go run -trimpath ./settings ../../../crates/kubernetes/apiserver/data
package main

import (
	"fmt"
	"log"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/pflag"
	"k8s.io/apiserver/pkg/util/feature"
	_ "k8s.io/component-base/logs/json/register" // adds the --log-json-* flags
	"k8s.io/kubernetes/cmd/kube-apiserver/app"
)

func main() {
	if len(os.Args) != 2 {
		log.Fatal("usage: settings DIRECTORY")
	}
	var flags, gates []string
	app.NewAPIServerCommand().Flags().VisitAll(func(f *pflag.Flag) {
		flags = append(flags, fmt.Sprintf("%s\t%s\t%s", f.Name, f.Value.Type(), strings.Trim(f.DefValue, "[]")))
	})
	dependencies := feature.DefaultMutableFeatureGate.Dependencies()
	for name, spec := range feature.DefaultMutableFeatureGate.GetAll() {
		stage := string(spec.PreRelease)
		if stage == "" {
			stage = "GA"
		}
		needs := strings.Trim(fmt.Sprint(dependencies[name]), "[]")
		gates = append(gates, fmt.Sprintf("%s\t%s\t%t\t%t\t%s", name, stage, spec.Default, spec.LockToDefault, needs))
	}
	write("flags.tsv", "name\ttype\tdefault", flags)
	write("feature_gates.tsv", "name\tstage\tdefault\tlocked\tdependencies", gates)
}

func write(name, header string, rows []string) {
	slices.Sort(rows)
	text := header + "\n" + strings.Join(rows, "\n") + "\n"
	if err := os.WriteFile(filepath.Join(os.Args[1], name), []byte(text), 0o644); err != nil {
		log.Fatal(err)
	}
}
