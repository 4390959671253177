package locking

import (
	"testing"

	"interleave/internal/kernel/rng"
	"interleave/internal/testutil/suite"
	"interleave/txnproto"
	"interleave/txnproto/conformance"
	"interleave/txnproto/controltest"
)

// writerShared numbers its versions by commit timestamp, as WoundWait.WriterShared requires.
var writerShared = &txnproto.Protocol{
	Name: "writer-shared", Family: family, Promise: "serializable", Help: "wound-wait with shared blind writes",
	Versioning: txnproto.VersionByCommit, Draws: txnproto.DrawsFirst | txnproto.DrawsCommit,
	New: func(h txnproto.Host, _ txnproto.Params) txnproto.Controller {
		return NewWoundWait(h, WoundWait{WriterShared: true})
	},
}

func init() { txnproto.Register(writerShared) }

// Blind writes and deletes of a few rows, among scans and inserts, leave no phantom and no pinned key.
func TestWriterSharedIsSerializable(t *testing.T) {
	for seed := range suite.Choose[rng.Seed](t, 16, 100) {
		r, err := conformance.RunLoad(conformance.Load{
			Config: controltest.Config{
				Protocol: writerShared, Shards: 1 + int(seed%2), Keys: 4, Present: []txnproto.Key{0, 3}, Seed: seed, After: checkAfter(t),
			},
			Clients: 8, Requests: 12, Ops: 2,
		})
		for i := 0; err == nil && i < len(r.Shards); i++ {
			err = checkEmpty(r.Shards[i].Controller())
		}
		if err != nil {
			t.Fatalf("seed %d: %v", seed, err)
		}
	}
}
