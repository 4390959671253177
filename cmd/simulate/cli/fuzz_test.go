package cli

import (
	"strings"
	"testing"
	"time"

	"interleave/sim/fuzz/fuzzer"
	"interleave/sim/pool"
)

func TestFuzzSurvivesItsWorkers(t *testing.T) {
	t.Setenv(engineVariable, "panic")
	out, errs, code := command(nil, "", "fuzz", "--runs", "7", "--part", "2/3", "--keep-going", "--jobs", "2")
	for _, want := range []string{"2 runs · 2 failures", "FAILED  panic: 2 runs", "  the engine broke\n  at cli/main_test.go:", "cases: 2 5\n"} {
		if code != exitFailed || !strings.Contains(out, want) {
			t.Errorf("exit %d, want %q in\n%s%s", code, want, errs, out)
		}
	}
}

func TestFuzzStopsAWorkerThatHangs(t *testing.T) {
	t.Setenv(engineVariable, "deaf")
	r, err := fuzzer.Search{
		Space: fuzzer.Space{Seed: 1, Protocols: []string{"occ"}}, First: 1, Step: 1, Last: 1,
		Parallel: 1, NewExecutor: pool.NewWorker, Timeout: 200 * time.Millisecond,
	}.Run(t.Context())
	if err != nil || len(r.Failures) != 1 || r.Failures[0].Kind != "hang" {
		t.Errorf("%v\n%v", err, r)
	}
}

func TestFuzzRefusesBadInput(t *testing.T) {
	for args, want := range map[string]string{
		"--runs 0":            `runs: "0" is not allowed`,
		"--minutes NaN":       `minutes: "NaN" is not allowed`,
		"--seed x":            `seed: "x" is not allowed`,
		"--protocol 2pk":      `"2pk"`,
		"--fault-kinds crush": `did you mean "crash"`,
		"--size ordinry":      `did you mean "ordinary"`,
		"--case 3 --part 1/2": "case: cannot be used with --part",
	} {
		wantOutput(t, "fuzz "+args, exitBadInput, want)
	}
}
