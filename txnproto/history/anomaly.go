package history

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
)

// Kind is a phenomenon that some isolation level prohibits.
type Kind uint8

// The phenomena, most severe first. Each cycle belongs to exactly one of them. The package comment
// has an example of each.
const (
	// Inconsistent means that the records contradict each other. For example, a version was read
	// but never installed, or a transaction or request committed twice.
	Inconsistent Kind = iota
	G0                // dirty write: a cycle of ww edges
	G1a               // aborted read: a read of a version whose writer aborted or has no outcome
	G1b               // intermediate read: a read of a version that its own writer overwrote
	G1c               // circular information flow: a cycle of ww and wr edges, with at least one wr
	// LostUpdate is a cycle of one rw edge and otherwise ww edges, in which the reader later
	// overwrote the key that it had read. Its write was computed from a stale version.
	LostUpdate
	// OTV is "observed transaction vanishes": T1 read a write of T2, and later read a version that
	// another write of T2 had overwritten (Bailis et al., "Highly Available Transactions", VLDB 2013).
	// The checker uses this name only for cycles of two transactions.
	OTV
	GSingle      // read skew or a phantom: any other cycle with exactly one anti-dependency
	GNonadjacent // a cycle with several anti-dependencies, no two of them consecutive
	G2Item       // write skew: a cycle with consecutive anti-dependencies, and none on a predicate
	G2           // phantom: a cycle with consecutive anti-dependencies, and at least one on a predicate
	GRealTime    // a cycle with a real-time edge
	numKinds
)

func (k Kind) isCycle() bool { return k != Inconsistent && k != G1a && k != G1b }

// kindText holds the name and the title of each kind.
var kindText = [numKinds]struct{ name, title string }{
	Inconsistent: {"inconsistent", "the history contradicts itself"},
	G0:           {"G0", "dirty write"},
	G1a:          {"G1a", "aborted read"},
	G1b:          {"G1b", "intermediate read"},
	G1c:          {"G1c", "circular information flow"},
	LostUpdate:   {"lost-update", "lost update"},
	OTV:          {"OTV", "observed transaction vanishes"},
	GSingle:      {"G-single", "read skew"},
	GNonadjacent: {"G-nonadjacent", "no snapshot explains the reads"},
	G2Item:       {"G2-item", "write skew"},
	G2:           {"G2", "phantom"},
	GRealTime:    {"G-realtime", "order of real time broken"},
}

// kindLabels holds, for some kinds, a label that Anomaly.Explain prints instead of the title in kindText. The
// labels are separate because the titles appear in JSON output, and so cannot be reworded.
var kindLabels = [numKinds]string{
	Inconsistent: "invalid history",
	GNonadjacent: "non-adjacent rw-antidependencies",
	GRealTime:    "real-time order violation",
}

// String returns the kind's name in reports and JSON.
func (k Kind) String() string {
	if k >= numKinds {
		panic(fmt.Sprintf("history: unknown kind %d", uint8(k)))
	}
	return kindText[k].name
}

// Title returns the common name of the kind: "write skew" for G2-item.
func (k Kind) Title() string {
	if k >= numKinds {
		panic(fmt.Sprintf("history: unknown kind %d", uint8(k)))
	}
	return kindText[k].title
}

// MarshalText writes the kind's name.
func (k Kind) MarshalText() ([]byte, error) { return []byte(k.String()), nil }

// UnmarshalText reads a kind's name.
func (k *Kind) UnmarshalText(text []byte) error {
	for i := range kindText {
		if kindText[i].name == string(text) {
			*k = Kind(i)
			return nil
		}
	}
	return fmt.Errorf("unknown anomaly %q", text)
}

// Edge is a dependency that orders the transaction From before the transaction To.
type Edge struct {
	From, To TxnID
	Kind     EdgeKind
	Because  string // the explanation, in one sentence
	Key      Key    `json:"-"` // the key of the conflict; not set for a real-time edge
}

// Anomaly is one occurrence of a phenomenon, with its explanation.
type Anomaly struct {
	Kind    Kind
	Txns    []TxnID // the transactions involved, in the order of the cycle if there is one
	Cycle   []Edge  // empty for Inconsistent, G1a and G1b
	Because string  // the explanation if Cycle is empty
	Breaks  []Level // the levels that prohibit the anomaly, in the order of Levels
	// Against lists the transactions whose own isolation level the anomaly violates. It is set only in a history
	// with per-transaction levels (Commit.Level). There, an empty list means that the levels of the transactions
	// allow the anomaly. The exception is an anomaly of kind Inconsistent, which violates every level although its
	// list is empty.
	Against []Party

	txnName func(TxnID) string // names transactions in explanations; copied from Options.TxnName
}

// Title returns the common name of the anomaly. It is Kind.Title, except that a G-single with a predicate
// anti-dependency has the title "phantom".
func (a *Anomaly) Title() string {
	if a.Kind == GSingle && slices.ContainsFunc(a.Cycle, func(e Edge) bool { return e.Kind == PredicateRW }) {
		return G2.Title()
	}
	return a.Kind.Title()
}

// Explain returns the anomaly in several lines: its name, a line for each edge of
// its cycle, and the levels that prohibit it. Every line ends in a newline.
func (a *Anomaly) Explain() string {
	var b strings.Builder
	fmt.Fprintf(&b, "%v (%s): ", a.Kind, cmp.Or(kindLabels[a.Kind], a.Title()))
	if len(a.Cycle) == 0 {
		fmt.Fprintf(&b, "%s\n", a.Because)
	} else {
		fmt.Fprintf(&b, "cycle of %d transactions\n", len(a.Cycle))
		for _, e := range a.Cycle {
			fmt.Fprintf(&b, "  %s → %s (%v): %s\n", nameOf(a.txnName, e.From), nameOf(a.txnName, e.To), e.Kind, e.Because)
		}
	}
	names := make([]string, len(a.Breaks))
	for i, l := range a.Breaks {
		names[i] = l.String()
	}
	fmt.Fprintf(&b, "  prohibited at: %s\n", strings.Join(names, ", "))
	if len(a.Against) > 0 {
		names = names[:0]
		for _, p := range a.Against {
			names = append(names, fmt.Sprintf("%s (%v)", nameOf(a.txnName, p.Txn), p.Level))
		}
		fmt.Fprintf(&b, "  violates the isolation level of: %s\n", strings.Join(names, ", "))
	}
	return b.String()
}

// Party identifies a transaction involved in an anomaly, and the isolation level at which that transaction ran.
type Party struct {
	Txn   TxnID
	Level Level
}
