package webform

import (
	"slices"

	"interleave/internal/base/param"
	"interleave/internal/base/settingtable"
	"interleave/sim/spec"
	"interleave/workloads"
)

// Need says that a setting has an effect only if another has one of some values. When a form gives the first a value,
// it meets the need with OneOf[0]. When it changes the other so that the need is not met, it clears the first.
type Need struct {
	Setting string   `json:"setting"`
	OneOf   []string `json:"oneOf"`
}

// needsOf finds the needs of a setting by trying each choice of the settings that it depends on. It omits those that
// some protocols meet by themselves, since meeting them in the link would change the other protocols.
func needsOf(f *spec.Field, run *spec.Run) (needs []Need) {
	if f.Name == "fault" || f.Name == "crash" { // Other values of replication refuse a fault instead of ignoring it.
		return []Need{{"replication", []string{"raft"}}}
	}
	row := settingtable.Named(f.Name)
	if row.DependsOnProtocol() {
		return nil
	}
	for _, other := range fields() {
		closed := other.Kind == spec.KindChoice && !other.Times || other.Kind == spec.KindBool
		if !closed || !slices.Contains(row.RequiredSettings(), other.Name) && other.Name != "distribution" {
			continue
		}
		choices := choicesOf(&other)
		enabling := slices.DeleteFunc(slices.Clone(choices), func(value string) bool {
			changed := run.Clone()
			return changed.Set(other.Name, value) != nil || !changed.Uses(f.Name)
		})
		if len(enabling) > 0 && len(enabling) < len(choices) {
			needs = append(needs, Need{other.Name, enabling})
		}
	}
	return needs
}

// workloadsWith returns the workloads in which a setting can be changed, or nil if that is all of them.
func workloadsWith(f *spec.Field, all []workloads.Info) (with []string) {
	for _, w := range all {
		if param.Find(w.Params, f.Name) != nil || f.Name == "clients" && w.Clients == 0 {
			with = append(with, w.Name)
		}
	}
	if len(with) == len(all) {
		return nil
	}
	return with
}

// exclusive lists sets of settings that say the same thing in different ways. The share of reads is among them because
// it defaults to what the other shares leave, and leaves the rest to read-modify-writes if it is given alone.
var exclusive = [][][]string{
	{{"mix"}, {"read"}, otherShares},
	{{"requests"}, {"duration"}},
	{{"network"}, {"regions"}},
}

// replacedBy returns the settings that exclude the named one.
func replacedBy(name string) (replaced []string) {
	for _, ways := range exclusive {
		if i := slices.IndexFunc(ways, func(way []string) bool { return slices.Contains(way, name) }); i >= 0 {
			replaced = slices.Concat(replaced, slices.Concat(ways[:i]...), slices.Concat(ways[i+1:]...))
		}
	}
	return replaced
}
