package mask

import (
	"encoding/hex"
	"fmt"
	"regexp"
	"strings"
)

var dumpLine = regexp.MustCompile(`^\t?([0-9a-f]{8})  ((?:[0-9a-f]{2} ){1,8}) ?((?:[0-9a-f]{2} ){0,8}) *\|.{1,16}\|$`)

// Dump finds the dumps of `hexdump -C`, also indented by a tab (consecutive lines whose offsets follow each other), masks the
// bytes that vary between runs, and formats them again. Lengths are preserved. It masks:
//
//   - a uid: after the bytes 2a 24 (field 5 of ObjectMeta, 36 bytes) or 22 24 (uid in a reference), every hexadecimal digit
//     of the next 36 bytes becomes "u", and the digits of a resourceVersion (32 and its length) after it become "0";
//   - seconds of a protobuf Timestamp: in 08 08 v v v v w 10 00, also cut off by the end of the dump, the bytes v and w
//     become 00;
//   - an RFC 3339 time in seconds, as ASCII: its digits become "0";
//   - what follows k8s:enc:PROVIDER:v1:KEY: becomes ff.
func Dump(text string) string {
	lines := strings.SplitAfter(text, "\n")
	var b strings.Builder
	for i := 0; i < len(lines); {
		var data []byte
		j, start := i, 0
		for ; j < len(lines); j++ {
			m := dumpLine.FindStringSubmatch(strings.TrimSuffix(lines[j], "\n"))
			if m == nil {
				break
			}
			var off int
			fmt.Sscanf(m[1], "%x", &off)
			if j == i {
				start = off
			}
			if off != start+len(data) || (j > i && len(data)%16 != 0) {
				break
			}
			row, err := hex.DecodeString(strings.ReplaceAll(m[2]+m[3], " ", ""))
			if err != nil {
				break
			}
			data = append(data, row...)
		}
		if len(data) == 0 {
			b.WriteString(lines[i])
			i++
			continue
		}
		hide(data)
		for at := 0; at < len(data); at += 16 {
			if strings.HasPrefix(lines[i], "\t") {
				b.WriteByte('\t')
			}
			b.WriteString(row(start+at, data[at:min(at+16, len(data))]))
		}
		i = j
	}
	return b.String()
}

func row(off int, data []byte) string {
	var h, a strings.Builder
	for i := range 16 {
		if i == 8 {
			h.WriteByte(' ')
		}
		if i >= len(data) {
			h.WriteString("   ")
			continue
		}
		fmt.Fprintf(&h, "%02x ", data[i])
		if data[i] >= 0x20 && data[i] < 0x7f {
			a.WriteByte(data[i])
		} else {
			a.WriteByte('.')
		}
	}
	return fmt.Sprintf("%08x  %s |%s|\n", off, h.String(), a.String())
}

var sealed = regexp.MustCompile(`k8s:enc:[a-z0-9]+:v[12]:[^:]{1,32}:`)
var rfc3339 = regexp.MustCompile(`[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\.[0-9]+)?Z`)

func hide(d []byte) {
	if m := sealed.FindIndex(d); m != nil {
		for i := m[1]; i < len(d); i++ {
			d[i] = 0xff
		}
		d = d[:m[1]]
	}
	for i := 0; i+2 < len(d); i++ {
		if (d[i] == 0x2a || d[i] == 0x22) && d[i+1] == 0x24 && uidLike(d[i+2:]) {
			for j := i + 2; j < min(i+38, len(d)); j++ {
				if d[j] != '-' {
					d[j] = 'u'
				}
			}
			if v := i + 38; v+1 < len(d) && d[v] == 0x32 && d[v+1] < 20 {
				for j := v + 2; j < min(v+2+int(d[v+1]), len(d)); j++ {
					if d[j] >= '0' && d[j] <= '9' {
						d[j] = '0'
					}
				}
			}
		}
		if d[i] == 8 && d[i+1] == 8 && stampLike(d[i+2:]) {
			for j := i + 2; j < min(i+7, len(d)); j++ {
				d[j] = 0
			}
		}
	}
	for _, m := range rfc3339.FindAllIndex(d, -1) {
		for i := m[0]; i < m[1]; i++ {
			if d[i] >= '0' && d[i] <= '9' {
				d[i] = '0'
			}
		}
	}
}

func uidLike(d []byte) bool {
	for i, c := range d[:min(36, len(d))] {
		dash := i == 8 || i == 13 || i == 18 || i == 23
		digit := c >= '0' && c <= '9' || c >= 'a' && c <= 'f'
		if dash != (c == '-') || !dash && !digit {
			return false
		}
	}
	return true
}

func stampLike(d []byte) bool {
	for i, c := range d[:min(7, len(d))] {
		switch {
		case i < 4 && c < 0x80, i == 4 && c >= 0x80, i == 5 && c != 0x10, i == 6 && c != 0:
			return false
		}
	}
	return true
}
