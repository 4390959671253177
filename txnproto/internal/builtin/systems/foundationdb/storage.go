package foundationdb

import (
	"slices"
	"time"

	"interleave/txnproto"
	"interleave/txnproto/commit"
)

// storageServer is a shard's controller. It serves reads at any version within the lifetime, and has no
// part in concurrency control.
type storageServer struct {
	host     txnproto.Host
	state    commit.State
	lifetime version
	version  version // it has all mutations up to here; a new leader starts at 0
	waiting  []waitingRead
}

type waitingRead struct {
	tx      *txnproto.Txn
	version version
}

func newStorageServer(h txnproto.Host, p txnproto.Params) txnproto.Controller {
	return &storageServer{host: h, lifetime: lifetime(p)}
}

func (s *storageServer) Access(tx *txnproto.Txn, op *txnproto.Op) txnproto.Answer {
	storageReads.Add(s.host.Stats(), 1)
	v := version(op.Snapshot)
	if v <= s.version {
		return s.readAt(v)
	}
	versionWaits.Add(s.host.Stats(), 1)
	s.waiting = append(s.waiting, waitingRead{tx, v})
	return txnproto.Waiting
}

func (s *storageServer) readAt(v version) txnproto.Answer {
	if txnproto.Version(v) < max(s.OldestRead(), s.state.Watermark()) {
		return txnproto.Abort(tooOld)
	}
	return txnproto.Granted
}

func (s *storageServer) advance(to version) {
	s.version = to
	s.waiting = slices.DeleteFunc(s.waiting, func(r waitingRead) bool {
		if r.version <= to {
			s.host.Resolve(r.tx, s.readAt(r.version))
		}
		return r.version <= to
	})
}

// OldestRead implements txnproto.Keeper.
func (s *storageServer) OldestRead() txnproto.Version {
	return txnproto.Version(oldest(s.version, s.lifetime))
}

// HoldsLocks implements txnproto.LockReporter. Reads leave nothing behind.
func (*storageServer) HoldsLocks() bool { return false }

func (*storageServer) Prepare(*txnproto.Txn) txnproto.Answer {
	panic("foundationdb: a storage server takes no part in a commit")
}

func (s *storageServer) Finish(tx *txnproto.Txn, _ txnproto.Outcome) {
	s.waiting = slices.DeleteFunc(s.waiting, func(r waitingRead) bool { return r.tx == tx })
}

// puller is a shard's role. It applies the mutations that a log streams, and pops them from all logs once
// the shard's own log has them. A new leader gets all that are not popped, and skips those that it has.
type puller struct {
	commit.Role // nil: the engine calls its other methods only for commits at shards
	env         commit.Env
	server      *storageServer
	gen         *generation
	newestEpoch int // that a log has streamed from
	term        txnproto.Version

	early        []*chunk
	applied      []txnproto.Info // not yet popped, oldest first
	seen, popped version         // as of the last tick
	record       commit.Record   // reused
	backlog      backlogMeter
	flushDelay   time.Duration // see flushesPerLifetime
}

// flushesPerLifetime is how often a storage server writes its mutations to disk within the lifetime of a read version.
// No commit waits for that.
const flushesPerLifetime = 25

func newPuller(env commit.Env) commit.Role {
	p := &puller{env: env, server: txnproto.MustAs[*storageServer](env.Controller()), gen: firstGeneration(env.Setting().Params)}
	p.server.state = env
	p.flushDelay = env.Setting().Params.Duration("lifetime") / flushesPerLifetime
	return p
}

func (p *puller) TakeOver([]commit.Pending) {
	p.term = p.env.NewVersion()
	p.peek()
	p.Timer(0)
}

func (p *puller) send(kind commit.Kind, to txnproto.ShardID, v version) {
	seed := commit.Seed(uint64(p.env.Now()), kind, p.env.Shard())
	p.env.Send(commit.Message{Kind: kind, To: to, OutOfBand: true, Seed: seed, Payload: cursor{p.term, v}})
}

func (p *puller) peek() {
	p.send(peek, p.gen.logs[int(p.env.Shard())%len(p.gen.logs)], p.server.version)
}

func (p *puller) Receive(m *commit.Message) {
	switch in := m.Payload.(type) {
	case generationReply:
		if in.epoch > p.gen.epoch {
			p.gen = in.generation
			p.peek()
		}
	case *chunk:
		if in.term == p.term {
			if len(in.txns) > 0 { // an empty one does not queue
				p.backlog.observe(p.env.Now().Sub(in.sentAt), p.env.Stats())
			}
			p.early, p.newestEpoch = append(p.early, in), max(p.newestEpoch, in.epoch)
			p.applyInOrder()
		}
	}
}

func (p *puller) applyInOrder() {
	for {
		i := slices.IndexFunc(p.early, func(c *chunk) bool { return c.after <= p.server.version })
		if i < 0 {
			return
		}
		c := p.early[i]
		p.early = slices.Delete(p.early, i, i+1)
		for _, m := range c.txns {
			if m.tx.CommitTS <= p.server.version {
				continue
			}
			if p.applied = append(p.applied, m.tx); !p.env.Installed(&m.tx) {
				p.record = commit.Record{Effect: commit.Install, Outcome: txnproto.Committed, Tx: m.tx, Puts: m.puts, Unforced: true, MaxDelay: p.flushDelay}
				p.env.Apply(&p.record)
			}
		}
		p.server.advance(max(p.server.version, c.through))
	}
}

func (*puller) Logged(*commit.Record) {}

func (p *puller) Timer(uint64) {
	durable := p.popped
	for ; len(p.applied) > 0 && !p.env.Applying(p.applied[0].ID); p.applied = p.applied[1:] {
		durable = p.applied[0].CommitTS
	}
	if len(p.applied) == 0 && p.env.MayFail() { // a recovered log can have what an earlier leader popped elsewhere
		durable = p.server.version
	}
	if durable > p.popped || p.env.MayFail() {
		for _, log := range p.gen.logs {
			p.send(pop, log, durable)
		}
	}
	// The stream may be broken, or come from a new generation whose other logs need pops too.
	if p.env.MayFail() && p.server.version == p.seen || p.newestEpoch > p.gen.epoch {
		p.send(getGeneration, controllerAddress, 0)
		p.peek()
	}
	p.seen, p.popped = p.server.version, durable
	p.env.After(p.env.Timeout()/2, 0)
}
