package replication

import (
	"slices"

	"github.com/hashicorp/raft"

	"interleave/internal/kernel/event"
	"interleave/internal/kernel/rng"
)

// rpcClient sends the RPCs that a replica's instance makes, and returns their responses to it.
//
// After a failed call, the library backs off for up to ten seconds on the bubble's clock, which never
// advances. Therefore no call of a leader fails while it leads:
//
//   - When a pipelined call misses its deadline, the pipeline is closed. The library then falls
//     back to single calls, without a backoff. As in its own transport, each response restarts
//     the deadline of the next call.
//   - When a single call misses its deadline, it is sent again as soon as a heartbeat reply shows
//     that the follower is reachable and not still writing it. A response to any of its copies
//     completes it.
type rpcClient struct {
	rep      *replica
	conns    []connection  // by ordinal of the peer
	lastSent []lastRequest // by ordinal of the peer; it survives restarts
	early    []earlyResponse
}

// connection holds the outstanding calls to one peer.
type connection struct {
	appends []*call // AppendEntries and InstallSnapshot, oldest first
	vote    *call
	pipe    *pipeline // the latest that the library has opened, or nil
	resent  bool      // a single call has been resent since the library last asked for a pipeline
}

// lastRequest describes the latest request to a peer.
type lastRequest struct {
	kind    callKind
	term    uint64
	index   uint64
	repeats uint64 // the number of equal requests directly before it
}

// earlyResponse is a follower's response to entries that the leader has not synced yet.
type earlyResponse struct {
	call     *call
	response raft.RPCResponse
}

// startCalls starts the calls that the instance has made since its last input.
func (cl *rpcClient) startCalls() {
	for _, c := range cl.rep.inst.trans.drain() {
		cl.start(c)
	}
	for i := range cl.conns {
		if p := cl.conns[i].pipe; p != nil && p.grown && !p.closed {
			p.grown = false
			if p.window == nil {
				p.window = new(newSendWindow(&cl.rep.cfg.Config, &cl.rep.shard.waits, cl.rep.ordinal, i, p.next.PrevLogEntry))
			}
			cl.advance(i, p.window.onStored(p.stored()))
		}
	}
}

// advance follows an input to the window of a follower, which may have allowed a request.
func (cl *rpcClient) advance(follower int, allowed bool) {
	rep, p := cl.rep, cl.conns[follower].pipe
	to := rep.shard.replicas[follower]
	if allowed {
		c := p.take()
		c.from, c.to = rep, to
		cl.start(c)
	}
	if at, needed := p.window.nextTimer(); needed {
		rep.cfg.Loop.At(at, rep.logs.hCommitTimer, uint64(follower)<<32|uint64(rep.index))
	}
}

// onCommitTimer is called when the timer of a follower's window fires. Its pipeline may have ended since.
func (cl *rpcClient) onCommitTimer(follower int) {
	if p := cl.conns[follower].pipe; p != nil && p.window != nil && !p.closed {
		cl.advance(follower, p.window.onTimer())
	}
}

// start registers a call and sends its request.
func (cl *rpcClient) start(c *call) {
	rep := cl.rep
	c.normalize()
	c.key = cl.nextKey(c)
	if c.kind == callAppend {
		rep.shard.waits.onSent(c.to.ordinal, len(c.Request().Entries))
	}
	if conn := &cl.conns[c.to.ordinal]; c.kind >= callAppend {
		conn.appends = append(conn.appends, c)
	} else {
		conn.vote, c.transfer = c, c.term == rep.election.transferTerm
	}
	c.sent, c.deadline, c.write = rep.sendTime(), event.Never, rep.writer.started
	p := packet{kind: packetRequest, from: rep, to: c.to, call: c, key: c.key}
	if c.kind >= callAppend && rep.cfg.sendsBeforeSync() {
		cl.transmit(&p) // the response waits for the disk instead; the term was synced before the election
	} else {
		rep.sendWhenSynced(p)
	}
}

// nextKey returns the key from which the network derives the latency of c.
func (cl *rpcClient) nextKey(c *call) uint64 {
	last := &cl.lastSent[c.to.ordinal]
	if last.kind == c.kind && last.term == c.term && last.index == c.index {
		last.repeats++
	} else {
		*last = lastRequest{c.kind, c.term, c.index, 0}
	}
	return callKey(cl.rep.shard.id, c.kind, c.term, c.index, last.repeats)
}

// transmit puts a request on the network and sets its deadline, unless its call has ended.
func (cl *rpcClient) transmit(p *packet) {
	rep, c := cl.rep, p.call
	if c.ended {
		return
	}
	transfer := event.TransferTime(int64(c.bytes), rep.cfg.Net.Config().BytesPerSecond)
	c.deadline = rep.now().Add(rep.cfg.CallTimeout + transfer)
	p.bytes = c.stateBytes
	rep.logs.net.sendRPC(p)
}

// onResponse completes a call, unless it has ended.
func (cl *rpcClient) onResponse(c *call, a raft.RPCResponse) {
	if c.ended {
		return
	}
	rep, conn := cl.rep, &cl.conns[c.to.ordinal]
	if c.kind < callAppend {
		conn.vote = nil
		rep.inst.respond(c, a)
		rep.processOutput()
		return
	}
	term, success := appendResult(a)
	if term > c.term {
		rep.election.observeTerm(term)
		return
	}
	if c.write > rep.writer.synced {
		// The library counts the leader's copy from the moment it is stored, and would commit too soon.
		c.deadline = event.Never
		cl.early = append(cl.early, earlyResponse{c, a})
		return
	}
	i := slices.Index(conn.appends, c)
	copy(conn.appends[1:], conn.appends[:i])
	conn.appends = dropFront(conn.appends, 1)
	if c.pipe != nil && c.pipe.closed {
		c.ended = true
		return
	}
	if c.pipe != nil && len(conn.appends) > 0 {
		cl.extendDeadline(conn.appends[0])
	}
	if success {
		rep.leader.onReplicated(c.to, c.index)
	}
	rep.leader.onAcknowledged(c.to, c.sent)
	rep.inst.respond(c, a)
	if p := c.pipe; p != nil && p.window != nil && !p.closed {
		rep.noteMajority()
		cl.advance(c.to.ordinal, p.window.onAcknowledged(c.index))
	}
	rep.processOutput()
	rep.transfer.maybeFinish()
}

func appendResult(a raft.RPCResponse) (term uint64, success bool) {
	if r, ok := a.Response.(*raft.InstallSnapshotResponse); ok {
		return r.Term, r.Success
	}
	r := a.Response.(*raft.AppendEntriesResponse)
	return r.Term, r.Success
}

// retryEarlyResponses handles the early responses again after a sync, in order of arrival.
func (cl *rpcClient) retryEarlyResponses() {
	early := cl.early
	cl.early = nil
	for _, e := range early {
		cl.onResponse(e.call, e.response)
	}
}

// extendDeadline gives the oldest call of a pipeline more time, unless its entries have been
// compacted. A follower that has fallen so far behind gets a snapshot, which bounds its backlog.
func (cl *rpcClient) extendDeadline(c *call) {
	if first, _ := cl.rep.store.FirstIndex(); c.index >= first {
		c.deadline = max(c.deadline, cl.rep.now().Add(cl.rep.cfg.CallTimeout))
	}
}

// expirePipeline closes the pipeline to a follower if its oldest call has missed its deadline, or if the follower needs
// a snapshot.
func (cl *rpcClient) expirePipeline(to *replica) {
	conn := &cl.conns[to.ordinal]
	if len(conn.appends) == 0 {
		return
	}
	oldest := conn.appends[0]
	if oldest.pipe == nil || cl.rep.now() < oldest.deadline && !oldest.pipe.needsCompacted() {
		return
	}
	conn.appends = slices.DeleteFunc(conn.appends, func(c *call) bool {
		c.ended = c.pipe == oldest.pipe
		return c.ended
	})
	if !oldest.pipe.closed {
		cl.rep.inst.respond(oldest, raft.RPCResponse{Error: errCallAbandoned})
		cl.rep.processOutput()
	}
}

// replicatingTo reports whether an AppendEntries or InstallSnapshot call to a follower is outstanding.
func (cl *rpcClient) replicatingTo(to *replica) bool { return len(cl.conns[to.ordinal].appends) > 0 }

// resendOverdue resends the latest call to a follower if it is a single call that has missed its
// deadline. One that only waits for a CPU is not lost, and its copies would lengthen that queue without bound.
// REQUIRES: replicatingTo(to).
func (cl *rpcClient) resendOverdue(to *replica) {
	conn := &cl.conns[to.ordinal]
	if c := conn.appends[len(conn.appends)-1]; c.pipe == nil && c.atCPU == 0 && cl.rep.now() >= c.deadline {
		conn.resent = true
		key := rng.Hash(c.key, uint64(c.deadline))
		cl.transmit(&packet{kind: packetRequest, from: cl.rep, to: to, call: c, key: key})
	}
}

// takeResent returns and clears connection.resent for a follower.
func (cl *rpcClient) takeResent(to *replica) bool {
	conn := &cl.conns[to.ordinal]
	resent := conn.resent
	conn.resent = false
	return resent
}

// abandonAll ends the outstanding calls, which inst has made, one at a time. Requests that are already
// on the network still arrive.
func (cl *rpcClient) abandonAll(inst *instance) {
	for i := range cl.conns {
		conn := &cl.conns[i]
		if conn.vote != nil {
			conn.appends = append(conn.appends, conn.vote)
		}
		for _, c := range conn.appends {
			c.ended = true
			if c.pipe == nil {
				inst.respond(c, raft.RPCResponse{Error: errCallAbandoned})
			}
		}
		*conn = connection{}
	}
	cl.early = nil
}
