package nodes

import (
	"interleave/txnproto"
	"interleave/txnproto/commit"
	_ "interleave/txnproto/commit/calvin" // the default executor
	"interleave/txnproto/commit/coordinatorlog"
	"interleave/txnproto/commit/twophase"
)

// DefaultCommit returns the commit protocol that a controller has unless the run selects another.
func DefaultCommit(controller *txnproto.Protocol) *commit.Protocol {
	if controller.CoordinatorLog {
		return coordinatorlog.Protocol
	}
	return twophase.Protocol
}
