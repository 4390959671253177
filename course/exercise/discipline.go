package exercise

import (
	"cmp"
	"fmt"
	"slices"

	"interleave/sim/stepwise/trace"
	"interleave/txnproto/locking/lockmode"
	"interleave/txnproto/schedule"
	"interleave/txnproto/schedule/notation"
)

// Verdict says whether a property holds, and otherwise which step violates it.
type Verdict struct {
	Holds bool `json:"holds"` // whether the property holds
	// NotChecked is true if the exercise does not decide the property. "holds" is then false, and means nothing.
	NotChecked bool   `json:"not_checked,omitempty"`
	Because    string `json:"because,omitempty"` // the reason in words
}

// needsHierarchy is the verdict on a property that depends on an undeclared hierarchy.
func needsHierarchy(because string) Verdict {
	return Verdict{NotChecked: true, Because: because + "; declare the hierarchy before the first step"}
}

// violate keeps the first violation.
func (v *Verdict) violate(format string, args ...any) {
	if v.Holds || v.NotChecked {
		*v = Verdict{Because: fmt.Sprintf(format, args...)}
	}
}

// Discipline has the properties of Eswaran, Gray, Lorie and Traiger 1976, for a lock exercise as it is written.
type Discipline struct {
	Transactions []TxnDiscipline `json:"transactions"` // the properties of each transaction
	// Legal is whether no two transactions hold conflicting locks, so that no request has to wait. It is absent if the
	// exercise gives no interleaving.
	Legal *Verdict `json:"legal,omitempty"`
	// Serializable is conflict serializability. It is absent if the exercise has neither accesses nor unlocks.
	Serializable *Verdict                 `json:"conflict_serializable,omitempty"`
	Accesses     string                   `json:"accesses,omitempty"`       // the schedule that is tested for serializability
	Class        *schedule.Classification `json:"classification,omitempty"` // the classification of that schedule

	fromLocks bool // Accesses has a read for each S lock and a write for each X lock
	notes     []string
}

// TxnDiscipline has the properties of one transaction.
type TxnDiscipline struct {
	Txn schedule.Txn `json:"transaction"` // the transaction
	// WellFormed is whether it has the lock for each access, and unlocks exactly what it has locked.
	WellFormed Verdict `json:"well_formed"`
	// Intentions is whether it locks each node after its parent, and releases it before. It is absent if the exercise
	// has neither a hierarchy nor intention locks.
	Intentions *Verdict `json:"intention_rules,omitempty"`
	TwoPhase   Verdict  `json:"two_phase"` // whether it acquires no lock after it has released one
	Strict     Verdict  `json:"strict"`    // whether it also keeps its X locks until it commits or aborts
	Rigorous   Verdict  `json:"rigorous"`  // whether it keeps all its locks until then
}

// lockHolder follows one transaction through the exercise.
type lockHolder struct {
	TxnDiscipline
	rules        granularity
	redundant    string // its first request for a lock that it has implicitly
	held         map[string]lockmode.Mode
	firstRelease string
	ended        bool
}

func checkDiscipline(e *notation.Exercise) *Discipline {
	yes, rules := Verdict{Holds: true}, granularityOf(e)
	d, txns, all := &Discipline{Legal: &Verdict{Holds: true}}, transactions(e), items(e)
	holders := make([]*lockHolder, len(txns))
	for i, t := range txns {
		holders[i] = &lockHolder{TxnDiscipline: TxnDiscipline{t, yes, nil, yes, yes, yes}, rules: rules, held: map[string]lockmode.Mode{}}
		if rules.tree != nil {
			holders[i].Intentions = trace.Ref(yes)
		} else if rules.undeclared {
			holders[i].Intentions = trace.Ref(needsHierarchy("the parents of the items are unknown"))
		}
	}
	for i, s := range e.Steps {
		t := holders[slices.Index(txns, schedule.Txn(s.Txn))]
		requests := s.Action == notation.Lock && !covers(t.held[s.Items[0]], modeOf(s.Mode))
		t.step(e.Steps, i, all)
		for _, o := range holders {
			if !requests || o == t {
				continue
			}
			if lock := rules.conflict(o.mode, s.Items[0], t.held[s.Items[0]]); lock != "" {
				d.Legal.violate("%v requests %s while %v holds %s", t.Txn, cite(e.Steps, i), o.Txn, lock)
			}
		}
	}
	// An exercise without unlocks shows only the growing phases.
	showsUnlocks := slices.ContainsFunc(e.Steps, func(s notation.Step) bool { return s.Action == notation.Unlock })
	for _, t := range holders {
		for _, item := range all {
			if t.held[item] != lockmode.None && showsUnlocks {
				t.WellFormed.violate("it never releases its lock on %s", item)
			}
		}
		if !t.TwoPhase.Holds {
			t.Strict, t.Rigorous = t.TwoPhase, t.TwoPhase
		}
		if t.redundant != "" {
			d.notes = append(d.notes, t.redundant)
		}
		d.Transactions = append(d.Transactions, t.TxnDiscipline)
	}
	if e.Unordered {
		d.Legal = nil
	} else {
		d.classify(e, rules)
	}
	return d
}

func cite(steps []notation.Step, i int) string {
	return fmt.Sprintf("%s (step %d)", steps[i].Short(), i+1)
}

func (t *lockHolder) step(steps []notation.Step, i int, all []string) {
	s := steps[i]
	if len(s.Items) == 0 {
		if t.ended = s.Action != notation.Begin; t.ended {
			for _, item := range all {
				if t.held[item] != lockmode.None {
					t.held[item] = remaining(steps, i, item, t.held[item])
				}
			}
		}
		return
	}
	item := s.Items[0]
	switch held := t.held[item]; {
	case s.Action == notation.Read, s.Action == notation.Write:
		t.checkAccess(steps, i)
	case s.Action == notation.Lock:
		t.checkRequest(steps, i)
		if t.held[item] = lockmode.Join(held, modeOf(s.Mode)); t.held[item] != held && t.firstRelease != "" {
			t.TwoPhase.violate("%s follows %s", cite(steps, i), t.firstRelease)
		}
	case held == lockmode.None:
		t.WellFormed.violate("%s finds no lock", cite(steps, i))
	default:
		t.held[item], t.firstRelease = remaining(steps, i, item, held), cmp.Or(t.firstRelease, cite(steps, i))
		t.checkRelease(steps, i)
		if !t.ended {
			t.Rigorous.violate("%s releases a lock before the commit", cite(steps, i))
		}
		if !t.ended && held == lockmode.X && t.held[item] != lockmode.X {
			t.Strict.violate("%s releases an exclusive lock before the commit", cite(steps, i))
		}
	}
}

func (t *lockHolder) mode(item string) lockmode.Mode { return t.held[item] }

func (t *lockHolder) checkAccess(steps []notation.Step, i int) {
	switch s := steps[i]; t.rules.cover(t.mode, s).Kind {
	case trace.MissingLock:
		lock := "exclusive lock"
		if s.Action == notation.Read {
			lock = "shared or " + lock
		}
		if t.rules.tree != nil {
			lock += " on the item or an ancestor"
		}
		t.WellFormed.violate("%s has no %s", cite(steps, i), lock)
	case trace.NoHierarchy:
		if t.WellFormed.Holds {
			t.WellFormed = needsHierarchy("a lock on an ancestor may cover " + cite(steps, i))
		}
	default:
	}
}

func (t *lockHolder) checkRequest(steps []notation.Step, i int) {
	item, mode := steps[i].Items[0], modeOf(steps[i].Mode)
	if missing := t.rules.missingIntention(t.mode, item, mode); missing.Kind != "" {
		modes := "IS or IX"
		if intention(mode) == lockmode.IX {
			modes = "IX or SIX"
		}
		t.Intentions.violate("%s needs %s on its parent %s", cite(steps, i), modes, missing.Item)
	} else if above := t.rules.tree.Ancestors(item); above != nil && covers(implicit(t.held[above[0]]), mode) {
		t.redundant = cmp.Or(t.redundant, fmt.Sprintf("%v does not need %s, because %v(%s) locks %s implicitly. It counts as allowed here; "+
			"a course that permits only the listed parent modes forbids it.", t.Txn, cite(steps, i), t.held[above[0]], above[0], item))
	}
}

// checkRelease tests that an unlock or a downgrade leaves no child without the lock on its parent.
func (t *lockHolder) checkRelease(steps []notation.Step, i int) {
	if child := t.rules.lockedChild(t.mode, steps[i].Items[0]); child.Kind != "" {
		t.Intentions.violate("%s precedes the release of its child %s", cite(steps, i), child.Item)
	}
}

var kinds = map[notation.Action]schedule.Kind{
	notation.Read: schedule.Read, notation.Write: schedule.Write, notation.Commit: schedule.Commit, notation.Abort: schedule.Abort,
}

// classify tests the reads and writes for conflict serializability. If there are none, a legal schedule
// with unlocks is tested on the assumption that a transaction makes full use of each lock.
// An access to a node of a hierarchy is also one to each of its descendants.
func (d *Discipline) classify(e *notation.Exercise, rules granularity) {
	has := func(actions ...notation.Action) bool {
		return slices.ContainsFunc(e.Steps, func(s notation.Step) bool { return slices.Contains(actions, s.Action) })
	}
	otherMode := func(s notation.Step) bool {
		return s.Mode == notation.Update || s.Mode != "" && s.Mode != notation.Shared && s.Mode != notation.Exclusive && rules.tree == nil
	}
	if d.fromLocks = !has(notation.Read, notation.Write); d.fromLocks && (!d.Legal.Holds || !has(notation.Unlock) || slices.ContainsFunc(e.Steps, otherMode)) {
		return
	}
	accesses, err := schedule.New(nil, withDescendants(d.accesses(e), rules.tree))
	if err != nil {
		d.Serializable = &Verdict{NotChecked: true, Because: err.Error()}
		return
	}
	d.Accesses, d.Class = accesses.String(), schedule.Classify(accesses, schedule.Options{})
	switch graph := d.Class.Graph; {
	case len(graph.Cycle) > 0:
		d.Serializable = &Verdict{Because: "the precedence graph has the cycle " + schedule.JoinTxns(graph.Cycle, " → ")}
	case len(graph.Txns) == 0:
		d.Serializable = &Verdict{Holds: true, Because: "no transaction with an access remains"}
	case rules.undeclared && len(graph.Txns) > 1 && len(accesses.Items()) > 1:
		d.Serializable = &Verdict{NotChecked: true, Because: "without the hierarchy, it is unknown whether one item contains another"}
	default:
		d.Serializable = &Verdict{Holds: true, Because: "an equivalent serial order is " + schedule.JoinTxns(d.Class.ConflictOrders.List[0], " ")}
	}
}

func (d *Discipline) accesses(e *notation.Exercise) (ops []schedule.Op) {
	for _, s := range e.Steps {
		kind, ok := kinds[s.Action]
		if mode := implicit(modeOf(s.Mode)); d.fromLocks && s.Action == notation.Lock && mode != lockmode.None {
			if kind, ok = schedule.Read, true; mode == lockmode.X {
				kind = schedule.Write
			}
		}
		if op := (schedule.Op{Kind: kind, Txn: schedule.Txn(s.Txn)}); ok {
			if len(s.Items) > 0 {
				op.Item = schedule.Item(s.Items[0])
			}
			ops = append(ops, op)
		}
	}
	return ops
}

// withDescendants repeats each access for the descendants of its item that are accessed themselves.
func withDescendants(ops []schedule.Op, tree *notation.Hierarchy) (out []schedule.Op) {
	accessed := (&schedule.Schedule{Ops: ops}).Items()
	for _, op := range ops {
		out = append(out, op)
		for i := 0; tree != nil && i < len(accessed) && len(out) <= schedule.MaxOps; i++ {
			if tree.Contains(string(op.Item), string(accessed[i])) {
				out = append(out, schedule.Op{Kind: op.Kind, Txn: op.Txn, Item: accessed[i]})
			}
		}
	}
	return out
}
