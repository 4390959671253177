package timeline

import (
	"cmp"
	"slices"
	"time"

	"interleave/internal/kernel/event"
	"interleave/txnproto"
	"interleave/txnproto/engine/client"
	"interleave/txnproto/engine/wire"
)

// Keeper decides which attempts of a run to retain.
type Keeper interface {
	// Keep receives an attempt that has ended. The attempt is valid only during the call.
	Keep(a *Attempt)
	// Enough reports whether the Keeper needs no more attempts, so that the run may stop. All attempts that began
	// before oldest have been passed to Keep.
	Enough(now, oldest event.Time) bool
}

// requestKeeper is a Keeper that also needs to know which requests will not be retried.
type requestKeeper interface {
	// requestEnded receives a record whose times count from the start of the clients.
	requestEnded(client.RequestRecord)
}

// unfinishedKeeper is a Keeper that also needs to know which requests are open when the run ends.
type unfinishedKeeper interface {
	// requestUnfinished is like requestEnded. The record has only the request, its class, its attempts and its lifetime.
	requestUnfinished(client.RequestRecord)
}

// Recorder assembles attempts from the events that clients and nodes report. It is fed from the event
// loop in order of virtual time:
//
//	r := New(keeper)
//	r.Start(now)     // the clients begin
//	r.Began, r.Sent, r.Answered, r.Blocked, r.Waited, r.AttemptEnded …
//	r.Stop(now)      // the run is over
//	r.Close()
type Recorder struct {
	keeper      Keeper
	started     bool
	start       event.Time
	stopped     event.Time
	lastWaitEnd event.Time // the latest end of a wait among the finished attempts
	attempt     []Attempt  // each client's attempt in progress; Txn is 0 if there is none
	known       []Who      // recent attempts, indexed by Txn modulo recent
	// buffered has, by client, the open requests whose latest attempt was aborted. It is nil without retry buffers.
	buffered [][]txnproto.RequestID
}

// recent is the number of latest attempts whose identity the recorder remembers. It is far larger than the number
// of attempts that could still block another attempt.
const recent = 1 << 14

// New returns a recorder for one run.
func New(k Keeper) *Recorder { return &Recorder{keeper: k, known: make([]Who, recent)} }

// Start records that the clients start now. All times count from here.
func (r *Recorder) Start(now event.Time) { r.start, r.started = now, true }

// UseRetryBuffers declares that each of the clients may run other requests between the attempts of one; see
// client.Config.RetryBuffer. The caller must then also call RequestEnded.
func (r *Recorder) UseRetryBuffers(clients int) { r.buffered = make([][]txnproto.RequestID, clients) }

// RequestEnded records that a request will not be retried.
func (r *Recorder) RequestEnded(e *client.RequestRecord) {
	if k, ok := r.keeper.(requestKeeper); ok {
		ended := *e
		ended.Arrival, ended.Begin = r.since(e.Arrival), r.since(e.Begin)
		ended.LastTry, ended.End = r.since(e.LastTry), r.since(e.End)
		k.requestEnded(ended)
	}
	if r.buffered != nil {
		r.buffered[e.Client] = slices.DeleteFunc(r.buffered[e.Client], func(id txnproto.RequestID) bool { return id == e.Request })
	}
}

// Unfinished records the requests that are open when the run ends.
func (r *Recorder) Unfinished(open []client.OpenRequest, now event.Time) {
	if k, ok := r.keeper.(unfinishedKeeper); ok {
		for i := range open {
			o := &open[i]
			k.requestUnfinished(client.RequestRecord{Request: o.Request, Class: o.Class, Attempts: o.Attempt, Arrival: r.since(o.Arrival), End: r.since(now)})
		}
	}
}

// since converts an absolute virtual time to the time since the clients started.
func (r *Recorder) since(t event.Time) event.Time { return event.Time(t.Sub(r.start)) }

// Enough reports whether the recorder's Keeper needs no more attempts, so that the run may stop.
func (r *Recorder) Enough(now event.Time) bool {
	if !r.started {
		return false
	}
	now = r.since(now)
	oldest := now
	for i := range r.attempt {
		if a := &r.attempt[i]; a.Txn != 0 {
			oldest = min(oldest, a.Begin)
		}
	}
	return r.keeper.Enough(now, oldest)
}

// of returns the record of the attempt tx. If this is the attempt's first event, it creates the record.
func (r *Recorder) of(tx *txnproto.Info, now event.Time) *Attempt {
	for int(tx.Client) >= len(r.attempt) {
		r.attempt = append(r.attempt, Attempt{})
	}
	a := &r.attempt[tx.Client]
	if a.Txn != tx.ID {
		who := Who{tx.ID, tx.Request, tx.Client, tx.Attempt}
		*a = Attempt{Who: who, Class: tx.Class, Begin: now, End: now, Steps: a.Steps[:0], Waits: a.Waits[:0]}
		r.known[tx.ID%recent] = who
	}
	return a
}

// inProgress returns the attempt txn, or nil if it is no longer in progress.
func (r *Recorder) inProgress(txn txnproto.TxnID) *Attempt {
	if who := r.known[txn%recent]; who.Txn == txn {
		if a := &r.attempt[who.Client]; a.Txn == txn {
			return a
		}
	}
	return nil
}

// Began records the start of an attempt. Under a leaderless protocol, it may send no message that Sent receives.
func (r *Recorder) Began(tx *txnproto.Info, now event.Time) { r.of(tx, r.since(now)) }

// Sent implements client.Watcher.
func (r *Recorder) Sent(m *wire.Message, now, reaches event.Time) {
	now, reaches = r.since(now), r.since(reaches)
	a := r.of(&m.Tx, now)
	a.TS = m.Tx.TS
	s := Step{Shard: m.Shard, Sent: now, Reached: reaches}
	if m.Kind != wire.MsgOp {
		s.Commit = true
		a.Steps = append(a.Steps, s)
		return
	}
	ops := []txnproto.Op{m.Op}
	if m.Several {
		ops = m.Ops
	}
	for i := range ops {
		s.Op, s.Key, s.End = ops[i].Kind, ops[i].Key, ops[i].End
		a.Steps = append(a.Steps, s)
	}
}

// Answered implements client.Watcher.
func (r *Recorder) Answered(m *wire.Message, now event.Time) {
	now = r.since(now)
	a := r.of(&m.Tx, now)
	shard := m.Shard
	if m.Kind != wire.MsgReply {
		shard = m.From
	}
	for i := len(a.Steps) - 1; i >= 0 && a.Steps[i].Answered == 0; i-- {
		s := &a.Steps[i]
		if s.Shard != shard {
			continue
		}
		s.Answered = now
		s.Left = min(s.Reached.Add(m.Parts.Sum()), now)
		if m.Reason != txnproto.NoReason && (!m.Several || s.Key == m.Op.Key) {
			s.Refused = m.Reason
			if s.Commit {
				s.Left = now // m.Parts covers only the time until the first abort vote
			}
		}
	}
	if m.Kind == wire.MsgReply && m.Reason != txnproto.NoReason {
		a.refuseWaits(shard)
	}
}

// refuseWaits marks the attempt's open waits at a shard as refused, because the shard aborted the attempt instead
// of blocking it.
func (a *Attempt) refuseWaits(shard txnproto.ShardID) {
	for i := range a.Waits {
		if w := &a.Waits[i]; w.open && w.Shard == shard {
			w.open, w.Refused, w.End = false, true, w.Begin
		}
	}
}

// Blocked implements nodes.BlockObserver.
func (r *Recorder) Blocked(shard txnproto.ShardID, tx *txnproto.Info, key txnproto.Key, on []txnproto.TxnID, now event.Time) {
	now = r.since(now)
	if r.inProgress(tx.ID) == nil {
		return // the client has abandoned the attempt, but the shard does not know yet
	}
	a := r.of(tx, now)
	a.endWait(shard, now)
	n := len(a.Waits)
	if n < cap(a.Waits) {
		a.Waits = a.Waits[:n+1]
	} else {
		a.Waits = append(a.Waits, Wait{})
	}
	w := &a.Waits[n]
	*w = Wait{Shard: shard, Begin: now, Key: key, For: w.For[:0], open: true}
	for _, txn := range on {
		who := r.known[txn%recent]
		if who.Txn != txn {
			who = Who{Txn: txn}
		}
		w.For = append(w.For, who)
	}
}

// endWait ends the attempt's wait at a shard, if there is one.
func (a *Attempt) endWait(shard txnproto.ShardID, now event.Time) {
	for i := len(a.Waits) - 1; i >= 0; i-- {
		if w := &a.Waits[i]; w.open && w.Shard == shard {
			w.open, w.End = false, now
			return
		}
	}
}

// Waited records the end of the wait of txn at a shard, which has lasted for d.
func (r *Recorder) Waited(shard txnproto.ShardID, txn txnproto.TxnID, d time.Duration, now event.Time) {
	a := r.inProgress(txn)
	if a == nil {
		return
	}
	now = r.since(now)
	a.endWait(shard, now)
	// A controller may call Blocked late or never, as when a whole batch waits at a barrier. A transaction that has
	// been sequenced then waits for the batches that the other sequencers have made in its epoch.
	unannounced := Wait{Shard: shard, Begin: now.Add(-d), End: now}
	for _, w := range a.Waits {
		unannounced.Epoch = unannounced.Epoch || w.Epoch
		if w.Shard == shard && w.End > unannounced.Begin {
			unannounced.End = min(unannounced.End, w.Begin)
		}
	}
	if unannounced.Lasted() > 0 {
		a.Waits = append(a.Waits, unannounced)
	}
}

// WaitedForPlace records that txn waited for the end of its epoch, from begin for the duration d.
func (r *Recorder) WaitedForPlace(shard txnproto.ShardID, txn txnproto.TxnID, begin event.Time, d time.Duration) {
	if a := r.inProgress(txn); a != nil {
		begin = r.since(begin)
		a.Waits = append(a.Waits, Wait{Shard: shard, Begin: begin, End: begin.Add(d), Epoch: true})
	}
}

// Conflicted records the key on which the commit of txn failed.
func (r *Recorder) Conflicted(txn txnproto.TxnID, key txnproto.Key) {
	if a := r.inProgress(txn); a != nil {
		a.Key, a.KeyKnown = key, true
	}
}

// AttemptEnded records the end of an attempt at its client.
func (r *Recorder) AttemptEnded(e *client.AttemptRecord) {
	a := r.of(&txnproto.Info{ID: e.Txn, Request: e.Request, Client: e.Client, Class: e.Class, Attempt: e.Attempt}, r.since(e.Begin))
	a.Begin = r.since(e.Begin)
	if e.KeyKnown {
		a.Key, a.KeyKnown = e.Key, true
	}
	switch {
	case e.Outcome == txnproto.Committed:
		a.Ending = Committed
	case e.Reason == txnproto.NoReason:
		a.Ending = RolledBack
	default:
		a.Ending, a.Reason = Aborted, e.Reason
	}
	r.end(a, r.since(e.End))
}

// end closes an attempt's waits, and passes the attempt to the Keeper.
func (r *Recorder) end(a *Attempt, now event.Time) {
	a.End = now
	if a.Ending == Committed || a.Ending == RolledBack {
		// A wait that is still open has not delayed the attempt. It is at a replica whose answer the client did not need.
		a.Waits = slices.DeleteFunc(a.Waits, func(w Wait) bool { return w.open })
	}
	// Waits without blockers are recorded only after they have ended.
	slices.SortStableFunc(a.Waits, func(x, y Wait) int { return cmp.Compare(x.Begin, y.Begin) })
	for i := range a.Waits {
		if w := &a.Waits[i]; w.open {
			w.open, w.End = false, now
		}
		r.lastWaitEnd = max(r.lastWaitEnd, a.Waits[i].End)
	}
	if r.buffered != nil {
		a.buffered = r.buffered[a.Client]
		if a.Lost() && !slices.Contains(a.buffered, a.Request) {
			r.buffered[a.Client] = append(a.buffered, a.Request)
		}
	}
	r.keeper.Keep(a)
	a.Txn = 0
}

// Stop records that the run ends now. Commits in progress may still complete.
func (r *Recorder) Stop(now event.Time) { r.stopped = r.since(now) }

// Close passes the unfinished attempts to the Keeper. It gives them all the same end time, no earlier than the end
// of the last wait, so that no attempt ends while another is still shown as waiting for it.
func (r *Recorder) Close() {
	at := max(r.stopped, r.lastWaitEnd)
	for i := range r.attempt {
		a := &r.attempt[i]
		if a.Txn == 0 {
			continue
		}
		at = max(at, a.Begin)
		for j := range a.Steps {
			at = max(at, a.Steps[j].Sent, a.Steps[j].Answered)
		}
		for j := range a.Waits {
			at = max(at, a.Waits[j].Begin, a.Waits[j].End)
		}
	}
	for i := range r.attempt {
		if a := &r.attempt[i]; a.Txn != 0 {
			r.end(a, at)
		}
	}
}
