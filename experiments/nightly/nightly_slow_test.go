//go:build slow

package nightly

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"interleave/internal/base/semver"
	"interleave/reports"
	"interleave/sim"
	"interleave/sim/spec"
)

func TestEarlierHistoriesContinue(t *testing.T) {
	for _, earlier := range earlierDirectories(t) {
		f := newFixture(t)
		must(t, os.CopyFS(f.dir, earlier.files))
		before := f.recorded()
		f.spec = "protocol: 2pl\ndistribution: [uniform, zipfian]\nreplication: quorum\nrequests: 50\n"
		switch release := earlier.source; {
		case semver.Compare(release, "0.8.0") >= 0: // Their spec is contended.yaml of released.Inputs.
			f.spec = "protocol: occ\ndistribution: [uniform, zipfian]\nclients: 24\nreplication: quorum\nrequests: 300\nwarmup: 0s\n"
			want := []string{"1 run, identical to the baseline"}
			if release == "0.8.0" {
				want = append(want, "starvation-rule late → overtaken")
			}
			f.expect(nil, want...)
		case semver.Compare(release, "0.3.0") >= 0: // With their defaults, these runs have the same digests today.
			f.expect(nil, "tonight's results become the baseline", "The runs keep the defaults of version "+release)
		default:
			f.expect(ErrRegression, "the model has changed since version")
			f.accept("upgrade")
		}
		f.expect(nil, "2 runs, identical to the baseline")
		after := f.recorded()
		for name, text := range before {
			if after[name] != text && (name != historyFile || !strings.HasPrefix(after[name], text)) {
				t.Errorf("%s: %s was changed", earlier.source, name)
			}
		}
		wantEqual(t, earlier.source, strings.Count(f.file(trendFile), "Accepted as the baseline"), strings.Count(after[historyFile], `"accepted"`))
	}
}

func TestGainOnSomeSeedsIsProtectedOnAll(t *testing.T) {
	f := newFixture(t)
	f.onSeeds("1..5").nightAt(1000, nil)
	f.onSeeds("2..3").nightAt(2000, nil)
	for _, seeds := range []string{"1..5", "4..5"} {
		f.onSeeds(seeds).nightAt(1700, ErrRegression, "throughput −15%")
		f.nightAt(2000, nil)
	}
}

// A spec pools its seeds if it has three or more.
func TestSeedsAcrossThePoolingLimit(t *testing.T) {
	for _, nights := range [][]string{{"1..2", "1..5", "1..3", "1"}, {"1..4", "1..2", "1..5"}} {
		f := newFixture(t)
		for _, seeds := range nights {
			f.spec = "distribution: uniform\nreplication: quorum\nprotocol: 2pl\nseed: " + seeds + "\n"
			f.nightAt(1000, nil)
		}
		f.nightAt(800, ErrRegression, "throughput −20%")
	}
}

// The stopping rule of 0.7.0 ended these runs elsewhere, so their results say nothing about the code that the job watches.
func TestBaselineUnderADroppedRuleNeitherPassesNorRegresses(t *testing.T) {
	recorded := recordedBy07(t)
	for _, throughput := range []float64{1000, 500} {
		f := recorded.clone()
		f.engine = after(withRate(throughput), func(_ spec.Run, r *reports.Result) { r.Digest += "ends elsewhere" })
		text := f.summary(ErrRegression)
		wantText(t, text, "the model has changed since version", "stopping-rule v1 → v2")
		if strings.Contains(text, "regressed since") || strings.Contains(text, "become the baseline") {
			t.Errorf("throughput %g: %s", throughput, text)
		}
		f.accept("upgrade")
		wantText(t, f.summary(nil), "6 runs, identical to the baseline")
	}
}

// In 0.6.0, the default protocols ran beside the rows.
func TestRowsOfAFormerBaselineKeepTheirRuns(t *testing.T) {
	const rows = smallSpec + "rows: [Blocking = 2pl, Optimistic = occ]\n"
	const noFormerDefault = "local-latency: 1us\nlog-writes: async\n"
	for _, unversioned := range []string{rows, rows + noFormerDefault} {
		f := newFixture(t)
		f.spec = "version: 0.6.0\n" + unversioned
		f.engine = after(withRate(1000), func(r spec.Run, result *reports.Result) { result.Digest += r.Protocol })
		f.expect(nil)
		for name, text := range f.recorded() {
			writeFile(t, filepath.Join(f.dir, name), strings.ReplaceAll(text, `"`+sim.Version+`"`, `"0.6.0"`))
		}
		lost := []string{"lacks 2 runs of the baseline (to, si)", `With "version: 0.6.0", the spec has 2 more runs`, "simulate run --protocol to "}
		current := "version: " + sim.Version + "\n" + unversioned
		f.spec = current
		wantText(t, f.summary(ErrRegression), lost...)

		f.spec = unversioned
		for range 2 { // The first night replaces the baseline.
			wantText(t, f.summary(nil), "4 runs, identical to the baseline", "keep the defaults of version 0.6.0")
		}
		f.spec = current
		f.format = Details
		report, _ := f.run(t.Context()) // The night fails only if the other runs are replaced.
		wantText(t, report, lost...)
	}
}

func TestBaselineWithoutPilotsKeepsItsLengths(t *testing.T) {
	f := unsized(t)
	f.tolerance = 10
	f.summary(nil)
	earlier, _, _ := strings.Cut(f.file(historyFile), `,"lengths"`)
	writeFile(t, filepath.Join(f.dir, historyFile), earlier+"}\n")
	f.tolerance = 0.05
	text := f.summary(nil)
	wantText(t, text, "6 runs, identical to the baseline", "The runs are too short")
	f.followBudgetAdvice(text)
}
