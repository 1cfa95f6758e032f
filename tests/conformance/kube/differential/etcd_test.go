package differential

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
	"pgregory.net/rapid"
)

func TestEtcd(t *testing.T) {
	sides := [2]*servers{startServers(t, upstream, configuration{}), startServers(t, subject, configuration{})}
	explore(t, "etcd", *requests, func(t *rapid.T, s *sequence) {
		e := &etcdSequence{sequence: s, sides: sides}
		e.reset()
		repeat(t, s, e.step)
		e.finishWatches()
	})
}

// etcdSequence starts both sides at the same revision and chooses the lease IDs, so neither needs a mapping.
type etcdSequence struct {
	*sequence
	sides    [2]*servers
	revision int64
	watches  []*etcdWatch
	// The revisions that can have both a deletion and a put of one key. Compacting at one ends upstream's process.
	uncompactable []int64
}

var fromFirstKey = []byte{0}

func (s *servers) advance(ctx context.Context) int64 {
	return must(s.Put(ctx, &pb.PutRequest{Key: []byte("padding")})).Header.Revision
}

// reset removes all leases, keys and history.
func (e *etcdSequence) reset() {
	revisions := onBothSides(e.sequence, func(ctx context.Context, side int) int64 {
		s := e.sides[side]
		for _, lease := range must(s.LeaseLeases(ctx, &pb.LeaseLeasesRequest{})).Leases {
			must(s.LeaseRevoke(ctx, &pb.LeaseRevokeRequest{ID: lease.ID}))
		}
		return must(s.DeleteRange(ctx, &pb.DeleteRangeRequest{Key: fromFirstKey, RangeEnd: fromFirstKey})).Header.Revision
	})
	// From 20 on, a generated revision in the past is positive, as it is later in a run.
	e.revision = max(revisions[upstream], revisions[subject], 20) + 2
	e.prepare(func(ctx context.Context, side int) {
		s := e.sides[side]
		for s.advance(ctx) < e.revision-1 {
		}
		must(s.DeleteRange(ctx, &pb.DeleteRangeRequest{Key: fromFirstKey, RangeEnd: fromFirstKey}))
		must(s.Compact(ctx, &pb.CompactionRequest{Revision: e.revision, Physical: true}))
	})
}

func (e *etcdSequence) step(t *rapid.T) {
	g := etcdGenerator{T: t, current: e.revision}
	switch verb := choose(t, "put", "txn", "range", "put", "txn", "range", "lease", "put", "delete", "watch", "lease", "history"); {
	case verb == "put":
		call(e, verb, (*servers).Put, g.put())
	case verb == "txn":
		g.deletes = !oneIn(t, 4)
		txn := g.txn(2)
		call(e, verb, (*servers).Txn, txn)
		if e.revision > g.current && deletesToTheEnd(txn) {
			e.uncompactable = append(e.uncompactable, e.revision)
		}
	case verb == "range" && oneIn(t, 4):
		call(e, "range stream", rangeChunks, g.rangeRequest())
	case verb == "range":
		call(e, verb, (*servers).Range, g.rangeRequest())
	case verb == "delete":
		call(e, verb, (*servers).DeleteRange, g.deleteRange())
	case verb == "watch":
		e.startWatch(t.Context(), g.watch())
	case verb == "lease":
		e.leaseStep(g)
	case oneIn(t, 2):
		// A watcher that is still catching up would race with the compaction.
		e.finishWatches()
		if revision := (etcdGenerator{T: t, current: e.revision}).revision(1); !slices.Contains(e.uncompactable, revision) {
			call(e, "compact", (*servers).Compact, &pb.CompactionRequest{Revision: revision, Physical: true})
		}
	default:
		call(e, "hash", (*servers).HashKV, &pb.HashKVRequest{Revision: max(0, g.revision(2))})
	}
}

// deletesToTheEnd reports whether a transaction has an open-ended delete, which etcd does not check for overlaps with puts.
func deletesToTheEnd(txn *pb.TxnRequest) bool {
	return slices.ContainsFunc(slices.Concat(txn.GetSuccess(), txn.GetFailure()), func(op *pb.RequestOp) bool {
		return bytes.Equal(op.GetRequestDeleteRange().GetRangeEnd(), fromFirstKey) || deletesToTheEnd(op.GetRequestTxn())
	})
}

func (e *etcdSequence) leaseStep(g etcdGenerator) {
	switch verb := "lease " + choose(g.T, "grant", "timetolive", "grant", "revoke", "keep-alive", "list"); verb {
	case "lease grant":
		call(e, verb, (*servers).LeaseGrant, &pb.LeaseGrantRequest{ID: g.lease(), TTL: choose[int64](g.T, 3600, 7200, 9e9, 9e9+1)})
	case "lease timetolive":
		call(e, verb, (*servers).LeaseTimeToLive, &pb.LeaseTimeToLiveRequest{ID: g.lease(), Keys: !oneIn(g.T, 4)})
	case "lease revoke":
		call(e, verb, (*servers).LeaseRevoke, &pb.LeaseRevokeRequest{ID: g.lease()})
	case "lease keep-alive":
		call(e, verb, keepAliveOnce, &pb.LeaseKeepAliveRequest{ID: g.lease()})
	case "lease list":
		call(e, verb, (*servers).LeaseLeases, &pb.LeaseLeasesRequest{})
	}
}

func keepAliveOnce(s *servers, ctx context.Context, r *pb.LeaseKeepAliveRequest, _ ...grpc.CallOption) (*pb.LeaseKeepAliveResponse, error) {
	stream := must(s.LeaseKeepAlive(ctx))
	check(stream.Send(r))
	return stream.Recv()
}

// rangeChunks returns every response of a RangeStream.
func rangeChunks(s *servers, ctx context.Context, r *pb.RangeRequest, _ ...grpc.CallOption) (chunks []*pb.RangeStreamResponse, _ error) {
	stream := must(s.RangeStream(ctx, r))
	for {
		chunk, err := stream.Recv()
		if err == io.EOF {
			return chunks, nil
		} else if err != nil {
			return nil, err
		}
		chunks = append(chunks, chunk)
	}
}

// call compares the response to a request, and then the revision and all stored keys.
func call[Request, Response any](e *etcdSequence, verb string, method func(*servers, context.Context, Request, ...grpc.CallOption) (Response, error), request Request) {
	e.send(verb, fmt.Sprintf("at revision %d: %s %v", e.revision, verb, request), func(ctx context.Context, side int) result {
		response, err := method(e.sides[side], ctx, request)
		r := result{status: status.Code(err).String(), response: status.Convert(err).Message()}
		if err == nil {
			r.response = formatMessage(response)
		}
		stored := must(e.sides[side].Range(ctx, &pb.RangeRequest{Key: fromFirstKey, RangeEnd: fromFirstKey, Serializable: true}))
		if side == upstream {
			e.revision = stored.Header.Revision
		}
		r.writes = "stored: " + formatMessage(stored)
		return r
	})
}

// The IDs are hashes of the peer URLs, and the term counts elections. Their presence is still compared.
var memberIdentity = regexp.MustCompile(`(cluster_id|member_id|raft_term):\d+`)

func formatMessage(message any) string {
	switch m := message.(type) {
	case *pb.LeaseTimeToLiveResponse:
		slices.SortFunc(m.Keys, bytes.Compare) // Upstream iterates over a map.
		if elapsed := m.GrantedTTL - m.TTL; m.TTL > 0 && 0 <= elapsed && elapsed < 600 {
			m.TTL = m.GrantedTTL // It counts down in real time.
		}
	case *pb.LeaseLeasesResponse: // Upstream sorts by the remaining time, which runs while it sorts.
		slices.SortFunc(m.Leases, func(a, b *pb.LeaseStatus) int { return cmp.Compare(a.ID, b.ID) })
	}
	return strings.ReplaceAll(memberIdentity.ReplaceAllString(fmt.Sprint(message), "$1"), "> ", ">\n")
}

// etcdWatch is an open watch. Each has its own stream, because a compacted watcher stops a stream's progress responses.
type etcdWatch struct {
	stream
	request *pb.WatchCreateRequest
	clients [2]pb.Watch_WatchClient
}

func (e *etcdSequence) startWatch(parent context.Context, request *pb.WatchCreateRequest) {
	w := &etcdWatch{stream: newStream(parent), request: request}
	r := e.send("watch", fmt.Sprintf("at revision %d: watch %v", e.revision, request), func(ctx context.Context, side int) (r result) {
		w.within(ctx, func() {
			w.clients[side] = must(e.sides[side].Watch(w))
			check(w.clients[side].Send(&pb.WatchRequest{RequestUnion: &pb.WatchRequest_CreateRequest{CreateRequest: request}}))
			created := must(w.clients[side].Recv())
			r = result{status: codes.OK.String(), response: formatMessage(created)}
			if created.Canceled {
				r.status = codes.Canceled.String()
			}
		})
		return r
	})
	if r.status == codes.OK.String() {
		e.watches = append(e.watches, w)
	}
}

// finishWatches compares the events of each open watch, and cancels it.
func (e *etcdSequence) finishWatches() {
	for _, w := range e.watches {
		// etcd reports no progress before a watch's start revision, which by default is the next one.
		for last := max(w.request.StartRevision, e.revision+1); e.revision < last; e.revision++ {
			e.prepare(func(ctx context.Context, side int) { e.sides[side].advance(ctx) })
		}
		e.compare(fmt.Sprint("the events of watch ", w.request), func(ctx context.Context, side int) (r result) {
			w.within(ctx, func() { r.response = drain(w.clients[side], w.request.WatchId) })
			return r
		})
		w.cancel()
	}
	e.watches = nil
}

// drain returns all events so far and the cancellation. How events are grouped into responses depends on timing.
func drain(client pb.Watch_WatchClient, id int64) (text string) {
	synced, stop := context.WithCancel(client.Context())
	defer stop()
	go func() {
		// etcd ignores a progress request while the watcher is catching up. Recv reports the errors of Send.
		for synced.Err() == nil {
			_ = client.Send(&pb.WatchRequest{RequestUnion: &pb.WatchRequest_ProgressRequest{ProgressRequest: &pb.WatchProgressRequest{}}})
			select {
			case <-synced.Done():
			case <-time.After(20 * time.Millisecond):
			}
		}
		_ = client.Send(&pb.WatchRequest{RequestUnion: &pb.WatchRequest_CancelRequest{CancelRequest: &pb.WatchCancelRequest{WatchId: id}}})
	}()
	for {
		response := must(client.Recv())
		for _, event := range response.Events {
			text += fmt.Sprintln(response.WatchId, event)
		}
		if response.Canceled {
			return text + formatMessage(response)
		}
		if len(response.Events) == 0 && synced.Err() == nil {
			text += formatMessage(response) + "\n"
			stop()
		}
	}
}
