package main

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"math"
	"slices"
	"time"

	"interleave/experiments/realcluster/load"
	"interleave/sim"
	"interleave/sim/spec"
	"interleave/txnproto/engine/client"
)

const (
	// delayStep is the difference between the two delays of a calibration. A request's latency grows by
	// this much for each message delay on its critical path, and fixed costs cancel.
	delayStep = 10 * time.Millisecond
	// countedRequests is how many requests have their message delays counted.
	countedRequests = 6
	// countTries bounds the repetitions of a count that disagrees with the model. Each doubles the step,
	// and so the noise that it tolerates.
	countTries = 6
)

// uncontended returns the run with one client, without faults, pauses or retry delays.
func uncontended(run *spec.Run) *spec.Run {
	u := run.Clone()
	u.Clients, u.Fault, u.RPCTimeout, u.ElectionTimeout, u.Retry, u.Seed = 1, "", 0, 0, client.RetryImmediate, 1
	_ = u.Set("think", "0s") // a valid value
	return &u
}

// probe is one client on an idle cluster.
type probe struct {
	*deployment
	ctx context.Context
}

// withProbe starts a cluster for the duration of use.
func withProbe(ctx context.Context, s *system, run *spec.Run, use func(probe) error) error {
	d, err := deploy(ctx, s, run)
	if err != nil {
		return err
	}
	defer d.close()
	flushDisks(d.dir)
	return use(probe{d, ctx})
}

// latencies returns those of the workload's first n requests at a delay.
func (p probe) latencies(delay time.Duration, n int) (all []time.Duration, err error) {
	err = p.withTerminal(delay, func(t *terminal) error {
		for range n {
			began := time.Now()
			if err := t.serveNext(); err != nil {
				return err
			}
			all = append(all, time.Since(began))
		}
		return p.ctx.Err()
	})
	return all, err
}

func (p probe) withTerminal(delay time.Duration, use func(*terminal) error) error {
	ctx, cancel := context.WithCancel(p.ctx)
	defer cancel()
	p.network.setDelay(0)
	t, err := newTrial(ctx, p.deployment, 1, load.Config{})
	if err != nil {
		return err
	}
	p.network.setDelay(delay)
	return use(t.terminals[0])
}

// checkRoundTrips measures the first requests at two delays, and refuses if their critical paths have
// another number of message delays than the model's. It returns the mean number of round trips.
func (p probe) checkRoundTrips(delay time.Duration) (float64, error) {
	model, err := modelDelays(p.ctx, p.run, countedRequests)
	if err != nil {
		return 0, err
	}
	var counted float64
	var far [][]time.Duration                                                 // at the larger delay of each try
	fastest := slices.Repeat([]time.Duration{math.MaxInt64}, countedRequests) // at the smaller delay
	for try := range countTries {
		near, errNear := p.latencies(delay, countedRequests)
		latest, errFar := p.latencies(delay+delayStep<<try, countedRequests)
		if err := cmp.Or(errNear, errFar); err != nil {
			return 0, err
		}
		far = append(far, latest)
		for i := range fastest {
			fastest[i] = min(fastest[i], near[i])
		}
		// Steady noise spoils the tries with small steps, and a stall of the disk one request of any try.
		for first := range far {
			if counted = countDelays(fastest, far, first); math.Abs(counted-model) < 0.5/countedRequests {
				return counted / 2, nil
			}
		}
	}
	return 0, fmt.Errorf("the model does not describe this system: a request takes %.2f round trips on the real servers, and %.2f in %s",
		counted/2, model/2, p.run.Command())
}

// countDelays returns the mean number of message delays of the requests. A stall only adds time, so each request has its
// lowest count in the tries from first on.
func countDelays(near []time.Duration, far [][]time.Duration, first int) (mean float64) {
	for i := range near {
		lowest := math.Inf(1)
		for try := first; try < len(far); try++ {
			lowest = min(lowest, math.Round(float64(far[try][i]-near[i])/float64(delayStep<<try)))
		}
		mean += lowest / float64(len(near))
	}
	return mean
}

// modelDelays returns the mean number of message delays on the critical path of the first n requests.
func modelDelays(ctx context.Context, run *spec.Run, n int) (float64, error) {
	free := map[string]string{
		"cpu-op": "0s", "cpu-commit": "0s", "cpu-check": "0s", "cpu-step": "0s", "cpu-message": "0s", "cpu-apply": "0s",
		"fsync": "0s", "disk-bandwidth": "0",
	}
	var latency [2]time.Duration
	for i := range latency {
		free["network"] = (time.Duration(i+1) * delayStep).String()
		var err error
		if latency[i], err = modelLatency(ctx, run, n, free); err != nil {
			return 0, err
		}
	}
	return float64(latency[1]-latency[0]) / float64(delayStep), nil
}

// modelLatency simulates the first n requests of one client with some settings changed, and returns
// their mean latency, whether they commit or roll back.
func modelLatency(ctx context.Context, run *spec.Run, n int, changed map[string]string) (time.Duration, error) {
	r := run.Clone()
	r.PerClient, r.Requests, r.Duration, r.Warmup = n, n, 0, 0
	for _, name := range slices.Sorted(maps.Keys(changed)) {
		if err := r.Set(name, changed[name]); err != nil {
			return 0, err
		}
	}
	result, err := sim.Run(ctx, r, sim.Options{})
	if err != nil {
		return 0, err
	}
	return time.Duration(result.WindowNS) / time.Duration(n), nil
}
