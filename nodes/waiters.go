package nodes

import (
	"fmt"
	"iter"
	"slices"
	"strings"

	"interleave/internal/kernel/event"
	"interleave/txnproto"
)

// waiter is a blocked branch, with the blockers that its controller named when the wait began.
type waiter struct {
	txn         txnproto.TxnID
	shard       txnproto.ShardID
	key         txnproto.Key
	live, ended []txnproto.TxnID
}

// orphaned reports whether all blockers have ended, which is the mark of a lost wakeup or a leaked lock.
func (w waiter) orphaned() bool { return len(w.live) == 0 && len(w.ended) > 0 }

func (w waiter) String() string {
	text := fmt.Sprintf("%v waits for key %d on %v", w.txn, w.key, w.shard)
	blockers, remark := w.live, ""
	if w.orphaned() {
		blockers, remark = w.ended, ", which has already ended"
		if len(blockers) > 1 {
			remark = ", which have already ended"
		}
	}
	switch n := len(blockers); {
	case n == 0:
		return text
	case blockers[0] == 0: // the controller has kept a Txn after Finish, and the host has cleared it
		return text + " (blocked by a transaction that has already ended)"
	case n == 1:
		return fmt.Sprintf("%s (blocked by %v%s)", text, blockers[0], remark)
	case n == 2:
		return fmt.Sprintf("%s (blocked by %v and %v%s)", text, blockers[0], blockers[1], remark)
	default:
		return fmt.Sprintf("%s (blocked by %v and %d others%s)", text, blockers[0], len(blockers)-1, remark)
	}
}

// WhoWaits says which attempts have waited since then or longer, for which keys, and who blocks them. It names a
// few and counts the others. Those whose blockers have already ended come first, because the others often wait
// behind them.
func (c *Cluster) WhoWaits(since event.Time) string {
	var orphans, others []waiter
	for _, w := range c.waiters(since) {
		if w.orphaned() {
			orphans = append(orphans, w)
		} else {
			others = append(others, w)
		}
	}
	return describeWaiters(append(orphans, others...))
}

// WhoWaitsForEnded is like WhoWaits, but has only the attempts whose blockers have all ended.
func WhoWaitsForEnded(c *Cluster, since event.Time) string {
	return describeWaiters(slices.DeleteFunc(c.waiters(since), func(w waiter) bool { return !w.orphaned() }))
}

// WaitsFor yields each attempt that has waited since then or longer, with each of its blockers that is still active.
func WaitsFor(c *Cluster, since event.Time) iter.Seq2[txnproto.TxnID, txnproto.TxnID] {
	waiters := c.waiters(since)
	return func(yield func(blocked, blocker txnproto.TxnID) bool) {
		for _, w := range waiters {
			for _, blocker := range w.live {
				if !yield(w.txn, blocker) {
					return
				}
			}
		}
	}
}

func describeWaiters(waiters []waiter) string {
	const most = 4
	var texts []string
	for _, w := range waiters[:min(most, len(waiters))] {
		texts = append(texts, w.String())
	}
	if len(waiters) > most {
		texts = append(texts, fmt.Sprintf("and %d more", len(waiters)-most))
	}
	return strings.Join(texts, ", ")
}

// waiters returns the branches that have been blocked since then or longer.
func (c *Cluster) waiters(since event.Time) []waiter {
	live := map[txnproto.TxnID]bool{}
	for _, b := range c.branches {
		if !b.Ended {
			live[b.Tx.ID] = true
		}
	}
	var waiters []waiter
	for shard, b := range c.branches {
		if !b.Blocked || b.WaitSince > since {
			continue
		}
		w := waiter{txn: b.Tx.ID, shard: shard, key: b.WaitKey}
		for _, blocker := range c.serving[shard].host.Blockers(b.Tx) {
			if live[blocker] {
				w.live = append(w.live, blocker)
			} else {
				w.ended = append(w.ended, blocker)
			}
		}
		waiters = append(waiters, w)
	}
	return waiters
}
