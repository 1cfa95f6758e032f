package mask

import (
	"strings"
	"testing"
)

func load(t *testing.T) *Rules {
	r, err := Load("../../golden/masks.json")
	if err != nil {
		t.Fatal(err)
	}
	return r
}

// Each rule lists examples that it must mask and examples that it must not change.
func TestEachRuleIsNoWiderThanNeeded(t *testing.T) {
	for _, r := range load(t).Rules {
		if len(r.Hides) == 0 || len(r.Keeps) == 0 || r.Why == "" {
			t.Errorf("%s: needs a reason and examples", r.Name)
		}
		if r.re.MatchString("") {
			t.Errorf("%s matches the empty string", r.Name)
		}
		for _, text := range r.Hides {
			got := (&Rules{}).Session("kube").apply(&r, text)
			if got == text {
				t.Errorf("%s leaves %q", r.Name, text)
			}
			if !r.Alike && !strings.Contains(got, "<"+r.Name+":1>") {
				t.Errorf("%s: %q became %q", r.Name, text, got)
			}
		}
		for _, text := range r.Keeps {
			if got := (&Rules{}).Session("kube").apply(&r, text); got != text {
				t.Errorf("%s changes %q to %q", r.Name, text, got)
			}
		}
	}
}

func TestEqualityIsPreserved(t *testing.T) {
	s := load(t).Session("kube")
	a := s.Apply("uid: 6f1b0a3c-0a64-4c4e-8a4f-7a3f5d0c1b2a\nuid: 00000000-0a64-4c4e-8a4f-7a3f5d0c1b2a\n")
	b := s.Apply("uid: 6f1b0a3c-0a64-4c4e-8a4f-7a3f5d0c1b2a\n")
	if a != "uid: <uid:1>\nuid: <uid:2>\n" || b != "uid: <uid:1>\n" {
		t.Errorf("%q %q", a, b)
	}
	if got := load(t).Session("etcd").Apply("\"revision\":7"); got != "\"revision\":7" {
		t.Errorf("revisions must not be masked in etcd scripts: %q", got)
	}
}

func TestDump(t *testing.T) {
	in := "x\n" +
		"00000000  6b 38 73 00 0a 0b 2a 24  36 66 31 62 30 61 33 63  |k8s...*$6f1b0a3c|\n" +
		"00000010  2d 30 61 36 34 2d 34 63  34 65 2d 38 61 34 66 2d  |-0a64-4c4e-8a4f-|\n" +
		"00000020  37 61 33 66 35 64 30 63  31 62 32 61 42 08 08 f0  |7a3f5d0c1b2aB...|\n" +
		"00000030  8d bb ca 06 10 00 7a 00                           |......z.|\n"
	want := "x\n" +
		"00000000  6b 38 73 00 0a 0b 2a 24  75 75 75 75 75 75 75 75  |k8s...*$uuuuuuuu|\n" +
		"00000010  2d 75 75 75 75 2d 75 75  75 75 2d 75 75 75 75 2d  |-uuuu-uuuu-uuuu-|\n" +
		"00000020  75 75 75 75 75 75 75 75  75 75 75 75 42 08 08 00  |uuuuuuuuuuuuB...|\n" +
		"00000030  00 00 00 00 10 00 7a 00                           |......z.|\n"
	if got := Dump(in); got != want {
		t.Errorf("\n%s", got)
	}
	cut := strings.Join(strings.SplitAfter(in, "\n")[:3], "")
	if got := Dump(cut); got != strings.Join(strings.SplitAfter(want, "\n")[:3], "") {
		t.Errorf("cut off:\n%s", got)
	}
	sealed := "00000000  6b 38 73 3a 65 6e 63 3a  61 65 73 63 62 63 3a 76  |k8s:enc:aescbc:v|\n" +
		"00000010  31 3a 6b 65 79 31 3a 41  42 43 44 45 46 47 48 49  |1:key1:ABCDEFGHI|\n"
	if got := Dump(sealed); !strings.HasSuffix(got, "31 3a 6b 65 79 31 3a ff  ff ff ff ff ff ff ff ff  |1:key1:.........|\n") {
		t.Errorf("\n%s", got)
	}
	for _, plain := range []string{"", "00000000\n", "00000000  61 0a                                             |a.|\n00000002\n"} {
		if got := Dump(plain); got != plain {
			t.Errorf("%q became %q", plain, got)
		}
	}
}
