package main

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"math/rand/v2"
	"strings"

	"go.etcd.io/etcd/server/v3/storage/backend"
	"go.etcd.io/etcd/server/v3/storage/mvcc"
	"go.etcd.io/etcd/server/v3/storage/schema"
)

// op affects the rows numbered from first to end, exclusive. A put gives each a size between low and high. A delete removes
// `high` percent of them, and `low` varies which.
type op struct {
	verb                  string
	bucket                backend.Bucket
	first, end, low, high uint64
}

// step is the operations of one commit, or nil for a defragmentation.
type step []op

func (s step) isDefrag() bool { return s == nil }

func (s step) String() string {
	if s.isDefrag() {
		return "defrag"
	}
	var ops []string
	for _, o := range s {
		ops = append(ops, fmt.Sprintf("%s %s %d %d %d %d", o.verb, o.bucket, o.first, o.end, o.low, o.high))
	}
	return strings.Join(ops, "; ")
}

// scramble is the hash that the Rust test also uses.
func scramble(n uint64) uint64 {
	n *= 0x9E3779B97F4A7C15
	return (n ^ n>>32) * 0x9E3779B97F4A7C15 >> 16
}

// apply uses revisions as the keys of the key bucket, and unordered IDs as those of the lease bucket.
func (o op) apply(tx backend.BatchTx) {
	tx.UnsafeCreateBucket(o.bucket)
	for n := o.first; n < o.end; n++ {
		key, put := binary.BigEndian.AppendUint64(nil, scramble(n)), tx.UnsafePut
		if o.bucket.ID() == schema.Key.ID() {
			key, put = mvcc.RevToBytes(mvcc.Revision{Main: int64(n)}, mvcc.NewRevBytes()), tx.UnsafeSeqPut
		}
		if o.verb == "put" {
			put(o.bucket, key, bytes.Repeat([]byte{byte(n)}, int(o.low+scramble(n)%(o.high-o.low+1))))
		} else if scramble(n+o.low<<32)%100 < o.high {
			tx.UnsafeDelete(o.bucket, key)
		}
	}
}

// workloads are the ranges of value sizes in bytes, and the largest number of puts in a commit.
var workloads = []struct{ low, high, batch uint64 }{
	{10, 200, 1500}, {1500, 1500, 200}, {300, 3000, 200}, {100, 1000, 600}, {500, 12_000, 80}, {2000, 40_000, 60},
}

// generate returns 60 commits, with an occasional defragmentation between them and one at the end.
func generate(seed int) []step {
	r := rand.New(rand.NewPCG(uint64(seed), 0))
	w := workloads[seed%len(workloads)]
	var steps []step
	var rows, leases uint64
	for i := range 60 {
		var s step
		deleting := i > 5 && r.IntN(6) == 0
		if deleting {
			first := r.Uint64N(rows)
			s = append(s, op{"delete", schema.Key, first, min(rows, first+1000), uint64(i), 30 + r.Uint64N(71)})
		}
		if !deleting || r.IntN(4) == 0 {
			count := 1 + r.Uint64N([]uint64{4, w.batch, w.batch}[r.IntN(3)])
			s = append(s, op{"put", schema.Key, rows, rows + count, w.low, w.high})
			rows += count
		}
		switch r.IntN(12) {
		case 0, 1:
			count := 1 + r.Uint64N(200)
			s = append(s, op{"put", schema.Lease, leases, leases + count, 12, 16})
			leases += count
		case 2:
			s = append(s, op{"delete", schema.Lease, 0, leases, uint64(i), 30 + r.Uint64N(71)})
		}
		steps = append(steps, s)
		if i == 59 || r.IntN(80) == 0 {
			steps = append(steps, nil)
		}
	}
	return steps
}
