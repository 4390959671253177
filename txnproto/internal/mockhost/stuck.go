package mockhost

import (
	"fmt"
	"slices"
	"strings"

	"interleave/txnproto"
)

// explainStuck appends to err a line for each of the first few waiting branches, with its blockers, and then the
// calls of these transactions. Branches with a blocker that has ended come first, because the others often wait
// behind them.
func (d *Driver) explainStuck(err error) error {
	const most = 3
	var orphans, others []stuckBranch
	for _, s := range d.Shards {
		for _, b := range s.slots {
			if b == nil || !b.wait {
				continue
			}
			if w := s.stuck(b); len(w.ended) > 0 && len(w.live) == 0 {
				orphans = append(orphans, w)
			} else {
				others = append(others, w)
			}
		}
	}
	all := append(orphans, others...)
	if cycle := firstCycle(all); cycle != nil {
		err = fmt.Errorf("%w\n  %s", err, d.blameDeadlock(cycle))
	}
	var involved []txnproto.TxnID
	for _, w := range all[:min(most, len(all))] {
		err = fmt.Errorf("%w\n  %s", err, w.describe(d.Protocol))
		involved = slices.Concat(involved, []txnproto.TxnID{w.txn}, w.live, w.ended)
	}
	if len(all) > most {
		err = fmt.Errorf("%w\n  and %d more", err, len(all)-most)
	}
	return d.withCalls(err, involved...)
}

// stuckBranch is a waiting branch, with the blockers that the controller has named in its latest Host.Blocked.
type stuckBranch struct {
	txn         txnproto.TxnID
	shard       txnproto.ShardID
	key         txnproto.Key
	live, ended []txnproto.TxnID
}

// firstCycle returns the members of a cycle of waits, or nil.
func firstCycle(stuck []stuckBranch) (cycle []stuckBranch) {
	g := waitsFor{edges: map[txnproto.TxnID][]txnproto.TxnID{}}
	for _, w := range stuck {
		g.edges[w.txn] = append(g.edges[w.txn], w.live...)
	}
	first := slices.IndexFunc(stuck, func(w stuckBranch) bool { return g.leads(w.txn, w.txn) })
	for _, w := range stuck {
		if first >= 0 && g.leads(w.txn, stuck[first].txn) && g.leads(stuck[first].txn, w.txn) {
			cycle = append(cycle, w)
		}
	}
	return cycle
}

// blameDeadlock marks the wait that has closed a cycle, and says where that cycle is. Under a protocol that sends messages,
// no single decision is wrong, because its detector may break the cycle later. Under one with timestamps, an earlier wait can be
// the wrong one.
func (d *Driver) blameDeadlock(cycle []stuckBranch) string {
	var shards []txnproto.ShardID
	closing := 0
	for _, w := range cycle {
		shards = append(shards, w.shard)
		closing = max(closing, d.lastAnswer(w.txn, w.shard))
	}
	slices.Sort(shards)
	where := "a deadlock on one shard"
	if shards = slices.Compact(shards); len(shards) > 1 {
		where = fmt.Sprintf("a deadlock across the shards %s, of which no controller sees the whole cycle", strings.Trim(fmt.Sprint(shards), "[]"))
	}
	if slices.ContainsFunc(d.callLog, func(c loggedCall) bool { return c.kind == callReceive || c.kind == callTimer }) {
		return where + ": the timers and messages have not broken it"
	}
	if d.Protocol.Draws != 0 {
		return where + ": does every wait respect the ages?"
	}
	d.blame(closing, "this wait closes the cycle, which nothing breaks")
	return where
}

func (s *Shard) stuck(b *branch) stuckBranch {
	w := stuckBranch{txn: b.tx.ID, shard: s.id, key: b.blockedKey}
	for _, id := range b.blockers {
		if slices.ContainsFunc(s.slots, func(o *branch) bool { return o != nil && o.tx.ID == id }) {
			w.live = append(w.live, id)
		} else {
			w.ended = append(w.ended, id)
		}
	}
	return w
}

func (w stuckBranch) describe(p *txnproto.Protocol) string {
	switch {
	case len(w.live) > 0:
		return fmt.Sprintf("%v waits for key %d, blocked by %s", w.txn, w.key, strings.Trim(fmt.Sprint(w.live), "[]"))
	case len(w.ended) > 0:
		return fmt.Sprintf("%v waits for key %d, blocked by %v, which has already ended\n"+
			"  (does Finish release everything, and call Host.Resolve for waiters?)", w.txn, w.key, w.ended[0])
	default:
		return w.txn.String() + " waits, " + Term(p, "and the controller has not called Host.Blocked", "but names no blocker, and nothing wakes it")
	}
}
