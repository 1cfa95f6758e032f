// Sizing sends the load of the sizing lab's small tier to a real kube-apiserver and etcd, in real time, and compares what
// etcd stores with the simulation. It also reports the CPU time and memory of both sides. It takes eleven minutes.
//
//	go run ./cmd/sizing [-speed N] ../../target/release/examples/conformance
//
// The argument is crates/app/sizing/examples/conformance.rs, which provides the requests and the simulation's result.
package main

import (
	"bytes"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"maps"
	"math"
	"os"
	"os/exec"
	"slices"
	"syscall"
	"text/tabwriter"
	"time"

	"etcdscope/conformance/world"
)

// result is what etcd stores after the load.
type result struct {
	Resources    []resource
	Size         int64 // of the database at the end of the load
	Defragmented int64 // size in use after compaction and defragmentation
}

type resource struct {
	Name, Prefix string
	Keys, Bytes  int64
}

// input is passed into the sandbox, where the simulation's program is not visible.
type input struct {
	Load      load
	Simulated result
	Usage     world.Usage
}

var speed = flag.Int("speed", 1, "send the steady load this many times faster than real time")

func main() {
	flag.Parse()
	run := outside
	if work, ok := world.Inside(); ok {
		run = func() error { return inside(work) }
	}
	if err := run(); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func simulation(mode string, out any) (world.Usage, error) {
	c := exec.Command(flag.Arg(0), mode)
	c.Stderr = os.Stderr
	text, err := c.Output()
	if err != nil {
		return world.Usage{}, err
	}
	cpu := c.ProcessState.UserTime() + c.ProcessState.SystemTime()
	peak := c.ProcessState.SysUsage().(*syscall.Rusage).Maxrss
	return world.Usage{CPUSeconds: cpu.Seconds(), PeakKiB: peak}, json.Unmarshal(text, out)
}

func outside() (err error) {
	if flag.NArg() != 1 || *speed < 1 {
		return errors.New("usage: sizing [-speed N] PROGRAM")
	}
	var in input
	if in.Usage, err = simulation("result", &in.Simulated); err != nil {
		return err
	}
	if _, err = simulation("requests", &in.Load); err != nil {
		return err
	}
	text, err := json.Marshal(in)
	if err != nil {
		return err
	}
	c, work, err := world.Enter(os.Args[1:]...)
	if err != nil {
		return err
	}
	defer os.RemoveAll(work)
	c.Stdin, c.Stdout, c.Stderr = bytes.NewReader(text), os.Stdout, os.Stderr
	return c.Run()
}

func inside(work string) error {
	var in input
	if err := json.NewDecoder(os.Stdin).Decode(&in); err != nil {
		return err
	}
	if err := world.SetUp(work); err != nil {
		return err
	}
	servers, err := world.Start(work, world.Options{Kube: true, Members: in.Load.Members, Measured: true})
	if err != nil {
		return err
	}
	defer servers.Stop()
	if err := in.Load.send(time.Duration(*speed)); err != nil {
		return err
	}
	upstream, err := measure(in.Simulated.Resources)
	if err != nil {
		return err
	}
	usages := map[string]world.Usage{"etcdscope (all components)": in.Usage}
	for name, pid := range servers.PIDs() {
		if usages[name], err = world.UsageOf(pid); err != nil {
			return err
		}
	}
	return report(in.Simulated, upstream, usages)
}

// report prints both sides, and returns an error if a difference exceeds its tolerance.
func report(simulated, upstream result, usages map[string]world.Usage) error {
	w := tabwriter.NewWriter(os.Stdout, 0, 0, 3, ' ', 0)
	defer w.Flush()
	var errs []error
	row := func(name string, ours, theirs int64, tolerance float64) {
		percent := 100 * float64(ours-theirs) / float64(theirs)
		limit := "none"
		if !math.IsInf(tolerance, 1) {
			limit = fmt.Sprintf("%g %%", tolerance)
		}
		fmt.Fprintf(w, "%s\t%d\t%d\t%+.2f %%\t%s\n", name, ours, theirs, percent, limit)
		if theirs == 0 || math.Abs(percent) > tolerance {
			errs = append(errs, fmt.Errorf("%s: the difference exceeds %s", name, limit))
		}
	}
	fmt.Fprintln(w, "\tETCDSCOPE\tUPSTREAM\tDIFFERENCE\tTOLERANCE")
	for i, r := range simulated.Resources {
		row(r.Name+", keys", r.Keys, upstream.Resources[i].Keys, 0)
		row(r.Name+", stored bytes", r.Bytes, upstream.Resources[i].Bytes, 2)
	}
	row("database size after the load", simulated.Size, upstream.Size, math.Inf(1))
	row("in use after compaction and defragmentation", simulated.Defragmented, upstream.Defragmented, 10)
	fmt.Fprintln(w, "\nPROCESS\tCPU TIME\tPEAK MEMORY")
	for _, name := range slices.Sorted(maps.Keys(usages)) {
		fmt.Fprintf(w, "%s\t%.1f s\t%d MiB\n", name, usages[name].CPUSeconds, usages[name].PeakKiB>>10)
	}
	return errors.Join(errs...)
}
