// Package raft records the output of go.etcd.io/raft/v3 for the transcripts in
// tests/golden/raft.
//
// A transcript is a file in the format of github.com/cockroachdb/datadriven:
// a directive, "----", and what the real state machine prints. The directives
// are those of go.etcd.io/raft/v3/rafttest (InteractionEnv.Handle) and three
// of our own, see interaction_test.go. The inputs are ours; the outputs are
// written by
//
//	go test . -rewrite
//
// and never by hand. Without -rewrite the same command verifies them.
package raft
