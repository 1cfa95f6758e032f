package main

import (
	"bytes"
	"encoding/json"
	"strings"
)

// tree is a JSON value that preserves field order, duplicate fields and number literals.
type tree struct {
	fields []field // an object
	items  []*tree // an array
	leaf   string  // raw text of anything else
	kind   byte    // 'o', 'a' or 'l'
}

type field struct {
	name  string
	value *tree
}

func parseTree(text string) (*tree, error) {
	d := json.NewDecoder(strings.NewReader(text))
	d.UseNumber()
	return readTree(d)
}

func readTree(d *json.Decoder) (*tree, error) {
	t, err := d.Token()
	if err != nil {
		return nil, err
	}
	switch v := t.(type) {
	case json.Delim:
		n := &tree{kind: 'a'}
		if v == '{' {
			n.kind = 'o'
		}
		for d.More() {
			name := ""
			if n.kind == 'o' {
				k, err := d.Token()
				if err != nil {
					return nil, err
				}
				name = k.(string)
			}
			c, err := readTree(d)
			if err != nil {
				return nil, err
			}
			if n.kind == 'o' {
				n.fields = append(n.fields, field{name, c})
			} else {
				n.items = append(n.items, c)
			}
		}
		_, err = d.Token()
		return n, err
	case json.Number:
		return &tree{kind: 'l', leaf: v.String()}, nil
	default:
		b, err := marshal(v)
		return &tree{kind: 'l', leaf: string(b)}, err
	}
}

func (t *tree) write(b *bytes.Buffer) {
	switch t.kind {
	case 'o':
		b.WriteByte('{')
		for i, f := range t.fields {
			if i > 0 {
				b.WriteByte(',')
			}
			b.WriteString(quote(f.name) + ":")
			f.value.write(b)
		}
		b.WriteByte('}')
	case 'a':
		b.WriteByte('[')
		for i, c := range t.items {
			if i > 0 {
				b.WriteByte(',')
			}
			c.write(b)
		}
		b.WriteByte(']')
	default:
		b.WriteString(t.leaf)
	}
}

func quote(s string) string {
	b, err := marshal(s)
	if err != nil {
		return `""`
	}
	return string(b)
}

func (t *tree) String() string {
	var b bytes.Buffer
	t.write(&b)
	return b.String()
}

func (t *tree) clone() *tree {
	n := &tree{kind: t.kind, leaf: t.leaf}
	for _, f := range t.fields {
		n.fields = append(n.fields, field{f.name, f.value.clone()})
	}
	for _, c := range t.items {
		n.items = append(n.items, c.clone())
	}
	return n
}

// nodes lists the tree's nodes in depth-first order.
func (t *tree) nodes() []*tree {
	out := []*tree{t}
	for _, f := range t.fields {
		out = append(out, f.value.nodes()...)
	}
	for _, c := range t.items {
		out = append(out, c.nodes()...)
	}
	return out
}
