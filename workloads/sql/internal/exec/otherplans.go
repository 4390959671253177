package exec

import (
	"slices"
	"strings"

	"interleave/internal/base/input"
	"interleave/internal/base/message"
	"interleave/internal/kernel/rng"
	"interleave/txnproto"
	"interleave/workloads/sql/internal/diag"
	"interleave/workloads/sql/internal/expr"
	"interleave/workloads/sql/internal/value"
	"interleave/workloads/sql/sqltext"
)

// The simulator has no cost-based planner, but these decisions of a server's planner can change a result:
//
//   - the order in which a statement locks or updates several rows (postgres/lockorder.go);
//   - whether a locking subquery with LIMIT runs once or for each outer row, and which rows a LIMIT
//     takes if ORDER BY does not determine them (postgres/limitplans.go);
//   - whether a serializable transaction scans a table, and so locks all of it (postgres/tablescans.go);
//   - which of several indexes a locking statement searches (innodb/optimizer.go).
//
// An engine records each decision that it has assumed, with planLog.Add. A schedule (one fixed interleaving of
// statements) can then be replayed with the other decision, which shows whether the decision matters. A long run
// reports the decisions that affected its statements.
//
// To add a decision, add a planKind. Where the engine decides, call Add with the caveat, and take the
// alternative if Run.Replays reports that kind.

// planKind identifies one of the planner decisions listed above.
type planKind uint8

// The kinds of decisions.
const (
	assumedPlan planKind = iota
	OtherLockOrder
	RescannedSubquery
	LimitInHeapOrder
	scannedTables
	OtherIndex
)

// OtherPlan is a plan that the server may choose in place of the simulated one.
type OtherPlan struct {
	Change string // how it differs, such as "with a sequential scan"
	Caveat string // explains the cause, and how to rewrite the SQL so that all plans give the same result

	message message.Message // Caveat with its references to settings, if it has any

	kind      planKind
	statement diag.Source  // the statement that is planned differently; zero for scannedTables
	variant   int          // the number of the lock order or index, from 0
	wide      []WideSearch // for scannedTables, the searches that become scans
	likely    bool         // the difference matters to a long run, not only to one schedule
}

// ScansTables reports whether the plan differs by its sequential scans.
func (p *OtherPlan) ScansTables() bool { return p.kind == scannedTables }

// planLog holds the plan that a simulation uses, and the alternative plans that it has found.
type planLog struct {
	Adverse  bool      // the protocol has the parameter plan=adverse
	Chosen   OtherPlan // see UsePlan
	variants int       // the number of variants of Chosen that the simulation has found so far
	shuffles uint64    // the number of shuffles so far, each of which has its own random stream
	Wide     []WideSearch
	others   []OtherPlan
}

// MaxOtherPlans limits the number of alternative plans that are recorded. A limit is needed because a script variable
// inside a quoted string produces a different statement text for each of its values.
const MaxOtherPlans = 50

// Replays reports whether UsePlan has changed a decision of the given kind for the running statement.
func (r *Run) Replays(kind planKind) bool {
	chosen := &r.DB.Plans.Chosen
	return chosen.kind == kind && r.Statement != nil && chosen.statement == r.Statement.Source
}

// Add records that the server may plan a statement differently. likely says that the difference matters to a long
// run, not only to one schedule. describe is called only for a new alternative.
func (l *planLog) Add(kind planKind, statement diag.Source, likely bool, describe func() (change, caveat string)) {
	at := slices.IndexFunc(l.others, func(o OtherPlan) bool { return o.kind == kind && o.statement == statement })
	switch {
	case at >= 0:
		l.others[at].likely = l.others[at].likely || likely
	case len(l.others) < MaxOtherPlans:
		change, caveat := describe()
		l.others = append(l.others, OtherPlan{Change: change, Caveat: input.Printable(caveat), kind: kind, statement: statement, likely: likely})
	}
}

// PickVariant returns the index of the alternative, out of n, that the replay takes. It records n for NextPlan.
func (l *planLog) PickVariant(n int) int {
	l.variants = max(l.variants, n)
	return l.Chosen.variant % n
}

// Excerpt returns the start of a statement, on one line.
func Excerpt(s *Statement) string {
	return strings.Replace(sqltext.Excerpt(strings.Join(strings.Fields(s.Text), " ")), "  …", " …", 1)
}

// OtherPlans returns the alternative query plans that could have changed the results of the statements run so far.
func (d *Database) OtherPlans() []OtherPlan {
	plans := slices.Clone(d.Plans.others)
	if caveat := d.PlanCaveat(); caveat != nil {
		plans = append(plans, OtherPlan{Change: "with a sequential scan", Caveat: caveat.String(), message: caveat, kind: scannedTables, wide: d.Plans.Wide, likely: true})
	}
	return plans
}

// UsePlan makes the statements follow one of the OtherPlans of an earlier simulation of the same
// script. Call it after SetProtocol.
func (d *Database) UsePlan(p OtherPlan) {
	d.Plans.Chosen, d.Plans.Wide = p, slices.Clone(p.wide)
}

// NextPlan returns the next variant of the plan given to UsePlan, such as another lock order or index. It returns
// false if the simulation has found no further variant.
func (d *Database) NextPlan() (OtherPlan, bool) {
	next := d.Plans.Chosen
	next.variant++
	return next, next.variant < d.Plans.variants
}

// PlanCaveats returns the caveats of the OtherPlans that matter to a long run with the given number of clients.
func (d *Database) PlanCaveats(clients int) []message.Message {
	var caveats []message.Message
	var reported []OtherPlan
	for _, p := range d.OtherPlans() {
		same := func(o OtherPlan) bool {
			return o.kind == p.kind && withoutLiterals(o.statement.Text) == withoutLiterals(p.statement.Text)
		}
		if p.likely && (clients > 1 || p.kind == RescannedSubquery) && !slices.ContainsFunc(reported, same) {
			caveats, reported = append(caveats, message.Restore(p.Caveat, p.message)), append(reported, p)
		}
	}
	return caveats
}

func withoutLiterals(text string) string {
	var b strings.Builder
	for _, t := range sqltext.Tokens(text) {
		if t.Kind != sqltext.Quoted {
			b.WriteString(t.Text)
		}
	}
	return b.String()
}

// WideSearch is a statement that reads so much of a table that a scan may be cheaper.
type WideSearch struct {
	Statement diag.Source
	Table     string
}

// maxOrders bounds the lock orders that a replay tries for one statement.
const maxOrders = 8

// distinctOrders returns how many other lock orders are tried for n rows.
func distinctOrders(n int) int {
	if n <= 2 {
		return 1
	}
	return min(n, maxOrders)
}

// reorder puts rows in the order in which they are to be locked. With plan=adverse, it shuffles them. In a replay
// with another lock order, variant 0 reverses them, and each later variant rotates them so that a different row comes
// first.
func reorder[T *expr.Frame | sortedRow | []value.Value | txnproto.Row](r *Run, rows []T) {
	switch log, n := &r.DB.Plans, len(rows); {
	case n < 2 || !r.engine.ReordersLocks():
	case log.Adverse && !r.Replays(OtherLockOrder):
		log.shuffles++
		random := rng.StreamOf(log.shuffles, uint64(n))
		for i := n - 1; i > 0; i-- {
			j := random.Uint64n(uint64(i + 1))
			rows[i], rows[j] = rows[j], rows[i]
		}
	case log.Chosen.variant == 0:
		slices.Reverse(rows)
		log.variants = max(log.variants, distinctOrders(n))
	default:
		first := log.Chosen.variant * n / distinctOrders(n) % n
		copy(rows, slices.Concat(rows[first:], rows[:first]))
		log.variants = max(log.variants, distinctOrders(n))
	}
}
