package differential

import (
	"context"
	"encoding/base64"
	"fmt"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/util/keyutil"
)

const (
	adminToken       = "etcdscope-admin"
	encryptionKey    = "0123456789abcdef0123456789abcdef"
	encryptionPrefix = "k8s:enc:aesgcm:v1:key1:"
	encryptionConfig = `{"apiVersion": "apiserver.config.k8s.io/v1", "kind": "EncryptionConfiguration", "resources": [
		{"resources": ["*.*"], "providers": [{"aesgcm": {"keys": [{"name": "key1", "secret": %q}]}}]}]}`
)

// configuration selects the servers of one side.
type configuration struct {
	kube, watchCache, encrypted bool
}

// servers has the clients for one etcd member and, optionally, an API server.
type servers struct {
	pb.KVClient
	pb.LeaseClient
	pb.WatchClient
	pb.MaintenanceClient
	http *http.Client
	url  string
}

// startServers starts one side, which stops with the test. Upstream's programs must be on the path.
func startServers(t *testing.T, side int, c configuration) *servers {
	dir, ports := t.TempDir(), freePorts()
	file := func(name, text string) string {
		check(os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600))
		return filepath.Join(dir, name)
	}
	etcd, peer := "127.0.0.1:"+ports[0], "http://127.0.0.1:"+ports[1]
	encryption := file("encryption", fmt.Sprintf(encryptionConfig, base64.StdEncoding.EncodeToString([]byte(encryptionKey))))
	// Only the sequences compact. The ServiceAccount plugin needs a controller, and gives a volume a random name.
	flags := []string{"--etcd-compaction-interval=0", "--disable-admission-plugins=ServiceAccount", fmt.Sprint("--watch-cache=", c.watchCache)}
	config := &rest.Config{BearerToken: adminToken, UserAgent: "client", TLSClientConfig: rest.TLSClientConfig{Insecure: true}}

	if side == subject && *program != "" {
		args := []string{"serve", "--dir", dir, "--members=1", "--etcd-plaintext", "--etcd-port", ports[0]}
		if c.kube {
			args = append(args, "--port", ports[2], "--controllers=off", "--nodes=0", "--apiserver-flags="+strings.Join(flags, " "))
		} else {
			args = append(args, "--world=etcd")
		}
		if c.encrypted {
			args = append(args, "--encryption-config", encryption)
		}
		start(t, *program, args...)
		config.CertFile, config.KeyFile = filepath.Join(dir, "client.crt"), filepath.Join(dir, "client.key")
	} else {
		start(t, "etcd", "--data-dir", filepath.Join(dir, "etcd"), "--unsafe-no-fsync", "--log-level=error",
			"--listen-client-urls=http://"+etcd, "--advertise-client-urls=http://"+etcd, "--listen-peer-urls", peer)
		if c.encrypted {
			flags = append(flags, "--encryption-provider-config", encryption)
		}
		if key := file("sa.key", string(must(keyutil.MakeEllipticPrivateKeyPEM()))); c.kube {
			start(t, "kube-apiserver", append(flags, "--etcd-servers=http://"+etcd, "--cert-dir", dir,
				"--advertise-address=192.168.0.10", "--bind-address=127.0.0.1", "--secure-port", ports[2],
				"--token-auth-file", file("tokens", adminToken+",admin,admin,system:masters\n"), "--authorization-mode=RBAC",
				"--service-account-key-file", key, "--service-account-signing-key-file", key,
				"--service-account-issuer=https://kubernetes.default.svc", "--service-cluster-ip-range=10.96.0.0/12")...)
		}
	}

	conn := must(grpc.NewClient(etcd, grpc.WithTransportCredentials(insecure.NewCredentials())))
	t.Cleanup(func() { conn.Close() })
	s := &servers{
		KVClient: pb.NewKVClient(conn), LeaseClient: pb.NewLeaseClient(conn), WatchClient: pb.NewWatchClient(conn),
		MaintenanceClient: pb.NewMaintenanceClient(conn), url: "https://127.0.0.1:" + ports[2],
	}
	await(t, "etcd", func(ctx context.Context) bool {
		_, err := s.Range(ctx, &pb.RangeRequest{Key: []byte("a")})
		return err == nil
	})
	if c.kube {
		s.http = must(rest.HTTPClientFor(config))
		s.awaitPath(t, "/readyz")
	}
	return s
}

func freePorts() (ports [3]string) {
	for i := range ports {
		listener := must(net.Listen("tcp", "127.0.0.1:0"))
		defer listener.Close()
		ports[i] = fmt.Sprint(listener.Addr().(*net.TCPAddr).Port)
	}
	return ports
}

// start runs a server until the test ends. If it has exited before, the test fails with the end of its output.
func start(t *testing.T, name string, args ...string) {
	var output strings.Builder
	command := exec.Command(name, args...)
	command.Stdout, command.Stderr = &output, &output
	command.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	if err := command.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		_ = command.Process.Kill() // It may have exited.
		err := command.Wait()
		if command.ProcessState.Sys().(syscall.WaitStatus).Signal() != syscall.SIGKILL {
			t.Errorf("%s ended: %v\n%s", name, err, output.String()[max(0, output.Len()-4000):])
		}
	})
}

func await(t *testing.T, what string, ready func(context.Context) bool) {
	condition := func(ctx context.Context) (bool, error) { return ready(ctx), nil }
	if err := wait.PollUntilContextTimeout(t.Context(), 50*time.Millisecond, time.Minute, true, condition); err != nil {
		t.Fatalf("waiting for %s: %v", what, err)
	}
}

func (s *servers) awaitPath(t *testing.T, path string) {
	await(t, path, func(ctx context.Context) bool {
		response, err := s.http.Do(must(http.NewRequestWithContext(ctx, "GET", s.url+path, nil)))
		return err == nil && response.Body.Close() == nil && response.StatusCode == http.StatusOK
	})
}

// revision returns etcd's current revision.
func (s *servers) revision(ctx context.Context) int64 {
	return must(s.Range(ctx, &pb.RangeRequest{Key: []byte("a"), Serializable: true})).Header.Revision
}

// stream is the context of a watch, which outlives the request that opens it.
type stream struct {
	context.Context
	cancel context.CancelFunc
}

func newStream(parent context.Context) stream {
	ctx, cancel := context.WithCancel(parent)
	return stream{ctx, cancel}
}

// within runs f, which uses the stream, under the deadline of ctx.
func (s stream) within(ctx context.Context, f func()) {
	stop := context.AfterFunc(ctx, s.cancel)
	defer func() {
		stop()
		check(ctx.Err())
	}()
	f()
}
