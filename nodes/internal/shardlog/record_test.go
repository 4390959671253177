package shardlog

import (
	"bytes"
	"slices"
	"testing"

	"interleave/txnproto"
)

func TestKeptRecordsSurviveSnapshots(t *testing.T) {
	m := testMachine(t)
	shards, puts := []txnproto.ShardID{2, 1}, []txnproto.Put{{Key: 3, Value: 7}}
	for i, e := range []Entry{
		{Kind: EntryKeep, Txn: 1, Data: []byte("replaced")},
		{Kind: EntryKeep, Txn: 1, Outcome: txnproto.Aborted, Participants: shards, Data: []byte("kept")},
		{Kind: EntryKeep, Txn: 2},
		{Kind: EntryPrepare, Txn: 3, CommitTS: 9, Participants: shards, Puts: puts, Data: []byte{1, 0}, Forget: []txnproto.TxnID{2}},
	} {
		m.Apply(uint64(i+1), &e)
	}
	var b bytes.Buffer
	restored := testMachine(t)
	if err := m.Snapshot(&b); err != nil {
		t.Fatal(err)
	}
	if err := restored.Restore(&b); err != nil {
		t.Fatal(err)
	}
	if r := restored.Kept.Get(1); restored.Kept.Len() != 1 || string(r.Data()) != "kept" || r.Outcome != txnproto.Aborted || !slices.Equal(r.Participants, shards) {
		t.Errorf("%d kept records, T1 has %+v", restored.Kept.Len(), r)
	}
	if r := restored.Prepared.Get(3); r.Info.CommitTS != 9 || !bytes.Equal(r.Data(), []byte{1, 0}) || !slices.Equal(r.Participants, shards) {
		t.Errorf("T3 has %+v", r)
	}
	if got := restored.Store.Get(3).Value; got != 30 {
		t.Errorf("a staged write is visible: key 3 is %d", got)
	}
	restored.Apply(5, &Entry{Kind: EntryCommit, Txn: 3})
	if got := restored.Store.Get(3).Value; got != 7 || restored.Prepared.Len() != 0 {
		t.Errorf("after the commit of the staged writes, key 3 is %d and %d records are staged", got, restored.Prepared.Len())
	}
}

// A commit that is resolved after its client's next one must not hide that one from status queries.
func TestLateCommitKeepsTheNewest(t *testing.T) {
	m := testMachine(t)
	m.Apply(1, &Entry{Kind: EntryCommit, Client: 4, Request: 2, Txn: 8})
	m.Apply(2, &Entry{Kind: EntryCommit, Client: 4, Request: 1, Txn: 5})
	if !m.Committed(4, 2, 8) {
		t.Error("T8 is not known to have committed")
	}
}
