package calibrate

import (
	"interleave/internal/analysis/calreport"
	"interleave/internal/analysis/metric"
	"interleave/internal/experiment/search"
	"interleave/sim/rng"
	"interleave/sim/spec"
)

// FitProbe fits one cost to one measurement, for a caller that has made the measurement itself. The cost is a factor on
// start, the value of the setting with which the search begins.
func FitProbe(execute search.Executor, probe *spec.Spec, setting string, start rng.Dist, m metric.Metric, measured float64) (calreport.Cost, error) {
	runs, err := probe.Expand()
	if err != nil {
		return calreport.Cost{}, err
	}
	r := &row{expansion: expansion{spec: probe, runs: runs}, measurements: []*measurement{{}}}
	f := fit{
		sampler:      &sampler{search.Sampler{Execute: execute}},
		unknowns:     []unknown{{setting, map[*row][]startValue{r: {{setting, start}}}}},
		observations: []observation{{r, m, []float64{measured}}},
	}
	costs, err := f.solve()
	if err != nil {
		return calreport.Cost{}, err
	}
	return costs[0], nil
}
