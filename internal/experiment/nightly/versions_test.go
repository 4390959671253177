package nightly

import (
	"strings"
	"testing"

	"interleave/reports"
	"interleave/sim/spec"
)

func TestBaselineWithFormerDefaults(t *testing.T) {
	const pin, runs = "version: 0.4.0\n", smallSpec + "protocol: [2pl, calvin]\n"
	for tonight, want := range map[string]string{
		pin + runs: "2 runs, identical to the baseline",
		runs:       "settings that differ: initial-leaders preset → elected · logic client → node",
	} {
		f := newFixture(t)
		f.spec, f.engine = pin+runs, after(f.engine, func(_ spec.Run, r *reports.Result) {
			r.Version, r.Execution, r.Command = "0.4.0", nil, strings.Replace(r.Command, " --logic client", "", 1)
		})
		f.expect(nil)
		f.spec, f.engine = tonight, withFsync("500us")
		f.expect(ErrRegression, "incompatible version", want)
		wantText(t, f.file(historyFile), `"protocol":"calvin"`)
		if strings.Contains(f.file(historyFile), `"protocol":"calvin (`) {
			t.Error("the series of calvin has changed its name")
		}
	}
}
