// Package script reads and writes golden scripts: shell commands with their recorded output.
// tests/golden/README.md describes the format.
package script

import (
	"bytes"
	"fmt"
	"os"
	"strconv"
	"strings"
)

// Step is a command with its output, or a comment line.
type Step struct {
	Narration string // "# …" without the mark; if set, the rest is empty
	Command   string // its lines joined by newlines
	Output    []byte // stdout and stderr, merged
	Status    int
}

// Script is one recorded scenario.
type Script struct {
	Directives map[string]string
	head       []string // the directive lines as written
	Steps      []Step
}

var keys = map[string]string{
	"world": "", "members": "1", "nodes": "0", "controllers": "off", "leader-elect": "off",
	"apiserver-flags": "", "etcd-flags": "", "encryption-config": "", "certificates": "off",
}

// Get returns the value of a directive, or its default.
func (s *Script) Get(key string) string {
	if v, ok := s.Directives[key]; ok {
		return v
	}
	return keys[key]
}

// Load reads a file.
func Load(path string) (*Script, error) {
	b, err := os.ReadFile(path)
	if err != nil {
		return nil, err
	}
	s, err := Parse(b)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	return s, nil
}

// Parse reads a script.
func Parse(text []byte) (*Script, error) {
	s := &Script{Directives: map[string]string{}}
	lines := strings.Split(strings.TrimSuffix(string(text), "\n"), "\n")
	i, last := 0, ""
	for ; i < len(lines); i++ {
		line := lines[i]
		if rest, ok := strings.CutPrefix(line, "#!>"); ok && last != "" {
			s.Directives[last] += strings.TrimPrefix(rest, " ") + "\n"
		} else if rest, ok := strings.CutPrefix(line, "#!"); ok {
			key, value, ok := strings.Cut(rest, ":")
			last = strings.TrimSpace(key)
			if _, known := keys[last]; !ok || !known {
				return nil, fmt.Errorf("line %d: not a directive: %s", i+1, line)
			}
			s.Directives[last] = strings.TrimSpace(value)
		} else {
			break
		}
		s.head = append(s.head, line)
	}
	if w := s.Get("world"); w != "etcd" && w != "kube" {
		return nil, fmt.Errorf("world is %q, not etcd or kube", w)
	}
	var out []string
	open := false
	closeStep := func(beforeNarration bool) {
		if open {
			if beforeNarration && len(out) > 0 && out[len(out)-1] == "" {
				out = out[:len(out)-1]
			}
			s.Steps[len(s.Steps)-1].Output = join(out)
		}
		out, open = nil, false
	}
	for ; i < len(lines); i++ {
		line := lines[i]
		switch {
		case strings.HasPrefix(line, "# "):
			closeStep(true)
			s.Steps = append(s.Steps, Step{Narration: line[2:]})
		case strings.HasPrefix(line, "$ "):
			closeStep(false)
			cmd := line[2:]
			for i+1 < len(lines) && (strings.HasPrefix(lines[i+1], "> ") || lines[i+1] == ">") {
				i++
				cmd += "\n" + strings.TrimPrefix(strings.TrimPrefix(lines[i], ">"), " ")
			}
			s.Steps = append(s.Steps, Step{Command: cmd})
			open = true
		case strings.HasPrefix(line, "? "):
			n, err := strconv.Atoi(line[2:])
			if err != nil || !open {
				return nil, fmt.Errorf("line %d: a status belongs under a command's output: %s", i+1, line)
			}
			s.Steps[len(s.Steps)-1].Status = n
			closeStep(false)
		case open:
			out = append(out, line)
		case line == "":
		default:
			return nil, fmt.Errorf("line %d: output without a command: %s", i+1, line)
		}
	}
	closeStep(false)
	return s, nil
}

// join puts output lines together; a last line "\c" means that the output did not end with a newline.
func join(lines []string) []byte {
	var b bytes.Buffer
	for i, l := range lines {
		if l == `\c` && i == len(lines)-1 {
			return bytes.TrimSuffix(b.Bytes(), []byte("\n"))
		}
		b.WriteString(strings.TrimPrefix(l, `\`))
		b.WriteByte('\n')
	}
	return b.Bytes()
}

func escaped(line string) bool {
	for _, p := range []string{"$ ", "> ", "# ", "? ", `\`} {
		if strings.HasPrefix(line, p) {
			return true
		}
	}
	return line == ">"
}

// Format writes a script; Parse reads it back unchanged.
func (s *Script) Format() []byte {
	var b bytes.Buffer
	for _, l := range s.head {
		b.WriteString(l + "\n")
	}
	for i, st := range s.Steps {
		if st.Command == "" {
			if i == 0 || s.Steps[i-1].Command != "" {
				b.WriteByte('\n')
			}
			b.WriteString("# " + st.Narration + "\n")
			continue
		}
		for j, l := range strings.Split(st.Command, "\n") {
			b.WriteString(map[bool]string{true: "$ ", false: "> "}[j == 0] + l + "\n")
		}
		if len(st.Output) > 0 {
			for _, l := range strings.Split(strings.TrimSuffix(string(st.Output), "\n"), "\n") {
				if escaped(l) {
					b.WriteByte('\\')
				}
				b.WriteString(l + "\n")
			}
			if !bytes.HasSuffix(st.Output, []byte("\n")) {
				b.WriteString("\\c\n")
			}
		}
		if st.Status != 0 {
			fmt.Fprintf(&b, "? %d\n", st.Status)
		}
	}
	return b.Bytes()
}
