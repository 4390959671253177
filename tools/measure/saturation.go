package main

import (
	"context"
	"encoding/csv"
	"fmt"
	"io"
	"maps"
	"math/rand/v2"
	"os"
	"slices"
	"strconv"
	"time"

	"interleave/experiments/realcluster/machine"
	"interleave/reports"
	"interleave/sim"
)

// saturated returns the system as --saturate deploys it: one shard, whose leader has one CPU, and no delays.
func (s *system) saturated() *system {
	t := *s
	t.topology = maps.Clone(s.topology)
	maps.Copy(t.topology, map[string]string{"shards": "1", "cpus": "1", "network": "0s", "fsync": "0s", "fault": "none"})
	if s == &postgresSystem {
		t.topology["machines"], t.alsoSupported = "1", []string{"pipeline", "write-path"}
	}
	return &t
}

const (
	// A run is repeated if other processes take more than maxDisturbance of the server's CPU, for at most
	// maxSaturationTries runs in all.
	maxDisturbance     = 0.03
	maxSaturationTries = 3
)

// cpuShares describes the two CPUs during a measurement window. Each field is a fraction of one CPU.
type cpuShares struct {
	server  float64 // the server's use of its CPU
	others  float64 // all other use of that CPU
	clients float64 // all use of the second CPU
}

// saturate measures the runs with the server on one CPU, and the clients and followers on another. It writes a table
// for simulate calibrate, once all runs have passed their checks.
func (s *study) saturate(ctx context.Context, out io.Writer) error {
	cpus := machine.UsableCPUs()
	if len(cpus) < 2 {
		return fmt.Errorf("saturate: only CPU %d is available: want two CPUs", cpus[0])
	}
	if err := s.countShortRoundTrips(ctx); err != nil {
		return err
	}
	if err := pin(os.Getpid(), cpus[1]); err != nil {
		return err
	}
	defer func() { _ = pin(os.Getpid(), cpus...) }() // the measurements do not depend on it
	rows := make([][]string, len(s.pairs))
	// The order is shuffled, so that a drift in the machine's speed does not look like the effect of a setting.
	for done, i := range rand.Perm(len(s.pairs)) {
		p := s.pairs[i]
		fmt.Fprintf(s.progress, "measuring %d of %d, for %v\n", done+1, len(s.pairs), p.given.Duration)
		var shares cpuShares
		for try := 0; try == 0 || try < maxSaturationTries && shares.others > maxDisturbance; try++ {
			var err error
			if shares, err = s.measurePinned(ctx, p, cpus[0], cpus[1]); err != nil {
				return fmt.Errorf("%s: %w", p.given.Command(), err)
			}
		}
		share := func(x float64) string { return strconv.FormatFloat(x, 'f', 3, 64) }
		rows[i] = []string{
			s.server, share(shares.server), share(shares.others), share(shares.clients),
			strconv.FormatFloat(p.measured.Throughput, 'f', 1, 64), p.given.Command(),
		}
	}
	header := []string{"server", "server_cpu", "others_cpu", "clients_cpu", "throughput", "command"}
	return csv.NewWriter(out).WriteAll(slices.Insert(rows, 0, header))
}

// countShortRoundTrips is countRoundTrips on transactions of at most shortOps operations. Longer ones only have more
// of the same round trips, and their count is slow and noisy.
func (s *study) countShortRoundTrips(ctx context.Context) error {
	short := &study{system: s.system, progress: s.progress}
	for _, p := range s.pairs {
		run := p.given.Clone()
		if ops, _ := strconv.Atoi(run.Get("ops")); ops > shortOps {
			_ = run.Set("ops", strconv.Itoa(shortOps)) // a valid value
		}
		short.pairs = append(short.pairs, &pair{given: run})
	}
	return short.countRoundTrips(ctx)
}

// measurePinned sets p.measured from a run on a new cluster without proxies.
func (s *study) measurePinned(ctx context.Context, p *pair, serverCPU, clientCPU int) (cpuShares, error) {
	limits, err := checkedLimits(ctx, p)
	if err != nil {
		return cpuShares{}, err
	}
	direct := newNetwork()
	direct.bypassed = true
	d, err := deployOn(ctx, direct, s.system, &p.given)
	if err != nil {
		return cpuShares{}, err
	}
	defer d.close()
	pid := d.firstLeader().cmd.Process.Pid
	if err := pin(pid, serverCPU); err != nil {
		return cpuShares{}, err
	}
	shares := make(chan cpuShares, 1)
	go func() {
		pause(ctx, p.given.Warmup)
		began, used := time.Now(), cpuTimeOf(pid)
		first, second := machine.StartMeterOf(serverCPU), machine.StartMeterOf(clientCPU)
		pause(ctx, p.given.Duration-p.given.Warmup)
		server := float64(cpuTimeOf(pid)-used) / float64(time.Since(began))
		shares <- cpuShares{server: server, others: max(first.Utilization()-server, 0), clients: second.Utilization()}
	}()
	if p.measured, err = measure(ctx, d, 0, limits); err != nil {
		return cpuShares{}, err
	}
	if p.measured.Verdict.Failed() {
		return cpuShares{}, fmt.Errorf("%s: %s", p.measured.Verdict, p.measured.Why)
	}
	return <-shares, nil
}

// checkedLimits simulates a few requests. The result has the starvation thresholds and the isolation level that
// measure checks.
func checkedLimits(ctx context.Context, p *pair) (*reports.Result, error) {
	run := p.given.Clone()
	run.PerClient, run.Requests, run.Duration, run.Warmup = 1, run.Clients, 0, 0
	return sim.Run(ctx, run, sim.Options{})
}
