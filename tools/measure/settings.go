package main

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"interleave/internal/kernel/rng"
	"interleave/sim/spec"
	"interleave/txnproto"
)

// Limits of a measured run.
const (
	maxClients   = 256
	maxOps       = 1000
	maxTxnBytes  = 1 << 20
	maxDataBytes = 128 << 20
	maxDelay     = time.Second
)

// supported are the settings that real clients follow, beside a system's topology.
var supported = []string{
	"protocol", "param", "workload", "workload-param", "mix", "distribution", "theta", "keys", "ops", "read", "update", "rmw", "classes", "ycsb-file",
	"clients", "think", "retry", "backoff", "backoff-max", "backoff-factor", "jitter", "max-attempts", "fresh-keys", "placement", "network",
	"fault", "election-timeout", "rpc-timeout", "duration", "warmup", "seed", "starvation-after", "starvation-rule", "starvation-attempts",
}

// defaults replace those of simulate run, which assume that time is free.
var defaults = map[string]string{"network": "5ms", "clients": "8", "keys": "1000", "duration": "30s", "warmup": "3s"}

// expand completes the user's settings, and returns their runs. Network is the delay to inject.
func (s *system) expand(settings *spec.Spec) ([]spec.Run, error) {
	for _, f := range spec.Fields() {
		if settings.Texts(f.Name) == nil || f.About {
			continue
		}
		given := settings.Get(f.Name)
		if want, fixed := s.topology[f.Name]; fixed && given != want {
			return nil, fmt.Errorf("%s: %s cannot be measured on %s: want %s", f.Name, given, s.name, want)
		} else if !fixed && !slices.Contains(supported, f.Name) && !slices.Contains(s.alsoSupported, f.Name) {
			return nil, fmt.Errorf("%s: %s cannot be measured: leave it out, or give it to simulate run with the calibrated spec (--help lists the settings)", f.Name, given)
		}
	}
	implied := map[string]string{"protocol": s.protocols[0]}
	maps.Copy(implied, defaults)
	maps.Copy(implied, s.topology)
	for _, name := range slices.Sorted(maps.Keys(implied)) {
		if settings.Texts(name) == nil {
			if err := settings.Set(name, implied[name]); err != nil {
				return nil, err
			}
		}
	}
	if err := cmp.Or(s.oneOf(settings, "protocol", s.protocols...), s.oneOf(settings, "workload", "ycsb", "bank")); err != nil {
		return nil, err
	}
	if s.topology["replication"] == "none" && settings.Texts("fault") != nil && settings.Get("fault") != "none" {
		return nil, fmt.Errorf("fault: %s cannot be measured on %s, which has no replicas: want none, or etcd", settings.Get("fault"), s.name)
	}
	runs, err := settings.Expand()
	for i := 0; err == nil && i < len(runs); i++ {
		err = s.checkRun(&runs[i])
	}
	return runs, err
}

func (s *system) oneOf(settings *spec.Spec, name string, allowed ...string) error {
	for value := range strings.SplitSeq(settings.Get(name), ",") {
		if !slices.Contains(allowed, value) {
			return fmt.Errorf("%s: %s cannot be measured on %s: want %s", name, value, s.name, strings.Join(allowed, " or "))
		}
	}
	return nil
}

func (s *system) checkRun(run *spec.Run) error {
	if _, err := delayOf(run); err != nil {
		return err
	}
	switch {
	case run.Clients > maxClients:
		return fmt.Errorf("clients: %d cannot be measured: want at most %d", run.Clients, maxClients)
	case run.WorkloadParam["wait"] == "skip-locked":
		return errors.New("workload-param: wait=skip-locked cannot be measured: want block or nowait")
	case run.WorkloadParam["undo"] != "" && run.WorkloadParam["undo"] != "0":
		return fmt.Errorf("workload-param: undo=%s cannot be measured: want 0", run.WorkloadParam["undo"])
	}
	if err := checkWorkload(run); err != nil {
		return err
	}
	return s.check(run)
}

// delayOf returns the delay to inject for a run.
func delayOf(run *spec.Run) (time.Duration, error) {
	d, err := rng.ParseDist(run.Network)
	if err != nil || !d.Equal(rng.Constant(d.Mean())) || d.Mean() > maxDelay {
		return 0, networkError(run.Network)
	}
	return d.Mean(), nil
}

func networkError(value string) error {
	return fmt.Errorf("network: %s cannot be measured: want a constant one-way delay from 0s to %v, such as 5ms", value, maxDelay)
}

// checkWorkload looks at the size of the data, and at the operations of a sample of requests.
func checkWorkload(run *spec.Run) error {
	const sample, rowOverhead = 1000, 100
	w, err := workloadOf(run)
	if err != nil {
		return err
	}
	if most := uint64(maxDataBytes / (w.ValueBytes() + rowOverhead)); w.InitialKeys() > most {
		return fmt.Errorf("keys: %d rows of %d bytes cannot be measured: want at most %d", w.InitialKeys(), w.ValueBytes(), most)
	}
	generator := w.Generator(run.Seed, "client/0", 0)
	for range sample {
		program := generator.Next(nil)
		program.Start(1, false)
		ops := program.(txnproto.Declarer).Declare(nil)
		if most := min(maxOps, maxTxnBytes/w.ValueBytes()); len(ops) > most {
			return fmt.Errorf("ops: %d operations on rows of %d bytes cannot be measured: want at most %d", len(ops), w.ValueBytes(), most)
		}
		if i := slices.IndexFunc(ops, func(op txnproto.Op) bool { return !measurable(op.Kind) }); i >= 0 {
			return fmt.Errorf("workload: the operation %v cannot be measured: want only read, update and rmw", ops[i].Kind)
		}
	}
	return nil
}

// probeRun returns a calibration's run: some operations of one kind, under the protocol and on rows of
// the size of another run.
func (s *system) probeRun(like *spec.Run, operation string, ops int) (*spec.Run, error) {
	w, err := like.Traffic().NewWorkload()
	if err != nil {
		return nil, err
	}
	settings := spec.New()
	err = errors.Join(
		settings.Set("protocol", like.Protocol), settings.Set("clients", "1"), settings.Set("distribution", "uniform"),
		settings.Set("keys", "100"), settings.Set("ops", strconv.Itoa(ops)), settings.Set(operation, "1"),
		settings.Set("workload-param", fmt.Sprint("value-bytes=", min(w.ValueBytes(), maxTxnBytes/longOps))),
	)
	if wait := like.WorkloadParam["wait"]; wait != "" {
		err = errors.Join(err, settings.Set("workload-param", "wait="+wait))
	}
	for _, name := range slices.Sorted(maps.Keys(like.Param)) {
		err = errors.Join(err, settings.Set("param", name+"="+like.Param[name]))
	}
	if err != nil {
		return nil, err
	}
	runs, err := s.expand(settings)
	if err != nil {
		return nil, err
	}
	return &runs[0], nil
}
