package cli

import (
	"bytes"
	"context"
	"encoding/csv"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"interleave/experiments/realcluster/transport"
	"interleave/internal/base/names"
	"interleave/internal/testutil/platform"
	"interleave/reports"
	"interleave/reports/result"
	"interleave/sim"
	"interleave/sim/pool"
	"interleave/sim/spec"
)

// engineVariable chooses the engine of a process that a test starts.
const engineVariable = "SIMULATE_TEST_ENGINE"

// hangGuard is how long a test waits for something that must happen. Only a failing test waits that long.
const hangGuard = 5 * time.Minute

// TestMain makes the test binary the command when it is started as such: by
// tests, and by the command itself for its workers.
func TestMain(m *testing.M) {
	transport.MaxSilence = time.Hour // A busy machine must not end a real cluster.
	if platform.Program() != "simulate" {
		defaultJobs = 1 // A worker takes longer to start than a short run. Tests of workers pass --jobs.
		dir, err := os.MkdirTemp("", "shared-runs-")
		if err := errors.Join(err, os.Setenv(sharedRunsVariable, dir)); err != nil {
			panic(err)
		}
		defer os.RemoveAll(dir)
		// Copying and comparing the test binary would take most of a short night.
		stub := filepath.Join(dir, "executable")
		keptExecutable = func() (string, error) { return stub, os.WriteFile(stub, []byte("not a program"), 0o700) }
		m.Run()
		return
	}
	engines := map[string]pool.Engine{"": sim.Run, "shared": shared, "brief": brief, "panic": panics, "chatty": chatty, "greedy": greedy, "slow": slow, "deaf": deaf, "drift": drifts, "unlucky": unlucky, "killed": killed, "stuck2": stuckAfter(2), "stuck4": stuckAfter(4)}
	if os.Getenv(engineVariable) == "chatty" && os.Args[1] == pool.WorkerCommand {
		fmt.Print(`{"result": {}} before Main`)
	}
	if slices.Contains([]string{"slow", "stuck2", "stuck4"}, os.Getenv(engineVariable)) {
		// These engines return when they are interrupted, which a busy machine can delay beyond the usual grace periods.
		workerGrace, reportGrace = time.Hour, time.Hour
	}
	runProcess(engines[os.Getenv(engineVariable)])
}

func fakeResult(r spec.Run, v reports.Verdict) *reports.Result {
	spec, err := json.Marshal(r)
	if err != nil {
		panic(err)
	}
	return &reports.Result{Version: sim.Version, Spec: spec, Command: r.Command(), Digest: "d1", Verdict: v, Classes: []result.Class{{Name: "all"}}}
}

// brief simulates a short version of r, for tests that do not depend on the measurements.
func brief(ctx context.Context, r spec.Run, o sim.Options) (*reports.Result, error) {
	short := r.Clone()
	if short.Length().FiniteRequests() == 0 {
		if err := short.Set("extend", "none"); err != nil {
			return nil, err
		}
		short.Requests, short.Duration, short.Warmup, short.Precision = 100, 0, 0, 0
	}
	res, err := sim.Run(ctx, short, o)
	if res != nil {
		res.Spec, res.Command = fakeResult(r, res.Verdict).Spec, r.Command()
		res.Record = new(spec.RecordOf(&r))
	}
	return res, err
}

func panics(context.Context, spec.Run, sim.Options) (*reports.Result, error) {
	panic("the engine broke")
}

// greedy allocates a megabyte for each key, without touching it, and waits to be stopped.
func greedy(_ context.Context, r spec.Run, _ sim.Options) (*reports.Result, error) {
	keys, err := strconv.Atoi(r.Get("keys"))
	table := make([]byte, keys*1e6)
	time.Sleep(hangGuard)
	runtime.KeepAlive(table)
	return fakeResult(r, reports.VerdictOK), err
}

// unlucky ends with an error.
func unlucky(ctx context.Context, r spec.Run, o sim.Options) (*reports.Result, error) {
	if o.Timeline != nil { // the beginning of a run that is there is drawn
		return sim.Run(ctx, r, o)
	}
	return nil, errors.New("no luck")
}

// slow works until it is interrupted; deaf does not notice.
func slow(ctx context.Context, r spec.Run, o sim.Options) (*reports.Result, error) {
	if o.History != nil {
		fmt.Fprintln(o.History, "half of a history")
	}
	<-ctx.Done()
	return fakeResult(r, reports.VerdictCutShort), sim.ErrInterrupted
}

func deaf(_ context.Context, _ spec.Run, o sim.Options) (*reports.Result, error) {
	if o.History != nil {
		fmt.Fprintln(o.History, "half of a history")
	}
	time.Sleep(time.Hour)
	return nil, errors.New("it slept too long")
}

// killed is what becomes of a process that takes more memory than there is.
func killed(_ context.Context, _ spec.Run, o sim.Options) (*reports.Result, error) {
	fmt.Fprintln(o.History, "half of a history")
	self, err := os.FindProcess(os.Getpid())
	if err == nil {
		err = self.Kill()
	}
	return nil, err
}

// drifts does something else in every process.
func drifts(_ context.Context, r spec.Run, o sim.Options) (*reports.Result, error) {
	res := fakeResult(r, reports.VerdictOK)
	res.Digest = fmt.Sprint("d", os.Getpid())
	if o.Trace != nil {
		fmt.Fprintf(o.Trace, "request 1 end 5\nrequest 2 end %d\n", os.Getpid())
	}
	return res, nil
}

// command runs the command in this process.
func command(e pool.Engine, stdin string, args ...string) (stdout, stderr string, code int) {
	var out, errs bytes.Buffer
	env := &environment{engine: e, in: strings.NewReader(stdin), out: &out, err: &errs}
	code = execute(context.Background(), env, withWholeTempDir(args))
	return out.String(), errs.String(), code
}

// withWholeTempDir rejoins the paths that a test has split at a space in the temporary directory. On Windows, that
// directory contains the user's name.
func withWholeTempDir(args []string) []string {
	dir := os.TempDir()
	if len(args) == 0 || !strings.Contains(dir, " ") {
		return args
	}
	const separator = "\x00"
	return strings.Split(strings.ReplaceAll(strings.Join(args, separator), strings.ReplaceAll(dir, " ", separator), dir), separator)
}

// words splits a command line at blanks outside of quotes.
func words(t *testing.T, line string) []string {
	t.Helper()
	var out []string
	for _, word := range shellWord.FindAllString(line, -1) {
		switch {
		case word == "'":
			t.Fatalf("unbalanced quotes: %s", line)
		case len(word) > 1 && (word[0] == '\'' || word[0] == '"') && word[0] == word[len(word)-1]:
			word = word[1 : len(word)-1]
		}
		out = append(out, word)
	}
	return out
}

var shellWord = regexp.MustCompile(`'[^']*'|"[^"]*"|[^\s']+|'`)

// endless is an input without an end.
type endless struct {
	t    *testing.T
	read int
}

func (e *endless) Read(p []byte) (int, error) {
	if e.read += len(p); e.read > 1<<27 {
		e.t.Error("who reads on?")
		return 0, io.ErrNoProgress
	}
	return copy(p, bytes.Repeat([]byte(" "), len(p))), nil
}

func TestInputIsBounded(t *testing.T) {
	for command, want := range map[string]string{
		"run --spec -":      "simulate: spec: -: larger than the limit of 64 MiB\n",
		"schedule --file -": "simulate: file: -: larger than the limit of 1 MiB\n",
		"check -":           "simulate: -: history file: line 1: no header (",
	} {
		var out, errs bytes.Buffer
		env := &environment{engine: sim.Run, in: &endless{t: t}, out: &out, err: &errs}
		code := execute(context.Background(), env, strings.Fields(command))
		if code != exitBadInput || !strings.HasPrefix(errs.String(), want) {
			t.Errorf("%s: exit %d, %s", command, code, errs.String())
		}
	}
}

func TestHelpFitsAScreen(t *testing.T) {
	for _, args := range [][]string{{"--help"}, {"-h"}, {"help"}} {
		out, errs, code := command(sim.Run, "", args...)
		lines := strings.Split(strings.TrimSpace(out), "\n")
		if most := 23 + len(subcommands()); code != 0 || errs != "" || len(lines) > most {
			t.Errorf("%v: exit %d, %q, %d lines; want at most %d, with one for each command", args, code, errs, len(lines), most)
		}
		if first := strings.Index(out, "Examples:"); first < 0 || first > strings.Index(out, "commands:") {
			t.Errorf("%v: examples do not come first", args)
		}
	}
}

func TestHelpListsEveryCommand(t *testing.T) {
	out, _, _ := command(sim.Run, "", "--help")
	for _, c := range newRootCommand(&environment{}).Commands() {
		if listed := strings.Contains(oneLine(out), " "+c.Name()+" "+c.Short); listed == c.Hidden {
			t.Errorf("%s: listed is %t, hidden is %t", c.Name(), listed, c.Hidden)
		}
	}
}

func TestRunHelpHasEveryField(t *testing.T) {
	out, _, code := command(sim.Run, "", "run", "--help")
	if code != 0 {
		t.Fatalf("exit %d", code)
	}
	out = oneLine(out)
	for _, f := range spec.Fields() {
		if !strings.Contains(out, "--"+names.Shown(f.Name)+" ") || !strings.Contains(out, f.Help) {
			t.Errorf("%s is missing", f.Name)
		}
	}
}

// TestExamplesRun parses every example of the help, as far as printing its spec.
func TestExamplesRun(t *testing.T) {
	out, _, _ := command(sim.Run, "", "--help")
	more, _, _ := command(sim.Run, "", "run", "--help")
	n := 0
	for line := range strings.SplitSeq(out+more, "\n") {
		line, ok := strings.CutPrefix(line, "  simulate")
		if !ok || strings.Contains(line, "mine.yaml") || strings.Contains(line, "verify") || strings.HasPrefix(line, "  ") {
			continue
		}
		n++
		args := append(words(t, line), "--print-spec")
		if _, errs, code := command(sim.Run, "", args...); code != 0 {
			t.Errorf("simulate %v: exit %d: %s", args, code, errs)
		}
	}
	if n < 7 {
		t.Errorf("%d examples found", n)
	}
}

// TestPrintedSpecRunsTheSame: a spec file is as good as the flags that printed it.
func TestPrintedSpecRunsTheSame(t *testing.T) {
	for _, args := range []string{
		"--workload queue --clients 7", "--workload two-transfers", "--mix a,d --requests 50 --keys 100", "--rate 500 --requests 50 --theta 0.5",
	} {
		all := append(strings.Fields(args), "--protocol", "2pl", "--replication", "none", "--jobs", "1", "--format", "json")
		want, _, _ := command(sim.Run, "", all...)
		spec, _, _ := command(sim.Run, "", append(all, "--print-spec")...)
		got, errs, code := command(sim.Run, spec, "--spec", "-", "--jobs", "1", "--format", "json")
		if code != 0 || errs != "" || got != want || !strings.Contains(got, `"digest"`) {
			t.Errorf("%s: exit %d %s%s", args, code, errs, cmp.Diff(want, got))
		}
	}
}

// TestFlagsGoBeforeTheSpec: what had to give way is said, and is not in what is printed.
func TestFlagsGoBeforeTheSpec(t *testing.T) {
	spec, errs, code := command(sim.Run, "requests: 2000\ntheta: 0.9\n", "--spec", "-", "--duration", "1s", "--distribution", "uniform", "--print-spec")
	want := "simulate: note: ignoring requests 2000 from the spec file: it conflicts with duration 1s\n" +
		"simulate: note: ignoring theta 0.9 from the spec file: it conflicts with distribution uniform\n"
	if code != 0 || errs != want {
		t.Errorf("exit %d: %s", code, errs)
	}
	if again, errs, code := command(sim.Run, spec, "--spec", "-", "--print-spec"); code != 0 || errs != "" || again != spec {
		t.Errorf("exit %d: %s%s", code, errs, cmp.Diff(spec, again))
	}
}

// small is a comparison that takes no time.
var small = []string{"--replication", "none", "--requests", "60", "--clients", "5", "--keys", "50", "--warmup", "0s"}

func TestFormats(t *testing.T) {
	with := func(format string, more ...string) string {
		out, errs, code := command(shared, "", slices.Concat([]string{"--format", format}, small, more)...)
		if code != 0 || (errs != "") != outputFormat(format).isDataOnly() { // those have no room for caveats
			t.Fatalf("%s %s: exit %d: %s", format, more, code, errs)
		}
		return out
	}
	first := with("json")
	runs := resultFile(t, first).Runs
	if len(runs) != 8 {
		t.Fatalf("%d runs", len(runs))
	}
	// The workers simulate the runs again.
	if again := with("json", "--jobs", "2"); again != first {
		t.Errorf("two equal comparisons differ:\n%s", cmp.Diff(first, again))
	}
	if text := with("csv"); strings.Count(text, ",all,throughput,") != 8 {
		t.Errorf("want the throughput of 8 runs:\n%s", text)
	}
	table := with("table")
	for _, r := range runs {
		if r.Verdict != reports.VerdictOK || r.Isolation.Found != r.Isolation.Promised && r.Isolation.Found != "serializable" || r.Committed != 60 {
			t.Errorf("%s: verdict %s, found %s, %d committed", r.Command, r.Verdict, r.Isolation.Found, r.Committed)
		}
		if !strings.Contains(table, r.Digest[:8]) {
			t.Errorf("the table lacks digest %s", r.Digest)
		}
	}
}

// TestCSVTellsRunsApart: every setting takes several values, and a column has them.
func TestCSVTellsRunsApart(t *testing.T) {
	two := map[spec.FieldKind][]string{
		spec.KindWhole: {"2", "3"}, spec.KindNumber: {"0.1", "0.2"}, spec.KindBool: {"false", "true"}, spec.KindDuration: {"1ms", "2ms"},
		spec.KindDist: {"1ms", "uniform:1ms,3ms"}, spec.KindBytes: {"1MB", "2MB"},
	}
	own := map[string][]string{
		"crash": {"n1@300ms+1s", "n1@300ms+1s,n2@2s"}, "classes": {"short:1:ops=4", "short:1:ops=4; long:1:ops=40"},
		"duration": {"1s", "2s"}, "max-virtual-time": {"1m", "2m"},
		"sql": {"tpcb-like", "select-only"}, "schema": {"a.sql", "b.sql"}, "holds": {"select true", "select 1 = 1"},
		"start-time": {"2024-01-01", "2025-01-01"}, "priority": {"none", "transfer=1"}, "deadline": {"none", "1s"}, "backoff-factor": {"1.4", "3"}, "shared-cpus": {"all", "clients+n1/n2:2"},
		"regions": {"three-zones", "five-regions"}, "leaders": {"dallas", "dallas+london"}, "client-zones": {"tokyo", "dallas+london"},
		"full-replication": {"async", "sync"}, "ordering-zone": {"dallas", "tokyo"},
		"fault": {"none", "pause:n1@1s+1s,crash:leader0@2s"}, "election-timeout": {"1s", "2s"}, "lease": {"100ms", "200ms"},
	}
	t.Chdir(t.TempDir())
	for _, name := range []string{"a.sql", "b.sql"} {
		if err := os.WriteFile(name, []byte("select 1;"), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	beside := map[string]string{ // what a setting needs to have an effect
		"clock-skew": "--timestamps clock", "clock-drift": "--timestamps clock --clock-skew 1ms", "clock-catch-up": "--timestamps clock --clock-skew 1ms",
		"oracle-service": "--timestamps oracle", "max-open": "--rate 5", "rate": "--think 0s", "backoff": "--retry fixed", "check-window": "--check=true",
		"machines": "--replicas 1", "theta": "--distribution zipfian", "keys": "--ops 1", "mpl-keep": "--mpl 2", "admission": "--logic node",
		"priority": "--workload bank", "data-disks": "--page-io 1ms", "buffer-hits": "--page-io 1ms", "page-writes": "--page-io 1ms",
		"schema": "--sql a.sql", "holds": "--sql tpcb-like", "start-time": "--sql tpcb-like", "scale": "--sql tpcb-like",
		"election-timeout": "--crash n1@1s", "lease": "--fault pause:n1@1s", "rpc-timeout": "--fault pause:n1@1s",
		"region-delay":     "--network three-zones",
		"full-replication": "--protocol slog", "ordering-zone": "--protocol slog --regions five-regions",
		"cpu-sequence": "--protocol calvin", "cpu-schedule": "--protocol calvin",
		"batch-checks":  "--pipeline",
		"followers":     "--network five-regions",
		"loss-recovery": "--loss 0.1", "retransmit-timeout": "--loss 0.1",
		"dedicated-clients": "--workload smallbank",
		"initial-leaders":   "--replication quorum",
		"service-failover":  "--fault pause:service=oracle@1s --timestamps oracle",
		"staleness":         "--read-path follower --protocol si", "leaders": "--network five-regions", "client-zones": "--network five-regions",
	}
	for _, f := range spec.Fields() {
		if !f.Many || f.ShapesWorkload() && f.Kind == spec.KindNumber && f.Name != "theta" { // shares must sum to 1
			continue
		}
		values := own[f.Name]
		switch {
		case values != nil:
		case f.Choices != nil:
			values = f.Choices()[:2]
		default:
			values = two[f.Kind]
		}
		prefix := "--" + names.Shown(f.Name) + "="
		args := []string{"--jobs", "1", "--format", "csv", prefix + values[0], prefix + values[1]}
		args = append(args, strings.Fields(beside[f.Name])...)
		if f.Name != "protocol" && !slices.Contains(args, "--protocol") {
			args = append(args, "--protocol", "to")
		}
		out, errs, code := command(func(_ context.Context, r spec.Run, _ sim.Options) (*reports.Result, error) {
			return fakeResult(r, reports.VerdictOK), nil
		}, "", args...)
		rows, err := csv.NewReader(strings.NewReader(out)).ReadAll()
		if code != 0 || err != nil || len(rows) < 3 {
			t.Errorf("%v: exit %d, %d rows, %v: %s", args, code, len(rows), err, errs)
			continue
		}
		column := slices.Index(rows[0], f.Name)
		for _, v := range values {
			if column < 0 || !slices.ContainsFunc(rows[1:], func(row []string) bool { return row[column] == v }) {
				t.Errorf("%v: no row has %s %s: %v", args, f.Name, v, rows[0])
			}
		}
	}
}

func TestFailedCheckExits1(t *testing.T) {
	broken := func(_ context.Context, r spec.Run, _ sim.Options) (*reports.Result, error) {
		return fakeResult(r, reports.VerdictInvariant), nil
	}
	out, _, code := command(broken, "", "--protocol", "2pl", "--distribution", "uniform")
	if code != exitFailed || !strings.Contains(out, "FAILED  2pl: invariant") {
		t.Errorf("exit %d\n%s", code, out)
	}
	_, errs, code := command(unlucky, "", "--protocol", "2pl", "--distribution", "uniform")
	if code != exitFailed || !strings.Contains(errs, "simulate: no luck (simulate run --protocol 2pl") {
		t.Errorf("exit %d: %s", code, errs)
	}
}

// full is a disk without room.
type full struct{}

func (full) Write([]byte) (int, error) { return 0, syscall.ENOSPC }

func TestOutputThatFailsExits1(t *testing.T) {
	for _, args := range []string{"list", "schema", "--help", "run --help", "run --print-spec", "verify --runs 2 --protocol 2pl --distribution uniform " + strings.Join(small, " ")} {
		var errs bytes.Buffer
		env := &environment{engine: sim.Run, in: strings.NewReader(""), out: full{}, err: &errs}
		if code := execute(context.Background(), env, strings.Fields(args)); code != exitFailed || !strings.Contains(errs.String(), "no space left") {
			t.Errorf("%s: exit %d: %s", args, code, &errs)
		}
	}
}

// TestHistoryBehindALink: the link stays, and the file is where it points.
func TestHistoryBehindALink(t *testing.T) {
	t.Chdir(t.TempDir())
	if err := errors.Join(os.Mkdir("disk", 0o700), os.WriteFile("disk/h", nil, 0o600)); err != nil {
		t.Fatal(err)
	}
	platform.Symlink(t, "disk/h", "h")
	_, errs, code := command(sim.Run, "", append([]string{"--protocol", "2pl", "--distribution", "uniform", "--history", "h"}, small...)...)
	at, err := os.Lstat("disk/h")
	link, linkErr := os.Readlink("h")
	if code != 0 || err != nil || at.Size() == 0 || linkErr != nil || link != filepath.Join("disk", "h") {
		t.Errorf("exit %d: %s: %v %v %v", code, errs, at, err, linkErr)
	}
}

// TestHistoriesAreNamed: several runs write none of the name that was given.
func TestHistoriesAreNamed(t *testing.T) {
	t.Chdir(t.TempDir())
	_, errs, code := command(sim.Run, "", append([]string{"--protocol", "2pl,occ", "--distribution", "uniform", "--history", "h.jsonl"}, small...)...)
	want := "simulate: note: wrote 2 history files: h-01-2pl-uniform.jsonl to h-02-occ-uniform.jsonl\n"
	if code != 0 || errs != want {
		t.Errorf("exit %d: %s", code, errs)
	}
	if files, err := filepath.Glob("*"); err != nil || strings.Join(withoutRecord(files), " ") != "h-01-2pl-uniform.jsonl h-02-occ-uniform.jsonl" {
		t.Errorf("files %v, %v", files, err)
	}
}

// TestPage writes a page beside what is printed, and none where no run finished.
func TestPage(t *testing.T) {
	t.Chdir(t.TempDir())
	args := append([]string{"--protocol", "2pl,occ", "--distribution", "uniform", "--html", "page.html"}, small...)
	out, errs, code := command(sim.Run, "", args...)
	text, err := os.ReadFile("page.html")
	if code != exitOK || err != nil || !strings.Contains(out, "occ") || !strings.HasSuffix(string(text), "</html>\n") {
		t.Errorf("exit %d, %v: %s\n%s\n%s", code, err, errs, out, text)
	}
	if err := os.Remove("page.html"); err != nil {
		t.Fatal(err)
	}
	if _, _, code := command(unlucky, "", append(args, "--jobs", "1")...); code != exitFailed {
		t.Errorf("exit %d without a result", code)
	}
	for _, file := range []string{"none/page.html", "."} {
		out, errs, code := command(panics, "", "--html", file)
		if code != exitBadInput || out != "" || !strings.HasPrefix(errs, "simulate: html: ") || !strings.Contains(errs, file) {
			t.Errorf("--html %s: exit %d, %q:\n%s", file, code, errs, out)
		}
	}
	if left, err := filepath.Glob("*"); err != nil || len(withoutRecord(left)) > 0 {
		t.Errorf("left behind: %v %v", left, err)
	}
}

func TestVerify(t *testing.T) {
	args := append([]string{"verify", "--runs", "3", "--parallel", "2", "--protocol", "2pl,occ", "--distribution", "zipfian"}, small...)
	out, errs, code := command(sim.Run, "", args...)
	lines := strings.Split(strings.TrimSpace(out), "\n")
	if code != 0 || len(lines) != 5 || !strings.HasPrefix(lines[2], "value digest ") || lines[3] != "all identical: 2 runs × 3 repetitions, digest" || len(lines[4]) != 64 {
		t.Errorf("exit %d\n%s%s", code, out, errs)
	}
}

// TestVerifyLooksAtItsDirectoriesFirst: one that is in use is bad input, and no
// repetition has begun.
func TestVerifyLooksAtItsDirectoriesFirst(t *testing.T) {
	dir := t.TempDir()
	args := []string{"verify", "--runs", "2", "--protocol", "2pl", "--distribution", "uniform", "--data-dir", dir, "--requests", "60"}
	if out, errs, code := command(sim.Run, "", args...); code != 0 {
		t.Fatalf("exit %d\n%s%s", code, out, errs)
	}
	if err := os.RemoveAll(filepath.Join(dir, "verify-1")); err != nil {
		t.Fatal(err)
	}
	out, errs, code := command(sim.Run, "", args...)
	want := "simulate: data-dir: " + filepath.Join(dir, "verify-2") + " contains s1-n1.db from another run: want a directory without .db files\n"
	if code != exitBadInput || out != "" || errs != want {
		t.Errorf("exit %d\n%s%s", code, out, errs)
	}
	left, err := filepath.Glob(filepath.Join(dir, "verify-1", "*"))
	if err != nil || len(left) > 0 {
		t.Errorf("a repetition has begun: %v %v", left, err)
	}
}

func TestVerifyFindsTheFirstDifference(t *testing.T) {
	cmd, out, errs := start(t, "drift", t.TempDir(), "verify", "--runs", "2", "--protocol", "2pl", "--distribution", "uniform")
	err := cmd.Wait()
	if cmd.ProcessState.ExitCode() != exitFailed || !strings.Contains(out.String(), "repetitions 1 and 2 differ\n  first difference at event 2:\n    expected: request 2 end ") {
		t.Errorf("%v\n%s%s", err, out, errs)
	}
}

// TestListHasEveryRegistry: by name, by kind with descriptions, and one by one with
// parameters.
func TestListHasEveryRegistry(t *testing.T) {
	for args, want := range map[string]string{
		"list":                                  "protocols 2pl calvin ycsb two-transfers scrambled-zipfian durations five-regions metrics",
		"list durations":                        "exp:MEAN lognormal:MEDIAN,SIGMA",
		"list protocols":                        "2pl strict calvin",
		"list protocols 2pl":                    "isolation level: serializable victim Eswaran",
		"list commits coordinator-log":          "Stamos refuses: 2pl-basic",
		"list protocol 2pl":                     "victim",
		"list workloads ycsb":                   "scan-length-max",
		"list distributions hotspot":            "hot-data",
		"list faults":                           "crash partition bridge client-death",
		"list fault clock-jump":                 "OFFSET negative 200ms leader0 example:",
		"list networks five-regions":            "zones:",
		"list metrics abort_ratio":              "abort_ratio: ",
		"list durations lognormal:MEDIAN,SIGMA": "deviation",
	} {
		out, errs, code := command(sim.Run, "", strings.Fields(args)...)
		if code != 0 || errs != "" {
			t.Errorf("%s: exit %d, %s", args, code, errs)
		}
		for _, w := range strings.Fields(want) {
			if !strings.Contains(out, w) {
				t.Errorf("%s lacks %s:\n%s", args, w, out)
			}
		}
	}
	if out, _, _ := command(sim.Run, "", "list"); strings.Count(out, "\n") > 40 {
		t.Errorf("list is no page:\n%s", out)
	}
}

func TestSchemaIsThatOfSim(t *testing.T) {
	out, _, code := command(sim.Run, "", "schema")
	if code != 0 || out != escapeJSON(string(spec.Schema())) {
		t.Errorf("exit %d", code)
	}
}
