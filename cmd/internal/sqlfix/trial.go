// Package sqlfix compares fixes for the concurrency bugs of SQL scripts, as simulate run --fixes does.
//
// [NewTrial] derives one run for each fix that applies to the scripts; package pgbench rewrites them. The caller executes
// [Trial.Runs] and passes the results to [Trial.SetResults]. [Trial.Text] then shows two conflicting transactions, which
// fixes are correct, and the change that the recommended one makes.
package sqlfix

import (
	"cmp"
	"maps"
	"math"
	"slices"

	"interleave/internal/base/exit"
	"interleave/internal/base/input"
	"interleave/internal/base/layout"
	"interleave/internal/base/registry"
	"interleave/reports"
	"interleave/reports/analysis/rank"
	"interleave/reports/finding"
	"interleave/reports/render/summary"
	"interleave/reports/result/note"
	"interleave/sim/spec"
	"interleave/txnproto"
	"interleave/txnproto/history"
	"interleave/workloads/pgbench"
	"interleave/workloads/sql"
)

// The fix "optimistic locking with a version column" is simulated by switching to the protocol occ-version, not
// by rewriting the scripts.
const (
	versionColumn    = "occ-version"
	versionColumnFix = "version column"
)

// fixLabels maps the names in pgbench.Cure, which are part of the Go API, to display labels.
var fixLabels = map[string]string{
	"read and write in one statement":                   "atomic UPDATE",
	"lock what is read: for update":                     "SELECT FOR UPDATE",
	"lock what is read: for no key update":              "SELECT FOR NO KEY UPDATE",
	"skip locked":                                       "FOR UPDATE SKIP LOCKED",
	versionColumnFix:                                    "version column (optimistic)",
	"lock all rows first, in one order":                 "lock rows in key order",
	"lock all rows read or written first, in one order": "lock reads too, in key order",
	"order the locks of each statement":                 "ORDER BY on multi-row locks",
	"repeatable read, with retry":                       "REPEATABLE READ with retry",
	"serializable, with retry":                          "SERIALIZABLE with retry",
	"begin immediate":                                   "BEGIN IMMEDIATE",
}

func fixLabel(name string) string { return cmp.Or(fixLabels[name], name) }

// fix is a candidate fix, with the result of its run.
type fix struct {
	name      string
	run       spec.Run
	scripts   []pgbench.File // the rewritten scripts; nil if they are unchanged
	level     txnproto.Level // the isolation level that the fix requests; DefaultLevel if unchanged
	splitRead bool           // A write depends on a query in another transaction.
	deadlocks bool           // Its transactions can lock rows in opposite orders.
	result    *reports.Result
}

// Trial compares the fixes for one run.
type Trial struct {
	given    spec.Run
	workload *pgbench.Workload
	fixes    []fix // The first is the baseline, which changes nothing.
	rejected []pgbench.RejectedCure
}

// NewTrial prepares the fixes to try on a run.
func NewTrial(r spec.Run) (*Trial, error) {
	w, err := r.Traffic().NewWorkload()
	if err != nil {
		return nil, exit.Bad(err)
	}
	workload, ok := w.(*pgbench.Workload)
	if !ok {
		return nil, exit.Badf("fixes: the workload is %s: want SQL scripts, as in --sql transfer.sql --schema bank.sql", r.Workload)
	}
	if txnproto.MustProtocol(r.Protocol).Promise == history.NoLevel.String() {
		return nil, exit.Badf("fixes: protocol %s guarantees no isolation, so no fix can work: want another, such as postgres", r.Protocol)
	}
	if workload.Several() && r.PerClient == 0 { // Otherwise the run may end in the middle of a script.
		r.PerClient = max(1, r.Requests/r.Clients)
		r.Requests, r.Warmup = r.PerClient*r.Clients, 0
	}
	rewrites, rejected := workload.ReviewCures(r.Protocol)
	t := &Trial{given: r, workload: workload, rejected: rejected}
	r = underAdversePlans(r)
	t.fixes = []fix{newFix("baseline", r, workload)}
	pinned := withSelectedServer(r)
	for _, c := range rewrites {
		next := pinned.Clone()
		next.WorkloadParam[pgbench.FilesName] = packWith(r.WorkloadParam[pgbench.FilesName], c.Scripts)
		w, err := next.Traffic().NewWorkload()
		if err != nil {
			t.rejected = append(t.rejected, pgbench.RejectedCure{Name: c.Name, Reason: err.Error()})
			continue
		}
		f := newFix(fixLabel(c.Name), next, w.(*pgbench.Workload))
		f.scripts, f.level = c.Scripts, c.Level
		t.fixes = append(t.fixes, f)
	}
	if r.Protocol != versionColumn && !registry.Replaced(registry.Protocol, versionColumn) &&
		!slices.ContainsFunc(rejected, func(c pgbench.RejectedCure) bool { return c.Name == versionColumnFix }) {
		next := r.Clone()
		if err := next.Set("protocol", versionColumn); err == nil {
			next.Param = nil
			t.fixes = append(t.fixes, fix{name: fixLabel(versionColumnFix), run: next, splitRead: t.fixes[0].splitRead})
		}
	}
	return t, nil
}

// Runs returns the runs to execute. The first is the baseline.
func (t *Trial) Runs() []spec.Run {
	runs := make([]spec.Run, len(t.fixes))
	for i := range t.fixes {
		runs[i] = t.fixes[i].run
	}
	return runs
}

// SetResults records the results of Runs, in the same order. A run that has not finished has the result nil.
func (t *Trial) SetResults(results []*reports.Result) {
	for i := range t.fixes {
		t.fixes[i].result = results[i]
	}
}

// Finished reports whether every run has a result.
func (t *Trial) Finished() bool {
	return !slices.ContainsFunc(t.fixes, func(f fix) bool { return f.result == nil })
}

// Text returns the report for a terminal of the given width, with the marks of a layout.Styled.
// REQUIRES: the trial has finished.
func (t *Trial) Text(width int) string {
	return conflictText(&t.given, t.workload) + t.recommendationText(width) + t.rejectedText()
}

func onPostgres(r *spec.Run) bool {
	return registry.Is(registry.Protocol, r.Protocol, sql.Postgres.Name)
}

// newFix returns a fix with the results of statically analyzing the run's scripts. Possible deadlocks are
// recorded only under postgres, where each deadlock stalls its transactions for deadlock_timeout.
func newFix(name string, r spec.Run, w *pgbench.Workload) fix {
	return fix{name: name, run: r, splitRead: w.Loose(), deadlocks: onPostgres(&r) && r.Clients > 1 && w.CanDeadlock(r.Protocol)}
}

// underAdversePlans sets postgres.plan=adverse in a run on postgres, so that no fix relies on a favourable query
// plan. Adverse plans lock unordered rows in random order, for example. A value that the user has given is kept.
func underAdversePlans(r spec.Run) spec.Run {
	if !onPostgres(&r) {
		return r
	}
	params := map[string]string{"postgres.plan": "adverse"}
	maps.Copy(params, r.Param)
	r.Param = params
	return r
}

// packWith replaces some scripts in pack, which holds SQL files as encoded by pgbench.Pack, and returns the
// result.
func packWith(pack string, scripts []pgbench.File) string {
	texts := pgbench.Unpack(pack)
	for _, f := range scripts {
		texts[f.Name] = f.Text
	}
	return pgbench.Pack(slices.Sorted(maps.Keys(texts)), texts)
}

// anomalous reports whether the run violated its invariant (--invariant) or, if it has no invariant,
// serializability. A run that did not finish does not count as anomalous.
func (f *fix) anomalous() bool {
	if v := f.result.Verdict; v.Failed() {
		return v == reports.VerdictInvariant || v == reports.VerdictIsolation
	}
	if f.hasInvariant() {
		return false
	}
	found := f.result.Isolation.Found
	return f.splitRead || found != history.Serializable.String() && found != history.StrictSerializable.String()
}

// canDeadlock reports whether the static analysis found a possible deadlock, or one occurred in the run. The
// analysis misses some deadlocks, such as cycles of three transactions.
func (f *fix) canDeadlock() bool {
	return f.deadlocks || onPostgres(&f.run) && f.result.Aborts[txnproto.Deadlock.String()] > 0
}

func (f *fix) hasInvariant() bool {
	rule := f.run.WorkloadParam["holds"]
	return rule != "" && rule != "none"
}

// failsConcurrently reports whether significantly more script executions failed than would fail if the scripts
// ran serially.
func (t *Trial) failsConcurrently(f *fix) bool {
	r := f.result
	failures, _ := note.Find(r.NoteDetails, finding.Errors)
	failed := int(failures.Args.Count)
	if failed == 0 {
		return false
	}
	// Failures are counted over the whole run, but requests only after the warm-up.
	const margin, deviations = 1.25, 4
	executions := float64(r.Committed+r.RolledBack+r.GivenUp) * float64(r.WarmupNS+r.WindowNS) / float64(max(r.WindowNS, 1))
	serial, err := t.workload.SerialFailures(t.fixes[0].run.Protocol, f.run.Clients, int(margin*max(executions, float64(failed)))+f.run.Clients)
	return err != nil || float64(failed-serial) > deviations*math.Sqrt(float64(serial))
}

// evaluate decides which fixes are correct.
func (t *Trial) evaluate() []rank.Fix {
	// An anomaly at one isolation level is possible at the weaker ones, even if it did not occur.
	broken := txnproto.DefaultLevel
	for i := range t.fixes {
		if f := &t.fixes[i]; f.anomalous() {
			broken = max(broken, f.level)
		}
	}
	var rows []rank.Fix
	for i := range t.fixes {
		f := &t.fixes[i]
		weaker := (i == 0 || f.level != txnproto.DefaultLevel) && f.level < broken
		correct := !weaker && !f.result.Verdict.Failed() && !f.anomalous() && !t.failsConcurrently(f)
		rows = append(rows, rank.Fix{Name: f.name, Right: correct, Result: f.result})
	}
	return rows
}

// recommendationText returns the table of fixes, followed by the recommended change.
func (t *Trial) recommendationText(width int) string {
	baseline := &t.fixes[0].run
	var table layout.Styled
	rows := t.evaluate()
	var deadlocking []string
	for i, row := range rows {
		if row.Right && t.fixes[i].canDeadlock() {
			deadlocking = append(deadlocking, row.Name)
		}
	}
	best, _ := summary.WriteFixes(&table, baseline.Protocol, rows, deadlocking, width) // Writing to memory cannot fail.
	switch at := slices.IndexFunc(t.fixes, func(f fix) bool { return f.name == best }); {
	case !rows[0].Right && !t.fixes[0].hasInvariant() && t.workload.SkipsLocked():
		return table.String() + "\nThis advice may be unnecessary: SKIP LOCKED is not serializable by design.\nState what must be true with --invariant, and compare again.\n"
	case at < 0:
		return table.String()
	case t.fixes[at].scripts == nil:
		return table.String() + "\nAdd a version column to each table. In every UPDATE, increment it and require\nthe version that was read. If no row matches, retry the transaction.\n"
	default:
		return table.String() + scriptDiffs(baseline, t.fixes[at].scripts)
	}
}

// rejectedText lists the fixes that do not apply, with the reasons.
func (t *Trial) rejectedText() string {
	if len(t.rejected) == 0 {
		return ""
	}
	width := 0
	for _, c := range t.rejected {
		width = max(width, len(fixLabel(c.Name)))
	}
	var text layout.Text
	for _, c := range t.rejected {
		text.Wrap("  "+layout.Pad(fixLabel(c.Name), width+2), input.Printable(c.Reason))
	}
	return "\nNot applicable:\n" + text.String()
}
