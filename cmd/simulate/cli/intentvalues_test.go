package cli

import (
	"strings"
	"testing"
)

func TestNoGuessJoinsAList(t *testing.T) {
	for typed, want := range map[string]string{
		"--clients 128,256":                        "",
		"--shards 256,512 --jobs 2,4":              "",
		"--keys 2,128":                             "",
		"--backoff 10,20ms":                        "--backoff 10ms,20ms",
		"--read 50,90%":                            "--read 50%,90%",
		"--rate 9 --fault surge=2,3:clients@1s+1s": "--rate 9 --fault surge=2:clients@1s+1s --fault surge=3:clients@1s+1s",
	} {
		_, errs, _ := command(panics, "", strings.Fields("run --print-spec "+typed)...)
		_, got, _ := strings.Cut(strings.TrimSpace(errs), "\n  simulate run --print-spec ")
		if got != want || strings.Contains(errs, "comma") {
			t.Errorf("%s: want only the suggestion %q:\n%s", typed, want, errs)
		}
	}
}

func TestEveryFlagWithMetricsGetsGuesses(t *testing.T) {
	for _, typed := range []string{
		"run --metric tail", "run --require 'throughput > 1 and tail < 1s'", "run --until 'tail ≥ 1s'",
		"run --clients peak --subject-to 'tail < 1s'", "sensitivity --metric tail",
		"tune --minimize tail", "tune --subject-to 'tail < 1s'",
	} {
		wantGuesses(t, typed, strings.Replace(typed, "tail", "p99", 1))
	}
	wantGuesses(t, "tune --maximize tps", "tune --maximize throughput")
	wantGuesses(t, "run --require 'p99 < 1,5ms'", "run --require 'p99 < 1.5ms'")
	wantGuesses(t, "tune --subject-to 'p99 < 1,5ms'", "tune --subject-to 'p99 < 1.5ms'")
}
