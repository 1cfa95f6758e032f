package differential

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"strings"
	"testing"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/grpc/status"
	"pgregory.net/rapid"
)

func TestKubernetes(t *testing.T) {
	for _, name := range []string{"cache", "direct", "encrypted"} {
		t.Run(name, func(t *testing.T) {
			c := configuration{kube: true, watchCache: name != "direct", encrypted: name == "encrypted"}
			sides := startKube(t, c)
			explore(t, "Kubernetes", (*requests+2)/3, func(t *rapid.T, s *sequence) {
				k := &kubeSequence{sequence: s, sides: sides, family: choose(t, families...)}
				k.cached = c.watchCache && k.versions[0].kind != "Event"
				k.usesSubresources, k.editsDefinition = oneIn(t, 2), k.versions[0].kind == "Widget" && oneIn(t, 2)
				k.reset(t.Context())
				repeat(t, s, k.step)
				k.finishWatches()
			})
		})
	}
}

// kubeSequence sends requests for one resource. Its watch cache then has an event for each mapped revision, and can
// catch up without waiting for a progress notification.
type kubeSequence struct {
	*sequence
	family
	sides     [2]*kubeSide
	cached    bool
	sentinels [2][]byte // a stored value of the first object, which every watch selects
	watches   []*kubeWatch
	paged     request // the latest list that returned a continue token

	// Only some sequences do these, so that the others reach deep states without them.
	usesSubresources, editsDefinition bool
}

func (k *kubeSequence) sentinelKey() []byte { return []byte(k.key(namespaces[0], names[0])) }

// reset removes the objects and the history of earlier sequences.
func (k *kubeSequence) reset(parent context.Context) {
	k.prepare(func(ctx context.Context, side int) {
		s, r := k.sides[side], k.versions[0]
		for _, namespace := range namespaces {
			must(s.DeleteRange(ctx, &pb.DeleteRangeRequest{Key: []byte(k.key(namespace, names[0])), RangeEnd: []byte(k.key(namespace, "u"))}))
		}
		s.restoreDefinition(ctx)
		created := s.setUp(ctx, r.path(namespaces[0], ""), r.manifest(namespaces[0], names[0]))
		deleted := must(s.DeleteRange(ctx, &pb.DeleteRangeRequest{Key: k.sentinelKey(), PrevKv: true}))
		k.sentinels[side] = deleted.PrevKvs[0].Value
		s.begin(ctx, parent, deleted.Header.Revision)
		s.uid(uidPattern.FindString(created)) // @uid1 is that of a deleted object.
		k.catchUp(ctx, s)
		must(s.Compact(ctx, &pb.CompactionRequest{Revision: s.revisions[0], Physical: true}))
	})
}

// catchUp waits until the watch cache has the latest write. Upstream has one for each version of a custom resource.
func (k *kubeSequence) catchUp(ctx context.Context, s *kubeSide) {
	if !k.cached {
		return
	}
	for _, r := range k.versions {
		latest := map[string]string{"resourceVersion": fmt.Sprint("@r", len(s.revisions)-1)}
		if response, body := s.fetch(ctx, request{method: "GET", path: r.path(namespaces[0], "none"), query: latest}); response.StatusCode != http.StatusNotFound {
			panic(fmt.Errorf("%w: the watch cache is behind: %s", context.DeadlineExceeded, body))
		}
	}
}

func (k *kubeSequence) step(t *rapid.T) {
	g := &kubeGenerator{T: t, resource: choose(t, k.versions...), family: k.family, state: k.sides[upstream], cached: k.cached}
	nextPage := func() request { return g.nextPage(k.paged) }
	switch {
	case oneIn(t, 64):
		k.compact(g)
	case k.editsDefinition && oneIn(t, 8):
		k.editDefinition(definitionEdit(t))
	case oneIn(t, 32):
		k.request(g.vary(g.deleteCollection()))
	case oneIn(t, 16):
		k.startWatch(t.Context(), g.vary(g.watch()))
	case k.usesSubresources && g.subresources() != nil && oneIn(t, 4):
		k.request(g.vary(choose(t, g.subresources()...)()))
	default:
		k.request(g.vary(choose(t, g.create, g.update, g.apply, g.delete, g.list, g.mergePatch, nextPage, g.strategicPatch, g.jsonPatch, g.get, g.apply)()))
	}
}

func (k *kubeSequence) request(r request) {
	out := k.send(r.verb, r.String(), func(ctx context.Context, side int) result {
		response, body := k.sides[side].fetch(ctx, r)
		out := k.sides[side].describe(ctx, response, body)
		if out.writes != "" {
			k.catchUp(ctx, k.sides[side])
		}
		return out
	})
	if r.method == "GET" && strings.Contains(out.response, `"continue": "{`) {
		k.paged = r
	}
}

func (k *kubeSequence) compact(g *kubeGenerator) {
	k.finishWatches() // A watcher that is still catching up would race with the compaction.
	revision := g.pastRevision()
	k.requests = append(k.requests, "etcdctl compact "+revision)
	k.compare("the compaction", func(ctx context.Context, side int) result {
		compaction := &pb.CompactionRequest{Physical: true}
		must(fmt.Sscan(k.sides[side].resolve(revision), &compaction.Revision))
		_, err := k.sides[side].Compact(ctx, compaction)
		return result{status: status.Code(err).String()}
	})
}

// kubeWatch is an open watch.
type kubeWatch struct {
	stream
	request request
	events  [2]eventReader
}

const initialEventsEnd = `"k8s.io/initial-events-end"`

func (k *kubeSequence) startWatch(parent context.Context, r request) {
	w, future := &kubeWatch{stream: newStream(parent), request: r}, r.query["resourceVersion"] == futureRevision
	out := k.send(r.verb, r.String(), func(ctx context.Context, side int) (out result) {
		s := k.sides[side]
		w.within(ctx, func() {
			response := s.open(w, r, s.resolveWatchStart)
			w.events[side] = newEventReader(response)
			out = result{status: fmt.Sprint(response.StatusCode), response: headers(response)}
			if response.StatusCode != http.StatusOK {
				out.response += s.normalize(readBody(response))
			} else if r.hasInitialEvents() && (future || r.query["allowWatchBookmarks"] != "") {
				out.response += s.readEvents(w.events[side], initialEventsEnd)
			}
		})
		return out
	})
	if out.status == "200" && !future {
		k.watches = append(k.watches, w)
	}
}

// readEvents reads up to the event that contains `last`, or to the end. It skips the bookmarks that a timer sends.
func (k *kubeSide) readEvents(next eventReader, last string) (text string) {
	for {
		line, err := next()
		if err == io.EOF {
			return text + line + "end of the response"
		}
		check(err)
		if strings.HasPrefix(line, `{"type":"BOOKMARK"`) && !strings.Contains(line, initialEventsEnd) {
			continue
		}
		if text += k.normalize(line); strings.Contains(line, last) {
			return text
		}
	}
}

// finishWatches compares the events of each open watch. To find their end, it briefly replaces the first object.
func (k *kubeSequence) finishWatches() {
	if k.watches == nil {
		return
	}
	ends := onBothSides(k.sequence, func(ctx context.Context, side int) string {
		s := k.sides[side]
		put := must(s.Put(ctx, &pb.PutRequest{Key: k.sentinelKey(), Value: k.sentinels[side], PrevKv: true}))
		if old := put.PrevKv; old != nil {
			must(s.Put(ctx, &pb.PutRequest{Key: old.Key, Value: old.Value, Lease: old.Lease}))
		} else {
			must(s.DeleteRange(ctx, &pb.DeleteRangeRequest{Key: k.sentinelKey()}))
		}
		s.readWrites(ctx)
		k.catchUp(ctx, s)
		return fmt.Sprintf(`"resourceVersion":"%d"`, put.Header.Revision)
	})
	for _, w := range k.watches {
		k.compare(fmt.Sprint("the events of ", w.request), func(ctx context.Context, side int) (out result) {
			w.within(ctx, func() { out.response = k.sides[side].readEvents(w.events[side], ends[side]) })
			return out
		})
		w.cancel()
	}
	k.watches = nil
}
