package main

import (
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"
	"sync"
	"time"

	"etcdscope/conformance/world"
)

const clients = 64

// pod is the Pod of crates/dev/bench, as a format for its number.
var pod = `{"apiVersion":"v1","kind":"Pod","metadata":{"name":"p-%d","labels":{"app":"bench"},` +
	`"annotations":{"note":"` + strings.Repeat("x", 700) + `"}},"spec":{"automountServiceAccountToken":false,` +
	`"containers":[{"name":"c","image":"registry.k8s.io/pause:3.10"}]}}`

// cluster is one side of the comparison, ready for requests.
type cluster struct {
	url          string
	certificates []tls.Certificate
	pids         []int
	startup      time.Duration
}

// result is the measurement of one side.
type result struct {
	Startup, Load time.Duration
	Before, After world.Usage // the load
}

// measure creates the Pods, and fails unless every response is 201.
func (c cluster) measure() (r result, err error) {
	r.Startup = c.startup
	// Admission requires this account, and no controller is running that would create it.
	if err := c.create(c.newClient(), "serviceaccounts", `{"metadata":{"name":"default"}}`); err != nil {
		return r, err
	}
	time.Sleep(3 * time.Second) // Keeps the rest of the startup work out of the load's CPU time.
	if r.Before, err = world.UsageOf(c.pids...); err != nil {
		return r, err
	}
	start := time.Now()
	errs := make([]error, clients)
	var wg sync.WaitGroup
	for i := range clients {
		wg.Go(func() {
			client := c.newClient()
			for n := i; n < *pods && errs[i] == nil; n += clients {
				errs[i] = c.create(client, "pods", fmt.Sprintf(pod, n))
			}
		})
	}
	wg.Wait()
	r.Load = time.Since(start)
	time.Sleep(time.Second) // Followers, backend commits and the watch cache finish after the response.
	r.After, err = world.UsageOf(c.pids...)
	return r, errors.Join(append(errs, err)...)
}

// newClient returns a client with an HTTP/1.1 connection of its own.
func (c cluster) newClient() *http.Client {
	config := &tls.Config{InsecureSkipVerify: true, Certificates: c.certificates}
	return &http.Client{Timeout: time.Minute, Transport: &http.Transport{TLSClientConfig: config}}
}

func (c cluster) create(client *http.Client, resource, object string) error {
	url := c.url + "/api/v1/namespaces/default/" + resource
	req, err := http.NewRequest(http.MethodPost, url, strings.NewReader(object))
	if err != nil {
		return err
	}
	req.Header.Set("Authorization", world.Authorization)
	req.Header.Set("Content-Type", "application/json")
	resp, err := client.Do(req)
	if err != nil {
		return err
	}
	defer resp.Body.Close()
	body, err := io.ReadAll(resp.Body)
	if resp.StatusCode != http.StatusCreated {
		return fmt.Errorf("POST %s: %s: %s", url, resp.Status, body)
	}
	return err
}
