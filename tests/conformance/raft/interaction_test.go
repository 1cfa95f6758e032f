package raft

import (
	"fmt"
	"reflect"
	"strconv"
	"testing"
	"unsafe"

	"github.com/cockroachdb/datadriven"
	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/rafttest"
)

// setRandomizedElectionTimeout writes the unexported field that raft's own
// tests reach from inside the package.
func setRandomizedElectionTimeout(rn *raft.RawNode, timeout int) {
	r := reflect.ValueOf(rn).Elem().FieldByName("raft").Elem()
	f := r.FieldByName("randomizedElectionTimeout")
	*(*int)(unsafe.Pointer(f.UnsafeAddr())) = timeout
}

// handle adds to rafttest's directives:
//
//	read-index <id> <context>   RawNode.ReadIndex
//	restart <id>                the process of this node crashes and restarts: its storage (hard state and entries
//	                            that were processed by Ready handling) stays, everything else is lost, and what was
//	                            committed is applied again, as in etcd. Messages already sent stay in flight.
//	duplicate-msgs <id>         every message in flight to this node is queued again, after the others
//	tick <id> <n>               n ticks
func handle(t *testing.T, env *rafttest.InteractionEnv, d *datadriven.TestData) string {
	arg := func(i int) int {
		n, err := strconv.Atoi(d.CmdArgs[i].Key)
		if err != nil {
			t.Fatal(err)
		}
		return n
	}
	var err error
	env.Output.Reset()
	switch d.Cmd {
	case "read-index":
		env.Nodes[arg(0)-1].ReadIndex([]byte(d.CmdArgs[1].Key))
	case "tick":
		err = env.Tick(arg(0)-1, arg(1))
	case "restart":
		n := &env.Nodes[arg(0)-1]
		cfg := *n.Config
		if n.RawNode, err = raft.NewRawNode(&cfg); err == nil {
			n.Config = &cfg
			n.AppendWork, n.ApplyWork = nil, nil
		}
	case "duplicate-msgs":
		to, n := uint64(arg(0)), len(env.Messages)
		for _, m := range env.Messages[:n] {
			if m.GetTo() == to {
				env.Messages = append(env.Messages, m)
			}
		}
		if len(env.Messages) == n {
			return "no messages"
		}
	default:
		return env.Handle(t, *d)
	}
	if err != nil {
		fmt.Fprint(env.Output, err)
	}
	if env.Output.Len() == 0 {
		return "ok"
	}
	return env.Output.String()
}

func TestTranscripts(t *testing.T) {
	datadriven.Walk(t, "../../golden/raft", func(t *testing.T, path string) {
		env := rafttest.NewInteractionEnv(&rafttest.InteractionOpts{
			SetRandomizedElectionTimeout: setRandomizedElectionTimeout,
		})
		datadriven.RunTest(t, path, func(t *testing.T, d *datadriven.TestData) string {
			return handle(t, env, d)
		})
	})
}
