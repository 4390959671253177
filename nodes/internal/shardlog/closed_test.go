package shardlog

import (
	"bytes"
	"testing"

	"interleave/nodes/storage"
)

// A new leader must not commit below what its predecessors have closed, even if it has only a snapshot.
func TestClosedTimestampSurvivesSnapshots(t *testing.T) {
	m := testMachine(t)
	m.Apply(1, &Entry{Kind: EntryClose, CommitTS: 40})
	m.Apply(2, &Entry{Kind: EntryClose}) // held back by a restored branch
	var b bytes.Buffer
	if err := m.Snapshot(&b); err != nil {
		t.Fatal(err)
	}
	restored := NewMachine(storage.Empty(m.Store))
	if err := restored.Restore(&b); err != nil || restored.Closed() != 40 {
		t.Errorf("closed timestamp %d, error %v; want 40", restored.Closed(), err)
	}
}
