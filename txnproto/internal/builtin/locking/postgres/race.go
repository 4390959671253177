package postgres

import (
	"slices"
	"time"

	"interleave/internal/kernel/event"
	"interleave/internal/kernel/rng"
	"interleave/txnproto"
	"interleave/txnproto/internal/builtin/locking/lockmgr"
)

// races decides the order of a row's waiters after the row has been updated.
//
// The tuple lock, which orders the waiters, belongs to one version of the row (README.tuplock). When an update commits,
// they wake up and move to the new version (heapam_tuple_lock in heapam_handler.c). The first to arrive locks it. What
// becomes of the others depends on that winner:
//
//   - If it writes the row at once, they wait for its transaction ID without a tuple lock. Its end wakes them all, and
//     the operating system decides their order, which is random here.
//   - If it only locks the row, they queue for the new tuple lock one after another, each woken by the one before. A new
//     request goes straight to the new version, and so passes those that have yet to move. If every commit is followed
//     by such a request, the end of a long queue starves.
//
// A row that is only locked keeps its version, and so the order of its waiters.
//
// Departure: the moves delay no transaction, and use no CPU time beyond the scan of the queue.
type races struct {
	waits       *rowWaits
	host        txnproto.Host
	rand        *rng.Stream
	wakeupTime  time.Duration
	lastMoveEnd event.Time
	order       []*lockmgr.Request // scratch space
}

// These constants and the default wake-up time are fitted to pgbench on two CPUs; see docs/evidence/validation.md.
const (
	// headStart is the number of waiters that have moved when the committing client gets its reply.
	headStart = 3
	// wakeupSigma is the standard deviation of the logarithm of the wake-up time, from one commit to the next.
	wakeupSigma = 0.7
)

// A move is the passage of a row's waiters to a new version. The transaction that has won the version keeps it.
type move struct {
	row     txnproto.Key
	start   event.Time    // of those behind the headStart
	step    time.Duration // between two waiters
	waiters int           // that lost the race
	joined  int           // requests that have arrived before the last of those waiters
	racing  bool          // they all wait for the winner's transaction ID, and are at the head of the queue
}

// newRaces returns nil if the waiters keep their order.
func newRaces(h txnproto.Host, waits *rowWaits, wakeupTime time.Duration) *races {
	random, ok := h.(txnproto.RandHost)
	if wakeupTime == 0 || !ok || random.Rand() == nil {
		return nil
	}
	return &races{waits: waits, host: h, rand: random.Rand(), wakeupTime: wakeupTime}
}

// moveWonBy returns the move in which t got a row, or nil.
func (s *races) moveWonBy(t *lockmgr.Txn, row txnproto.Key) *move {
	won := s.waits.backend(t).won
	for i := range slices.Backward(won) {
		if won[i].row == row {
			return &won[i]
		}
	}
	return nil
}

// handOver orders the waiters of t's rows. Call it when t ends, before its locks are released.
func (s *races) handOver(t *lockmgr.Txn, outcome txnproto.Outcome) {
	for _, k := range t.Keys {
		if s.waits.table.HasWaiters(k) {
			s.handOverRow(s.waits.table.Find(t, k), outcome == txnproto.Committed && t.Tx.Put(k) != nil)
		}
	}
}

func (s *races) handOverRow(own *lockmgr.Request, updated bool) {
	e := own.Entry
	canWin := func(r *lockmgr.Request) bool {
		return !r.Upgrade && r.Want.Gap == lockmgr.None && e.Held.AllowsExcept(own.Held, r.Want)
	}
	// A holder that waits for a stronger lock stays ahead of all others, and another holder may keep the row.
	if e.QueueLen() < 2 || !canWin(e.FirstWaiter()) {
		return
	}
	racers := 0
	if m := s.moveWonBy(own.Txn, e.Key); m != nil && m.racing {
		racers = min(m.waiters+m.joined, e.QueueLen()) // some may have timed out
	}
	if racers > 1 {
		// The server wakes the latest arrival last. Half a chance for it fits the latencies of short queues.
		place := s.rand.Uint64n(uint64(2*racers-1)) / 2
		if r := e.Waiter(int(place)); place > 0 && canWin(r) {
			s.promote(r)
		}
	}
	winner := e.FirstWaiter().Txn
	writes := !s.waits.of(winner).lockingSelect
	if racers > 2 && !writes {
		s.shuffle(e, racers)
	}
	moving := racers - 1 // those that hold or await the tuple lock move only if there is a new version
	if updated {
		moving = e.QueueLen() - 1
		admitSharers(e)
	}
	if moving > 0 {
		b := s.waits.backend(winner)
		b.won = append(b.won, s.startMove(e.Key, moving, writes))
	}
}

func (s *races) startMove(row txnproto.Key, waiters int, racing bool) move {
	factor := rng.Exp(float64(wakeupSigma * rng.Normal(s.rand.Uint64())))
	step, now := max(time.Duration(float64(s.wakeupTime)*factor), 1), s.host.Now()
	// The waiters of all rows share the CPUs. Only the previous move counts, so that no backlog builds up.
	start := max(now, s.lastMoveEnd)
	s.lastMoveEnd = now.Add(time.Duration(waiters) * step)
	return move{row: row, start: start, step: step, waiters: waiters, racing: racing}
}

// admitSharers lets all waiters that want the same shared lock as the first one pass the queue. Like new requests, they
// find no conflict at the new version.
func admitSharers(e *lockmgr.Entry) {
	want := e.FirstWaiter().Want
	if lockmgr.Conflict(want, want) {
		return
	}
	for r := range e.DistinctWaiters() {
		if r.Want == want {
			r.SetSkipsQueue(true)
		}
	}
}

// promote makes r the first waiter.
func (s *races) promote(r *lockmgr.Request) {
	s.waits.timers.separate(r)
	r.MoveToHead()
	s.noteOvertaking(r)
}

// shuffle puts the first n waiters of e in random order, except for the very first.
func (s *races) shuffle(e *lockmgr.Entry, n int) {
	s.waits.timers.dissolve(e)
	s.order = slices.AppendSeq(s.order[:0], e.Waiters())
	losers := s.order[1:n]
	for i, r := range losers {
		s.waits.of(r.Txn).woken = true // its next deadlock check covers the new order
		j := s.rand.Uint64n(uint64(i + 1))
		losers[i], losers[j] = losers[j], r
	}
	s.waits.table.Permute(e, s.order)
}

// arrive places r, which has just been enqueued, among the waiters that are still moving to the row's latest version.
func (s *races) arrive(r *lockmgr.Request) {
	if r.Upgrade || r.Want.Gap != lockmgr.None {
		return
	}
	var m *move
	for h := range r.Entry.Holders() {
		if m = s.moveWonBy(h.Txn, r.Entry.Key); m != nil {
			break
		}
	}
	if m == nil {
		return
	}
	moved := headStart + int64(max(s.host.Now().Sub(m.start), 0)/m.step)
	if moved >= int64(m.waiters) {
		return
	}
	if !m.racing {
		s.insert(r, int(moved)+m.joined)
	}
	m.joined++
}

// insert moves r forward, so that n waiters are ahead of it. It does not pass one that already has the tuple lock.
func (s *races) insert(r *lockmgr.Request, n int) {
	var after *lockmgr.Request
	for w := range r.Entry.Waiters() {
		if w == r {
			break
		}
		if n > 0 || w.Upgrade || !w.SkipsQueue() && s.waits.of(w.Txn).awaited != nil {
			after = w
		}
		n--
	}
	if n >= 0 {
		return
	}
	if r.Entry.HasCohort() {
		s.waits.timers.dissolve(r.Entry)
	}
	r.MoveBehind(after)
	s.noteOvertaking(r)
}

// noteOvertaking gives the central detector the edges that lead to r from the waiters that it has passed.
func (s *races) noteOvertaking(r *lockmgr.Request) {
	if s.host.Shards() > 1 && s.waits.anyReported(r.Entry) {
		s.waits.table.NoteNewBlocker(r, lockmgr.Lock{}, r.Want)
	}
}
