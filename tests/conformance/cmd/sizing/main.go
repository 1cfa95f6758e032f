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
	"strconv"
	"strings"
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

// usage is the cost of one process since it started.
type usage struct {
	CPUSeconds float64
	PeakKiB    int64
}

// input is passed into the sandbox, where the simulation's program is not visible.
type input struct {
	Load      load
	Simulated result
	Usage     usage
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

func simulation(mode string, out any) (usage, error) {
	c := exec.Command(flag.Arg(0), mode)
	c.Stderr = os.Stderr
	text, err := c.Output()
	if err != nil {
		return usage{}, err
	}
	cpu := c.ProcessState.UserTime() + c.ProcessState.SystemTime()
	return usage{cpu.Seconds(), c.ProcessState.SysUsage().(*syscall.Rusage).Maxrss}, json.Unmarshal(text, out)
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
	usages := map[string]usage{"etcdscope (all components)": in.Usage}
	for name, pid := range servers.PIDs() {
		if usages[name], err = usageOf(pid); err != nil {
			return err
		}
	}
	return report(in.Simulated, upstream, usages)
}

func usageOf(pid int) (usage, error) {
	stat, err1 := os.ReadFile(fmt.Sprintf("/proc/%d/stat", pid))
	status, err2 := os.ReadFile(fmt.Sprintf("/proc/%d/status", pid))
	if err := errors.Join(err1, err2); err != nil {
		return usage{}, err
	}
	var u usage
	// utime and stime, in ticks of 10 ms.
	for _, field := range strings.Fields(string(stat))[13:15] {
		ticks, err := strconv.ParseFloat(field, 64)
		if err != nil {
			return u, err
		}
		u.CPUSeconds += ticks / 100
	}
	_, peak, _ := strings.Cut(string(status), "VmHWM:")
	_, err := fmt.Sscan(peak, &u.PeakKiB)
	return u, err
}

// report prints both sides, and returns an error if a difference exceeds its tolerance.
func report(simulated, upstream result, usages map[string]usage) error {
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
