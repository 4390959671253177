package nodes

import (
	"testing"
	"time"

	"interleave/txnproto"
	"interleave/txnproto/engine/client"
)

// What Calvin keeps for recovery does not grow with the length of a run, even if a shard has no
// rows, a sequencer has no clients, or there is no other shard to send a message to.
func TestRecoveryDataIsBounded(t *testing.T) {
	const clients = 2
	for _, shards := range []int{1, 3} {
		w := newWorld(t, setup{
			seed: 1, shards: shards, accounts: 2, scripted: true, protocol: txnproto.MustProtocol("calvin"),
			clients: client.Config{AtNodes: true, Clients: clients},
		})
		w.clients.Start()
		w.loop.RunUntil(w.loop.Now().Add(time.Second))
		most := w.cluster.shared.Programs.Len()
		for _, h := range w.cluster.serving {
			batches, writes := h.machine.Notes()
			most = max(most, len(batches), len(writes))
		}
		// A mark takes an epoch to reach the sequencer, and another to come back.
		if w.seen.ended < 150 || most == 0 || most > 4*clients {
			t.Errorf("%d shards: up to %d results or notes are kept after %d requests", shards, most, w.seen.ended)
		}
		w.finish()
	}
}
