package txnproto

import (
	"maps"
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
	if registry.ByBuiltin() {
		p.original = p.Name
	}
	registered.Add(p.Name, p)
	all = registered.All()
	slices.SortFunc(all, func(a, b *Protocol) int { return strings.Compare(a.Name, b.Name) })
	protocols = slices.DeleteFunc(slices.Clone(all), func(p *Protocol) bool { return p.System != nil })
}

// Protocols returns the registered protocols that work with any host, in order of name. It leaves out
// the complete transaction systems (Protocol.System).
func Protocols() []*Protocol { return protocols }

// AllProtocols returns all registered protocols, including complete transaction systems, in order of
// name.
func AllProtocols() []*Protocol { return all }

// ProtocolNamed returns the protocol of that name.
func ProtocolNamed(name string) (*Protocol, bool) { return registered.Find(name) }

// OriginalOf returns the name of the built-in protocol that the named one is, or is a copy of. It returns "" for any other
// registered protocol, and the name itself if the program does not import that protocol.
//
// Code that treats one built-in protocol specially, such as with the SQL dialect of its server, asks this function, so
// that a copy runs as its original does.
func OriginalOf(name string) string {
	if p, ok := ProtocolNamed(name); ok {
		return p.original
	}
	return name
}

// BuiltinProtocol returns a copy of the built-in protocol of that name, even if another has replaced it.
// Use it to build one protocol on another: changing the copy's fields, maps or lists leaves the original as it is.
// It panics unless the protocol's package is imported.
func BuiltinProtocol(name string) *Protocol {
	p, ok := registered.Builtin(name)
	if !ok {
		panic("txnproto: no built-in protocol " + name + " is registered: import its package")
	}
	c := *p
	c.Params, c.Anomalies = slices.Clone(p.Params), slices.Clone(p.Anomalies)
	c.Departures, c.Stages = slices.Clone(p.Departures), slices.Clone(p.Stages)
	c.Defaults, c.Avoids = maps.Clone(p.Defaults), maps.Clone(p.Avoids)
	if p.Latches != nil {
		c.Latches = new(*p.Latches)
	}
	return &c
}

// MustProtocol is ProtocolNamed, but panics if the name is not registered.
func MustProtocol(name string) *Protocol {
	p, ok := ProtocolNamed(name)
	if !ok {
		panic("txnproto: protocol " + name + " is not registered: for a built-in one, import interleave/txnproto/protocols")
	}
	return p
}
