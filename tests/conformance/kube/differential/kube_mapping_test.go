package differential

import (
	"bytes"
	"cmp"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"
)

// futureRevision is never reached.
const futureRevision = "999999999"

// mapping translates between one side's values and placeholders that are equal on both sides:
//
//	@r0, @r1, …   the revisions that the sequence created, in order; @old is any earlier one
//	@uid1, …      UIDs, in order of appearance
//	@continue     the latest continue token
//	@now, @now+1h times that the server chose
//
// An API server also renews its leases, so a list can be at a revision between @r1 and @r2. That counts as @r1,
// whose objects it has. The resourceVersion of an object must be exact.
type mapping struct {
	revisions []int64
	uids      []string
	token     string
}

var (
	placeholder    = regexp.MustCompile(`@(r|uid|continue)(\d*)`)
	uidPattern     = regexp.MustCompile(`()([0-9a-f]{8}-[0-9a-f]{4}-4[0-9a-f]{3}-[89ab][0-9a-f]{3}-[0-9a-f]{12})`)
	timePattern    = regexp.MustCompile(`()(2\d{3}-\d\d-\d\dT\d\d:\d\d:\d\dZ)`)
	tokenPattern   = regexp.MustCompile(`("continue":")([\w-]+)`)
	objectRevision = regexp.MustCompile(`("uid":"[^"]*","resourceVersion":")(\d+)`)
	customRevision = regexp.MustCompile(`("namespace":"[^"]*",(?:"ownerReferences":[^\]]*\],)?"resourceVersion":")(\d+)`)
	otherRevision  = regexp.MustCompile(`(resourceVersion\\*":\\*"|resourceVersion:|rv:|ResourceVersion in [a-z ]+(?:\(|: )|current: |old resource version: |modRevision=)(\d+)`)
	oldestRevision = regexp.MustCompile(`(too old resource version: \d+ \()(\d+)`)
	// Upstream collects the conflicts of an apply from a map. Its message has them sorted.
	conflictCauses = regexp.MustCompile(`("causes":\[\{)("reason":"FieldManagerConflict".*"field":"(?:[^"\\]|\\.)*")`)
	// Without a watch cache, upstream draws this delay from 1 to 3.
	watchRetryDelay = regexp.MustCompile(`^(\{"type":"ERROR".*"retryAfterSeconds":)([123])`)
)

// replace substitutes the second group of each match, and keeps the first.
func replace(text string, pattern *regexp.Regexp, f func(string) string) string {
	return pattern.ReplaceAllStringFunc(text, func(match string) string {
		groups := pattern.FindStringSubmatch(match)
		return groups[1] + f(groups[2])
	})
}

// resolve replaces placeholders by this side's values.
func (m *mapping) resolve(text string) string {
	return placeholder.ReplaceAllStringFunc(text, func(match string) string {
		groups := placeholder.FindStringSubmatch(match)
		switch n, _ := strconv.Atoi(groups[2]); groups[1] {
		case "r":
			return fmt.Sprint(m.revisions[n])
		case "uid":
			return m.uids[n-1]
		}
		return m.token
	})
}

// resolveWatchStart is [mapping.resolve] with the last revision that counts as @rN. The next one then is @rN+1 on
// both sides, so they agree on whether it has been compacted.
func (m *mapping) resolveWatchStart(text string) string {
	var n int
	if _, err := fmt.Sscanf(text, "@r%d", &n); err == nil && n+1 < len(m.revisions) {
		return fmt.Sprint(m.revisions[n+1] - 1)
	}
	return m.resolve(text)
}

func (m *mapping) revision(text string, exact bool) string {
	n, found := slices.BinarySearch(m.revisions, must(strconv.ParseInt(text, 10, 64)))
	switch {
	case text == "0" || text == "1" || text == futureRevision:
		return text
	case found:
		return fmt.Sprint("@r", n)
	case n == 0:
		return "@old"
	case exact:
		return fmt.Sprint("after @r", n-1)
	}
	return fmt.Sprint("@r", n-1)
}

func (m *mapping) uid(uid string) string {
	if !slices.Contains(m.uids, uid) {
		m.uids = append(m.uids, uid)
	}
	return fmt.Sprint("@uid", slices.Index(m.uids, uid)+1)
}

// normalize replaces this side's values in compact JSON by placeholders, and indents it. Fields keep their order.
func (m *mapping) normalize(text string) string {
	text = replace(sortManagedFields(text), tokenPattern, func(token string) string {
		m.token = token
		return strings.ReplaceAll(string(must(base64.RawURLEncoding.DecodeString(token))), `"`, "")
	})
	for _, pattern := range []*regexp.Regexp{objectRevision, customRevision, oldestRevision, otherRevision} {
		exact := pattern == objectRevision || pattern == customRevision
		text = replace(text, pattern, func(revision string) string { return m.revision(revision, exact) })
	}
	text = replace(text, uidPattern, m.uid)
	text = replace(text, timePattern, relativeTime)
	text = replace(text, watchRetryDelay, func(string) string { return "1" })
	text = replace(text, conflictCauses, func(causes string) string {
		return strings.Join(slices.Sorted(strings.SplitSeq(causes, "},{")), "},{")
	})
	var indented bytes.Buffer
	if json.Indent(&indented, []byte(text), "", " ") != nil {
		return text
	}
	return indented.String()
}

var started = time.Now()

// relativeTime masks a time during this run, and rounds a later one to hours, which tells the grace periods apart.
func relativeTime(text string) string {
	at := must(time.Parse(time.RFC3339, text))
	switch hours := time.Until(at).Round(time.Hour).Hours(); {
	case hours > 0:
		return fmt.Sprintf("@now+%.0fh", hours)
	case at.After(started.Add(-time.Minute)):
		return "@now"
	}
	return text
}

// sortManagedFields orders the entries without regard to their times, because the sides' seconds need not start
// together. A list that is not in the server's order (operation, time, manager, …) stays as it is.
func sortManagedFields(text string) string {
	const field = `"managedFields":`
	parts := strings.Split(text, field)
	for i, part := range parts[1:] {
		var raw []json.RawMessage
		decoder := json.NewDecoder(strings.NewReader(part))
		check(decoder.Decode(&raw))
		var keys, entries []string
		for _, entry := range raw {
			var e struct{ Operation, Time, Manager, APIVersion, Subresource string }
			check(json.Unmarshal(entry, &e))
			keys, entries = append(keys, fmt.Sprintln(e.Operation, e.Time, e.Manager, e.APIVersion, e.Subresource)), append(entries, replace(string(entry), timePattern, relativeTime))
		}
		if slices.IsSorted(keys) {
			slices.SortFunc(entries, cmp.Compare)
		}
		parts[i+1] = "[" + strings.Join(entries, ",") + "]" + part[decoder.InputOffset():]
	}
	return strings.Join(parts, field)
}
