package cockroach

import (
	"interleave/txnproto"
	"interleave/txnproto/commit"
)

const (
	// Between the gateway and a leaseholder.
	retryAt        = commit.FirstKind + iota // header: the operation needs a later read timestamp
	resume                                   // at: the transaction has been refreshed
	refresh                                  // refreshRequest
	refreshed                                // at, and a Reason if it has failed
	heartbeat                                // to the anchor, which echoes it
	endTxn                                   // to the anchor: Outcome, the other writers in Shards, and inFlight
	endTxnReply                              // Outcome; if undecided, the record is staged, or was pushed to at
	makeExplicit                             // to the anchor, after an implicit commit
	queryIntent                              // sequence; also from the anchor, for status recovery, which may give a Reason
	intentStatus                             // a Reason if the write is missing, or above Tx.CommitTS
	resolveIntents                           // Outcome and Tx.CommitTS; also from the anchor

	// Between leaseholders.
	intentsResolved
	pushTxn       // push
	txnPushed     // push: the pushee will commit above its timestamp
	queryTxn      // dependents, without the list
	txnDependents // dependents

	// Between the gateway and a leaseholder, under buffered writes.
	commitInBatch // endTxn with the anchor's writes: header, and the other writers in Shards
	writeBatch    // any other writes: header
	batchReply    // batchResult, or a Reason if the writes have failed
)

var messageTypes = []commit.MessageType{
	{Name: "retry-at"},
	{Name: "resume"},
	{Name: "refresh", CPU: true},
	{Name: "refreshed"},
	{Name: "heartbeat-txn"},
	{Name: "end-txn", CPU: true},
	{Name: "end-txn-reply"},
	{Name: "make-explicit", CPU: true},
	{Name: "query-intent", CPU: true},
	{Name: "intent-status"},
	{Name: "resolve-intents", CPU: true},
	{Name: "intents-resolved"},
	{Name: "push-txn"},
	{Name: "txn-pushed"},
	{Name: "query-txn"},
	{Name: "txn-dependents"},
	{Name: "commit-in-batch", CPU: true},
	{Name: "write-batch"},
	{Name: "batch-reply"},
}

// noAnchor is the anchor of a transaction that has not asked for a lock.
const noAnchor txnproto.ShardID = -1

// header is the transaction's state on an operation and on its reply.
type header struct {
	clock           timestamp // the sender's
	readTS, writeTS timestamp
	// The uncertainty interval ends at globalLimit, and for a write that this shard served, at observed:
	// the shard's clock at the transaction's first visit. It is 0 before that.
	globalLimit, observed timestamp
	anchor                txnproto.ShardID // has the transaction record
	noReads               bool             // so the shard may move readTS forward by itself
	seq                   sequence         // of the newest write at this shard
	rows                  int32            // written at this shard
}

func (*header) Bytes() int { return 53 }

// headerBlock allocates headers in blocks, since each operation takes two. They are never reused:
// a copy of their message may still be in flight.
type headerBlock []header

func (b *headerBlock) add(h header) *header {
	if len(*b) == cap(*b) {
		*b = make([]header, 0, min(2*cap(*b)+1, 32))
	}
	*b = append(*b, h)
	return &(*b)[len(*b)-1]
}

// sequence numbers a transaction's batches of writes at one shard, from 1.
type sequence uint32

func (sequence) Bytes() int { return 4 }

type at timestamp

func (at) Bytes() int { return 8 }

// batchResult says that a shard's buffered writes have become intents.
type batchResult struct {
	ts     timestamp // the lowest at which they can commit
	staged bool      // the anchor has replicated a staging record with that timestamp
}

func (batchResult) Bytes() int { return 9 }

type refreshRequest struct {
	to      timestamp
	visited bool // the shard has answered an operation
	spans   int  // the shard remembers them, but they count as sent
}

func (r refreshRequest) Bytes() int { return 9 + 16*r.spans }

// inFlight lists the writes that are not known to be replicated.
type inFlight []write

type write struct {
	shard txnproto.ShardID
	seq   sequence
}

func (w inFlight) Bytes() int { return 8 * len(w) }

// push asks the anchor of the message's transaction, the pushee, to get it out of the pusher's way.
type push struct {
	pusher txnproto.Info
	anchor txnproto.ShardID // the pusher's
	above  timestamp        // a reader's timestamp; 0 if the pusher needs the lock
	clock  timestamp        // the sender's
}

func (*push) Bytes() int { return 48 }

// dependents are the transactions that wait for the message's transaction, which waits for pushee.
type dependents struct {
	pushee txnproto.TxnID
	txns   []txnproto.TxnID // transitive and sorted
	ended  bool
}

func (d *dependents) Bytes() int { return 9 + 8*len(d.txns) }
