package client

import (
	"slices"

	"interleave/txnproto"
	"interleave/txnproto/engine/wire"
)

// predeclared implements the execution interface by locking the program's read/write set before the program runs,
// as conservative two-phase locking does. The phases are:
//
//	lock      send one message per shard, in shard order, which prevents deadlocks
//	execute   run the program on the rows returned with the locks, without messages; a row that was
//	          declared only for a blind write is not returned (see rowFetch)
//	flush     send the cached writes to all their shards in parallel
//	commit    commit as the wrapped execution does
//
// A program that scans runs interactively once it has its locks: only the shards know which rows a
// range contains, including the program's own writes.
type predeclared struct {
	accessSet
	locks lockRequests
	fetch rowFetch
	flush writeFlush

	// list holds the declared locks in the order of acquisition. If the cache is active, list[i] is the lock on
	// cache.rows[i].
	list    []ShardLock
	cache   rowCache      // the rows returned with the locks
	message []txnproto.Op // the operations of the latest message
}

func newPredeclared(s *session, inner execution) *predeclared {
	p := &predeclared{accessSet: newAccessSet(s, inner, txnproto.CannotLock), cache: rowCache{s: s}}
	p.locks.p, p.fetch.p, p.flush.p = p, p, p
	return p
}

func (p *predeclared) begin() { p.find(p) }

// onAccessSet requests the locks for the declared operations; see LockSet.
func (p *predeclared) onAccessSet(declared []txnproto.Op) {
	p.list = LockSet(p.list, declared, p.s.c.cluster)
	p.cache.clear()
	p.locks.start()
}

func (p *predeclared) run(op *txnproto.Op, then resultHandler) {
	at, ok := p.cachedRow(op)
	switch {
	case !ok:
		p.accessSet.run(op, then)
	case op.Kind.Reads() && p.list[at].Op.LockOnly && !p.cache.rows[at].Own:
		p.fetch.start(op, at, then)
	default:
		p.runCached(op, at, then)
	}
}

// cachedRow returns the index of op's row in the cache. It reports false if the cache is not in use, or if no
// declared lock covers op. In the second case, op is sent to its shard, which refuses it.
func (p *predeclared) cachedRow(op *txnproto.Op) (int, bool) {
	if !p.cache.active() || op.Kind == txnproto.Scan {
		return 0, false
	}
	at, found := slices.BinarySearchFunc(p.list, ShardLock{Op: *op, Shard: p.s.c.cluster.ShardOf(op.Key)}, compareLocks)
	return at, found && (!op.Kind.Writes() || p.list[at].Op.Kind == txnproto.LockExclusive)
}

// runCached performs op on the cached row with the given index.
func (p *predeclared) runCached(op *txnproto.Op, at int, then resultHandler) {
	result, reason := p.cache.apply(op, at)
	if reason != txnproto.NoReason {
		p.s.attempt.abortOp(reason)
		return
	}
	then.onResult(result)
}

func (p *predeclared) runBatch(ops []txnproto.Op, then resultHandler) {
	if p.cache.active() {
		p.s.serial.start(ops, &p.s.attempt, then)
		return
	}
	p.execution.runBatch(ops, then)
}

func (p *predeclared) rollBackTo(target savepointID) {
	if p.cache.active() {
		// The writes are still in the client's cache, so the rollback needs no message to the shards.
		p.cache.rollBackTo(target)
		p.s.attempt.advance(nil)
		return
	}
	p.execution.rollBackTo(target)
}

func (p *predeclared) commit() {
	if p.cache.dirty() {
		p.flush.start()
		return
	}
	p.execution.commit()
}

// lockRequests acquires the declared locks, one shard after another.
type lockRequests struct {
	p       *predeclared
	next    int  // the index of the next lock to request
	caching bool // whether the shards return the rows with the locks, for the client to cache
}

func (l *lockRequests) start() {
	p := l.p
	l.next = 0
	l.caching = !p.s.c.cfg.OneByOne && !slices.ContainsFunc(p.list, func(lock ShardLock) bool { return lock.Op.LocksRange() })
	if !l.caching {
		for i := range p.list {
			p.list[i].Op.LockOnly = true
		}
	}
	l.sendNext()
}

// sendNext requests all locks at the next shard. After the last shard, it starts the program.
func (l *lockRequests) sendNext() {
	p := l.p
	if l.next == len(p.list) {
		p.execution.begin()
		return
	}
	shard := p.list[l.next].Shard
	p.message = p.message[:0]
	for ; l.next < len(p.list) && p.list[l.next].Shard == shard; l.next++ {
		p.message = append(p.message, p.list[l.next].Op)
	}
	p.s.ops.sendSeveral(shard, p.message, blameKey, l)
}

func (l *lockRequests) onReply(m *wire.Message) {
	if l.caching {
		for i := range m.Results {
			l.p.cache.add(&m.Results[i].Row)
		}
	}
	l.sendNext()
}

// rowFetch handles a read of a row that the program declared only for a blind write. The shard did not return the
// row with its lock, so rowFetch reads the row from the shard.
type rowFetch struct {
	p    *predeclared
	op   txnproto.Op // the program's operation
	at   int         // the index of op's row in the cache
	then resultHandler
}

func (f *rowFetch) start(op *txnproto.Op, at int, then resultHandler) {
	s := f.p.s
	f.op, f.at, f.then = *op, at, then
	s.attempt.setOp(&txnproto.Op{Kind: txnproto.Read, Key: f.op.Key}, blameNone)
	s.ops.send(f.p.list[at].Shard, f)
}

func (f *rowFetch) onReply(m *wire.Message) {
	p := f.p
	p.cache.set(f.at, &m.Result.Row)
	p.list[f.at].Op.LockOnly = false
	p.s.attempt.setOp(&f.op, blameKey)
	p.runCached(&f.op, f.at, f.then)
}

// writeFlush sends the cached writes to their shards in parallel, and then commits.
type writeFlush struct{ p *predeclared }

// start sends the writes. REQUIRES: the cache is dirty.
func (f *writeFlush) start() {
	p, s, rows := f.p, f.p.s, f.p.cache.rows
	s.router.nextCall()
	for i := 0; i < len(rows); {
		shard := p.list[i].Shard
		p.message = p.message[:0]
		for ; i < len(rows) && p.list[i].Shard == shard; i++ {
			switch r := &rows[i]; {
			case !r.Own:
			case r.Exists:
				p.message = append(p.message, txnproto.Op{Kind: txnproto.Write, Key: r.Key, Value: r.Value})
			default:
				p.message = append(p.message, txnproto.Op{Kind: txnproto.Delete, Key: r.Key})
			}
		}
		if len(p.message) == 0 {
			continue
		}
		if _, ok := s.router.leader(shard); !ok {
			// The shard has lost its leader. The attempt's locks existed only at that leader, so the attempt must
			// abort.
			s.attempt.setOp(&p.message[0], blameNone)
			s.attempt.abortOp(txnproto.LeaderChange)
			return
		}
		s.ops.sendParallel(shard, p.message, blameNone, f)
	}
}

func (f *writeFlush) onPartialReply(*wire.Message) {}

func (f *writeFlush) onReply(*wire.Message) {
	f.p.s.router.endParallel()
	f.p.execution.commit()
}
