package main

import (
	"compress/gzip"
	"fmt"
	"math/rand/v2"
	"os"
	"strconv"
	"strings"

	"k8s.io/apimachinery/pkg/util/jsonmergepatch"
	"k8s.io/apimachinery/pkg/util/mergepatch"
	"k8s.io/apimachinery/pkg/util/strategicpatch"
	"k8s.io/kubernetes/pkg/api/legacyscheme"
)

// makePatch computes a two-way or three-way patch as kubectl does. Unregistered kinds get a JSON merge patch
// with kubectl's preconditions.
func makePatch(r *request) ([]byte, error) {
	original, modified, current := []byte(r.Original), []byte(r.Modified), []byte(r.Current)
	obj, err := legacyscheme.Scheme.New(r.gvk())
	if err != nil {
		return jsonmergepatch.CreateThreeWayJSONMergePatch(original, modified, current,
			mergepatch.RequireKeyUnchanged("apiVersion"), mergepatch.RequireKeyUnchanged("kind"), mergepatch.RequireMetadataKeyUnchanged("name"))
	}
	if r.Op == "twoway" {
		return strategicpatch.CreateTwoWayMergePatch(original, modified, obj)
	}
	meta, err := strategicpatch.NewPatchMetaFromStruct(obj)
	if err != nil {
		return nil, err
	}
	return strategicpatch.CreateThreeWayMergePatch(original, modified, current, meta, !r.NoOverwrite)
}

// patchCase is one line of a corpus of patches.
type patchCase struct {
	Op          string `json:"op"`
	Type        string `json:"type,omitempty"`
	GVK         string `json:"gvk"`
	Input       string `json:"input,omitempty"`
	Patch       string `json:"patch,omitempty"`
	Original    string `json:"original,omitempty"`
	Modified    string `json:"modified,omitempty"`
	Current     string `json:"current,omitempty"`
	NoOverwrite bool   `json:"noOverwrite,omitempty"`
	Text        string `json:"text,omitempty"`
	Error       string `json:"error,omitempty"`
}

// generatePatches writes n cases that apply or create a patch. It skips those whose upstream result is
// nondeterministic.
func generatePatches(seed uint64, n int, basesFile, out string) error {
	bases, err := readBases(strategies, basesFile)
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
	r := rand.New(rand.NewPCG(seed, 6902))
	rejected, skipped := 0, 0
	for i := 0; i < n; {
		b := bases[r.IntN(len(bases))]
		if strings.HasPrefix(b.name, "testdata") && r.IntN(6) > 0 {
			continue
		}
		base, err := parseTree(b.text)
		if err != nil {
			return err
		}
		req := request{Group: b.gvk.Group, Version: b.gvk.Version, Kind: b.gvk.Kind}
		edited := func(from *tree, times int) *tree {
			t := from.clone()
			for range times {
				mutate(t, r)
			}
			return t
		}
		switch r.IntN(8) {
		case 0:
			req.Op, req.Type = "patch", "json"
			req.Input, req.Patch = b.text, jsonPatchFor(base, r)
		case 1:
			req.Op, req.Type = "patch", "merge"
			req.Input, req.Patch = b.text, edited(part(base, r), 1+r.IntN(4)).String()
		case 2, 3:
			req.Op, req.Type = "patch", "strategic"
			p := edited(part(base, r), r.IntN(4))
			for range r.IntN(3) {
				directive(p, base, r)
			}
			req.Input, req.Patch = b.text, p.String()
		case 4:
			req.Op, req.Type = "patch", "strategic"
			two := request{Op: "twoway", Group: req.Group, Version: req.Version, Kind: req.Kind, Original: b.text, Modified: edited(base, 2+r.IntN(5)).String()}
			made := handle(&two)
			if made.Text == "" {
				continue
			}
			p, err := parseTree(made.Text)
			if err != nil {
				return err
			}
			req.Input, req.Patch = edited(base, r.IntN(3)).String(), edited(p, r.IntN(3)).String()
		case 5:
			req.Op, req.Original, req.Modified = "twoway", edited(base, r.IntN(3)).String(), edited(base, 1+r.IntN(5)).String()
		default:
			req.Op, req.Original, req.Modified = "threeway", edited(base, r.IntN(4)).String(), edited(base, r.IntN(5)).String()
			req.Current, req.NoOverwrite = edited(base, r.IntN(6)).String(), r.IntN(6) == 0
			if r.IntN(6) == 0 {
				req.Group, req.NoOverwrite = "example.com", false // no schema
			}
		}
		got := handle(&req)
		deterministic := true
		for range 20 {
			again := handle(&req)
			deterministic = deterministic && again.Text == got.Text && again.Error == got.Error
		}
		if !deterministic || strings.Contains(got.Error, "0xc0") {
			skipped++
			continue
		}
		if got.Error != "" {
			rejected++
		}
		line, err := marshal(patchCase{req.Op, req.Type, gvkText(req.gvk()), req.Input, req.Patch, req.Original, req.Modified, req.Current, req.NoOverwrite, got.Text, got.Error})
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

// part copies a random subset of the fields and elements of t.
func part(t *tree, r *rand.Rand) *tree {
	n := &tree{kind: t.kind, leaf: t.leaf}
	for _, f := range t.fields {
		if keep := r.IntN(3) > 0; keep || f.name == "name" && r.IntN(4) > 0 {
			n.fields = append(n.fields, field{f.name, part(f.value, r)})
		}
	}
	for _, c := range t.items {
		if r.IntN(3) > 0 {
			n.items = append(n.items, part(c, r))
		}
	}
	return n
}

// directive inserts a strategic merge patch directive at a random position in p.
func directive(p, base *tree, r *rand.Rand) {
	var objects []*tree
	for _, n := range p.nodes() {
		if n.kind == 'o' {
			objects = append(objects, n)
		}
	}
	if len(objects) == 0 {
		return
	}
	n := objects[r.IntN(len(objects))]
	add := func(name string, v *tree) { n.fields = append(n.fields, field{name, v}) }
	leaf := func(s string) *tree { return &tree{kind: 'l', leaf: s} }
	var lists []field
	for _, f := range n.fields {
		if f.value.kind == 'a' {
			lists = append(lists, f)
		}
	}
	switch k := r.IntN(8); {
	case k < 3:
		add("$patch", leaf([]string{`"delete"`, `"replace"`, `"delete"`, `"replace"`, `"merge"`, `"other"`, `null`, `5`}[r.IntN(8)]))
	case k == 3:
		keep := &tree{kind: 'a'}
		for _, f := range n.fields {
			if r.IntN(6) > 0 {
				keep.items = append(keep.items, leaf(quote(f.name)))
			}
		}
		add("$retainKeys", keep)
	case k == 4:
		add("$deleteFromPrimitiveList/finalizers", &tree{kind: 'a', items: []*tree{leaf(quote(texts[r.IntN(len(texts))]))}})
	case len(lists) > 0:
		f := lists[r.IntN(len(lists))]
		order := &tree{kind: 'a'}
		for _, item := range f.value.items {
			switch {
			case r.IntN(8) == 0:
			case item.kind == 'o':
				key := &tree{kind: 'o'}
				for _, g := range item.fields {
					if strings.Contains(" name containerPort port mountPath uid topologyKey key type ", " "+g.name+" ") {
						key.fields = append(key.fields, field{g.name, g.value.clone()})
					}
				}
				order.items = append(order.items, key)
			default:
				order.items = append(order.items, item.clone())
			}
		}
		if len(order.items) > 1 && r.IntN(3) == 0 {
			order.items[0], order.items[1] = order.items[1], order.items[0]
		}
		add([]string{"$setElementOrder/", "$setElementOrder/", "$setElementOrder/", "$deleteFromPrimitiveList/", "$setElementOrder"}[r.IntN(5)]+f.name, order)
	}
}

// jsonPatchFor generates one to four JSON Patch operations on t, some of them invalid.
func jsonPatchFor(t *tree, r *rand.Rand) string {
	var paths []string
	var walk func(n *tree, at string)
	walk = func(n *tree, at string) {
		if at != "" {
			paths = append(paths, at)
		}
		for _, f := range n.fields {
			walk(f.value, at+"/"+strings.NewReplacer("~", "~0", "/", "~1").Replace(f.name))
		}
		for i, c := range n.items {
			walk(c, at+"/"+strconv.Itoa(i))
		}
	}
	walk(t, "")
	values := append([]string{`"x"`, `1`, `1.5`, `[1,null]`, `{"a":{"b":null}}`}, others...)
	place := func() string {
		p := paths[r.IntN(len(paths))]
		switch r.IntN(10) {
		case 0:
			p += "/" + []string{"new", "-", "0", "-1", "99", "01", "+1", "", "~2"}[r.IntN(9)]
		case 1:
			p = p[:strings.LastIndex(p, "/")] + "/" + []string{"new", "-", "0", "-1", "1", "99", "-99", "+0", "9999999999999999999", "a~1b"}[r.IntN(10)]
		case 2:
			p = []string{"", "/", "metadata", "x/metadata", "//", "/metadata/"}[r.IntN(6)]
		}
		return quote(p)
	}
	if r.IntN(40) == 0 {
		return values[r.IntN(len(values))]
	}
	var ops []string
	for range 1 + r.IntN(4) {
		op := []string{"add", "remove", "replace", "move", "copy", "test", "add", "replace", "Add"}[r.IntN(9)]
		parts := []string{`"op":` + quote(op), `"path":` + place()}
		if op == "move" || op == "copy" {
			parts = append(parts, `"from":`+place())
		} else if op != "remove" && r.IntN(20) > 0 {
			parts = append(parts, `"value":`+values[r.IntN(len(values))])
		}
		if r.IntN(20) == 0 {
			i := r.IntN(len(parts))
			name, _, _ := strings.Cut(parts[i], ":")
			parts[i] = []string{name + ":null", name + ":5", `"extra":1`}[r.IntN(3)]
		}
		ops = append(ops, "{"+strings.Join(parts, ",")+"}")
	}
	return "[" + strings.Join(ops, ",") + "]"
}
