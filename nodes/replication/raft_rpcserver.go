//go:build !webcore

package replication

import (
	"bytes"
	"fmt"

	"github.com/hashicorp/raft"
)

// The serving side of RPCs. Requests can be late or duplicated, which the library does not
// handle in every case. The checks here add the missing rules of the Raft paper (Ongaro and
// Ousterhout 2014, sections 5.3 and 7).

// onRequest handles a request and responds once everything written is synced.
func (rep *replica) onRequest(c *call) {
	if c.kind >= callAppend && c.term >= rep.term() {
		rep.heardFromLeader()
	}
	var a raft.RPCResponse
	switch req := c.request.(type) {
	case *raft.RequestVoteRequest:
		a = rep.requestVote(req, c.transfer)
	case *raft.AppendEntriesRequest:
		a = rep.appendEntries(req)
	case *raft.InstallSnapshotRequest:
		rep.releaseCommit()
		a = rep.installSnapshot(req, c.state)
	default:
		panic(fmt.Sprintf("nodes: at %v: %v received a %T", rep.logs.loop.Now(), rep, req))
	}
	rep.collect(packet{kind: packetResponse, from: rep, to: c.from, call: c, response: a, key: c.key + 1})
	if v, ok := a.Response.(*raft.RequestVoteResponse); ok && v.Granted {
		rep.voted()
	}
}

// serve gives the instance one request and returns its response. The caller must collect.
func (rep *replica) serve(rpc raft.RPC) raft.RPCResponse {
	rpc.RespChan = rep.inst.responses
	rep.inst.trans.consumer <- rpc
	rep.settle()
	select {
	case a := <-rep.inst.responses:
		if a.Error != nil {
			panic(fmt.Sprintf("nodes: at %v: %v failed a %T: %v", rep.logs.loop.Now(), rep, rpc.Command, a.Error))
		}
		return a
	default:
		panic(fmt.Sprintf("nodes: at %v: %v did not respond to a %T", rep.logs.loop.Now(), rep, rpc.Command))
	}
}

// header is for requests that the replica gives to its own instance.
func (rep *replica) header() raft.RPCHeader {
	name := []byte(rep.name)
	return raft.RPCHeader{ProtocolVersion: raft.ProtocolVersionMax, ID: name, Addr: name}
}

func (rep *replica) requestVote(req *raft.RequestVoteRequest, transfer bool) raft.RPCResponse {
	// TimeoutNow marks every election as a leadership transfer, which the library exempts from
	// leader stickiness. Only a real one is exempt here.
	if waived := transfer && !rep.lead.on && req.Term > rep.term(); rep.hasLeader() && !waived {
		return raft.RPCResponse{Response: &raft.RequestVoteResponse{Term: rep.term()}}
	}
	return rep.serve(raft.RPC{Command: req})
}

func (rep *replica) appendEntries(req *raft.AppendEntriesRequest) raft.RPCResponse {
	if matched := req.PrevLogEntry + uint64(len(req.Entries)); req.LeaderCommitIndex > matched {
		// The library would commit up to the end of its own log, which beyond the request's last
		// entry may still hold entries of a deposed leader.
		limited := *req
		limited.LeaderCommitIndex = matched
		req = &limited
	}
	snapshot := rep.snaps.last().index
	if req.PrevLogEntry <= snapshot {
		// The library rejects entries that it has compacted. They are committed, so they match.
		rest := *req
		rest.Entries = req.Entries[min(snapshot-req.PrevLogEntry, uint64(len(req.Entries))):]
		rest.PrevLogEntry, rest.PrevLogTerm = 0, 0
		req = &rest
	}
	a := rep.serveAppend(req)
	if resp := a.Response.(*raft.AppendEntriesResponse); !resp.Success {
		resp.NoRetryBackoff = true
		if req.PrevLogEntry <= resp.LastLog {
			// Skip the conflicting term at once instead of one entry per round trip.
			resp.LastLog = rep.store.beforeTermOf(req.PrevLogEntry, max(snapshot, rep.inst.raft.CommitIndex()))
		}
	}
	return a
}

func (rep *replica) installSnapshot(req *raft.InstallSnapshotRequest, state []byte) raft.RPCResponse {
	last := logPosition{req.LastLogTerm, req.LastLogIndex}
	if req.Term >= rep.term() && (last.index <= rep.snaps.last().index || rep.store.contains(last)) {
		// The library would discard the whole log, including acknowledged entries that follow
		// the snapshot.
		rep.observeTerm(req.Term)
		return raft.RPCResponse{Response: &raft.InstallSnapshotResponse{Term: req.Term, Success: true}}
	}
	conflicts := rep.store.last().index >= last.index
	a := rep.serve(raft.RPC{Command: req, Reader: bytes.NewReader(state)})
	if conflicts && a.Response.(*raft.InstallSnapshotResponse).Success {
		// The library still caches the end of the discarded log, and would reject every entry
		// that follows the snapshot.
		rep.collect()
		rep.reopen()
	}
	return a
}
