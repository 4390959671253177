package nightly

import (
	"errors"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"interleave/internal/base/layout"
	"interleave/reports"
	"interleave/reports/analysis/regress"
	"interleave/reports/result"
	"interleave/sim/spec"
)

// scaleThroughput makes the fixture's runs precise, and their throughput the factor times that of a baseline.
func (f *fixture) scaleThroughput(factor float64) {
	f.engine = after(withFsync("500us"), func(run spec.Run, r *reports.Result) {
		r.Throughput = factor * (1000 + float64(run.Seed))
		r.Digest += strconv.FormatFloat(factor, 'f', -1, 64)
		r.Confidence.Batches, r.Confidence.Throughput = 20, result.Interval{Mean: r.Throughput, Half: 6}
	})
}

// summary runs a night, and returns its summary on one line. The summary must fit one screen.
func (f *fixture) summary(want error) string {
	f.t.Helper()
	f.format = Summary
	text, err := f.run(f.t.Context())
	if !errors.Is(err, want) {
		f.t.Fatalf("got %v, want %v:\n%s", err, want, text)
	}
	dir := regexp.MustCompile(strings.ReplaceAll(regexp.QuoteMeta(f.dir), " ", `\s+`)) // It may be wrapped at a space.
	lines := strings.Split(strings.TrimSuffix(dir.ReplaceAllString(text, "d"), "\n"), "\n")
	for _, line := range lines {
		if layout.Width(line) > 80 || len(lines) > 24 {
			f.t.Fatalf("the summary does not fit 24 lines of 80 columns:\n%s", text)
		}
	}
	return strings.Join(strings.Fields(text), " ")
}

func TestLossBelowTheTolerance(t *testing.T) {
	f := newFixture(t)
	f.scaleThroughput(1)
	wantText(t, f.summary(nil), "Smallest detectable throughput loss (90% power): 5.", "use --tolerance ")
	f.scaleThroughput(0.969)
	text := f.summary(nil)
	wantText(t, text, "Changes to review", "BELOW TOLERANCE 2pl under uniform keys: throughput −3.1% ±0.5%", "use --tolerance 2%")
	if strings.Contains(text, "seed") {
		t.Errorf("more seeds would not help: %s", text)
	}
	wantText(t, f.file("report.txt")+f.file("report.md"), "use --tolerance 2%.\n==", "use --tolerance 2%.\n\n")

	f.tolerance = 0.02
	wantText(t, f.summary(ErrRegression), "REGRESSION 2pl under uniform keys: throughput −3.1%", "identical to the previous night")
	wantText(t, f.file(historyFile), `"verdict":"ok","tolerance":0.05`, `"verdict":"worse","tolerance":0.02`)
	f.format = JUnit
	junit, _ := f.run(t.Context())
	wantText(t, junit, `tests="3" failures="1"`, `<failure message="REGRESSION: throughput" type="WORSE">`)

	f.tolerance, f.exact = 0.05, true
	wantText(t, f.summary(ErrRegression), "--exact: 3 runs not identical to the baseline")
}

func TestBisectionUsesTheTolerance(t *testing.T) {
	for tolerance, want := range map[float64]string{0.05: "--pairs 1 /tmp/good", 0.025: "--pairs 1 --tolerance 2.5% /tmp/good"} {
		wantText(t, bisection("a", "b", ".", &suspectRange{settings: "--seed 1"}, regress.Uniform(tolerance)), want)
	}
}

func TestSummaryNamesOneCause(t *testing.T) {
	for want, change := range map[cause]struct{ spec, executable bool }{
		bySpec: {true, false}, byExecutable: {false, true}, byEither: {true, true}, byNeither: {false, false},
	} {
		f := newFixture(t)
		f.spec = "distribution: uniform\nreplication: quorum\ncheck: false\nrequests: 100\nprotocol: 2pl\n"
		f.summary(nil)
		f.engine = withFsync("5ms")
		if change.spec {
			f.spec += "fsync: 5ms\n"
		}
		if change.executable {
			f.executable = "rebuilt"
		}
		text := f.summary(ErrRegression) + f.file("report.txt")
		for c, sentence := range causeTexts {
			if strings.Contains(text, sentence) != (c == want) {
				t.Errorf("%+v: want only %q in: %s", change, causeTexts[want], text)
			}
		}
	}
}

func TestSummaryHasEachSectionOnce(t *testing.T) {
	f := newFixture(t)
	f.spec = smallSpec + "protocol: 2pl\n"
	f.summary(nil)
	f.summary(nil)
	f.spec += "seed: [1, 2]\n"
	if text := f.summary(nil); strings.Count(text, "== Compared with the baseline") != 1 || !strings.Contains(text, "since then: 1.") {
		t.Error(text)
	}
}

func TestManyRegressionsFitOneScreen(t *testing.T) {
	f := newFixture(t)
	f.spec = "distribution: uniform\nreplication: quorum\ncheck: false\nrequests: 20\nwarmup: 0s\nprotocol: [2pl, to, occ, si]\nclients: 1..3\n"
	f.scaleThroughput(1)
	f.summary(nil)
	f.summary(nil)
	f.scaleThroughput(0.8)
	text := f.summary(ErrRegression)
	wantText(t, text, "12 configurations regressed since the baseline", "The changes above are new since then.", "--accept \"REASON\"")
	omitted := regexp.MustCompile(`Not shown: (\d+) smaller regressions`).FindStringSubmatch(text)
	if omitted == nil || omitted[1] != strconv.Itoa(12-strings.Count(text, "REGRESSION")) {
		t.Errorf("the summary does not account for 12 regressions: %s", text)
	}
	if got := strings.Count(f.file("report.txt"), "reproduce: "); got != 24 {
		t.Errorf("the full report has %d commands, want 12 for each comparison", got)
	}

	f.engine = after(f.engine, func(_ spec.Run, r *reports.Result) { r.Verdict, r.Why = reports.VerdictIsolation, "lost update" })
	f.accept("slower")
	if text := f.summary(ErrRegression); !strings.Contains(text, "lost update") || strings.Contains(text, "--accept") {
		t.Errorf("want the failure, which a new baseline does not remove: %s", text)
	}
}

// A job can fail before it writes anything, as on a full disk. Here it cannot open its history.
func TestReportIsDatedAndDoesNotOutliveItsNight(t *testing.T) {
	f := oneSeed(t)
	wantText(t, f.file("report.txt"), "This night ran at 2027-01-02 02:00 UTC.")
	must(t, os.Remove(filepath.Join(f.dir, historyFile)))
	must(t, os.Mkdir(filepath.Join(f.dir, historyFile), 0o700))
	if _, err := f.run(t.Context()); err == nil {
		t.Fatal("the job completed")
	}
	if left, _ := filepath.Glob(filepath.Join(f.dir, "report.*")); left != nil {
		t.Errorf("the previous night's %v remain", left)
	}
}

func TestEveryNightStatesItsCaveatsAndThroughputs(t *testing.T) {
	f := newFixture(t)
	f.scaleThroughput(1)
	steadily := f.engine
	// The throughputs of the seeds are 1001, 1002 and 1003, so the half-width is 2.48.
	wantText(t, f.summary(nil), "Baseline recorded. ", "2pl under uniform keys 1,002/s ±0.2%")
	wantText(t, f.summary(nil), "No regressions. ", "identical to the baseline", "2pl under uniform keys 1,002/s ±0.2%")

	f = newFixture(t)
	f.engine = after(steadily, func(_ spec.Run, r *reports.Result) { r.Evidence().Backlog.Grows = true })
	const unstable = "Unstable: 2pl under uniform keys does not sustain the load"
	wantText(t, f.summary(ErrInconclusive), "Baseline recorded, but", "INCONCLUSIVE 2pl under uniform keys", "--accept")
	wantText(t, f.summary(ErrInconclusive), "Inconclusive", "INCONCLUSIVE 2pl under uniform keys")
	f.accept("overloaded on purpose")
	for range 2 {
		text := f.summary(nil)
		wantText(t, text, passedInPart, "not tested: 2pl under uniform keys", "~1,002/s unstable")
		if n := strings.Count(text, unstable); n != 1 {
			t.Errorf("the caveat is stated %d times, want once:\n%s", n, text)
		}
	}
	wantText(t, f.file("report.txt"), unstable)
	wantText(t, f.file("report.md"), unstable)
	wantText(t, f.file(trendFile), unstable, "<h1>"+passedInPart)
	f.format = JUnit
	text, err := f.run(t.Context())
	must(t, err)
	wantText(t, text, unstable)
}

func TestReplacedRunsAreNotLacking(t *testing.T) {
	f := oneSeed(t)
	f.spec += "fsync: 3ms\n"
	if report := f.expect(ErrRegression, "replaced 1 run"); strings.Contains(report, droppedTitle) {
		t.Errorf("every run has a counterpart, but some are said to be dropped:\n%s", report)
	}
}

func TestLostIsolationFailsUntilItIsFixedOrAccepted(t *testing.T) {
	f := newFixture(t).onSeeds("1")
	f.expect(nil)
	sound := f.engine
	weak := after(sound, func(_ spec.Run, r *reports.Result) { r.Isolation.Promised = "none" })
	f.engine = weak
	for format, want := range map[Format]string{Summary: "WEAKER", Details: "WEAKER", Markdown: "**WEAKER**", JUnit: `type="WEAKER"`} {
		f.format = format
		if text, err := f.run(t.Context()); !errors.Is(err, ErrRegression) || !strings.Contains(text, want) {
			t.Errorf("got %v, want a regression with %q in:\n%s", err, want, text)
		}
	}
	f.format, f.engine = Details, sound
	f.expect(nil, "No regressions.", "FIXED  2pl")
	f.engine = weak
	f.expect(ErrRegression)
	f.accept("no isolation is needed")
	f.expect(nil)
}

func TestVerdictNamesWhatRegressedAndWhatWasFixed(t *testing.T) {
	f := newFixture(t)
	f.expect(nil)
	fast := f.engine
	f.engine = withFsync("5ms")
	wantText(t, f.summary(ErrRegression), "1 configuration regressed since the baseline: 2pl")
	f.engine = fast
	text := f.summary(nil)
	wantText(t, text, "FIXED 2pl under uniform keys: no longer fails (throughput")
	if strings.Contains(text, "better results") || strings.Contains(f.summary(nil), "FIXED") {
		t.Errorf("want only this night to report the repair, and no loss:\n%s", text)
	}
}

func TestNightKeepsTheToleranceOfItsBaseline(t *testing.T) {
	f := newFixture(t).onSeeds("1")
	f.tolerance, f.engine = 0.02, withRate(1000)
	f.expect(nil)
	f.tolerance = 0.1
	f.expect(nil, "The tolerance is 10%.")
	f.keepTolerance = true
	f.expect(nil, "The tolerance is 2%.")
}
