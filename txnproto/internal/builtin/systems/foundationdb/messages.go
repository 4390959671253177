package foundationdb

import (
	"interleave/internal/kernel/event"
	"interleave/txnproto"
	"interleave/txnproto/commit"
)

// Each request is followed by its reply.
const (
	getReadVersion = commit.FirstKind + iota // client → GRV proxy
	readVersion
	getLiveVersion // GRV proxy → sequencer
	liveVersion
	confirmEpoch // GRV proxy → log
	epochConfirmed
	commitTxn // client → commit proxy
	commitReply
	getCommitVersion // commit proxy → sequencer
	commitVersion
	resolve // commit proxy → resolver
	resolved
	push // commit proxy → log
	pushed
	reportVersion // commit proxy → sequencer
	versionReported
	peek          // storage server → log
	peeked        // one for each committed batch from then on
	getGeneration // client or storage server → controller
	gotGeneration
	ping // controller → service
	pong
	lockLog // controller → log
	logLocked
	recruitLog // controller → log
	logRecruited
	knownCommitted // commit proxy → log; no reply
	pop            // storage server → log; no reply
)

var messages = []commit.MessageType{
	{Name: "get-read-version", CPU: true},
	{Name: "read-version"},
	{Name: "get-live-version", CPU: true},
	{Name: "live-version"},
	{Name: "confirm-epoch"},
	{Name: "epoch-confirmed"},
	{Name: "commit-txn", CPU: true},
	{Name: "commit-reply"},
	{Name: "get-commit-version", CPU: true},
	{Name: "commit-version"},
	{Name: "resolve", CPU: true},
	{Name: "resolved"},
	{Name: "push", CPU: true},
	{Name: "pushed"},
	{Name: "report-version", CPU: true},
	{Name: "version-reported"},
	{Name: "peek"},
	{Name: "mutations"},
	{Name: "get-generation", FailureDetection: true},
	{Name: "generation", FailureDetection: true},
	{Name: "ping", FailureDetection: true},
	{Name: "pong", FailureDetection: true},
	{Name: "lock-log"},
	{Name: "log-locked"},
	{Name: "recruit-log"},
	{Name: "log-recruited"},
	{Name: "known-committed"},
	{Name: "pop"},
}

// header is the payload of most messages within an epoch, and the start of the others.
type header struct {
	epoch         int
	batch         int // numbers a proxy's batches
	size          int // transactions in the batch
	prev, version version
	sentAt        event.Time // of confirmEpoch, for a counter
}

const headerBytes = 32

func (header) Bytes() int     { return headerBytes }
func (h header) head() header { return h }

// versionOf returns the commit version of the batch's i-th transaction.
func (h header) versionOf(i int) version { return h.version - version(h.size-1-i) }

func headerOf(m *commit.Message) header { return m.Payload.(interface{ head() header }).head() }

// answer sends the reply to m.
func answer(env commit.ServiceEnv, m *commit.Message, p commit.Payload) {
	out := m.Reply(m.Kind + 1)
	out.Payload = p
	env.Send(out)
}

// keyRange is a conflict range: the keys from lo up to, but not including, hi.
type keyRange struct{ lo, hi txnproto.Key }

// conflictRanges is what a resolver needs of a transaction.
type conflictRanges struct {
	readVersion version
	reads       []keyRange
	writes      []txnproto.Key
}

func (c *conflictRanges) bytes() int { return 8 + 16*len(c.reads) + 8*len(c.writes) }

// commitRequest is the payload of commitTxn, whose Puts are the mutations.
type commitRequest struct {
	header
	conflictRanges
}

func (r *commitRequest) Bytes() int { return headerBytes + r.bytes() }

type resolveRequest struct {
	header
	committed version // no batch up to it will be asked about again
	txns      []conflictRanges
}

func (r *resolveRequest) Bytes() int {
	n := headerBytes
	for i := range r.txns {
		n += r.txns[i].bytes()
	}
	return n
}

type resolveReply struct {
	header
	verdicts []txnproto.AbortReason // by transaction
}

func (r *resolveReply) Bytes() int { return headerBytes + len(r.verdicts) }

// mutations are the writes of one transaction at one storage server. tx.CommitTS is their version.
type mutations struct {
	tx    txnproto.Info
	shard txnproto.ShardID
	puts  []txnproto.Put
	bytes int
}

func bytesOf(list []*mutations) (n int) {
	for i := range list {
		n += list[i].bytes
	}
	return n
}

// logBatch is the payload of push, and a record of a log.
type logBatch struct {
	header
	proxy txnproto.ShardID
	txns  []*mutations
}

func (b *logBatch) Bytes() int { return headerBytes + bytesOf(b.txns) }

// cursor is the payload of peek and pop. term orders the leaders of a shard.
type cursor struct {
	term    txnproto.Version
	version version
}

func (cursor) Bytes() int { return 16 }

// chunk has all of a storage server's mutations in (after, through] that it has not popped. The message
// repeats their writes as Puts, which gives it its size and its CPU time.
type chunk struct {
	term           txnproto.Version
	epoch          int // of the log
	after, through version
	txns           []*mutations
	sentAt         event.Time // for a counter
}

func (c *chunk) Bytes() int { return headerBytes + 16*len(c.txns) }
