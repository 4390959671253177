package webschedule

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"

	"interleave/sim/stepwise/trace"
	"interleave/sim/stepwise/tracefmt"
	"interleave/txnproto"
	"interleave/txnproto/schedule"
)

// panels are the parts of the state that a run has at any step. Every step shows them all, so that the layout is stable.
type panels struct{ locks, timestamps, versions bool }

func panelsOf(steps []trace.Step) (p panels) {
	for i := range steps {
		state := steps[i].State
		if state == nil {
			continue
		}
		p.locks = p.locks || len(state.Locks) > 0
		for _, item := range state.Items {
			p.timestamps, p.versions = p.timestamps || item.RTS != nil, p.versions || item.Versions != nil
		}
	}
	return p
}

// tables shows the state at a step.
func (p panels) tables(state *trace.State, s *trace.Step) (tables []Table) {
	if p.locks {
		tables = append(tables, lockTable(state, s))
	}
	if p.timestamps {
		tables = append(tables, timestampTable(state))
	}
	if p.versions {
		tables = append(tables, versionTable(state))
	}
	if !p.locks || p.versions { // Otherwise the lock table shows the same accesses.
		tables = append(tables, transactionTable(state))
	}
	return tables
}

func newLockTable() Table {
	return Table{Title: "Lock table", Heads: []string{"Item", "Holders", "Waiters, in order"}, Empty: "No item is locked."}
}

// lockTable strikes out the request of a deadlock's victim, because state is then the one before its abort.
func lockTable(state *trace.State, s *trace.Step) Table {
	t := newLockTable()
	for _, q := range state.Locks {
		cells := row(lockedObject(q), "", "")
		for _, r := range q.Holders {
			cells[1].Chips = append(cells[1].Chips, Chip{Name: r.Txn.String(), Phrase: Phrase{Text: lockMode(r)}})
		}
		for _, r := range q.Queue {
			chip := Chip{Name: r.Txn.String(), Phrase: Phrase{lockMode(r), Waits}}
			if isDeadlockVictim(s) && r.Txn == s.Txn {
				chip.Tone, chip.Refused = Bad, true
			}
			cells[2].Chips = append(cells[2].Chips, chip)
		}
		t.Rows = append(t.Rows, cells)
	}
	if s.Decision == trace.Aborted && s.Before.HoldsLocks(s.Txn) {
		t.Note = fmt.Sprintf("The abort releases %v's locks.", s.Txn)
	}
	return t
}

func lockedObject(q trace.LockQueue) string {
	switch q.Scope {
	case txnproto.ScopeRow:
		return string(q.Item)
	case txnproto.ScopeRange:
		return string(q.Item + ".." + q.Last)
	case txnproto.ScopeEnd:
		return "last gap"
	case txnproto.ScopeTable:
		return "all items"
	case txnproto.ScopeTxn:
		return "end of " + q.Txn.String()
	default:
		panic("webschedule: unknown lock scope " + string(q.Scope))
	}
}

func lockMode(r trace.LockRequest) string {
	switch {
	case r.Gap == "":
		return tracefmt.ModeName(r.Mode)
	case r.Mode == "":
		return "gap " + r.Gap
	default:
		return r.Mode + ", gap " + r.Gap
	}
}

func timestampTable(state *trace.State) Table {
	t := Table{Title: "Timestamps", Heads: []string{"Item", "Read (RTS)", "Write (WTS)", "Uncommitted"}}
	for _, item := range state.Items {
		last := cmp.Or(schedule.JoinTxns(item.Uncommitted, ", "), "–")
		if item.CommitBit != nil {
			t.Heads[3], last = "Commit bit", strconv.FormatBool(*item.CommitBit)
		}
		t.Rows = append(t.Rows, row(string(item.Item), strconv.FormatUint(*item.RTS, 10), strconv.FormatUint(*item.WTS, 10), last))
	}
	return t
}

func versionTable(state *trace.State) Table {
	t := Table{Title: "Versions", Heads: []string{"Item", "Oldest first"}}
	for _, item := range state.Items {
		cells := row(string(item.Item), "")
		for _, v := range item.Versions {
			cells[1].Chips = append(cells[1].Chips, versionChip(item.Item, v))
		}
		t.Rows = append(t.Rows, cells)
	}
	return t
}

// versionChip names a version by its write timestamp if it has one, and otherwise by its value.
func versionChip(item schedule.Item, v trace.Version) Chip {
	name, facts := v.Number(), []string{"initial"}
	if v.State == trace.Absent {
		name = "absent"
	}
	if v.Writer != nil {
		facts[0] = "by " + v.Writer.String()
	}
	if v.WTS != nil {
		name = strings.TrimSuffix(fmt.Sprintf("%s@%d=%s", item, *v.WTS, name), "=")
		facts = append(facts, fmt.Sprintf("RTS %d", *v.RTS))
	}
	if !v.Committed {
		facts = append(facts, "uncommitted")
	}
	return Chip{Name: name, Phrase: Phrase{Text: strings.Join(facts, ", ")}}
}

var statusTones = map[trace.Status]Tone{trace.StatusBlocked: Waits, trace.StatusCommitted: Good, trace.StatusAborted: Bad}

func newTransactionTable() Table {
	return Table{Title: "Read and write sets", Heads: []string{"Txn", "Read", "Written", "Status"}, Empty: "No transaction is active."}
}

func transactionTable(state *trace.State) Table {
	t := newTransactionTable()
	for _, x := range state.Transactions {
		cells := row(x.Txn.String(), listOrDash(x.ReadSet), listOrDash(x.WriteSet), strings.ReplaceAll(string(x.Status), "-", " "))
		cells[3].Tone = statusTones[x.Status]
		t.Rows = append(t.Rows, cells)
	}
	return t
}

func intersectionTable(all []trace.Intersection) *Table {
	t := &Table{Title: "Validation", Heads: []string{"Must be empty", "Sets", "Result", "Compared because"}}
	set := func(items []string) string { return "{" + strings.Join(items, ", ") + "}" }
	for _, x := range all {
		name := fmt.Sprintf("%s(%v) ∩ %s(%v)", x.Own.Kind, x.Own.Txn, x.Other.Kind, x.Other.Txn)
		cells := row(name, set(x.Own.Items)+" ∩ "+set(x.Other.Items), set(x.Common), tracefmt.OverlapText(x))
		if len(x.Common) > 0 {
			cells[2].Tone = Bad
		}
		t.Rows = append(t.Rows, cells)
	}
	return t
}

// linesTable is a table without headings, with one line of text in each row.
func linesTable(title string, lines []string, empty string) Table {
	t := Table{Title: title, Empty: empty}
	for _, line := range lines {
		t.Rows = append(t.Rows, row(line))
	}
	return t
}
