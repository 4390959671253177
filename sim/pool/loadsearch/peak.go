package loadsearch

import (
	"strconv"

	"interleave/internal/base/exit"
	"interleave/internal/kernel/rng"
	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/peakload"
	"interleave/reports/result"
	"interleave/sim/spec"
)

const (
	// firstSeed starts the seeds of every search for a peak. It is above those that users and the other searches choose.
	firstSeed rng.Seed = 7_000_000_000_001
	// A run of the search has these minimum lengths, which it extends by the usual rules.
	probeWarmup                           = "50ms"
	probeRequests, probeRequestsPerClient = 1000, 6
	// maxZoneCycle is the largest number of clients of which the loads are multiples.
	maxZoneCycle = 32
)

// Peak finds the smallest number of clients whose throughput is within noise of the highest. Its runs have their own
// seeds and lengths, so the outcome is the same for runs that differ only in those. peakRule has the method.
type Peak struct {
	Search
	rule      peakRule
	subjectTo string
	condition metric.Conjunction // subjectTo, parsed
	base      spec.Run           // with a number of clients
}

// NewPeak returns the search for a run that has Peak set.
func NewPeak(r *spec.Run) (*Peak, error) {
	condition, err := peakload.ParseCondition(r.SubjectTo)
	if err != nil {
		return nil, exit.Bad(err)
	}
	layout, err := r.Geography().Zones()
	if err != nil {
		return nil, exit.Bad(err)
	}
	p := &Peak{subjectTo: r.SubjectTo, condition: condition, base: spec.AtLoad(r, 1), rule: peakRule{unit: layout.Cycle()}}
	if p.rule.unit > maxZoneCycle {
		p.rule.unit = len(layout.Names)
	}
	p.base.Duration, p.base.Precision, p.base.History, p.base.DataDir = 0, 0, "", ""
	p.next = func() []probe { return p.rule.next(p.estimates().upToFailure()) }
	p.runAt = p.probeRun
	return p, nil
}

// Key is the same for searches that ask for the same runs.
func (p *Peak) Key() string {
	r, _ := p.probeRun(1, 0) // Run reports an invalid run
	return r.Identity() + "\x00" + p.subjectTo
}

func (p *Peak) probeRun(load, seed int) (spec.Run, error) {
	r := p.base.Clone()
	r.Clients, r.Seed = load, firstSeed+rng.Seed(seed)
	requests := strconv.Itoa(max(probeRequests, probeRequestsPerClient*load, peakload.RequestsFor(p.condition)))
	for _, s := range [][2]string{{"warmup", probeWarmup}, {"requests", requests}, {"extend", "both"}, {"run-length", "pooled"}} {
		if err := r.Set(s[0], s[1]); err != nil {
			return r, err
		}
	}
	return r, exit.Bad(r.Validate())
}

func (p *Peak) estimates() estimates {
	all := make(estimates, len(p.curve))
	for i, pt := range p.curve {
		all[i] = estimateOf(pt, p.condition)
	}
	return all
}

// Outcome describes the peak, without a Command. REQUIRES: the search is complete.
func (p *Peak) Outcome() result.Peak {
	all := p.estimates()
	usable := all.upToFailure()
	chosen, shape := p.rule.outcome(usable)
	peak := result.Peak{Clients: all[chosen].load, SubjectTo: p.subjectTo, Shape: shape, Curve: p.loadPoints()}
	if shape == result.PeakPlateau || shape == result.PeakThrashing || shape == result.PeakKnee {
		peak.Limit, peak.Resource = limitAt(p.curve[:len(usable)], usable, usable.best())
	}
	if shape == result.PeakKnee {
		peak.Headroom = usable.headroom(chosen)
	}
	return peak
}

// SoFar describes a search in progress. It has only the condition, and the curve of the completed rounds.
func (p *Peak) SoFar() *result.Peak {
	return &result.Peak{SubjectTo: p.subjectTo, Curve: p.loadPoints()}
}

func (p *Peak) loadPoints() (curve []result.LoadPoint) {
	all := p.estimates()
	for i, pt := range p.curve {
		mean := func(of func(*result.Result) float64) float64 { return meanOf(pt.results, of) }
		curve = append(curve, result.LoadPoint{
			Clients: pt.load, Throughput: all[i].throughput, Excluded: all[i].excluded,
			MeanNS:     int64(mean(func(r *result.Result) float64 { return float64(r.Latency.MeanNS) })),
			P99NS:      int64(mean(func(r *result.Result) float64 { return float64(r.Latency.P99NS) })),
			AbortRatio: mean(func(r *result.Result) float64 { return r.AbortRatio }),
		})
	}
	return curve
}
