package lockmgr

import (
	"testing"
	"unsafe"

	"interleave/txnproto"
)

func TestThinLockKeepsItsHolderAndModes(t *testing.T) {
	for _, slot := range []int{0, 1, 1<<25 - 1} {
		for i := range NumModes * NumModes {
			want := Lock{Row: i / NumModes, Gap: i % NumModes}
			if l := newThinLock(newTxn(slot), want); !isThin(int32(l)) || int(l.slot()) != slot || l.held() != want {
				t.Errorf("%v of slot %d is decoded as %v of slot %d", want, slot, l.held(), l.slot())
			}
		}
	}
}

func TestOnlyASecondTransactionInflatesALock(t *testing.T) {
	first, second := newTxn(0), newTxn(1)
	tab := &Table{Work: &txnproto.Work{}, entries: []*Entry{nil}, Txns: []*Txn{first, second}}
	for _, m := range []Mode{S, X, S} {
		tab.Acquire(first, 5, Lock{Row: m})
	}
	if held := tab.Held(first, 5); held.Row != X || tab.Work.Checks != 2 || len(tab.entries) > 1 || first.coldState != nil {
		t.Fatalf("%v after %d checks, with %d entries; want a thin X after 2", held, tab.Work.Checks, len(tab.entries)-1)
	}
	r := tab.Acquire(second, 5, Lock{Row: S})
	if blockers := r.AppendBlockers(nil); len(blockers) != 1 || blockers[0] != first || tab.Held(first, 5).Row != X {
		t.Errorf("the reader does not wait for the writer:\n%s", tab.Describe(nil))
	}
}

func TestTxnFitsTwoCacheLines(t *testing.T) {
	if size := unsafe.Sizeof(Txn{}); size > 128 {
		t.Errorf("a Txn has %d bytes, want at most 128", size)
	}
}
