package sensitivity

import (
	"testing"

	"interleave/reports"
	"interleave/sim/spec"
)

func livelocks(_ *spec.Run, out *reports.Result) { out.Verdict = reports.VerdictLivelocked }

func TestAConfirmationEndsWhenItsAnswerIsKnown(t *testing.T) {
	unchanged := func(*spec.Run, *reports.Result) {}
	for name, c := range map[string]struct {
		factor        float64 // of occ under --pipeline
		leader, rival model   // what else --pipeline does to 2pl and to occ
		reversal      string
		seeds         int
	}{
		"a large lead": {3, unchanged, unchanged, "occ --pipeline", freshSeeds / 2},
		"a lead that one seed lacks": {1.4, unchanged, func(r *spec.Run, out *reports.Result) {
			if r.Seed == seedsPerBlock+3 {
				out.Throughput /= 1.4
			}
		}, "occ --pipeline", freshSeeds},
		"the leader collapses": {0.5, livelocks, unchanged, "occ --pipeline", 2},
		"the leader collapses on some seeds": {0.5, func(r *spec.Run, out *reports.Result) {
			if r.Seed != seedsPerBlock+2 {
				livelocks(r, out)
			}
		}, unchanged, "occ --pipeline", freshSeeds / 2},
		"the leader's runs are too short": {1.3, func(_ *spec.Run, out *reports.Result) {
			out.Evidence().Backlog.Grows, out.WindowNS, out.OldestNS = true, 1e9, 1e9
		}, unchanged, "", 1},
		"the rival fails a check": {3, unchanged, func(r *spec.Run, out *reports.Result) {
			if r.Seed == seedsPerBlock+2 {
				out.Verdict = reports.VerdictDurability
			}
		}, "", 2},
	} {
		seeds := 0
		r := analyze(t, twoProtocols+" --requests 2000", varying("pipeline"), noisy(func(r *spec.Run, out *reports.Result) {
			pipelined(c.factor, c.rival)(r, out)
			if r.Pipeline && r.Protocol == "2pl" {
				if c.leader(r, out); r.Seed <= seedsPerBlock+freshSeeds {
					seeds++
				}
			}
		}))
		if got := reversalsOf(r); got != c.reversal || seeds != c.seeds {
			t.Errorf("%s: got %q after %d fresh seeds, want %q after %d", name, got, seeds, c.reversal, c.seeds)
		}
	}
}

// Short runs that are not steady hide the reversal by --pipeline, which therefore also takes part in combinations.
func TestACombinationIsNotRetestedIfAPartIsEnough(t *testing.T) {
	execute := noisy(func(r *spec.Run, out *reports.Result) {
		switch {
		case r.Protocol != "occ":
		case r.Pipeline && r.Length().ExtendsRequests():
			out.Throughput *= 1.5
		case r.Pipeline:
			out.Throughput *= 0.7
			unsteady(r, out)
		default:
			out.Throughput /= 2
		}
	})
	r := analyze(t, twoProtocols, varying("pipeline", "fsync=1ms"), execute)
	if len(r.Reversals) != 1 || r.Reversals[0].Flags != "--pipeline" {
		t.Errorf("got %s, want only the reversal by --pipeline", reversalsOf(r))
	}
}
