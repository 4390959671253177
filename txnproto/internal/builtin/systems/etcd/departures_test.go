package etcd_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"interleave/reports/result/note"
)

// The leader sends an entry before it saves it (raft.go of etcd), so a commit waits for one sync. Version
// 0.4.0 waited for two.
func TestCommitTakesOneSync(t *testing.T) {
	const sync = 100 * time.Millisecond
	for _, replication := range []string{"raft", "quorum"} {
		for setting, syncs := range map[string]time.Duration{"": 1, "leader-sync=serial": 2, "version=0.4.0": 2} {
			r := run(t, "clients=1 requests=5 extend=none read=0 update=1 replication="+replication+onlyDelays+" fsync=100ms disk-bandwidth=0 "+setting)
			if got, want := time.Duration(r.Latency.MaxNS), 4*delay+syncs*sync; got.Round(delay/10) != want {
				t.Errorf("%s %s: latency %v, want %v", replication, setting, got, want)
			}
		}
	}
}

func TestDepartures(t *testing.T) {
	const (
		sync, reads, failover = "during a log sync", "serializable reads", "leader changes"
		short                 = " replication=quorum requests=50 extend=none"
		oneClient             = "clients=1 ops=8 rmw=1 param=client=stm duration=1s election-timeout=200ms rpc-timeout=50ms network=5ms"
	)
	for settings, want := range map[string]string{
		"clients=8" + short:                                     sync,
		"clients=1" + short:                                     "",
		"clients=8 read=1" + short:                              "",
		"clients=8 fsync=0s" + short:                            "",
		"clients=1 param=reads=serializable" + short:            reads,
		"clients=1 param=reads=serializable replicas=1" + short: "",
		oneClient + " fault=kill:leader0@30ms+500ms":            failover,
		oneClient + " fault=kill:follower0@30ms+500ms":          "",
	} {
		notes := note.Texts(slices.DeleteFunc(run(t, settings).NoteDetails, func(n note.Note) bool { return n.Category != note.Departure }))
		if want == "" && len(notes) > 0 || want != "" && (len(notes) != 1 || !strings.Contains(notes[0], want)) {
			t.Errorf("%s: departures %q, want %q", settings, notes, want)
		}
	}
}
