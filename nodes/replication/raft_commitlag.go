package replication

import "github.com/hashicorp/raft"

// Each advance of a follower's commit index wakes its state machine's goroutine, which costs more
// than applying the few entries of a message. While nothing can fail, the time at which a follower
// applies an entry matters only to its snapshots and to Settle. So until DetectFailures or Settle,
// its instance is given the leader's commit index in larger steps, unless followers serve reads.

// maxCommitLag bounds how many entries a follower may not know to be committed.
const maxCommitLag = defaultBatch / 2

// mayWithhold reports whether the commit index of req can wait for a later request.
func (s *rpcServer) mayWithhold(req *raft.AppendEntriesRequest) bool {
	rep := s.rep
	limit, known := uint64(maxCommitLag), rep.inst.raft.CommitIndex()
	if rep.cfg.SnapshotEvery > 0 {
		limit = min(limit, rep.applier.untilSnapshot)
	}
	return rep.logs.commitsLag && known < req.LeaderCommitIndex && req.LeaderCommitIndex < known+limit
}

// serveAppend is instance.serve for an AppendEntries request, whose commit index it may withhold.
func (s *rpcServer) serveAppend(req *raft.AppendEntriesRequest) raft.RPCResponse {
	rep := s.rep
	if !s.mayWithhold(req) {
		return rep.inst.serve(raft.RPC{Command: req})
	}
	commit := req.LeaderCommitIndex
	req.LeaderCommitIndex = 0
	a := rep.inst.serve(raft.RPC{Command: req})
	req.LeaderCommitIndex = commit
	if a.Response.(*raft.AppendEntriesResponse).Success {
		s.withheld = raft.AppendEntriesRequest{
			RPCHeader: req.RPCHeader, Term: req.Term,
			LeaderCommitIndex: max(s.withheld.LeaderCommitIndex, min(commit, rep.inst.raft.LastIndex())),
		}
	}
	return a
}

// releaseCommit gives the instance the commit index that was withheld, if any. A node that
// is crashing loses it.
func (s *rpcServer) releaseCommit() {
	rep := s.rep
	req := s.withheld
	s.withheld = raft.AppendEntriesRequest{}
	if rep.logs.up[rep.node] && req.LeaderCommitIndex > rep.inst.raft.CommitIndex() {
		rep.inst.serve(raft.RPC{Command: &req})
		rep.processOutput()
	}
}

// endCommitLag brings every follower's commit index up to date, and keeps it so.
func (r *raftLogs) endCommitLag() {
	r.commitsLag = false
	for _, rep := range r.replicas {
		rep.server.releaseCommit()
	}
}
