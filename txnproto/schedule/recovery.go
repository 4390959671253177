package schedule

import (
	"fmt"
	"strings"
)

// The classes of recovery, after Bernstein, Hadzilacos and Goodman, section 2.4, and
// for rigorous Breitbart, Georgakopoulos, Rusinkiewicz and Silberschatz, "On rigorous
// transaction scheduling", IEEE TSE 17(9), 1991. Ours differ in one thing: a write
// that a rollback to a savepoint has undone ceases to matter there, as at an abort.

// serial: all operations of one transaction before all of another. A written begin
// counts for nothing: it touches no data.
func (a *analysis) serial() Finding {
	current := -1
	ended := make([]int, len(a.members)) // step after which another took over
	for i, op := range a.s.Ops {
		t := a.index(op.Txn)
		if op.Kind == Begin || t == current {
			continue
		}
		if ended[t] > 0 {
			return no(Serial, "%s is interleaved with %v, which continues with %s", a.op(ended[t]), op.Txn, a.op(i))
		}
		if current >= 0 {
			ended[current] = i
		}
		current = t
	}
	if len(a.members) < 2 {
		return yes(Serial, "fewer than two transactions")
	}
	// A transaction that never ends overlaps all later ones. Textbooks also write serial schedules without any commits.
	for t, m := range a.members {
		switch {
		case m.end != never || ended[t] == 0:
		case len(a.active()) == len(a.members):
			return yes(Serial, "transactions are not interleaved, if each commits before the next starts")
		default:
			return no(Serial, "%s runs while %v is still active", a.op(ended[t]), m.txn)
		}
	}
	return yes(Serial, "transactions are not interleaved")
}

// recoverable: who reads from another commits after it.
func (a *analysis) recoverable() Finding {
	reads := 0
	for i, r := range a.acc {
		w, ok := a.readsFromOther(i)
		if !ok {
			continue
		}
		reads++
		reader, writer := a.members[r.txn], a.members[w.txn]
		switch {
		case reader.fate != Commit:
		case w.undone != never:
			return no(Recoverable, "%s reads from %s, which is undone at step %d (%s), and %v commits at step %d",
				a.at(i), a.op(w.step), w.undone+1, a.s.Ops[w.undone].name(), reader.txn, reader.end+1)
		case writer.end == never:
			return no(Recoverable, "%s reads from %s, and %v commits at step %d although %v has not committed",
				a.at(i), a.op(w.step), reader.txn, reader.end+1, writer.txn)
		case writer.end > reader.end:
			return no(Recoverable, "%s reads from %s, and %v commits at step %d, before %v at step %d",
				a.at(i), a.op(w.step), reader.txn, reader.end+1, writer.txn, writer.end+1)
		}
	}
	active := a.active()
	switch {
	case reads == 0 && len(active) < 2:
		return yes(Recoverable, "no transaction reads from another")
	case reads == 0:
		return yes(Recoverable, "no transaction reads from another, so any commit order keeps it recoverable")
	case len(active) == 0:
		return yes(Recoverable, "transactions commit only after those they read from")
	default:
		return yes(Recoverable, "so far; %s", a.commitOrders(active))
	}
}

// active returns the transactions that neither commit nor abort.
func (a *analysis) active() []Txn {
	var active []Txn
	for _, m := range a.members {
		if m.fate == Begin {
			active = append(active, m.txn)
		}
	}
	return active
}

// maxCommitOrders is how many commit orders a finding lists.
const maxCommitOrders = 6

// commitOrders says in which orders the active transactions can commit so that the schedule stays recoverable.
// These are the topological orders of the reads-from relation among them.
func (a *analysis) commitOrders(active []Txn) string {
	const none = "no commit order keeps it recoverable, because "
	g := &Graph{Txns: active}
	for i, r := range a.acc {
		w, ok := a.readsFromOther(i)
		if !ok || a.members[r.txn].fate != Begin {
			continue
		}
		reader, writer := a.txn(r.txn), a.txn(w.txn)
		if w.undone != never {
			return none + fmt.Sprintf("%s reads from %s, which is undone at step %d: %v must abort", a.at(i), a.op(w.step), w.undone+1, reader)
		}
		if a.members[w.txn].fate == Begin && g.Edge(writer, reader) == nil {
			g.Edges = append(g.Edges, Edge{From: writer, To: reader})
		}
	}
	var reads []string
	if cycle := shortestCycle(len(active), func(i, j int) bool { return g.Edge(active[i], active[j]) != nil }); len(cycle) > 0 {
		for i, writer := range cycle[:len(cycle)-1] {
			reads = append(reads, fmt.Sprintf("%v reads from %v", active[cycle[i+1]], active[writer]))
		}
		return none + strings.Join(reads, " and ") + ": they must abort"
	}
	if len(active) == 1 {
		return fmt.Sprintf("it stays recoverable if %v commits", active[0])
	}
	if len(g.Edges) == 0 {
		return "any commit order of " + JoinTxns(active, ", ") + " keeps it recoverable"
	}
	for _, e := range g.Edges[:min(len(g.Edges), maxCommitOrders)] {
		reads = append(reads, fmt.Sprintf("%v reads from %v", e.To, e.From))
	}
	if len(g.Edges) > len(reads) {
		reads = append(reads, "and so on")
	}
	return fmt.Sprintf("%s, so only %s", strings.Join(reads, ", "), describeCommitOrders(g.topological(maxCommitOrders)))
}

func describeCommitOrders(orders Orders) string {
	var list []string
	for _, order := range orders.List {
		list = append(list, JoinTxns(order, " "))
	}
	switch more := orders.Count - len(list); {
	case orders.Count == 1:
		return "the commit order " + list[0] + " keeps it recoverable"
	case orders.More:
		list = append(list, fmt.Sprintf("and over %d more", more))
	case more > 0:
		list = append(list, fmt.Sprintf("and %d more", more))
	}
	return "these commit orders keep it recoverable: " + strings.Join(list, "; ")
}

// readsFromOther returns the write that access i read, when it is another transaction's.
func (a *analysis) readsFromOther(i int) (w access, ok bool) {
	r := a.acc[i]
	if r.write || r.source == initial || a.acc[r.source].txn == r.txn {
		return access{}, false
	}
	return a.acc[r.source], true
}

// cascadeless: only committed writes are read.
func (a *analysis) cascadeless() Finding {
	for i, r := range a.acc {
		if w, ok := a.readsFromOther(i); ok && a.open(w, r.step) {
			return no(Cascadeless, "%s reads from %s before %v has committed: an abort of %v would cascade to %v",
				a.at(i), a.op(w.step), a.txn(w.txn), a.txn(w.txn), a.txn(r.txn))
		}
	}
	return yes(Cascadeless, "no transaction reads another's uncommitted write")
}

// strict: nothing that an open transaction has written is read or written.
func (a *analysis) strict() Finding {
	if x, y, ok := a.conflictWithOpen(false); ok {
		return no(Strict, "%s follows %s while %v is active", a.at(y), a.at(x), a.txn(a.acc[x].txn))
	}
	return yes(Strict, "no transaction reads or overwrites another's uncommitted write")
}

// rigorous: strict, and nothing that an open transaction has read is written.
func (a *analysis) rigorous() Finding {
	if x, y, ok := a.conflictWithOpen(true); ok {
		return no(Rigorous, "%s conflicts with %s while %v is active", a.at(y), a.at(x), a.txn(a.acc[x].txn))
	}
	return yes(Rigorous, "no operation conflicts with an earlier one of an active transaction")
}

// conflictWithOpen returns the first access that conflicts with an earlier one of a
// transaction not yet ended, and that one.
func (a *analysis) conflictWithOpen(reads bool) (x, y int, ok bool) {
	for y := range a.acc {
		for x := range y {
			if conflicting(a.acc[x], a.acc[y]) && (reads || a.acc[x].write) && a.open(a.acc[x], a.acc[y].step) {
				return x, y, true
			}
		}
	}
	return 0, 0, false
}

// commitOrdered: committed transactions commit in the order of their conflicts
// (Weikum and Vossen, Transactional Information Systems, 2002, section 3.8: COCSR).
// As in the precedence graph g, unfinished transactions count as committed. They can commit
// only after the end of the schedule, but in any order.
func (a *analysis) commitOrdered(g *Graph) Finding {
	for j, kj := range a.kept {
		for _, ki := range a.kept[:j] {
			x, y := a.acc[ki], a.acc[kj]
			if !conflicting(x, y) {
				continue
			}
			ex, ey := a.members[x.txn].end, a.members[y.txn].end
			if ex == never && ey != never {
				return no(CommitOrdered, "%s precedes %s, but %v commits at step %d, while %v is still active",
					a.at(ki), a.at(kj), a.txn(y.txn), ey+1, a.txn(x.txn))
			}
			if ex > ey {
				return no(CommitOrdered, "%s precedes %s, but %v commits at step %d, before %v at step %d",
					a.at(ki), a.at(kj), a.txn(y.txn), ey+1, a.txn(x.txn), ex+1)
			}
		}
	}
	if len(g.Cycle) > 0 {
		return no(CommitOrdered, "no commit order can match the cycle %s", JoinTxns(g.Cycle, " → "))
	}
	if len(a.active()) > 1 {
		return yes(CommitOrdered, "so far; the unfinished transactions can commit in the conflict order")
	}
	if len(a.alive) < 2 {
		return yes(CommitOrdered, "fewer than two transactions commit")
	}
	return yes(CommitOrdered, "the commit order matches the conflict order")
}
