package cli

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"testing"

	"interleave/internal/testutil/suite"
	"interleave/reports"
	"interleave/reports/finding"
	"interleave/reports/result/note"
)

// Every output must give runs the state that package steady gives them, and no worse one. The sample has half of the outputs,
// because testCaveats passes a finding through each.
func TestStatesReachEveryOutput(t *testing.T) {
	states := []note.Kind{finding.ShortWindow, finding.Unsteady, finding.TooShort, finding.Unstable}
	outputs := append(caveatOutputs(), caveatOutput{name: "load curves", render: written("run --clients 4,8,16 --charts load-curve --figures", "captions*.txt")})
	for i, o := range outputs {
		t.Run(o.name, func(t *testing.T) {
			for k, state := range states {
				if !suite.Samples(t, 2*len(states), i, k) || slices.Contains(o.never, state) {
					continue
				}
				example := caveatExamples[state]
				text, control := o.render(t, example), o.render(t, example.flawless())
				adds := func(mark string) bool {
					return strings.Count(strings.ToLower(oneLine(text)), mark) > strings.Count(strings.ToLower(oneLine(control)), mark)
				}
				if !adds(cmp.Or(o.own[state], finding.Mark(state))) {
					t.Errorf("the state %s is missing from:\n%.2500s", state, text)
				}
				// The metric unstable of CSV and JSON also covers a run that is too short.
				if state != finding.Unstable && !strings.Contains(o.name, "csv") && !strings.Contains(o.name, "json") && adds(finding.Mark(finding.Unstable)) {
					t.Errorf("the state %s is called unstable in:\n%.2500s", state, text)
				}
			}
		})
	}
}

// The summary must not ask for longer runs because of one seed among five. --details still has its note.
func TestSummaryHasTheStateOfAllSeeds(t *testing.T) {
	for shortSeeds, advised := range map[int]bool{2: false, 3: true} {
		e := caveatExample{flaw: func(r *reports.Result) {
			if int(r.Settings().Seed) <= shortSeeds {
				r.AddNotes(finding.Note(finding.ShortWindow, note.Args{Changes: note.Changes{}.Set("extend", "both")}))
			}
		}}
		summary, _ := e.run("run --seed 1..5")
		details, _ := e.run("run --seed 1..5 --details")
		if got := fmt.Sprint(strings.Contains(oneLine(summary), "--extend both"), strings.Contains(oneLine(details), "--extend both")); got != fmt.Sprint(advised, true) {
			t.Errorf("with %d short seeds:\n%s\n%s", shortSeeds, summary, details)
		}
	}
}
