package txnproto

import (
	"reflect"
	"slices"
	"strings"

	"interleave/internal/base/param"
	"interleave/internal/base/registry"
)

var (
	registered = registry.New[*Protocol](registry.Protocol)
	all        []*Protocol // sorted by name
	protocols  []*Protocol // the same, without the complete transaction systems
)

// Register makes a protocol available by name. Call it from an init function. A protocol of
// another module replaces a built-in one of the same name. Register panics on any other duplicate
// name, and on an inconsistent definition.
func Register(p *Protocol) {
	p.Params = param.Unshadowed(p.Params)
	if _, err := NewParams(p.Name, p.Params, nil); err != nil {
		panic(err)
	}
	for _, d := range p.Params {
		if err := param.Check(d, d.Default); err != nil {
			panic("txnproto: " + p.Name + "." + d.Name + ": default: " + err.Error())
		}
	}
	if params, _ := NewParams(p.Name, p.Params, nil); p.Promised(params) != p.Promise {
		panic("txnproto: " + p.Name + ": PromiseWith returns " + p.Promised(params) + " for the default parameters, but Promise is " + p.Promise)
	}
	if p.Leaderless && p.System == nil {
		panic("txnproto: " + p.Name + ": a Leaderless protocol needs a System")
	}
	if p.Sequenced && !p.Leaderless {
		if d := param.Find(p.Params, "epoch"); d == nil || d.Kind != ParamDuration {
			panic("txnproto: " + p.Name + ": a Sequenced protocol needs a duration parameter named epoch")
		}
	}
	if p.ComputesCommitTS && (p.Sequenced || p.Versioning == VersionByCommit || p.Writes != WritesImmediate) {
		panic("txnproto: " + p.Name + ": ComputesCommitTS excludes Sequenced, VersionByCommit and any WriteRule but WritesImmediate")
	}
	if p.System != nil {
		if err := p.System.Check(); err != nil {
			panic("txnproto: " + p.Name + ": " + err.Error())
		}
	}
	if err := checkStages(p.Stages); err != nil {
		panic("txnproto: " + p.Name + ": " + err.Error())
	}
	if p.System == nil && slices.ContainsFunc(all, p.sharesReplica) {
		p.NewReplica = nil
	}
	needsDefaults := p.System != nil && p.NewReplica != nil
	if !registry.ByBuiltin() && !needsDefaults && slices.ContainsFunc(all, p.sharesDefaults) {
		p.Defaults = nil
	}
	if !registry.ByBuiltin() && slices.ContainsFunc(all, p.sharesStages) {
		p.Stages = nil
	}
	p.dropInheritedLatches()
	registered.Add(p.Name, p)
	all = registered.All()
	slices.SortFunc(all, func(a, b *Protocol) int { return strings.Compare(a.Name, b.Name) })
	protocols = slices.DeleteFunc(slices.Clone(all), func(p *Protocol) bool { return p.System != nil })
}

// sharesDefaults reports whether p has other's map of defaults, as a copy of other does.
func (p *Protocol) sharesDefaults(other *Protocol) bool {
	_, external := registry.Extended(registry.Protocol, other.Name)
	return !external && reflect.ValueOf(p.Defaults).UnsafePointer() == reflect.ValueOf(other.Defaults).UnsafePointer()
}

// sharesStages reports whether p has the list of stages of the built-in protocol other, as a copy of other does.
func (p *Protocol) sharesStages(other *Protocol) bool {
	_, external := registry.Extended(registry.Protocol, other.Name)
	return !external && len(p.Stages) > 0 && len(other.Stages) > 0 && &p.Stages[0] == &other.Stages[0]
}

// sharesReplica reports whether p has other's NewReplica, as a copy of other does.
func (p *Protocol) sharesReplica(other *Protocol) bool {
	return p.NewReplica != nil && reflect.ValueOf(p.NewReplica).Pointer() == reflect.ValueOf(other.NewReplica).Pointer()
}

// Protocols returns the registered protocols that work with any host, in order of name. It leaves out
// the complete transaction systems (Protocol.System).
func Protocols() []*Protocol { return protocols }

// AllProtocols returns all registered protocols, including complete transaction systems, in order of
// name.
func AllProtocols() []*Protocol { return all }

// ProtocolNamed returns the protocol of that name.
func ProtocolNamed(name string) (*Protocol, bool) { return registered.Find(name) }

// BuiltinProtocol returns the built-in protocol of that name, even if another has replaced it.
// Use it to build one protocol on another. It panics unless the protocol's package is imported.
func BuiltinProtocol(name string) *Protocol {
	p, ok := registered.Builtin(name)
	if !ok {
		panic("txnproto: no built-in protocol " + name + " is registered: import its package")
	}
	return p
}

// MustProtocol is ProtocolNamed, but panics if the name is not registered.
func MustProtocol(name string) *Protocol {
	p, ok := ProtocolNamed(name)
	if !ok {
		panic("txnproto: protocol " + name + " is not registered: for a built-in one, import interleave/txnproto/protocols")
	}
	return p
}
