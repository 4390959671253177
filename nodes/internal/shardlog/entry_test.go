package shardlog

import (
	"reflect"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"interleave/txnproto"
	"interleave/txnproto/commit"
)

// Reset names each field, so it must be kept in step with Entry.
func TestResetEmptiesEveryField(t *testing.T) {
	e := Entry{
		Kind: EntryCommitAll, Outcome: txnproto.Aborted, Versioned: true, Extends: true, More: true, Coordinator: 1,
		Attempt: 1, Client: 1, Request: 1, Txn: 1, TS: 1, FirstTS: 1, CommitTS: 1, Watermark: 1, Tag: 1,
		Participants: []txnproto.ShardID{1}, Puts: []txnproto.Put{{}}, Forget: []txnproto.TxnID{1}, Data: []byte{1}, Guards: []commit.Guard{{}},
		Batch: txnproto.Batch{Txns: []txnproto.BatchTxn{{}}, Claims: []txnproto.Claim{{}}}, Remote: []txnproto.Put{{}}, Remotes: []int32{1},
	}
	for field, value := range reflect.ValueOf(e).Fields() {
		if value.IsZero() {
			t.Errorf("the test does not set %s", field.Name)
		}
	}
	ResetEntry(&e, EntryNoop)
	if diff := cmp.Diff(Entry{}, e, cmpopts.EquateEmpty()); diff != "" {
		t.Errorf("after Reset (-want +got):\n%s", diff)
	}
}
