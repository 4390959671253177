package nightly

import (
	"strings"
	"testing"

	"interleave/reports"
	"interleave/sim"
	"interleave/sim/spec"
)

const (
	pinned       = "version: 0.4.0\n"
	twoProtocols = smallSpec + "protocol: [2pl, calvin]\nnodes: 4\n"
)

// formerBaseline returns a fixture whose baseline is as version 0.4.0 stored it, after edit.
func formerBaseline(t *testing.T, edit func(*reports.Result)) *fixture {
	f := newFixture(t)
	f.spec, f.engine = pinned+twoProtocols, after(f.engine, func(_ spec.Run, r *reports.Result) {
		r.Version, r.Execution = "0.4.0", nil
		r.Command = strings.NewReplacer(" --logic client", "", "--nodes", "--machines").Replace(r.Command)
		edit(r)
	})
	f.expect(nil)
	f.engine = withFsync("500us")
	return f
}

func TestBaselineWithFormerDefaults(t *testing.T) {
	f := formerBaseline(t, func(*reports.Result) {})
	f.spec = twoProtocols
	f.expect(ErrRegression, "incompatible version", "settings that differ: initial-leaders preset → elected · local-latency 10µs → 0s · cpu-op", "logic client → node")
	wantText(t, f.file(historyFile), `"protocol":"calvin"`)
	if strings.Contains(f.file(historyFile), `"protocol":"calvin (`) {
		t.Error("the series of calvin has changed its name")
	}
}

func TestUpgradeWithIdenticalRunsPasses(t *testing.T) {
	f := formerBaseline(t, func(*reports.Result) {})
	f.expect(nil, "2 runs, identical to the baseline", "become the baseline")
	wantText(t, f.file(historyFile), "upgrade to version "+sim.Version+" with identical runs")

	f.engine = withFsync("5ms")
	if report := f.expect(ErrRegression); strings.Contains(report, "incompatible version") {
		t.Errorf("the night after the upgrade is not compared with the new baseline:\n%s", report)
	}
}

func TestUpgradeThatIsNotIdenticalFails(t *testing.T) {
	for name, edit := range map[string]func(*reports.Result){
		"events": func(r *reports.Result) { r.Digest = "other" },
		"values": func(r *reports.Result) { r.ValueDigest = "other" },
	} {
		t.Run(name, func(t *testing.T) { formerBaseline(t, edit).expect(ErrRegression, "incompatible version") })
	}
	t.Run("removed run", func(t *testing.T) {
		f := formerBaseline(t, func(*reports.Result) {})
		f.spec = pinned + smallSpec + "protocol: 2pl\nnodes: 4\n"
		f.expect(ErrRegression, "incompatible version")
	})
}
