package replica

import (
	"slices"

	"interleave/txnproto"
	"interleave/txnproto/commit"
	"interleave/txnproto/engine/wire"
)

// forwarder takes clients' transactions, and sends them to their homes.
type forwarder struct {
	s       *Shard
	lookups *Batcher
	clients map[txnproto.ClientID]*submissions
}

// submissions is what a forwarder knows of one client's attempts.
type submissions struct {
	admitted txnproto.TxnID // the newest
	fenced   txnproto.TxnID // the newest that was reported as aborted
	result   commit.Result  // of admitted
}

// lookup asks another partition of the region for the homes of a batch's rows. Homes do not move, so the reply only
// costs time and bandwidth.
type lookup struct {
	batch   *lookupBatch
	rows    int
	transit wire.Parts // of the request and its reply
}

type lookupReply lookup

type lookupBatch struct {
	entries Batch
	missing int // replies
}

const keyBytes = 8

func (l *lookup) Bytes() int      { return keyBytes * l.rows }
func (l *lookupReply) Bytes() int { return keyBytes * l.rows }
func (*lookup) Name() string      { return "look up homes" }
func (*lookupReply) Name() string { return "homes" }

// forwarded is a single-home transaction on its way to another region.
type forwarded Entry

func (f *forwarded) Bytes() int { return (*Entry)(f).Bytes() }
func (*forwarded) Name() string { return "forward to home" }

// outcome tells a forwarder the result of a transaction, in case the reply to the client is lost.
type outcome struct {
	tx     *txnproto.Info
	result commit.Result
}

func (*outcome) Bytes() int { return 0 }

func (f *forwarder) client(c txnproto.ClientID) *submissions {
	if f.clients[c] == nil {
		f.clients[c] = &submissions{}
	}
	return f.clients[c]
}

// Submit implements commit.Replica.
func (f *forwarder) Submit(in commit.Input, claims []txnproto.Claim) bool {
	s, c := f.s, f.client(in.Tx.Client)
	if in.Tx.ID <= c.fenced {
		return false
	}
	c.admitted, c.result = in.Tx.ID, commit.Result{Outcome: txnproto.Undecided}
	e := Entry{Txn: s.newTxn(in, claims)}
	s.Host.Expect(in.Tx.ID, len(e.parts))
	if s.design.Lookup > 0 && s.Geography.Regions > 1 && slices.ContainsFunc(e.parts, func(p part) bool { return p.partition != s.Partition }) {
		f.lookups.Add(e)
	} else {
		f.forward(e)
	}
	return true
}

// lookUp sends a request to each other partition in which the batch has claims.
func (f *forwarder) lookUp(entries Batch) {
	s, batch := f.s, &lookupBatch{entries: entries}
	rows := make([]int, s.Geography.Partitions)
	for i := range entries {
		for _, p := range entries[i].parts {
			rows[p.partition] += len(p.claims)
		}
	}
	for partition, n := range rows {
		if n > 0 && partition != s.Partition {
			batch.missing++
			s.Post(s.Geography.Shard(s.Region, partition), &lookup{batch: batch, rows: n})
		}
	}
}

func (f *forwarder) onLookupReply(r *lookupReply) {
	if r.batch.missing--; r.batch.missing == 0 {
		r.batch.entries.AddWaits(r.transit) // the lookups run in parallel, so only the last counts
		for _, e := range r.batch.entries {
			f.forward(e)
		}
	}
}

func (f *forwarder) forward(e Entry) {
	switch s := f.s; {
	case len(e.Homes) > 1:
		s.design.Order(e)
	case e.Homes[0] == s.Region:
		s.AddToBatch(e)
	default:
		s.Post(s.Geography.Shard(e.Homes[0], e.replier), (*forwarded)(&e))
	}
}

func (f *forwarder) onOutcome(o *outcome) {
	if c := f.client(o.tx.Client); c.admitted == o.tx.ID {
		c.result = o.result
	}
}

// Status implements commit.Replica. An admitted transaction always executes in the end, and any other is fenced.
func (f *forwarder) Status(tx *txnproto.Info) commit.Result {
	switch c := f.client(tx.Client); {
	case c.admitted == tx.ID:
		return c.result
	case c.admitted > tx.ID: // the query is stale
		return commit.Result{Outcome: txnproto.Undecided}
	default:
		c.fenced = max(c.fenced, tx.ID)
		return commit.Result{Outcome: txnproto.Aborted, Reason: txnproto.RPCTimeout}
	}
}
