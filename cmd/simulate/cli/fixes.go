package cli

import (
	"cmp"
	"context"
	"maps"
	"math"
	"slices"

	"interleave/internal/base/input"
	"interleave/internal/base/layout"
	"interleave/internal/base/note"
	"interleave/internal/base/registry"
	"interleave/internal/experiment/pool"
	"interleave/reports"
	"interleave/sim/spec"
	"interleave/txnproto"
	"interleave/txnproto/history"
	"interleave/workloads/pgbench"
	"interleave/workloads/sql"
)

// Optimistic locking with a version column is simulated by a protocol instead of a rewrite.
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

// cure is a candidate fix and its result.
type cure struct {
	name      string
	run       spec.Run
	scripts   []pgbench.File // nil: unchanged
	level     txnproto.Level // that it requests; DefaultLevel: unchanged
	loose     bool           // a write depends on a query of another transaction
	deadlocks bool           // its transactions can lock rows in opposite orders
	result    *reports.Result
}

// cureTrial is the comparison of fixes for one run.
type cureTrial struct {
	given    spec.Run
	workload *pgbench.Workload
	cures    []cure // the baseline is first
	rejected []pgbench.RejectedCure
}

// findCures performs each run unchanged and with each applicable fix.
func (a *app) findCures(ctx context.Context, runs []spec.Run, o *outputFlags) error {
	var jobs []pool.Job
	var trials []*cureTrial
	for _, r := range runs {
		t, err := curesOf(r)
		if err != nil {
			return err
		}
		for i := range t.cures {
			jobs = append(jobs, jobOf(t.cures[i].run, o))
		}
		trials = append(trials, t)
	}
	results, err := a.performMissing(ctx, jobs, o)
	if results == nil { // none was started
		return err
	}
	var baselines []*reports.Result
	n := 0
	for _, t := range trials {
		for i := range t.cures {
			if t.cures[i].result = results[n]; i == 0 && results[n] != nil {
				baselines = append(baselines, results[n])
			}
			n++
		}
	}
	return a.conclude(ctx, baselines, "the runs were interrupted", err, o, func([]*reports.Result) error {
		if o.format == "answer" {
			a.showTrials(trials)
			return nil
		}
		done := slices.DeleteFunc(results, func(r *reports.Result) bool { return r == nil })
		if o.format == "table" {
			var err error
			if done, err = labelScripts(done); err != nil {
				return err
			}
		}
		return a.showResults(o.format, done)
	})
}

func (a *app) showTrials(trials []*cureTrial) {
	for i, t := range trials {
		if slices.ContainsFunc(t.cures, func(c cure) bool { return c.result == nil }) {
			continue
		}
		if i > 0 {
			a.show("\n")
		}
		a.show(conflictText(&t.given, t.workload) + t.curesText(a.screen.width) + t.rejectedText())
	}
}

// curesOf prepares the fixes to try on a run.
func curesOf(r spec.Run) (*cureTrial, error) {
	w, err := r.NewWorkload()
	if err != nil {
		return nil, bad(err)
	}
	own, ok := w.(*pgbench.Workload)
	if !ok {
		return nil, badf("cures: the workload is %s: want SQL scripts, as in --sql transfer.sql --schema bank.sql", r.Workload)
	}
	if txnproto.MustProtocol(r.Protocol).Promise == history.NoLevel.String() {
		return nil, badf("cures: protocol %s guarantees no isolation, so no fix can work: want another, such as postgres", r.Protocol)
	}
	if own.Several() && r.PerClient == 0 { // else it may end in the middle of a script
		r.PerClient = max(1, r.Requests/r.Clients)
		r.Requests, r.Warmup = r.PerClient*r.Clients, 0
	}
	fixes, rejected := own.ReviewCures(r.Protocol)
	t := &cureTrial{given: r, workload: own, rejected: rejected}
	r = underAdversePlans(r)
	t.cures = []cure{cureOf("baseline", r, own)}
	pinned := withSelectedServer(r)
	for _, c := range fixes {
		next := pinned.Clone()
		next.WorkloadParam[pgbench.FilesName] = packWith(r.WorkloadParam[pgbench.FilesName], c.Scripts)
		w, err := next.NewWorkload()
		if err != nil {
			t.rejected = append(t.rejected, pgbench.RejectedCure{Name: c.Name, Reason: err.Error()})
			continue
		}
		fix := cureOf(fixLabel(c.Name), next, w.(*pgbench.Workload))
		fix.scripts, fix.level = c.Scripts, c.Level
		t.cures = append(t.cures, fix)
	}
	if r.Protocol != versionColumn && !registry.Replaced(registry.Protocol, versionColumn) &&
		!slices.ContainsFunc(rejected, func(c pgbench.RejectedCure) bool { return c.Name == versionColumnFix }) {
		next := r.Clone()
		if err := next.Set("protocol", versionColumn); err == nil {
			next.Param = nil
			t.cures = append(t.cures, cure{name: fixLabel(versionColumnFix), run: next, loose: t.cures[0].loose})
		}
	}
	return t, nil
}

func onPostgres(r *spec.Run) bool {
	return registry.Is(registry.Protocol, r.Protocol, sql.Postgres.Name)
}

// cureOf analyzes the scripts of a run. Deadlocks count only under postgres, where each stalls its
// transactions for deadlock_timeout.
func cureOf(name string, r spec.Run, w *pgbench.Workload) cure {
	return cure{name: name, run: r, loose: w.Loose(), deadlocks: onPostgres(&r) && r.Clients > 1 && w.CanDeadlock(r.Protocol)}
}

// underAdversePlans lets a fix rely on no particular query plan, unless the user has chosen one.
func underAdversePlans(r spec.Run) spec.Run {
	if !onPostgres(&r) {
		return r
	}
	params := map[string]string{"postgres.plan": "adverse"}
	maps.Copy(params, r.Param)
	r.Param = params
	return r
}

// packWith returns a pack of SQL files with some scripts replaced.
func packWith(pack string, scripts []pgbench.File) string {
	texts := pgbench.Unpack(pack)
	for _, f := range scripts {
		texts[f.Name] = f.Text
	}
	return pgbench.Pack(slices.Sorted(maps.Keys(texts)), texts)
}

// anomalous reports whether the run violated its invariant or, without one, serializability. A run
// that did not finish shows neither.
func (c *cure) anomalous() bool {
	if v := c.result.Verdict; v.Failed() {
		return v == reports.VerdictInvariant || v == reports.VerdictIsolation
	}
	if c.hasInvariant() {
		return false
	}
	found := c.result.Isolation.Found
	return c.loose || found != history.Serializable.String() && found != history.StrictSerializable.String()
}

// canDeadlock adds the deadlocks of the run, such as those of three transactions, to the analysis.
func (c *cure) canDeadlock() bool {
	return c.deadlocks || onPostgres(&c.run) && c.result.Aborts[txnproto.Deadlock.String()] > 0
}

func (c *cure) hasInvariant() bool {
	rule := c.run.WorkloadParam["holds"]
	return rule != "" && rule != "none"
}

// failsConcurrently reports whether more scripts failed than serial execution explains.
func (t *cureTrial) failsConcurrently(c *cure) bool {
	r := c.result
	failures, _ := note.Find(r.TypedNotes(), note.ScriptFailures)
	failed := int(failures.Args.Count)
	if failed == 0 {
		return false
	}
	// Failures are counted over the whole run, but requests only after the warm-up.
	const margin, deviations = 1.25, 4
	executions := float64(r.Committed+r.RolledBack+r.GivenUp) * float64(r.WarmupNS+r.WindowNS) / float64(max(r.WindowNS, 1))
	serial, err := t.workload.SerialFailures(t.cures[0].run.Protocol, c.run.Clients, int(margin*max(executions, float64(failed)))+c.run.Clients)
	return err != nil || float64(failed-serial) > deviations*math.Sqrt(float64(serial))
}

// judge decides which fixes are correct.
func (t *cureTrial) judge() []reports.Cure {
	// An anomaly at one isolation level is possible at the weaker ones, even if it did not occur.
	broken := txnproto.DefaultLevel
	for i := range t.cures {
		if c := &t.cures[i]; c.anomalous() {
			broken = max(broken, c.level)
		}
	}
	var rows []reports.Cure
	for i := range t.cures {
		c := &t.cures[i]
		weaker := (i == 0 || c.level != txnproto.DefaultLevel) && c.level < broken
		correct := !weaker && !c.result.Verdict.Failed() && !c.anomalous() && !t.failsConcurrently(c)
		rows = append(rows, reports.Cure{Name: c.name, Right: correct, Result: c.result})
	}
	return rows
}

// curesText is the table of fixes, followed by the recommended change.
func (t *cureTrial) curesText(width int) string {
	baseline := &t.cures[0].run
	var table layout.Styled
	rows := t.judge()
	var deadlocking []string
	for i, row := range rows {
		if row.Right && t.cures[i].canDeadlock() {
			deadlocking = append(deadlocking, row.Name)
		}
	}
	best, _ := reports.WriteCuresAvoiding(&table, baseline.Protocol, rows, deadlocking, width) // a Builder does not fail
	switch at := slices.IndexFunc(t.cures, func(c cure) bool { return c.name == best }); {
	case !rows[0].Right && !t.cures[0].hasInvariant() && t.workload.SkipsLocked():
		return table.String() + "\nThis advice may be unnecessary: SKIP LOCKED is not serializable by design.\nState what must be true with --holds, and compare again.\n"
	case at < 0:
		return table.String()
	case t.cures[at].scripts == nil:
		return table.String() + "\nAdd a version column to each table. In every UPDATE, increment it and require\nthe version that was read. If no row matches, retry the transaction.\n"
	default:
		return table.String() + changes(baseline, t.cures[at].scripts)
	}
}

func (t *cureTrial) rejectedText() string {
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
