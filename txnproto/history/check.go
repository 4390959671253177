package history

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"interleave/internal/base/layout"
)

// Options say against what and how a history is checked. The zero value is usable.
type Options struct {
	// Promised is the level that the history should keep.
	Promised Level
	// OneLevel judges all transactions against Promised, also those that were promised
	// another level.
	OneLevel bool
	// RealTime also looks for cycles with real-time edges, by the begin and end of
	// transactions. It is set when Promised is StrictSerializable; otherwise
	// StrictSerializable is neither judged nor found.
	RealTime bool
	// ShardOf names the shard of a key. It is needed when scans come in pieces.
	ShardOf func(Key) ShardID
	// Present says whether the initial version of a key is a row; nil: the database
	// starts empty. It decides only whether the next write, as a scan sees it, is an
	// insert or an update.
	Present func(Key) bool
	// KeyName is how explanations call a key; nil: "key 7".
	KeyName func(Key) string
	// TxnName is how explanations call a transaction; nil: "T7".
	TxnName func(TxnID) string
	// Witnesses is how many anomalies of each kind are kept, the smallest first
	// (default 3).
	Witnesses int
	// MaxCount is up to how many of each kind are counted (default 1000).
	MaxCount int
	// SearchEdges bounds the search for smallest cycles, in edges looked at for each
	// of the five kinds of search (default 20 million). It never stops before the
	// first find.
	SearchEdges int
	// WindowBytes is the size of a recording beyond which it is no longer kept whole, but checked
	// online (default 4 MiB, or more under very high concurrency) or in windows (default DefaultWindowBytes).
	WindowBytes int64
	// Online, if not nil, selects the online check, which is exact at any length. Otherwise a
	// long history is checked in overlapping windows, which can miss anomalies.
	Online *Online
}

// Defaults of Options.
const (
	defaultWitnesses   = 3
	defaultMaxCount    = 1000
	defaultSearchEdges = 20_000_000
)

func (o *Options) fill() {
	if o.Promised == StrictSerializable {
		o.RealTime = true
	}
	if o.Witnesses <= 0 {
		o.Witnesses = defaultWitnesses
	}
	if o.MaxCount <= 0 {
		o.MaxCount = defaultMaxCount
	}
	if o.SearchEdges <= 0 {
		o.SearchEdges = defaultSearchEdges
	}
	if o.WindowBytes <= 0 {
		o.WindowBytes = DefaultWindowBytes
		if o.Online != nil {
			o.WindowBytes = onlineAfterBytes
		}
	}
}

func (o *Options) keyName(k Key) string {
	if o.KeyName != nil {
		return o.KeyName(k)
	}
	return fmt.Sprintf("key %d", k)
}

// nameOf is what a transaction is called by name, which may be nil.
func nameOf(name func(TxnID) string, t TxnID) string {
	if name != nil {
		return name(t)
	}
	return t.String()
}

// Result is the verdict on a history.
type Result struct {
	Promised Level
	// Found is the highest level that the history keeps, NoLevel if none. Snapshot and
	// RepeatableRead are not one above the other: where both are the highest kept, it is
	// the promised one, else Snapshot, so that no promise seems surpassed that is not.
	// StrictSerializable is found only when real time was judged.
	Found Level
	// OK says that the promised level was kept; where transactions have levels of their
	// own, that of each. It is judged on its own, not by comparing it with Found.
	OK bool
	// Promises are the levels promised, where transactions have their own, weakest first.
	Promises []Promise
	// Anomalies are the smallest witnesses of each kind, kinds in order; of one kind, those
	// that break more levels come first.
	Anomalies []Anomaly
	// Counts are the kinds that were found. G1a and G1b count reads. Cycles count as
	// follows: for each edge of the kind that closes the cycles (ww for G0, wr for
	// G1c, rw and predicate rw for the others), the shortest cycle through it that
	// breaks a level; cycles of the same edges count once.
	Counts []Count
	// Transactions is how many committed.
	Transactions int
	// Edges is how many edges were examined; those that lie in two windows, twice.
	Edges int
	// Exact says that no violation can have been missed. If the history was checked in
	// overlapping windows instead, Windows is their number, and Note says so in words.
	Exact   bool
	Windows int
	Note    string
	// Undecided says that an online check stopped at a record that refers to a discarded
	// transaction, which Note names. The result covers only the history before it. To decide,
	// record the history again; see Online.Retry.
	Undecided bool

	broken levelSet
	strict bool
}

// Keeps reports whether the history keeps a level. NoLevel is always kept,
// StrictSerializable only when real time was judged.
func (r *Result) Keeps(l Level) bool {
	if l == StrictSerializable && !r.strict {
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
		a := &r.Anomalies[i]
		if len(a.Against) > 0 || a.Kind == Inconsistent || r.Promises == nil && slices.Contains(a.Breaks, r.Promised) {
			return a.Kind.String()
		}
	}
	return "not " + r.Broken().String()
}

// Broken returns the level promised that was broken, the weakest if there are several.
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

// Against is String for a history that was checked against a level other than promised, the
// one that its protocol guarantees.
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
	return fmt.Sprintf("isolation check %s: observed %v, %s\n%s", check, r.Found, want, r.shown())
}

// shown is what was found, in several lines.
func (r *Result) shown() string {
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

// judgeCycles adds the cycles of the graph to f, with those that need real-time edges.
func (c *resolver) judgeCycles(f *found) {
	cyclic := c.judge(f)
	if slices.Contains(c.levels, StrictSerializable) && !f.betrayed.has(StrictSerializable) {
		strict := *c
		strict.among = func(node uint32) bool {
			return c.levels[node] == StrictSerializable && (c.among == nil || c.among(node))
		}
		strict.judgeRealTime(f)
	}
	if c.opt.RealTime && !cyclic {
		c.judgeRealTime(f)
	}
}

// blameAll counts a broken level against all transactions, if none has a level of its own.
func (c *resolver) blameAll(f *found) {
	if c.levels == nil && f.broken.has(c.opt.Promised) {
		f.betrayed |= levels(c.opt.Promised)
	}
}
