package differential

import (
	"regexp"
	"strings"
)

// listedDifference is a known difference, which the scorecard names.
type listedDifference struct {
	name, reason string
	request      string // a pattern for the request
	changes      string // a pattern for all added and removed lines of the diff together
}

var listedDifferences = []listedDifference{{
	name:    "MutatingAdmissionPolicyBinding",
	reason:  "not modelled: mutating admission policies. The response has a warning that says so",
	request: `^POST \S*/mutatingadmissionpolicybindings`,
	changes: `\+Warning: 299 - "not modelled here: .*\n`,
}, {
	name:    "FlowSchema",
	reason:  "not modelled: the controller that writes the Dangling condition. The requests after the create are not compared",
	request: `^POST \S*/flowschemas `,
	changes: `-@r2: PUT /registry/flowschemas/.*\n(-.*\n)*-.*"type": "Dangling",\n(-.*\n|\+\n)*`,
}}

var changedLine = regexp.MustCompile(`(?m)^[-+].*\n`)

// findListed returns the entry that explains the whole diff, if any. Nothing is listed for upstream against itself.
func findListed(request, diff string) *listedDifference {
	changes := strings.Join(changedLine.FindAllString(diff, -1), "")
	for _, listed := range listedDifferences {
		if *program != "" && must(regexp.MatchString(listed.request, request)) &&
			must(regexp.MatchString("^(?:"+listed.changes+")$", changes)) {
			return &listed
		}
	}
	return nil
}
