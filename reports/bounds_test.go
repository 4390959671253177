package reports

import (
	"strings"
	"testing"

	"interleave/reports/analysis/runset"
	"interleave/reports/render/overview"
	"interleave/reports/result"
	"interleave/reports/result/fake"
)

func TestBoundIsClaimedOnlyWhereItHolds(t *testing.T) {
	const path, work = "not an upper bound for a (another request or commit path)", "not an upper bound for a (it did less or different work)"
	set := func(setting, value string) func(_, a *Result) {
		return func(_, a *Result) { a.Spec = fake.Executed("a", 1, result.Execution{}, setting, value).Spec }
	}
	classes := func(r *Result, long uint64) {
		r.Classes = []result.Class{{Name: "short", Committed: r.Committed - long}, {Name: "long", Committed: long}}
	}
	for name, c := range map[string]struct {
		change func(none, a *Result)
		want   string // "": it is a bound
	}{
		"alike":               {func(_, _ *Result) {}, ""},
		"faster within noise": {func(_, a *Result) { a.Throughput = 201 }, ""},
		"the other gives up":  {func(_, a *Result) { a.GivenUp = 500 }, ""},
		"the same mix":        {func(none, a *Result) { classes(none, 200); classes(a, 95) }, ""},
		"faster":              {func(_, a *Result) { a.Throughput = 210 }, "not an upper bound for a (higher throughput)"},
		"gives up":            {func(none, _ *Result) { none.GivenUp = 200 }, work},
		"rolls back":          {func(none, _ *Result) { none.RolledBack = 200 }, work},
		"another mix":         {func(none, a *Result) { classes(none, 200); classes(a, 300) }, work},
		"system":              {func(_, a *Result) { a.FixedSettings = map[string]string{"commit": "default"} }, path},
		"predeclared":         {func(_, a *Result) { a.Execution.Predeclared = true }, path},
		"pipelined":           {func(_, a *Result) { a.Execution.Pipelined = true }, path},
		"commit":              {func(_, a *Result) { a.Execution.Commit = "coordinator-log" }, path},
		"write path":          {set("write-path", "buffered"), "not an upper bound for a buffered (another"},
		"read path":           {set("read-path", "follower"), "not an upper bound for a follower (another"},
		"stored procedures": {func(none, a *Result) {
			set("logic", "node")(none, a)
			a.Execution.Defaults = map[string]string{"logic": "node"}
		}, path},
	} {
		none, a := fake.Executed("free", 200, result.Execution{Commit: "two-phase"}), fake.Executed("a", 100, result.Execution{Commit: "two-phase"})
		none.Isolation.Promised = "none"
		c.change(none, a)
		results := []*Result{none, a}
		var details strings.Builder
		if err := WriteTable(&details, results, 200); err != nil {
			t.Fatal(err)
		}
		text, o := summaryLine(t, results...), overview.New(results)
		if strings.Contains(text, runset.UpperBoundSuffix) != (c.want == "") {
			t.Errorf("%s: wrong label in %s", name, text)
		}
		for _, shown := range []string{text, details.String(), o.Bounds, strings.ReplaceAll(strings.Join(pageSentences(o), " "), "`", "")} {
			if shown = strings.Join(strings.Fields(shown), " "); !strings.Contains(shown, c.want) || c.want == "" && strings.Contains(shown, "not an upper") {
				t.Errorf("%s: want %q in %s", name, c.want, shown)
			}
		}
		if e := o.Scenes[0].Entries[1]; !strings.HasSuffix(e.Name, runset.UpperBoundSuffix) {
			t.Errorf("%s: the series has changed its name to %q", name, e.Name)
		}
	}
}
