package spec

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"interleave/internal/base/message"
	"interleave/txnproto"
	"interleave/txnproto/commit"
)

// A system is a protocol that models a whole database, such as spanner, and fixes the values of some settings;
// see commit.System. Its runs have those values, but treat the settings as unused: the JSON form and the command
// omit them, and a sweep does not vary them.

// fixable lists the settings that a system can fix.
var fixable = fieldTable.names(func(f *Field) bool { return f.row.Fixable })

// systemClockSkew is the default clock-skew of a system, whose design assumes imperfect
// clocks. It is TrueTime's average uncertainty (Corbett et al. 2012, section 3).
const systemClockSkew = 4 * time.Millisecond

// systemNamed returns the whole-system model of a protocol, or nil if the protocol only does concurrency
// control.
func systemNamed(protocol string) *commit.System {
	if p, ok := txnproto.ProtocolNamed(protocol); ok {
		s, _ := p.System.(*commit.System)
		return s
	}
	return nil
}

// ControllerNamed is like ProtocolNamed, but rejects a system, which cannot execute SQL sessions or a lab's steps.
func ControllerNamed(name string) (*txnproto.Protocol, error) {
	p, err := ProtocolNamed(name)
	if err == nil && p.System != nil {
		return nil, message.ErrorIn("protocol", `%s is a whole distributed system, and cannot execute SQL sessions or a lab's steps: want a protocol such as 2pl, or give simulate schedule operations such as "r1(x) w2(x)"`, p.Name)
	}
	return p, err
}

// isFixed reports whether the run's protocol fixes a setting.
func isFixed(r *Run, name string) bool {
	return slices.Contains(fixable, name) && r.Design().FixedSettings()[name] != ""
}

// ApplyFixedSettings assigns the values of FixedSettings to the run. Call it only after changing
// Protocol or Param directly.
func (r *Run) ApplyFixedSettings() error {
	fixed := r.Design().FixedSettings()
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

// hasSystem reports whether one of the given protocols is a system.
func (a assignments) hasSystem() bool {
	return slices.ContainsFunc(a["protocol"].values, func(name string) bool { return systemNamed(name) != nil })
}
