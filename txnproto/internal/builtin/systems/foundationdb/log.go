package foundationdb

import (
	"slices"
	"sort"

	"interleave/internal/kernel/rng"
	"interleave/txnproto"
	"interleave/txnproto/commit"
)

// logState is a log's content. As a record, it replaces all earlier ones.
type logState struct {
	header // epoch and version
	// By storage server: the mutations that it has not popped, and its newest leader.
	queues    [][]*mutations
	terms     []txnproto.Version
	committed []txnproto.TxnID // each client's latest
	onDisk    bool             // the mutations need not be written again
}

func (s *logState) Bytes() int {
	n := headerBytes + 8*len(s.committed)
	for _, q := range s.queues {
		if !s.onDisk {
			n += bytesOf(q)
		}
	}
	return n
}

func (s *logState) clone() *logState {
	c := &logState{header: s.header, terms: slices.Clone(s.terms), committed: slices.Clone(s.committed)}
	for _, q := range s.queues {
		c.queues = append(c.queues, slices.Clip(q)) // a queue's elements never change
	}
	return c
}

func (s *logState) append(b *logBatch) {
	s.version = b.version
	for _, m := range b.txns {
		s.queues[m.shard] = append(s.queues[m.shard], m)
		for int(m.tx.Client) >= len(s.committed) {
			s.committed = append(s.committed, 0)
		}
		s.committed[m.tx.Client] = m.tx.ID
	}
}

// upTo returns how many of a storage server's mutations have at most version v.
func (s *logState) upTo(shard txnproto.ShardID, v version) int {
	q := s.queues[shard]
	return sort.Search(len(q), func(i int) bool { return q[i].tx.CommitTS > v })
}

// checkpointEvery is the number of batches after which a log frees the disk space of what was popped.
const checkpointEvery = 1024

// logServer makes batches durable, and streams the committed ones to the storage servers.
type logServer struct {
	commit.ServiceEnv
	*logState
	// locked ends its part in the epoch. A restart does too, so the lock needs no record.
	locked  bool
	durable header                // epoch and version on the disk
	early   map[version]*logBatch // by the version that they wait for
	batches int

	knownCommitted version
	streamed       map[txnproto.ShardID]version // how far each storage server that peeks here has been sent
	puts           []txnproto.Put               // reused by stream
}

func newLogServer(env commit.ServiceEnv) commit.Service {
	return &logServer{ServiceEnv: env}
}

func (l *logServer) Start(records []commit.Payload) {
	first := firstGeneration(l.Setting().Params)
	l.adopt(&logState{
		header: header{epoch: first.epoch, version: first.start}, queues: make([][]*mutations, l.Shards()), terms: make([]txnproto.Version, l.Shards()),
	})
	for _, r := range records {
		if b, ok := r.(*logBatch); ok {
			l.append(b)
		} else {
			l.adopt(r.(*logState))
		}
	}
	l.locked, l.durable, l.knownCommitted = l.Restarts() > 0, l.header, first.start
}

func (l *logServer) adopt(s *logState) {
	l.logState, l.locked, l.early, l.streamed = s.clone(), false, map[version]*logBatch{}, map[txnproto.ShardID]version{}
}

func (l *logServer) Receive(m *commit.Message) {
	switch m.Kind {
	case ping:
		if g := m.Payload.(*generation); g.epoch == l.epoch {
			l.commit(g.start)
		}
		answer(l, m, restarts(l.Restarts()))
	case peek, pop:
		l.onCursor(m, m.Payload.(cursor))
	case lockLog, recruitLog:
		l.onRecovery(m, headerOf(m).epoch)
	default:
		if h := headerOf(m); h.epoch == l.epoch && !l.locked {
			l.onProxy(m, h)
		}
	}
}

func (l *logServer) onProxy(m *commit.Message, h header) {
	switch {
	case m.Kind == confirmEpoch, m.Kind == push && h.version <= l.durable.version:
		answer(l, m, h)
	case m.Kind == knownCommitted:
		l.commit(h.version)
	case h.version > l.version:
		l.early[h.prev] = m.Payload.(*logBatch)
		for b := l.early[l.version]; b != nil; b = l.early[l.version] {
			delete(l.early, b.prev)
			l.append(b)
			l.Append(b)
			if l.batches++; l.batches%checkpointEvery == 0 {
				s := l.clone()
				s.onDisk = true
				l.Checkpoint(s)
			}
		}
	}
}

func (l *logServer) Logged(r commit.Payload) {
	switch r := r.(type) {
	case *logBatch:
		l.durable = r.header
		l.Send(commit.Message{Kind: pushed, To: r.proxy, Payload: r.header})
	case *logState:
		if l.durable = r.header; !r.onDisk {
			l.Send(commit.Message{Kind: logRecruited, To: controllerAddress, Payload: r.header})
		}
	}
}

// onRecovery handles a request of the recovery into an epoch. The content of a failed recovery has every
// committed version too, so the next can start from it.
func (l *logServer) onRecovery(m *commit.Message, epoch int) {
	switch {
	case m.Kind == lockLog && epoch > l.epoch:
		l.locked = true
		s := l.clone()
		s.epoch = epoch
		answer(l, m, s)
	case m.Kind == recruitLog && epoch > l.epoch:
		l.adopt(m.Payload.(*logState))
		l.Checkpoint(m.Payload)
	case m.Kind == recruitLog && epoch == l.durable.epoch:
		answer(l, m, l.durable)
	}
}

func (l *logServer) onCursor(m *commit.Message, c cursor) {
	shard := m.From
	if c.term < l.terms[shard] { // its successor may have popped what it lacks
		return
	}
	if c.term > l.terms[shard] {
		l.terms[shard] = c.term
		delete(l.streamed, shard)
	}
	if m.Kind == pop {
		l.queues[shard] = l.queues[shard][l.upTo(shard, c.version):]
		return
	}
	l.streamed[shard] = c.version
	l.stream(shard)
}

// commit learns that every log has v.
func (l *logServer) commit(v version) {
	l.knownCommitted = max(l.knownCommitted, v)
	for shard := range txnproto.ShardID(l.Shards()) {
		l.stream(shard)
	}
}

func (l *logServer) stream(shard txnproto.ShardID) {
	after, peeking := l.streamed[shard]
	if !peeking || after >= l.knownCommitted {
		return
	}
	c := &chunk{l.terms[shard], l.epoch, after, l.knownCommitted, l.queues[shard][l.upTo(shard, after):l.upTo(shard, l.knownCommitted)], l.Now()}
	m := commit.Message{Kind: peeked, To: shard, Outcome: txnproto.Committed, OutOfBand: true, Payload: c, Puts: l.puts[:0]}
	for _, t := range c.txns {
		m.Puts = append(m.Puts, t.puts...)
	}
	m.Series = rng.Hash(rng.Hash(uint64(c.term), uint64(c.epoch)), uint64(after)) // a repeated peek has it sent again
	l.streamed[shard], l.puts = c.through, m.Puts
	l.Send(m)
}

func (l *logServer) Drained() bool {
	return !slices.ContainsFunc(l.queues, func(q []*mutations) bool { return len(q) > 0 })
}
