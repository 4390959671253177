package spec

import (
	"encoding/json"
	"regexp"
	"strings"
	"testing"
)

func firstRun(t *testing.T, s *Spec, settings string) Run {
	t.Helper()
	if err := setAll(s, settings, fromCaller); err != nil {
		t.Fatal(err)
	}
	runs, err := s.Expand()
	if err != nil {
		t.Fatal(err)
	}
	return runs[0]
}

func loaded(t *testing.T, text string) Run {
	t.Helper()
	s := New()
	if err := s.Load("spec", []byte(text)); err != nil {
		t.Fatal(err)
	}
	runs, err := s.Expand()
	if err != nil {
		t.Fatal(err)
	}
	return runs[0]
}

// formsOf returns the first run of some settings, and what each of its written forms gives when it is read again.
func formsOf(t *testing.T, settings string) (Run, map[string]Run) {
	t.Helper()
	s := New()
	run := firstRun(t, s, settings)
	text, _ := json.Marshal(run)
	var decoded Run
	if err := json.Unmarshal(text, &decoded); err != nil {
		t.Fatal(err)
	}
	flags := regexp.MustCompile(`--([^\s=]+)[ =]`).ReplaceAllString(strings.TrimPrefix(run.Command(), "simulate run "), "$1=")
	flags = strings.ReplaceAll(flags, "'", "") // the shell's quotes
	return run, map[string]Run{
		"flags": run, "JSON": decoded, "JSON as a file": loaded(t, string(text)), "YAML": loaded(t, s.YAML()), "command": firstRun(t, New(), flags),
	}
}

// An explicit value is not extended, and the command, the JSON form and the printed spec preserve
// that.
func TestExtend(t *testing.T) {
	for settings, want := range map[string]string{
		"clients=24": "both", "requests=2000": "warmup", "warmup=100ms": "requests", "warmup=1s requests=5": "none",
		"extend=none": "none", "requests=5000 extend=both": "both", "warmup=1s extend=warmup": "warmup",
		"duration=2s": "warmup", "precision=5%": "warmup", "crash=n1@1s": "none", "per-client=3": "none", "workload=queue": "none",
	} {
		run, forms := formsOf(t, settings)
		for from, r := range forms {
			if r.Get("extend") != want || r.Identity() != run.Identity() {
				t.Errorf("%s, from %s: %s, want extend %s", settings, from, r.Identity(), want)
			}
		}
	}
}

func TestAssignedLengthsAreFixed(t *testing.T) {
	r := firstRun(t, New(), "seed=1")
	r.Requests = 500
	if r.Length().ExtendsRequests() || !r.Length().ExtendsWarmup() {
		t.Error(r.Identity())
	}
	if err := r.Set("warmup", "100ms"); err != nil || r.Length().ExtendsWarmup() {
		t.Error(r.Identity(), err)
	}
}

func TestSweepOfFailureDetectionHasEqualWindows(t *testing.T) {
	if r := firstRun(t, New(), "failure-detection=false,true"); r.FailureDetection || r.Length().ExtendsWarmup() || r.Length().ExtendsRequests() {
		t.Errorf("%s extends %s, want none, like the run with failure detection", r.Command(), r.Get("extend"))
	}
}
