package nightly

import (
	"context"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"interleave/experiments/builds"
	"interleave/reports"
	"interleave/reports/analysis/regress"
	"interleave/sim/spec"
)

func TestSlowestWorkloadIsTimedAfresh(t *testing.T) {
	for names, want := range map[string]string{"a": "a20 → a 1 <nil>", "a b c": "a2 b2 c2 b20 → b 10 <nil>", "a x b": "a2 x2 → x 0 EOF"} {
		var all []workload
		for name := range strings.FieldsSeq(names) {
			all = append(all, workload{settings: name})
		}
		log := ""
		w, speed, err := slowest(all, 20, func(w workload, pairs int) (regress.Speed, error) {
			log += fmt.Sprint(w.settings, pairs, " ")
			return regress.Speed{Factor: map[string]float64{"a": 1, "b": 10, "c": 2}[w.settings]}, map[string]error{"x": io.EOF}[w.settings]
		})
		wantEqual(t, names, fmt.Sprintf("%s→ %s %v %v", log, w.settings, speed.Factor, err), want)
	}
}

// The second executable is ten times as slow as the first, but only under the job's protocol silo.
func TestOwnWorkloadIsTimed(t *testing.T) {
	var arguments string
	t.Cleanup(func() { timePrograms = programs.Time })
	timePrograms = func(_ context.Context, old, new string, args []string, pairs int, _ func(int)) (regress.Speed, [2][]*reports.Result, error) {
		arguments = strings.Join(args, " ")
		times := func(program string) []time.Duration {
			took := time.Second
			if readFile(t, program) == "slow" && strings.Contains(readFile(t, args[1]), "silo") {
				took *= 10
			}
			return slices.Repeat([]time.Duration{took}, pairs)
		}
		return regress.MeasureSpeed(times(old), times(new), nil, nil), [2][]*reports.Result{}, nil
	}
	f := newFixture(t)
	f.spec, f.engine = "distribution: uniform\nrequests: 10001\nprotocol: [2pl, silo]\n", withRate(1000)
	f.executable = "fast"
	f.expect(nil)
	f.executable = "slow"
	f.spec = strings.Replace(f.spec, "silo", "silo, to", 1)
	f.expect(ErrRegression, "SLOWER", "Timed: simulate run --protocol silo --distribution uniform --requests 10000\n", "accepted: 1 new configuration.", "--accept")
	wantText(t, arguments, ".json --requests 10000")
	wantText(t, f.file(trendFile), "× baseline")

	timePrograms = programs.Time // It fails, since the files are not programs.
	f.benchmark = []string{"--spec", "given.yaml"}
	f.expect(ErrRegression, "CPU time benchmark failed", "fork/exec", "execute: simulate run --spec given.yaml")
	must(t, os.Remove(filepath.Join(f.dir, nightsDir, f.last().Baseline, executableFile)))
	f.expect(ErrRegression, "Cannot read the baseline's binary")
}

func TestCommandsNameTheUsersExecutable(t *testing.T) {
	f := oneSeed(t)
	f.invocation, f.spec = "./research", f.spec+"seed: 1..2\n"
	f.engine = after(withRate(500), func(_ spec.Run, r *reports.Result) { r.Verdict = reports.VerdictIsolation })
	for _, f.format = range []Format{Summary, Details, Markdown, JUnit} {
		if text, _ := f.run(t.Context()); strings.Contains(text, "simulate run") || !strings.Contains(text, "./research ") {
			t.Errorf("want only commands of ./research:\n%s", text)
		}
	}
}

// A cache key can be saved once, and a re-run has the ID of the original run.
func TestWorkflowSavesEveryAttempt(t *testing.T) {
	_, save, _ := strings.Cut(readFile(t, "../../examples/nightly-workflow.yaml"), "cache/save")
	wantText(t, save, "key: 'nightly-${{ github.run_id }}-${{ github.run_attempt }}'")
}

// GitHub has deprecated the actions that run on Node.js 20.
func TestWorkflowActionsRunOnNode24(t *testing.T) {
	firstMajor := map[string]int{
		"actions/checkout": 5, "actions/setup-go": 6, "actions/cache/restore": 5, "actions/cache/save": 5, "actions/upload-artifact": 6,
	}
	for _, step := range strings.Split(readFile(t, "../../examples/nightly-workflow.yaml"), "uses: ")[1:] {
		action, version, _ := strings.Cut(strings.Fields(step)[0], "@v")
		major, _ := strconv.Atoi(version)
		if first, known := firstMajor[action]; !known || major < first {
			t.Errorf("version %s of %s is not known to run on Node.js 24", version, action)
		}
	}
}
