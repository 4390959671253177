package sql

import (
	"slices"
	"strings"

	"interleave/internal/base/input"
	"interleave/internal/sql/sqltext"
)

// There is no planner here, but these decisions of a server's can change a result:
//
//   - the order in which a statement locks or updates several rows (lockorder.go);
//   - whether a locking subquery with LIMIT runs once, or again for each outer row, and which rows
//     a LIMIT takes that ORDER BY leaves open (limitplans.go);
//   - whether a serializable transaction scans a table, and so locks all of it (tablescans.go);
//   - under InnoDB, which of several indexes a locking statement searches (innodbindexes.go).
//
// A simulation records where it has assumed one of them. A single schedule can then be replayed with
// the other decision, which shows whether it matters. A long run reports those that its statements
// were exposed to.

// planKind is one of these decisions.
type planKind uint8

const (
	assumedPlan planKind = iota
	otherLockOrder
	rescannedSubquery
	limitInHeapOrder
	scannedTables
	otherIndex
)

// OtherPlan is a plan that the server may choose in place of the simulated one.
type OtherPlan struct {
	Change string // how it differs, such as "with a sequential scan"
	Caveat string // names the cause, and a rewrite that has one result under all plans

	kind      planKind
	statement Source       // zero for scannedTables
	variant   int          // which lock order or index, from 0
	wide      []wideSearch // of scannedTables
	likely    bool         // it matters to a long run
}

// ScansTables reports whether the plan differs by its sequential scans.
func (p *OtherPlan) ScansTables() bool { return p.kind == scannedTables }

// planLog is the plan that a simulation follows, and the alternatives that it has found.
type planLog struct {
	adverse  bool      // the parameter plan
	chosen   OtherPlan // see UsePlan
	variants int       // of chosen, as far as its simulation has shown
	shuffles uint64    // so far; each has its own random stream
	wide     []wideSearch
	others   []OtherPlan
}

// maxOtherPlans bounds the log, because variables inside quotes make new statements.
const maxOtherPlans = 50

// follows reports whether UsePlan has changed a decision for the running statement.
func (r *run) follows(kind planKind) bool {
	chosen := &r.db.plans.chosen
	return chosen.kind == kind && r.statement != nil && chosen.statement == r.statement.Source
}

// add records that the server may decide otherwise for a statement. likely says that this matters to a long
// run, not only to one schedule. describe is called only for a new alternative.
func (l *planLog) add(kind planKind, statement Source, likely bool, describe func() (change, caveat string)) {
	at := slices.IndexFunc(l.others, func(o OtherPlan) bool { return o.kind == kind && o.statement == statement })
	switch {
	case at >= 0:
		l.others[at].likely = l.others[at].likely || likely
	case len(l.others) < maxOtherPlans:
		change, caveat := describe()
		l.others = append(l.others, OtherPlan{Change: change, Caveat: input.Printable(caveat), kind: kind, statement: statement, likely: likely})
	}
}

// pickVariant returns which of n alternatives the replay takes, and records their number for NextPlan.
func (l *planLog) pickVariant(n int) int {
	l.variants = max(l.variants, n)
	return l.chosen.variant % n
}

// excerpt is the start of a statement, on one line.
func excerpt(s *execStatement) string {
	return strings.Replace(sqltext.Excerpt(strings.Join(strings.Fields(s.Text), " ")), "  …", " …", 1)
}

// OtherPlans returns the plans under which the statements so far may have had other results.
func (d *execDatabase) OtherPlans() []OtherPlan {
	plans := slices.Clone(d.plans.others)
	if caveat := d.PlanCaveat(); caveat != "" {
		plans = append(plans, OtherPlan{Change: "with a sequential scan", Caveat: caveat, kind: scannedTables, wide: d.plans.wide, likely: true})
	}
	return plans
}

// UsePlan makes the statements follow one of the OtherPlans of an earlier simulation of the same
// script. Call it after SetProtocol.
func (d *execDatabase) UsePlan(p OtherPlan) {
	d.plans.chosen, d.plans.wide = p, slices.Clone(p.wide)
}

// NextPlan returns a further variant of the plan given to UsePlan, if its simulation has found one.
func (d *execDatabase) NextPlan() (OtherPlan, bool) {
	next := d.plans.chosen
	next.variant++
	return next, next.variant < d.plans.variants
}

// PlanCaveats returns the caveats of the OtherPlans that matter to a long run of that many clients.
func (d *execDatabase) PlanCaveats(clients int) []string {
	var caveats []string
	var reported []OtherPlan
	for _, p := range d.OtherPlans() {
		same := func(o OtherPlan) bool {
			return o.kind == p.kind && withoutLiterals(o.statement.Text) == withoutLiterals(p.statement.Text)
		}
		if p.likely && (clients > 1 || p.kind == rescannedSubquery) && !slices.ContainsFunc(reported, same) {
			caveats, reported = append(caveats, p.Caveat), append(reported, p)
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
