package shardlog

import (
	"bytes"
	"testing"

	"interleave/internal/kernel/rng"
	"interleave/txnproto"
)

// A deferred snapshot equals the one that was written at once, whatever is applied in between.
func TestDeferredSnapshot(t *testing.T) {
	for _, v := range []txnproto.Versioning{txnproto.VersionLatest, txnproto.VersionByCommit, txnproto.VersionByAge} {
		for seed := range rng.Seed(20) {
			s := seed.Stream("machine")
			log := randomEntries(s, 200)
			for i := range log {
				e := &log[i]
				e.CommitTS, e.Watermark = txnproto.Timestamp(i+1), txnproto.Timestamp(max(0, i-30))
				for j := range e.Puts { // no key twice, and enough of them for the table to grow
					e.Puts[j].Key = txnproto.Key(4*s.Uint64n(30)) + txnproto.Key(j)
				}
			}
			m := versionedMachine(t, v)
			for at := 0; at < len(log); {
				var want bytes.Buffer
				if err := m.Snapshot(&want); err != nil {
					t.Fatal(err)
				}
				encode := m.DeferSnapshot()
				end := min(len(log), at+int(s.Uint64n(60)))
				apply(t, m, log[at:end], at)
				if got := encode(); !bytes.Equal(got, want.Bytes()) {
					t.Fatalf("versioning %v, seed %d: snapshot at %d, read at %d:\n%x, want\n%x", v, seed, at, end, got, want.Bytes())
				}
				at = end
			}
		}
	}
}
