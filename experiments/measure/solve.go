package measure

import (
	"fmt"
	"math"
	"slices"
	"strconv"
	"time"

	"interleave/experiments/calibrate/leastsq"
	"interleave/internal/base/shell"
	"interleave/internal/kernel/rng"
	"interleave/reports/result"
	"interleave/sim/pool"
)

// problem asks for the times under which simulated probes match their measurements, by least squares on logarithms.
type problem struct {
	probes   []*probe
	metric   func(*result.Result) float64
	known    values
	unknowns []unknown
	// anchor weighs the distance of each time from its guess against the error of a probe. It decides between times that
	// the probes cannot tell apart.
	anchor float64
	start  *solution // of a similar problem, from which the search is shorter; may be nil
}

type unknown struct {
	setting string
	guess   rng.Dist
}

// maxFactor bounds the search: a time stays within this factor of its first value.
const maxFactor = 100

// at returns the time for a logarithm of its factor.
func (u unknown) at(x float64) rng.Dist { return u.guess.Scaled(math.Exp(x)) }

type solution struct {
	times  []rng.Dist // one for each unknown
	misfit float64    // the largest factor by which a probe is still missed
}

func (p *prober) solve(q problem) (*solution, error) {
	start := make([]float64, len(q.unknowns))
	for i := 0; q.start != nil && i < len(start); i++ {
		start[i] = math.Log(float64(q.start.times[i].Mean()) / float64(q.unknowns[i].guess.Mean()))
	}
	residuals := func(points ...[]float64) ([][]float64, error) { return p.residuals(q, points) }
	best, err := leastsq.Minimize(residuals, start, math.Log(maxFactor))
	if err != nil {
		return nil, err
	}
	var times []rng.Dist
	for i, x := range best.X {
		times = append(times, q.unknowns[i].at(x))
	}
	errors := best.Residuals[:len(q.probes)]
	return &solution{times, math.Exp(max(slices.Max(errors), -slices.Min(errors)))}, nil
}

func (p *prober) residuals(q problem, points [][]float64) ([][]float64, error) {
	var jobs []pool.Job
	for _, x := range points {
		settings := q.known.with(nil)
		for i, u := range q.unknowns {
			settings[u.setting] = u.at(x[i]).String()
		}
		for _, one := range q.probes {
			run, err := p.runOf(one, settings.with(simulationOf(one)))
			if err != nil {
				return nil, err
			}
			jobs = append(jobs, pool.NewJob(run))
		}
	}
	results, err := p.Simulate("fitting", jobs)
	if err != nil {
		return nil, err
	}
	all := make([][]float64, len(points))
	for i, r := range results {
		if r.Verdict.Failed() {
			return nil, fmt.Errorf("a simulated probe has failed (%s): %s", r.Verdict, shell.Requote(r.Command))
		}
		point, measured := i/len(q.probes), q.probes[i%len(q.probes)].measured
		all[point] = append(all[point], math.Log(q.metric(r)/q.metric(measured)))
	}
	for point, x := range points {
		for _, distance := range x {
			all[point] = append(all[point], q.anchor*distance)
		}
	}
	return all, nil
}

// simulationOf returns the settings of a simulation that is just long enough for a probe.
func simulationOf(p *probe) values {
	const warmupLatencies, leastRequests, requestsPerClient = 3, 100, 10
	return values{
		"replication": "quorum", "extend": "none",
		"warmup":           time.Duration(warmupLatencies * p.measured.Latency.P50NS).String(),
		"requests":         strconv.Itoa(leastRequests + requestsPerClient*p.clients),
		"starvation-after": "1h", // No request counts as starved.
	}
}
