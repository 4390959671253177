package replication

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"slices"
	"sync"
	"time"

	"github.com/hashicorp/raft"

	"interleave/internal/kernel/event"
)

// errCallAbandoned ends a call whose response is no longer awaited.
var errCallAbandoned = errors.New("call abandoned")

// errDeposed rejects the entries that an instance sends after it has lost its leadership.
var errDeposed = errors.New("leadership lost")

// call is one RPC from an instance to another. A pipelined call is also the library's AppendFuture.
type call struct {
	kind     callKind
	from, to *replica
	term     uint64
	index    uint64 // of the last entry or, without entries, of the preceding one
	bytes    int
	rows     int    // that its entries write
	key      uint64 // determines the network latency
	transfer bool   // a vote request in a leadership transfer

	request    any
	state      []byte // callSnapshot: the snapshot
	stateBytes int    // the snapshot's size including row values; not part of bytes

	// Only the caller uses the remaining fields.
	sent     sendTime   // no later than its first transmission
	deadline event.Time // Never until it is sent
	ended    bool
	write    uint64 // the caller's latest disk write when it made the call

	done chan raft.RPCResponse // delivers the response of a single call
	pipe *pipeline             // nil for a single call
	resp *raft.AppendEntriesResponse

	atCPU int // its requests and responses that have arrived, and wait for a CPU
}

// Error implements raft.Future. The library reads only the response of a pipeline's future.
func (c *call) Error() error { return nil }

// Start implements raft.AppendFuture. The bubble's clock never advances.
func (c *call) Start() time.Time { return c.pipe.opened }

// Request implements raft.AppendFuture.
func (c *call) Request() *raft.AppendEntriesRequest { return c.request.(*raft.AppendEntriesRequest) }

// Response implements raft.AppendFuture.
func (c *call) Response() *raft.AppendEntriesResponse { return c.resp }

// transport is the raft.Transport of an instance. It only queues the instance's calls. The rpcClient
// sends them when the instance is quiescent.
type transport struct {
	rep      *replica
	inst     *instance
	addr     []byte
	conf     *raft.Config
	consumer chan raft.RPC

	mu     sync.Mutex // synchronizes the instance's goroutines; the loop runs only while they are blocked
	out    []*call
	closed bool
}

var (
	_ raft.Transport   = (*transport)(nil)
	_ raft.WithPreVote = (*transport)(nil)
)

func newTransport(rep *replica, inst *instance, conf *raft.Config) *transport {
	// One message is delivered at a time; the buffer lets the loop do it
	// without waiting for the instance.
	return &transport{rep: rep, inst: inst, addr: []byte(rep.name), conf: conf, consumer: make(chan raft.RPC, 4)}
}

// peer returns the replica of the same shard at an address.
func (t *transport) peer(addr raft.ServerAddress) *replica {
	for _, p := range t.rep.shard.replicas {
		if p.name == string(addr) {
			return p
		}
	}
	panic(fmt.Sprintf("nodes: %v has no peer %q", t.rep, addr))
}

// enqueue queues c for the event loop to send.
func (t *transport) enqueue(target raft.ServerAddress, c *call) error {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.closed {
		return errCallAbandoned
	}
	if (c.kind == callAppend || c.kind == callSnapshot) && !t.leads(c.term) {
		return errDeposed
	}
	c.from, c.to = t.rep, t.peer(target)
	t.out = append(t.out, c)
	return nil
}

// leads reports whether the instance is leader in term. The goroutine that
// replicates to a peer may outlive the leadership, in a blocked call or in the backoff after it.
// Its select then finds both the stop signal and entries to send, and chooses at random. Those
// entries need not be sent.
func (t *transport) leads(term uint64) bool {
	r := t.inst.raft
	return r.State() == raft.Leader && r.CurrentTerm() == term
}

// roundTrip queues c and waits for its response.
func (t *transport) roundTrip(target raft.ServerAddress, c *call) (any, error) {
	c.done = make(chan raft.RPCResponse, 1)
	if err := t.enqueue(target, c); err != nil {
		return nil, err
	}
	a := <-c.done
	return a.Response, a.Error
}

// drain removes and returns the queued calls. They are sorted by content, because the instance's
// goroutines may have run in any order. The result is valid until the next input.
func (t *transport) drain() []*call {
	out := t.out
	t.out = out[:0]
	if len(out) > 1 {
		slices.SortStableFunc(out, func(a, b *call) int {
			return cmp.Or(a.to.index-b.to.index, int(a.kind)-int(b.kind), cmp.Compare(a.term, b.term), cmp.Compare(a.index, b.index), a.bytes-b.bytes)
		})
	}
	return out
}

// close makes every later call fail at once.
func (t *transport) close() { t.closed, t.out = true, nil }

// Consumer implements raft.Transport. NewRaft calls it after validating the configuration and before
// copying it, which is the only moment at which timeouts can be set to zero. The library then
// creates no timer for them, instead of one for each message that would never fire.
func (t *transport) Consumer() <-chan raft.RPC {
	t.conf.HeartbeatTimeout, t.conf.CommitTimeout = 0, 0
	return t.consumer
}

// LocalAddr implements raft.Transport.
func (t *transport) LocalAddr() raft.ServerAddress { return raft.ServerAddress(t.rep.name) }

// EncodePeer implements raft.Transport.
func (t *transport) EncodePeer(_ raft.ServerID, addr raft.ServerAddress) []byte {
	if addr == t.LocalAddr() { // in every message
		return t.addr
	}
	return []byte(addr)
}

// DecodePeer implements raft.Transport.
func (t *transport) DecodePeer(b []byte) raft.ServerAddress {
	for _, p := range t.rep.shard.replicas {
		if p.name == string(b) {
			return raft.ServerAddress(p.name) // without allocating
		}
	}
	return raft.ServerAddress(b)
}

// SetHeartbeatHandler implements raft.Transport. The library never sends
// heartbeats of its own, so the handler is not needed.
func (t *transport) SetHeartbeatHandler(func(raft.RPC)) {}

// appendCall returns the call for an AppendEntries request.
func (t *transport) appendCall(req *raft.AppendEntriesRequest) *call {
	c := &call{kind: callAppend, request: req, term: req.Term, index: req.PrevLogEntry, bytes: appendHeaderBytes}
	for _, l := range req.Entries {
		c.count(l, t.rep.store.valueBytes)
	}
	return c
}

// count records that l is now the last entry of c.
func (c *call) count(l *raft.Log, valueBytes int) {
	c.index = l.Index
	c.bytes += logBytes(l, valueBytes)
	if l.Type == raft.LogCommand {
		c.rows += commandRows(l.Data)
	}
}

// AppendEntries implements raft.Transport.
func (t *transport) AppendEntries(_ raft.ServerID, target raft.ServerAddress, req *raft.AppendEntriesRequest, resp *raft.AppendEntriesResponse) error {
	a, err := t.roundTrip(target, t.appendCall(req))
	if err == nil {
		*resp = *a.(*raft.AppendEntriesResponse)
	}
	return err
}

// RequestVote implements raft.Transport.
func (t *transport) RequestVote(_ raft.ServerID, target raft.ServerAddress, req *raft.RequestVoteRequest, resp *raft.RequestVoteResponse) error {
	a, err := t.roundTrip(target, &call{kind: callVote, request: req, term: req.Term, index: req.LastLogIndex, bytes: appendHeaderBytes})
	if err == nil {
		*resp = *a.(*raft.RequestVoteResponse)
	}
	return err
}

// RequestPreVote implements raft.WithPreVote.
func (t *transport) RequestPreVote(_ raft.ServerID, target raft.ServerAddress, req *raft.RequestPreVoteRequest, resp *raft.RequestPreVoteResponse) error {
	a, err := t.roundTrip(target, &call{kind: callPreVote, request: req, term: req.Term, index: req.LastLogIndex, bytes: appendHeaderBytes})
	if err == nil {
		*resp = *a.(*raft.RequestPreVoteResponse)
	}
	return err
}

// InstallSnapshot implements raft.Transport.
func (t *transport) InstallSnapshot(_ raft.ServerID, target raft.ServerAddress, req *raft.InstallSnapshotRequest, resp *raft.InstallSnapshotResponse, data io.Reader) error {
	state, err := io.ReadAll(data)
	if err != nil {
		return err
	}
	a, err := t.roundTrip(target, &call{
		kind: callSnapshot, request: req, term: req.Term, index: req.LastLogIndex,
		bytes: appendHeaderBytes, state: state, stateBytes: len(state) + t.rep.snapshots.payloadBytes(),
	})
	if err == nil {
		*resp = *a.(*raft.InstallSnapshotResponse)
	}
	return err
}

// TimeoutNow implements raft.Transport.
func (t *transport) TimeoutNow(_ raft.ServerID, target raft.ServerAddress, req *raft.TimeoutNowRequest, resp *raft.TimeoutNowResponse) error {
	a, err := t.roundTrip(target, &call{kind: callTimeoutNow, request: req, bytes: appendHeaderBytes})
	if err == nil {
		*resp = *a.(*raft.TimeoutNowResponse)
	}
	return err
}

// AppendEntriesPipeline implements raft.Transport.
func (t *transport) AppendEntriesPipeline(_ raft.ServerID, target raft.ServerAddress) (raft.AppendPipeline, error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.closed {
		return nil, errCallAbandoned
	}
	// If a resent call had been allowed to fail, the library would have sent the whole backlog in
	// single calls. Refusing the pipeline has the same effect.
	peer := t.peer(target)
	if t.rep.client.takeResent(peer) && t.rep.store.last().index > t.rep.leader.followers[peer.ordinal].match+uint64(t.rep.cfg.maxBatch()) {
		return nil, raft.ErrPipelineReplicationNotSupported
	}
	p := &pipeline{t: t, target: target, opened: time.Now(), out: make(chan raft.AppendFuture, 4)}
	t.rep.client.conns[peer.ordinal].pipe = p
	return p, nil
}

// normalize makes a leader's request independent of goroutine scheduling, by giving it the content that
// it would have if the library's main goroutine had run first. It sets the current commit index, and
// fills a single call with entries that the peer may lack. The goroutine that waits for the response
// derives the peer's progress from the modified request.
func (c *call) normalize() {
	req, ok := c.request.(*raft.AppendEntriesRequest)
	inst := c.from.inst
	if !ok || !inst.trans.leads(req.Term) {
		return
	}
	req.LeaderCommitIndex = c.from.commitIndex()
	if c.pipe != nil {
		return // no goroutine waits, and the next message begins where this one ended
	}
	c.fill(c.from)
	// The library reuses the request while copies of it may still be on the network.
	frozen := *req
	c.request = &frozen
}

// fill adds entries up to a full batch. A message never ends just before the first entry of a
// term: whether the library would send that one next, or open a pipeline first, depends on which
// goroutine ran first when it became leader.
func (c *call) fill(leader *replica) {
	req, s := c.Request(), leader.store
	for l := s.next(c.index); l != nil && (len(req.Entries) < leader.cfg.maxBatch() || l.Type == raft.LogNoop); l = s.next(c.index) {
		req.Entries = append(req.Entries, l)
		c.count(l, s.valueBytes)
	}
}
