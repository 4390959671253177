package finding

import (
	"cmp"
	"reflect"
	"slices"

	"interleave/reports/result"
	"interleave/reports/result/note"
)

// Caveat is one reason why the value of a side cannot be taken at face value.
type Caveat struct {
	Kind  note.Kind `json:"kind"`            // the kind of finding
	Side  string    `json:"side"`            // the protocol or configuration that it is about
	Rival string    `json:"rival,omitempty"` // the other side, if it holds only beside that one
	Scope string    `json:"scope,omitempty"` // the settings under which it holds, if several were compared
	Group string    `json:"group,omitempty"` // the transaction class, client zone or phase, unless it holds for all requests

	Metric     string  `json:"metric,omitempty"`      // the metric that it is about, if any
	Value      float64 `json:"value,omitempty"`       // the side's value of that metric, or as the kind defines it
	RivalValue float64 `json:"rival_value,omitempty"` // the same value for the rival
	Clients    int     `json:"clients,omitempty"`     // the number of clients, if that matters
	Seeds      int     `json:"seeds,omitempty"`       // the number of seeds, if that matters
	// Affected is the number of those seeds that show an instability or an overload, if the others do not.
	Affected int `json:"affected,omitempty"`
	// Critical is true if the caveat invalidates this comparison, although its kind does not always do so.
	Critical bool `json:"critical,omitempty"`
	// ThresholdNS is the time after which a request is late, if that matters and the requests have a common one.
	ThresholdNS int64 `json:"threshold_ns,omitempty"`
	// LastsNS is the time for which a backlog outlasted its phase, until it had drained or the run ended.
	LastsNS int64 `json:"lasts_ns,omitempty"`
	Drained bool  `json:"drained,omitempty"` // true if that backlog drained on all seeds
	// Evidence is the note of a run that the caveat rests on, if there is one.
	Evidence note.Note `json:"evidence,omitzero"`
	// Rejected is the share of rejected arrivals among the requests that a side gave up.
	Rejected float64 `json:"rejected,omitempty"`
	// Backlog is the backlog after the faults, with the means over the seeds that it is about.
	Backlog *result.Backlog `json:"backlog,omitempty"`
	Ending  Ending          `json:"ending,omitzero"` // how those seeds ended after their faults
	// Detail is the verdict of a run, the condition of a peak, an isolation level, the main reason for aborts, or the
	// names of a policy, of unequal settings or of steps without latches.
	Detail string       `json:"detail,omitempty"`
	Advice note.Changes `json:"advice,omitzero"` // the settings that would remove it, if they are known
}

// Ending is how some runs ended after their faults.
type Ending struct {
	Verdict result.Recovery     `json:"verdict"`            // the verdict on the runs
	Reason  result.LossReason   `json:"reason,omitempty"`   // why service stayed worse, if all runs have the same reason
	Loss    *result.LastingLoss `json:"loss,omitempty"`     // the mean throughputs, if all are closed loops with a lasting loss
	KeepsUp bool                `json:"keeps_up,omitempty"` // true if the final backlog and throughput look normal
}

// Contended is the Detail of a ClientLimit that more clients may not remove, because they would conflict more.
const Contended = "contended"

// OtherWork reports whether the side did less work than its rival, or other work, and so cannot beat it.
func (c Caveat) OtherWork() bool { return c.Rival != "" && rowOf(c.Kind).otherWork }

// Caveats has those of a comparison, in any order and possibly with repetitions.
type Caveats []Caveat

// Only returns the caveats of the given kinds.
func (l Caveats) Only(kinds ...note.Kind) Caveats {
	return slices.DeleteFunc(slices.Clone(l), func(c Caveat) bool { return !slices.Contains(kinds, c.Kind) })
}

// Without returns the caveats of all other kinds.
func (l Caveats) Without(kinds ...note.Kind) Caveats {
	return slices.DeleteFunc(slices.Clone(l), func(c Caveat) bool { return slices.Contains(kinds, c.Kind) })
}

// Has reports whether any caveat has one of the kinds.
func (l Caveats) Has(kinds ...note.Kind) bool {
	return slices.ContainsFunc(l, func(c Caveat) bool { return slices.Contains(kinds, c.Kind) })
}

// ScopeCount returns the number of different scopes of the caveats.
func (l Caveats) ScopeCount() int {
	scopes := map[string]bool{}
	for _, c := range l {
		scopes[c.Scope] = true
	}
	return len(scopes)
}

// In returns the caveats with the given Scope.
func (l Caveats) In(scope string) Caveats {
	l = slices.Clone(l)
	for i := range l {
		l[i].Scope = scope
	}
	return l
}

// ByKind divides the caveats by kind, in the order of the table. The most serious caveat of each kind comes first. The kinds
// of a later release are left out, because they have no wording.
func (l Caveats) ByKind() (all []Caveats) {
	for _, r := range table {
		if r.caveat != nil && l.Has(r.kind) {
			same := l.Only(r.kind)
			slices.SortStableFunc(same, func(x, y Caveat) int { return cmp.Compare(y.weight(), x.weight()) })
			all = append(all, same)
		}
	}
	return all
}

// weight orders the caveats of one kind. One that holds beside a rival decides an outcome, and so outweighs the others.
func (c Caveat) weight() float64 {
	switch {
	case c.Kind == HiddenGroup && c.Value < c.RivalValue, c.Kind == TradeOff: // groups differ in size, so a loss is relative
		return 2 - min(c.Value, c.RivalValue)/max(c.Value, c.RivalValue)
	case c.Rival != "":
		return 1 + max(c.Value-c.RivalValue, c.RivalValue-c.Value)
	case c.Kind == LowerBound && c.Value == 0: // the peak may be any amount higher
		return 1
	default:
		return c.Value
	}
}

// Contains reports whether the list has a caveat that equals c in all fields.
func (l Caveats) Contains(c Caveat) bool {
	return slices.ContainsFunc(l, func(o Caveat) bool { return reflect.DeepEqual(o, c) })
}
