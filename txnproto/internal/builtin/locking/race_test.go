package locking

import (
	"math"
	"slices"
	"testing"
	"time"

	"interleave/internal/kernel/rng"
	"interleave/txnproto"
)

var (
	racing = RowLocks{DeadlockTimeout: time.Hour, WakeupTime: time.Millisecond}

	plainUpdate     = txnproto.Op{Kind: txnproto.Write}
	selectForUpdate = txnproto.Op{Kind: txnproto.ReadForUpdate, Strength: txnproto.ForUpdate}
	selectForShare  = txnproto.Op{Kind: txnproto.ReadForUpdate, Strength: txnproto.ForShare}
)

// queueOf returns a row that slot 0 holds, and for which the next n-1 slots wait. It has one more slot.
func queueOf(n int, op txnproto.Op, config RowLocks, seed rng.Seed) *hotRow {
	h := newIdleRow(n+1, config, seed)
	for slot := range n {
		h.request(slot, op)
	}
	return h
}

// finish commits the transaction in a slot, with or without a write of the row.
func (h *hotRow) finish(slot int, writes bool) {
	if writes {
		h.txns[slot].SetPut(txnproto.Put{})
	}
	h.locks.Finish(&h.txns[slot], txnproto.Committed)
}

// drain commits each transaction that gets the row, and returns their order.
func (h *hotRow) drain(writes bool) []int {
	for i := 0; i < len(h.granted); i++ {
		h.finish(h.granted[i], writes)
	}
	return h.granted
}

// The holder of the tuple lock gets the first new version. The others then wait for its transaction ID, and race.
func TestPostgresUpdatesRace(t *testing.T) {
	const seeds = 2000
	var second [6]int
	for seed := range rng.Seed(seeds) {
		h := queueOf(len(second), plainUpdate, racing, seed)
		h.finish(0, true)
		order := h.drain(true)
		if len(order) != len(second)-1 || order[0] != 1 {
			t.Fatalf("seed %d: order %v, want all waiters, and slot 1 first", seed, order)
		}
		second[order[1]]++
	}
	for slot, sevenths := range []float64{2: 2, 3: 2, 4: 2, 5: 1} {
		if got := float64(second[slot]) / seeds; math.Abs(got-sevenths/7) > 0.04 {
			t.Errorf("slot %d won %.3f of the races, want %v/7", slot, got, sevenths)
		}
	}
}

func TestPostgresNewRequestPassesMovingWaiters(t *testing.T) {
	const n = 10
	for _, c := range []struct {
		name   string
		config RowLocks
		writes bool
		delay  time.Duration
		place  int
	}{
		{"right after an update", racing, true, 0, 4},
		{"long after an update", racing, true, time.Second, n - 1},
		{"right after a lock", racing, false, 0, n - 1},
		{"without a wake-up time", RowLocks{DeadlockTimeout: time.Hour}, true, 0, n - 1},
	} {
		h := queueOf(n, selectForUpdate, c.config, 1)
		h.finish(0, c.writes)
		h.loop.RunUntil(h.Now().Add(c.delay))
		h.request(n, selectForUpdate)
		want := slices.Insert([]int{1, 2, 3, 4, 5, 6, 7, 8, 9}, c.place, n)
		if got := h.drain(c.writes); !slices.Equal(got, want) {
			t.Errorf("%s: order %v, want %v", c.name, got, want)
		}
	}
}

func TestPostgresSharersPassTheQueueAfterAnUpdate(t *testing.T) {
	for writes, want := range map[bool][]int{false: {1}, true: {1, 3}} {
		h := newIdleRow(4, racing, 1)
		for slot, op := range []txnproto.Op{selectForUpdate, selectForShare, plainUpdate, selectForShare} {
			h.request(slot, op)
		}
		if h.finish(0, writes); !slices.Equal(h.granted, want) {
			t.Errorf("updated %v: granted %v, want %v", writes, h.granted, want)
		}
	}
}
