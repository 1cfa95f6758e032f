package differential

import (
	"regexp"
	"slices"
	"strings"
)

var (
	mappedRevision  = regexp.MustCompile(`@r\d+`)
	droppedOnRead   = regexp.MustCompile(`"(labels|annotations|finalizers)":(\{\}|\[\]|null)|"(status|deletionTimestamp)":null`)
	deleteNamespace = regexp.MustCompile(`^DELETE /api/v1/namespaces/[^/ ]+ `)
	entryTime       = regexp.MustCompile(`\s*"time": ?"(@now)?",`)
	finalizers      = regexp.MustCompile(`("finalizers": \[)([^\]]*)`)
)

// decidedByChance returns why two upstream servers can have these different results too, or else an empty string.
// Their states then differ, so no mask could continue the sequence.
func decidedByChance(request string, a, b result) string {
	sorted := func(r result) string {
		return replace(r.response+r.writes, finalizers, func(list string) string {
			return strings.Join(slices.Sorted(strings.FieldsSeq(strings.ReplaceAll(list, ",", ""))), ",")
		})
	}
	unversioned := func(r result) string {
		return mappedRevision.ReplaceAllString(sorted(result{response: r.response}), "")
	}
	// The response has the time that the write has added or removed.
	untimed := func(r result) string { return entryTime.ReplaceAllString(unversioned(r), "") }
	switch {
	case a.status != b.status || untimed(a) != untimed(b):
		return ""
	case a.dependsOnClock && b.writes == "" || b.dependsOnClock && a.writes == "":
		return "a write of only the times in managedFields depends on when a second begins"
	case deleteNamespace.MatchString(request) && sorted(a) == sorted(b):
		return "upstream takes the order of a deleted Namespace's finalizers from a map"
	}
	return ""
}

// dependsOnClock reports whether a write changed only times in managedFields, where upstream does not detect that:
// if the entries changed places, or if an applied custom resource has empty fields that a read drops.
// An entry also moves when it gains a time, or loses it in an update of a Scale.
func dependsOnClock(before, after storedObject) bool {
	sorted := func(o storedObject) string {
		_, object, _ := strings.Cut(o.text, "\n") // The first line has the size.
		return entryTime.ReplaceAllString(object, "")
	}
	inOrder := func(o storedObject) string { return entryTime.ReplaceAllString(o.withoutTimes, "") }
	return sorted(after) == sorted(before) && inOrder(after) != inOrder(before) ||
		after.text == before.text && droppedOnRead.MatchString(after.withoutTimes)
}
