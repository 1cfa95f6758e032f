package differential

import (
	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"pgregory.net/rapid"
)

// maxFuture is how far a generated revision can be ahead of the store.
const maxFuture = 2

// etcdGenerator draws requests on a few keys and leases.
type etcdGenerator struct {
	*rapid.T
	current int64 // the store's revision
	// Whether a transaction has deletes, or else puts that keep a value or lease. With both, upstream can panic.
	deletes bool
}

func (g etcdGenerator) key() []byte {
	if oneIn(g.T, 64) {
		return []byte(choose(g.T, "", "\x00"))
	}
	return []byte(choose(g.T, "a", "b", "a/1", "a/2", "c", "a\x00", "\xff"))
}

func (g etcdGenerator) rangeEnd() []byte {
	return []byte(sometimes(g.T, 2, "\x00", "c", "a0", "b", "a"))
}

func (g etcdGenerator) value() []byte { return []byte(choose(g.T, "x", "y", "", "xx", "\x00\xff")) }

func (g etcdGenerator) lease() int64 { return choose[int64](g.T, 1, 2, 1, -3) }

// revision draws a revision near the current one once in n draws, and otherwise returns 0.
func (g etcdGenerator) revision(n int) int64 {
	c := g.current
	return sometimes(g.T, n, c, c-1, c-2, c-3, c-5, c-9, c+1, c+maxFuture, 1, -1)
}

func (g etcdGenerator) rangeRequest() *pb.RangeRequest {
	r := &pb.RangeRequest{Key: g.key(), RangeEnd: g.rangeEnd(), Revision: g.revision(4), Limit: sometimes[int64](g.T, 2, 1, 2, 3, -1)}
	r.KeysOnly, r.CountOnly, r.Serializable = oneIn(g.T, 4), oneIn(g.T, 8), oneIn(g.T, 4)
	r.SortOrder = sometimes(g.T, 2, pb.RangeRequest_ASCEND, pb.RangeRequest_DESCEND)
	r.SortTarget = sometimes(g.T, 2, pb.RangeRequest_VERSION, pb.RangeRequest_CREATE, pb.RangeRequest_MOD, pb.RangeRequest_VALUE)
	if oneIn(g.T, 4) {
		r.MinModRevision, r.MaxModRevision = g.revision(4), g.revision(4)
		r.MinCreateRevision, r.MaxCreateRevision = g.revision(4), g.revision(4)
	}
	if oneIn(g.T, 128) {
		r.SortOrder = 9 // undefined
	}
	return r
}

func (g etcdGenerator) put() *pb.PutRequest {
	r := &pb.PutRequest{Key: g.key(), PrevKv: oneIn(g.T, 2), IgnoreValue: oneIn(g.T, 16), IgnoreLease: oneIn(g.T, 16)}
	if g.deletes {
		r.IgnoreValue, r.IgnoreLease = false, false
	}
	if !r.IgnoreValue || oneIn(g.T, 8) {
		r.Value = g.value()
	}
	if oneIn(g.T, 4) {
		r.Lease = g.lease()
	}
	return r
}

func (g etcdGenerator) deleteRange() *pb.DeleteRangeRequest {
	return &pb.DeleteRangeRequest{Key: g.key(), RangeEnd: g.rangeEnd(), PrevKv: oneIn(g.T, 2)}
}

func (g etcdGenerator) comparison() *pb.Compare {
	c := &pb.Compare{Key: g.key(), RangeEnd: g.rangeEnd()}
	c.Result = choose(g.T, pb.Compare_EQUAL, pb.Compare_NOT_EQUAL, pb.Compare_GREATER, pb.Compare_LESS)
	targets := []pb.Compare_CompareTarget{pb.Compare_MOD, pb.Compare_CREATE, pb.Compare_VERSION, pb.Compare_VALUE, pb.Compare_LEASE}
	switch c.Target = choose(g.T, targets...); c.Target {
	case pb.Compare_MOD:
		c.TargetUnion = &pb.Compare_ModRevision{ModRevision: g.revision(2)}
	case pb.Compare_CREATE:
		c.TargetUnion = &pb.Compare_CreateRevision{CreateRevision: g.revision(2)}
	case pb.Compare_VERSION:
		c.TargetUnion = &pb.Compare_Version{Version: choose[int64](g.T, 0, 1, 2)}
	case pb.Compare_VALUE:
		c.TargetUnion = &pb.Compare_Value{Value: g.value()}
	case pb.Compare_LEASE:
		c.TargetUnion = &pb.Compare_Lease{Lease: sometimes(g.T, 2, g.lease())}
	}
	if oneIn(g.T, 16) {
		c.Target = choose(g.T, targets...) // with the operand of another target
	}
	return c
}

// txn draws a transaction that nests up to `depth` further levels.
func (g etcdGenerator) txn(depth int) *pb.TxnRequest {
	r := &pb.TxnRequest{Success: g.operations(depth), Failure: g.operations(depth)}
	for range choose(g.T, 0, 1, 1, 2) {
		r.Compare = append(r.Compare, g.comparison())
	}
	return r
}

func (g etcdGenerator) operations(depth int) (all []*pb.RequestOp) {
	for range choose(g.T, 0, 1, 2, 3) {
		op := &pb.RequestOp{}
		switch {
		case depth > 0 && oneIn(g.T, 4):
			op.Request = &pb.RequestOp_RequestTxn{RequestTxn: g.txn(depth - 1)}
		case g.deletes && oneIn(g.T, 4):
			op.Request = &pb.RequestOp_RequestDeleteRange{RequestDeleteRange: g.deleteRange()}
		case oneIn(g.T, 2):
			op.Request = &pb.RequestOp_RequestPut{RequestPut: g.put()}
		default:
			op.Request = &pb.RequestOp_RequestRange{RequestRange: g.rangeRequest()}
		}
		all = append(all, op)
	}
	return all
}

func (g etcdGenerator) watch() *pb.WatchCreateRequest {
	r := &pb.WatchCreateRequest{Key: g.key(), RangeEnd: g.rangeEnd(), StartRevision: g.revision(2), PrevKv: oneIn(g.T, 2)}
	r.WatchId, r.Fragment = sometimes[int64](g.T, 4, 7), oneIn(g.T, 8)
	for oneIn(g.T, 4) {
		r.Filters = append(r.Filters, choose(g.T, pb.WatchCreateRequest_NOPUT, pb.WatchCreateRequest_NODELETE))
	}
	return r
}
