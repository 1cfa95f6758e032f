// Manifests applies each document of tests/golden/manifests/inputs.yaml to a real API server, makes the
// follow-up change that the document specifies, and writes the stored etcd values to
// tests/golden/manifests/stored.jsonl.
package main

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"time"

	"etcdscope/conformance/world"
)

type stored struct {
	Name     string  `json:"name"`
	Manifest string  `json:"manifest"`
	Key      string  `json:"key"`
	Value    string  `json:"value_b64"`
	UID      string  `json:"uid"`
	Created  string  `json:"created"`
	Then     *change `json:"then"`
}

type change struct {
	Type   string `json:"type"` // merge, strategic, json: kubectl patch; apply: kubectl apply of Text
	Text   string `json:"text"`
	Value  string `json:"value_b64,omitempty"`
	Answer string `json:"answer"`
}

func main() {
	if err := run(); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func run() error {
	work, inside := world.Inside()
	if !inside {
		in, err := os.ReadFile("../golden/manifests/inputs.yaml")
		if err != nil {
			return err
		}
		c, work, err := world.Enter()
		if err != nil {
			return err
		}
		defer os.RemoveAll(work)
		if err := os.WriteFile(filepath.Join(work, "inputs"), in, 0o644); err != nil {
			return err
		}
		c.Stdout, c.Stderr = os.Stdout, os.Stderr
		if err := c.Run(); err != nil {
			return err
		}
		out, err := os.ReadFile(filepath.Join(work, "stored"))
		if err != nil {
			return err
		}
		return os.WriteFile("../golden/manifests/stored.jsonl", out, 0o644)
	}
	if err := world.SetUp(work); err != nil {
		return err
	}
	o := world.Options{Kube: true, Members: 1, APIServerFlags: []string{"--disable-admission-plugins=ServiceAccount"}}
	s, err := world.Start(work, o)
	if err != nil {
		return err
	}
	defer s.Stop()
	in, err := os.ReadFile(filepath.Join(work, "inputs"))
	if err != nil {
		return err
	}
	var out bytes.Buffer
	enc := json.NewEncoder(&out)
	enc.SetEscapeHTML(false)
	var failed []error
	for _, doc := range strings.Split(string(in), "\n---\n") {
		r, err := one(doc)
		if err != nil {
			failed = append(failed, fmt.Errorf("%s: %w", r.Name, err))
			continue
		}
		if err := enc.Encode(r); err != nil {
			return err
		}
		fmt.Println(r.Name, r.Key, r.Then.Answer)
	}
	if err := errors.Join(failed...); err != nil {
		return err
	}
	return os.WriteFile(filepath.Join(work, "stored"), out.Bytes(), 0o644)
}

func command(stdin string, args ...string) (string, error) {
	c := exec.Command("/usr/local/bin/"+args[0], args[1:]...)
	c.Env, c.Dir, c.Stdin = world.Env(world.Options{}), "/root", strings.NewReader(stdin)
	var errs bytes.Buffer
	c.Stderr = &errs
	b, err := c.Output()
	if err != nil {
		return string(b), errors.New(strings.TrimSpace(errs.String()))
	}
	return string(b), nil
}

func one(doc string) (stored, error) {
	var r stored
	var then string
	for strings.HasPrefix(doc, "#! ") {
		line, rest, _ := strings.Cut(doc, "\n")
		doc = rest
		if t, ok := strings.CutPrefix(line, "#! then "); ok {
			then = t
		} else {
			r.Name = line[3:]
		}
	}
	r.Manifest = strings.TrimSuffix(doc, "\n") + "\n"
	var err error
	for range 20 { // a new kind is served a moment after its definition is stored
		if _, err = command(r.Manifest, "kubectl", "apply", "-f", "-"); err == nil || !strings.Contains(err.Error(), "no matches for kind") {
			break
		}
		time.Sleep(200 * time.Millisecond)
	}
	if err != nil {
		return r, err
	}
	object, err := r.read()
	if err != nil {
		return r, err
	}
	kind, text, _ := strings.Cut(then, " ")
	r.Then = &change{Type: kind, Text: text}
	if kind == "replace" {
		from, to, _ := strings.Cut(text, " => ")
		r.Then.Type, r.Then.Text = "apply", strings.Replace(r.Manifest, from, to, 1)
		r.Then.Answer, err = command(r.Then.Text, "kubectl", "apply", "-f", "-")
	} else {
		r.Then.Answer, err = command("", "kubectl", "patch", object, "--type", kind, "-p", text)
		if strings.Contains(r.Manifest, "\n  namespace: kube-public") || strings.Contains(r.Manifest, "namespace: kube-public}") {
			r.Then.Answer, err = command("", "kubectl", "patch", "-n", "kube-public", object, "--type", kind, "-p", text)
		}
	}
	r.Then.Answer = strings.TrimSpace(r.Then.Answer)
	if err != nil {
		r.Then.Answer = err.Error()
		return r, err
	}
	before := r
	if _, err := r.read(); err != nil {
		return r, err
	}
	r.Then.Value, r.Value, r.Then.Answer = r.Value, before.Value, before.Then.Answer
	return r, nil
}

// read gets the object's resourceVersion and fetches the etcd value with that revision.
func (r *stored) read() (string, error) {
	text, err := command(r.Manifest, "kubectl", "get", "-f", "-", "-o", "json")
	if err != nil {
		return "", err
	}
	var list struct {
		Items []struct {
			APIVersion, Kind string
			Metadata         struct{ Name, UID, ResourceVersion, CreationTimestamp string }
		}
	}
	if err := json.Unmarshal([]byte(text), &list); err != nil {
		return "", err
	}
	if len(list.Items) != 1 {
		return "", fmt.Errorf("%d objects: %s", len(list.Items), text)
	}
	o := list.Items[0]
	r.UID, r.Created = o.Metadata.UID, o.Metadata.CreationTimestamp
	rv := o.Metadata.ResourceVersion
	text, err = command("", "etcdctl", "get", "/registry/", "--prefix", "--min-mod-rev", rv, "--max-mod-rev", rv, "-w", "json")
	if err != nil {
		return "", err
	}
	var kv struct {
		KVs []struct {
			Key   []byte
			Value string
		}
	}
	if err := json.Unmarshal([]byte(text), &kv); err != nil {
		return "", err
	}
	if len(kv.KVs) != 1 {
		return "", fmt.Errorf("%d records at revision %s", len(kv.KVs), rv)
	}
	r.Key, r.Value = string(kv.KVs[0].Key), kv.KVs[0].Value
	group, version, ok := strings.Cut(o.APIVersion, "/")
	if !ok {
		return o.Kind + "/" + o.Metadata.Name, nil
	}
	return o.Kind + "." + version + "." + group + "/" + o.Metadata.Name, nil
}
