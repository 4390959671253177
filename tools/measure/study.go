package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"slices"
	"strings"
	"sync"
	"time"

	"interleave/experiments/realcluster/machine"
	"interleave/internal/base/units"
	"interleave/reports"
	"interleave/reports/result"
	"interleave/sim"
	"interleave/sim/spec"
)

// study runs one spec twice: in the simulator, and on real servers.
type study struct {
	system   *system
	server   string     // name and version
	settings *spec.Spec // as given, and calibrated from then on
	jobs     int        // clusters at a time
	progress io.Writer

	costs costs
	pairs []*pair
}

// pair is one run of the spec.
type pair struct {
	given               spec.Run
	delay               time.Duration
	roundTrips          float64
	predicted, measured *reports.Result
}

func newStudy(s *system, settings *spec.Spec, jobs int, progress io.Writer) (*study, error) {
	runs, err := s.expand(settings)
	if err != nil {
		return nil, err
	}
	server, err := s.installed()
	if err != nil {
		return nil, fmt.Errorf("%s is not installed: %w", s.name, err)
	}
	if info, err := os.Stat(os.TempDir()); err != nil || !info.IsDir() {
		return nil, fmt.Errorf("TMPDIR: %s is not a directory: want one for the servers' data", os.TempDir())
	}
	st := &study{system: s, server: server, settings: settings, jobs: jobs, progress: progress}
	for _, run := range runs {
		delay, _ := delayOf(&run) // checked by expand
		st.pairs = append(st.pairs, &pair{given: run, delay: delay})
	}
	return st, nil
}

// run fixes every prediction before it measures a contended run.
func (s *study) run(ctx context.Context) error {
	for _, step := range []func(context.Context) error{s.calibrate, s.countRoundTrips, s.predict, s.measure} {
		if err := step(ctx); err != nil {
			return err
		}
	}
	return nil
}

func (s *study) hasResults() bool { return s.pairs[0].measured != nil }

func (s *study) calibrationDelay() time.Duration {
	return min(slices.MinFunc(s.pairs, func(a, b *pair) int { return cmp.Compare(a.delay, b.delay) }).delay, maxCalibrationDelay)
}

// calibrate puts the fitted costs into the settings.
func (s *study) calibrate(ctx context.Context) (err error) {
	delay := s.calibrationDelay()
	fmt.Fprintf(s.progress, "calibrating with one client, at delays of %v and %v\n", delay, delay+delayStep)
	if s.costs, err = calibrate(ctx, s.system, &s.pairs[0].given, delay); err != nil {
		return err
	}
	var networks []string
	for _, p := range s.pairs {
		if network := s.costs.settings(p.delay)["network"]; !slices.Contains(networks, network) {
			networks = append(networks, network)
		}
	}
	fitted := s.costs.settings(delay)
	fitted["network"] = strings.Join(networks, ",")
	for _, name := range slices.Sorted(maps.Keys(fitted)) {
		err = errors.Join(err, s.settings.Set(name, fitted[name]))
	}
	return err
}

// countRoundTrips checks each distinct protocol and kind of request. The skew does not change what a
// request of a given shape costs.
func (s *study) countRoundTrips(ctx context.Context) error {
	fmt.Fprintln(s.progress, "counting round trips")
	counted := map[string]float64{}
	for _, p := range s.pairs {
		run := uncontended(&p.given)
		shape := maps.Clone(run.WorkloadParam)
		delete(shape, "distribution")
		delete(shape, "theta")
		key := fmt.Sprint(run.Protocol, run.Param, run.Workload, shape, run.Placement, run.Pipeline, run.WritePath)
		if _, known := counted[key]; !known {
			if err := withProbe(ctx, s.system, run, func(probe probe) (err error) {
				counted[key], err = probe.checkRoundTrips(0)
				return err
			}); err != nil {
				return err
			}
		}
		p.roundTrips = counted[key]
	}
	return nil
}

func (s *study) predict(ctx context.Context) error {
	runs, err := s.settings.Expand()
	if err != nil {
		return err
	}
	if len(runs) != len(s.pairs) {
		return errors.New("network: delays differ by less than 1µs: want distinct delays")
	}
	fmt.Fprintf(s.progress, "simulating %s\n", units.Plural(len(runs), "run"))
	for i, p := range s.pairs {
		if p.predicted, err = sim.Run(ctx, runs[i], sim.Options{}); err != nil {
			return err
		}
	}
	return nil
}

// measure gives each run a new cluster. Concurrent ones start together, so that no setup disturbs a run.
func (s *study) measure(ctx context.Context) error {
	done := 0
	for wave := range slices.Chunk(s.pairs, s.jobs) {
		done += len(wave)
		fmt.Fprintf(s.progress, "measuring %d of %d, for %v\n", done, len(s.pairs), wave[0].given.Duration)
		if err := s.measureTogether(ctx, wave); err != nil {
			return err
		}
	}
	return nil
}

func (s *study) measureTogether(ctx context.Context, wave []*pair) error {
	var deployments []*deployment
	for _, p := range wave {
		d, err := deploy(ctx, s.system, &p.given)
		if err != nil {
			return err
		}
		defer d.close()
		deployments = append(deployments, d)
	}
	flushDisks(deployments[0].dir)
	ctx, fail := context.WithCancelCause(ctx)
	defer fail(nil)
	var running sync.WaitGroup
	cpu, results := machine.StartCPUMeter(), make([]*reports.Result, len(wave))
	for i, p := range wave {
		running.Go(func() {
			var err error
			if results[i], err = measure(ctx, deployments[i], p.delay, p.predicted); err != nil {
				fail(fmt.Errorf("%s: %w", s.command(p), err))
			}
		})
	}
	if running.Wait(); ctx.Err() != nil {
		return context.Cause(ctx)
	}
	utilization := cpu.Utilization()
	for i, p := range wave {
		r := results[i]
		r.Spec, r.FixedSettings, r.Command, r.Version = p.predicted.Spec, p.predicted.FixedSettings, s.command(p), sim.Version
		r.Record = p.predicted.Record
		r.Measured = &result.Measurement{System: s.server, DelayNS: int64(p.delay), CPUUtilization: utilization}
		p.measured = r
	}
	return nil
}

// command returns the command line that repeats a measurement.
func (s *study) command(p *pair) string {
	return p.given.CommandStating("scripts/measure "+s.system.name, slices.Sorted(maps.Keys(defaults))...)
}
