// Package caveat finds what keeps a comparison from being taken at face value.
//
// A side of a comparison is a group of runs that differ only in their seeds. [Of] returns the caveats of one side, and
// [Against] those that it has beside another. Package rank adds those that depend on the metric, and decides the
// outcome. Package caveattext has a table with the severity and the wording of each kind,
// and package findings takes it to the outputs.
package caveat

import (
	"cmp"
	"reflect"
	"slices"

	"interleave/internal/base/note"
	"interleave/reports/result"
)

// Kind classifies a caveat. Its values are stored in the reports of searches.
type Kind string

// The kinds.
const (
	ClientLimit     Kind = "client-limit"     // arrivals wait for a free client; value is that wait's share of latency
	Failed          Kind = "failed"           // a run failed a check, or reached a limit
	Unstable        Kind = "unstable"         // a run stopped making progress, or had a growing backlog
	ShutOut         Kind = "shut-out"         // clients of a closed loop are never served; value is their number
	Collapsed       Kind = "collapsed"        // it collapsed after a fault; value is the share of such seeds
	NotRecovered    Kind = "not-recovered"    // it is draining or degraded at the end; value is the share of such seeds
	LastingLoss     Kind = "lasting-loss"     // it counts as recovered, but stays slower than before its faults; value is the share of such seeds
	NoFault         Kind = "no-fault"         // a fault of the plan did not start, or had no effect
	PhaseBacklog    Kind = "phase-backlog"    // a backlog grew during the phase that group names; value is its size at the end of that phase
	PhaseChange     Kind = "phase-change"     // it did not recover from its faults, but its phases may explain that
	OwnHotSets      Kind = "own-hot-sets"     // each client moved its own hot set, so that the clients stopped conflicting
	Errors          Kind = "errors"           // errors ended requests; value is their share
	Overloaded      Kind = "overloaded"       // most requests are late, and value is their share; or it lacks capacity after a fault, and value is the share of such seeds
	FreshKeys       Kind = "fresh-keys"       // retries draw other keys, and so escape hot ones; value is the abort rate
	NoPeak          Kind = "no-peak"          // no load is stable and meets the condition
	MissingClass    Kind = "missing-class"    // no request of a class committed
	NeverRan        Kind = "never-ran"        // a class had no request in some runs; value is their share
	GivenUp         Kind = "given-up"         // requests were given up or rejected; value is their share
	RolledBack      Kind = "rolled-back"      // more requests were rolled back or failed than the rival's; value is their share
	OtherMix        Kind = "other-mix"        // the commits are a lighter mix than the rival's; value is the share of a class
	FewerWrites     Kind = "fewer-writes"     // transactions do and log less than the rival's; value is their mean number of operations
	LongerDeadline  Kind = "longer-deadline"  // it leads by commits that would miss the rival's deadline; value is their share
	Weaker          Kind = "weaker"           // it guarantees less isolation than the rival, or serves stale reads
	Async           Kind = "async"            // it can lose commits with a region, unlike the rival
	Unlogged        Kind = "unlogged"         // it loses commits if a majority of a shard's replicas fails, unlike the rival
	UnequalSettings Kind = "unequal-settings" // it leads with settings that it chose itself, and that the rival lacks
	FewerLatches    Kind = "fewer-latches"    // it leads without latches in steps where the rival has them, and the rival waits for latches
	KeyHints        Kind = "key-hints"        // it leads with a policy that knows keys in advance, unlike those of the rival
	FreeDecisions   Kind = "free-decisions"   // it leads with a policy of your own, whose decisions take no time
	HiddenGroup     Kind = "hidden-group"     // a class or zone fares worse than under the rival, although the total does not
	TradeOff        Kind = "trade-off"        // it leads in one class or zone, but another fares worse; or it starves fewer requests, which wait much longer
	OneSeed         Kind = "one-seed"         // it is a single run with faults, whose outages have no confidence interval
	TooShort        Kind = "too-short"        // a run is too short to show whether it is stable
	Unsteady        Kind = "unsteady"         // the runs are not in steady state
	ShortWindow     Kind = "short-window"     // the warm-up or the window is so short that all seeds share a bias
	LowerBound      Kind = "lower-bound"      // a higher load may raise the peak, by up to value if that is set
	MissedCondition Kind = "missed-condition" // a peak met its condition in the search, but not on fresh seeds
	Undefined       Kind = "undefined"        // the metric is undefined in a run
	UnequalLength   Kind = "unequal-length"   // the metric is a total, and the rival's runs have another length
)

// otherWork has the kinds by which a side cannot beat its rival, the most serious first.
var otherWork = []Kind{MissingClass, GivenUp, RolledBack, OtherMix, FewerWrites, LongerDeadline, UnequalLength}

// Caveat is one reason why the value of a side cannot be taken at face value.
type Caveat struct {
	Kind  Kind   `json:"kind"`            // the kind of caveat
	Side  string `json:"side"`            // the protocol or configuration that it is about
	Rival string `json:"rival,omitempty"` // the other side, if it holds only beside that one
	Scope string `json:"scope,omitempty"` // the settings under which it holds, if several were compared
	Group string `json:"group,omitempty"` // the transaction class, client zone or phase, unless it holds for all requests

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

// OtherWork reports whether the side did less work than its rival, or other work, and so cannot beat it.
func (c Caveat) OtherWork() bool { return c.Rival != "" && slices.Contains(otherWork, c.Kind) }

// FollowsFrom reports whether c may be a consequence of o: it is about the same runs, and about all their requests or about
// the rate of o's group.
func (c Caveat) FollowsFrom(o Caveat) bool {
	ofRate := c.Metric == result.ThroughputMetric.Name || c.Metric == result.GoodputMetric.Name
	return c.Side == o.Side && c.Scope == o.Scope && (c.Group == "" || c.Group == o.Group && ofRate)
}

// List is the caveats of a comparison, in any order and possibly with repetitions.
type List []Caveat

// Only returns the caveats of the given kinds.
func (l List) Only(kinds ...Kind) List {
	return slices.DeleteFunc(slices.Clone(l), func(c Caveat) bool { return !slices.Contains(kinds, c.Kind) })
}

// Without returns the caveats of all other kinds.
func (l List) Without(kinds ...Kind) List {
	return slices.DeleteFunc(slices.Clone(l), func(c Caveat) bool { return slices.Contains(kinds, c.Kind) })
}

// Has reports whether any caveat has one of the kinds.
func (l List) Has(kinds ...Kind) bool {
	return slices.ContainsFunc(l, func(c Caveat) bool { return slices.Contains(kinds, c.Kind) })
}

// ScopeCount returns the number of different scopes of the caveats.
func (l List) ScopeCount() int {
	scopes := map[string]bool{}
	for _, c := range l {
		scopes[c.Scope] = true
	}
	return len(scopes)
}

// In returns the caveats with the given Scope.
func (l List) In(scope string) List {
	l = slices.Clone(l)
	for i := range l {
		l[i].Scope = scope
	}
	return l
}

// ByKind divides the caveats of some kinds by kind, in their order. The most serious caveat of each kind comes first.
func (l List) ByKind(kinds []Kind) (all []List) {
	for _, kind := range kinds {
		if same := l.Only(kind); len(same) > 0 {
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
func (l List) Contains(c Caveat) bool {
	return slices.ContainsFunc(l, func(o Caveat) bool { return reflect.DeepEqual(o, c) })
}
