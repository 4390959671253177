package foundationdb

import (
	"slices"
	"time"

	"interleave/internal/kernel/event"
	"interleave/txnproto/commit"
)

// worker is a machine for stateless roles. They last for one epoch, and ignore the messages of others.
type worker struct {
	commit.ServiceEnv
	gen *generation // nil for a spare and after a restart, until it is recruited

	// Each is nil unless this machine has the role.
	sequencer   *sequencer
	grvProxy    *grvProxy
	commitProxy *commitProxy
	resolver    *resolver

	timers map[uint64]timer
	timer  uint64
}

type timer struct {
	name   string
	expire func()
}

func newWorker(env commit.ServiceEnv) commit.Service {
	return &worker{ServiceEnv: env}
}

func (w *worker) Start([]commit.Payload) { w.join(firstGeneration(w.Setting().Params)) }

// join takes this machine's roles in g, if it has any and g is new.
func (w *worker) join(g *generation) {
	me := w.Address()
	if i := commit.ServiceIndex(me); i >= len(g.members) || g.members[i] != w.Restarts() || w.gen != nil && g.epoch <= w.gen.epoch {
		return
	}
	*w = worker{ServiceEnv: w.ServiceEnv, gen: g, timers: map[uint64]timer{}, timer: w.timer}
	if g.sequencer == me {
		w.sequencer = newSequencer(w)
	}
	if g.grvProxy == me {
		w.grvProxy = newGRVProxy(w)
	}
	if slices.Contains(g.commitProxies, me) {
		w.commitProxy = newCommitProxy(w)
	}
	if slices.Contains(g.resolvers, me) {
		w.resolver = newResolver(w)
	}
}

func (w *worker) Receive(m *commit.Message) {
	if m.Kind == ping {
		w.join(m.Payload.(*generation))
		answer(w, m, restarts(w.Restarts()))
		return
	}
	h := headerOf(m)
	if w.gen == nil || h.epoch != w.gen.epoch {
		return
	}
	switch m.Kind {
	case getLiveVersion, getCommitVersion, reportVersion:
		w.sequencer.receive(m, h)
	case getReadVersion:
		w.grvProxy.onRequest(m)
	case liveVersion, epochConfirmed:
		w.grvProxy.onReply(m, h)
	case commitTxn:
		w.commitProxy.onRequest(m)
	case commitVersion, resolved, pushed, versionReported:
		w.commitProxy.onReply(m, h)
	case resolve:
		w.resolver.onRequest(m)
	default:
		panic("foundationdb: unexpected message to a worker")
	}
}

// after calls f after d, unless the epoch ends first.
func (w *worker) after(d time.Duration, name string, f func()) {
	w.timer++
	w.timers[w.timer] = timer{name, f}
	w.After(d, w.timer)
}

func (w *worker) Timer(id uint64) {
	if t, ok := w.timers[id]; ok {
		delete(w.timers, id)
		t.expire()
	}
}

// TimerName implements txnproto.TimerNamer.
func (w *worker) TimerName(id uint64) string { return w.timers[id].name }

// batcher decides when a proxy closes a batch.
type batcher struct {
	interval, fromIdle time.Duration
	next               event.Time // the end of the interval since the last batch
	open               bool
}

// add is called for each request, and has closeBatch called once for all that arrive until then.
func (b *batcher) add(w *worker, closeBatch func()) {
	if b.open {
		return
	}
	wait := b.next.Sub(w.Now())
	if wait <= 0 {
		wait = b.fromIdle
	}
	b.open = true
	w.after(wait, "batching", func() {
		b.open, b.next = false, w.Now().Add(b.interval)
		closeBatch()
	})
}
