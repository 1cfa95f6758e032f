package main

import (
	"crypto/tls"
	"fmt"
	"io"
	"net/http"
	"strings"
	"sync"
	"time"

	"etcdscope/conformance/world"
)

// clients is the number of concurrent clients that create the objects, as in the simulation.
const clients = 64

// load is the sizing crate's Workload.
type load struct {
	Members, Seconds        int
	Setup, Objects, Watches []request
	Steps                   []struct {
		Nanos    time.Duration
		Requests []request
	}
}

type request struct {
	Method, Target, Body string
	Headers              [][2]string
}

var client = &http.Client{
	Transport: &http.Transport{TLSClientConfig: &tls.Config{InsecureSkipVerify: true}, ForceAttemptHTTP2: true},
}

// send sends the request and discards the response. For a watch, it returns when the watch ends.
func (r request) send() error {
	req, err := http.NewRequest(r.Method, "https://127.0.0.1:6443"+r.Target, strings.NewReader(r.Body))
	if err != nil {
		return err
	}
	req.Header.Set("Authorization", world.Authorization)
	for _, h := range r.Headers {
		req.Header.Set(h[0], h[1])
	}
	resp, err := client.Do(req)
	if err != nil {
		return err
	}
	defer resp.Body.Close()
	if resp.StatusCode >= 300 {
		body, _ := io.ReadAll(resp.Body)
		return fmt.Errorf("%s %s: %s: %q", r.Method, r.Target, resp.Status, body)
	}
	_, err = io.Copy(io.Discard, resp.Body)
	return err
}

// send sends the whole load, with its times divided by speed, and returns the first error.
func (l load) send(speed time.Duration) error {
	failed := make(chan error, 1)
	fail := func(err error) {
		select {
		case failed <- err:
		default:
		}
	}
	inOrder := func(requests ...request) {
		for _, r := range requests {
			if err := r.send(); err != nil {
				fail(err)
			}
		}
	}
	var wg sync.WaitGroup
	inOrder(l.Setup...)
	time.Sleep(time.Second)
	slots := make(chan struct{}, clients)
	for _, r := range l.Objects {
		slots <- struct{}{}
		wg.Go(func() { inOrder(r); <-slots })
	}
	wg.Wait()
	for _, r := range l.Watches {
		go func() { fail(fmt.Errorf("the watch %s ended: %v", r.Target, r.send())) }()
	}
	time.Sleep(time.Second)
	start := time.Now()
	for _, step := range l.Steps {
		select {
		case err := <-failed:
			return err
		case <-time.After(time.Until(start.Add(step.Nanos / speed))):
			wg.Go(func() { inOrder(step.Requests...) })
		}
	}
	wg.Wait()
	time.Sleep(time.Until(start.Add(time.Duration(l.Seconds) * time.Second / speed)))
	if len(failed) > 0 {
		return <-failed
	}
	return nil
}
