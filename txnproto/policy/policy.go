// Package policy lets a program replace one decision of a run, without writing a protocol:
//
//	Interface    Decides                                  Selected by
//	[Retry]      how long an aborted request waits        --retry NAME
//	[Admission]  which waiting request starts, if any     --admission-order NAME
//	[Granting]   which waiter gets a lock                 --param queue=NAME
//
// The built-in choices implement the same interfaces. Like a controller, a policy is called one call at a time, and must be
// deterministic: it uses no clock, global variable or map order, and takes its random numbers from [Env]. Its calls take
// no virtual time. Package interleave/sim/fuzz tests it.
package policy

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"interleave/internal/base/param"
	"interleave/internal/base/registry"
	"interleave/internal/kernel/rng"
	"interleave/txnproto"
)

// Policy describes a policy. It needs a name and at least one constructor, and can be selected for each decision for
// which it has one.
type Policy struct {
	Name string // lower-case letters, digits and hyphens
	Help string // one line
	// Params are set with --param NAME.PARAM=VALUE, and can be swept and tuned.
	Params []txnproto.Param
	// Settings names those of backoff, backoff-max, backoff-factor and jitter that a retry policy reads from Env.Backoff.
	// A run refuses the others.
	Settings []string
	// Hints asks for Request.Hints. A comparison then says that the policy knows the keys in advance.
	Hints bool

	// NewRetry is called once in a run. All clients share the result.
	NewRetry func(e Env) Retry
	// NewAdmission is called once for each queue of a run; see [Admission].
	NewAdmission func(e Env) Admission
	// NewGranting is called for each shard, at startup and after each leader change.
	NewGranting func(e Env) Granting
}

// Env is what a policy is constructed with.
type Env struct {
	Params txnproto.Params // the values of Policy.Params
	// Rand is the instance's own random stream, derived from the seed of the run.
	Rand *rng.Stream
	// Classes names the transaction classes, indexed by ClassID. It is nil for a granting policy.
	Classes []string
	Backoff Backoff // for a retry policy; see Policy.Settings
}

// Decision is one of the three decisions. Its value is the name of the setting or parameter that selects the policy.
type Decision string

// The decisions.
const (
	ForRetry     = Decision(registry.Retry)
	ForAdmission = Decision(registry.Admission)
	ForGranting  = Decision(registry.Granting)
)

var registered = map[Decision]*registry.Registry[*Policy]{
	ForRetry:     registry.New[*Policy](registry.Retry),
	ForAdmission: registry.New[*Policy](registry.Admission),
	ForGranting:  registry.New[*Policy](registry.Granting),
}

// Register makes a policy available by name. Call it from an init function. A policy of another module replaces a built-in
// one with the same name and decision, except for fifo and the four retry policies, on which the simulator relies. Register
// panics on any other duplicate, and on an inconsistent definition.
func Register(p *Policy) {
	if err := p.check(); err != nil {
		panic(fmt.Sprintf("policy %q: %v", p.Name, err))
	}
	if p.NewRetry != nil {
		registered[ForRetry].Add(p.Name, p)
	}
	if p.NewAdmission != nil {
		registered[ForAdmission].Add(p.Name, p)
	}
	if p.NewGranting != nil {
		registered[ForGranting].Add(p.Name, p)
	}
}

func (p *Policy) check() error {
	const letters = "abcdefghijklmnopqrstuvwxyz"
	if strings.IndexAny(p.Name, letters) != 0 || strings.Trim(p.Name, letters+"0123456789-") != "" {
		return fmt.Errorf("the name is not allowed: want lower-case letters, digits and hyphens, such as %q", "hot-keys")
	}
	if p.NewRetry == nil && p.NewAdmission == nil && p.NewGranting == nil {
		return errors.New("it has no constructor: want NewRetry, NewAdmission or NewGranting")
	}
	reserved := p.Name == "fifo" || p.NewRetry != nil && slices.Contains([]string{"immediate", "fixed", "exponential", "adaptive"}, p.Name)
	if reserved && !registry.ByBuiltin() {
		return errors.New("a built-in policy has that name: want another")
	}
	for _, name := range p.Settings {
		if !slices.Contains(backoffSettings, name) {
			return fmt.Errorf("it cannot read the setting %q: want any of %s", name, strings.Join(backoffSettings, ", "))
		}
	}
	for _, d := range p.Params {
		if err := param.Check(d, d.Default); err != nil {
			return fmt.Errorf("parameter %s: default: %w", d.Name, err)
		}
	}
	return nil
}

// Named returns the policy that a name selects for a decision, or nil. Use it to build one policy on another.
func Named(d Decision, name string) *Policy {
	p, _ := registered[d].Find(name)
	return p
}

// All returns the policies for a decision: the built-in ones, and then the others in order of name.
func All(d Decision) []*Policy { return registered[d].All() }
