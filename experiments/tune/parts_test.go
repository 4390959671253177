package tune

import (
	"slices"
	"testing"

	"interleave/reports"
	"interleave/sim/spec"
)

func favourCoordinatorLog(r *spec.Run, result *reports.Result) {
	if r.Commit == "coordinator-log" {
		result.Committed += 300
	}
	result.Committed += uint64(r.Seed % 7)
}

// 2pl-basic refuses coordinator-log, and two-phase is its default.
func TestSearchDrawsOnlyCompatibleParts(t *testing.T) {
	report, _ := tuned(t, "--protocol 2pl,2pl-basic", Options{Budget: 40, Vary: []string{"commit=two-phase,coordinator-log"}}, favourCoordinatorLog)
	if b := report.Best[0]; b.Tuned.Settings != "commit=coordinator-log" || !slices.Equal(b.Varied["commit"], []string{"coordinator-log", "default"}) {
		t.Errorf("2pl is tuned to %q among %q", b.Tuned.Settings, b.Varied)
	}
	if b := report.Best[1]; len(b.Varied) > 0 {
		t.Errorf("2pl-basic varies %q", b.Varied)
	}
}

func TestSweptPartsAreTunedSideBySide(t *testing.T) {
	report, _ := tuned(t, "--protocol 2pl --commit two-phase,coordinator-log", Options{Budget: 40, Vary: []string{"retry"}}, favourCoordinatorLog)
	if l := report.Leads; len(report.Scenarios()) != 1 || len(l) != 1 || l[0].First != "2pl coordinator-log" || l[0].Second != "2pl two-phase" {
		t.Errorf("%d scenarios with the leads %+v", len(report.Scenarios()), l)
	}
}
