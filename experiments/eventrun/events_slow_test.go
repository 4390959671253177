//go:build slow

package eventrun_test

import (
	"slices"
	"testing"

	"interleave/experiments/eventrun"
	"interleave/nodes/runevent"
)

// A follower misses so many entries that it gets a snapshot.
func TestEventsOfASnapshot(t *testing.T) {
	s := withPlan(t, "--protocol 2pl --distribution uniform --ops 1 --read 0 --clients 64 --shards 1 --duration 1500ms", "crash:n2@100ms+1200ms")
	r, _, err := eventrun.Record(t.Context(), s, 2*eventrun.DefaultLimit)
	if err != nil {
		t.Fatal(err)
	}
	if !slices.ContainsFunc(r.Events, func(e runevent.Event) bool { _, ok := e.Fact.(runevent.SnapshotInstalled); return ok }) {
		t.Errorf("no snapshot is installed in %d events", len(r.Events))
	}
	if _, err := committedEntries(r); err != nil {
		t.Error(err)
	}
}
