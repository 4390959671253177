package locking

import (
	"slices"
	"testing"
	"time"

	"interleave/internal/kernel/event"
	"interleave/internal/kernel/rng"
	"interleave/txnproto"
	"interleave/txnproto/controltest"
)

// hotRow is the host of PostgreSQL's lock manager, with transactions that all update row 0.
type hotRow struct {
	txnproto.Host
	locks  txnproto.Controller
	loop   *event.Loop
	expire event.HandlerID
	txns   []txnproto.Txn

	timersSet int
	failed    []int // slots, in order of failure
	granted   []int // slots, in the order in which their waits ended
	rand      *rng.Stream
}

func newHotRow(n int, config RowLocks) *hotRow {
	h := newIdleRow(n, config, 1)
	for i := range n {
		h.request(i, txnproto.Op{Kind: txnproto.Write})
	}
	return h
}

func newIdleRow(n int, config RowLocks, seed rng.Seed) *hotRow {
	h := &hotRow{loop: event.New(), txns: make([]txnproto.Txn, n), rand: seed.Stream("control")}
	h.locks = controltest.NewBare(&txnproto.Protocol{New: func(bare txnproto.Host, _ txnproto.Params) txnproto.Controller {
		h.Host = bare
		return NewRowLocks(h, config)
	}}, 1).Controller()
	h.expire = h.loop.Handle("timer", h.locks.(txnproto.Timed).Timer)
	return h
}

// request starts the transaction in a slot with op.
func (h *hotRow) request(slot int, op txnproto.Op) {
	tx := &h.txns[slot]
	tx.ID, tx.Slot = txnproto.TxnID(slot+1), slot
	h.locks.Access(tx, &op)
}

// commit commits the first n transactions, one in each millisecond.
func (h *hotRow) commit(n int) {
	for i := range n {
		h.loop.RunUntil(h.Now().Add(time.Millisecond))
		h.txns[i].SetPut(txnproto.Put{})
		h.locks.Finish(&h.txns[i], txnproto.Committed)
	}
}

func (h *hotRow) Rand() *rng.Stream         { return h.rand }
func (h *hotRow) Now() event.Time           { return h.loop.Now() }
func (h *hotRow) Cancel(t event.Timer) bool { return h.loop.Cancel(t) }

func (h *hotRow) After(d time.Duration, arg uint64) event.Timer {
	h.timersSet++
	return h.loop.Schedule(h.Now().Add(d), h.expire, arg)
}

func (h *hotRow) Resolve(tx *txnproto.Txn, v txnproto.Answer) {
	if v.IsGranted() {
		h.granted = append(h.granted, tx.Slot)
	} else {
		h.failed = append(h.failed, tx.Slot)
	}
}

func TestPostgresChargesForEachWaiterButSetsFewTimers(t *testing.T) {
	for _, n := range []int{100, 1000} {
		h := newHotRow(n, RowLocks{DeadlockTimeout: time.Second})
		h.commit(n)
		if got, want := h.Stats().Steps, uint64(n*(n-1)/2); got != want {
			t.Errorf("%d updates: charged %d steps, want %d", n, got, want)
		}
		if h.timersSet > 4*n || h.loop.Len() > 0 {
			t.Errorf("%d updates: %d timers were set, and %d are left", n, h.timersSet, h.loop.Len())
		}
	}
}

// Each commit restarts lock_timeout for all waiters, in a short queue as in a long one.
func TestPostgresWaitersTimeOutInOrderAfterTheLastCommit(t *testing.T) {
	const commits, timeout = 5, 3 * time.Millisecond
	for _, n := range []int{10, 100} {
		h := newHotRow(n, RowLocks{DeadlockTimeout: time.Second, LockTimeout: timeout})
		h.commit(commits)
		deadline := h.Now().Add(timeout)
		h.loop.RunUntil(deadline - 1)
		if len(h.failed) > 0 {
			t.Errorf("%d updates: %v failed too early", n, h.failed)
		}
		h.loop.RunUntil(deadline)
		if len(h.failed) != n-commits-1 || !slices.IsSorted(h.failed) {
			t.Errorf("%d updates: %v failed, want all waiters in order", n, h.failed)
		}
	}
}
