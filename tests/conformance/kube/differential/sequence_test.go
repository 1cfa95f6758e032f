package differential

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync"
	"time"

	"github.com/pmezard/go-difflib/difflib"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
)

// The indices of the two sides.
const (
	upstream = 0
	subject  = 1
)

const requestTimeout = 20 * time.Second

// result is what a request did on one side, in a form that is equal on both.
type result struct {
	status   string // an HTTP status or a gRPC code
	response string
	writes   string // the revisions that it created, with their keys and values
	// Whether the only write would not have happened within the same second as the one before it.
	dependsOnClock bool
}

func (r result) lines() []string {
	return difflib.SplitLines(r.status + "\n" + r.response + "\n" + r.writes)
}

// sequence compares requests that start from an empty state.
type sequence struct {
	requests     []string
	counted      []count
	finding      string
	serverFailed bool
	ended        bool   // The sides may have different states, so nothing more is sent.
	fail         func() // Does not return.
}

// onBothSides runs f for both sides at once. A timeout of upstream ends the sequence; any other error is a finding.
func onBothSides[T any](s *sequence, f func(ctx context.Context, side int) T) (values [2]T) {
	if s.ended {
		return values
	}
	ctx, cancel := context.WithTimeout(context.Background(), requestTimeout)
	defer cancel()
	var failures [2]any
	var group sync.WaitGroup
	for side := range values {
		group.Go(func() {
			defer func() { failures[side] = recover() }()
			values[side] = f(ctx, side)
		})
	}
	group.Wait()
	s.serverFailed = failures[upstream] != nil || failures[subject] != nil
	err, _ := failures[upstream].(error)
	switch {
	case errors.Is(err, context.DeadlineExceeded) || status.Code(err) == codes.DeadlineExceeded:
		fmt.Println("upstream timed out after", s.requests[max(0, len(s.requests)-1):])
		s.abandon("upstream timed out")
	case failures[upstream] != nil:
		s.found(fmt.Sprint("upstream failed: ", failures[upstream]))
	case failures[subject] != nil:
		s.found(fmt.Sprint("the tested server failed: ", failures[subject]))
	}
	return values
}

// prepare runs a step whose result is not compared.
func (s *sequence) prepare(f func(ctx context.Context, side int)) {
	onBothSides(s, func(ctx context.Context, side int) any { f(ctx, side); return nil })
}

// send compares and counts a request, and returns upstream's result.
func (s *sequence) send(verb, request string, f func(ctx context.Context, side int) result) result {
	s.requests = append(s.requests, request)
	r := s.compare(request, f)
	if !s.ended {
		s.counted = append(s.counted, count{"requests", verb, r.status})
	}
	return r
}

// compare fails the sequence if f has different results, unless the difference is listed.
func (s *sequence) compare(request string, f func(ctx context.Context, side int) result) result {
	results := onBothSides(s, f)
	a, b := results[upstream], results[subject]
	if s.ended || a.status == b.status && a.response == b.response && a.writes == b.writes {
		return a
	}
	if reason := decidedByChance(request, a, b); reason != "" {
		s.abandon(reason)
		return a
	}
	diff := must(difflib.GetUnifiedDiffString(difflib.UnifiedDiff{A: a.lines(), B: b.lines(), Context: 2}))
	listed := findListed(request, diff)
	if listed == nil {
		s.found(fmt.Sprintf("upstream (-) and the tested server (+) differ in %s\n%s", request, diff))
	}
	s.counted = append(s.counted, count{"listed", listed.name, listed.reason})
	s.ended = a.writes != b.writes
	return a
}

func (s *sequence) abandon(reason string) {
	s.counted = append(s.counted, count{"not counted", "", reason})
	s.ended = true
}

func (s *sequence) found(finding string) {
	s.finding = finding
	s.fail()
}

func (s *sequence) report() string {
	return fmt.Sprintf("%d requests:\n%s\n\n%s", len(s.requests), strings.Join(s.requests, "\n"), s.finding)
}
