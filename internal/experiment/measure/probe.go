package measure

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"time"

	"interleave/internal/analysis/calreport"
	"interleave/internal/base/units"
	"interleave/internal/experiment/calibrate"
	"interleave/reports/result"
	"interleave/sim/rng"
	"interleave/sim/spec"
)

// A probe is one client of 2pl on one shard, whose transactions have one operation. A read takes a round trip, and gives
// the time of a message. A write adds a round of consensus, and gives the time of a log write. The CPU costs are not
// fitted, because one client cannot tell them from latency.
//
// A probe's delays are constant, at the means of the run's distributions, so that a few requests give a precise median.

const (
	// A probe lasts for at least this time, and this number of requests.
	probeTime     = time.Second
	probeRequests = 15
	modelRequests = 200
	// overheadGuess is where the search for the machine's own time begins.
	overheadGuess = 100 * time.Microsecond
)

// fittedCost is the whole time of a message or of a log write, under one added delay.
type fittedCost struct {
	Time  rng.Dist
	Probe *result.Measurement
}

// probeTimes are the settings in which a probe and its simulation differ.
type probeTimes struct{ network, fsync time.Duration }

// Probe measures the machines.
func (s *Study) Probe() (*Fit, error) {
	s.fit = &Fit{}
	return s.fit, s.fitCosts()
}

// fitCosts probes each distinct delay.
func (s *Study) fitCosts() error {
	s.fit.Network, s.fit.Fsync = map[string]fittedCost{}, map[string]fittedCost{}
	for i := range s.Runs {
		run := &s.Runs[i]
		delay, err := networkDelay(run)
		if err != nil {
			return err
		}
		if _, known := s.fit.Network[run.Network]; !known {
			cost, err := s.fitDelay(run, "network", delay, probeTimes{network: delay.Mean()}, probeTimes{})
			if err != nil {
				return err
			}
			s.fit.Network[run.Network] = cost
		}
		if _, known := s.fit.Fsync[run.Fsync.String()]; !known {
			added := probeTimes{delay.Mean(), run.Fsync.Mean()}
			cost, err := s.fitDelay(run, "fsync", run.Fsync, added, probeTimes{network: s.fit.Network[run.Network].Time.Mean()})
			if err != nil {
				return err
			}
			s.fit.Fsync[run.Fsync.String()] = cost
		}
	}
	return nil
}

func setList(s *spec.Spec, name string, values []string) error {
	err := s.Set(name, values[0])
	for i := 1; i < len(values) && err == nil; i++ {
		if slices.Contains(values[:i], values[i]) {
			return fmt.Errorf("%s: two delays both take %s on these machines: want delays that differ more", name, values[i])
		}
		err = s.Add(name, values[i])
	}
	return err
}

// fit measures the probe of a setting under the added delays. It then scales the setting's delay until the simulated
// probe, with the times that are already known, has the same median latency.
func (s *Study) fitDelay(like *spec.Run, setting string, delay rng.Dist, added, known probeTimes) (fittedCost, error) {
	s.Progress("probing", setting+" "+delay.String()+" with one client")
	measured, err := s.measureProbe(like, setting, added)
	if err != nil {
		return fittedCost{}, err
	}
	model, err := probeSpec(like, setting, known)
	if err != nil {
		return fittedCost{}, err
	}
	start := delay.Mean() + overheadGuess
	cost, err := calibrate.FitProbe(s.Simulate, model, setting, rng.Constant(start), result.KnownMetrics().MustParse("p50"), float64(measured.Latency.P50NS))
	if err != nil {
		return fittedCost{}, err
	}
	if cost.Status == calreport.AtBound || cost.Status == calreport.NotConverged {
		s.Note(fmt.Sprintf("no value of --%s matches its probe, which took %s; the predictions use the closest", setting, units.Time(measured.Latency.P50NS)))
	}
	if measured.Measured.CPUUtilization >= busyCPUs && !delay.IsZero() {
		s.Note("the CPUs were busy during the probe of --" + setting + ", which may distort all predictions")
	}
	if delay.Mean() == 0 {
		delay = rng.Constant(start)
	}
	return fittedCost{delay.Scaled(cost.Factor * float64(start) / float64(delay.Mean())), measured.Measured}, nil
}

func (s *Study) measureProbe(like *spec.Run, setting string, added probeTimes) (*result.Result, error) {
	probe, err := probeSpec(like, setting, added)
	if err != nil {
		return nil, err
	}
	runs, err := probe.Expand()
	if err != nil {
		return nil, err
	}
	plan, config, err := Plan(&runs[0])
	if err != nil {
		return nil, err
	}
	plan.ElectionTimeout, plan.Lease = timeouts(like)
	config.Dir = s.Dir
	config.Duration, config.Requests = probeTime, probeRequests
	r, err := s.Cluster.Run(plan, config)
	if err == nil && r.Verdict != result.VerdictOK {
		err = fmt.Errorf("the probe of --%s has failed: %s", setting, r.Why)
	}
	return r, err
}

// probeSpec returns the probe of a setting, with the replicas and the row size of a run.
func probeSpec(like *spec.Run, setting string, times probeTimes) (*spec.Spec, error) {
	workload, err := like.NewWorkload()
	if err != nil {
		return nil, err
	}
	operation := "update"
	if setting == "network" {
		operation = "read"
	}
	probe := spec.New()
	for _, pair := range [][2]string{
		{"protocol", "2pl"},
		{"distribution", "uniform"},
		{"ops", "1"},
		{operation, "1"},
		{"workload-param", "value-bytes=" + strconv.Itoa(max(workload.ValueBytes(), 1))},
		{"clients", "1"},
		{"shards", "1"},
		{"replicas", like.Get("replicas")},
		{"nodes", like.Get("replicas")},
		{"network", times.network.String()},
		{"fsync", times.fsync.String()},
		{"replication", "quorum"},
		{"warmup", "0s"},
		{"requests", strconv.Itoa(modelRequests)},
	} {
		err = errors.Join(err, probe.Set(pair[0], pair[1]))
	}
	// The fitted time is what the user's own costs leave of the probe's latency.
	for _, name := range modelCosts {
		if value := like.Get(name); value != "" && like.Changes(name) {
			err = errors.Join(err, probe.Set(name, value))
		}
	}
	return probe, err
}
