package spec

import (
	"interleave/txnproto"
	"interleave/txnproto/client"
	"interleave/txnproto/commit"
)

// Services returns the services of the run's commit protocol. It is empty if the protocol or its
// parameters are not valid.
func (r *Run) Services() []commit.ServiceType {
	if _, ok := txnproto.ProtocolNamed(r.Protocol); !ok {
		return nil
	}
	declare := r.AtomicCommit().Services
	if declare == nil {
		return nil
	}
	params, err := r.ProtocolParams()
	if err != nil {
		return nil
	}
	return declare(params)
}

// HasOracle reports whether the run draws timestamps from an oracle, which follows the other services.
func (r *Run) HasOracle() bool {
	p, ok := txnproto.ProtocolNamed(r.Protocol)
	return ok && r.Timestamps == client.FromOracle && r.controller(p).Draws != 0
}
