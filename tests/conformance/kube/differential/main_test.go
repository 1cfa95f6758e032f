// Package differential sends the same generated requests to upstream's servers and to `etcdscope serve`, and
// reduces a sequence with different results to a few requests. See README.md.
package differential

import (
	"flag"
	"fmt"
	"log"
	"os"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"
)

var (
	program     = flag.String("etcdscope", "", "the program to test; without it, upstream is compared with itself")
	firstSeed   = flag.Uint64("seed", uint64(time.Now().UnixMilli()), "the seed of the first sequence, at least 1")
	requests    = flag.Int("requests", 3000, "how many requests to compare for etcd, and again for Kubernetes")
	timeLimit   = flag.Duration("time", 30*time.Minute, "when a test stops starting sequences")
	maxFindings = flag.Int("findings", 1, "how many failing sequences end a test")
	countsFile  = flag.String("counts", "", "the file that receives the counts of a passing run")
)

func TestMain(m *testing.M) {
	check(flag.Set("rapid.checks", "1")) // Each sequence is a subtest with a seed of its own.
	check(flag.Set("rapid.steps", "50"))
	check(flag.Set("rapid.shrinktime", "2m"))
	check(flag.Set("rapid.nofailfile", "true"))
	flag.Parse()
	if *firstSeed == 0 || *requests < 1 || *maxFindings < 1 {
		log.Fatal("-seed, -requests and -findings must be at least 1")
	}
	status := m.Run()
	if status == 0 && len(totals) == 0 {
		log.Fatal("nothing was compared; check -test.run")
	}
	if status == 0 && *countsFile != "" {
		check(os.WriteFile(*countsFile, []byte(totals.table()), 0o644))
	}
	os.Exit(status)
}

// quiet drops rapid's own report, with every drawn value. A finding has the requests instead.
type quiet struct{ *testing.T }

func (quiet) Logf(string, ...any) {}

func (q quiet) Errorf(format string, args ...any) {
	if text := fmt.Sprintf(format, args...); !strings.Contains(text, findingMarker) {
		q.Error(text) // a fault of the suite itself
	}
	q.Fail()
}

const findingMarker = "the results differ"

// nextSeed is shared by the tests, so that each has other sequences.
var nextSeed uint64

// explore runs generated sequences until `wanted` requests have been compared.
func explore(t *testing.T, area string, wanted int, generate func(*rapid.T, *sequence)) {
	start, compared, findings := time.Now(), 0, 0
	for compared < wanted && findings < *maxFindings && time.Since(start) < *timeLimit {
		nextSeed = max(nextSeed+1, *firstSeed)
		check(flag.Set("rapid.seed", fmt.Sprint(nextSeed)))
		t.Run(fmt.Sprintf("seed=%d", nextSeed), func(t *testing.T) {
			var first, shortest *sequence
			defer func() {
				compared += totals.add(area, first)
				if t.Failed() {
					findings++
				}
				if shortest != nil {
					t.Log(shortest.report())
				}
			}()
			rapid.Check(quiet{t}, func(t *rapid.T) {
				s := &sequence{}
				if first == nil {
					first = s
				}
				s.fail = func() {
					if shortest == nil || !s.serverFailed && len(s.requests) <= len(shortest.requests) {
						shortest = s
					}
					t.Fatal(findingMarker)
				}
				// Nothing can be reduced on a server that has crashed or hangs.
				if first.serverFailed {
					return
				}
				generate(t, s)
			})
		})
	}
	fmt.Printf("%s: %d requests, %.0f per second\n", t.Name(), compared, float64(compared)/time.Since(start).Seconds())
	if compared < wanted && findings == 0 {
		t.Errorf("the time ran out after %d of %d requests", compared, wanted)
	}
}

// repeat runs `step` any number of times. Shrinking removes the runs that a failure does not need.
func repeat(t *rapid.T, s *sequence, step func(*rapid.T)) {
	t.Repeat(map[string]func(*rapid.T){"request": func(t *rapid.T) {
		if !s.ended {
			step(t)
		}
	}})
}

// choose draws one of the values. Earlier ones are somewhat more likely, and shrinking prefers them.
func choose[T any](t *rapid.T, values ...T) T {
	return rapid.SampledFrom(values).Draw(t, "")
}

// oneIn is true once in n draws, where n is a power of two. It shrinks to false.
func oneIn(t *rapid.T, n int) bool {
	return n == 1 || rapid.Bool().Draw(t, "") && oneIn(t, n/2)
}

// sometimes draws one of the values once in n draws, and otherwise returns the zero value.
func sometimes[T any](t *rapid.T, n int, values ...T) (value T) {
	if oneIn(t, n) {
		value = choose(t, values...)
	}
	return value
}

// check panics with an error. In a request, [onBothSides] recovers it as the failure of that side.
func check(err error) {
	if err != nil {
		panic(err)
	}
}

// must is [check] for a function that also returns a value.
func must[T any](value T, err error) T {
	check(err)
	return value
}
