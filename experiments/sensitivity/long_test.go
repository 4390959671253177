//go:build long

package sensitivity

import (
	"strconv"
	"testing"

	"interleave/internal/kernel/rng"
	"interleave/reports"
	"interleave/reports/render/senstext"
	"interleave/sim"
	"interleave/sim/pool"
)

// The row named silo runs occ, on the same seeds or on unrelated ones. So every reversal or broken tie is a false
// positive.
func TestEqualProtocolsAreNotReversed(t *testing.T) {
	const trials = 100
	for _, offset := range []rng.Seed{0, 1 << 40} {
		t.Run("seed offset "+strconv.FormatUint(uint64(offset), 10), func(t *testing.T) {
			t.Parallel()
			execute := func(_ string, jobs []pool.Job) (results []*reports.Result, err error) {
				for _, j := range jobs {
					run := j.Spec
					if run.Protocol == "silo" {
						run.Protocol, run.Seed = "occ", run.Seed+offset
					}
					r, err := sim.Run(t.Context(), run, sim.Options{})
					if err != nil {
						return nil, err
					}
					if r.Spec, err = j.Spec.MarshalJSON(); err != nil {
						return nil, err
					}
					results = append(results, r)
				}
				return results, nil
			}
			leads, reversals, brokenTies := 0, 0, 0
			for seed := range trials {
				r := analyze(t, "--protocol occ,silo --distribution zipfian --theta 0.7 --clients 6 --ops 4 --requests 200 --warmup 10ms --replication none --seed "+strconv.Itoa(seed),
					varying("pipeline,logic,fsync,shards,backoff"), execute)
				leads, reversals = leads+r.Questions[0].Leads, reversals+min(len(r.Reversals), 1)
				if tie := r.Questions[0].Tie; tie != nil {
					brokenTies += min(len(tie.Leads), 1)
				}
			}
			t.Logf("of %d analyses, %d have a significant lead, %d a reversal and %d a broken tie", trials, leads, reversals, brokenTies)
			if reversals+brokenTies > trials/20 {
				t.Error("too many reversals")
			}
		})
	}
}

// With 96 clients, 1,500 requests are too few. The lead is 1.35, against 1.27 in runs of 30,000 requests.
func TestAReversalInShortRunsSaysSo(t *testing.T) {
	r := analyze(t, twoProtocols+" --replication quorum --ops 4 --requests 1500", varying("ops=10"), func(_ string, jobs []pool.Job) (results []*reports.Result, _ error) {
		for _, j := range jobs {
			r, err := sim.Run(t.Context(), j.Spec, sim.Options{})
			if err != nil {
				return nil, err
			}
			results = append(results, r)
		}
		return results, nil
	})
	wantText(t, r, senstext.Brief, "occ overtakes 2pl --clients 96", "(--clients 96) are so brief", "use --extend both")
}
