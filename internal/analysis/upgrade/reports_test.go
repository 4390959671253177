package upgrade

import (
	"strings"
	"testing"
)

func TestReportsDifferOnlyInAddedAndCorrectedFields(t *testing.T) {
	const stored = `{"version": "0.6.0", "best": [{"status": "improved", "a/b": {"mean": 1, "half_width": 2}}], "leads": [{"mean": 3}]}`
	const differs = "differs"
	for _, c := range []struct{ search, version, old, now, want string }{
		{"tuning", "0.7.0", `"0.6.0"`, `"0.7.0", "new": 1`, ""},
		{"tuning", "0.7.0", `"half_width": 2`, `"half_width": 5`, "half_width"},
		{"tuning", "0.8.0", `"half_width": 2`, `"half_width": 5`, differs},
		{"calibration", "0.7.0", `"half_width": 2`, `"half_width": 5`, differs},
		{"tuning", "0.7.0", `improved`, `not-significant`, "status"},
		{"tuning", "0.7.0", `"mean": 1`, `"mean": 1.00000001`, differs},
		{"tuning", "0.7.0", `"mean": 1`, `"mean": 1.0000000000000002`, ""},
		{"tuning", "0.7.0", `"best": [`, `"best": [{}, `, differs},
		{"tuning", "0.7.0", `"best"`, `"other"`, differs},
		{"tuning", "0.7.0", `{"mean": 3}`, ``, "leads"},
		{"tuning", "0.7.0", `{"mean": 3}`, `{"mean": 4}`, differs},
	} {
		got := differs
		if corrected, same := SameReport(c.search, c.version, stored, strings.Replace(stored, c.old, c.now, 1)); same {
			got = strings.Join(corrected, " ")
		}
		if got != c.want {
			t.Errorf("%+v: got %q", c, got)
		}
	}
}
