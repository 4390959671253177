package spec

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"interleave/internal/testutil/suite"
)

// sampleSpecs is a sample of valid specs: every workload, mix and distribution, sweeps, open loops and
// files.
func sampleSpecs(t *testing.T) []string {
	t.Helper()
	path := filepath.Join(t.TempDir(), "workload")
	text := "recordcount=500\noperationcount=300\nreadproportion=0.25\nupdateproportion=0.75\nrequestdistribution=latest\nhotspotdatafraction=0.1\n"
	if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	all := []string{
		"", "question=Who, and: why? source=a \"paper\" figures=throughput,aborts", "protocol=all", "protocol=2pl", "protocol=occ,ssi", "param=victim=oldest", "param=2pl.victim=oldest", "protocol=calvin param=epoch=5ms",
		"protocol=to timestamps=clock clock-skew=1ms,5ms clock-drift=0,50", "timestamps=counter,oracle oracle-service=exp:5µs",
		"workload=ycsb,queue", "workload=queue keys=50 clients=4,7", "workload=two-transfers workload-param=access=read", "workload=bank workload-param=audit=0.1",
		"distribution=uniform", "theta=0.9", "distribution=zipfian,latest theta=0,1.2", "distribution=hotspot workload-param=hot-data=0.1,",
		"mix=a,d", "mix=d distribution=uniform", "read=0.25 update=0.75", "rmw=0.2", "ops=2,4 keys=10", "keys=7 ops=3", "ycsb-file=" + path,
		"classes=short:9:ops=4;long:1:ops=40,read=1", "workload-param=scan-length-max=7 scan=0.1",
		"clients=1,2,3", "clients=1_000", "think=lognormal:1ms,0.5", "rate=500", "rate=0,100.5 think=2ms max-open=7", "mpl=5",
		"retry=fixed backoff=1s", "retry=immediate,exponential jitter=0.1", "backoff=200ms backoff-max=1s", "max-attempts=1,5 fresh-keys=true",
		"replication=none", "replication=none replicas=1 machines=1", "replication=quorum,none replicas=1,3", "machines=7 replicas=5", "shards=1,9", "machines=3,5",
		"crash=n1@200ms+500ms", "crash=n7@1s machines=7", "loss=0,0.1 bandwidth=125MB", "data-dir=/some where/#1: \"x\"", "history=h.jsonl",
		"requests=10", "duration=3s", "warmup=2s", "warmup=0s", "duration=5s warmup=2s", "max-virtual-time=5s", "check=false", "check-window=100", "seed=18446744073709551615,2",
	}
	for i, s := range all {
		all[i] = strings.TrimSuffix(s, ",")
	}
	for _, w := range workloadNames() {
		all = append(all, "workload="+w)
	}
	for _, m := range fieldValues(t, "mix") {
		all = append(all, "mix="+m)
	}
	for _, d := range distributionNames() {
		all = append(all, "distribution="+d)
	}
	return all
}

func fieldValues(t *testing.T, name string) []string {
	t.Helper()
	f, err := fieldNamed(name)
	if err != nil {
		t.Fatal(err)
	}
	return f.Choices()
}

// setAll sets the space-separated name=value pairs in text. A value may contain spaces.
func setAll(s *Spec, text string, by source) error {
	for _, p := range pairsOf(text) {
		name, value, _ := strings.Cut(p, "=")
		if err := s.parser(by).set(name, value, false); err != nil {
			return err
		}
	}
	return nil
}

func pairsOf(text string) []string {
	var pairs []string
	for _, word := range strings.Split(text, " ") {
		name, _, ok := strings.Cut(word, "=")
		if _, err := fieldNamed(name); ok && err == nil {
			pairs = append(pairs, word)
		} else if len(pairs) > 0 {
			pairs[len(pairs)-1] += " " + word
		}
	}
	return pairs
}

// inPairs calls f with each entry of sampleSpecs alone, and with a sample of the pairs of entries.
func inPairs(t *testing.T, f func(a, b string)) {
	t.Helper()
	all := sampleSpecs(t)
	for i, a := range all {
		for j, b := range all {
			if i == 0 || j == 0 || (i+j)%17 == 0 {
				f(a, b)
			}
		}
	}
}

// Flags that are valid alone are valid with any spec file, unless they belong to another workload or
// protocol.
func TestFlagsOverrideTheFile(t *testing.T) {
	inPairs(t, func(file, flags string) {
		s := New()
		if err := errors.Join(setAll(s, file, fromSpecFile), setAll(s, flags, fromCaller)); err != nil {
			t.Fatal(err)
		}
		_, err := s.Expand()
		var c *conflict
		if err != nil && !(errors.As(err, &c) && (c.overriders[0] == "workload" || c.overriders[0] == "protocol")) {
			t.Errorf("file %s, flags %s: %v", file, flags, err)
		}
	})
}

func TestWhatGivesWay(t *testing.T) {
	for _, c := range []struct{ file, flags, want, note string }{
		{"requests=2000 clients=24", "duration=1s", "duration=1s requests= clients=24", "ignoring requests 2000 from the spec file: it conflicts with duration 1s"},
		{"duration=1s", "requests=10", "duration= requests=10", "ignoring duration 1s from the spec file: it conflicts with requests 10"},
		{"theta=0.9", "distribution=uniform", "theta= distribution=uniform", "ignoring theta 0.9 from the spec file: it conflicts with distribution uniform"},
		{"distribution=uniform", "theta=0.9", "theta=0.9 distribution=zipfian", "ignoring distribution uniform from the spec file: it conflicts with theta 0.9"},
		{"distribution=uniform,zipfian", "workload=queue", "distribution= requests=120 warmup=0s", ""},
		{"distribution=latest theta=0.5", "workload=queue", "distribution= theta=", "ignoring distribution latest from the spec file: it conflicts with workload queue; ignoring theta 0.5 from the spec file: it conflicts with workload queue"},
		{"clients=24 rate=5", "workload=two-transfers", "clients=2 rate=0", "ignoring rate 5 from the spec file: it conflicts with workload two-transfers; ignoring clients 24 from the spec file: it conflicts with workload two-transfers"},
		{"read=0.5 update=0.4 insert=0.1", "update=0.2", "read= update=0.2 insert=0.1", "ignoring read 0.5 from the spec file: it conflicts with update 0.2"},
		{"read=0.5 update=0.5 ops=4", "mix=d", "read= update= mix=d distribution=latest ops=4", "ignoring read 0.5 from the spec file: it conflicts with mix d; ignoring update 0.5 from the spec file: it conflicts with mix d"},
		{"machines=5 replicas=5", "machines=4", "machines=4 replicas=3", "ignoring replicas 5 from the spec file: it conflicts with nodes 4"},
		{"protocol=2pl param=2pl.victim=oldest", "protocol=occ", "param=", "ignoring the spec file's parameters of protocols that are not selected: 2pl"},
		{"param=2pl.victim=youngest", "param=victim=oldest protocol=2pl", "param=2pl.victim=oldest", ""},
		{"timestamps=clock clock-skew=1ms", "protocol=ssi", "timestamps=counter clock-skew=0s", "ignoring timestamps clock from the spec file: it conflicts with protocol ssi; ignoring clock-skew 1ms from the spec file: it conflicts with timestamps counter"},
		{"ops=20", "keys=10", "ops=10 keys=10", "ignoring ops 20 from the spec file: it conflicts with keys 10"},
		// A conflict within the file, or within the flags, remains an error.
		{"requests=5 duration=1s", "seed=2", "duration: 1s cannot be given with requests (5): want one of them", ""},
		{"seed=2", "requests=5 duration=1s", "duration: 1s cannot be given with requests (5): want one of them", ""},
		{"theta=0.9 distribution=uniform", "seed=2", "theta: 0.9 has no effect with distribution uniform: want one of zipfian, scrambled-zipfian, latest", ""},
		{"machines=4", "replicas=9", "replicas: 9 exceeds the number of nodes: want at most 4, or raise --nodes", ""},
		{"workload=queue", "theta=0.9", "theta: workload queue has no such setting (available: keys, wait, value-bytes, op-think)", ""},
	} {
		s := New()
		if err := errors.Join(setAll(s, c.file, fromSpecFile), setAll(s, c.flags, fromCaller)); err != nil {
			t.Fatal(err)
		}
		runs, err := s.Expand()
		if err != nil {
			if err.Error() != c.want {
				t.Errorf("file %s, flags %s: %v, want %s", c.file, c.flags, err, c.want)
			}
			continue
		}
		for _, pair := range strings.Fields(c.want) {
			name, want, _ := strings.Cut(pair, "=")
			var got []string
			for i := range runs {
				if v := runs[i].Get(name); !slices.Contains(got, v) {
					got = append(got, v)
				}
			}
			if strings.Join(got, ",") != want {
				t.Errorf("file %s, flags %s: %s is %v, want %s", c.file, c.flags, name, got, want)
			}
		}
		if got := strings.Join(s.Notes(), "; "); got != c.note {
			t.Errorf("file %s, flags %s: notes %q, want %q", c.file, c.flags, got, c.note)
		}
	}
}

// A setting that no run uses is rejected, unless its value is the one in effect anyway.
func TestSettingsWithoutEffect(t *testing.T) {
	for settings, want := range map[string]string{
		"max-open=5":                                 "max-open: 5 has no effect with rate 0: want a rate above 0",
		"rate=5 think=2ms":                           "think: 2ms has no effect with rate 5: want rate 0, a closed loop",
		"duration=0s":                                `duration: "0s" is not allowed: want a duration such as 10ms or 1.5s, from 1ns to 1000h`,
		"replication=none replicas=5":                "replicas: 5 has no effect with replication none: want raft or quorum",
		"retry=immediate backoff=2ms":                "backoff: 2ms has no effect with retry immediate: want retry fixed or exponential or adaptive",
		"retry=fixed backoff-max=1s":                 "backoff-max: 1s has no effect with retry fixed: want retry exponential or adaptive",
		"check=false check-window=10":                "check-window: 10 has no effect with check false: want check true",
		"distribution=uniform theta=0.5":             "theta: 0.5 has no effect with distribution uniform: want one of zipfian, scrambled-zipfian, latest",
		"distribution=uniform workload-param=salt=5": "workload-param: salt=5 has no effect with distribution uniform: want one of scrambled-zipfian",
		"max-open=10000 rate=0 think=0s":             "",
		"replication=none replicas=1":                "",
		"rate=0,5 think=2ms max-open=7":              "",
	} { // order: each is a test of its own
		s := New()
		err := setAll(s, settings, fromCaller)
		if err == nil {
			_, err = s.Expand()
		}
		if got := fmt.Sprint(err); got != want && !(want == "" && err == nil) {
			t.Errorf("%s: got %s\nwant %s", settings, got, want)
		}
	}
}

// Giving one setting its default explicitly does not change the default of another.
func TestDefaultsAreIndependent(t *testing.T) {
	for i, w := range workloadNames() {
		s := New()
		if err := setAll(s, "protocol=2pl workload="+w, fromCaller); err != nil {
			t.Fatal(err)
		}
		runs, err := s.Expand()
		if err != nil {
			t.Fatal(err)
		}
		for j, f := range Fields() {
			if !suite.Samples(t, 4, i, j) {
				continue
			}
			values := f.valuesOf(runs)
			if len(values) == 0 || f.Kind == KindMap {
				continue
			}
			again := New()
			err := setAll(again, "protocol=2pl workload="+w, fromSpecFile)
			for _, v := range values {
				err = errors.Join(err, again.Add(f.Name, v))
			}
			if err != nil {
				t.Fatal(err)
			}
			if f.Name == "requests" || f.Name == "warmup" { // an explicit value is not extended, unless extend is given
				if err := again.Set("extend", runs[0].Get("extend")); err != nil {
					t.Fatal(err)
				}
			}
			if f.Name == "theta" { // an explicit value selects its distribution
				if err := again.Set("distribution", s.Get("distribution")); err != nil {
					t.Fatal(err)
				}
			}
			same, err := again.Expand()
			if err != nil || cmp.Diff(dump(runs...), dump(same...)) != "" {
				t.Errorf("workload %s, %s given as %v, its default: other runs, %v", w, f.Name, values, err)
			}
		}
	}
}

func TestFileMayHaveParametersOfUnselectedProtocols(t *testing.T) {
	for param, valid := range map[string]bool{"2pl.victim: oldest": true, "2pl.victim: oldst": false, "2pl.victm: oldest": false} {
		s := New()
		if err := s.Load("spec.yaml", []byte("protocol: occ\nparam:\n  "+param+"\n")); err != nil {
			t.Fatal(err)
		}
		if _, err := s.Expand(); (err == nil) != valid || valid && (len(s.Notes()) != 1 || !strings.Contains(s.YAML(), "\n  "+param+"\n")) {
			t.Errorf("%s: got %v, the notes %q and\n%s", param, err, s.Notes(), s.YAML())
		}
	}
}
