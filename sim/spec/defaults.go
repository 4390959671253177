package spec

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"interleave/txnproto"
)

// A protocol can have defaults of its own; see txnproto.Protocol.Defaults. A sweep chooses the protocol
// last, so they are applied when a run is otherwise complete.

// defaultable are the settings for which a protocol can have its own default.
var defaultable = []string{"logic", leaderSyncName}

// protocolDefault returns the default that the run's protocol has for a setting, or "".
func (r *Run) protocolDefault(setting string) string {
	if p, ok := txnproto.ProtocolNamed(r.Protocol); ok {
		return p.Defaults[setting]
	}
	return ""
}

// applyProtocolDefaults sets what the spec leaves to the run's protocol.
func (s *Spec) applyProtocolDefaults(r *Run) error {
	p, ok := txnproto.ProtocolNamed(r.Protocol)
	if !ok || len(p.Defaults) == 0 {
		return nil
	}
	for _, name := range slices.Sorted(maps.Keys(p.Defaults)) {
		if !slices.Contains(defaultable, name) {
			return fmt.Errorf("protocol %s: default: %q is not allowed: want one of %s", p.Name, name, strings.Join(defaultable, ", "))
		}
		if f, _ := fieldNamed(name); !s.isGiven(name) {
			if err := f.set(r, s.valuesIn(f, r)[0]); err != nil {
				return fmt.Errorf("protocol %s: default: %w", p.Name, err)
			}
		}
	}
	return nil
}

// dependsOnProtocol reports whether the protocol can decide if the field has an effect.
func (f *Field) dependsOnProtocol() bool {
	return slices.ContainsFunc(f.needs, func(n need) bool {
		return n.setting == "protocol" || slices.Contains(fixable, n.setting) || slices.Contains(defaultable, n.setting)
	})
}

// isDefaultEverywhere reports whether a value is the field's default in all runs, so that giving it
// changes nothing.
func (s *Spec) isDefaultEverywhere(f *Field, value string) bool {
	return value == f.Default && !slices.ContainsFunc(s.given["protocol"].values, func(name string) bool {
		return (&Run{Protocol: name}).protocolDefault(f.Name) != ""
	})
}

// variesByProtocol reports whether the spec sweeps a field that some protocols fix or do not use.
func (s *Spec) variesByProtocol(fields []*Field) bool {
	return slices.ContainsFunc(fields, func(f *Field) bool {
		return len(s.given[f.Name].values) > 1 && (f.dependsOnProtocol() || slices.Contains(fixable, f.Name) && s.hasSystems())
	})
}
