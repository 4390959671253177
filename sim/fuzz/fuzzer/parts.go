package fuzzer

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"interleave/internal/base/parts"
	"interleave/internal/base/protofile"
	"interleave/internal/kernel/fault"
	"interleave/sim/spec"
)

// Compatible returns s without the protocols that refuse all its Parts, and notes on what is
// skipped. It fails if a part is unknown, if no protocol remains, or if one cannot have any of the faults.
func (s Space) Compatible() (_ Space, notes []string, err error) {
	if s, err = s.withPolicy(); err != nil {
		return s, nil, err
	}
	failures := slices.ContainsFunc(s.Kinds, func(k *fault.Kind) bool { return k != fault.Surge })
	for _, name := range s.Protocols {
		switch {
		case !failures || protofile.Recovers(name):
		case !s.FaultFree:
			return s, nil, fmt.Errorf("fault-kinds: %s has no method recover, which a new leader needs: want none", name)
		default:
			notes = append(notes, fmt.Sprintf("%s has no method recover, so its cases have no failures", name))
		}
	}
	if len(s.Parts) == 0 {
		return s, notes, nil
	}
	runs, skipped, err := s.combinations(s.Protocols)
	s.Protocols = slices.DeleteFunc(slices.Clone(s.Protocols), func(name string) bool {
		return !slices.ContainsFunc(runs, func(r spec.Run) bool { return strings.EqualFold(r.Protocol, name) })
	})
	return s, append(notes, skipped...), err
}

// combinations returns a run for each protocol and each combination of Parts that it accepts.
func (s Space) combinations(protocols []string) (runs []spec.Run, notes []string, err error) {
	sweep := spec.New()
	err = errors.Join(sweep.SetCandidates(protocols), sweep.Set("distribution", "uniform"))
	for _, name := range slices.Sorted(maps.Keys(s.Parts)) {
		err = errors.Join(err, sweep.Set(name, s.Parts[name]))
	}
	for _, name := range slices.Sorted(maps.Keys(s.Params)) {
		err = errors.Join(err, sweep.Set("param", name+"="+s.Params[name]))
	}
	if err != nil {
		return nil, nil, err
	}
	runs, err = sweep.Expand()
	runs = slices.DeleteFunc(runs, func(r spec.Run) bool { // a system may have parts of its own
		return slices.ContainsFunc(parts.All, func(part string) bool {
			wanted := s.Parts[part]
			return wanted != "" && r.Design().FixedSettings()[part] != "" && !slices.Contains(strings.Split(wanted, ","), r.Get(part))
		})
	})
	return runs, sweep.Notes(), err
}

// pinParts gives the case one of the combinations of Parts that its protocol accepts.
func (d *drawer) pinParts(protocol string) error {
	if len(d.Parts) == 0 {
		return nil
	}
	runs, _, err := d.combinations([]string{protocol})
	if err != nil {
		return err
	}
	r := pick(d.random, runs)
	for _, part := range parts.All {
		if d.Parts[part] != "" {
			d.c = d.c.with(setting{part, r.Get(part), true})
		}
	}
	return nil
}

// testsCommit reports whether the cases concentrate on commits that span shards.
func (s Space) testsCommit() bool { return s.Parts["commit"] != "" }

// commitFaultFreeEvery replaces faultFreeEvery under testsCommit.
const commitFaultFreeEvery = 6

// commitRules take precedence under testsCommit; without faults only that of shards does. Slow
// hardware and few conflicts keep several commits in flight at any time.
var commitRules = map[string]rule{
	"shards":  always("1 2 2 2 2 2 2 2 3 3 3 3 3 3 3 3 4 4 4 4"),
	"clients": always("4 6 8 8 12"),
	"ops":     always("2 2 3 3 4"),
	"keys":    always("8 16 30 30 100 100"),
	"network": always("0.005T 0.02T exp:0.005T exp:0.02T uniform:0s,0.04T"),
	"fsync":   always("0.02T exp:0.02T exp:0.05T 0.08T uniform:0s,0.15T"),
	"mix":     excluded("most core mixes have one operation or hardly write"),
}

// aimAtCommits adds a fault that takes a shard's leader away. It comes before the others, whose
// outages leave few commits in flight.
func (d *drawer) aimAtCommits(t spec.Timeouts) {
	kinds := slices.DeleteFunc(slices.Clone(d.Kinds), func(k *fault.Kind) bool { return !causesFailover(k) })
	if len(kinds) == 0 {
		return
	}
	shape := d.run.Faults().Shape()
	f := fault.Fault{
		Kind: pick(d.random, kinds), A: fault.Side{{Role: fault.RoleLeader, Index: intn(d.random, shape.Shards)}},
		At:       (t.Election/2 + t.Election*time.Duration(intn(d.random, 100))/100).Round(time.Millisecond),
		Duration: (t.Election * pick(d.random, []time.Duration{1, 3, 6, 12}) / 4).Round(time.Millisecond),
	}
	plan := fault.Plan{f}
	for _, other := range d.c.plan[:min(len(d.c.plan), maxFaults-1)] {
		other.At += f.At
		plan = append(plan, other)
	}
	if plan.Check(shape) == nil {
		d.c.plan = plan
	}
}
