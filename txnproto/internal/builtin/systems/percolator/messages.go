package percolator

import (
	"encoding/binary"

	"interleave/txnproto"
	"interleave/txnproto/commit"
)

// The committer also sends commit.Decide. Its calls are answered with commit.Vote or commit.Ack, whose
// outcome is Undecided if the shard holds the lock.
const (
	prewrite      = commit.FirstKind + iota // committer to shard, with a *plan
	checkPrewrite                           // committer to shard, after a prewrite has timed out
	commitPrimary                           // committer to primary
	heartbeat                               // committer to primary, and back
	keyIsLocked                             // shard to resolver; this and the next three have a *query
	checkStatus                             // resolver to shard
	txnStatus                               // shard to resolver
	resolveLock                             // resolver to shard
	scanLocks                               // shard to shard, with a txnList
	unlocked                                // its answer
)

var messageTypes = []commit.MessageType{
	{Name: "prewrite", CPU: true},
	{Name: "check-prewrite", CPU: true},
	{Name: "commit-primary", CPU: true},
	{Name: "txn-heartbeat"},
	{Name: "key-is-locked"},
	{Name: "check-txn-status", CPU: true},
	{Name: "txn-status"},
	{Name: "resolve-lock", CPU: true},
	{Name: "scan-locks", CPU: true},
	{Name: "unlocked"},
}

// mode is the way in which a transaction commits.
type mode uint8

const (
	twoPhase mode = iota
	asyncCommit
	onePhase
)

// plan is what a prewrite, and then its lock, says about the transaction.
type plan struct {
	mode        mode
	shards      []txnproto.ShardID // the primary first
	minCommitTS txnproto.Timestamp // 0 under twoPhase
}

func (p *plan) Bytes() int { return 9 + 4*len(p.shards) }

// encode returns the Data of a lock's record. forUpdate lists the keys that are locked but not written.
func (p *plan) encode(forUpdate []txnproto.Key) []byte {
	data := binary.AppendUvarint([]byte{byte(p.mode)}, uint64(p.minCommitTS))
	for _, k := range forUpdate {
		data = binary.AppendUvarint(data, uint64(k))
	}
	return data
}

// decode is the inverse of encode.
func decode(r *commit.Record) (p plan, forUpdate []txnproto.Key) {
	data := r.Data[1:]
	next := func() uint64 {
		x, n := binary.Uvarint(data)
		data = data[n:]
		return x
	}
	p = plan{mode(r.Data[0]), append([]txnproto.ShardID(nil), r.Shards...), txnproto.Timestamp(next())}
	for len(data) > 0 {
		forUpdate = append(forUpdate, txnproto.Key(next()))
	}
	return p, forUpdate
}

// query is the state of one lock resolution. It travels with the messages, so a resolver has none.
type query struct {
	plan                       // minCommitTS is the highest of the locks checked so far
	owner     txnproto.Info    // its CommitTS is set once the outcome is committed
	metAt     txnproto.ShardID // where the lock is in the way
	asked     int              // index in shards
	expired   bool             // the TTL of the lock that was met and, once it has answered, of the primary
	abandoned bool             // the resolver is the owner's client, which has moved on
}

func (q *query) Bytes() int { return 24 + q.plan.Bytes() }

// lockResult travels with the reply to lock requests, unless all have succeeded without a conflict.
type lockResult struct {
	conflict bool           // a row was locked although it is newer than for_update_ts
	missed   []txnproto.Key // not locked: skipped or refused
}

func (r *lockResult) Bytes() int { return 8 + 8*len(r.missed) }

// resent marks the operations of a statement that is sent again.
type resent struct{}

func (resent) Bytes() int { return 0 }

type txnList []txnproto.TxnID

func (l txnList) Bytes() int { return 8 * len(l) }
