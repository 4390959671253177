package replication

import (
	"bytes"
	"fmt"

	"github.com/hashicorp/raft"

	"interleave/internal/kernel/event"
)

// rpcServer passes the RPCs of other replicas to the instance. Requests can be late or duplicated,
// which the library does not handle in every case. The server adds the missing rules of the Raft
// paper (Ongaro and Ousterhout 2014, sections 5.3 and 7).
type rpcServer struct {
	rep      *replica
	withheld raft.AppendEntriesRequest // carries the commit index that serveAppend has withheld
	unread   []unreadRequest           // oldest first
}

// unreadRequest is an AppendEntries request that has arrived during a blocking write.
type unreadRequest struct {
	call    *call
	arrived event.Time
}

// receive handles a request that has arrived. With blocking writes, a replica syncs one AppendEntries and responds to it
// before it reads the next.
func (s *rpcServer) receive(c *call) {
	if rep := s.rep; c.kind == callAppend && rep.cfg.blockingWrites && rep.writer.holding() {
		s.unread = append(s.unread, unreadRequest{c, rep.now()})
	} else {
		s.onRequest(c)
	}
}

// readNext handles the unread requests, until one of them needs a sync.
func (s *rpcServer) readNext() {
	rep := s.rep
	for len(s.unread) > 0 && !rep.writer.holding() {
		next := s.unread[0]
		s.unread = dropFront(s.unread, 1)
		// The requests of a connection that the leader has closed are lost with it.
		if c := next.call; !c.ended {
			rep.shard.waits.onRead(rep.ordinal, len(c.Request().Entries), rep.now().Sub(next.arrived))
			s.onRequest(c)
		}
	}
}

// onRequest handles a request and responds once everything written is synced.
func (s *rpcServer) onRequest(c *call) {
	rep := s.rep
	if c.kind >= callAppend && c.term >= rep.term() {
		rep.election.heardFromLeader()
	}
	var a raft.RPCResponse
	switch req := c.request.(type) {
	case *raft.RequestVoteRequest:
		a = s.requestVote(req, c.transfer)
	case *raft.AppendEntriesRequest:
		a = s.appendEntries(req)
	case *raft.InstallSnapshotRequest:
		s.releaseCommit()
		a = s.installSnapshot(req, c.state)
	default:
		panic(fmt.Sprintf("nodes: at %v: %v received a %T", rep.now(), rep, req))
	}
	rep.processOutput(packet{kind: packetResponse, from: rep, to: c.from, call: c, response: a, key: c.key + 1})
	if v, ok := a.Response.(*raft.RequestVoteResponse); ok && v.Granted {
		rep.election.voted()
	}
}

func (s *rpcServer) requestVote(req *raft.RequestVoteRequest, transfer bool) raft.RPCResponse {
	rep := s.rep
	// TimeoutNow marks every election as a leadership transfer, which the library exempts from
	// leader stickiness. Only a real one is exempt here.
	if waived := transfer && !rep.leader.active && req.Term > rep.term(); rep.election.hasLeader() && !waived {
		return raft.RPCResponse{Response: &raft.RequestVoteResponse{Term: rep.term()}}
	}
	return rep.inst.serve(raft.RPC{Command: req})
}

func (s *rpcServer) appendEntries(req *raft.AppendEntriesRequest) raft.RPCResponse {
	rep := s.rep
	if matched := req.PrevLogEntry + uint64(len(req.Entries)); req.LeaderCommitIndex > matched {
		// The library would commit up to the end of its own log, which beyond the request's last
		// entry may still hold entries of a deposed leader.
		limited := *req
		limited.LeaderCommitIndex = matched
		req = &limited
	}
	snapshot := rep.snapshots.last().index
	if req.PrevLogEntry <= snapshot {
		// The library rejects entries that it has compacted. They are committed, so they match.
		rest := *req
		rest.Entries = req.Entries[min(snapshot-req.PrevLogEntry, uint64(len(req.Entries))):]
		rest.PrevLogEntry, rest.PrevLogTerm = 0, 0
		req = &rest
	}
	a := s.serveAppend(req)
	if resp := a.Response.(*raft.AppendEntriesResponse); !resp.Success {
		resp.NoRetryBackoff = true
		if req.PrevLogEntry <= resp.LastLog {
			// Skip the conflicting term at once instead of one entry per round trip.
			resp.LastLog = rep.store.beforeTermOf(req.PrevLogEntry, max(snapshot, rep.inst.raft.CommitIndex()))
		}
	}
	return a
}

func (s *rpcServer) installSnapshot(req *raft.InstallSnapshotRequest, state []byte) raft.RPCResponse {
	rep := s.rep
	last := logPosition{req.LastLogTerm, req.LastLogIndex}
	if req.Term >= rep.term() && (last.index <= rep.snapshots.last().index || rep.store.contains(last)) {
		// The library would discard the whole log, including acknowledged entries that follow
		// the snapshot.
		rep.election.observeTerm(req.Term)
		return raft.RPCResponse{Response: &raft.InstallSnapshotResponse{Term: req.Term, Success: true}}
	}
	conflicts := rep.store.last().index >= last.index
	a := rep.inst.serve(raft.RPC{Command: req, Reader: bytes.NewReader(state)})
	if conflicts && a.Response.(*raft.InstallSnapshotResponse).Success {
		// The library still caches the end of the discarded log, and would reject every entry
		// that follows the snapshot.
		rep.processOutput()
		rep.reopen()
	}
	return a
}
