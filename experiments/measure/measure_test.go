package measure

import (
	"slices"
	"strings"
	"testing"
	"time"

	"interleave/sim/spec"
)

func specOf(t *testing.T, yaml string) *spec.Spec {
	t.Helper()
	s := spec.New()
	if err := s.Load("spec", []byte("{"+yaml+"}")); err != nil {
		t.Fatal(err)
	}
	return s
}

func TestRefusals(t *testing.T) {
	for yaml, want := range map[string]string{
		"protocol: spanner":                        "protocol: spanner",
		"protocol: postgres":                       "protocol: postgres",
		"protocol: [2pl, calvin]":                  "protocol: calvin",
		"protocol: aria":                           "protocol: aria",
		"commit: parallel":                         "commit: parallel",
		"fault: 'crash:n1@1s'":                     "fault: crash:n1@1s",
		"version: 0.7.0":                           "log-writes: async",
		"timestamps: oracle":                       "timestamps: oracle",
		"rate: 100001":                             "rate: 100001",
		"rate: 60000, fault: 'surge=2:clients@1s'": "rate: 60000",
		"rate: 9, fault: 'surge=2:clients@1s,pause:n1@1s+1s'": "fault: surge=2:clients@1s,pause",
		"per-client: 3":                           "per-client: 3",
		"precision: 0.1":                          "precision: 0.1",
		"logic: node":                             "logic: node",
		"write-path: buffered":                    "write-path: buffered",
		"page-io: 1ms":                            "page-io: 1ms",
		"clients: peak":                           "clients: peak",
		"nodes: 33":                               "nodes: 33",
		"replication: none":                       "replication: none",
		"rpcs-in-flight: 0":                       "rpcs-in-flight: 0",
		"network: five-regions":                   "network: a network of several zones",
		"workload: two-transfers":                 "workload: two-transfers",
		"workload-param: {undo: 0.5}":             "workload-param: undo=0.5",
		"data-dir: x, protocol: to, theta: [0.5]": "data-dir: x",
	} {
		if _, err := Expand(specOf(t, yaml), true); err == nil || !strings.HasPrefix(err.Error(), want) || !strings.Contains(err.Error(), " cannot be measured, because") {
			t.Errorf("%s: got %v", yaml, err)
		}
	}
}

func TestChoiceOfProtocols(t *testing.T) {
	for yaml, want := range map[string]int{"seed: 1": 3, "protocol: all": 25, "rows: [A = 2pl victim=oldest, B = mvto]": 2} {
		if runs, err := Expand(specOf(t, "distribution: uniform, "+yaml), true); len(runs) != want {
			t.Errorf("%s: %d runs (%v), want %d", yaml, len(runs), err, want)
		}
	}
}

func TestListsNameSettings(t *testing.T) {
	listed := slices.Concat(effective, predictionOnly)
	for _, r := range reasons {
		listed = append(listed, strings.Fields(r.settings)...)
	}
	for i, name := range listed {
		if slices.Contains(listed[:i], name) || !slices.ContainsFunc(spec.Fields(), func(f spec.Field) bool { return f.Name == name }) {
			t.Errorf("%s is listed twice, or is no setting", name)
		}
	}
}

func TestDefaultsAndNotes(t *testing.T) {
	const delays = " --network lognormal:2ms,0.1 --fsync lognormal:10ms,0.3"
	for _, c := range []struct {
		yaml        string
		local       bool
		flags, note string
	}{
		{"seed: 1", true, delays + " --duration 10s --warmup 1s", ""},
		{"duration: 1m", false, " --network 0s --fsync 0s --duration 1m --warmup 6s", ""},
		{"warmup: 20s", true, delays + " --duration 29s --warmup 20s", ""},
		{"network: lan, requests: 50, cpus: 1", false, " --cpus 1 --fsync 0s --requests 50 --warmup 1s --network lan", "--cpus"},
	} {
		s := specOf(t, c.yaml)
		runs, err := Expand(s, c.local)
		if err != nil {
			t.Fatal(err)
		}
		if got := commandOf(&runs[0]); got != "simulate measure --protocol 2pl --distribution uniform"+c.flags {
			t.Errorf("%s: %s", c.yaml, got)
		}
		if _, got, _ := strings.Cut(strings.Join(Notes(s, runs), ""), " uses "); got != c.note {
			t.Errorf("%s: the note names %q", c.yaml, got)
		}
	}
}

func TestDefaultDurationCoversASurge(t *testing.T) {
	for _, warmup := range []string{"", ", warmup: 1s"} {
		runs := must(Expand(specOf(t, "rate: 9, fault: [none, 'surge=2:clients@30s+5s']"+warmup), true))
		if lengths := distinct(runs, "duration"); len(lengths) != 1 || runs[0].Duration < 40*time.Second {
			t.Errorf("%q: the runs last %v", warmup, lengths)
		}
	}
}

func TestLoadOfProbes(t *testing.T) {
	for yaml, want := range map[string][2]int{
		"clients: 1000":                    {64, 64},
		"clients: 1000, mpl: 8":            {16, 8},
		"clients: 1000, rate: [10, 2400]":  {16, 10},
		"clients: [6, 1000], rate: 100000": {64, 64},
	} {
		m := newMachineProbes(must(Expand(specOf(t, yaml), true)), time.Second, time.Millisecond)
		if got := [2]int{m.manyLong.clients, m.manyShort.clients}; got != want {
			t.Errorf("%s: the probes have %v clients, want %v", yaml, got, want)
		}
	}
}

func TestProbesWriteAsMuchAsTheStudy(t *testing.T) {
	for yaml, want := range map[string]float64{"mix: c": 0, "mix: b": 0.05, "update: 1": 1, "mix: [a, b, c]": 0.05, "workload: tpcc": 0.5} {
		m := newMachineProbes(must(Expand(specOf(t, yaml), true)), time.Second, time.Millisecond)
		if got := m.fewLong.updates; got < want-0.03 || got > want+0.03 {
			t.Errorf("%s: the probe's share of updates is %v, want %v", yaml, got, want)
		}
	}
}

func TestProbesSuitEveryWorkload(t *testing.T) {
	for _, yaml := range []string{
		"workload: bank", "workload: smallbank", "workload: hot-row",
		"workload: retwis", "workload: cmsc624", "mix: d", "mix: e", "read: 0.7, shards: 1", "workload-param: txn-shards=2",
	} {
		s := &Study{Runs: must(Expand(specOf(t, yaml), true))}
		long := newMachineProbes(s.Runs, time.Second, time.Millisecond).fewLong
		if _, err := newProber(s).runOf(long, nil); err != nil || long.updates == 0 {
			t.Errorf("%s: a share of %v updates: %v", yaml, long.updates, err)
		}
	}
}

func TestEachLengthHasItsOwnDefaults(t *testing.T) {
	for yaml, want := range map[string]string{
		"protocol: to, duration: [20s, 2s]":                "2s/20s 200ms/2s",
		"protocol: to, warmup: [1s, 30s]":                  "1s/10s 30s/39s",
		"protocol: to, duration: [20s, 2s], warmup: 500ms": "500ms/20s 500ms/2s",
		"protocol: to, duration: 1s, clients: 200":         "100ms/1s",

		"protocol: to, rate: 9, fault: [none, 'surge=2:clients@1s+100ms']": "500ms/10s 500ms/10s",
	} {
		runs, err := Expand(specOf(t, "distribution: uniform, "+yaml), true)
		var got []string
		for _, r := range runs {
			got = append(got, r.Warmup.String()+"/"+r.Duration.String())
		}
		if strings.Join(got, " ") != want {
			t.Errorf("%s: got %v (%v), want %s", yaml, got, err, want)
		}
	}
}
