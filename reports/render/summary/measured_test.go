package summary

import (
	"regexp"
	"strings"
	"testing"

	"interleave/internal/base/layout"
	"interleave/reports/analysis/dimension"
	"interleave/reports/analysis/rank"
	"interleave/reports/finding"
	"interleave/reports/render/prose"
	"interleave/reports/result"
	"interleave/reports/result/fake"
	"interleave/reports/result/note"
)

func TestMeasurementStandsAboveItsPrediction(t *testing.T) {
	results := append(fake.Measured("2pl", `"ops":1`, 150, 100), fake.Measured("occ", `"ops":1`, 120, 200)...)
	text := func(results []*result.Result) string {
		var b strings.Builder
		if err := Write(&b, rank.By{}, dimension.Layout{}, results, layout.ScreenWidth); err != nil {
			t.Fatal(err)
		}
		return layout.Plain(b.String())
	}
	for _, want := range []string{
		`occ measured +200/s .* best .*\n  predicted +120/s .* 0.80× .* −40.0%\n2pl measured +100/s .* 0.50× .*\n  predicted +150/s .* best .* \+50.0%\n`,
		`throughput +2 +45.0% +45.0% +50.0% +\+5.0%`,
	} {
		if got := text(results); !regexp.MustCompile(want).MatchString(got) {
			t.Errorf("want %s in\n%s", want, got)
		}
	}
	if got := text(results[1:3]); strings.Contains(got, "predicted") {
		t.Errorf("runs of different settings are paired:\n%s", got)
	}
	results[1].Verdict = result.VerdictIsolation
	if got := text(results); strings.Contains(got, "+50.0%") || strings.Contains(got, "reproduce") || strings.Contains(got, "passed") {
		t.Errorf("a failed measurement has an error, is reproducible or has passed:\n%s", got)
	}
}

func TestVerdictsStandSideBySide(t *testing.T) {
	pair := fake.Measured("2pl", `"rate":100,"fault":"surge=3:clients@1s+1s"`, 100, 40)
	for i, verdict := range []result.Recovery{result.Recovered, result.Collapsed} {
		pair[i].SetAvailability(&result.Availability{SurgesOnly: true, Faults: []result.Fault{{}}, Baseline: 100, Verdict: verdict, Backlog: &result.Backlog{Verdict: verdict}})
	}
	pair[0].Availability.RecoveryNS = new(int64(3e9))
	var b strings.Builder
	if err := Write(&b, rank.By{}, dimension.Layout{}, pair, layout.ScreenWidth); err != nil {
		t.Fatal(err)
	}
	if !regexp.MustCompile(`measured +predicted\n.*\n2pl +collapsed +3.00 s\n`).MatchString(layout.Plain(b.String())) {
		t.Error(&b)
	}
	wantAnswer(t, pair, "time to recover | predicted", "collapsed [warning] | 3.00 s")
}

func TestFittedSettingsAreStatedOnce(t *testing.T) {
	for sharing, want := range map[string]string{
		"all":                "(all nodes and clients share 2 CPUs)",
		"none":               "(2 CPUs per node)",
		"clients+n1:1":       "(1 CPU for clients+n1, 2 CPUs for each other node)",
		"clients+n1+n2/n3:4": "(2 CPUs for clients+n1+n2, 4 CPUs for n3)",
	} {
		pair := fake.Measured("2pl", `"machines":3,"network":"1ms","cpus":2,"cpu-log":"3ms","shared-cpus":"`+sharing+`"`, 150, 100)
		pair[1].Command = "simulate measure --network 0s"
		pair[1].Measured.Procedure = &result.Procedure{Fitted: []string{"network", "cpus", "cpu-log", "shared-cpus"}}
		var b strings.Builder
		if err := Write(&b, rank.By{}, dimension.Layout{}, pair, layout.ScreenWidth); err != nil {
			t.Fatal(err)
		}
		want += ", with no added delays. Fitted mean times: network 1.00 ms, cpu-log 3.00 ms."
		if got := strings.Join(strings.Fields(layout.Plain(b.String())), " "); !strings.Contains(got, want) || strings.Count(got, "network") != 1 {
			t.Errorf("want the network only in %q:\n%s", want, got)
		}
	}
}

// simulate measure refuses --extend.
func TestAdviceSuitsAMeasurement(t *testing.T) {
	pair := fake.Measured("2pl", `"duration":"2s"`, 150, 100)
	pair[0].WarmupNS, pair[0].WindowNS = 2e8, 18e8
	pair[0].AddNotes(finding.Note(finding.ShortWindow, note.Args{Changes: note.Changes{}.Set("extend", "both").Omit("duration")}))
	var b strings.Builder
	if err := Write(&b, rank.By{}, dimension.Layout{}, pair, layout.ScreenWidth); err != nil {
		t.Fatal(err)
	}
	if got := strings.Join(strings.Fields(layout.Plain(b.String())), " "); !strings.Contains(got, "use --duration 8s") || strings.Contains(got, "extend") {
		t.Error(got)
	}
}

func TestPredictionsOfASurgeBesideItsBaseline(t *testing.T) {
	surge := fake.Measured("2pl", `"rate":100,"fault":"surge=3:clients@1s+1s"`, 100, 40)
	for _, r := range surge {
		r.SetAvailability(&result.Availability{SurgesOnly: true, Faults: []result.Fault{{}}, Baseline: 100, Verdict: result.Collapsed, Backlog: &result.Backlog{Verdict: result.Collapsed}})
	}
	calm := fake.Measured("2pl", `"rate":100,"fault":"none"`, 100, 90)
	_, rows := PredictionErrors(rank.By{}, []*result.Result{calm[1], surge[1]}, []*result.Result{calm[0], surge[0]})
	if got := oneLine(rows.Text(prose.Printer{Width: 200})); !strings.Contains(got, "collapsed collapsed") {
		t.Errorf("want the measured and the predicted verdict in %s", got)
	}
}
