package sim_test

import (
	"testing"
	"time"

	"interleave/reports"
	"interleave/txnproto/engine/wire"
)

// alone has the settings of a run without conflicts or queues.
const alone = "replication=quorum distribution=uniform clients=1 requests=20 warmup=0s "

func meanPart(r *reports.Result, p wire.Part) time.Duration {
	return r.Breakdown[p] / time.Duration(r.Committed)
}

// A request's page accesses take at least 100 ms. Whichever shard makes them, no other component may get that time.
func TestSlowDataDiskRaisesOnlyItsComponent(t *testing.T) {
	for _, settings := range []string{
		"protocol=calvin read=1", "protocol=calvin logic=client read=1", "protocol=slog read=1", "protocol=detock read=1",
		"protocol=2pl update=1 page-writes=commit", "protocol=2pl commit=parallel update=1 page-writes=commit",
		"protocol=occ write-path=buffered update=1 page-writes=commit", "protocol=percolator update=1 page-writes=commit",
		"protocol=spanner update=1 page-writes=commit",
	} {
		fast, slow := runFaulty(t, alone+"ops=4 page-io=1us "+settings), runFaulty(t, alone+"ops=4 page-io=100ms "+settings)
		mustBeOK(t, slow)
		for p := range wire.NumParts {
			grown := meanPart(slow, p) - meanPart(fast, p)
			if p == wire.PartDataDisk && grown < 99*time.Millisecond || p != wire.PartDataDisk && grown > time.Millisecond {
				t.Errorf("%s: %v grows by %v", settings, p, grown)
			}
		}
	}
}

// A snapshot read needs no validation, so a batch of them takes one round trip. Locked reads need a second.
func TestSnapshotReadsCommitWithoutVote(t *testing.T) {
	for settings, trips := range map[string]time.Duration{
		"protocol=postgres": 1,
		"protocol=innodb":   1,
		"protocol=innodb param=transaction_isolation=read-committed": 1,
		"protocol=innodb param=transaction_isolation=serializable":   2,
	} {
		r := runFaulty(t, alone+"read=1 ops=20 pipeline=true network=5ms "+settings)
		mustBeOK(t, r)
		if got, want := meanPart(r, wire.PartNetwork).Round(time.Millisecond), trips*10*time.Millisecond; got != want {
			t.Errorf("%s: %v on the network, want %v", settings, got, want)
		}
	}
}

// Below serializable, a shard that a writer has only read from does not vote, as under plain snapshot isolation.
func TestSnapshotReadersAreNotPrepared(t *testing.T) {
	commit := func(protocol string) time.Duration {
		r := runFaulty(t, alone+"read=0.8 update=0.2 ops=4 network=5ms write-path=immediate protocol="+protocol)
		return meanPart(r, wire.PartCommit).Round(100 * time.Microsecond)
	}
	for _, protocol := range []string{"innodb", "postgres"} {
		if got, want := commit(protocol), commit("si"); got != want {
			t.Errorf("%s: %v in the commit protocol, want %v", protocol, got, want)
		}
	}
}
