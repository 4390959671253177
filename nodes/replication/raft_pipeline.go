package replication

import (
	"time"

	"github.com/hashicorp/raft"
)

// pipeline is a stream of AppendEntries calls to one peer whose responses arrive in order.
//
// If the requests in flight are limited, it has a window. The library's own transport then blocks the goroutine that
// sends, and relies on a commit timer that never fires here. The pipeline therefore takes over whatever the library
// wants to send, and the rpcClient makes the requests when the window allows them.
type pipeline struct {
	t        *transport
	target   raft.ServerAddress
	out      chan raft.AppendFuture
	opened   time.Time
	closed   bool  // set by the goroutine that sends
	deferred *call // the latest response, if the library has not been given it; see instance.respond

	requests, responses stream

	window *sendWindow               // nil until the rpcClient has seen the first entries
	next   raft.AppendEntriesRequest // has all the entries that wait for the window
	grown  bool                      // the window has not been told of the latest entries
}

// AppendEntries implements raft.AppendPipeline.
func (p *pipeline) AppendEntries(req *raft.AppendEntriesRequest, resp *raft.AppendEntriesResponse) (raft.AppendFuture, error) {
	switch {
	case p.closed:
		return nil, raft.ErrPipelineShutdown
	case len(req.Entries) == 0:
		// The previous message already included the new entries. Whether the
		// library makes this second call depends on which goroutine ran first.
		return p.newCall(req, resp), nil
	case p.t.rep.cfg.maxInFlight > 0:
		p.takeOver(req)
		return nil, nil // the library reads only the futures that Consumer delivers
	case !p.t.rep.logs.detecting:
		c := p.newCall(req, resp)
		return c, p.t.enqueue(p.target, c)
	}
	// The library sends one message each time its log grows or its commit timer fires, which here
	// it never does. So the rest of a backlog follows at once. The library continues after the
	// last entry that it finds in req.
	for next := *req; ; {
		c := p.newCall(new(next), new(raft.AppendEntriesResponse))
		c.fill(p.t.rep)
		req.Entries = c.Request().Entries
		last := req.Entries[len(req.Entries)-1]
		if err := p.t.enqueue(p.target, c); err != nil || p.t.rep.store.last().index == last.Index {
			return c, err
		}
		next.Entries, next.PrevLogEntry, next.PrevLogTerm = nil, last.Index, last.Term
	}
}

// takeOver queues the entries of req and the rest of the log. The library continues after the last entry that it finds
// in req.
func (p *pipeline) takeOver(req *raft.AppendEntriesRequest) {
	store := p.t.rep.store
	for l := store.next(req.Entries[len(req.Entries)-1].Index); l != nil; l = store.next(l.Index) {
		req.Entries = append(req.Entries, l)
	}
	if len(p.next.Entries) == 0 {
		p.next = *req
	} else {
		p.next.Entries = append(p.next.Entries, req.Entries...)
	}
	p.grown = true
}

// stored returns the last index that the pipeline has taken over.
func (p *pipeline) stored() uint64 { return p.next.PrevLogEntry + uint64(len(p.next.Entries)) }

// take returns the call for the request that the window has allowed.
func (p *pipeline) take() *call {
	from, last := p.window.take()
	req, n := p.next, int(last-from)
	req.Entries, p.next.Entries = req.Entries[:n:n], req.Entries[n:]
	if n > 0 {
		p.next.PrevLogEntry, p.next.PrevLogTerm = last, req.Entries[n-1].Term
	}
	return p.newCall(&req, new(raft.AppendEntriesResponse))
}

// needsCompacted reports whether an entry that waits for the window is no longer in the log.
func (p *pipeline) needsCompacted() bool {
	first, _ := p.t.rep.store.FirstIndex()
	return len(p.next.Entries) > 0 && p.next.Entries[0].Index < first
}

func (p *pipeline) newCall(req *raft.AppendEntriesRequest, resp *raft.AppendEntriesResponse) *call {
	c := p.t.appendCall(req)
	c.pipe, c.resp = p, resp
	return c
}

// Consumer implements raft.AppendPipeline.
func (p *pipeline) Consumer() <-chan raft.AppendFuture { return p.out }

// Close implements raft.AppendPipeline.
func (p *pipeline) Close() error {
	p.closed = true
	return nil
}
