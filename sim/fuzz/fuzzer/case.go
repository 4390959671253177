package fuzzer

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"interleave/internal/base/registry"
	"interleave/internal/base/units"
	"interleave/internal/kernel/event"
	"interleave/internal/kernel/fault"
	"interleave/internal/kernel/rng"
	"interleave/sim/spec"
	"interleave/txnproto/history"
)

// setting is one flag of a case.
type setting struct {
	name, value string
	// required settings keep a case small or in proportion to its timeouts, so they cannot
	// return to their defaults.
	required bool
}

// Case is one run to try. Its methods return changed copies.
type Case struct {
	settings []setting
	plan     fault.Plan
	seed     rng.Seed
	patience int  // recovery periods from the last healing to the end of the run
	ordinary bool // see Size
	large    bool // see Space.Large

	phases []string      // the settings of each
	length time.Duration // the duration, unless it follows from the faults
}

// timeoutGroup holds the settings that are refused in a run without faults.
const timeoutGroup = "Faults"

var fields = spec.Fields()

func fieldNamed(name string) (spec.Field, bool) {
	i := slices.IndexFunc(fields, func(f spec.Field) bool { return f.Name == name })
	if i < 0 {
		return spec.Field{}, false
	}
	return fields[i], true
}

// Run returns the case as the command line would build it. It fails if the settings are refused,
// or if a correct protocol could fail the run's checks.
func (c Case) Run() (spec.Run, error) {
	var length []setting
	if _, counted := c.get("requests"); !counted {
		length = []setting{{name: "duration", value: "1h"}} // beyond all faults; replaced once the timeouts are known
	}
	r, err := c.expand(length...)
	if err != nil {
		return r, err
	}
	timeouts := r.Faults().Timeouts()
	if length != nil {
		r.Duration = cmp.Or(c.length, c.duration(timeouts))
	}
	if c.phases != nil {
		if r, err = c.expand(c.phasesOver(r.Duration)); err != nil {
			return r, err
		}
	}
	jumps := slices.DeleteFunc(slices.Clone(c.plan), func(f fault.Fault) bool { return f.Kind != fault.ClockJump })
	if jumps.Lag() >= timeouts.ClockMargin() {
		return r, fmt.Errorf("the clock jumps %v make leases unsafe", jumps)
	}
	if bound, ok := r.Design().ClockBound(); ok && r.ClockSkew+jumps.Lag() > bound {
		return r, fmt.Errorf("clocks can be off by %s, but %s assumes at most %s", units.Duration(r.ClockSkew+jumps.Lag()), r.Protocol, units.Duration(bound))
	}
	if c.plan.HasFailures() && r.Bandwidth > 0 && event.TransferTime(largestReply(&r), r.Bandwidth) > timeouts.RPC {
		return r, fmt.Errorf("at %d bytes/s, the reply to a scan can outlast the RPC timeout", r.Bandwidth)
	}
	return r, checkSound(&r)
}

// expand returns the run that has the settings of c, and those that determine its length.
func (c Case) expand(length ...setting) (spec.Run, error) {
	s := spec.New()
	all := slices.Concat([]setting{{name: "warmup", value: "0s"}, {name: "seed", value: fmt.Sprint(uint64(c.seed))}}, c.settings, length)
	if _, ok := c.get("replication"); !ok { // naming it keeps SQL workloads off their single-server defaults
		all = append(all, setting{name: "replication", value: "raft"})
	}
	if len(c.plan) > 0 {
		all = append(all, setting{name: "fault", value: c.plan.String()})
	}
	for _, x := range all {
		if f, _ := fieldNamed(x.name); f.Group == timeoutGroup && x.name != "fault" && !c.plan.HasFailures() {
			continue
		}
		if err := s.Set(x.name, x.value); err != nil {
			return spec.Run{}, err
		}
	}
	runs, err := s.Expand()
	if err != nil {
		return spec.Run{}, err
	}
	return runs[0], nil // the default of distribution makes two
}

// largestReply is the size of the reply to YCSB's longest scan, by default.
func largestReply(r *spec.Run) int64 {
	const rows = 100
	if r.Workload != "ycsb" {
		return 0
	}
	w, err := r.Traffic().NewWorkload()
	if err != nil {
		return 0 // Expand has reported it
	}
	return rows * int64(w.ValueBytes())
}

// duration leaves time to recover after the last fault. Without faults, it keeps the case's scale.
func (c Case) duration(timeouts spec.Timeouts) time.Duration {
	recovery := timeouts.Recovery()
	if c.ordinary {
		recovery /= 2 // this saves requests; the progress check extends a run that has not recovered by its end
	}
	if election, ok := c.get("election-timeout"); ok && !c.plan.HasFailures() {
		d, _ := time.ParseDuration(election) // it was valid with faults
		recovery = horizons[len(horizons)-1] * d
	}
	return (c.plan.End() + c.plan.Lag() + time.Duration(c.patience)*recovery).Round(time.Millisecond)
}

// weakestLevel is the isolation that a workload's invariant needs, if less than serializable.
var weakestLevel = map[string]history.Level{
	"ycsb": history.NoLevel, "sql": history.NoLevel,
	"bank": history.Snapshot, "queue": history.Snapshot,
}

// checkSound refuses a run whose workload has an invariant that the protocol, with the run's
// parameters, does not promise to preserve. Without any isolation, a broken invariant is no failure.
func checkSound(r *spec.Run) error {
	p, err := spec.ProtocolNamed(r.Protocol)
	if err != nil {
		return err
	}
	params, err := r.Design().Params()
	if err != nil {
		return err
	}
	promised, err := history.ParseLevel(p.Promised(params))
	if err != nil {
		return err
	}
	needed, ok := weakestLevel[r.Workload]
	if !ok || registry.Replaced(registry.Workload, r.Workload) {
		needed = history.Serializable
	}
	if promised < needed && promised != history.NoLevel {
		return fmt.Errorf("workload %s needs %v, but %s guarantees only %v", r.Workload, needed, r.Protocol, promised)
	}
	return nil
}

func (c Case) get(name string) (value string, ok bool) {
	for _, s := range c.settings {
		if s.name == name {
			return s.value, true
		}
	}
	return "", false
}

// key identifies a setting within a case. Parameters share their flag.
func (s setting) key() string {
	if f, _ := fieldNamed(s.name); f.Kind == spec.KindMap {
		param, _, _ := strings.Cut(s.value, "=")
		return s.name + "." + param
	}
	return s.name
}

// with adds or replaces a setting.
func (c Case) with(s setting) Case {
	c.settings = append(c.without(s.key()).settings, s)
	return c
}

func (c Case) without(key string) Case {
	c.settings = slices.DeleteFunc(slices.Clone(c.settings), func(s setting) bool { return s.key() == key })
	return c
}

func (c Case) withFault(i int, f fault.Fault) Case {
	c.plan = slices.Clone(c.plan)
	c.plan[i] = f
	return c
}

func (c Case) withoutFault(i int) Case {
	c.plan = slices.Delete(slices.Clone(c.plan), i, i+1)
	return c
}

// brief writes d with two significant digits.
func brief(d time.Duration) string {
	step := time.Duration(1)
	for d/step >= 100 {
		step *= 10
	}
	return units.Duration(d.Round(step))
}
