package spec

import (
	"strings"
	"testing"
)

func TestParametersWithoutEffect(t *testing.T) {
	const after = "param: {2pl.detect-after: [10ms, 1s]"
	for _, c := range []struct {
		file, flag string
		runs       int
		want       string // all notes
	}{
		{after + "}", "", 2, ""},
		{after + "}\nversion: 0.11.0", "", 2, "param 2pl.detect-after=10ms,1s has no effect with detect=immediate; it needs detect=wait"},
		{after + ", detect: wait}", "", 2, ""},
		{after + ", detect: [immediate, wait]}", "", 4, "param 2pl.detect-after=10ms,1s has no effect with detect=immediate"},
		{after + ", detect: wait}", "detect=probe", 2, "param 2pl.detect-after=10ms,1s has no effect with detect=probe; it needs detect=wait"},
		{after + ", detect: wait}\nmix: [a, c]", "", 4, "param 2pl.detect-after=10ms,1s has no effect with this workload"},
		{"param: {detect: immediate}", "detect-interval=1s", 1, "param detect-interval=1s has no effect with detect=immediate; it needs detect=interval"},
		{"", "detect-interval=100ms", 1, ""},
		{"rows: [Late = 2pl detect=immediate detect-after=1s]", "", 1, "in the row Late, param 2pl.detect-after=1s has no effect with detect=immediate; it needs detect=wait"},
		{"", "savepoint-locks=release,keep", 2, "param savepoint-locks=release,keep has no effect with this workload; it needs a workload with savepoints, such as ycsb with undo"},
		{"workload-param: {scan-length-max: [5, 50]}", "", 2, "workload-param scan-length-max=5,50 has no effect with this workload; it needs a mix with scans"},
		{"workload-param: {scan-length-min: 200, scan-length-max: [300, 400]}\nscan: [0, 0.5]", "", 4, "workload-param scan-length-max=300,400 has no effect with this workload"},
		{"ops: [2, 4]\nclasses: a:1:ops=1;b:1:ops=8", "", 2, "ops 2,4 has no effect with these classes; it needs a class that does not set ops"},
		{"workload-param: {txn-shards: [1, 2]}\nshards: [1, 2]\ntogether: [shards, txn-shards]", "", 2, ""},
		{"workload-param: {writes: [in-turn, atomic], rmw-think: [1ms, 2ms]}", "", 3, "workload-param rmw-think=1ms,2ms has no effect with writes=atomic"},
		{"mix: c", "victim=oldest", 1, "param victim=oldest has no effect with this workload; it needs a workload that writes"},
		{"ops: [2, 4]\nclasses: a:1:read=1;b:1:ops=8", "", 2, ""},
	} {
		s := New()
		err := s.Load("file", []byte("protocol: 2pl\ndistribution: uniform\n"+c.file))
		if err == nil && c.flag != "" {
			err = s.Set("param", c.flag)
		}
		if err != nil {
			t.Fatal(err)
		}
		runs, err := s.Expand()
		got := strings.Join(s.Notes(), "\n")
		if err != nil {
			got = err.Error()
		}
		if len(runs) != c.runs || got != c.want {
			t.Errorf("%s %s: %d runs and %q, want %d and %q", c.file, c.flag, len(runs), got, c.runs, c.want)
		}
	}
}

func TestParametersThatDisableEachOtherAreNotBothDropped(t *testing.T) {
	s := New()
	if err := s.Load("file", []byte("protocol: polaris\ndistribution: uniform\nparam: {raise-every: [0, 1], max-priority: [0, 5]}")); err != nil {
		t.Fatal(err)
	}
	runs, err := s.Expand()
	var got []string
	for _, r := range s.mergeIdleRuns(runs) {
		got = append(got, r.Param["polaris.raise-every"]+"/"+r.Param["polaris.max-priority"])
	}
	if want := "/0 0/ 1/5"; err != nil || strings.Join(got, " ") != want {
		t.Errorf("got %q, %v, want %q", got, err, want)
	}
}

// No experiment gives a parameter without effect. Its examples are valid, although its duration and time limit are replaced.
func TestExperimentsAreValid(t *testing.T) {
	for _, name := range Experiments() {
		s := New()
		if err := s.Load(name, Experiment(name)); err != nil {
			t.Fatal(err)
		}
		runs, err := s.Expand()
		if notes := (usage{s.given, runs}).paramNotes(); err != nil || notes != nil {
			t.Fatalf("%s: %v, %q", name, err, notes)
		}
		if err := Examples(runs[:1])[0].Validate(); err != nil {
			t.Errorf("%s: %v", name, err)
		}
	}
}
