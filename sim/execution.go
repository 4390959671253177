package sim

import (
	"maps"
	"slices"

	"interleave/internal/base/settingtable"
	"interleave/reports/result"
	"interleave/txnproto/engine/execmode"
)

// execution describes how the run executed its transactions, for example whether their read/write sets were
// predeclared. It covers only what follows from the protocol, and so cannot be read from the settings.
func (r *run) execution() *result.Execution {
	s, p := &r.spec, r.protocol
	e := &result.Execution{Predeclared: execmode.Of(p).NeedsAccessSet(), Pipelined: r.clients.Pipelined(), Defaults: maps.Clone(p.Defaults)}
	maps.DeleteFunc(e.Defaults, func(name, value string) bool { return !s.Uses(name) || s.Get(name) != value }) // order: each entry is tested independently
	e.Unlogged = p.Leaderless
	e.Unused = slices.DeleteFunc(slices.Clone(settingtable.ListedIfUnused), s.Uses)
	switch {
	case r.cluster.Config().InOrder:
		e.Commit = result.NoCommitProtocol
	case p.System == nil && s.Shards > 1:
		e.Commit = s.Design().AtomicCommit().Name
	}
	return e
}
