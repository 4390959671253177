package nodes

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"interleave/txnproto"
	"interleave/txnproto/engine/client"
	"interleave/txnproto/engine/wire"
	"interleave/workloads"
)

// TestDeadlockExample runs the example in the comment of package host.
func TestDeadlockExample(t *testing.T) {
	const x, y = 0, 1
	workload := &workloads.FuncWorkload{Keys: 2, Bytes: 8, Body: func(tx *workloads.Tx) error {
		if tx.Client() == 0 {
			tx.Write(x, 1)
			tx.Think(10 * time.Millisecond)
			tx.Write(y, 1)
		} else {
			tx.Write(y, 2)
			tx.Write(x, 2)
		}
		return nil
	}}
	var got []string
	w := newWorld(t, setup{
		shards: 1, latency: time.Millisecond, noCPU: true, protocol: txnproto.MustProtocol("2pl"), workload: workload,
		clients: client.Config{Clients: 2, PerClient: 1, AtOnce: true, OneByOne: true, Retry: client.Retry{MaxAttempts: 1}},
		tap: func(m *wire.Message) {
			switch {
			case m.Reason != txnproto.NoReason:
				got = append(got, fmt.Sprint(m.Tx.ID, " ", m.Kind, " ", m.Reason))
			case m.Kind == wire.MsgOp || m.Kind == wire.MsgReply:
				got = append(got, fmt.Sprintf("%v %v %c", m.Tx.ID, m.Kind, "xy"[m.Op.Key]))
			default:
				got = append(got, fmt.Sprint(m.Tx.ID, " ", m.Kind))
			}
		},
	})
	w.clients.Start()
	w.loop.Run()
	want := []string{
		"T1 op x", "T2 op y", "T1 reply x", "T2 reply y",
		"T2 op x", "T1 op y", "T2 reply deadlock", "T1 reply y", "T1 commit", "T1 outcome",
	}
	if !slices.Equal(got, want) {
		t.Errorf("the messages are\n%q\nwant\n%q", got, want)
	}
}
