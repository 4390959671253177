package regress

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"testing"

	"interleave/reports/result"
	"interleave/workloads/sql/sqlpack"
)

func runsWith(settings ...string) (runs []*result.Result) {
	for _, s := range settings {
		runs = append(runs, plainRun(s))
	}
	return runs
}

func TestWhichRunsAreIdentical(t *testing.T) {
	for i, c := range []struct {
		edit edit
		want []int // Same, Different, ValuesDiffer, ValuesUnknown, Findings
	}{
		{rate(1000), []int{5, 0, 0, 0, 0}},
		{rate(1001), []int{4, 1, 0, 0, 0}},
		{p99(2001), []int{4, 1, 0, 0, 0}},
		{commits(1001), []int{4, 1, 0, 0, 0}},
		{func(r *result.Result) { r.AbortRatio = 1e-9 }, []int{4, 1, 0, 0, 0}},
		{func(r *result.Result) { r.Digest = "other" }, []int{4, 1, 0, 0, 0}},
		{func(r *result.Result) { r.ValueDigest = "other" }, []int{4, 1, 1, 0, 0}},
		{func(r *result.Result) { r.ValueDigest = "" }, []int{5, 0, 0, 1, 0}},
		{func(r *result.Result) { r.Verdict = result.VerdictIsolation }, []int{5, 0, 0, 0, 1}},
	} {
		runs := fiveSeeds()
		c.edit(runs[2])
		rep := compared(t, fiveSeeds(), runs)
		expect(t, i, []int{rep.Same, rep.Different, rep.ValuesDiffer, rep.ValuesUnknown, len(rep.Findings)}, c.want)
		expect(t, i, []any{len(rep.Changed), compared(t, runs, runs).Worse()}, []any{c.want[1], false})
	}
}

func TestRunsWithoutACounterpart(t *testing.T) {
	old := runsWith("ops 1 seed 1", "ops 1 seed 2", "ops 2 seed 1", "ops 2 seed 2")
	rep := compared(t, old, runsWith("ops 1 seed 1", "ops 3 seed 1"))
	expect(t, "counts", []any{rep.Same, rep.Added, len(rep.Runs), rep.Worse(), kinds(rep.Missing)}, []any{1, 1, 2, true, []FindingKind{MissingRun, MissingRun}})
	_, err := Compare(old, runsWith("ops 3 seed 1"), Uniform(0))
	expect(t, "no match", fmt.Sprint(err), "no new run matches the settings of a baseline run: none has ops 1")
}

func TestSidesWithoutACommonSeed(t *testing.T) {
	old, new := fiveSeeds()[:2], fiveSeeds(rate(900))[2:]
	rep := compared(t, old, new)
	expect(t, "counts", []any{rep.Independent, rep.Different, rep.Added, len(rep.Missing), kinds(rep.Findings)}, []any{true, 3, 0, 0, []FindingKind{Regressed}})
	expect(t, "runs", len(rep.Findings[0].Runs), 3)
	expect(t, "settings", rep.Settings, []SettingChange{{Setting: "seed", Old: "1,2", New: "3..5"}})
	new[1].Verdict = result.VerdictIsolation
	expect(t, "a failed run", kinds(compared(t, old, new).Findings), []FindingKind{NewlyFailed, Regressed})
}

func TestSettingsThatDifferFromTheNearestRun(t *testing.T) {
	change := func(setting, old, new string, protocols ...string) SettingChange {
		return SettingChange{Setting: setting, Old: old, New: new, Protocols: protocols}
	}
	for name, c := range map[string]struct {
		old, new []*result.Result
		want     []SettingChange
	}{
		"fewest differences": {runsWith("ops 1 keys 1", "ops 2 keys 2"), runsWith("ops 2 keys 3"), []SettingChange{change("keys", "2", "3")}},
		"ties in order":      {runsWith("ops 1", "ops 2"), runsWith("ops 3", "ops 4"), []SettingChange{change("ops", "1", "3"), change("ops", "2", "4")}},
		"length counts less": {runsWith("ops 1 requests 5", "ops 2 requests 6"), runsWith("ops 2 requests 5"), []SettingChange{change("requests", "6", "5")}},
		"length breaks ties": {runsWith("requests 5", "requests 6"), runsWith("requests 6"), nil},
		"equal seeds first":  {runsWith("seed 1", "seed 3", "seed 5"), runsWith("seed 1", "seed 7"), []SettingChange{change("seed", "1,3", "1,7")}},
		"some protocols": {
			runsWith("protocol a logic client", "protocol b logic client"), runsWith("protocol a logic client", "protocol b logic node"),
			[]SettingChange{change("logic", "client", "node", "b")},
		},
		"all protocols": {runsWith("protocol a logic client"), runsWith("protocol a logic node"), []SettingChange{change("logic", "client", "node")}},
	} {
		rep := CompareNearest(c.old, c.new, Uniform(0))
		expect(t, name, []any{rep.Settings, rep.Same}, []any{c.want, len(c.new)})
	}
	a, b := runsWith("protocol a"), runsWith("protocol b")
	expect(t, "naming", compared(t, a, b).Naming, Naming{Changed: []string{"protocol"}, Protocol: new(change("protocol", "a", "b"))})
	expect(t, "naming of the nearest", CompareNearest(a, b, Uniform(0)).Naming.Protocol, nil)
}

func TestEditsOfSQLFiles(t *testing.T) {
	with := func(files map[string]string) []*result.Result {
		r := edited()
		r.Spec, _ = json.Marshal(map[string]string{sqlpack.Setting: sqlpack.Pack(slices.Sorted(maps.Keys(files)), files)})
		return []*result.Result{r}
	}
	old := with(map[string]string{"a.sql": "select 1;\n", "b.sql": "select 2;\n", "c.sql": "select 3;\n", "e.sql": "select 6;\n"})
	new := with(map[string]string{"a.sql": "select 1;\n", "b.sql": "select 4;\n", "d.sql": "select 5;\n", "e.sql": "select 7;\n"})
	edits := map[string]FileEdit{}
	for _, s := range compared(t, old, new).Settings {
		edits[s.File] = s.Edit
	}
	expect(t, "edits", edits, map[string]FileEdit{"b.sql": FileChanged, "c.sql": FileRemoved, "d.sql": FileAdded, "e.sql": FileChanged})
}
