package replication

import (
	"reflect"
	"testing"
	"time"
)

// Withholding commit indexes changes nothing but when followers apply entries, also if it is
// ended by a crash.
func TestRaftCommitLagIsUnobservable(t *testing.T) {
	crash := []raftFault{{at: 30 * time.Millisecond, node: -1}, {at: 3 * time.Second, restart: true, node: -3}}
	for _, c := range []struct {
		snapshotEvery uint64
		faults        []raftFault
	}{{0, nil}, {7, nil}, {50, crash}} {
		sc := lan()
		if c.faults == nil {
			sc.requests = 500
		}
		sc.snapshotEvery, sc.trailing, sc.faults = c.snapshotEvery, 100, c.faults
		got := sc.run(t, nil)
		sc.noCommitLag = true
		want := sc.run(t, nil)
		if got.digest == want.digest {
			t.Errorf("%+v: no follower applied an entry later", c)
		}
		got.digest, want.digest = "", ""
		if !reflect.DeepEqual(got, want) {
			t.Errorf("%+v: results differ: ended at %v with %+v, want %v with %+v", c, got.end, got.stats, want.end, want.stats)
		}
	}
}
