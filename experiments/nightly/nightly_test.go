package nightly

import (
	"context"
	"errors"
	"io"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"interleave/experiments/builds"
	"interleave/internal/base/shell"
	"interleave/internal/testutil/platform"
	"interleave/reports"
	"interleave/reports/analysis/regress"
	"interleave/reports/render/suggest"
	"interleave/sim"
	"interleave/sim/pool"
	"interleave/sim/spec"
)

const smallSpec = "distribution: uniform\nreplication: quorum\ncheck: false\nrequests: 200\n"

// fixture runs nights in this process, a day apart.
type fixture struct {
	t                    *testing.T
	dir, work            string
	spec                 string
	engine               pool.Engine
	executable           string // content of the file
	now                  time.Time
	tolerance            float64
	exact, keepTolerance bool
	format               Format
	budget               int
	benchmark            []string
	invocation, commit   string
	git                  bool
	builds               map[string]pool.Engine // of the recorded nights, by their IDs
	executed             int                    // runs of the last night
}

func newFixture(t *testing.T) *fixture {
	work := t.TempDir()
	return &fixture{
		t: t, work: work, dir: filepath.Join(work, "nightly"), engine: withFsync("500us"), tolerance: 0.05, format: Details, builds: map[string]pool.Engine{},
		spec: smallSpec + "protocol: 2pl\nseed: [1..3]\n", now: time.Date(2027, 1, 1, 2, 0, 0, 0, time.UTC),
	}
}

// clone returns a job that continues from a copy of f's directory.
func (f *fixture) clone() *fixture {
	c := *f
	c.builds = maps.Clone(f.builds)
	c.work = f.t.TempDir()
	c.dir = filepath.Join(c.work, "nightly")
	must(f.t, os.CopyFS(c.dir, os.DirFS(f.dir)))
	return &c
}

// withFsync is a build whose disk latency is in its code, so results name the unchanged settings.
func withFsync(median string) pool.Engine {
	return func(ctx context.Context, r spec.Run, o sim.Options) (*reports.Result, error) {
		changed := r.Clone()
		if err := changed.Set("fsync", "lognormal:"+median+",0.3"); err != nil {
			return nil, err
		}
		result, err := simulateOnce(ctx, changed, o)
		if err == nil {
			result.Command = r.Command()
			result.Spec, err = r.MarshalJSON()
		}
		return result, err
	}
}

// simulated holds results by the identity of their runs, because most nights repeat earlier runs.
var simulated = map[string]reports.Result{}

// simulateOnce is sim.Run, but it returns a copy of an earlier result if there is one.
func simulateOnce(ctx context.Context, r spec.Run, o sim.Options) (*reports.Result, error) {
	if result, ok := simulated[r.Identity()]; ok && ctx.Err() == nil {
		return &result, nil
	}
	result, err := sim.Run(ctx, r, o)
	if err == nil {
		simulated[r.Identity()] = *result
	}
	return result, err
}

// after changes the results of e.
func after(e pool.Engine, change func(spec.Run, *reports.Result)) pool.Engine {
	return func(ctx context.Context, r spec.Run, o sim.Options) (*reports.Result, error) {
		result, err := e(ctx, r, o)
		if err == nil {
			change(r, result)
		}
		return result, err
	}
}

func (f *fixture) run(ctx context.Context) (string, error) {
	f.t.Helper()
	s := spec.New()
	must(f.t, s.Load(filepath.Join(f.work, "spec.yaml"), []byte(f.spec)))
	runs, refusal := s.Expand()
	executable := filepath.Join(f.work, "simulate")
	writeFile(f.t, executable, f.executable)
	f.now, f.executed = f.now.Add(24*time.Hour), 0
	var out strings.Builder
	j := Job{
		Dir: f.dir, Spec: s, Runs: runs, Refusal: refusal, Executable: executable, Build: "build " + f.executable, Pairs: 3,
		Pool:      pool.Pool{Engine: after(f.engine, func(spec.Run, *reports.Result) { f.executed++ }), Parallel: 1, Log: io.Discard},
		Tolerance: regress.Uniform(f.tolerance), KeepTolerance: f.keepTolerance, Exact: f.exact, Format: f.format,
		Budget: f.budget, Benchmark: f.benchmark, Invocation: suggest.Program{Invocation: f.invocation}, Commit: f.commit, Git: f.git,
		Out: &out, Now: func() time.Time { return f.now },
	}
	runProgram = f.runEarlierBuild
	defer func() { runProgram = programs.Results }()
	err := j.Run(ctx)
	if nights, _ := filepath.Glob(filepath.Join(f.dir, nightsDir, f.now.Format(time.DateOnly)+"*")); nights != nil {
		f.builds[filepath.Base(nights[len(nights)-1])] = f.engine
	}
	return out.String(), err
}

// runEarlierBuild stands in for the executable of an earlier night.
func (f *fixture) runEarlierBuild(ctx context.Context, program string, args []string) ([]*reports.Result, error) {
	if _, err := os.Stat(program); err != nil {
		return nil, err
	}
	s := spec.New()
	must(f.t, s.Load(args[1], []byte(readFile(f.t, args[1]))))
	must(f.t, s.Set("seed", args[len(args)-1]))
	runs, err := s.Expand()
	must(f.t, err)
	r, err := f.builds[filepath.Base(filepath.Dir(program))](ctx, runs[len(runs)-1], sim.Options{})
	return []*reports.Result{r}, err
}

// expect runs a night that must be recorded, with the outcome want.
func (f *fixture) expect(want error, texts ...string) string {
	f.t.Helper()
	report, err := f.run(f.t.Context())
	if !errors.Is(err, want) || report != f.file("report.txt") {
		f.t.Fatalf("got %v, want %v and the same report in report.txt:\n%s", err, want, report)
	}
	wantText(f.t, report, texts...)
	return report
}

func (f *fixture) accept(reason string) {
	f.t.Helper()
	must(f.t, Accept(f.dir, reason, f.now, io.Discard))
}

func (f *fixture) file(name string) string { return readFile(f.t, filepath.Join(f.dir, name)) }

// recorded returns the history and the files of the nights.
func (f *fixture) recorded() map[string]string {
	files := map[string]string{historyFile: f.file(historyFile)}
	must(f.t, fs.WalkDir(os.DirFS(f.dir), nightsDir, func(name string, e fs.DirEntry, err error) error {
		if err == nil && !e.IsDir() {
			files[name] = f.file(name)
		}
		return err
	}))
	return files
}

func must(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func mustOpen(t *testing.T, dir string) *directory {
	t.Helper()
	d, err := open(dir, nil)
	must(t, err)
	t.Cleanup(func() { d.lock.Close() })
	return d
}

func readFile(t *testing.T, name string) string {
	t.Helper()
	text, err := os.ReadFile(name)
	must(t, err)
	return string(text)
}

func writeFile(t *testing.T, name, text string) {
	t.Helper()
	must(t, os.MkdirAll(filepath.Dir(name), 0o700))
	must(t, os.WriteFile(name, []byte(text), 0o600))
}

func wantText(t *testing.T, got string, texts ...string) {
	t.Helper()
	for _, want := range texts {
		if !platform.Contains(got, want) {
			t.Errorf("want %q in:\n%s", want, got)
		}
	}
}

func wantError(t *testing.T, err error, texts ...string) {
	t.Helper()
	if err == nil || errors.Is(err, ErrRegression) {
		t.Fatalf("got %v, want an error with %q", err, texts)
	}
	wantText(t, err.Error(), texts...)
}

func TestRegressionRecursUntilAccepted(t *testing.T) {
	f := newFixture(t)
	wantError(t, Accept(f.dir, "too early", f.now, io.Discard), "has no results")
	f.expect(nil, "these become the baseline")
	f.expect(nil, "3 runs, identical to the baseline", "The binaries are identical.")
	f.engine = withFsync("5ms")
	f.expect(ErrRegression, "the baseline, 2027-01-02: REGRESSION  2pl", "Compared with the previous night, 2027-01-03", "simulate nightly --dir "+shell.Portable(f.dir)+" --accept")
	if report := f.expect(ErrRegression); !strings.Contains(report, "2027-01-04\n3 runs, identical") {
		t.Errorf("nothing changed since the previous night:\n%s", report)
	}
	wantError(t, Accept(f.dir, " ", f.now, io.Discard), "want a reason")
	f.accept("disks are <slower> now")
	f.expect(nil, "Compared with the baseline, 2027-01-05", "3 runs, identical to the baseline")
	wantText(t, f.file(trendFile), "disks are &lt;slower&gt; now")
	for pattern, want := range map[string]int{executableFile: 2, resultsFile: 5, "report.txt": 5} {
		if got, _ := filepath.Glob(filepath.Join(f.dir, nightsDir, "*", pattern)); len(got) != want {
			t.Errorf("want %d of %s: %v", want, pattern, got)
		}
	}
}

func TestCleaningUpSparesTheUsersFiles(t *testing.T) {
	f := oneSeed(t)
	f.expect(nil)
	f.expect(nil)
	if _, err := os.Stat(filepath.Join(f.dir, "previous")); err == nil {
		t.Error("a job has kept its own reports or executables")
	}
	executables, _ := filepath.Glob(filepath.Join(f.dir, nightsDir, "*", executableFile))
	writeFile(t, executables[1], "my build")
	for _, name := range []string{".staging/notes", "unfinished/notes"} {
		must(t, os.MkdirAll(filepath.Join(f.dir, filepath.Dir(name)), 0o777))
		writeFile(t, filepath.Join(f.dir, name), "mine")
	}
	f.engine = after(f.engine, func(spec.Run, *reports.Result) {
		stores, _ := filepath.Glob(filepath.Join(f.dir, unfinishedDir, storePrefix+"*"))
		writeFile(t, filepath.Join(stores[0], "notes"), "on these runs")
	})
	f.expect(nil)
	wantEqual(t, "the notes", f.file(".staging/notes")+f.file("unfinished/notes"), "minemine")
	for _, pattern := range []string{"previous/edited/nights/*/" + executableFile, "nights/*/interrupted/*/*"} {
		if kept, _ := filepath.Glob(filepath.Join(f.dir, pattern)); len(kept) != 1 {
			t.Errorf("%s matches %q, want only the user's file", pattern, kept)
		}
	}
}

func TestChangedSpec(t *testing.T) {
	f := newFixture(t)
	f.engine = withRate(1000)
	f.expect(nil)
	const baseline = "nights/2027-01-02T020000-unknown/results.json"
	before := f.file(baseline)
	f.spec = smallSpec + "protocol: [2pl, to]\nseed: [1..3]\n"
	wantText(t, verdictOf(f.expect(nil, "3 runs, identical")), "Changes to review", "Added to the spec: simulate run --protocol to ", "--seed 1..3")
	f.spec = smallSpec + "protocol: [2pl, to]\nseed: [1..2]\n"
	wantText(t, verdictOf(f.expect(nil, "4 runs, identical")), "Changes to review", "Removed from the spec: simulate run --protocol 2pl ", "--seed 3")
	f.engine = withRate(500)
	f.expect(ErrRegression, "the baseline, 2027-01-02: REGRESSION  to")
	if f.file(baseline) != before {
		t.Error("the baseline's results were rewritten")
	}
	f.spec = smallSpec + "protocol: [2pl, to]\nseed: [1..3]\nclients: 2\n"
	f.expect(ErrRegression, "the spec has replaced 6 runs of the baseline", "settings that differ: clients")
	f.accept("fewer clients")
	f.expect(nil, "6 runs, identical to the baseline")
}

// verdictOf is the first section of a report.
func verdictOf(report string) string {
	verdict, _, _ := strings.Cut(report, "\n== ")
	return strings.ReplaceAll(verdict, "\u00a0", " ")
}

func TestVerdictNamesChangedSettingAndLoss(t *testing.T) {
	f := newFixture(t)
	f.engine = sim.Run
	f.expect(nil)
	f.spec += "fsync: 3ms\n"
	wantText(t, verdictOf(f.expect(ErrRegression)), "fsync lognormal:500µs,0.3 → 3ms", "REGRESSION  2pl under uniform keys: throughput −78%")
	f.spec = strings.Replace(f.spec, "1..3", "4..5", 1)
	wantText(t, verdictOf(f.expect(ErrRegression)), "→ 3ms", "seed 1,2 → 4,5", "REGRESSION  2pl under uniform keys: throughput −7")
}

func TestReplacedRunsFailUntilAccepted(t *testing.T) {
	f := newFixture(t)
	const base = smallSpec + "protocol: 2pl\n"
	f.spec = base + "clients: [2, 24]\n"
	f.expect(nil)
	for _, clients := range []string{"[2, 4]", "[2, 4]", "[2, 4, 5]"} {
		f.spec = base + "clients: " + clients + "\n"
		wantText(t, verdictOf(f.expect(ErrRegression)), "replaced 1 run", "clients 24 → 4", "throughput −", "Removed from the spec", "Added to the spec")
	}
	f.accept("fewer clients")
	f.expect(nil, "No regressions.", "3 runs, identical to the baseline")
}

func TestChangedVersion(t *testing.T) {
	for version, want := range map[string]error{"0.2.0": ErrRegression, sim.Version + "1": nil} { // the latter is a patch release
		f := newFixture(t)
		f.engine = after(f.engine, func(_ spec.Run, r *reports.Result) { r.Version, r.Digest = version, "other" })
		f.expect(nil)
		f.engine = withFsync("500us")
		if report := f.expect(want); want != nil {
			wantText(t, report, "the model has changed since version", "from version 0.2.0; this is version "+sim.Version)
		}
	}
}

func TestFailedCheckFailsEveryNight(t *testing.T) {
	f := newFixture(t)
	f.engine = after(f.engine, func(_ spec.Run, r *reports.Result) { r.Verdict, r.Why = reports.VerdictIsolation, "lost update" })
	f.expect(ErrRegression, "FAILED  simulate run", "lost update")
	f.accept("cannot hide it")
	f.expect(ErrRegression, "FAILED  simulate run")
}

func TestUnfinishedNightIsNotRecordedAndResumes(t *testing.T) {
	for want, stop := range map[string]func(context.CancelFunc){
		"interrupted: run again to resume":                 func(cancel context.CancelFunc) { cancel() },
		"2 of 3 runs produced no result:\n  simulate run ": func(context.CancelFunc) { panic("planted") },
	} {
		f := newFixture(t)
		f.expect(nil)
		before, healthy := f.recorded(), f.engine
		ctx, cancel := context.WithCancel(t.Context())
		f.engine = func(ctx context.Context, r spec.Run, o sim.Options) (*reports.Result, error) {
			if r.Get("seed") != "2" {
				return healthy(ctx, r, o)
			}
			if report := f.file("report.txt"); !strings.Contains(report, stillRunning) {
				t.Errorf("a kill would leave this report:\n%s", report)
			}
			stop(cancel)
			return nil, sim.ErrInterrupted
		}
		_, err := f.run(ctx)
		cancel()
		wantError(t, err, want)
		wantText(t, f.file("report.md"), "did not complete", want)
		if !maps.Equal(before, f.recorded()) {
			t.Errorf("%s: the recorded nights changed", want)
		}
		f.engine = healthy
		if f.expect(nil, "3 runs, identical to the baseline"); f.executed != 2 {
			t.Errorf("%s: resumed with %d runs, want 2", want, f.executed)
		}
	}
}

// Editing a SQL file changes the names of the stored runs, but not their commands.
func TestSQLEditedAfterInterruption(t *testing.T) {
	f := newFixture(t)
	f.spec = "protocol: 2pl\nreplication: quorum\nrequests: 20\nclients: 2\nsql: pay.sql\nschema: bank.sql\nseed: [1..2]\n"
	writeFile(t, filepath.Join(f.work, "bank.sql"), "create table a (id int primary key, n int);\ninsert into a values (1, 0);\n")
	writeFile(t, filepath.Join(f.work, "pay.sql"), "update a set n = n + 1 where id = 1;\n")
	f.expect(nil)
	healthy := f.engine
	ctx, cancel := context.WithCancel(t.Context())
	f.engine = after(healthy, func(spec.Run, *reports.Result) { cancel() })
	_, err := f.run(ctx)
	wantError(t, err, "interrupted")
	f.engine = healthy
	writeFile(t, filepath.Join(f.work, "pay.sql"), "update a set n = n + 2 where id = 1;\n")
	if report := f.expect(nil, "pay.sql changed"); strings.Contains(report, "update a") || strings.Contains(report, "bank.sql changed") {
		t.Errorf("want only the edited file's name:\n%s", report)
	}
	if kept, _ := filepath.Glob(f.dir + "/nights/*/interrupted/runs-*/*.run.json"); len(kept) != 1 {
		t.Errorf("want the interrupted job's run to be kept: %v", kept)
	}
	// The baseline now gets a run with the edited SQL beside those with the original.
	f.spec = strings.Replace(f.spec, "1..2", "1..3", 1)
	f.expect(nil, "Runs added to the spec since then: 1.")
	f.expect(nil, "pay.sql changed", "1 of 3 runs identical to the baseline")
}

func TestLeftoversOfAKilledJob(t *testing.T) {
	f := newFixture(t)
	f.expect(nil)
	const orphan = "nights/2027-01-03T020000-unknown/results.json" // has the next night's name
	for _, name := range []string{stagingFile, stagingDir + "/" + resultsFile, orphan} {
		writeFile(t, filepath.Join(f.dir, name), "left over")
	}
	f.expect(nil, "3 runs, identical to the baseline")
	if f.file(orphan) != "left over" {
		t.Error("a night's results were overwritten")
	}
	for _, name := range []string{filepath.Dir(stagingDir), unfinishedDir} {
		if _, err := os.Stat(filepath.Join(f.dir, name)); err == nil {
			t.Errorf("%s remains", name)
		}
	}
}

func TestFirstJobKilledBeforeItsEntry(t *testing.T) {
	f := newFixture(t)
	writeFile(t, filepath.Join(f.dir, nightsDir, "first", resultsFile), "")
	must(t, os.Mkdir(filepath.Join(f.dir, unfinishedDir), 0o700))
	f.expect(nil, "these become the baseline")
}

func TestConcurrentJobIsRefused(t *testing.T) {
	f := oneSeed(t)
	before, report := f.recorded(), f.file("report.txt")
	mustOpen(t, f.dir)
	_, err := f.run(t.Context())
	for _, err := range []error{err, Accept(f.dir, "now", f.now, io.Discard), MarkStarted(f.dir, nil), ReportFailure(f.dir, nil, io.EOF)} {
		wantError(t, err, "locked by another nightly job")
	}
	if _, err := os.Stat(filepath.Join(f.dir, stagingDir)); err != nil || !maps.Equal(before, f.recorded()) || report != f.file("report.txt") {
		t.Errorf("a refused job changed the directory: %v", err)
	}
}
