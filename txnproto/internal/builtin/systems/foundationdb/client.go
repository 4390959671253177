package foundationdb

import (
	"slices"
	"time"

	"interleave/internal/kernel/rng"
	"interleave/txnproto"
	"interleave/txnproto/commit"
)

// client is the client library. It gets a read version, collects the read conflict ranges, and sends
// them to a commit proxy with the buffered writes.
type client struct {
	a   commit.Attempt
	gen *generation // the newest that it knows

	readVersion version
	reads       []keyRange

	request  commit.Message // unanswered, or zero
	patience time.Duration
}

var _ commit.Interceptor = (*client)(nil)

func (c *client) Begin(a commit.Attempt) {
	if c.a = a; c.gen == nil {
		c.gen = firstGeneration(a.Setting().Params)
	}
	c.reads = c.reads[:0]
	c.call(c.readVersionRequest())
}

func (c *client) readVersionRequest() commit.Message {
	return commit.Message{Kind: getReadVersion, To: c.gen.grvProxy, Payload: header{epoch: c.gen.epoch}}
}

func (c *client) Request(_ commit.Attempt, _ txnproto.ShardID, ops []txnproto.Op) commit.Payload {
	for i := range ops {
		op := &ops[i]
		op.Snapshot = txnproto.Version(c.readVersion)
		if op.Kind == txnproto.Scan {
			c.reads = append(c.reads, keyRange{op.Key, op.End})
		} else if op.Kind.Reads() {
			c.reads = append(c.reads, keyRange{op.Key, op.Key + 1})
		}
	}
	return nil
}

// Response ends the conflict range of a scan with a limit where the scan has ended.
func (c *client) Response(_ commit.Attempt, _ txnproto.ShardID, ops []txnproto.Op, _ commit.Payload) {
	if op := &ops[0]; op.Kind == txnproto.Scan && len(ops) == 1 {
		c.reads[len(c.reads)-1].hi = op.End
	}
}

func (c *client) Start(a commit.Attempt) {
	a.Release() // storage servers take no part in a commit
	r := &commitRequest{header{epoch: c.gen.epoch}, conflictRanges{readVersion: c.readVersion, reads: slices.Compact(slices.Clone(c.reads))}}
	writes := a.Writes()
	r.writes = make([]txnproto.Key, len(writes))
	puts := make([]txnproto.Put, len(writes))
	for i, op := range writes {
		r.writes[i], puts[i] = op.Key, txnproto.Put{Key: op.Key, Value: op.Value, Deleted: op.Kind == txnproto.Delete}
	}
	proxy := c.gen.commitProxies[int(a.Tx().Client)%len(c.gen.commitProxies)]
	c.call(commit.Message{Kind: commitTxn, To: proxy, Puts: puts, Payload: r})
}

func (c *client) Reply(a commit.Attempt, m *commit.Message) {
	switch {
	case m.Kind == gotGeneration:
		c.onGeneration(m.Payload.(generationReply))
	case m.Kind != c.request.Kind+1: // a duplicate
	case m.Kind == readVersion:
		c.request, c.readVersion = commit.Message{}, headerOf(m).version
		a.Proceed()
	default:
		a.Tx().CommitTS = m.Tx.CommitTS
		a.Finish(m.Outcome, m.Reason)
	}
}

// onGeneration moves to a new epoch. A commit in progress has had an unknown result until now.
func (c *client) onGeneration(g generationReply) {
	if g.epoch <= c.gen.epoch {
		return
	}
	switch c.gen = g.generation; {
	case c.request.Kind == getReadVersion:
		c.send(c.readVersionRequest())
	case c.request.Kind != commitTxn:
	case g.committed == c.a.Tx().ID:
		c.a.Finish(txnproto.Committed, txnproto.NoReason)
	default:
		c.a.Finish(txnproto.Aborted, txnproto.LeaderChange)
	}
}

// call sends m until it is answered, or its epoch is known to have ended.
func (c *client) call(m commit.Message) {
	c.patience = c.a.Timeout() / 2
	c.send(m)
	if c.a.MayFail() {
		c.a.After(c.patience, uint64(m.Kind))
	}
}

// send makes m the unanswered request.
func (c *client) send(m commit.Message) {
	m.Series = rng.Hash(uint64(c.a.Tx().ID), uint64(c.gen.epoch))
	c.request = m
	c.a.SendOutOfBand(m)
}

func (c *client) Timer(kind uint64) {
	if kind != uint64(c.request.Kind) {
		return
	}
	c.a.SendOutOfBand(c.request)
	c.a.SendOutOfBand(commit.Message{Kind: getGeneration, To: controllerAddress})
	c.patience = min(2*c.patience, 2*c.a.Timeout())
	c.a.After(c.patience, kind)
}

// Timeout has nothing to do: the client makes no calls to shards, and its own timer goes on.
func (*client) Timeout(commit.Attempt, txnproto.AbortReason) {}

func (*client) Stamped(commit.Attempt) { panic("foundationdb: versions come from the sequencer") }
