package spec

import (
	"slices"

	"interleave/txnproto"
	"interleave/txnproto/commit"
	"interleave/txnproto/commit/coordinatorlog"
	"interleave/txnproto/commit/twophase"
	"interleave/txnproto/engine/commitpath"
	"interleave/txnproto/engine/commitwire"
)

// commitNames returns the values of the setting commit.
func commitNames() []string {
	names := []string{commit.Default, twophase.Protocol.Name, coordinatorlog.Protocol.Name}
	for _, p := range commit.Protocols() {
		if !slices.Contains(names, p.Name) {
			names = append(names, p.Name)
		}
	}
	return names
}

// AtomicCommit returns the run's commit protocol. REQUIRES: the run is valid.
func (r *Run) AtomicCommit() *commit.Protocol {
	if s := systemNamed(r.Protocol); s != nil {
		return s.Commit
	}
	if p, ok := commit.Named(r.Commit); ok {
		return p
	}
	return commitwire.DefaultProtocol(r.controller(txnproto.MustProtocol(r.Protocol)))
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
