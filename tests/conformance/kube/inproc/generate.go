package main

import (
	"compress/gzip"
	"fmt"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/yaml"
)

// testCase is one line of a generated corpus.
type testCase struct {
	ID      string   `json:"id"`
	Op      string   `json:"op"` // decode (strict, with defaults), create or update
	GVK     string   `json:"gvk"`
	Changes []string `json:"changes"` // mutations applied to the base
	Old     string   `json:"old,omitempty"`
	Input   string   `json:"input"`
	Outcome response `json:"outcome"`
}

type base struct {
	name string
	gvk  schema.GroupVersionKind
	text string
	ops  []string
}

// readBases loads the manifests and upstream testdata of the given kinds. Testdata objects have every field
// set and are only suitable for decoding.
func readBases(kinds map[schema.GroupKind]strategy, file string) ([]base, error) {
	b, err := os.ReadFile(file)
	if err != nil {
		return nil, err
	}
	var out []base
	add := func(name, json string, ops ...string) error {
		var head struct {
			APIVersion string `json:"apiVersion"`
			Kind       string `json:"kind"`
			Metadata   struct {
				Namespace string `json:"namespace"`
			} `json:"metadata"`
		}
		if err := yaml.Unmarshal([]byte(json), &head); err != nil {
			return err
		}
		gv, err := schema.ParseGroupVersion(head.APIVersion)
		if err != nil {
			return err
		}
		gvk := gv.WithKind(head.Kind)
		if ns := head.Metadata.Namespace; ns != "" && len(ops) > 1 { // the requests' namespace
			json = strings.Replace(json, `"namespace":"`+ns+`"`, `"namespace":"default"`, 1)
		}
		served := gvk.Version == "v1" || gvk.Group == "autoscaling" // older versions are not served any more
		if _, ok := kinds[gvk.GroupKind()]; ok && served {
			out = append(out, base{name, gvk, json, ops})
		}
		return nil
	}
	for _, doc := range strings.Split(string(b), "\n---\n") {
		name, _, _ := strings.Cut(strings.TrimPrefix(doc, "#! "), "\n")
		j, err := yaml.YAMLToJSON([]byte(doc))
		if err != nil {
			return nil, fmt.Errorf("%s: %w", name, err)
		}
		if err := add(name, string(j), "create", "create", "create", "create", "update", "update", "decode"); err != nil {
			return nil, err
		}
	}
	dir, err := exec.Command("go", "list", "-m", "-f", "{{.Dir}}", "k8s.io/api").Output()
	if err != nil {
		return nil, fmt.Errorf("run this in tests/conformance/kube: %w", err)
	}
	files, err := filepath.Glob(filepath.Join(strings.TrimSpace(string(dir)), "testdata", "HEAD", "*.json"))
	if err != nil {
		return nil, err
	}
	for _, f := range files {
		t, err := os.ReadFile(f)
		if err != nil {
			return nil, err
		}
		tr, err := parseTree(string(t))
		if err != nil {
			return nil, err
		}
		if err := add("testdata "+strings.TrimSuffix(filepath.Base(f), ".json"), tr.String(), "decode"); err != nil {
			return nil, err
		}
	}
	return out, nil
}

func gvkText(g schema.GroupVersionKind) string { return g.GroupVersion().String() + "/" + g.Kind }

// generate writes n cases. It skips those whose upstream result is nondeterministic (map order, printed
// pointers).
func generate(kinds map[schema.GroupKind]strategy, seed uint64, n int, basesFile, out string) error {
	bases, err := readBases(kinds, basesFile)
	if err != nil {
		return err
	}
	f, err := os.Create(out)
	if err != nil {
		return err
	}
	defer f.Close()
	z, err := gzip.NewWriterLevel(f, gzip.BestCompression)
	if err != nil {
		return err
	}
	r := rand.New(rand.NewPCG(seed, 36))
	skipped, rejected := 0, 0
	for i := 0; i < n; {
		b := bases[r.IntN(len(bases))]
		if strings.HasPrefix(b.name, "testdata") && r.IntN(4) > 0 {
			continue // large; a quarter of them is enough
		}
		c := testCase{Op: b.ops[r.IntN(len(b.ops))], GVK: gvkText(b.gvk), ID: fmt.Sprintf("%d-%d %s", seed, i, b.name)}
		req := request{Op: c.Op, Group: b.gvk.Group, Version: b.gvk.Version, Kind: b.gvk.Kind, Input: b.text}
		text := b.text
		if c.Op == "update" {
			req.Op = "create"
			made := handle(&req)
			if made.Object == nil {
				return fmt.Errorf("%s is not valid: %s %s", b.name, made.Status, made.Error)
			}
			text = strings.Replace(string(made.Object), `"metadata":{`, `"metadata":{"resourceVersion":"1",`, 1)
			req.Op, req.Old, c.Old = "update", text, text
		}
		t, err := parseTree(text)
		if err != nil {
			return err
		}
		for range []int{0, 1, 1, 1, 1, 2, 3}[r.IntN(7)] {
			c.Changes = append(c.Changes, mutate(t, r))
		}
		c.Input = t.String()
		req.Input = c.Input
		c.Outcome = handle(&req)
		first, err := marshal(c.Outcome)
		if err != nil {
			return err
		}
		deterministic := true
		for range 4 {
			again, err := marshal(handle(&req))
			if err != nil {
				return err
			}
			deterministic = deterministic && string(again) == string(first)
		}
		if !deterministic || strings.Contains(string(first), "0xc0") {
			skipped++
			continue
		}
		if c.Outcome.Status != nil {
			rejected++
		}
		line, err := marshal(c)
		if err != nil {
			return err
		}
		if _, err := z.Write(append(line, '\n')); err != nil {
			return err
		}
		i++
	}
	fmt.Fprintf(os.Stderr, "%d cases, %d of them rejected; %d skipped as nondeterministic\n", n, rejected, skipped)
	return z.Close()
}
