package fuzzer

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"interleave/internal/base/layout"
	"interleave/internal/base/parts"
	"interleave/internal/base/settingtable"
	"interleave/internal/base/units"
	"interleave/internal/kernel/fault"
	"interleave/internal/kernel/rng"
	"interleave/reports/finding"
	"interleave/reports/render/suggest"
	"interleave/reports/result"
	"interleave/reports/result/note"
	"interleave/sim"
	"interleave/txnproto/engine/wire"
)

// Report is the coverage and the failures of a search.
type Report struct {
	Runs     int
	Failures []*Failure // as drawn, in order
	Shrunk   *Failure   // the simplest form of the first; nil if it was not shrunk

	seed       rng.Seed
	shrinkRuns int
	compared   int              // runs that both hashicorp/raft and its model executed
	inDoubt    int              // runs in which a client or a participant had to ask for a commit's outcome
	excused    map[excuse][]int // case numbers

	protocols, workloads, sizes, replication, faults tally // runs that have each
	unhealed                                         tally // runs with a fault that never heals
	parts                                            tally // runs that have each, unless it is the default
	overload                                         tally // runs with a deadline, a surge, an admission order, an attempt timeout or phases
	events, aborts                                   tally
	anomalies                                        tally // runs without isolation that have each
}

// Commits returns the number of transactions that have committed in all runs.
func (r *Report) Commits() uint64 { return r.events["commits"] }

// Attempts returns the number of those that have committed or aborted in all runs.
func (r *Report) Attempts() uint64 {
	attempts := r.Commits()
	for _, n := range r.aborts { // order: a sum
		attempts += n
	}
	return attempts
}

// tally counts by name.
type tally map[string]uint64

func newReport(seed rng.Seed) *Report {
	return &Report{seed: seed, excused: map[excuse][]int{}, protocols: tally{}, workloads: tally{}, sizes: tally{}, replication: tally{}, faults: tally{}, unhealed: tally{}, parts: tally{}, overload: tally{}, events: tally{}, aborts: tally{}, anomalies: tally{}}
}

func (r *Report) add(number int, o outcome) {
	r.Runs++
	r.protocols[o.run.Protocol]++
	r.workloads[o.run.Workload]++
	r.sizes[SizeNames[o.size]]++
	for _, part := range parts.All {
		if value := o.run.Get(part); value != settingtable.Default(part) {
			r.parts[value]++
		}
	}
	if !o.run.PageIO.IsZero() {
		r.parts["page I/O"]++
	}
	plan, _ := o.run.Faults().Plan() // the run is valid
	r.replication[o.run.Replication]++
	if len(plan) == 0 {
		r.faults[fault.None]++
	}
	seen := map[string]bool{}
	for _, f := range plan {
		if !seen[f.Kind.Name] {
			seen[f.Kind.Name] = true
			r.faults[f.Kind.Name]++
		}
	}
	r.addOverload(o.run.Deadline != "", plan)
	for _, name := range []string{"admission-order", "attempt-timeout", "phases"} {
		if o.run.Changes(name) {
			r.overload[name]++
		}
	}
	r.events["faults"] += uint64(len(plan))
	if res := o.result; res != nil {
		if slices.ContainsFunc(plan, func(f fault.Fault) bool { return f.Duration == 0 }) {
			if progressRequired(res) {
				r.unhealed["progress required"]++
			} else {
				r.unhealed["progress not required"]++
			}
		}
		if slices.ContainsFunc(res.Resources.Messages, isRecovery) {
			r.inDoubt++
		}
		if _, inexact := note.Find(res.NoteDetails, finding.ModelInexact); !inexact && sim.HasExactModel(&o.run) {
			r.compared++
		}
		r.events["commits"] += res.Committed
		if a := res.Availability; a != nil {
			r.events["leader changes"] += uint64(len(a.Failovers) + len(a.Transfers))
			r.events["outages"] += uint64(len(a.Outages))
			r.events["leader transfers"] += uint64(len(a.Transfers))
		}
		r.events["deadlocks"] += res.Deadlocks
		r.events["lock waits"] += res.LockWaits
		for reason, n := range res.Aborts { // order: into a map
			r.aborts[reason] += n
		}
		if res.UpperBound() {
			for _, a := range res.Isolation.Anomalies {
				r.anomalies[a.Name]++
			}
		}
	}
	if o.failure != nil {
		o.failure.Number = number
		r.Failures = append(r.Failures, o.failure)
	} else if o.excuse != noExcuse {
		r.excused[o.excuse] = append(r.excused[o.excuse], number)
	}
}

func (r *Report) addOverload(deadline bool, plan fault.Plan) {
	switch surge := plan.Surges() != nil; {
	case deadline && surge:
		r.overload["deadline and surge"]++
	case deadline:
		r.overload["deadline"]++
	case surge:
		r.overload["surge"]++
	default:
		return
	}
	if plan.HasFailures() {
		r.overload["with other faults"]++
	}
}

func isRecovery(t result.Traffic) bool {
	return t.Kind == wire.MsgStatus.String() || t.Kind == wire.MsgInquire.String()
}

// String returns the coverage summary and the failures. Only commands exceed 80 columns: they
// stay on one line, for copying.
func (r *Report) String() string { return r.Text(suggest.Program{}) }

// Text is String with commands that start the given program.
func (r *Report) Text(program suggest.Program) string {
	var t layout.Text
	t.Line(fmt.Sprintf("seed %d · %s · %s", uint64(r.seed), units.Plural(r.Runs, "run"), units.Plural(len(r.Failures), "failure")))
	if r.Runs == 0 {
		return t.String()
	}
	t.Line("")
	row := func(label string, items ...string) {
		const width = 16
		if len(items) == 0 {
			return
		}
		for i := range len(items) - 1 {
			items[i] += ","
		}
		for _, line := range layout.Fill(layout.Pad(label, width), layout.Pad("", width), items, layout.ScreenWidth) {
			t.Line(line)
		}
	}
	row("by protocol", r.protocols.items()...)
	row("by workload", r.workloads.items()...)
	row("by size", r.sizes.items()...)
	row("by replication", r.replication.items()...)
	if r.compared > 0 {
		row("model of Raft", units.Plural(r.compared, "run")+" compared with hashicorp/raft")
	}
	row("by part", r.parts.items()...)
	row("by fault kind", r.faults.items()...)
	row("overload", r.overload.items()...)
	row("unhealed", r.unhealed.items()...)
	if r.inDoubt > 0 {
		row("in doubt", units.Plural(r.inDoubt, "run")+" had to ask for the outcome of a commit")
	}
	row("events", r.events.items()...)
	row("aborts", r.aborts.items()...)
	row("no isolation", r.anomalies.items()...)
	for _, e := range []struct {
		excuse
		label, why string
	}{
		{slowRecovery, "slow recovery", "passed with more time"},
		{contention, "contention", "livelocked even without faults"},
		{disconnected, "disconnected", "stalled where progress is not required"},
	} {
		if cases := r.excused[e.excuse]; len(cases) > 0 {
			row(e.label, units.Plural(len(cases), "run")+" "+e.why, caseList(cases))
		}
	}
	r.writeFailures(&t, program)
	return t.String()
}

func (t tally) items() []string {
	var items []string
	for _, name := range slices.Sorted(maps.Keys(t)) {
		items = append(items, fmt.Sprint(name, " ", t[name]))
	}
	return items
}

// caseList names the first few cases.
func caseList(numbers []int) string {
	const most = 6
	if len(numbers) == 1 {
		return fmt.Sprint("case ", numbers[0])
	}
	list := "cases " + strings.Trim(fmt.Sprint(numbers[:min(len(numbers), most)]), "[]")
	if len(numbers) > most {
		list += " …"
	}
	return list
}

func (r *Report) writeFailures(t *layout.Text, program suggest.Program) {
	if f := r.Shrunk; f != nil {
		how := "without faults, shrunk"
		if drawn := r.Failures[0].Faults; drawn > 0 {
			how = fmt.Sprintf("shrunk from %s to %d", units.Plural(drawn, "fault"), f.Faults)
		}
		f.write(t, program, fmt.Sprintf("case %d, %s in %s", f.Number, how, units.Plural(r.shrinkRuns, "run")))
		return
	}
	for _, group := range r.groups() {
		var numbers []int
		protocols := tally{}
		for _, f := range group {
			numbers = append(numbers, f.Number)
			protocol, _ := f.c.get("protocol")
			protocols[protocol]++
		}
		example := slices.MinFunc(group, func(f, g *Failure) int {
			return cmp.Or(f.Faults-g.Faults, len(f.Command)-len(g.Command))
		})
		example.write(t, program, fmt.Sprintf("%s, such as case %d", units.Plural(len(group), "run"), example.Number))
		if len(group) > 1 {
			t.Wrap("  protocols: ", strings.Join(slices.Sorted(maps.Keys(protocols)), ", "))
			t.Wrap("  cases: ", strings.Trim(fmt.Sprint(numbers), "[]"))
		}
	}
}

// groups returns the failures by signature, the most frequent first.
func (r *Report) groups() [][]*Failure {
	var groups [][]*Failure
	index := map[string]int{}
	for _, f := range r.Failures {
		i, ok := index[f.signature()]
		if !ok {
			i, groups = len(groups), append(groups, nil)
			index[f.signature()] = i
		}
		groups[i] = append(groups[i], f)
	}
	slices.SortStableFunc(groups, func(a, b []*Failure) int { return len(b) - len(a) })
	return groups
}

func (f *Failure) write(t *layout.Text, program suggest.Program, which string) {
	t.Line("")
	t.Wrap("FAILED  ", f.Kind+": "+which)
	t.Lines("  ", f.Message)
	t.Line("  " + program.Command(f.Command))
	if f.FaultFree != "" {
		t.Lines("  ", "Recovery is not the cause. With all clients busy, it also stops without faults:")
		t.Line("  " + program.Command(f.FaultFree))
	}
}
