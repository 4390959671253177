package runset

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"interleave/reports/result"
	"interleave/reports/result/fake"
)

func TestMeasurementsByOneCommandAreRepetitions(t *testing.T) {
	for name, c := range map[string]struct{ fits, want string }{ // Each fit is an added delay and the total time.
		"other fits":   {"1ms 2ms 1ms 3ms", "[2pl]×2 [2pl measured]×2"},
		"equal fits":   {"1ms 2ms 1ms 2ms", "[2pl]×2 [2pl measured]×2"},
		"other delays": {"1ms 2ms 5ms 6ms", "[2pl 2ms]×1 [2pl measured 2ms]×1 [2pl 6ms]×1 [2pl measured 6ms]×1"},
		"both":         {"1ms 2ms 1ms 3ms 5ms 6ms", "[2pl 1ms added]×2 [2pl measured 1ms added]×2 [2pl 5ms added]×1 [2pl measured 5ms added]×1"},
	} {
		var results []*result.Result
		for fit := range slices.Chunk(strings.Fields(c.fits), 2) {
			results = append(results, fake.Fitted("2pl", fit[0], fit[1], 100, 90)...)
		}
		aligned := Align(results)
		var rows []string
		for _, g := range New(aligned).SeedGroups() {
			rows = append(rows, fmt.Sprint(g.Label, "×", len(g.Results())))
		}
		if got := strings.Join(rows, " "); got != c.want {
			t.Errorf("%s: got %s, want %s", name, got, c.want)
		}
		if got := aligned[1].ExactSetting("network"); got != "2ms" {
			t.Errorf("%s: CSV has the network %s, want the fitted 2ms", name, got)
		}
	}
}
