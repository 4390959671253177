package spec

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"interleave/internal/base/units"
	"interleave/internal/base/zones"
	"interleave/txnproto"
	"interleave/txnproto/commit"
	"interleave/workloads/pgbench"
)

// A system fixes some settings; see commit.System. Its runs have those values, but treat them as
// settings without effect: the JSON form and the command leave them out, and a sweep does not vary them.

// fixable are the settings that a system can fix.
var fixable = []string{"commit", "timestamps", "write-path", "read-path", "pipeline", "logic", "shards"}

// systemClockSkew is the default clock-skew of a system, whose design is pointless with perfect
// clocks. It is TrueTime's average uncertainty (Corbett et al. 2012, section 3).
const systemClockSkew = 4 * time.Millisecond

// system returns the run's system, or nil if its protocol is only a controller.
func (r *Run) system() *commit.System {
	if p, ok := txnproto.ProtocolNamed(r.Protocol); ok {
		s, _ := p.System.(*commit.System)
		return s
	}
	return nil
}

// ControllerNamed is ProtocolNamed for schedules, which cannot run a system.
func ControllerNamed(name string) (*txnproto.Protocol, error) {
	p, err := ProtocolNamed(name)
	if err == nil && p.System != nil {
		return nil, fmt.Errorf("protocol: %s is a whole distributed system, and cannot execute a schedule: want a protocol such as 2pl, or use simulate run", p.Name)
	}
	return p, err
}

// FixedSettings returns the settings that the run's protocol fixes, with their values. It is empty
// unless the protocol is a system.
func (r *Run) FixedSettings() map[string]string {
	s := r.system()
	if s == nil {
		return nil
	}
	fixed := map[string]string{}
	if params, err := r.ProtocolParams(); err == nil && s.Settings != nil {
		maps.Copy(fixed, s.Settings(params))
	}
	fixed["commit"] = commit.Default
	return fixed
}

// fixes reports whether the run's protocol fixes a setting.
func (r *Run) fixes(name string) bool {
	return slices.Contains(fixable, name) && r.FixedSettings()[name] != ""
}

// ApplyFixedSettings gives the run the values of FixedSettings. It is needed only after a direct
// change of Protocol or Param.
func (r *Run) ApplyFixedSettings() error {
	fixed := r.FixedSettings()
	for _, name := range slices.Sorted(maps.Keys(fixed)) {
		f, err := fieldNamed(name)
		if !slices.Contains(fixable, name) {
			err = fmt.Errorf("%q is not allowed: want one of %s", name, strings.Join(fixable, ", "))
		}
		if err == nil {
			err = f.set(r, fixed[name])
		}
		if err != nil {
			return fmt.Errorf("protocol %s: fixed setting: %w", r.Protocol, err)
		}
	}
	return nil
}

// hasSystems reports whether one of the spec's protocols is a system.
func (s *Spec) hasSystems() bool {
	return slices.ContainsFunc(s.given["protocol"].values, func(name string) bool { return (&Run{Protocol: name}).system() != nil })
}

// complete is Run.complete with the settings and defaults of the protocol, which a sweep chooses last.
func (s *Spec) complete(r *Run) error {
	if err := s.applyProtocolDefaults(r); err != nil {
		return err
	}
	if r.system() != nil && !s.isGiven("clock-skew") {
		r.ClockSkew = systemClockSkew
	}
	if err := r.takeParams(); err != nil {
		return err
	}
	s.applyFormerParams(r)
	// The fixed settings depend on the parameters, and decide which other settings are used.
	if err := cmp.Or(r.ApplyFixedSettings(), r.complete()); err != nil {
		return err
	}
	if s.isGiven(versionName) {
		// Releases that placed leaders by node called that "any".
		s.applyFormerSettings(r, func(name string) bool { return s.isGiven(name) && (name != "leaders" || r.Leaders != zones.Any) })
	}
	return nil
}

// defaultClockSkew returns the run's default for clock-skew.
func (r *Run) defaultClockSkew() string {
	if r.FixedSettings()["timestamps"] == "clock" {
		return units.Duration(systemClockSkew)
	}
	return "0s"
}

// checkFixed refuses a setting that every run fixes at another value.
func (s *Spec) checkFixed(f *Field, runs []Run) error {
	if anyRun(runs, func(r *Run) bool { return !r.fixes(f.Name) || f.get(r) == s.Get(f.Name) }) {
		return nil
	}
	own := f.Name + " " + f.get(&runs[0])
	if f.Name == "commit" {
		own = "its own commit protocol"
	}
	return strangef(f.Name, "protocol", "%s: %s cannot be used with protocol %s, which always has %s: leave it out",
		f.Name, s.brief(f.Name), runs[0].Protocol, own)
}

// checkSystem refuses what no system models.
func (r *Run) checkSystem() error {
	if r.system() != nil && r.Workload == pgbench.Name {
		return r.incompatible("workload", "protocol", "models the key-value layer of a system, not its SQL locking", "another workload")
	}
	return nil
}
