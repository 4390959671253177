package spec

import (
	"encoding/json"
	"os"
	"strconv"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestYAMLRoundTrip(t *testing.T) {
	s := New()
	for _, p := range []string{
		"protocol=2pl,occ", "param=2pl.victim=oldest", "theta=0,0.5,1.2", "think=lognormal:1ms,0.5", "bandwidth=125MB",
		"workload-param=scan-length-max=7", "seed=18446744073709551615", "classes=short:9:ops=4; long:1:ops=40,read=1",
		"data-dir=/some where/#1: \"x\"", "fresh-keys=true", "duration=3s", "read=.5", "update=0.50",
	} {
		name, value, _ := strings.Cut(p, "=")
		if err := s.Set(name, value); err != nil {
			t.Fatal(err)
		}
	}
	again := New()
	// A printed spec has either requests or duration, and the other is unset.
	if err := again.Load("s.yaml", []byte(s.YAML())); err != nil {
		t.Fatalf("%v in\n%s", err, s.YAML())
	}
	if d := cmp.Diff(s.YAML(), again.YAML()); d != "" {
		t.Error(d)
	}
	a, errA := s.Expand()
	b, errB := again.Expand()
	if errA != nil || errB != nil {
		t.Fatal(errA, errB)
	}
	if d := cmp.Diff(dump(a...), dump(b...)); d != "" {
		t.Error(d)
	}
}

// The values of every sweepable setting survive printing and reloading, even if they contain commas.
func TestSeveralValuesRoundTrip(t *testing.T) {
	t.Chdir(t.TempDir()) // some texts name files
	for _, name := range []string{"a, b", "c"} {
		if err := os.WriteFile(name, []byte("select 1;"), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	several := map[FieldKind][]string{
		KindDist: {"uniform:1ms,3ms", "2ms", "lognormal:2ms,0.5"}, KindBytes: {"1MB", "2MB"},
		KindDuration: {"10ms", "2s"}, KindBool: {"true", "false"}, KindText: {"a, b", "c"},
	}
	for _, f := range fieldTable {
		values := several[f.Kind]
		switch {
		case !f.Many:
			continue
		case f.Name == "fault":
			values = []string{"none", "loss:all@1s,pause:n1+n2@1s+2s"}
		case f.Name == "shared-cpus":
			values = []string{"all", "clients+n1/n2:4"}
		case f.Name == "priority":
			values = []string{"none", "long=2,short=1"}
		case f.Name == deadlineName:
			values = []string{"none", "200ms", "long=2s,others=1s"}
		case f.Name == rowsName:
			values = []string{"Old, first = 2pl victim=oldest", "OCC = occ"}
		case f.Kind == KindChoice:
			if values = f.Choices()[:min(2, len(f.Choices()))]; f.Times {
				values = append([]string{"uniform:1ms,3ms"}, values...)
			}
		case values == nil:
			number := func(x float64) string { return strconv.FormatFloat(x, 'f', -1, 64) }
			low := max(f.Min, 0)
			values = []string{number(low), number(low + (min(f.Max, 10)-low)/2)}
			if f.Kind == KindWhole {
				values[1] = number(low + 1)
			}
		}
		s := New()
		for _, v := range values {
			if err := s.Add(f.Name, v); err != nil {
				t.Errorf("%s: %v", f.Name, err)
			}
		}
		again := New()
		if err := again.Load("s.yaml", []byte(s.YAML())); err != nil {
			t.Error(err)
		}
		if d := cmp.Diff(s.given[f.Name].values, again.given[f.Name].values); d != "" {
			t.Errorf("%s: %s", f.Name, d)
		}
	}
}

func TestRunJSONRoundTrip(t *testing.T) {
	for _, set := range [][]string{
		{},
		{"duration=2s"},
		{"workload=bank"},
		{"workload=two-transfers"},
		{"rate=100.5", "max-open=7", "mix=d"},
		{"think=exp:2ms", "retry=fixed", "replication=none"},
		{"param=victim=oldest", "keys=1_000", "bandwidth=7", "loss=0.001"},
	} {
		for _, r := range mustExpand(t, set...) {
			b, err := json.Marshal(r)
			if err != nil {
				t.Fatal(err)
			}
			var back Run
			if err := json.Unmarshal(b, &back); err != nil {
				t.Fatalf("%v in %s", err, b)
			}
			if d := cmp.Diff(dump(r), dump(back)); d != "" {
				t.Error(d)
			}
			// A run's JSON is a spec file that produces that run.
			s := New()
			if err := s.Load("run.json", b); err != nil {
				t.Fatalf("%v in %s", err, b)
			}
			runs, err := s.Expand()
			if err != nil || len(runs) != 1 {
				t.Fatalf("%d runs, %v from %s", len(runs), err, b)
			}
			if d := cmp.Diff(dump(r), dump(runs[0])); d != "" {
				t.Error(d)
			}
		}
	}
}

func TestCommandRepeatsTheRun(t *testing.T) {
	want := "simulate run --protocol 2pl --param 2pl.victim=oldest --distribution zipfian --theta 0.5 --think exp:2ms --fresh-keys=true"
	runs := mustExpand(t, "protocol=2pl", "param=victim=oldest", "distribution=zipfian", "theta=0.5", "think=exp:2ms", "fresh-keys=true")
	if got := runs[0].Command(); got != want {
		t.Errorf("got  %s\nwant %s", got, want)
	}
	for _, set := range [][]string{{}, {"duration=2s", "warmup=0s"}, {"workload=two-transfers"}, {"mix=d"}, {"keys=77", "workload-param=scan-length-max=9"}} {
		for _, r := range mustExpand(t, set...) {
			back := mustExpand(t, parseCommand(t, r.Command())...)
			if len(back) != 1 || dump(back[0]) != dump(r) {
				t.Errorf("%s gives\n%+v\nwant\n%+v", r.Command(), back, r)
			}
		}
	}
}

func parseCommand(t *testing.T, line string) []string {
	t.Helper()
	words := strings.Fields(strings.TrimPrefix(line, "simulate run"))
	var pairs []string
	for i := 0; i < len(words); i++ {
		w := strings.TrimPrefix(words[i], "--")
		if !strings.Contains(w, "=") {
			i++
			w += "=" + words[i]
		}
		pairs = append(pairs, w)
	}
	return pairs
}
