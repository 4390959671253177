package measure

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"time"

	"interleave/reports/analysis/stats"
	"interleave/sim/spec"
)

// A probe is a short run of 2pl without contention. It is a closed loop without limits or deadlines, whatever the runs
// of the study are.
type probe struct {
	updates      float64 // the share of the operations; the others read
	ops, clients int
	oneShard     bool // each transaction stays on one shard
	// delays are added on the real cluster.
	network, fsync time.Duration

	slicedRun
}

// values are settings by name, as a spec has them.
type values map[string]string

// with returns a copy of v in which others take precedence.
func (v values) with(others values) values {
	all := maps.Clone(v)
	maps.Copy(all, others)
	return all
}

// names returns them in alphabetical order.
func (v values) names() []string { return slices.Sorted(maps.Keys(v)) }

func (v values) setIn(target interface {
	Set(name, value string) error
},
) (err error) {
	for _, name := range v.names() {
		err = errors.Join(err, target.Set(name, v[name]))
	}
	return err
}

// prober measures and simulates probes on the cluster of a study.
type prober struct {
	*Study
	like   *spec.Run // the run with the most nodes, whose cluster the probes have
	common values    // of all probes, on both sides
	noSync bool

	machines machineProbes
	costs    *solution // of the machine probes so far
	// costsAreFinal says that those had finished. Under long delays they have only one slice, so the provisional fit is final.
	costsAreFinal bool
	// network and fsync have a probe for each added delay other than 0, by the value of its setting.
	network, fsync map[string]*probe
	runs           []*slicedRun // of all these probes
}

func newProber(s *Study) *prober {
	like := new(slices.MaxFunc(s.Runs, func(a, b spec.Run) int { return a.Machines - b.Machines }))
	var rowBytes []int64
	for i := range s.Runs {
		workload, _ := s.Runs[i].Traffic().NewWorkload() // Expand has validated it.
		rowBytes = append(rowBytes, int64(max(workload.ValueBytes(), 1)))
	}
	return &prober{Study: s, like: like, network: map[string]*probe{}, fsync: map[string]*probe{}, common: values{
		"protocol": "2pl", "distribution": "uniform", "keys": "1000000",
		"workload-param": fmt.Sprint("value-bytes=", stats.Median(rowBytes)),
		"nodes":          strconv.Itoa(like.Machines), "replicas": strconv.Itoa(like.Replicas),
		"shards": strconv.Itoa(min(like.Shards, like.Machines)), // More would only take longer to start.
	}}
}

// runOf returns a probe with further settings.
func (p *prober) runOf(of *probe, settings values) (spec.Run, error) {
	s, own := spec.New(), values{
		"read": fmt.Sprint(1 - of.updates), "update": fmt.Sprint(of.updates),
		"ops": strconv.Itoa(of.ops), "clients": strconv.Itoa(of.clients),
	}
	err := p.common.with(own).with(settings).setIn(s)
	if of.oneShard {
		err = errors.Join(err, s.Add("workload-param", "txn-shards=1"))
	}
	if err != nil {
		return spec.Run{}, err
	}
	runs, err := s.Expand()
	if err != nil {
		return spec.Run{}, err
	}
	return runs[0], nil
}

// probeLength is the length of a probe. Each slice has the warm-up, and then lasts for at least the window and the
// requests.
type probeLength struct {
	slices         int
	warmup, window time.Duration
	requests       int // of each client
}

// prepare makes a probe ready to be measured.
func (p *prober) prepare(one *probe, length probeLength) error {
	run, err := p.runOf(one, values{"network": one.network.String(), "fsync": one.fsync.String()})
	if err != nil {
		return err
	}
	plan, config, err := Plan(&run)
	if err != nil {
		return err
	}
	plan.ElectionTimeout, plan.Lease = timeouts(p.like)
	plan.NoSync = p.noSync
	config.Warmup, config.Duration = length.warmup, length.warmup+length.window*time.Duration(length.slices)
	config.Requests = length.slices * length.requests * one.clients
	one.slicedRun = slicedRun{plan: plan, config: config, slices: length.slices}
	return nil
}

// add prepares probes for the rounds.
func (p *prober) add(length probeLength, probes ...*probe) (err error) {
	for _, one := range probes {
		err = errors.Join(err, p.prepare(one, length))
		p.runs = append(p.runs, &one.slicedRun)
	}
	return err
}

// lengthOfProbes returns their length on a cluster where one update has the given latency. They have one slice before the
// rows, and one in each of their first rounds.
func (p *prober) lengthOfProbes(latency time.Duration) probeLength {
	const (
		usualWindow = 200 * time.Millisecond
		// The least window is this many latencies, which lengthens the probes of distant or slow machines.
		latencies     = 12
		warmupDivisor = 3
	)
	var longest time.Duration
	for i := range p.Runs {
		longest = max(longest, p.Runs[i].Duration, time.Duration(p.Runs[i].Requests)*latency)
	}
	// A quick trial does not need probes that are longer than its runs.
	window := max(min(longest/DefaultSlices, usualWindow), latencies*latency)
	return probeLength{slices: 1 + min(p.slices(), DefaultSlices), warmup: window / warmupDivisor, window: window, requests: 1}
}

// failure returns an error if a probe has failed a check.
func failure(probes []*slicedRun) error {
	for _, r := range probes {
		if r.measured.Verdict.Failed() {
			return fmt.Errorf("a probe has failed (%s): %s", r.measured.Verdict, r.measured.Why)
		}
	}
	return nil
}
