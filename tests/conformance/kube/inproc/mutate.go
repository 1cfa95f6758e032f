package main

import (
	"math/rand/v2"
	"strconv"
	"strings"
)

var edges = []string{
	"0", "-1", "1", "2", "65535", "65536", "2147483647", "2147483648", "-2147483648", "9223372036854775807",
	"9223372036854775808", "-9223372036854775809", "1.5", "1e3", "0.0", "-0", "1E400", "100000000",
}

var texts = []string{
	"", " ", "UPPER", "a_b", "-a", "a-", "a..b", "a/b", "/a", "é", "a b", "1", "0", "true", "null", "1.2.3.4", "::1", "example.com/x", "example.com/",
	"x\ny", "\u0000", "$(A)", "Always", "None", "ClusterIP", "2026-01-01T00:00:00Z", "100m", "1Gi", "-5", "1e3", "50%", "150%", "0.5Mi",
}

var others = []string{`null`, `true`, `"text"`, `3`, `{}`, `[]`, `[1]`, `{"a":"b"}`, `["x","x"]`, `""`, `"5"`, `1.25`}

// mutate applies one random change to t and returns its description.
func mutate(t *tree, r *rand.Rand) string {
	nodes := t.nodes()
	for range 50 {
		n := nodes[r.IntN(len(nodes))]
		switch n.kind {
		case 'o':
			if name := mutateObject(n, r); name != "" {
				return name
			}
		case 'a':
			if name := mutateArray(n, r); name != "" {
				return name
			}
		default:
			return mutateLeaf(n, r)
		}
	}
	return ""
}

func mutateObject(n *tree, r *rand.Rand) string {
	if len(n.fields) == 0 {
		n.fields = append(n.fields, field{"unknown", &tree{kind: 'l', leaf: "1"}})
		return "add unknown"
	}
	i := r.IntN(len(n.fields))
	f := n.fields[i]
	switch r.IntN(9) {
	case 0, 1, 2:
		n.fields = append(n.fields[:i:i], n.fields[i+1:]...)
		return "drop " + f.name
	case 3:
		n.fields = append(n.fields, field{f.name, f.value.clone()})
		return "duplicate " + f.name
	case 4:
		n.fields = append(n.fields, field{"unknown" + strconv.Itoa(r.IntN(3)), f.value.clone()})
		return "add unknown"
	case 5:
		name := f.name
		n.fields[i].name = []string{strings.ToUpper(name), name + "s", "a_" + name, name[:len(name)/2], strings.Title(name), name + "/" + name}[r.IntN(6)] //nolint:staticcheck // Title is intended
		return "rename " + name
	case 6:
		if len(n.fields) > 1 {
			j := r.IntN(len(n.fields))
			n.fields[i].value, n.fields[j].value = n.fields[j].value, n.fields[i].value
			return "exchange " + f.name + " " + n.fields[j].name
		}
	case 7:
		*f.value = tree{kind: 'l', leaf: "null"}
		return "null " + f.name
	case 8:
		other(f.value, r)
		return "type of " + f.name
	}
	return ""
}

func mutateArray(n *tree, r *rand.Rand) string {
	if len(n.items) == 0 {
		n.items = append(n.items, &tree{kind: 'l', leaf: `"x"`})
		return "add item"
	}
	i := r.IntN(len(n.items))
	switch r.IntN(6) {
	case 0:
		n.items = append(n.items, n.items[i].clone())
		return "duplicate item"
	case 1:
		n.items = append(n.items[:i:i], n.items[i+1:]...)
		return "drop item"
	case 2:
		if len(n.items) > 1 {
			j := (i + 1) % len(n.items)
			n.items[i], n.items[j] = n.items[j], n.items[i]
			return "swap items"
		}
	case 3:
		n.items = nil
		return "empty list"
	case 4:
		other(n.items[i], r)
		return "type of item"
	case 5:
		n.items = append(n.items, &tree{kind: 'l', leaf: "null"})
		return "null item"
	}
	return ""
}

func other(n *tree, r *rand.Rand) {
	v, err := parseTree(others[r.IntN(len(others))])
	if err == nil {
		*n = *v
	}
}

func mutateLeaf(n *tree, r *rand.Rand) string {
	switch c := n.leaf[0]; {
	case c == '"' && r.IntN(5) > 0:
		switch r.IntN(6) {
		case 0:
			n.leaf = quote(strings.Repeat("a", []int{63, 64, 253, 254, 300}[r.IntN(5)]))
		case 1:
			n.leaf = quote(strings.Trim(n.leaf, `"`) + texts[r.IntN(len(texts))])
		default:
			n.leaf = quote(texts[r.IntN(len(texts))])
		}
		return "text"
	case (c == '-' || c >= '0' && c <= '9') && r.IntN(5) > 0:
		n.leaf = edges[r.IntN(len(edges))]
		return "number"
	case c == 't' || c == 'f':
		if r.IntN(2) == 0 {
			n.leaf = map[bool]string{true: "false", false: "true"}[c == 't']
			return "flip"
		}
	}
	other(n, r)
	return "type of leaf"
}
