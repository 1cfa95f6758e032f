// Package mask replaces values that vary between runs of a script, while preserving which values are equal.
//
// The rules are in tests/golden/masks.json, shared with the Rust replay. Each is a regular expression in the
// syntax common to Go's regexp and Rust's regex. If it has a group, only the group is masked. A masked value
// becomes <name:N>, where N numbers the distinct values from 1, or just <name> if "alike" is set. Dump
// handles hex dumps.
package mask

import (
	"encoding/json"
	"fmt"
	"os"
	"regexp"
	"strings"
)

// Rule is one entry of masks.json.
type Rule struct {
	Name    string   `json:"name"`
	Why     string   `json:"why"`
	World   string   `json:"world"` // etcd, kube or both
	Alike   bool     `json:"alike"` // do not number the values, because their equality also varies
	Pattern string   `json:"pattern"`
	Hides   []string `json:"hides"` // examples that must be masked
	Keeps   []string `json:"keeps"` // examples that must not change
	re      *regexp.Regexp
}

// Rules is the whole file.
type Rules struct {
	Rules []Rule `json:"rules"`
}

// Load reads masks.json.
func Load(path string) (*Rules, error) {
	b, err := os.ReadFile(path)
	if err != nil {
		return nil, err
	}
	r := &Rules{}
	if err := json.Unmarshal(b, r); err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	for i := range r.Rules {
		if r.Rules[i].re, err = regexp.Compile("(?m)" + r.Rules[i].Pattern); err != nil {
			return nil, fmt.Errorf("%s: %s: %w", path, r.Rules[i].Name, err)
		}
	}
	return r, nil
}

// Session masks the outputs of one script, in order.
type Session struct {
	rules *Rules
	world string
	seen  map[string]map[string]int
}

// Session starts masking a new script.
func (r *Rules) Session(world string) *Session {
	return &Session{rules: r, world: world, seen: map[string]map[string]int{}}
}

func (s *Session) number(name, value string) string {
	m := s.seen[name]
	if m == nil {
		m = map[string]int{}
		s.seen[name] = m
	}
	if m[value] == 0 {
		m[value] = len(m) + 1
	}
	return fmt.Sprintf("<%s:%d>", name, m[value])
}

// Apply masks the output of the next command.
func (s *Session) Apply(text string) string {
	text = Dump(text)
	for _, r := range s.rules.Rules {
		if r.World == "both" || r.World == s.world {
			text = s.apply(&r, text)
		}
	}
	return text
}

func (s *Session) apply(r *Rule, text string) string {
	var b strings.Builder
	at := 0
	for _, m := range r.re.FindAllStringSubmatchIndex(text, -1) {
		from, to := m[0], m[1]
		if len(m) > 2 && m[2] >= 0 {
			from, to = m[2], m[3]
		}
		b.WriteString(text[at:from])
		if r.Alike {
			b.WriteString("<" + r.Name + ">")
		} else {
			b.WriteString(s.number(r.Name, text[from:to]))
		}
		at = to
	}
	return b.String() + text[at:]
}
