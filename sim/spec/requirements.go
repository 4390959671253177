package spec

import (
	"slices"

	"interleave/internal/base/registry"
	"interleave/internal/engine/fault"
	"interleave/txnproto"
	"interleave/txnproto/commit"
)

// need is what one setting must be for another to have an effect.
type need struct {
	setting string
	want    string // in words
	met     func(*Run) bool
}

// only adds a need to a field's.
func only(setting, want string, met func(*Run) bool, f Field) Field {
	f.needs = append([]need{{setting, want, met}}, f.needs...)
	return f
}

// usedIn reports whether the run has a use for the field.
func (f *Field) usedIn(r *Run) bool {
	return !slices.ContainsFunc(f.needs, func(n need) bool { return !n.met(r) }) && (!f.shorthand || r.uses(f.Name)) && !r.fixes(f.Name)
}

// dependsOnProtocol reports whether the protocol can decide if the field has an effect.
func (f *Field) dependsOnProtocol() bool {
	return slices.ContainsFunc(f.needs, func(n need) bool {
		return n.setting == "protocol" || slices.Contains(fixable, n.setting) || slices.Contains(defaultable, n.setting)
	})
}

// sendsBatches reports whether a message can carry several operations. TPC-C always batches some, and so
// may a workload of another module.
func (r *Run) sendsBatches() bool {
	p, ok := txnproto.ProtocolNamed(r.Protocol)
	_, external := registry.Extended(registry.Workload, r.Workload)
	return ok && (external || r.Workload == "tpcc" || r.Pipeline || r.BuffersWrites() || r.controller(p).Declares)
}

func (r *Run) canFailOver() bool {
	return r.HasOracle() || slices.ContainsFunc(r.Services(), func(t commit.ServiceType) bool { return t.Failover != commit.NoFailover })
}

func (r *Run) needsStandbys() bool {
	if !r.hasPlan() {
		return false
	}
	plan, _ := fault.Parse(r.Fault) // Validate reports an error
	return plan.NeedsStandbys()
}

// Uses reports whether a setting can affect the run. It cannot if the run's protocol fixes it, or if
// the run lacks what it needs, as leader-sync needs several replicas.
func (r *Run) Uses(setting string) bool {
	f, err := fieldNamed(setting)
	return err == nil && f.usedIn(r)
}

// Changes reports whether the run uses a setting with a value other than its default.
func (r *Run) Changes(setting string) bool {
	f, err := fieldNamed(setting)
	if err != nil || !f.usedIn(r) {
		return false
	}
	value := f.get(r)
	if setting == "commit" {
		value = r.commitName()
	}
	return value != "" && value != f.defaultIn(r) && !(r.onOneServer() && value == oneServer[setting])
}
