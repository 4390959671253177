package shardlog

import (
	"bytes"
	"slices"
	"testing"

	"interleave/txnproto"
	"interleave/txnproto/commit"
)

func TestNotesAreKeptAndWeighNothing(t *testing.T) {
	with, without := testMachine(t), testMachine(t)
	for i, n := range []commit.Note{{Place: 10}, {Place: 30}, {Place: 20}, {Place: 40, Floor: 25}, {Place: 50, Floor: 25}} {
		plain := Entry{Kind: EntryRan, Txn: txnproto.TxnID(n.Place), Puts: []txnproto.Put{{Key: 1}}}
		noted := plain
		n.Data = []byte{byte(n.Place)}
		SetNote(&noted, n)
		encoded := noted.AppendTo(nil)
		if want := plain.Size(0); noted.Size(0) != want || len(encoded)-NoteBytes(encoded) != want {
			t.Errorf("an entry with a note weighs %d, and %d encoded; want %d", noted.Size(0), len(encoded)-NoteBytes(encoded), want)
		}
		if err := noted.Decode(encoded); err != nil {
			t.Fatal(err)
		}
		if n.Place == 50 {
			with.RunAhead(&noted)
			without.RunAhead(&plain)
			break
		}
		with.Apply(uint64(i+1), &noted)
		without.Apply(uint64(i+1), &plain)
	}
	var snapshot, plain bytes.Buffer
	if with.Snapshot(&snapshot) != nil || without.Snapshot(&plain) != nil || snapshot.Len()-with.NoteBytes() != plain.Len() {
		t.Errorf("a snapshot of %d bytes has %d of notes, want %d others", snapshot.Len(), with.NoteBytes(), plain.Len())
	}
	restored := testMachine(t)
	for n := range snapshot.Len() {
		if restored.Restore(bytes.NewReader(snapshot.Bytes()[:n])) == nil {
			t.Fatalf("the first %d of %d bytes were restored", n, snapshot.Len())
		}
	}
	if err := restored.Restore(&snapshot); err != nil {
		t.Fatal(err)
	}
	var kept []byte
	_, writes := restored.Notes()
	for _, n := range writes {
		kept = append(kept, n.Data...)
	}
	if want := []byte{30, 20, 40, 50}; !slices.Equal(kept, want) { // 20 is behind a note that stays
		t.Errorf("the notes of %v are kept, want %v", kept, want)
	}
	for txn, want := range map[txnproto.TxnID]bool{40: true, 50: true, 60: false} {
		if restored.HasWritten(&txnproto.Info{ID: txn}) != want {
			t.Errorf("HasWritten(%v) = %t", txn, !want)
		}
	}
}
