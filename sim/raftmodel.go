package sim

import (
	"interleave/internal/base/message"
	"interleave/nodes"
	"interleave/nodes/replication"
	"interleave/sim/spec"
)

// errInexactModel stops a run that uses the quorum model if hashicorp/raft would have executed the run differently.
var errInexactModel = message.Errorf("the quorum model cannot follow hashicorp/raft in this run, because a follower "+
	"needs a snapshot after the first election: %v", message.Use("replication", "raft"))

// HasExactModel reports whether the quorum model can execute a run with the same result as hashicorp/raft.
// The model cannot inject faults, detect failures or write data files.
func HasExactModel(s *spec.Run) bool {
	if !s.Log().ElectsLeaders || s.Design().Leaderless() || s.Faults().Detected() || s.DataDir != "" {
		return false
	}
	model := s.Clone()
	model.Replication = "quorum"
	return model.Validate() == nil
}

// needsLibrary reports whether hashicorp/raft must execute a run.
func needsLibrary(s *spec.Run, opt *Options) bool {
	return s.Log().RunsRaft && !(opt.RaftModel && opt.canRepeat() && HasExactModel(s))
}

// canRepeat reports whether a run can be restarted from the beginning. A run that writes a trace or a timeline
// cannot, because it has already produced output.
func (o *Options) canRepeat() bool { return o.Trace == nil && o.Timeline == nil }

// checkModel returns errInexactModel if the run has reached a state that the quorum model does not
// reproduce exactly.
func checkModel(repl nodes.Replication) error {
	if model, ok := repl.(*replication.Quorum); ok && !model.Exact() {
		return errInexactModel
	}
	return nil
}
