package conflict

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"interleave/sim/stepwise"
	"interleave/txnproto/history"
	"interleave/txnproto/schedule"
)

// maxOrders limits the schedules that are executed for one cycle.
const maxOrders = 400

// OfAnomaly returns a schedule with the transactions of a cycle that the checker has found in a run, reduced to the operations
// on that cycle. It prefers an order in which the protocol allows the anomaly again. Its Step is "".
func OfAnomaly(protocol string, params map[string]string, h *history.Result) (*Reproduction, error) {
	anomalies := slices.Clone(h.Anomalies)
	if !h.OK {
		anomalies = slices.DeleteFunc(anomalies, func(a history.Anomaly) bool { return !slices.Contains(a.Breaks, h.Promised) && a.Against == nil })
	}
	if len(anomalies) == 0 {
		return nil, errors.New("this run has no anomaly")
	}
	slices.SortStableFunc(anomalies, func(a, b history.Anomaly) int { return len(a.Cycle) - len(b.Cycle) })
	var fallback *Reproduction
	for i := range anomalies {
		c := newCycle(&anomalies[i])
		if c == nil {
			continue
		}
		orders := c.orders()
		for _, text := range orders {
			if allows(protocol, params, text) {
				return &Reproduction{Schedule: text, Story: c.story()}, nil
			}
		}
		if fallback == nil && orders != nil {
			fallback = &Reproduction{Schedule: orders[0], Story: c.story() + " On one node, the protocol prevents this: its failure needs " +
				"several shards, a fault or further operations, which simulate test searches."}
		}
	}
	if fallback == nil {
		return nil, fmt.Errorf("no schedule can show this anomaly: %s", strings.TrimSpace(anomalies[0].Explain()))
	}
	return fallback, nil
}

func allows(protocol string, params map[string]string, text string) bool {
	s, err := schedule.Parse(text)
	if err != nil {
		return false
	}
	r, err := stepwise.Run(protocol, params, s, stepwise.Options{})
	return err == nil && r.Anomalies != nil
}

// A cycle has the operations of an anomaly. Its transactions are numbered from 1, in the order of the edges.
type cycle struct {
	anomaly *history.Anomaly
	ops     []cycleOp
	// before has the pairs of operations whose order makes the edges. visible adds those that matter if a write becomes visible at its commit.
	before, visible [][2]cycleOp
}

// A cycleOp is a read, a write or a commit.
type cycleOp struct {
	letter byte
	txn    int
	item   string
}

func (op cycleOp) String() string {
	if op.item == "" {
		return fmt.Sprintf("%c%d", op.letter, op.txn)
	}
	return fmt.Sprintf("%c%d(%s)", op.letter, op.txn, op.item)
}

// newCycle returns nil for an anomaly that is no cycle of conflicts on rows.
func newCycle(a *history.Anomaly) *cycle {
	c := &cycle{anomaly: a}
	if len(a.Cycle) == 0 || len(a.Cycle) > len(itemNames) {
		return nil
	}
	var keys []history.Key
	for i, e := range a.Cycle {
		if !slices.Contains(keys, e.Key) {
			keys = append(keys, e.Key)
		}
		item := itemNames[slices.Index(keys, e.Key)]
		from, to := cycleOp{'w', i + 1, item}, cycleOp{'w', (i+1)%len(a.Cycle) + 1, item}
		fromCommit, toCommit := cycleOp{'c', from.txn, ""}, cycleOp{'c', to.txn, ""}
		switch e.Kind {
		case history.WW:
			c.visible = append(c.visible, [2]cycleOp{fromCommit, toCommit})
		case history.WR:
			to.letter = 'r'
			c.visible = append(c.visible, [2]cycleOp{fromCommit, to})
		case history.RW:
			from.letter = 'r'
		case history.PredicateRW, history.RealTime:
			return nil
		}
		c.before = append(c.before, [2]cycleOp{from, to}, [2]cycleOp{from, fromCommit}, [2]cycleOp{to, toCommit})
		for _, op := range []cycleOp{from, to, fromCommit} {
			if !slices.Contains(c.ops, op) {
				c.ops = append(c.ops, op)
			}
		}
	}
	for _, op := range c.ops {
		if write := (cycleOp{'w', op.txn, op.item}); op.letter == 'r' && slices.Contains(c.ops, write) {
			c.before = append(c.before, [2]cycleOp{op, write}) // A read of its own write is no conflict.
		}
	}
	slices.SortStableFunc(c.ops, func(a, b cycleOp) int { return strings.IndexByte("rwc", a.letter) - strings.IndexByte("rwc", b.letter) })
	return c
}

// orders returns the schedules that have the cycle. Each is followed by itself with explicit begins, because a protocol may
// allow it only at certain ages.
func (c *cycle) orders() (all []string) {
	var ascending, descending string
	for i := range c.anomaly.Cycle {
		ascending, descending = fmt.Sprintf("%sb%d ", ascending, i+1), fmt.Sprintf("b%d %s", i+1, descending)
	}
	var extend func(done []cycleOp, rules [][2]cycleOp)
	extend = func(done []cycleOp, rules [][2]cycleOp) {
		if len(done) == len(c.ops) {
			text := strings.Trim(fmt.Sprint(done), "[]")
			all = append(all, text, ascending+text, descending+text)
		}
		for _, op := range c.ops {
			isEarly := func(rule [2]cycleOp) bool { return rule[1] == op && !slices.Contains(done, rule[0]) }
			if len(all) >= maxOrders || slices.Contains(done, op) || slices.ContainsFunc(rules, isEarly) {
				continue
			}
			if extend(append(slices.Clip(done), op), rules); all == nil {
				return // The rules contradict each other.
			}
		}
	}
	if extend(nil, slices.Concat(c.before, c.visible)); all == nil {
		extend(nil, c.before)
	}
	return all
}

func (c *cycle) story() string {
	var edges []string
	for _, e := range c.anomaly.Cycle {
		edges = append(edges, e.Because)
	}
	return fmt.Sprintf("The run has this %s: %s. The schedule numbers these transactions from T1, and has only their conflicts.",
		c.anomaly.Title(), strings.Join(edges, ". "))
}
