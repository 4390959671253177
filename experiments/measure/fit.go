package measure

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"time"

	"interleave/internal/base/units"
	"interleave/internal/kernel/rng"
	"interleave/reports/result"
	"interleave/sim/spec"
)

// Fit is what the probes have found. An --out directory stores it, so that a resumed measurement has the same predictions.
type Fit struct {
	// Machines has the settings that describe the cluster without added delays.
	Machines values `json:"machines"`
	// Network and Fsync have an entry for each added delay other than 0, by the value of its setting.
	Network map[string]delayed `json:"network"`
	Fsync   map[string]delayed `json:"fsync"`
	// Probes has the measurements to which Machines was fitted.
	Probes []probeRecord `json:"probes"`
	// Provisional says that the probes had only their first slice. Such a fit is kept if its group was interrupted.
	Provisional bool `json:"provisional"`

	Dir      string  `json:"data_dir"`
	NoSync   bool    `json:"no_sync"`   // the disk is too slow for the default delay, so the logs are not synced
	OtherCPU float64 `json:"other_cpu"` // the share of the CPUs that other programs took during the probes
	// QuotaCPUs is the number of CPUs of all machines if Machines has rounded it, and otherwise 0.
	QuotaCPUs float64 `json:"quota_cpus,omitempty"`
}

type probeRecord struct {
	Updates    float64 `json:"updates"`
	Ops        int     `json:"ops"`
	Clients    int     `json:"clients"`
	Throughput float64 `json:"throughput"`
}

// delayed is the whole time of a message or of a log write under one added delay, with the conditions of its probe.
type delayed struct {
	Time            rng.Dist `json:"time"`
	TimerLatenessNS int64    `json:"timer_lateness_ns"`
	LogWriteNS      int64    `json:"log_write_ns"`
}

// Probe measures the first slice of the probes, and returns a provisional fit, which Measure completes.
func (s *Study) Probe() (*Fit, error) {
	p := newProber(s)
	latency, err := p.tryDisk()
	if err != nil {
		return nil, err
	}
	length := p.lengthOfProbes(latency)
	p.machines = newMachineProbes(s.Runs, length.window, latency)
	ofMachines := length
	if !slices.ContainsFunc(s.Runs, func(r spec.Run) bool { return r.Fsync.Mean() < latency }) {
		ofMachines.slices = 1 // The delays dominate, so rough costs will do.
	}
	if err := errors.Join(p.add(ofMachines, p.machines.all()...), p.addDelays(length)); err != nil {
		return nil, err
	}
	if err := s.probeRound(p.runs); err != nil {
		return nil, err
	}
	s.prober = p
	return p.fit(func(string) {}) // The final fit may have no such fault.
}

// fit fits the machines, and then each added delay, to the slices so far.
func (p *prober) fit(warn func(string)) (*Fit, error) {
	if err := failure(p.runs); err != nil {
		return nil, err
	}
	f := &Fit{Network: map[string]delayed{}, Fsync: map[string]delayed{}, Dir: p.Dir, NoSync: p.noSync}
	f.Provisional = slices.ContainsFunc(p.runs, func(r *slicedRun) bool { return !r.finished() })
	err := p.fitMachines(f, warn)
	for i := 0; i < len(p.Runs) && err == nil; i++ {
		err = p.fitDelays(f, &p.Runs[i], warn)
	}
	return f, err
}

// slowDiskDivisor gives the part of the added delay above which a real log write is slow. The nodes of one machine then
// queue for its disk, whereas each simulated node has its own.
const slowDiskDivisor = 4

// tryDisk returns the latency of one update. It turns the real syncs off if they would hide the default delay, unless the
// user has chosen the disk.
func (p *prober) tryDisk() (latency time.Duration, _ error) {
	const requests = 10
	update := &probe{updates: 1, ops: 1, clients: 1}
	if err := p.prepare(update, probeLength{slices: 1, requests: requests}); err != nil {
		return 0, err
	}
	runs := []*slicedRun{&update.slicedRun}
	if err := p.probeRound(runs); err != nil {
		return 0, err
	}
	if err := failure(runs); err != nil {
		return 0, err
	}
	latency = max(time.Duration(update.measured.Latency.P50NS), time.Microsecond) // The clock may be coarse.
	// The mean includes the first writes, which grow the file. An update waits for two writes in turn, unless it is not
	// replicated.
	write := min(time.Duration(update.measured.Measured.LogWriteNS), latency/time.Duration(min(p.like.Replicas, 2)))
	otherDelay := slices.ContainsFunc(p.Runs, func(r spec.Run) bool { return r.Fsync.String() != DefaultFsync })
	if p.noSync || otherDelay || write <= p.like.Fsync.Mean()/slowDiskDivisor {
		return latency, nil
	}
	slow := "a log write takes " + units.Time(int64(write)) + " on this disk, which is too slow for the default --fsync"
	if p.Dir != "" {
		p.Note(slow + "; use a longer one, or no --data-dir")
		return latency, nil
	}
	p.Note(slow + ", so the logs are not synced; --fsync 0 measures the disk itself")
	p.noSync = true
	return p.tryDisk()
}

// addDelays adds a probe for each delay. A read takes a round trip, and gives the time of a message. An update adds a round
// of consensus, and gives the time of a log write.
func (p *prober) addDelays(length probeLength) (err error) {
	const requests = 20
	length.requests = requests / length.slices
	for i := range p.Runs {
		run := &p.Runs[i]
		network, _ := networkDelay(run) // Expand has validated it.
		if p.network[run.Network] == nil && network.Mean() > 0 {
			p.network[run.Network] = &probe{ops: 1, clients: 1, network: network.Mean()}
			err = errors.Join(err, p.add(length, p.network[run.Network]))
		}
		if fsync := run.Fsync.String(); p.fsync[fsync] == nil && run.Fsync.Mean() > 0 {
			p.fsync[fsync] = &probe{updates: 1, ops: 1, clients: 1, network: network.Mean(), fsync: run.Fsync.Mean()}
			err = errors.Join(err, p.add(length, p.fsync[fsync]))
		}
	}
	return err
}

// fitDelays fits those delays of a run that no earlier run has.
func (p *prober) fitDelays(f *Fit, run *spec.Run, warn func(string)) (err error) {
	network, _ := networkDelay(run)
	if _, known := f.Network[run.Network]; !known && network.Mean() > 0 {
		if f.Network[run.Network], err = p.fitDelay(p.network[run.Network], "network", network, f.Machines, warn); err != nil {
			return err
		}
	}
	fsync := run.Fsync.String()
	if _, known := f.Fsync[fsync]; known || run.Fsync.Mean() == 0 {
		return nil
	}
	settings := f.Machines.with(p.unlessChosen(delayedWrite))
	if message, isDelayed := f.Network[run.Network]; isDelayed {
		settings = settings.with(values{"network": message.Time.Mean().String()})
	}
	f.Fsync[fsync], err = p.fitDelay(p.fsync[fsync], "fsync", run.Fsync, settings, warn)
	return err
}

// delayedWrite describes a log write with an added delay. The node then imitates a disk with one long sync, which includes
// the whole real write.
var delayedWrite = values{"log-syncs": "1", "cpu-log": "0s"} // value: the one sync is all of the write

// fitDelay scales a delay until the simulated probe has the measured median latency. On both sides the delay is constant, at
// the mean of its distribution, so that a few requests give a precise median.
func (p *prober) fitDelay(of *probe, setting string, delay rng.Dist, known values, warn func(string)) (delayed, error) {
	const overheadGuess, tolerance = 100 * time.Microsecond, 1.1
	solved, err := p.solve(problem{
		probes: []*probe{of}, metric: func(r *result.Result) float64 { return float64(r.Latency.P50NS) },
		known: known, unknowns: []unknown{{setting, rng.Constant(delay.Mean() + overheadGuess)}},
	})
	if err != nil {
		return delayed{}, err
	}
	if solved.misfit > tolerance {
		warn(fmt.Sprintf("no value of --%s matches its probe, which took %s; the predictions use the closest", setting, units.Time(of.measured.Latency.P50NS)))
	}
	m := of.measured.Measured
	return delayed{delay.Scaled(float64(solved.times[0].Mean()) / float64(delay.Mean())), m.TimerLatenessNS, m.LogWriteNS}, nil
}

// CheckFit returns an error if a stored fit does not suit the cluster or the runs.
func (s *Study) CheckFit(f *Fit) error {
	cpus := sharing(s.Cluster.CPUPools())
	for _, name := range cpus.names() {
		if f.Machines[name] != cpus[name] {
			return fmt.Errorf("its machines had --%s %s, but these have %s", name, f.Machines[name], cpus[name])
		}
	}
	actual, whole := countCPUs(s.Cluster.CPUPools())
	if fitted := cmp.Or(f.QuotaCPUs, whole); fitted != actual {
		return fmt.Errorf("its quotas allowed %.4g CPUs, but these allow %.4g", fitted, actual)
	}
	if f.Dir != s.Dir {
		return fmt.Errorf("it was measured with --data-dir %q, and not %q", f.Dir, s.Dir)
	}
	for i := range s.Runs {
		run := &s.Runs[i]
		network, _ := networkDelay(run) // Expand has validated it.
		_, hasNetwork := f.Network[run.Network]
		_, hasFsync := f.Fsync[run.Fsync.String()]
		needsFsync := run.Fsync.Mean() > 0 || f.NoSync
		if network.Mean() > 0 && !hasNetwork || needsFsync && !hasFsync {
			return fmt.Errorf("its probes did not include --network %s --fsync %v", run.Network, run.Fsync)
		}
	}
	return nil
}
