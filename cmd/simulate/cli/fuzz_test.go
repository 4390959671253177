package cli

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"interleave/reports"
	"interleave/sim"
	"interleave/sim/fuzz/fuzzer"
	"interleave/sim/pool"
	"interleave/sim/spec"
)

// TestFuzzCommandsReproduce: the printed command is the run that was executed.
func TestFuzzCommandsReproduce(t *testing.T) {
	space := fuzzer.Space{Seed: 3, Protocols: strings.Split(everyProtocol(), ", "), Size: fuzzer.AllSizes}
	for n := 1; n <= 50; n++ {
		c, err := space.Case(n)
		if err != nil {
			t.Fatal(err)
		}
		want, err := c.Run()
		if err != nil {
			t.Fatal(err)
		}
		var got []string
		record := func(_ context.Context, r spec.Run, _ sim.Options) (*reports.Result, error) {
			got = append(got, string(fakeResult(r, reports.VerdictOK).Spec))
			return fakeResult(r, reports.VerdictOK), nil
		}
		_, errs, _ := command(record, "", append(words(t, want.Command())[1:], "--format", "json", "--jobs", "1")...)
		if d := cmp.Diff([]string{string(fakeResult(want, reports.VerdictOK).Spec)}, got); d != "" {
			t.Errorf("%s\n%s%s", want.Command(), errs, d)
		}
	}
}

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
