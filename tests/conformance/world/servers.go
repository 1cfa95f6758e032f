package world

import (
	"crypto/rand"
	"crypto/rsa"
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"fmt"
	"io"
	"maps"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
	"syscall"
	"time"
)

// Options selects the components to start.
type Options struct {
	Kube           bool
	Members        int
	Nodes          int
	Controllers    bool
	LeaderElect    bool // the controller manager and the scheduler hold Leases, and are restarted when they exit
	APIServerFlags []string
	EtcdFlags      []string
	Encryption     string // text of an EncryptionConfiguration
	Measured       bool   // for measuring the servers: fsync, Go's default garbage collection, and no KMS plugin
}

const (
	manifest   = "/etc/kubernetes/manifests/kube-apiserver.yaml"
	encryption = "/etc/kubernetes/enc/encryption.yaml"
	home       = "/root"
	kubeconfig = home + "/.kube/config"
	token      = "etcdscope-admin"
)

// Authorization is the header value that authenticates as the administrator.
const Authorization = "Bearer " + token

// Servers are the running programs of one sandbox.
type Servers struct {
	dir  string
	mu   sync.Mutex
	api  *exec.Cmd
	done bool

	measured bool
	pids     map[string]int // by name, guarded by mu once the servers have started
}

var client = &http.Client{
	Timeout:   2 * time.Second,
	Transport: &http.Transport{TLSClientConfig: &tls.Config{InsecureSkipVerify: true}, DisableKeepAlives: true},
}

func answer(url string) string {
	req, err := http.NewRequest(http.MethodGet, url, nil)
	if err != nil {
		return ""
	}
	req.Header.Set("Authorization", Authorization)
	resp, err := client.Do(req)
	if err != nil {
		return ""
	}
	defer resp.Body.Close()
	b, _ := io.ReadAll(resp.Body)
	if resp.StatusCode != http.StatusOK {
		return ""
	}
	return string(b)
}

func (s *Servers) await(what string, d time.Duration, ok func() bool) error {
	for end := time.Now().Add(d); time.Now().Before(end); time.Sleep(50 * time.Millisecond) {
		if ok() {
			return nil
		}
	}
	logs, _ := filepath.Glob(filepath.Join(s.dir, "*.log"))
	tail := ""
	for _, l := range logs {
		b, _ := os.ReadFile(l)
		tail += fmt.Sprintf("--- %s\n%s\n", filepath.Base(l), b[max(0, len(b)-1500):])
	}
	return fmt.Errorf("%s was not ready in %v\n%s", what, d, tail)
}

func (s *Servers) start(name, program string, args ...string) (*exec.Cmd, error) {
	log, err := os.OpenFile(filepath.Join(s.dir, name+".log"), os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o644)
	if err != nil {
		return nil, err
	}
	defer log.Close()
	c := exec.Command("/usr/local/bin/"+program, args...)
	c.Stdout, c.Stderr, c.Dir = log, log, s.dir
	c.Env = []string{"HOME=/root", "PATH=/usr/local/bin:/usr/bin:/bin"}
	if !s.measured {
		c.Env = append(c.Env, "GOGC=400") // servers are short-lived
	}
	if err := c.Start(); err != nil {
		return nil, err
	}
	s.pids[name] = c.Process.Pid
	return c, nil
}

// PIDs returns the process ID of each server by name.
func (s *Servers) PIDs() map[string]int {
	s.mu.Lock()
	defer s.mu.Unlock()
	return maps.Clone(s.pids)
}

// Start starts a cluster and waits until it is ready.
func Start(work string, o Options) (*Servers, error) {
	s := &Servers{dir: filepath.Join(work, "servers"), measured: o.Measured, pids: map[string]int{}}
	port := func(i int, base string) string { // 2379, 22379, 32379
		if i == 1 {
			return base
		}
		return fmt.Sprint(i) + base
	}
	var initial, clients []string
	for i := 1; i <= o.Members; i++ {
		initial = append(initial, fmt.Sprintf("m%d=http://127.0.0.1:%s", i, port(i, "2380")))
		clients = append(clients, "http://127.0.0.1:"+port(i, "2379"))
	}
	for i := 1; i <= o.Members; i++ {
		name, peer, cl := fmt.Sprintf("m%d", i), "http://127.0.0.1:"+port(i, "2380"), clients[i-1]
		args := []string{
			"--name", name, "--data-dir", filepath.Join(s.dir, name),
			"--listen-client-urls", cl, "--advertise-client-urls", cl,
			"--listen-peer-urls", peer, "--initial-advertise-peer-urls", peer,
			"--initial-cluster", strings.Join(initial, ","), fmt.Sprintf("--unsafe-no-fsync=%t", !o.Measured),
		}
		if _, err := s.start(name, "etcd", append(args, o.EtcdFlags...)...); err != nil {
			return nil, err
		}
	}
	for _, c := range clients {
		if err := s.await("etcd "+c, 120*time.Second, func() bool { return strings.Contains(answer(c+"/health"), "true") }); err != nil {
			return nil, err
		}
		// Some calls fail until the leader sets the cluster version, about a second later.
		if err := s.await("etcd "+c, 120*time.Second, func() bool {
			return !strings.Contains(answer(c+"/version"), "not_decided") && answer(c+"/version") != ""
		}); err != nil {
			return nil, err
		}
	}
	if !o.Kube {
		return s, nil
	}
	return s, s.kube(o, clients)
}

func (s *Servers) kube(o Options, etcd []string) error {
	path := func(n string) string { return filepath.Join(s.dir, n) }
	key, err := rsa.GenerateKey(rand.Reader, 2048)
	if err != nil {
		return err
	}
	pemKey := pem.EncodeToMemory(&pem.Block{Type: "RSA PRIVATE KEY", Bytes: x509.MarshalPKCS1PrivateKey(key)})
	config := fmt.Sprintf(`apiVersion: v1
kind: Config
clusters:
- name: etcdscope
  cluster:
    insecure-skip-tls-verify: true
    server: https://127.0.0.1:6443
contexts:
- name: etcdscope
  context:
    cluster: etcdscope
    user: admin
current-context: etcdscope
users:
- name: admin
  user:
    token: %s
`, token)
	flags := []string{
		"--advertise-address=192.168.0.10", "--bind-address=127.0.0.1", "--secure-port=6443", "--cert-dir=" + path("certs"),
		"--etcd-servers=" + strings.Join(etcd, ","), "--authorization-mode=RBAC", "--allow-privileged=true",
		"--service-account-issuer=https://kubernetes.default.svc", "--service-account-key-file=" + path("sa.key"),
		"--service-account-signing-key-file=" + path("sa.key"), "--token-auth-file=" + path("tokens.csv"),
		"--service-cluster-ip-range=10.96.0.0/12",
	}
	if o.Encryption != "" {
		flags = append(flags, "--encryption-provider-config="+encryption)
	}
	flags = append(flags, o.APIServerFlags...)
	pod := "apiVersion: v1\nkind: Pod\nmetadata:\n  name: kube-apiserver\n  namespace: kube-system\nspec:\n  containers:\n" +
		"  - name: kube-apiserver\n    image: registry.k8s.io/kube-apiserver:v1.37.3\n    command:\n    - kube-apiserver\n"
	for _, f := range flags {
		pod += "    - " + f + "\n"
	}
	pod += "  hostNetwork: true\n"
	for name, text := range map[string]string{
		path("sa.key"): string(pemKey), path("tokens.csv"): token + ",admin,admin,system:masters\n", kubeconfig: config,
		manifest: pod, encryption: o.Encryption,
	} {
		if err := os.MkdirAll(filepath.Dir(name), 0o755); err != nil {
			return err
		}
		if name == encryption && text == "" {
			continue
		}
		if err := os.WriteFile(name, []byte(text), 0o600); err != nil {
			return err
		}
	}
	if !o.Measured {
		if err := exec.Command("/usr/local/bin/kms-plugin", "start").Run(); err != nil {
			return fmt.Errorf("starting kms-plugin: %w", err)
		}
	}
	if err := s.restartAPIServer(); err != nil {
		return err
	}
	if err := s.ready(); err != nil {
		return err
	}
	go s.followManifest()
	if o.Controllers {
		if err := s.controllers(o); err != nil {
			return err
		}
	}
	if err := s.await("namespace default", 120*time.Second, func() bool {
		return answer("https://127.0.0.1:6443/api/v1/namespaces/default/services/kubernetes") != ""
	}); err != nil {
		return err
	}
	for i := 1; i <= o.Nodes; i++ {
		name := fmt.Sprintf("node-%d", i)
		if _, err := s.start(name, "kubemark", "--morph=kubelet", "--use-host-image-service=false", "--name="+name,
			"--kubeconfig="+kubeconfig, fmt.Sprintf("--kubelet-port=%d", 10250+10*(i-1)), fmt.Sprintf("--kubelet-read-only-port=%d", 10255+10*(i-1))); err != nil {
			return err
		}
		if err := s.await(name, 240*time.Second, func() bool {
			return regexp.MustCompile(`"type": ?"Ready",\s*"status": ?"True"`).MatchString(answer("https://127.0.0.1:6443/api/v1/nodes/" + name))
		}); err != nil {
			return err
		}
		// The not-ready taint is removed shortly after the node becomes ready.
		if err := s.await(name, 240*time.Second, func() bool {
			a := answer("https://127.0.0.1:6443/api/v1/nodes/" + name)
			return a != "" && !strings.Contains(a, "taints")
		}); err != nil {
			return err
		}
	}
	return nil
}

func (s *Servers) ready() error {
	return s.await("kube-apiserver", 240*time.Second, func() bool { return answer("https://127.0.0.1:6443/readyz") == "ok" })
}

// startComponent starts the controller manager or the scheduler. With leader election, it starts the program again
// after each exit, with a kubelet's back-off.
func (s *Servers) startComponent(o Options, program string, args ...string) error {
	start := func() (*exec.Cmd, error) {
		s.mu.Lock()
		defer s.mu.Unlock()
		return s.start(program, program, append(args, fmt.Sprintf("--leader-elect=%t", o.LeaderElect))...)
	}
	running, err := start()
	if err != nil || !o.LeaderElect {
		return err
	}
	go func() {
		for backoff := 10 * time.Second; ; backoff *= 2 {
			_ = running.Wait() // its log says why it exited
			time.Sleep(backoff)
			if running, err = start(); err != nil {
				fmt.Fprintln(os.Stderr, "restarting", program, err)
				return
			}
		}
	}()
	return nil
}

func (s *Servers) controllers(o Options) error {
	// With these two CA files, which kubeadm also passes, the controller manager starts without reading from etcd.
	ca := filepath.Join(s.dir, "certs", "apiserver.crt")
	if err := s.startComponent(o, "kube-controller-manager", "--secure-port=10257",
		"--bind-address=127.0.0.1", "--cert-dir="+filepath.Join(s.dir, "kcm"), "--kubeconfig="+kubeconfig, "--authentication-kubeconfig="+kubeconfig,
		"--authorization-kubeconfig="+kubeconfig, "--use-service-account-credentials=true", "--controllers=*,-nodeipam",
		"--service-account-private-key-file="+filepath.Join(s.dir, "sa.key"), "--root-ca-file="+ca,
		"--client-ca-file="+ca, "--requestheader-client-ca-file="+ca,
	); err != nil {
		return err
	}
	if err := s.startComponent(o, "kube-scheduler", "--secure-port=10259", "--bind-address=127.0.0.1",
		"--cert-dir="+filepath.Join(s.dir, "sched"), "--kubeconfig="+kubeconfig, "--authentication-kubeconfig="+kubeconfig,
		"--authorization-kubeconfig="+kubeconfig); err != nil {
		return err
	}
	base := "https://127.0.0.1:6443/api/v1/namespaces/"
	return s.await("the default ServiceAccount", 240*time.Second, func() bool {
		for _, ns := range []string{"default", "kube-system", "kube-public", "kube-node-lease"} {
			if answer(base+ns+"/serviceaccounts/default") == "" || answer(base+ns+"/configmaps/kube-root-ca.crt") == "" {
				return false
			}
		}
		return answer("https://127.0.0.1:10259/healthz") == "ok"
	})
}

var flagLine = regexp.MustCompile(`(?m)^\s*- (--\S.*)$`)

// restartAPIServer runs kube-apiserver with the flags in its manifest, as a kubelet does with a static Pod.
func (s *Servers) restartAPIServer() error {
	b, err := os.ReadFile(manifest)
	if err != nil {
		return err
	}
	var flags []string
	for _, m := range flagLine.FindAllStringSubmatch(string(b), -1) {
		flags = append(flags, strings.Trim(strings.TrimSpace(m[1]), `"'`))
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.api != nil {
		_ = s.api.Process.Signal(syscall.SIGKILL) // it may have exited already
		_ = s.api.Wait()
	}
	s.api, err = s.start("kube-apiserver", "kube-apiserver", flags...)
	return err
}

// followManifest restarts the API server when its manifest, or the encryption configuration, is saved.
func (s *Servers) followManifest() {
	stamp := func() string {
		out := ""
		for _, f := range []string{manifest} {
			if st, err := os.Stat(f); err == nil {
				out += st.ModTime().String()
			}
		}
		return out
	}
	for last := stamp(); ; time.Sleep(50 * time.Millisecond) {
		if now := stamp(); now != last {
			last = now
			time.Sleep(100 * time.Millisecond) // let the editor finish
			if err := s.restartAPIServer(); err != nil {
				fmt.Fprintln(os.Stderr, "restarting kube-apiserver:", err)
			}
		}
	}
}

// Stop kills all other processes in the sandbox. Leaving the sandbox has the same effect.
func (s *Servers) Stop() {
	_ = syscall.Kill(-1, syscall.SIGKILL) // everything else in this process namespace
}
