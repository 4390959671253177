package history

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"interleave/internal/base/layout"
	"interleave/internal/base/units"
)

// Result is the verdict on a history.
type Result struct {
	Promised Level
	// Found is the strongest level that the history satisfies, or NoLevel. Snapshot and RepeatableRead
	// are incomparable: if the history satisfies both but is not serializable, Found is RepeatableRead if
	// that level was promised, and otherwise Snapshot. Found is StrictSerializable only if real time was
	// checked.
	Found Level
	// OK is true if the history satisfies the promised level. If transactions have their own levels, it
	// is true if no transaction's own level was violated. OK cannot be derived by comparing Promised with
	// Found.
	OK bool
	// Promises has a verdict for each level at which transactions ran, weakest first. It is nil unless
	// transactions have their own levels.
	Promises []Promise
	// Anomalies holds examples of each kind of anomaly, sorted by Kind. Within a kind, anomalies that violate a
	// transaction's own level come first, then the anomalies that break more levels. Among otherwise equal
	// anomalies, the shorter cycle comes first.
	Anomalies []Anomaly
	// Counts has an element for each kind of anomaly that was found. For G1a and G1b, the count is a number of
	// reads. For the cyclic phenomena, it is a number of distinct cycles. Not every cycle is counted: the search
	// takes only the shortest cycle through each starting edge. The starting edges are the ww edges for G0, the wr
	// edges for G1c, and the anti-dependencies for the other phenomena.
	Counts []Count
	// Transactions is the number of committed transactions.
	Transactions int
	// Edges is the number of serialization graph edges examined. If the history was checked in several windows, an
	// edge counts once for each window that contains it.
	Edges int
	// Exact says that no violation can have been missed. It is false if the result is Undecided, or if
	// the history was checked in overlapping windows. Windows is the number of windows, and Note explains
	// the limitation.
	Exact   bool
	Windows int
	Note    string
	// Undecided is true if the online check stopped at a record that it could not check, usually because
	// the record affects a discarded transaction. Note describes the record. The result covers only the
	// history before that record. To get a verdict, record the history again; see Online.Retry.
	Undecided bool

	broken          levelSet
	realTimeChecked bool
}

// Keeps reports whether the history satisfies a level. It is always true for NoLevel, and false for
// StrictSerializable unless real time was checked.
func (r *Result) Keeps(l Level) bool {
	if l == StrictSerializable && !r.realTimeChecked {
		return false
	}
	return !r.broken.has(l)
}

// Verdict returns "ok", or the name of the first anomaly that breaks the promised
// level.
func (r *Result) Verdict() string {
	if r.OK {
		return "ok"
	}
	for i := range r.Anomalies {
		if a := &r.Anomalies[i]; r.Prohibits(a) {
			return a.Kind.String()
		}
	}
	return "not " + r.Broken().String()
}

// Prohibits reports whether an anomaly of the history breaks a promised level.
func (r *Result) Prohibits(a *Anomaly) bool {
	return len(a.Against) > 0 || a.Kind == Inconsistent || r.Promises == nil && slices.Contains(a.Breaks, r.Promised)
}

// Broken returns the weakest promised level that was violated. It is meaningful only if OK is false.
func (r *Result) Broken() Level {
	for _, p := range r.Promises {
		if p.Broken {
			return p.Level
		}
	}
	return r.Promised
}

// String returns the verdict, the isolation levels and the anomalies, in several lines.
func (r *Result) String() string { return r.Against(r.Promised) }

// Against is like String, but also names the isolation level that the protocol guarantees, which the caller passes as
// the argument. Use this method if the protocol's guarantee differs from r.Promised, the level that the history was
// checked against.
func (r *Result) Against(promised Level) string { return r.report(promised, layout.Styler{}) }

// WriteReport writes Against(promised) to w.
func (r *Result) WriteReport(w io.Writer, promised Level) error {
	_, err := io.WriteString(w, r.report(promised, layout.StylerFor(w)))
	return err
}

func (r *Result) report(promised Level, style layout.Styler) string {
	check := style.Good("passed")
	if !r.OK {
		check = style.Bad("FAILED")
	}
	want := fmt.Sprintf("guaranteed %v", promised)
	if promised != r.Promised {
		want = fmt.Sprintf("required %v (%s)", r.Promised, want)
	}
	return fmt.Sprintf("isolation check %s: observed %v, %s\n%s", check, r.Found, want, r.details())
}

// details returns the counts, the anomalies and the note, in several lines.
func (r *Result) details() string {
	var b strings.Builder
	fmt.Fprintf(&b, "committed transactions: %d, dependency edges: %d\n", r.Transactions, r.Edges)
	for _, c := range r.Counts {
		fmt.Fprintf(&b, "%v\n", c)
	}
	for i := range r.Anomalies {
		b.WriteString(r.Anomalies[i].Explain())
	}
	if r.Note != "" {
		fmt.Fprintf(&b, "%s\n", r.Note)
	}
	return b.String()
}

// Count is the number of times that a phenomenon was found. Result.Counts says what is counted.
type Count struct {
	Kind Kind `json:"anomaly"`
	N    int  `json:"count"`
	// AtLeast says that counting stopped at a limit, so N is a lower bound.
	AtLeast bool `json:"at_least,omitempty"`
}

// String returns the count as reports print it: "G2-item (3 dependency cycles)" or "G1a (1,000 or more reads)".
func (c Count) String() string { return c.Kind.String() + " (" + c.Amount() + ")" }

// Amount returns the number together with what it counts, such as "3 dependency cycles". A transaction can be part of
// many cycles, so their number says neither how many transactions were affected, nor how many updates were lost.
func (c Count) Amount() string {
	noun := "read"
	if c.Kind.isCycle() {
		noun = "dependency cycle"
	} else if c.Kind == Inconsistent {
		noun = "contradiction"
	}
	if c.AtLeast {
		return units.Count(uint64(c.N)) + " or more " + noun + "s"
	}
	return units.Quantity(uint64(c.N), noun, noun+"s")
}

// Promise is the verdict for the transactions of one isolation level, in a history whose
// transactions have their own levels.
type Promise struct {
	Level        Level
	Transactions int // the number of committed transactions at this level
	Broken       bool
}

// setPromises fills r.Promises with a verdict for each isolation level at which transactions ran, and derives r.OK
// from those verdicts. It does nothing unless some transaction has its own level. ownLevels[l] is the number of
// transactions whose own level is l. The last argument is the set of levels whose guarantee to some transaction
// was violated (findings.brokenPromises).
func (r *Result) setPromises(ownLevels [numLevels]int, broken levelSet) {
	rest := r.Transactions
	for _, n := range ownLevels {
		rest -= n
	}
	if rest == r.Transactions {
		return
	}
	ownLevels[r.Promised] += rest
	r.OK = true
	for l, n := range ownLevels {
		if n > 0 {
			p := Promise{Level: Level(l), Transactions: n, Broken: broken.has(Level(l))}
			r.Promises = append(r.Promises, p)
			r.OK = r.OK && !p.Broken
		}
	}
	r.addNote("each transaction was checked against its own isolation level: " + listPromises(r.Promises))
}

// addNote appends a clause to Note.
func (r *Result) addNote(text string) {
	if r.Note != "" {
		r.Note += "; "
	}
	r.Note += text
}

// listPromises formats each level with the number of transactions that ran at that level, as in "3 at snapshot".
func listPromises(ps []Promise) string {
	var parts []string
	for _, p := range ps {
		parts = append(parts, fmt.Sprintf("%d at %v", p.Transactions, p.Level))
	}
	return strings.Join(parts, ", ")
}
