//go:build slow

package sensitivity

import (
	"errors"
	"slices"
	"strconv"
	"strings"
	"testing"

	"interleave/internal/base/parts"
	"interleave/sim/spec"
)

// Here the given settings have a real lead, and every alternative is an exact tie.
func TestFalsePositivesAreCorrected(t *testing.T) {
	const trials = 40
	found := 0
	for seed := range trials {
		r := analyze(t, twoProtocols+" --seed "+strconv.Itoa(seed), varying("clients=1..12"), occGets(func(r *spec.Run) float64 {
			return map[bool]float64{true: 0.5, false: 1}[r.Clients == 24]
		}))
		found += min(len(r.Reversals), 1)
	}
	if t.Logf("%d of %d analyses have a reversal", found, trials); found > trials/20 {
		t.Error("too many false positives")
	}
}

// The command of a trial, and that of its question with the trial's flags, both include the trial's runs.
func TestCommandsRepeatTheRuns(t *testing.T) {
	for _, flags := range []string{
		twoProtocols,
		twoProtocols + " --requests 300 --write-path immediate,buffered --param 2pl.detect=immediate,probe",
		"--protocol spanner,calvin,foundationdb,2pl --network five-regions --nodes 5 --theta 0.6",
		"--protocol postgres,innodb --sql tpcb-like --clients 4",
		"--protocol 2pl,si --workload tpcc --page-io 1ms --run-length single",
	} {
		p, err := planOf(t, flags, Options{DesignChoices: true})
		if err != nil {
			t.Fatal(err)
		}
		q := p.questions[0]
		for _, trial := range q.trials {
			if !slices.Contains(trial.changed, true) {
				continue
			}
			extended := q.command(q.given) + " " + trial.flags()
			for _, command := range []string{q.command(trial), extended} {
				first := strings.Replace(strings.TrimPrefix(command, "simulate run "), "1001..1008", "1001..1003", 1)
				runs, err := specOf(t, first).Expand()
				if _, incompatible := errors.AsType[*parts.IncompatibleError](err); incompatible && command == extended && slices.Contains(trial.runs, nil) {
					continue // It names a protocol that cannot take the alternative, which the trial's own command omits.
				}
				if err != nil {
					t.Errorf("%s: %v", command, err)
					continue
				}
				for row, want := range trial.runs {
					if want != nil && !slices.ContainsFunc(runs, func(r spec.Run) bool {
						return r.Seed == want.Seed && r.Protocol == want.Protocol && r.Identity() == trial.identities[row]
					}) {
						t.Errorf("%s lacks %s", command, want.Identity())
					}
				}
			}
		}
	}
}

func TestUsualAlternatives(t *testing.T) {
	for _, c := range []struct{ flags, has, lacks string }{
		{twoProtocols, "--logic node|--timestamps oracle|--commit parallel|--mpl 6|--replicas 5 --nodes 5|--rmw 0.1|--param 2pl.detect=probe|--network five-regions", "eight-regions|detect=off|--leaders|--seed|--commit two-phase"},
		{twoProtocols, "--fresh-keys|--clock-skew 20ms --timestamps clock|--think|--loss|--bandwidth|--latch|--cpu-message", "--param"},
		{"--protocol spanner,calvin --network five-regions --nodes 5", "--followers next|--cpu-sequence|--region-delay", "--logic client|--leader-sync serial|--full-replication|--param calvin"},
		{"--protocol innodb --distribution uniform", "innodb_lock_wait_timeout", "transaction_isolation|server"},
	} {
		wantAlternatives(t, c.flags, c.has, c.lacks)
	}
}
