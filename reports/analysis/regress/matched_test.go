package regress

import (
	"testing"

	"interleave/reports/render/suggest"
	"interleave/reports/result"
)

func sample(edits ...edit) Sample {
	runs := fiveSeeds(edits...)
	return Sample{runs, runs}
}

func TestEachMetricHasItsOwnReference(t *testing.T) {
	const throughput, tail, starved = "throughput", "p99 latency", "starved share"
	gains := []Reference{{Sample: sample()}, {sample(rate(2000), p99(2080)), []string{throughput}, nil}}
	for name, c := range map[string]struct {
		match Match
		want  map[string]Assessment
	}{
		"a gain is lost":      {Match{Old: gains, New: sample()}, map[string]Assessment{throughput: Regression}},
		"small losses add up": {Match{Old: gains, New: sample(rate(2000), p99(2160))}, map[string]Assessment{tail: Regression}},
		"starvation has ended": {
			Match{Old: []Reference{{Sample: sample(starving(0.1))}, {sample(), []string{starved}, nil}}, New: sample(rate(999))},
			map[string]Assessment{throughput: WithinTolerance},
		},
		"only a later reference starves": {
			Match{Old: []Reference{{Sample: sample()}, {sample(starving(0.1)), []string{starved}, nil}}, New: sample()},
			map[string]Assessment{starved: Improvement},
		},
		"a known regression": { // 49 ± 11
			Match{Old: []Reference{{Sample: sample(withError(10))}}, New: sample(withError(10), rate(951), p99(2099)), Regressed: []string{throughput}},
			map[string]Assessment{throughput: Regression, tail: WithinTolerance},
		},
	} {
		expect(t, name, outcomes(CompareMatched([]Match{c.match}, Uniform(0.05))), c.want)
	}
	rep := CompareMatched([]Match{{Old: gains, New: gains[1].Sample}}, Uniform(0.05))
	expect(t, "the latest reference", []int{rep.Same, len(rep.Changed), len(rep.Runs)}, []int{5, 0, 1})
}

func TestLatencyIsComparedAtTheSharedLoad(t *testing.T) {
	m := Match{Old: []Reference{{Sample: sample(peakAt(8))}}, New: sample(peakAt(64), p99(9000))}
	rep := CompareMatched([]Match{m}, Uniform(0.05))
	expect(t, "no such runs", []any{outcomes(rep)["p99 latency"], rep.Tests, rep.Inconclusive(), rep.Changed[0].SharedLoad()}, []any{LoadsDiffer, 1, false, ""})

	m.New.AtLoad = runsWith("clients 8 seed 1", "clients 8 seed 2", "clients 8 seed 3", "clients 8 seed 4", "clients 8 seed 5")
	expect(t, "the same latency", outcomes(CompareMatched([]Match{m}, Uniform(0.05))), nil)
	for _, r := range m.New.AtLoad {
		r.Throughput, r.Latency.P99NS = 1, 3000
	}
	rep = CompareMatched([]Match{m}, Uniform(0.05))
	expect(t, "a longer tail", outcomes(rep), map[string]Assessment{"p99 latency": Regression})
	expect(t, "its load", []string{rep.Changed[0].SharedLoad(), suggest.CommandFor(rep.Findings[0].Compared).String()}, []string{"8", "simulate run --clients 8 --seed 1..5"})
}

func TestFailedSearchIsOneFinding(t *testing.T) {
	failed := sample(peakAt(4), func(r *result.Result) {
		r.Verdict, r.Command = result.VerdictIsolation, "the probe"
		r.Spec = plainRun("protocol 2pl seed 99").Spec
	})
	for _, rep := range []*Report{
		CompareMatched([]Match{{Old: []Reference{{Sample: sample(peakAt(8))}}, New: failed}}, Uniform(0.05)),
		compared(t, fiveSeeds(peakAt(8)), failed.Runs),
	} {
		expect(t, "findings", []any{kinds(rep.Findings), rep.Findings[0].Runs[0].Command, len(rep.Settings), rep.Regressions()}, []any{[]FindingKind{NewlyFailed}, "the probe", 0, 0})
	}
}
