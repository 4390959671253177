package spec

import (
	"encoding/json"
	"strings"
	"testing"
	"time"
)

// expandSweep is expand for one protocol and distribution, with repeated settings adding values.
func expandSweep(settings string) ([]Run, error) {
	s := New()
	for _, p := range strings.Fields("protocol=2pl distribution=uniform " + settings) {
		name, value, _ := strings.Cut(p, "=")
		if err := s.Add(name, value); err != nil {
			return nil, err
		}
	}
	return s.Expand()
}

func mustExpandSweep(t *testing.T, settings string) []Run {
	t.Helper()
	runs, err := expandSweep(settings)
	if err != nil {
		t.Fatal(err)
	}
	return runs
}

func TestFaultSettingsAreRefused(t *testing.T) {
	const pause = "fault=pause:n1@1s+1s "
	for settings, want := range map[string]string{
		"fault=paws:n1@1s":                                     `fault: "paws:n1@1s": kind "paws" is unknown`,
		pause + "fault=PAUSE:n1@1000ms+1s":                     "pause:n1@1s+1s",
		pause + "replication=quorum":                           "want replication raft",
		pause + "replication=none":                             "want replication raft",
		pause + "precision=0.05":                               "has no steady state",
		pause + "extend=both":                                  "extend: both has no effect",
		"fault=pause:n4@1s":                                    `fault: "pause:n4@1s": there is no node n4`,
		"fault=pause:follower0@1s replicas=1":                  "has no follower",
		"fault=pause:n1@2h":                                    "max-virtual-time: 1h is shorter",
		"fault=client-death:clients@1s requests=100":           "would wait forever",
		"fault=client-death:c0+c1@1s clients=2 requests=100":   "would wait forever",
		"fault=client-death:c0@1s per-client=5":                "would wait forever",
		"fault=pause:n1@1000h+1000h":                           "max-virtual-time: 1h is shorter",
		"crash=n1@1s network=lognormal:1000h,5":                "election-timeout: 1000h is too short",
		"lease=100ms":                                          "lease: 100ms has no effect with fault none: want a crash, or a fault plan with more than surges",
		"fault=none rpc-timeout=1s":                            "rpc-timeout: 1s has no effect with fault none",
		pause + "lease=1s":                                     "lease: 1s is not below the election timeout",
		pause + "election-timeout=0s":                          `election-timeout: "0s" is not allowed`,
		pause + "network=50ms election-timeout=300ms fsync=0s": "election-timeout: 300ms is too short for a round trip and a log write (100ms): want at least 400ms",
		pause + "loss=0.05 election-timeout=50ms":              "election-timeout: 50ms is too short for --loss, which retransmits after 200ms: want at least 800ms",
		pause + "network=50ms lease=199ms":                     "lease: 199ms is too short for the network's round trip (100ms): want at least 200ms",
		"crash=n1@1s network=five-regions rpc-timeout=200ms":   "rpc-timeout: 200ms is too short",
	} {
		if _, err := expandSweep(settings); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %s", settings, err, want)
		}
	}
}

// TestLengthOfRunsWithFaults also checks that each run's command and JSON reproduce it.
func TestLengthOfRunsWithFaults(t *testing.T) {
	const pause = "fault=pause:n1@1s+2s "
	for settings, want := range map[string]string{ // duration, requests, extend
		"fault=none replication=quorum":                    " 2000 both\n",
		"crash=n1@1s+2s":                                   " 2000 none\n",
		pause:                                              "8s  none\n",
		pause + "clients=400":                              "8s  none\n",
		pause + "crash=n2@10s":                             "15s  none\n",
		"fault=pause:n1@0s warmup=20s":                     "25s  none\n",
		pause + "duration=2s":                              "2s  none\n",
		pause + "per-client=2":                             " 48 none\n",
		pause + "fault=none requests=2000":                 " 2000 none\n 2000 none\n",
		pause + "fault=none fault=loss:all@4s,crash:n1@2s": "9s  none\n9s  none\n9s  none\n",
		pause + "fault=none election-timeout=100ms,2s":     "12s  none\n12s  none\n12s  none\n12s  none\n", // each timeout has a baseline
	} {
		runs := mustExpandSweep(t, settings)
		if got := rows(runs, "duration", "requests", "extend"); got != want {
			t.Errorf("%s: got %q, want %q", settings, got, want)
		}
		for _, r := range runs {
			stored, _ := json.Marshal(r)
			replayed, _ := json.Marshal(mustExpand(t, parseCommand(t, r.Command())...)[0])
			var loaded Run
			if err := json.Unmarshal(stored, &loaded); err != nil || loaded.Command() != r.Command() || string(replayed) != string(stored) {
				t.Errorf("%s: %v\nstored   %s\nreplayed %s", r.Command(), err, stored, replayed)
			}
		}
	}
}

func TestTimeouts(t *testing.T) {
	const ms = time.Millisecond
	for settings, want := range map[string]Timeouts{
		"network=50ms":                                  {1000 * ms, 500 * ms, 100 * ms, 400 * ms},
		"crash=n1@1s loss=0.01":                         {1000 * ms, 500 * ms, 100 * ms, 900 * ms},
		"crash=n1@1s":                                   {1000 * ms, 500 * ms, 100 * ms, 200 * ms},
		"crash=n1@1s election-timeout=300ms":            {300 * ms, 150 * ms, 30 * ms, 200 * ms},
		"fault=pause:n1@1s lease=100ms rpc-timeout=5ms": {1000 * ms, 100 * ms, 25 * ms, 5 * ms},
		"fault=pause:n1@1s network=100ms":               {2100 * ms, 1050 * ms, 210 * ms, 800 * ms},
	} {
		if got := mustExpandSweep(t, settings)[0].Faults().Timeouts(); got != want {
			t.Errorf("%s: got %+v, want %+v", settings, got, want)
		}
	}
}

func TestCrashJoinsThePlan(t *testing.T) {
	plan, err := mustExpandSweep(t, "crash=n1@1s+2s,n2@5s fault=pause:n3@1s")[0].Faults().Plan()
	if want := "crash:n1@1s+2s,crash:n2@5s,pause:n3@1s"; err != nil || plan.String() != want {
		t.Errorf("got %v (%v), want %s", plan, err, want)
	}
}

func TestRunsWithoutPlanOmitItsSettings(t *testing.T) {
	r := mustExpandSweep(t, "crash=n1@1s")[0]
	stored, _ := json.Marshal(r)
	for _, name := range []string{`"fault"`, "--fault", "timeout", "lease"} {
		if text := string(stored) + r.Command(); strings.Contains(text, name) {
			t.Errorf("%s is in %s", name, text)
		}
	}
}

func TestLengthsIncludeTheFaults(t *testing.T) {
	for settings, want := range map[string]time.Duration{
		"crash=n1@10ms+1s":                     5 * time.Millisecond,
		"fault=none fault=pause:n1@10ms+1s":    5 * time.Millisecond,
		"fault=pause:n1@1s+1s":                 100 * time.Millisecond,
		"fault=pause:n1@1s+1s clients=1000":    500 * time.Millisecond,
		"fault=slow-disk:n1@0s warmup=100ms":   100 * time.Millisecond,
		"crash=n1@2s duration=1s version=0.11": 100 * time.Millisecond,
	} {
		for _, r := range mustExpandSweep(t, settings) {
			if r.Warmup != want {
				t.Errorf("%s: warm-up of %v, want %v", settings, r.Warmup, want)
			}
		}
	}
	for settings, want := range map[string]string{
		"crash=n1@2s+2s duration=1s":                        "duration: 1s ends the run before the fault crash:n1@2s+2s: want 9s, or no duration",
		"fault=pause:n1@10ms+1s warmup=50ms version=0.12.0": "warmup: 50ms includes the fault",
		"fault=pause:n1@10ms+1s warmup=50ms":                "warmup: 50ms includes the fault pause:n1@10ms+1s, which would not be measured: want at most 10ms",
		"crash=n1@2h":                                       "max-virtual-time: 1h ends the run before the fault",
	} {
		if _, err := expandSweep(settings); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v, want %s", settings, err, want)
		}
	}
}
