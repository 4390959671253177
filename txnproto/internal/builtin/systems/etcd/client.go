package etcd

import (
	"slices"

	"interleave/internal/kernel/event"
	"interleave/txnproto"
	"interleave/txnproto/commit"
)

// client is the client library's part of a transaction. The engine keeps its write set.
type client struct {
	options
	revision txnproto.Version // of the first read; 0 before it
	oldest   txnproto.Version // the lowest revision of any read
	readSet  map[txnproto.Key]txnproto.Row
	keys     []txnproto.Key // of readSet, in order of reading
	guards   []commit.Guard
	request  *txnRequest

	// prefetch has the rows that the previous attempt's txn returned when it failed.
	prefetch         map[txnproto.Key]txnproto.Row
	prefetchRevision txnproto.Version
	prefetchedAt     event.Time
}

var (
	_ commit.Interceptor = (*client)(nil)
	_ commit.Cache       = (*client)(nil)
)

func newClient() commit.Driver {
	return &client{readSet: map[txnproto.Key]txnproto.Row{}, prefetch: map[txnproto.Key]txnproto.Row{}}
}

// Begin implements commit.Interceptor.
func (c *client) Begin(a commit.Attempt) {
	c.options = optionsOf(a.Setting().Params)
	c.revision, c.keys, c.guards = 0, c.keys[:0], c.guards[:0]
	clear(c.readSet)
	// The STM retries at once. To back off, an application starts a new one, which has no rows.
	if a.Tx().Attempt == 1 || a.Now() > c.prefetchedAt {
		clear(c.prefetch)
	}
	a.Proceed()
}

// Cached implements commit.Cache.
func (c *client) Cached(k txnproto.Key) (txnproto.Row, bool) {
	if row, ok := c.readSet[k]; ok {
		return row, true
	}
	row, ok := c.prefetch[k]
	if ok {
		c.observe(c.prefetchRevision)
		c.add(row)
	}
	return row, ok
}

// Request implements commit.Interceptor.
func (c *client) Request(_ commit.Attempt, _ txnproto.ShardID, ops []txnproto.Op) commit.Payload {
	switch {
	case !ops[0].Kind.Reads():
		return nil
	case c.revision == 0 || c.repeatableReads():
		return getRequest{linearizable: c.linearizable}
	default:
		return getRequest{revision: c.revision}
	}
}

// Response implements commit.Interceptor.
func (c *client) Response(_ commit.Attempt, _ txnproto.ShardID, _ []txnproto.Op, p commit.Payload) {
	got, ok := p.(*getResponse)
	if !ok {
		return
	}
	c.observe(got.revision)
	for _, row := range got.rows {
		c.add(row)
	}
	c.guards = append(c.guards, got.ranges...)
}

func (c *client) observe(revision txnproto.Version) {
	if c.revision == 0 {
		c.revision, c.oldest = revision, revision
	}
	c.oldest = min(c.oldest, revision)
}

// add puts a row into the read set.
func (c *client) add(row txnproto.Row) {
	if _, ok := c.readSet[row.Key]; !ok {
		c.readSet[row.Key], c.keys = row, append(c.keys, row.Key)
		c.guards = append(c.guards, unchanged(row.Key, row.Version))
	}
}

// unchanged returns the guard that k has not been written after a revision.
func unchanged(k txnproto.Key, since txnproto.Version) commit.Guard {
	return commit.Guard{Key: k, End: k + 1, Version: since}
}

// Start implements commit.Driver.
func (c *client) Start(a commit.Attempt) {
	c.request = &txnRequest{guards: slices.Clone(c.guards), readOnly: len(a.Writes()) == 0, linearizable: c.linearizable}
	if c.serializableSnapshot() && c.revision != 0 {
		for _, write := range a.Writes() {
			c.request.guards = append(c.request.guards, unchanged(write.Key, c.oldest))
		}
		c.request.gets = slices.Clone(c.keys)
	}
	c.send(a)
}

func (c *client) send(a commit.Attempt) {
	a.Call(a.Join(0), commit.Message{Kind: txn, Payload: c.request})
}

// Timeout implements commit.Driver. The txn may have been applied, so only the server can say.
func (c *client) Timeout(a commit.Attempt, _ txnproto.AbortReason) { c.send(a) }

// Reply implements commit.Driver.
func (c *client) Reply(a commit.Attempt, m *commit.Message) {
	if _, ok := a.Answered(m.From, txn); !ok {
		return
	}
	if m.Ballot.Wrote > 0 { // the answer to a repeated txn has no count
		a.Merge(m.Ballot)
	}
	clear(c.prefetch)
	if got, ok := m.Payload.(*getResponse); ok {
		c.prefetchRevision, c.prefetchedAt = got.revision, a.Now()
		for _, row := range got.rows {
			c.prefetch[row.Key] = row
		}
	}
	a.Finish(m.Outcome, m.Reason)
}

// Stamped implements commit.Driver. It is not called: the server assigns revisions.
func (c *client) Stamped(commit.Attempt) {}
