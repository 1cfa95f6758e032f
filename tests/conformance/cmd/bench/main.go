// Bench creates the same Pods on `etcdscope serve`, and then on kube-apiserver with three etcd members. It prints
// `name<TAB>value<TAB>target` rows for `cargo xtask bench serve`. docs/reference/PERFORMANCE.md describes the method.
//
//	go run ./cmd/bench [-pods N] [-fsync] ../../target/release/etcdscope
package main

import (
	"crypto/tls"
	"encoding/json"
	"flag"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"time"

	"etcdscope/conformance/world"
)

var (
	pods  = flag.Int("pods", 10000, "the number of Pods to create on each side")
	fsync = flag.Bool("fsync", false, "let upstream's etcd sync its files, although our disks are only simulated")
)

func main() {
	flag.Parse()
	run := compare
	if work, ok := world.Inside(); ok {
		run = func() error { return inside(work) }
	}
	if err := run(); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func compare() error {
	if flag.NArg() != 1 || *pods < clients {
		return fmt.Errorf("usage: bench [-pods N] [-fsync] PROGRAM, where N is at least %d", clients)
	}
	bin, err := world.Bin()
	if err == nil {
		_, err = os.Stat(filepath.Join(bin, "kube-apiserver"))
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "skipped: etcd and kube-apiserver are not built (run tests/conformance/build.sh)")
		return nil
	}
	ours, err := simulated(flag.Arg(0))
	if err != nil {
		return fmt.Errorf("etcdscope serve: %w", err)
	}
	theirs, err := upstream()
	if err != nil {
		return fmt.Errorf("upstream: %w", err)
	}
	report(ours, theirs)
	return nil
}

// simulated measures `etcdscope serve` with only the components that upstream's side has.
func simulated(program string) (result, error) {
	dir, err := os.MkdirTemp("", "etcdscope-bench-")
	if err != nil {
		return result{}, err
	}
	defer os.RemoveAll(dir)
	c := exec.Command(program, "serve", "--dir", dir, "--members=3", "--controllers=off", "--nodes=0")
	c.Stderr = os.Stderr
	out, err := c.StdoutPipe()
	if err != nil {
		return result{}, err
	}
	start := time.Now()
	if err := c.Start(); err != nil {
		return result{}, err
	}
	defer c.Wait()
	defer c.Process.Kill()
	var ready struct{ APIServers [1]string }
	if err := json.NewDecoder(out).Decode(&ready); err != nil {
		return result{}, fmt.Errorf("reading its addresses: %w", err)
	}
	startup := time.Since(start)
	certificate, err := tls.LoadX509KeyPair(filepath.Join(dir, "client.crt"), filepath.Join(dir, "client.key"))
	if err != nil {
		return result{}, err
	}
	return cluster{ready.APIServers[0], []tls.Certificate{certificate}, []int{c.Process.Pid}, startup}.measure()
}

// upstream runs this program again in a sandbox, and returns the result that inside prints there.
func upstream() (r result, err error) {
	c, work, err := world.Enter(os.Args[1:]...)
	if err != nil {
		return r, err
	}
	defer os.RemoveAll(work)
	c.Stderr = os.Stderr
	text, err := c.Output()
	if err == nil {
		err = json.Unmarshal(text, &r)
	}
	return r, err
}

func inside(work string) error {
	if err := world.SetUp(work); err != nil {
		return err
	}
	flags := []string{fmt.Sprintf("--unsafe-no-fsync=%t", !*fsync)}
	start := time.Now()
	servers, err := world.Start(work, world.Options{Kube: true, Members: 3, Measured: true, EtcdFlags: flags})
	if err != nil {
		return err
	}
	defer servers.Stop()
	pids := slices.Collect(maps.Values(servers.PIDs()))
	r, err := cluster{url: "https://127.0.0.1:6443", pids: pids, startup: time.Since(start)}.measure()
	if err != nil {
		return err
	}
	return json.NewEncoder(os.Stdout).Encode(r)
}

func report(ours, theirs result) {
	rows := func(name string, decimals int, target, ratioTarget string, value func(result) float64) {
		fmt.Printf("serve: %s\t%.*f\t%s\n", name, decimals, value(ours), target)
		fmt.Printf("upstream: %s\t%.*f\n", name, decimals, value(theirs))
		if ratioTarget != "" {
			fmt.Printf("serve / upstream: %s\t%.2f\t%s\n", name, value(ours)/value(theirs), ratioTarget)
		}
	}
	megabytes := func(kib int64) float64 { return float64(kib) * 1024 / 1e6 }
	rows("ready, s", 2, "1", "", func(r result) float64 { return r.Startup.Seconds() })
	rows("Pod creates per CPU second", 0, "", "2", func(r result) float64 {
		return float64(*pods) / (r.After.CPUSeconds - r.Before.CPUSeconds)
	})
	rows("Pod creates per second", 0, "", "", func(r result) float64 { return float64(*pods) / r.Load.Seconds() })
	rows("peak memory before the load, MB", 0, "", "", func(r result) float64 { return megabytes(r.Before.PeakKiB) })
	rows("peak memory, MB", 0, "", "0.33", func(r result) float64 { return megabytes(r.After.PeakKiB) })
	rows("final anonymous memory, MB", 0, "", "", func(r result) float64 { return megabytes(r.After.AnonymousKiB) })
}
