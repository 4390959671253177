package main

import (
	"cmp"
	"context"
	"math"
	"strconv"
	"time"

	"interleave/experiments/calibrate/leastsq"
	"interleave/sim/spec"
)

// costs are the fixed costs of a system on this machine, as means.
type costs struct {
	overhead time.Duration // of a message, beyond the injected delay and --cpu-message: the proxy and both libraries
	cpu      time.Duration // of an operation, and of a step of the commit
	fsync    time.Duration
}

// settings returns the simulator's settings for an injected delay. Only means are fitted. CPU and fsync
// times have their default shapes; the lognormal mean is exp(σ²/2) times the median.
//
// The overhead is uniform from 0 to twice its mean. If it were constant, etcd's clients would stay in
// step with its ReadIndex rounds, and every read of a hot key would just miss the latest commit.
func (c costs) settings(delay time.Duration) map[string]string {
	const meanOverMedian = 1.046
	text := func(d time.Duration) string { return max(d, time.Microsecond).Round(time.Microsecond).String() }
	return map[string]string{
		"network": "uniform:" + delay.String() + "," + text(delay+2*c.overhead),
		"cpu-op":  "exp:" + text(c.cpu), "cpu-commit": "exp:" + text(c.cpu),
		"fsync": "lognormal:" + text(time.Duration(float64(c.fsync)/meanOverMedian)) + ",0.3",
	}
}

const (
	// maxCalibrationDelay keeps a calibration short. Without any delay, costs are lower, because neither
	// a timer nor an idle CPU has to wake; so the smallest delay of the runs is used if it is below this.
	maxCalibrationDelay = 5 * time.Millisecond
	// Each kind of request is repeated in batches, and the fastest one counts: cold caches and other work
	// on the machine only add latency.
	probeBatches, batchTime = 5, 400 * time.Millisecond
	// modelRequests is how many the simulator averages over.
	modelRequests = 300
	// The sizes of the transactions that are probed.
	shortOps, longOps = 4, 16
)

// calibrate fits the costs to the latencies of one client, beyond their message delays:
//
//	an empty round trip           a first estimate of the overhead
//	16 reads, less 4 reads        the CPU time of an operation
//	4 reads                       the overhead, now including messages among the servers
//	4 read-modify-writes          the fsync time
//
// Each fit also compensates for the errors of the earlier ones, so a small cost can come out as 0.
//
// One client cannot tell the CPU time of a message from its latency. So --cpu-message and --cpu-apply keep their
// defaults, and the fitted costs are what remains.
func calibrate(ctx context.Context, s *system, like *spec.Run, delay time.Duration) (c costs, _ error) {
	short, badShort := s.probeRun(like, "read", shortOps)
	long, badLong := s.probeRun(like, "read", longOps)
	writes, badWrites := s.probeRun(like, "rmw", shortOps)
	if err := cmp.Or(badShort, badLong, badWrites); err != nil {
		return c, err
	}
	var samples []*sample
	err := withProbe(ctx, s, short, func(p probe) (err error) {
		c.overhead, err = p.emptyMessage(delay)
		c.overhead = max(c.overhead-short.CPUMessage, 0) // the model charges that part at the server
		for _, run := range []*spec.Run{short, long, writes} {
			if err == nil {
				samples = append(samples, &sample{ctx: ctx, run: run, delay: delay})
				err = samples[len(samples)-1].measure(p)
			}
		}
		return err
	})
	if err != nil {
		return c, err
	}
	err = cmp.Or(c.fit(&c.cpu, samples[1], samples[0]), c.fit(&c.overhead, samples[0], nil), c.fit(&c.fsync, samples[2], nil))
	return c, err
}

// fit sets unknown, a field of c, so that the model has the error of base on s, or none if base is nil. It uses the
// solver of simulate calibrate. The command itself does not apply, since the overhead is added to a known delay
// and is no factor on a setting.
func (c *costs) fit(unknown *time.Duration, s, base *sample) error {
	// The search covers 0.2µs to 200ms.
	const start, maxFactor = 200 * time.Microsecond, 1000
	at := func(x []float64) time.Duration { return time.Duration(float64(start) * math.Exp(x[0])) }
	solution, err := leastsq.Minimize(func(points ...[]float64) (residuals [][]float64, _ error) {
		for _, x := range points {
			*unknown = at(x)
			excess, err := s.modelError(*c)
			if err == nil && base != nil {
				var common time.Duration
				common, err = base.modelError(*c)
				excess -= common
			}
			if err != nil {
				return nil, err
			}
			residuals = append(residuals, []float64{float64(excess) / float64(start)})
		}
		return residuals, nil
	}, []float64{0}, math.Log(maxFactor))
	*unknown = at(solution.X)
	return err
}

// batch is requests that ran one after another.
type batch struct {
	requests int
	took     time.Duration
}

// repeat runs a request for probeBatches batches.
func (p probe) repeat(delay time.Duration, request func(*terminal) error) (batches []batch, err error) {
	err = p.withTerminal(delay, func(t *terminal) error {
		for range probeBatches {
			var b batch
			for began := time.Now(); b.took < batchTime; b = (batch{b.requests + 1, time.Since(began)}) {
				if err := cmp.Or(request(t), p.ctx.Err()); err != nil {
					return err
				}
			}
			batches = append(batches, b)
		}
		return nil
	})
	return batches, err
}

// emptyMessage returns half of what an empty round trip takes beyond its delays.
func (p probe) emptyMessage(delay time.Duration) (time.Duration, error) {
	batches, err := p.repeat(delay, func(t *terminal) error { return t.session.ping() })
	least := time.Duration(math.MaxInt64)
	for _, b := range batches {
		least = min(least, b.took/time.Duration(2*b.requests)-delay)
	}
	return least, err
}

// sample is the latency of one kind of request.
type sample struct {
	ctx   context.Context
	run   *spec.Run
	delay time.Duration
	fixed time.Duration // the real mean, beyond the message delays
}

// measure runs the requests on the cluster of p, whose rows are those of s.run.
func (s *sample) measure(p probe) (err error) {
	d := *p.deployment
	d.run, p.deployment = s.run, &d
	if d.workload, err = workloadOf(s.run); err != nil {
		return err
	}
	if s.run.Get("ops") == strconv.Itoa(shortOps) { // a long transaction only has more of the same
		if _, err := p.checkRoundTrips(s.delay); err != nil {
			return err
		}
	}
	batches, err := p.repeat(s.delay, (*terminal).serveNext)
	if err != nil {
		return err
	}
	s.fixed = math.MaxInt64
	requests, earlier := 0, time.Duration(0)
	for _, b := range batches {
		requests += b.requests
		injected, err := s.injected(requests)
		if err != nil {
			return err
		}
		s.fixed, earlier = min(s.fixed, (b.took-injected+earlier)/time.Duration(b.requests)), injected
	}
	return nil
}

// modelError returns by how much the model's latency with these costs exceeds the real one.
func (s *sample) modelError(c costs) (time.Duration, error) {
	latency, err := modelLatency(s.ctx, s.run, modelRequests, c.settings(s.delay))
	if err != nil {
		return 0, err
	}
	injected, err := s.injected(modelRequests)
	return latency - injected/modelRequests - s.fixed, err
}

// injected returns the total injected delay on the critical paths of the first n requests.
func (s *sample) injected(n int) (time.Duration, error) {
	delays, err := modelDelays(s.ctx, s.run, n)
	return time.Duration(math.Round(delays*float64(n))) * s.delay, err
}
