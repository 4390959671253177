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
	key         txnproto.Key
	live, ended []txnproto.TxnID
}

func (s *Shard) stuck(b *branch) stuckBranch {
	w := stuckBranch{txn: b.tx.ID, key: b.blockedKey}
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
