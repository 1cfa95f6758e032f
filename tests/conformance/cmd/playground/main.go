// Playground starts a throwaway real cluster and a shell in which the upstream kubectl, etcdctl and etcdutl talk to it.
//
//	go run ./cmd/playground [-world kube|etcd] [-members 1|3] [-nodes 0|1] [-controllers] [-apiserver-flags "…"] [-c commands]
//
// Without -c it reads commands from standard input. The cluster stops when the shell exits.
package main

import (
	"flag"
	"fmt"
	"os"
	"os/exec"
	"strings"

	"etcdscope/conformance/world"
)

func main() {
	if err := run(); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func run() error {
	kind := flag.String("world", "kube", "kube or etcd")
	members := flag.Int("members", 1, "etcd members, 1 or 3")
	nodes := flag.Int("nodes", 0, "nodes with a kubelet on a fake runtime")
	controllers := flag.Bool("controllers", false, "run the controller manager and the scheduler")
	api := flag.String("apiserver-flags", "", "additional flags for kube-apiserver")
	etcd := flag.String("etcd-flags", "", "additional flags for etcd")
	command := flag.String("c", "", "commands to run")
	flag.Parse()
	work, inside := world.Inside()
	if !inside {
		c, work, err := world.Enter(os.Args[1:]...)
		if err != nil {
			return err
		}
		defer os.RemoveAll(work)
		c.Stdin, c.Stdout, c.Stderr = os.Stdin, os.Stdout, os.Stderr
		return c.Run()
	}
	if err := world.SetUp(work); err != nil {
		return err
	}
	o := world.Options{
		Kube: *kind == "kube", Members: *members, Nodes: *nodes, Controllers: *controllers,
		APIServerFlags: strings.Fields(*api), EtcdFlags: strings.Fields(*etcd),
	}
	servers, err := world.Start(work, o)
	if err != nil {
		return err
	}
	defer servers.Stop()
	args := []string{"--noprofile", "--norc"}
	if *command != "" {
		args = append(args, "-c", *command)
	}
	c := exec.Command("/bin/bash", args...)
	c.Dir, c.Env = "/root", world.Env(o)
	c.Stdin, c.Stdout, c.Stderr = os.Stdin, os.Stdout, os.Stderr
	return c.Run()
}
