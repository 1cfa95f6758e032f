// Command kms-plugin is a KMS plugin for recordings. It has the commands, ciphertext format and messages of the simulated
// plugin, so that one script runs against both.
package main

import (
	"context"
	"crypto/aes"
	"crypto/cipher"
	"crypto/rand"
	"encoding/base64"
	"fmt"
	"net"
	"os"
	"os/exec"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
	"k8s.io/kms/apis/v1beta1"
	v2 "k8s.io/kms/apis/v2"
)

const (
	dir    = "/var/run/kms-plugin/"
	socket = dir + "socket.sock"
)

func must[T any](value T, err error) T {
	check(err)
	return value
}

func check(err error) {
	if err != nil {
		fmt.Fprintln(os.Stderr, "kms-plugin:", err)
		os.Exit(1)
	}
}

func read(name string) string {
	data, _ := os.ReadFile(dir + name) // a missing file is empty
	return string(data)
}

func write(name, data string) { check(os.WriteFile(dir+name, []byte(data), 0o600)) }

// keyNumbers returns the N of each file key-N, in ascending order.
func keyNumbers() (numbers []int) {
	for _, entry := range must(os.ReadDir(dir)) {
		if n, err := strconv.Atoi(strings.TrimPrefix(entry.Name(), "key-")); err == nil {
			numbers = append(numbers, n)
		}
	}
	slices.Sort(numbers)
	return numbers
}

func keyID(n int) string { return fmt.Sprint("key-", n) }

func currentKeyID() string { return keyID(slices.Max(keyNumbers())) }

func rotate(key []byte) string {
	if key == nil {
		key = make([]byte, 32)
		rand.Read(key)
	}
	id := keyID(slices.Max(append(keyNumbers(), 0)) + 1)
	write(id, string(key))
	return id
}

func aead(id string) (cipher.AEAD, error) {
	block, err := aes.NewCipher([]byte(read(id)))
	if err != nil {
		return nil, status.Errorf(codes.NotFound, "key %q does not exist", id)
	}
	return cipher.NewGCMWithRandomNonce(block)
}

func encrypt(id string, plaintext []byte) []byte { return must(aead(id)).Seal(nil, nil, plaintext, nil) }

func decrypt(id string, ciphertext []byte) ([]byte, error) {
	gcm, err := aead(id)
	if err != nil {
		return nil, err
	}
	plaintext, err := gcm.Open(nil, nil, ciphertext, nil)
	if err != nil {
		return nil, status.Errorf(codes.InvalidArgument, "key %q does not decrypt the ciphertext", id)
	}
	return plaintext, nil
}

type serverV2 struct {
	v2.UnimplementedKeyManagementServiceServer
}

func (serverV2) Status(context.Context, *v2.StatusRequest) (*v2.StatusResponse, error) {
	return &v2.StatusResponse{Version: "v2", Healthz: read("healthz"), KeyId: currentKeyID()}, nil
}

func (serverV2) Encrypt(_ context.Context, r *v2.EncryptRequest) (*v2.EncryptResponse, error) {
	id := currentKeyID()
	return &v2.EncryptResponse{Ciphertext: encrypt(id, r.Plaintext), KeyId: id}, nil
}

func (serverV2) Decrypt(_ context.Context, r *v2.DecryptRequest) (*v2.DecryptResponse, error) {
	plaintext, err := decrypt(r.KeyId, r.Ciphertext)
	return &v2.DecryptResponse{Plaintext: plaintext}, err
}

type serverV1 struct {
	v1beta1.UnimplementedKeyManagementServiceServer
}

func (serverV1) Version(context.Context, *v1beta1.VersionRequest) (*v1beta1.VersionResponse, error) {
	return &v1beta1.VersionResponse{Version: "v1beta1"}, nil
}

func (serverV1) Encrypt(_ context.Context, r *v1beta1.EncryptRequest) (*v1beta1.EncryptResponse, error) {
	return &v1beta1.EncryptResponse{Cipher: encrypt(currentKeyID(), r.Plain)}, nil
}

func (serverV1) Decrypt(_ context.Context, r *v1beta1.DecryptRequest) (*v1beta1.DecryptResponse, error) {
	for _, n := range keyNumbers() {
		if plain, err := decrypt(keyID(n), r.Cipher); err == nil {
			return &v1beta1.DecryptResponse{Plain: plain}, nil
		}
	}
	return nil, status.Error(codes.InvalidArgument, "no key decrypts the ciphertext")
}

func serve() {
	server := grpc.NewServer(grpc.UnaryInterceptor(
		func(ctx context.Context, request any, _ *grpc.UnaryServerInfo, handle grpc.UnaryHandler) (any, error) {
			delay, _ := time.ParseDuration(read("delay")) // none by default
			time.Sleep(delay)
			return handle(ctx, request)
		}))
	v2.RegisterKeyManagementServiceServer(server, serverV2{})
	v1beta1.RegisterKeyManagementServiceServer(server, serverV1{})
	check(server.Serve(must(net.Listen("unix", socket))))
}

func listening() bool {
	_, err := os.Stat(socket)
	return err == nil
}

func start() {
	check(os.MkdirAll(dir, 0o700))
	if len(keyNumbers()) == 0 {
		rotate(nil)
		write("healthz", "ok")
	}
	if listening() {
		return
	}
	child := exec.Command("/proc/self/exe", "serve")
	child.SysProcAttr = &syscall.SysProcAttr{Setsid: true}
	check(child.Start())
	write("pid", strconv.Itoa(child.Process.Pid))
	for !listening() {
		time.Sleep(10 * time.Millisecond)
	}
}

func main() {
	args := append(os.Args[1:], "", "")
	switch command, argument := args[0], args[1]; command {
	case "serve":
		serve()
	case "start":
		start()
		fmt.Println("kms-plugin started")
	case "stop":
		if os.Remove(socket) == nil {
			check(syscall.Kill(must(strconv.Atoi(read("pid"))), syscall.SIGKILL))
		}
		fmt.Println("kms-plugin stopped")
	case "rotate":
		var key []byte
		if argument != "" {
			key = must(base64.StdEncoding.DecodeString(argument))
		}
		fmt.Println(rotate(key), "is now the current key")
	case "destroy":
		check(os.Remove(dir + argument))
		fmt.Println(argument, "destroyed")
	case "delay", "healthz":
		write(command, argument)
	default:
		check(fmt.Errorf("unknown command %q", command))
	}
}
