package spec

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"interleave/internal/base/units"
	"interleave/txnproto"
	"interleave/txnproto/commit"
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

// defaultClockSkew returns the run's default for clock-skew.
func (r *Run) defaultClockSkew() string {
	if r.FixedSettings()["timestamps"] == "clock" {
		return units.Duration(systemClockSkew)
	}
	return "0s"
}
