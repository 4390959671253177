//go:build slow

package postgres

import (
	"fmt"
	"math"
	"math/rand/v2"
	"testing"
	"time"

	"interleave/internal/kernel/event"
	simrng "interleave/internal/kernel/rng"
	"interleave/txnproto"
	"interleave/txnproto/controltest"
)

// loggingHost records all that a controller tells its host, except for its timers. It is not the detector's shard.
type loggingHost struct {
	txnproto.Host
	loop    *event.Loop
	expire  event.HandlerID
	shards  int
	waiting map[*txnproto.Txn]bool
	failed  map[*txnproto.Txn]bool
	log     []string
}

func (h *loggingHost) record(what ...any) {
	h.log = append(h.log, fmt.Sprintln(int64(h.Now()), h.Stats().Work, what))
}

func (h *loggingHost) Rand() *simrng.Stream                             { return h.Host.(txnproto.RandHost).Rand() }
func (h *loggingHost) Now() event.Time                                  { return h.loop.Now() }
func (h *loggingHost) Shards() int                                      { return h.shards }
func (h *loggingHost) Shard() txnproto.ShardID                          { return txnproto.ShardID(h.shards - 1) }
func (h *loggingHost) Cancel(t event.Timer) bool                        { return h.loop.Cancel(t) }
func (h *loggingHost) Send(_ txnproto.ShardID, m *txnproto.PeerMessage) { h.record(*m) }

func (h *loggingHost) After(d time.Duration, arg uint64) event.Timer {
	return h.loop.Schedule(h.Now().Add(d), h.expire, arg)
}

func (h *loggingHost) Blocked(tx *txnproto.Txn, k txnproto.Key, on []txnproto.TxnID) {
	h.record(tx.ID, k, on)
}

func (h *loggingHost) Resolve(tx *txnproto.Txn, v txnproto.Answer) {
	h.waiting[tx], h.failed[tx] = v.IsWaiting(), !v.IsGranted()
	h.record(tx.ID, v)
}

// randomRun returns the log of random transactions on a few rows, and whether any cohort formed.
func randomRun(seed uint64, minQueue int) (log []string, cohorts bool) {
	rng := rand.New(rand.NewPCG(seed, 1))
	h := &loggingHost{loop: event.New(), shards: 1 + rng.IntN(2), waiting: map[*txnproto.Txn]bool{}, failed: map[*txnproto.Txn]bool{}}
	wakeupTime := time.Duration(seed%2) * 20 * time.Millisecond
	var c *Controller
	controltest.NewBare(&txnproto.Protocol{New: func(bare txnproto.Host, _ txnproto.Params) txnproto.Controller {
		h.Host = bare
		c = New(h, Config{DeadlockTimeout: time.Second, LockTimeout: time.Duration(rng.IntN(4)) * time.Second, WakeupTime: wakeupTime})
		return c
	}}, 3)
	c.waits.timers.minQueue = minQueue
	h.expire = h.loop.Handle("timer", c.Timer)
	txns, keys, unusual := make([]txnproto.Txn, 12), 1+rng.IntN(3), 4<<rng.IntN(4)
	strengths := []txnproto.Strength{txnproto.ForKeyShare, txnproto.ForShare, txnproto.ForNoKeyUpdate, txnproto.ForUpdate}
	for step := range 1000 {
		h.loop.RunUntil(h.Now().Add(time.Duration(rng.Int64N(int64(40 * time.Millisecond)))))
		slot := rng.IntN(len(txns))
		tx := &txns[slot]
		if h.waiting[tx] && rng.IntN(100) > 0 {
			continue
		}
		if tx.ID == 0 || h.failed[tx] || rng.IntN(3) > 0 {
			outcome := txnproto.Committed
			if h.failed[tx] || rng.IntN(unusual) == 0 {
				outcome = txnproto.Aborted
			}
			if tx.ID != 0 {
				c.Finish(tx, outcome)
			}
			tx.Reset()
			tx.ID, tx.Slot = txnproto.TxnID(step+1), slot
			h.loop.RunUntil(h.Now().Add(time.Duration(rng.IntN(4))))
		}
		op := &txnproto.Op{Kind: txnproto.Write, Key: txnproto.Key(rng.IntN(keys))}
		switch rng.IntN(2 * unusual) {
		case 0, 1:
			op.Kind, op.Strength = txnproto.ReadForUpdate, strengths[rng.IntN(len(strengths))]
		case 2:
			op.Kind = txnproto.LockExclusive
		case 3:
			op.Timeout = 300 * time.Millisecond
		}
		h.Resolve(tx, c.Access(tx, op))
		if op.Kind == txnproto.Write {
			tx.SetPut(txnproto.Put{Key: op.Key})
		}
	}
	return append(h.log, "end"), len(c.waits.timers.cohorts) > 0
}

func TestCohortsChangeNothing(t *testing.T) {
	const seeds = 200
	withCohorts := 0
	for seed := range uint64(seeds) {
		want, _ := randomRun(seed, math.MaxInt)
		got, cohorts := randomRun(seed, 2)
		if cohorts {
			withCohorts++
		}
		for i := range want {
			if got[i] != want[i] {
				t.Fatalf("seed %d, entry %d: got %swant %s", seed, i, got[i], want[i])
			}
		}
	}
	if withCohorts < seeds/2 {
		t.Errorf("only %d of %d runs formed a cohort", withCohorts, seeds)
	}
}
