package spec_test

import (
	"math"
	"strconv"
	"strings"
	"testing"

	"interleave/sim/spec"
)

// The default length of a run grows with its clients, explicit values take precedence, and the run's
// command reproduces it.
func TestRunLengthOfManyClients(t *testing.T) {
	for settings, want := range map[string]string{
		"clients=24":                                     "2000 100ms",
		"clients=32":                                     "2000 256ms",
		"clients=256":                                    "10240 2.048s",
		"clients=100000":                                 "100000 10s",
		"clients=256 requests=2000":                      "2000 2.048s",
		"clients=256 requests=2000 warmup=100ms":         "2000 100ms",
		"clients=256 duration=300ms":                     " 100ms",
		"clients=256 duration=2s":                        " 500ms",
		"clients=256 rate=500":                           "2000 100ms",
		"clients=256 precision=0.05":                     "200000 2.048s",
		"workload=two-transfers":                         "2 0s",
		"clients=256 requests=10240 warmup=2048ms":       "10240 2.048s",
		"clients=256 workload=bank distribution=uniform": "10240 2.048s",
	} {
		s := spec.New()
		for _, kv := range append(strings.Fields(settings), "protocol=2pl") {
			name, value, _ := strings.Cut(kv, "=")
			if err := s.Set(name, value); err != nil {
				t.Fatal(err)
			}
		}
		runs, err := s.Expand()
		if err != nil {
			t.Errorf("%s: %v", settings, err)
			continue
		}
		if got := runs[0].Get("requests") + " " + runs[0].Get("warmup"); got != want {
			t.Errorf("%s: requests and warm-up are %q, want %q", settings, got, want)
		}
		again := spec.New()
		fields := strings.Fields(runs[0].Command())[2:]
		for i := 0; i < len(fields); i += 2 {
			if err := again.Set(strings.TrimPrefix(fields[i], "--"), fields[i+1]); err != nil {
				t.Fatal(err)
			}
		}
		if back, err := again.Expand(); err != nil || back[0].Get("requests") != runs[0].Get("requests") ||
			back[0].Get("warmup") != runs[0].Get("warmup") || back[0].Get("clients") != runs[0].Get("clients") {
			t.Errorf("%s: the command makes another run: %s (%v)", settings, runs[0].Command(), err)
		}
	}
}

// The help of theta gives the true access frequency of the hottest of 100,000 keys.
func TestHelpOfTheta(t *testing.T) {
	help := ""
	for _, f := range spec.Fields() {
		if f.Name == "theta" {
			help = f.Help
		}
	}
	for _, theta := range []float64{0.5, 0.8, 0.99, 1.2} {
		sum := 0.0
		for i := 1.0; i <= 100_000; i++ {
			sum += math.Pow(i, -theta)
		}
		share := strconv.FormatFloat(100/sum, 'g', 2, 64) + "%"
		if !strings.Contains(help, share) || !strings.Contains(help, strconv.FormatFloat(theta, 'g', -1, 64)+" ") {
			t.Errorf("the help of theta does not say that under %v the hottest key gets %s: %s", theta, share, help)
		}
	}
}
