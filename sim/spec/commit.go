package spec

import (
	"slices"

	"interleave/internal/base/registry"
	"interleave/internal/engine/commitpath"
	"interleave/nodes"
	"interleave/txnproto"
	"interleave/txnproto/commit"
)

// calvinCommit is the deprecated parameter that the setting commit replaced.
const calvinCommit = "calvin.commit"

// commitNames returns the values of the setting commit.
func commitNames() []string {
	names := slices.Clone(nodes.CommitNames)
	for _, p := range commit.Protocols() {
		if !slices.Contains(names, p.Name) {
			names = append(names, p.Name)
		}
	}
	return names
}

// commitName returns the name of the selected commit protocol: the value of the deprecated parameter
// calvin.commit if that parameter is in effect, and otherwise the value of the setting commit.
func (r *Run) commitName() string {
	if name := r.Param[calvinCommit]; name != "" && name != commit.Default && registry.Is(registry.Protocol, r.Protocol, "calvin") {
		return name
	}
	return r.Commit
}

// AtomicCommit returns the run's commit protocol. REQUIRES: the run is valid.
func (r *Run) AtomicCommit() *commit.Protocol {
	if s := systemNamed(r.Protocol); s != nil {
		return s.Commit
	}
	if p, ok := commit.Named(r.commitName()); ok {
		return p
	}
	return nodes.CommitDefault.Protocol(r.controller(txnproto.MustProtocol(r.Protocol)))
}

// CommitProtocol returns the run's commit protocol if nodes.Commit has a value for it, and otherwise
// nodes.CommitDefault.
//
// Deprecated: Use AtomicCommit.
func (r *Run) CommitProtocol() nodes.Commit {
	return nodes.Commit(max(0, slices.Index(nodes.CommitNames, r.commitName())))
}

// controller returns the concurrency control protocol p as adapted to the run's parameters and write path.
// Invalid parameters are ignored.
func (r *Run) controller(p *txnproto.Protocol) *txnproto.Protocol {
	if params, err := r.ProtocolParams(); err == nil {
		p = p.Under(params)
	}
	if r.BuffersWrites() {
		return commitpath.Buffered(p)
	}
	return p
}
