package sim

import (
	"slices"

	"interleave/reports/analysis/settings"
	"interleave/reports/result"
	"interleave/txnproto/engine/execmode"
)

// execution describes how the run executed its transactions, for example whether their read/write sets were
// predeclared. It covers only what follows from the protocol, and so cannot be read from the settings.
func (r *run) execution(record *settings.Record) *result.Execution {
	s, p := &r.spec, r.protocol
	e := &result.Execution{Predeclared: execmode.Of(p).NeedsAccessSet(), Pipelined: r.clients.Pipelined(), Unlogged: p.Leaderless}
	// These two fields repeat a part of the record, for the programs that read them.
	e.Defaults = record.Chosen
	for _, name := range []string{"leader-sync", "service-failover", "batch-checks"} {
		if slices.Contains(record.Unused, name) {
			e.Unused = append(e.Unused, name)
		}
	}
	switch {
	case r.cluster.Config().InOrder:
		e.Commit = result.NoCommitProtocol
	case p.System == nil && s.Shards > 1:
		e.Commit = s.Design().AtomicCommit().Name
	}
	return e
}
