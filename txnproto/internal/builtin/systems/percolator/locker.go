package percolator

import (
	"slices"

	"interleave/txnproto"
	"interleave/txnproto/commit"
)

// locker is a client while its transaction executes. It tracks the keys that are locked, and retries a
// statement that has locked a row with a conflict:
//
//	client ── lock x, for_update_ts 5 ──► shard    waits for the holder, which commits at 7
//	client ◄─ locked at 7, value ──────── shard
//	client ◄─ timestamp 8 ──────────────► oracle   the new for_update_ts
//
// The value is already the latest, so a statement with one lock needs no second request. It still needs the
// timestamp: an async commit at 7 can be ahead of the oracle, which could then give this transaction
// the same commit_ts.
type locker struct {
	pessimistic bool // and its writes are buffered

	forUpdateTS txnproto.Version
	keys        map[txnproto.Key]struct{} // locked or, if optimistic, read for update

	// Of the current statement:
	locks    int
	conflict bool
	resent   bool
}

func newLocker(s commit.Setting) locker {
	return locker{pessimistic: s.Controller.Writes == txnproto.WritesDeferrable, keys: map[txnproto.Key]struct{}{}}
}

func (l *locker) begin(startTS txnproto.Timestamp) {
	l.forUpdateTS, l.locks, l.conflict, l.resent = txnproto.Version(startTS), 0, false, false
	clear(l.keys)
}

func (l *locker) Request(_ commit.Attempt, _ txnproto.ShardID, ops []txnproto.Op) commit.Payload {
	for i := range ops {
		if l.pessimistic && ops[i].Kind == txnproto.ReadForUpdate {
			ops[i].Snapshot = l.forUpdateTS
		}
	}
	if l.resent {
		return resent{}
	}
	return nil
}

func (l *locker) Response(_ commit.Attempt, _ txnproto.ShardID, ops []txnproto.Op, p commit.Payload) {
	var result lockResult
	if p != nil {
		result = *p.(*lockResult)
	}
	l.conflict = l.conflict || result.conflict
	for i := range ops {
		if op := &ops[i]; (op.Kind == txnproto.ReadForUpdate || op.Kind.Writes()) && !slices.Contains(result.missed, op.Key) {
			l.keys[op.Key] = struct{}{}
			l.locks++
		}
	}
}

func (l *locker) NeedsLock(k txnproto.Key) bool {
	if !l.pessimistic {
		return false
	}
	_, locked := l.keys[k]
	return !locked
}

func (l *locker) HasLocks() bool { return l.pessimistic && len(l.keys) > 0 }

func (l *locker) EndStatement() (retry bool) {
	retry = l.conflict
	l.locks, l.conflict, l.resent = 0, false, retry && l.locks > 1
	return retry
}

func (l *locker) Retry(ts txnproto.Timestamp) (resend bool) {
	l.forUpdateTS = txnproto.Version(ts)
	return l.resent
}

// countKeys returns the number of keys that a commit with the given buffered writes prewrites.
func (l *locker) countKeys(writes []txnproto.Op) int {
	n := len(l.keys)
	for i := range writes {
		if _, locked := l.keys[writes[i].Key]; !locked {
			n++
		}
	}
	return n
}
