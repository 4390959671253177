package nightly

import (
	"math"
	"path/filepath"
	"strings"
	"testing"

	"interleave/reports"
	"interleave/sim"
	"interleave/sim/pool"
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
	f.spec = "version: " + sim.Version + "\n" + twoProtocols
	f.expect(ErrRegression, "the model has changed", "settings that differ: initial-leaders preset → elected · local-latency 10µs → 0s · cpu-op", "logic client → node")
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
	if report := f.expect(ErrRegression); strings.Contains(report, "the model has changed") {
		t.Errorf("the night after the upgrade is not compared with the new baseline:\n%s", report)
	}
}

func TestUpgradeThatIsNotIdenticalFails(t *testing.T) {
	for name, edit := range map[string]func(*reports.Result){
		"events": func(r *reports.Result) { r.Digest = "other" },
		"values": func(r *reports.Result) { r.ValueDigest = "other" },
	} {
		t.Run(name, func(t *testing.T) { formerBaseline(t, edit).expect(ErrRegression, "the model has changed") })
	}
	t.Run("removed run", func(t *testing.T) {
		f := formerBaseline(t, func(*reports.Result) {})
		f.spec = pinned + smallSpec + "protocol: 2pl\nnodes: 4\n"
		f.expect(ErrRegression, "the model has changed")
	})
}

// byLog is a build that is slower with blocking log writes, and whose runs have the given noise.
func byLog(noise float64) pool.Engine {
	return modelled(func(r spec.Run) measures {
		if r.Log().BlocksInWrites {
			return measures{650, 1e6, 2e6, 0.001}
		}
		return measures{1000, 1e6, 2e6, noise * math.Sqrt(2000/float64(r.Requests))}
	})
}

// recordedBy07 returns a job with the baseline that release 0.7.0 would have recorded, including its chosen lengths.
func recordedBy07(t *testing.T) *fixture {
	f := unsized(t)
	unversioned := f.spec
	f.spec, f.engine = "version: 0.7.0\n"+unversioned, byLog(0.08)
	wantText(t, f.summary(nil), "Pilot runs lengthened 2 configurations")
	asWritten := strings.NewReplacer(" --log-writes async", "", `"log-writes":"async",`, "", `"log-writes": "async",`, "",
		`"`+sim.Version+`"`, `"0.7.0"`)
	for name, text := range f.recorded() {
		writeFile(t, filepath.Join(f.dir, name), asWritten.Replace(text))
	}
	f.spec = unversioned
	return f
}

func TestNewDefaultIsNoRegression(t *testing.T) {
	const kept = "The runs keep the defaults of version 0.7.0: log-writes=async. To adopt those of " + sim.Version
	recorded := recordedBy07(t)
	for version, step := range map[string]string{"": "run the job once with --defaults", "version: 0.7.0\n": "set version to"} {
		f := recorded.clone()
		unversioned := f.spec
		f.spec = version + unversioned
		wantText(t, f.summary(nil), "tonight's results become the baseline", kept, step)
		wantEqual(t, "runs without new pilots", f.executed, 6)
		wantText(t, f.summary(nil), "6 runs, identical to the baseline", kept, step)
		if version != "" { // The version in the spec changes only the advice.
			continue
		}

		f.engine = withRate(800)
		wantText(t, f.summary(ErrRegression), "REGRESSION")

		// The flag --defaults sets the version for one night.
		f.spec, f.engine = "version: "+sim.Version+"\n"+unversioned, byLog(0.08)
		wantText(t, f.summary(ErrRegression), "log-writes async → blocking")
		f.accept("blocking log writes")
		f.spec = unversioned
		if text := f.summary(nil); !strings.Contains(text, "6 runs, identical to the baseline") || strings.Contains(text, "defaults") {
			t.Errorf("after the new defaults were accepted: %s", text)
		}
	}
}

func TestEveryDroppedRunIsNamed(t *testing.T) {
	f := newFixture(t)
	f.spec, f.engine = smallSpec+"protocol: 2pl\nclients: [1..7]\n", withRate(1000)
	f.expect(nil)
	f.spec = smallSpec + "protocol: 2pl\nclients: 1\n"
	wantText(t, f.summary(nil), "lacks 6 runs of the baseline (2pl). simulate run", "--clients 2 ")
	for _, clients := range "234567" {
		wantText(t, f.file("report.txt"), "--clients "+string(clients)+" ")
	}
}

func TestSpecThatOnlyThisVersionRefusesKeepsItsBaseline(t *testing.T) {
	const forcedPages = smallSpec + "protocol: foundationdb\nclients: [2, 3]\npage-io: 1ms\npage-writes: commit\n"
	f := newFixture(t)
	f.spec = forcedPages
	if _, err := f.run(t.Context()); err == nil || !strings.Contains(err.Error(), "cannot be used") {
		t.Errorf("a new job: got %v, want a refusal", err)
	}
	f.spec = "version: 0.4.0\n" + forcedPages
	f.expect(nil)
	for name, text := range f.recorded() {
		writeFile(t, filepath.Join(f.dir, name), strings.ReplaceAll(text, `"`+sim.Version+`"`, `"0.4.0"`))
	}
	f.spec = forcedPages
	for range 2 { // The first night replaces the baseline.
		f.expect(nil, "2 runs, identical to the baseline")
	}
}
