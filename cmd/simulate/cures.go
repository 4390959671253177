package main

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"interleave/internal/input"
	"interleave/internal/layout"
	"interleave/internal/sqltext"
	"interleave/reports"
	"interleave/sim/sessions"
	"interleave/sim/spec"
	"interleave/txnproto"
	"interleave/txnproto/history"
	"interleave/workloads/pgbench"
	"interleave/workloads/sql"
)

// versionColumn is the protocol that stands for an application which checks by a column of its own
// whether a row is still what it has read.
const versionColumn = "occ-version"

// fixLabels maps the names in pgbench.Cure, which are part of the Go API, to display labels.
var fixLabels = map[string]string{
	"read and write in one statement":   "atomic UPDATE",
	"lock what is read: for update":     "SELECT FOR UPDATE",
	"lock all rows first, in one order": "lock rows in key order",
	"repeatable read, with retry":       "REPEATABLE READ with retry",
	"serializable, with retry":          "SERIALIZABLE with retry",
	"begin immediate":                   "BEGIN IMMEDIATE",
}

// cure is a change that is tried, and what comes of it.
type cure struct {
	name    string
	scripts []pgbench.File
	level   txnproto.Level // that it asks for; DefaultLevel: the usual one
	loose   bool           // a write follows a query of another transaction
	result  *reports.Result
}

// findCures carries out each run as it is, and with each of the usual changes.
func (a *app) findCures(ctx context.Context, runs []spec.Run, o *outputFlags) error {
	var jobs []job
	var groups [][]cure
	for _, r := range runs {
		all, changed, err := curesOf(r)
		if err != nil {
			return err
		}
		for _, c := range changed {
			jobs = append(jobs, jobOf(c, o))
		}
		groups = append(groups, all)
	}
	results, err := a.performMissing(ctx, jobs, o)
	if results == nil { // none was begun
		return err
	}
	var asked []*reports.Result
	n := 0
	for _, g := range groups {
		for i := range g {
			if g[i].result = results[n]; i == 0 && g[i].result != nil {
				asked = append(asked, g[i].result)
			}
			n++
		}
	}
	return a.conclude(ctx, asked, "the runs were interrupted", err, o, func([]*reports.Result) error {
		if o.format != "answer" {
			done := slices.DeleteFunc(results, func(r *reports.Result) bool { return r == nil })
			if o.format == "table" {
				var err error
				if done, err = labelScripts(done); err != nil {
					return err
				}
			}
			return a.showResults(o.format, done)
		}
		for i, g := range groups {
			if slices.ContainsFunc(g, func(c cure) bool { return c.result == nil }) {
				continue
			}
			if i > 0 {
				a.show("\n")
			}
			a.show(harmOf(&runs[i]) + curesText(&runs[i], g, a.screen.width))
		}
		return nil
	})
}

// curesOf returns the changes to try on a run, of which the first is none, with the run of each.
func curesOf(r spec.Run) ([]cure, []spec.Run, error) {
	w, err := r.NewWorkload()
	if err != nil {
		return nil, nil, bad(err)
	}
	own, ok := w.(*pgbench.Workload)
	if !ok {
		return nil, nil, badf("cures: the workload is %s: want SQL scripts, as in --sql transfer.sql --schema bank.sql", r.Workload)
	}
	if own.Several() && r.PerClient == 0 { // else it may end in the middle of a script
		r.PerClient = max(1, r.Requests/r.Clients)
		r.Requests, r.Warmup = r.PerClient*r.Clients, 0
	}
	all, changed := []cure{{name: "baseline", loose: own.Loose()}}, []spec.Run{r}
	for _, c := range own.Cures(r.Protocol) {
		next := r.Clone()
		texts := pgbench.Unpack(next.WorkloadParam[pgbench.FilesName])
		for _, f := range c.Scripts {
			texts[f.Name] = f.Text
		}
		next.WorkloadParam[pgbench.FilesName] = pgbench.Pack(slices.Sorted(maps.Keys(texts)), texts)
		w, err := next.NewWorkload()
		if err != nil {
			continue // the change does not fit these scripts
		}
		all, changed = append(all, cure{name: cmp.Or(fixLabels[c.Name], c.Name), scripts: c.Scripts, level: c.Level, loose: w.(*pgbench.Workload).Loose()}), append(changed, next)
	}
	if r.Protocol != versionColumn && sql.DialectOf(r.Protocol) != sql.SQLite { // which locks the whole database anyway
		next := r.Clone()
		if err := next.Set("protocol", versionColumn); err == nil {
			next.Param = nil
			all, changed = append(all, cure{name: "version column (optimistic)", loose: own.Loose()}), append(changed, next)
		}
	}
	return all, changed, nil
}

// mostOrders bounds how many orders of two scripts' statements are tried.
const mostOrders = 1000

// harmOf shows two transactions of the scripts that spoil each other's work, step by step; "" when
// no two are found that do.
func harmOf(r *spec.Run) string {
	p := txnproto.MustProtocol(r.Protocol)
	params, err := r.ProtocolParams()
	if err != nil || p.Declares || p.Sequenced {
		return ""
	}
	w, err := r.NewWorkload()
	if err != nil {
		return ""
	}
	for _, text := range w.(*pgbench.Workload).Collisions() {
		s, err := sessions.Parse("two transactions", text)
		if err != nil {
			continue
		}
		orders, err := s.AllOrders()
		if err != nil {
			continue // there are too many
		}
		worst, err := s.Worst(layout.Sampled(orders, mostOrders), func(order []int) (*sessions.Result, error) {
			return s.Run(p, params, sql.DialectOf(p.Name), order)
		})
		if err == nil && worst != nil && worst.Mistake() == nil {
			var steps layout.Styled
			_ = worst.WriteText(&steps, s) // a Builder does not fail
			return "Conflicting transactions:\n\n" + steps.String() + "\n"
		}
	}
	return ""
}

// right reports whether the result is what some order of the transactions gives, or keeps the rule
// that the run has.
func (c *cure) right(r *spec.Run) bool {
	if c.result.Verdict.Failed() {
		return false
	}
	if rule := r.WorkloadParam["holds"]; rule != "" && rule != "none" {
		return true
	}
	found := c.result.Isolation.Found
	return !c.loose && (found == history.Serializable.String() || found == history.StrictSerializable.String())
}

// curesText is a table of the changes, the cheapest that keeps the result right first, and what is
// changed for that.
func curesText(r *spec.Run, all []cure, width int) string {
	var rows []reports.Cure
	for i := range all {
		rows = append(rows, reports.Cure{Name: all[i].name, Right: all[i].right(r), Result: all[i].result})
	}
	// What goes wrong at a stricter level can go wrong at a weaker one, seen or not.
	broken := txnproto.DefaultLevel // the strictest level at which it does
	for i := range all {
		if !rows[i].Right && !all[i].result.Verdict.NoProgress() {
			broken = max(broken, all[i].level)
		}
	}
	for i := range all {
		if leveled := i == 0 || all[i].level != txnproto.DefaultLevel; leveled && all[i].level < broken {
			rows[i].Right = false
		}
	}
	var table layout.Styled
	best, _ := reports.WriteCures(&table, r.Protocol, rows, width) // a Builder does not fail
	text := table.String()
	for _, c := range all {
		switch {
		case c.name != best:
		case c.scripts == nil:
			text += "\nAdd a version column to each table. In every UPDATE, increment it and require\nthe version that was read. If no row matches, retry the transaction.\n"
		default:
			text += changes(r, c.scripts)
		}
	}
	return text
}

// changes are the lines of scripts that differ, the old ones after -, the new ones after +.
func changes(r *spec.Run, scripts []pgbench.File) string {
	var b strings.Builder
	texts := pgbench.Unpack(r.WorkloadParam[pgbench.FilesName])
	for _, f := range scripts {
		old, ok := texts[f.Name]
		if !ok {
			old, _ = pgbench.Builtin(f.Name)
		}
		if decoded, err := input.Decode(f.Name, []byte(old), sqltext.MaxBytes); err == nil {
			old = sqltext.Plain(string(decoded)) // the form that the cure has edited
		}
		if old == f.Text {
			continue
		}
		fmt.Fprintf(&b, "\n  %s\n", f.Name)
		diff(&b, printableLines(old), printableLines(f.Text))
	}
	return b.String()
}

func printableLines(text string) []string {
	lines := strings.Split(strings.TrimSpace(text), "\n")
	for i, line := range lines {
		lines[i] = input.Printable(strings.ReplaceAll(line, "\t", "    "))
	}
	return lines
}

// diff writes the lines of b, those that a lacks after +, and those of a that are gone after -.
func diff(w *strings.Builder, a, b []string) {
	const maxLines = 5000 // the table below is quadratic
	if max(len(a), len(b)) > maxLines {
		fmt.Fprintf(w, "    (changes are not shown for scripts of more than %d lines)\n", maxLines)
		return
	}
	common := make([][]int, len(a)+1) // by how many lines of a and b are left, the longest in both
	for i := range common {
		common[i] = make([]int, len(b)+1)
	}
	for i := len(a) - 1; i >= 0; i-- {
		for j := len(b) - 1; j >= 0; j-- {
			if common[i][j] = max(common[i+1][j], common[i][j+1]); a[i] == b[j] {
				common[i][j] = common[i+1][j+1] + 1
			}
		}
	}
	for i, j := 0, 0; i < len(a) || j < len(b); {
		switch {
		case i < len(a) && j < len(b) && a[i] == b[j]:
			fmt.Fprintf(w, "    %s\n", a[i])
			i, j = i+1, j+1
		case j == len(b) || i < len(a) && common[i+1][j] >= common[i][j+1]:
			fmt.Fprintf(w, "  %s\n", styler.Bad("- "+a[i]))
			i++
		default:
			fmt.Fprintf(w, "  %s\n", styler.Good("+ "+b[j]))
			j++
		}
	}
}
