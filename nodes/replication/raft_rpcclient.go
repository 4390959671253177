//go:build !webcore

package replication

import (
	"slices"

	"github.com/hashicorp/raft"

	"interleave/sim/event"
	"interleave/sim/rng"
)

// The calling side of RPCs. After a failed call the library backs off for up to ten seconds on
// the bubble's clock, which stands still. So no call of a leader fails while it leads:
//
//   - When a pipelined call misses its deadline, the pipeline is closed. The library then falls
//     back to single calls, without a backoff. As in its own transport, each response restarts
//     the deadline of the next call.
//   - When a single call misses its deadline, it is sent again as soon as a heartbeat reply shows
//     that the follower is reachable and not still writing it. A response to any of its copies
//     completes it.

// connection is an instance's outstanding calls to one peer.
type connection struct {
	appends []*call // AppendEntries and InstallSnapshot, oldest first
	vote    *call
	resent  bool // a single call was, since the library last asked for a pipeline
}

// startCalls starts the calls that the instance has made since the last stimulus.
func (rep *replica) startCalls() {
	for _, c := range rep.inst.trans.take() {
		rep.start(c)
	}
}

// start registers a call that the instance has made and sends it.
func (rep *replica) start(c *call) {
	c.complete()
	c.identify()
	if conn := &rep.inst.conns[c.to.place]; c.kind >= callAppend {
		conn.appends = append(conn.appends, c)
	} else {
		conn.vote, c.transfer = c, c.term == rep.election.transferTerm
	}
	c.sent, c.deadline, c.write = rep.sendTime(), event.Never, rep.writes
	p := packet{kind: packetRequest, from: rep, to: c.to, call: c, key: c.key}
	if c.kind >= callAppend && rep.logs.cfg.sendsBeforeSync() {
		rep.send(&p) // the response waits for the disk instead; the term was synced before the election
	} else {
		rep.post(p)
	}
}

// send puts a request or a response on the network, and arms a request's deadline.
func (rep *replica) send(p *packet) {
	r, c := rep.logs, p.call
	if p.kind == packetRequest {
		if c.ended {
			return
		}
		transfer := event.TransferTime(int64(c.bytes), r.cfg.Net.Config().BytesPerSecond)
		c.deadline = r.loop.Now().Add(r.cfg.CallTimeout + transfer)
		p.bytes = c.stateBytes
	}
	r.net.sendRPC(p)
}

// onResponse completes a call, unless it has ended.
func (rep *replica) onResponse(c *call, a raft.RPCResponse) {
	if c.ended {
		return
	}
	conn := &rep.inst.conns[c.to.place]
	if c.kind < callAppend {
		conn.vote = nil
		rep.finish(c, a)
		rep.collect()
		return
	}
	term, success := appendResult(a)
	if term > c.term {
		rep.observeTerm(term)
		return
	}
	if c.write > rep.syncs {
		// The library counts the leader's copy from the moment it is stored, and would commit too soon.
		c.deadline = event.Never
		rep.lead.early = append(rep.lead.early, earlyResponse{c, a})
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
		rep.extendDeadline(conn.appends[0])
	}
	if f := &rep.lead.followers[c.to.place]; success {
		f.match = max(f.match, c.index)
	}
	rep.acknowledged(c.to, c.sent)
	rep.finish(c, a)
	rep.collect()
	rep.finishTransfer()
}

// earlyResponse is a follower's response to entries that the leader has not synced yet.
type earlyResponse struct {
	call     *call
	response raft.RPCResponse
}

// retryEarlyResponses handles them again after a sync, in order of arrival.
func (rep *replica) retryEarlyResponses() {
	early := rep.lead.early
	rep.lead.early = nil
	for _, e := range early {
		rep.onResponse(e.call, e.response)
	}
}

// extendDeadline gives the oldest call of a pipeline more time, unless its entries have been
// compacted. A follower that has fallen so far behind gets a snapshot, which bounds its backlog.
func (rep *replica) extendDeadline(c *call) {
	if first, _ := rep.store.FirstIndex(); c.index >= first {
		c.deadline = max(c.deadline, rep.logs.loop.Now().Add(rep.logs.cfg.CallTimeout))
	}
}

func appendResult(a raft.RPCResponse) (term uint64, success bool) {
	if r, ok := a.Response.(*raft.InstallSnapshotResponse); ok {
		return r.Term, r.Success
	}
	r := a.Response.(*raft.AppendEntriesResponse)
	return r.Term, r.Success
}

// finish ends c and gives its response to the library.
func (rep *replica) finish(c *call, a raft.RPCResponse) {
	c.ended = true
	p := c.pipe
	if p == nil {
		c.done <- a
		rep.settle()
		return
	}
	// The library ignores a future's error, and closes the pipeline on any response without success.
	if a.Error == nil {
		c.resp = a.Response.(*raft.AppendEntriesResponse)
	}
	// An acknowledgement of committed entries only moves the index from which the library resumes
	// when the pipeline closes. So it can wait until then, and the next one replaces it.
	if c.resp.Success && c.index <= rep.inst.raft.CommitIndex() {
		p.deferred = c
		return
	}
	if !c.resp.Success && p.deferred != nil {
		p.out <- p.deferred
	}
	p.deferred = nil
	p.out <- c
	rep.settle()
}

// expirePipeline closes the pipeline to a follower if its oldest call has missed its deadline.
func (rep *replica) expirePipeline(to *replica) {
	conn := &rep.inst.conns[to.place]
	if len(conn.appends) == 0 {
		return
	}
	oldest := conn.appends[0]
	if oldest.pipe == nil || rep.logs.loop.Now() < oldest.deadline {
		return
	}
	conn.appends = slices.DeleteFunc(conn.appends, func(c *call) bool {
		c.ended = c.pipe == oldest.pipe
		return c.ended
	})
	if !oldest.pipe.closed {
		rep.finish(oldest, raft.RPCResponse{Error: errCallAbandoned})
		rep.collect()
	}
}

// catchUp resumes replication to a follower that has replied to a heartbeat.
func (rep *replica) catchUp(to *replica, commitIndex uint64, writing bool) {
	if calls := rep.inst.conns[to.place].appends; len(calls) > 0 {
		if c := calls[len(calls)-1]; c.pipe == nil && !writing && rep.logs.loop.Now() >= c.deadline {
			rep.inst.conns[to.place].resent = true
			key := rng.Hash(c.key, uint64(c.deadline))
			rep.send(&packet{kind: packetRequest, from: rep, to: to, call: c, key: key})
		}
		return
	}
	// The library sends only when its log grows. A follower that has restarted needs an
	// AppendEntries even if its log is complete, to learn the commit index.
	behind := rep.lead.followers[to.place].match < rep.inst.raft.LastIndex() || commitIndex == 0
	if behind && !rep.lead.writing {
		rep.proposeNoop()
	}
}

// abandonCalls ends the outstanding calls of inst, one stimulus each. Requests that are already
// on the network still arrive.
func (rep *replica) abandonCalls(inst *instance) {
	for i := range inst.conns {
		conn := &inst.conns[i]
		if conn.vote != nil {
			conn.appends = append(conn.appends, conn.vote)
		}
		for _, c := range conn.appends {
			c.ended = true
			if c.pipe == nil {
				rep.finish(c, raft.RPCResponse{Error: errCallAbandoned})
			}
		}
		*conn = connection{}
	}
}
