package tune

import (
	"bytes"
	"math"
	"strings"
	"testing"

	"interleave/reports"
	"interleave/reports/analysis/tunereport"
	"interleave/reports/finding"
	"interleave/reports/render/charts"
	"interleave/reports/render/page"
	"interleave/reports/result"
	"interleave/sim/spec"
)

// readBack returns a report as simulate report reads it.
func readBack(t *testing.T, r *tunereport.Report) *tunereport.Report {
	t.Helper()
	var stored bytes.Buffer
	if err := r.WriteJSON(&stored); err != nil {
		t.Fatal(err)
	}
	read, err := tunereport.Read(stored.Bytes())
	if err != nil {
		t.Fatal(err)
	}
	return read
}

// Under the default, about 24 of 1,000 requests starve, but 11 of them only at the end of the window. A long run would
// give 1.3%.
func TestIntervalsAllowForShortWindows(t *testing.T) {
	o := Options{Minimize: "starved", SubjectTo: []string{"starved < 1.5%"}, Vary: []string{"mpl=4"}, Budget: 40}
	report, _ := tuned(t, "--protocol occ,to", o, func(r *spec.Run, out *reports.Result) {
		if r.MPL == 0 {
			out.StarvedCount = 23 + uint64(r.Seed%3)
			out.Starved, out.Starvation = float64(out.StarvedCount)/1000, &result.Starvation{Unfinished: 11, LateUnfinished: 11}
		}
	})
	const long = 0.013
	b := report.Best[0]
	if v := b.Default.Metrics["starved"]; math.Abs(v.Mean-long) > v.Half || math.Abs(b.Change.Mean+long) > b.Change.Half {
		t.Errorf("the default %v or the gain %v excludes %v", v, b.Change, long)
	}
	if effect := b.Effects[0].Corrected["starved"]; effect != *b.Change {
		t.Errorf("the only effect is %v, but the gain is %v", effect, b.Change)
	}
	if c := b.Default.Checks[0]; c.Met || c.Significant {
		t.Errorf("want a miss within the noise: %+v", c)
	}
}

func TestGainsFollowTheRulesOfARanking(t *testing.T) {
	rollBack := func(n uint64) func(*reports.Result) {
		return func(r *reports.Result) {
			r.Committed -= n
			r.Classes[1].Committed -= n
			r.RolledBack, r.Classes[1].RolledBack = n, n
		}
	}
	for _, c := range []struct {
		name, flags  string
		change       func(*reports.Result)
		status       tunereport.Status
		text, caveat string
	}{
		{"a gain of 3%", "", func(r *reports.Result) { r.Latency.P99NS = 97e6 }, tunereport.Improved, "improved", ""},
		{"a gain of 1%", "", func(r *reports.Result) { r.Latency.P99NS = 99e6 }, tunereport.Unchanged, "default kept", ""},
		{"a gain of 1% on the fresh seeds", "", func(r *reports.Result) {
			if r.Settings().Seed < 1100 {
				r.Latency.P99NS = 99e6
			}
		}, tunereport.Unchanged, "default kept", ""},
		{"few rollbacks", "", rollBack(1), tunereport.Improved, "improved", ""},
		{"rollbacks", "", rollBack(100), tunereport.NotSignificant, "not comparable", "Rollbacks: "},
		{"a missing class", "", func(r *reports.Result) { r.Classes[1].Committed = 0 }, tunereport.NotSignificant, "not comparable", "No commits: "},
		{"a transient", " --crash n1@300ms+2s", func(r *reports.Result) { r.Evidence().Drifts = true }, tunereport.NotSignificant, "not tested", "Not in steady state: "},
	} {
		report, _ := tuned(t, "--protocol occ"+c.flags, Options{Minimize: "p99", Vary: []string{"mpl=4"}, Budget: 40}, func(r *spec.Run, out *reports.Result) {
			out.Classes = []result.Class{{Name: "short", Committed: 800}, {Name: "long", Committed: 200}}
			if r.MPL > 0 {
				out.Latency.P99NS = 50e6
				c.change(out)
			}
		})
		report = readBack(t, report)
		if b := report.Best[0]; b.Status != c.status || !strings.Contains(textOf(report), c.text) || (len(report.Caveats) == 0) != (c.caveat == "") {
			t.Errorf("%s: status %s, want %s and %q in: %s", c.name, b.Status, c.status, c.text, textOf(report))
		}
		var html strings.Builder
		if err := page.WriteTuning(&html, report); err != nil {
			t.Fatal(err)
		}
		outputs := []string{textOf(report), html.String()}
		for _, chart := range charts.Tuning(report)[0].Charts {
			outputs = append(outputs, strings.Join(chart.Footnotes(), "\n"))
		}
		for _, output := range outputs {
			if c.caveat != "" && strings.Count(output, c.caveat) != 1 {
				t.Errorf("%s: want %q once in: %.500s", c.name, c.caveat, output)
			}
		}
	}
}

// The p99 latencies of the fresh seeds are 101 to 105 ms.
func TestTransientIsInfeasibleIfEverySeedMisses(t *testing.T) {
	for constraint, want := range map[string]tunereport.Status{"p99 < 100ms": tunereport.Infeasible, "p99 < 102ms": tunereport.Inconclusive} { // order: independent cases
		o := Options{SubjectTo: []string{constraint}, Vary: []string{"mpl=4"}, Budget: 40}
		report, _ := tuned(t, "--protocol occ --crash n1@300ms+2s", o, func(r *spec.Run, out *reports.Result) {
			out.Evidence().Drifts, out.Latency.P99NS = true, 101e6+int64(r.Seed%5)*1e6
		})
		if got := report.Best[0].Status; got != want {
			t.Errorf("%s: %s, want %s", constraint, got, want)
		}
	}
}

func TestFewerVictimsThatWaitLongerAreNoGain(t *testing.T) {
	for want, o := range map[tunereport.Status]Options{
		tunereport.NotSignificant: {Minimize: "starved"},
		tunereport.Feasible:       {Minimize: "p99", SubjectTo: []string{"starved < 3%"}},
	} {
		o.Vary, o.Budget = []string{"mpl=4"}, 40
		report, _ := tuned(t, "--protocol occ", o, func(r *spec.Run, out *reports.Result) {
			victims, wait := int64(65), int64(2e9)
			if r.MPL > 0 {
				victims, wait = 18, 11e9
			}
			out.StarvedCount, out.Starved = uint64(victims), float64(victims)/1000
			out.Latency.P99NS = 100e6
			out.Starvation = &result.Starvation{RestartsNS: victims * wait, SlowestNS: wait}
		})
		b := readBack(t, report).Best[0]
		if b.Status != want || (b.Reason == tunereport.TradeOff) != (want == tunereport.NotSignificant) || !report.Caveats.Has(finding.TradeOff) {
			t.Errorf("got %s (%s) with %v, want %s with a trade-off", b.Status, b.Reason, report.Caveats, want)
		}
	}
}
