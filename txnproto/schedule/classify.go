package schedule

import (
	"fmt"
	"slices"
	"strings"
)

// Options say how a schedule is classified. The zero value serves.
type Options struct {
	// Complete is done first with transactions that neither commit nor abort.
	Complete Completion
	// MaxOrders is how many equivalent serial orders are listed; 0 means 24.
	MaxOrders int
}

// Classification is what Classify found. Its field names in JSON are stable.
type Classification struct {
	Schedule     *Schedule   `json:"-"`
	Text         string      `json:"schedule"`     // the schedule as it was read
	Transactions []TxnStatus `json:"transactions"` // the outcome of each transaction
	Findings     []Finding   `json:"findings"`     // one for each class, in order
	// Graph is the precedence graph of the transactions that have not aborted.
	Graph Graph `json:"precedence_graph"`
	// ConflictOrders are the conflict-equivalent serial orders.
	ConflictOrders Orders `json:"conflict_equivalent_orders"`
	// ViewOrders are the view-equivalent serial orders. They are not searched if there are too many transactions
	// (docs/reference/limits.md).
	ViewOrders Orders      `json:"view_equivalent_orders"`
	Anomalies  []Anomaly   `json:"anomalies"`              // the anomalies that occur
	Final      []ItemValue `json:"final_values,omitempty"` // the values at the end
	Notes      []string    `json:"notes"`                  // remarks on how the schedule was read
}

// TxnStatus is a transaction and how it ended.
type TxnStatus struct {
	Txn     Txn    `json:"transaction"` // the transaction
	Outcome string `json:"outcome"`     // "committed", "aborted" or "active"
	First   int    `json:"first_step"`  // the position of its first operation
	Last    int    `json:"last_step"`   // the position of its last operation
	// Timestamp is the timestamp that the tests of timestamp ordering use.
	Timestamp uint64 `json:"timestamp"`
}

// Finding returns what holds of one class.
func (c *Classification) Finding(class Class) Finding { return c.Findings[class] }

// Has reports whether an anomaly was found.
func (c *Classification) Has(code Code) bool {
	return slices.ContainsFunc(c.Anomalies, func(n Anomaly) bool { return n.Code == code })
}

// Classify says what a schedule is, taken as it stands: see the package comment for
// the model. It panics on a schedule that New or Parse would refuse.
func Classify(s *Schedule, opt Options) *Classification {
	if err := s.validate(); err != nil {
		panic("schedule: Classify: " + err.Error())
	}
	if opt.MaxOrders == 0 {
		opt.MaxOrders = 24
	}
	s = s.Completed(opt.Complete)
	a := analyse(s)
	c := &Classification{Schedule: s, Text: s.String(), Graph: *a.graph(), Notes: []string{}, Anomalies: []Anomaly{}}
	c.ConflictOrders, c.ViewOrders = Orders{List: [][]Txn{}}, Orders{List: [][]Txn{}}
	for _, m := range a.members {
		outcome := map[Kind]string{Commit: "committed", Abort: "aborted", Begin: "active"}[m.fate]
		c.Transactions = append(c.Transactions, TxnStatus{m.txn, outcome, m.first + 1, m.last + 1, s.Timestamp(m.txn)})
	}
	c.Findings = make([]Finding, numClasses)
	for _, v := range []Finding{
		a.serial(), c.conflict(opt), c.view(a, opt), a.recoverable(), a.cascadeless(), a.strict(), a.rigorous(), a.commitOrdered(&c.Graph),
		a.locking(TwoPhaseLocking, twoPhase), a.locking(StrictTwoPhaseLocking, strictTwoPhase), a.locking(RigorousTwoPhaseLocking, rigorousTwoPhase),
		a.timestampOrder(false), a.timestampOrder(true),
	} {
		c.Findings[v.Class] = v
	}
	c.Findings[FinalStateSerializable] = c.finalState(a)
	found, cut := a.anomalies(&c.Graph)
	c.Anomalies = append(c.Anomalies, found...)
	var notes []string
	c.Final, notes = a.final()
	c.Notes = append(c.Notes, slices.Concat(s.Warnings(), a.notes(opt), notes)...)
	if cut {
		c.Notes = append(c.Notes, fmt.Sprintf("Only the first %d anomalies of each type are listed.", maxPerCode))
	}
	return c
}

func (c *Classification) conflict(opt Options) Finding {
	g := &c.Graph
	if len(g.Cycle) > 0 {
		var why []string
		for i, from := range g.Cycle[:len(g.Cycle)-1] {
			to := g.Cycle[i+1]
			k := g.Edge(from, to).Conflicts[0]
			why = append(why, fmt.Sprintf("%v → %v because %v precedes %v", from, to, k.First, k.Second))
		}
		return no(ConflictSerializable, "the precedence graph has the cycle %s: %s", JoinTxns(g.Cycle, " → "), strings.Join(why, "; "))
	}
	c.ConflictOrders = g.topological(opt.MaxOrders)
	if len(g.Txns) == 0 {
		return yes(ConflictSerializable, "all transactions aborted")
	}
	return yes(ConflictSerializable, "the precedence graph is acyclic; an equivalent serial order is %s", JoinTxns(c.ConflictOrders.List[0], " "))
}

func (c *Classification) view(a *analysis, opt Options) Finding {
	p, impossible := a.view()
	acyclic := len(c.Graph.Cycle) == 0
	switch {
	case impossible != "" && acyclic:
		panic("schedule: conflict serializable and not view serializable: " + c.Text)
	case impossible != "":
		return no(ViewSerializable, "%s", impossible)
	case p.n > MaxViewTxns && acyclic:
		return yes(ViewSerializable, "implied by conflict serializability (view-equivalent orders are listed for up to %d transactions)", MaxViewTxns)
	case p.n > MaxViewTxns && a.blind() == initial:
		return no(ViewSerializable, "not conflict serializable, and there are no blind writes")
	case p.n > MaxViewTxns:
		return Finding{ViewSerializable, Unknown, fmt.Sprintf("%d transactions with blind writes: the exhaustive search is limited to %d", p.n, MaxViewTxns)}
	}
	c.ViewOrders = p.orders(opt.MaxOrders)
	if c.ViewOrders.Count == 0 {
		why := p.whyNot()
		if a.blind() == initial {
			why += "; without blind writes, view and conflict serializability coincide"
		}
		return no(ViewSerializable, "%s", why)
	}
	if acyclic {
		return yes(ViewSerializable, "implied by conflict serializability")
	}
	return yes(ViewSerializable, "the serial order %s has the same reads-from relation and final writes; the schedule has blind writes, such as %s",
		JoinTxns(c.ViewOrders.List[0], " "), a.at(a.blind()))
}

func (c *Classification) finalState(a *analysis) Finding {
	if c.Finding(ViewSerializable).Holds == Yes {
		return yes(FinalStateSerializable, "implied by view serializability")
	}
	if len(a.alive) > MaxFinalStateTxns {
		return Finding{FinalStateSerializable, Unknown, fmt.Sprintf("%d transactions: the exhaustive search is limited to %d", len(a.alive), MaxFinalStateTxns)}
	}
	if order, ok := a.finalState(); ok {
		return yes(FinalStateSerializable, "the serial order %s always produces the same final state, although some reads differ", JoinTxns(order, " "))
	}
	return no(FinalStateSerializable, "no serial order is guaranteed to produce the same final state")
}

// notes says what a reader has to know to read the findings rightly.
func (a *analysis) notes(opt Options) []string {
	var out []string
	active := a.active()
	undone, prefix := false, false
	for _, x := range a.acc {
		undone = undone || x.undone != never && !a.aborted(x)
		prefix = prefix || a.aborted(x)
	}
	switch {
	case len(a.s.Ops) == 0:
		out = append(out, "The schedule is empty.")
	case opt.Complete == CommitAfterLast:
		out = append(out, "Unfinished transactions commit implicitly after their last operation.")
	case opt.Complete == CommitAtEnd:
		out = append(out, "Unfinished transactions commit implicitly at the end of the schedule.")
	case len(active) > 0:
		out = append(out, fmt.Sprintf("No commit or abort: %s. Treated as committed for serializability, and as active for recoverability and 2PL.", JoinTxns(active, ", ")))
	}
	if prefix {
		out = append(out, "The serializability tests ignore aborted transactions.")
	}
	if undone {
		out = append(out, "The serializability tests ignore writes rolled back to a savepoint; the 2PL tests treat their locks as still held.")
	}
	for i, op := range a.s.Ops {
		if op.Kind == Scan && !slices.ContainsFunc(a.acc, func(x access) bool { return x.step == i }) {
			out = append(out, fmt.Sprintf("%s covers no item of the schedule, so it has no conflicts.", a.op(i)))
		}
	}
	return out
}
