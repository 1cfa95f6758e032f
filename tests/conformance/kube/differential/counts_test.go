package differential

import (
	"fmt"
	"maps"
	"slices"
)

// count names something that the scorecard counts.
type count struct {
	kind   string // "requests", "listed" or "not counted"
	name   string // a verb, or a listed difference
	detail string // a status, or a reason
}

// counts maps the first columns of a row to its number.
type counts map[string]int

var totals = counts{}

// add counts a sequence, and returns the number of its compared requests.
func (c counts) add(area string, s *sequence) (requests int) {
	for _, n := range s.counted {
		c[fmt.Sprintf("%s\t%s\t%s\t%s", area, n.kind, n.name, n.detail)]++
		if n.kind == "requests" {
			requests++
		}
	}
	return requests
}

// table formats the counts as tests/golden/suites/differential.tsv.
func (c counts) table() string {
	text := fmt.Sprintf("# seeds %d to %d\n", *firstSeed, nextSeed)
	for _, row := range slices.Sorted(maps.Keys(c)) {
		text += fmt.Sprintf("%s\t%d\n", row, c[row])
	}
	return text
}
