//go:build ignore

// This file is compiled in a copy of k8s.io/apiserver/pkg/storage/etcd3/testserver. See build.sh.

package testserver

import (
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"sync/atomic"
	"syscall"
	"testing"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/kubernetes"
	"go.etcd.io/etcd/server/v3/embed"
	storagetesting "k8s.io/apiserver/pkg/storage/testing"
)

var started atomic.Int32

// RunEtcd starts a member with the program $ETCDSCOPE and returns its client. Without that variable, it calls
// upstream's function. Of the configuration, the tests only change the interval of progress notifications.
func RunEtcd(t testing.TB, cfg *embed.Config) *kubernetes.Client {
	program := os.Getenv("ETCDSCOPE")
	if program == "" {
		return runEmbeddedEtcd(t, cfg)
	}
	recording := filepath.Join(os.Getenv("RECORDINGS"), fmt.Sprint("recording-", started.Add(1)))
	t.Log("starting etcdscope:", recording)
	server := exec.Command(program, "serve", "--dir", t.TempDir(), "--record", recording,
		"--world", "etcd", "--members", "1", "--etcd-plaintext")
	if cfg != nil && cfg.WatchProgressNotifyInterval != 0 {
		interval := "--watch-progress-notify-interval=" + cfg.WatchProgressNotifyInterval.String()
		server.Args = append(server.Args, "--etcd-flags", interval)
	}
	server.Stderr = os.Stderr
	server.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGTERM} // A timeout skips the cleanup.
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal("etcdscope serve: ", err)
		}
	}
	output, err := server.StdoutPipe()
	must(err)
	must(server.Start())
	t.Cleanup(func() {
		must(server.Process.Signal(syscall.SIGTERM))
		must(server.Wait())
	})
	var ready struct{ Members []string }
	must(json.NewDecoder(output).Decode(&ready))

	c, err := kubernetes.New(clientv3.Config{Endpoints: ready.Members})
	must(err)
	t.Cleanup(func() { _ = c.Close() }) // Some tests have closed it already.
	// The tests count requests with these recorders.
	lists := storagetesting.NewKubernetesRecorder(c.Kubernetes)
	c.KV, c.Kubernetes = storagetesting.NewKVRecorder(c.KV, lists), lists
	return c
}
