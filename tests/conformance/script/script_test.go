package script

import "testing"

func TestRoundTrip(t *testing.T) {
	outputs := []string{
		"", "\n", "\n\n", "a\n", "a", "a\n\n", "$ x\n", "> x\n>\n", "# x\n", "? 1\n", `\` + "\n", `\c`, `\c` + "\n", `\\c`,
		"#x\n$\n?\n", "a\n$ b", "\\ a\n\n",
	}
	for _, out := range outputs {
		for _, status := range []int{0, 128} {
			for _, next := range []Step{{Narration: "more"}, {Command: "true"}} {
				s := &Script{
					Directives: map[string]string{"world": "etcd"}, head: []string{"#! world: etcd"},
					Steps: []Step{{Narration: "first"}, {Command: "x <<E\n\ntext\nE", Output: []byte(out), Status: status}, next},
				}
				text := s.Format()
				back, err := Parse(text)
				if err != nil {
					t.Fatalf("%q: %v\n%s", out, err, text)
				}
				got := back.Steps[1]
				if string(got.Output) != out || got.Status != status || got.Command != s.Steps[1].Command || len(back.Steps) != 3 {
					t.Errorf("%q %d became %q %d %q\n%s", out, status, got.Output, got.Status, got.Command, text)
				}
				if again := back.Format(); string(again) != string(text) {
					t.Errorf("formatting is not idempotent:\n%s\n%s", text, again)
				}
			}
		}
	}
}

func TestInvalidScripts(t *testing.T) {
	for _, text := range []string{
		"", "$ x\n", "#! world: mars\n", "#! colour: red\n", "#! world: etcd\nloose\n", "#! world: etcd\n? 1\n",
		"#! world: etcd\n$ x\n? one\n",
	} {
		if _, err := Parse([]byte(text)); err == nil {
			t.Errorf("accepted: %q", text)
		}
	}
}
