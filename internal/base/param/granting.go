package param

import (
	"slices"

	"interleave/internal/base/registry"
)

// Granting returns the parameter with which a locking protocol selects its granting policy.
func Granting() Param {
	return Param{
		Name: string(registry.Granting), Kind: Choice, Default: "fifo", Choices: []string{"fifo", "age", "most-blocking"},
		Help: "which waiter gets a released lock: fifo (the first to ask), age (the oldest request) " +
			"or most-blocking (the one for which the most transactions wait)",
		Needs:           []*Need{Conflicts},
		selectsGranting: true,
	}
}

// SelectsGranting reports whether d is a copy of Granting, and not a protocol's own parameter of the same name.
func SelectsGranting(d Param) bool { return d.selectsGranting }

// Choices returns d.Choices, followed by the granting policies of other modules if d selects one. A declaration cannot
// list those, because they may be registered after it.
func Choices(d Param) []string {
	all := slices.Clip(d.Choices)
	if d.selectsGranting {
		for _, e := range registry.Extensions() {
			if e.Kind == registry.Granting && !slices.Contains(all, e.Name) {
				all = append(all, e.Name)
			}
		}
	}
	return all
}

// Unshadowed returns params without Granting, if another of them has its name. A protocol may have appended its own
// parameter queue to the list of a built-in one.
func Unshadowed(params []Param) []Param {
	for i := range params {
		if d := &params[i]; d.Name == string(registry.Granting) && !d.selectsGranting {
			return slices.DeleteFunc(slices.Clone(params), SelectsGranting)
		}
	}
	return params
}

// QueueIsFor reports whether an unqualified queue=value is meant for the protocol with the parameters other, and not for the
// granting policy of the one with own. That holds if the former has a queue of its own with that value, as wound-wait does,
// because such commands are older than granting policies.
func QueueIsFor(other, own []Param, value string) bool {
	d := Find(other, string(registry.Granting))
	return slices.ContainsFunc(own, SelectsGranting) && d != nil && !d.selectsGranting && Check(*d, d.Canonical(value)) == nil
}
