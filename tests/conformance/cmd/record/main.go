// Record runs golden scripts against the upstream programs and updates their recorded output in place.
//
//	go run ./cmd/record [-only glob] [-check] [-jobs n]
//
// Each script gets a sandbox of its own (see package world). With -check nothing is written; the masked outputs are
// compared with the existing recordings,
// which reveals nondeterministic output. -only takes a glob over
// "etcd/name" and "kube/name", several separated by commas.
package main

import (
	"flag"
	"fmt"
	"os"
	"path"
	"path/filepath"
	"sort"
	"strconv"
	"strings"
	"sync"
	"time"

	"etcdscope/conformance/mask"
	"etcdscope/conformance/script"
	"etcdscope/conformance/world"
)

var (
	only  = flag.String("only", "*/*", "glob over world/name, several separated by commas")
	check = flag.Bool("check", false, "compare, masked, instead of writing")
	fresh = flag.Bool("new", false, "only scripts without any recorded output")
	jobs  = flag.Int("jobs", 2, "scripts at a time")
	dir   = flag.String("golden", "", "the folder tests/golden (default: found from here)")
)

func main() {
	flag.Parse()
	if work, ok := world.Inside(); ok {
		if err := one(work, flag.Arg(0)); err != nil {
			fmt.Fprintln(os.Stderr, err)
			os.Exit(1)
		}
		return
	}
	if err := all(); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func golden() (string, error) {
	for _, d := range []string{*dir, "../golden", "tests/golden"} {
		if _, err := os.Stat(filepath.Join(d, "masks.json")); d != "" && err == nil {
			return filepath.Abs(d)
		}
	}
	return "", fmt.Errorf("tests/golden not found; run this in tests/conformance")
}

func all() error {
	g, err := golden()
	if err != nil {
		return err
	}
	files, err := filepath.Glob(filepath.Join(g, "*", "*.golden"))
	if err != nil {
		return err
	}
	sort.Strings(files)
	var names []string
	for _, f := range files {
		name := strings.TrimSuffix(filepath.Base(filepath.Dir(f))+"/"+filepath.Base(f), ".golden")
		for _, p := range strings.Split(*only, ",") {
			if ok, err := path.Match(p, name); err != nil {
				return err
			} else if ok {
				names = append(names, name)
				break
			}
		}
	}
	if len(names) == 0 {
		return fmt.Errorf("no script matches %q", *only)
	}
	var wg sync.WaitGroup
	var mu sync.Mutex
	failed := 0
	queue := make(chan string)
	for range *jobs {
		wg.Add(1)
		go func() {
			defer wg.Done()
			for name := range queue {
				start := time.Now()
				text, err := spawn(filepath.Join(g, name+".golden"), g)
				mu.Lock()
				if err != nil {
					failed++
					fmt.Printf("FAILED %s: %v\n%s", name, err, text)
				} else {
					fmt.Printf("%-60s %5.1f s %s\n", name, time.Since(start).Seconds(), strings.TrimSpace(text))
				}
				mu.Unlock()
			}
		}()
	}
	for _, n := range names {
		if *fresh {
			s, err := script.Load(filepath.Join(g, n+".golden"))
			if err != nil {
				return err
			}
			recorded := false
			for _, st := range s.Steps {
				recorded = recorded || len(st.Output) > 0 || st.Status != 0
			}
			if recorded {
				continue
			}
		}
		queue <- n
	}
	close(queue)
	wg.Wait()
	if failed > 0 {
		return fmt.Errorf("%d of %d failed", failed, len(names))
	}
	return nil
}

func spawn(file, g string) (string, error) {
	args := []string{"-golden", g, "-check=" + strconv.FormatBool(*check), file}
	c, work, err := world.Enter(args...)
	if err != nil {
		return "", err
	}
	defer os.RemoveAll(work)
	// Results are returned through the work directory, because the sandbox hides /root and /tmp.
	text, err := os.ReadFile(file)
	if err != nil {
		return "", err
	}
	if err := os.WriteFile(filepath.Join(work, "script"), text, 0o644); err != nil {
		return "", err
	}
	rules, err := os.ReadFile(filepath.Join(g, "masks.json"))
	if err != nil {
		return "", err
	}
	if err := os.WriteFile(filepath.Join(work, "masks.json"), rules, 0o644); err != nil {
		return "", err
	}
	s, err := script.Load(file)
	if err != nil {
		return "", err
	}
	if s.Get("certificates") == "on" {
		fixtures := os.DirFS(filepath.Join(g, "..", "..", "crates", "base", "tls", "data"))
		if err := os.CopyFS(filepath.Join(work, "root", "pki"), fixtures); err != nil {
			return "", err
		}
	}
	out, err := c.CombinedOutput()
	if err != nil {
		return string(out), err
	}
	if !*check {
		text, err := os.ReadFile(filepath.Join(work, "result"))
		if err != nil {
			return string(out), err
		}
		return string(out), os.WriteFile(file, text, 0o644)
	}
	return string(out), nil
}

func options(s *script.Script) (world.Options, error) {
	members, err := strconv.Atoi(s.Get("members"))
	if err != nil || members < 1 || members > 3 {
		return world.Options{}, fmt.Errorf("members: %q", s.Get("members"))
	}
	nodes, err := strconv.Atoi(s.Get("nodes"))
	if err != nil {
		return world.Options{}, fmt.Errorf("nodes: %q", s.Get("nodes"))
	}
	return world.Options{
		Kube: s.Get("world") == "kube", Members: members, Nodes: nodes, Controllers: s.Get("controllers") == "on",
		APIServerFlags: strings.Fields(s.Get("apiserver-flags")), EtcdFlags: strings.Fields(s.Get("etcd-flags")),
		Encryption: s.Get("encryption-config"), LeaderElect: s.Get("leader-elect") == "on",
	}, nil
}

func one(work, file string) error {
	if err := world.SetUp(work); err != nil {
		return err
	}
	s, err := script.Load(filepath.Join(work, "script"))
	if err != nil {
		return err
	}
	rules, err := mask.Load(filepath.Join(work, "masks.json"))
	if err != nil {
		return err
	}
	o, err := options(s)
	if err != nil {
		return err
	}
	servers, err := world.Start(work, o)
	if err != nil {
		return err
	}
	defer servers.Stop()
	session, err := world.NewSession(o)
	if err != nil {
		return err
	}
	was, is := rules.Session(s.Get("world")), rules.Session(s.Get("world"))
	differs := 0
	for i := range s.Steps {
		st := &s.Steps[i]
		if st.Command == "" {
			continue
		}
		out, status, err := session.Run(st.Command)
		if err != nil {
			return fmt.Errorf("%s: %w\n%s", filepath.Base(file), err, out)
		}
		a, b := was.Apply(string(st.Output)), is.Apply(string(out))
		if *check && (a != b || st.Status != status) {
			differs++
			fmt.Printf("$ %s\n--- recorded (%d)\n%s--- now (%d)\n%s", st.Command, st.Status, a, status, b)
		}
		st.Output, st.Status = out, status
	}
	if differs > 0 {
		return fmt.Errorf("%d commands differ", differs)
	}
	return os.WriteFile(filepath.Join(work, "result"), s.Format(), 0o644)
}
