package param

import (
	"cmp"
	"strconv"
	"time"
)

// A Need is a condition without which a parameter has no effect. It is for what Param.Requires cannot express. Like that
// field, it must hold whenever the parameter could matter, because a note otherwise says that it does not. The comment of
// txnproto.ParamNeed repeats the fields for go doc.
type Need struct {
	// On names what decides it: another parameter of the same owner, or a setting. If it is "", the workload's mix does.
	On   string
	Want string // completes "it needs ..." in a note
	Met  func(*Context) bool
}

// Context is what a Need can know about a run.
type Context struct {
	Declared []Param           // the parameters of the owner: a protocol, a policy or a workload
	Given    map[string]string // those of their values that the run gives, by name
	Setting  func(name string) string
	Zones    int            // of the network
	Actions  func() Actions // all that the workload may do
}

// Value returns the canonical value of one of the owner's parameters.
func (c *Context) Value(name string) string {
	d := Find(c.Declared, name)
	if d == nil {
		return ""
	}
	return d.Canonical(cmp.Or(c.Given[name], d.Default))
}

// Actions is a set of things that transactions do.
type Actions uint

// The actions.
const (
	LockingReads Actions = 1 << iota // a read for update, which may be part of a read-modify-write
	Writes                           // of any kind
	Scans
	InsertsOrDeletes
	Savepoints
	SQL

	AnyAction = ^Actions(0)
)

// Doing returns the need for a workload that may do at least one of some actions.
func Doing(actions Actions, want string) *Need {
	return &Need{Want: want, Met: func(c *Context) bool { return c.Actions()&actions != 0 }}
}

// Conflicts is the need of a parameter that only decides how conflicts are resolved.
var Conflicts = Doing(Writes|LockingReads, "a workload that writes")

// SeveralShards is the need for more than one shard.
var SeveralShards = &Need{"shards", "more than one shard", func(c *Context) bool { return c.Setting("shards") != "1" }}

// Not returns the need for another parameter to differ from a canonical value.
func Not(name, value string) *Need {
	return &Need{name, name + " other than " + value, func(c *Context) bool { return c.Value(name) != value }}
}

// IsConditional reports whether d has no effect in some runs, as far as its declaration tells.
func IsConditional(d *Param) bool { return d.Requires.Param != "" || d.Needs != nil }

// Unmet returns the first condition for d to have an effect that a run does not meet, or nil.
func Unmet(d *Param, c *Context) *Need {
	if other := Find(c.Declared, d.Requires.Param); other != nil && !holds(d.Requires, other, c) {
		return &Need{On: other.Name, Want: d.Requires.String()}
	}
	for _, need := range d.Needs {
		if !need.Met(c) {
			return need
		}
	}
	return nil
}

// holds reports whether a condition on the parameter other holds.
func holds(cond Condition, other *Param, c *Context) bool {
	value := c.Value(other.Name)
	if !cond.Above {
		return value == other.Canonical(cond.Value)
	}
	x, known := size(value)
	bound, _ := size(cond.Value)
	return !known || x > bound
}

// size returns the value of a number or a duration.
func size(text string) (x float64, known bool) {
	if d, err := time.ParseDuration(text); err == nil {
		return float64(d), true
	}
	x, err := strconv.ParseFloat(text, 64)
	return x, err == nil
}
