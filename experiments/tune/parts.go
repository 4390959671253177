package tune

import (
	"cmp"
	"slices"

	"interleave/internal/base/parts"
	"interleave/sim"
	"interleave/sim/spec"
	"interleave/txnproto"
	"interleave/txnproto/commit"
	"interleave/txnproto/engine/execmode"
)

// partWeights favour the parts that save whole round trips. The default read path is the cheapest.
var partWeights = map[string]float64{"commit": 2, "write-path": 2, "read-path": 0.2}

// partSettings returns the commit protocol, the write path and the read path, with all their values.
func partSettings() []setting {
	var all []setting
	for _, f := range spec.Fields() {
		if parts.Is(f.Name) {
			all = append(all, setting{name: f.Name, values: f.Choices(), weight: cmp.Or(partWeights[f.Name], 1)})
		}
	}
	return all
}

// usableParts returns those values of a part that base accepts and that change its behaviour.
func usableParts(base *spec.Run, name string, values []string) []string {
	return slices.DeleteFunc(slices.Clone(values), func(v string) bool {
		r := base.Clone()
		return r.Set(name, v) != nil || r.Design().FixedSettings()[name] != "" || r.Validate() != nil || sim.CheckTimestamps(&r) != nil || sameAsDefault(&r, name)
	})
}

// sameAsDefault reports whether r would behave the same with a part at its default.
func sameAsDefault(r *spec.Run, name string) bool {
	p := txnproto.MustProtocol(r.Protocol)
	switch {
	case name == "read-path":
		return r.Geography().ReplicasOfShard() == 1
	case name != "commit":
		return false
	case r.Shards == 1, execmode.Of(p).CanRunAtShards() && r.Logic == "node":
		return true
	default:
		usual := r.Clone()
		usual.Commit = commit.Default
		return r.Design().AtomicCommit() == usual.Design().AtomicCommit()
	}
}
