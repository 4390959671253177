package measure

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"time"

	"interleave/internal/analysis/stats"
	"interleave/reports/result"
	"interleave/sim/spec"
)

// A probe is a short run of 2pl without contention, whose transactions only read or only update.
type probe struct {
	operation    string // read or update
	ops, clients int
	// delays are added on the real cluster.
	network, fsync time.Duration

	measured *result.Result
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
}) (err error) {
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
}

func newProber(s *Study) *prober {
	like := new(slices.MaxFunc(s.Runs, func(a, b spec.Run) int { return a.Machines - b.Machines }))
	var rowBytes []int64
	for i := range s.Runs {
		workload, _ := s.Runs[i].NewWorkload() // Expand has validated it.
		rowBytes = append(rowBytes, int64(max(workload.ValueBytes(), 1)))
	}
	return &prober{Study: s, like: like, common: values{
		"protocol": "2pl", "distribution": "uniform", "keys": "1000000",
		"workload-param": fmt.Sprint("value-bytes=", stats.Median(rowBytes)),
		"nodes":          strconv.Itoa(like.Machines), "replicas": strconv.Itoa(like.Replicas),
		"shards": strconv.Itoa(min(like.Shards, like.Machines)), // More would only take longer to start.
	}}
}

// runOf returns a probe with further settings.
func (p *prober) runOf(of *probe, settings values) (spec.Run, error) {
	s, own := spec.New(), values{of.operation: "1", "ops": strconv.Itoa(of.ops), "clients": strconv.Itoa(of.clients)}
	if err := p.common.with(own).with(settings).setIn(s); err != nil {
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

// measure runs probes in alternating slices.
func (p *prober) measure(length probeLength, probes ...*probe) error {
	var runs []*slicedRun
	for _, one := range probes {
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
		done := func(r *result.Result) error {
			if r.Verdict.Failed() {
				return fmt.Errorf("a probe has failed: %s", cmp.Or(r.Why, string(r.Verdict)))
			}
			one.measured = r
			return nil
		}
		runs = append(runs, &slicedRun{name: one.operation + "s", plan: plan, config: config, slices: length.slices, done: done})
	}
	return p.interleave("probing", runs)
}
