package mockhost

import (
	"fmt"
	"slices"
	"time"

	"interleave/internal/kernel/event"
	"interleave/internal/kernel/rng"
	"interleave/txnproto"
)

// A Shard is the Host of its controller.
var _ txnproto.Host = (*Shard)(nil)

// Shard returns the shard's id.
func (s *Shard) Shard() txnproto.ShardID { return s.id }

// Shards returns the number of shards.
func (s *Shard) Shards() int { return len(s.d.Shards) }

// Now returns the virtual time.
func (s *Shard) Now() event.Time { return s.d.Loop.Now() }

// Store returns the committed state.
func (s *Shard) Store() txnproto.Store { return s.store }

// NewestTS returns the newest timestamp drawn.
func (s *Shard) NewestTS() txnproto.Timestamp { return s.tell(s.d.newest) }

// tell notes a timestamp that the controller learns.
func (s *Shard) tell(ts txnproto.Timestamp) txnproto.Timestamp {
	s.seen.add(uint64(ts))
	return ts
}

// NewVersion returns a version above all before.
func (s *Shard) NewVersion() txnproto.Version {
	s.exposed++
	return s.exposed
}

// PrepareTS returns the newest timestamp drawn.
func (s *Shard) PrepareTS(*txnproto.Txn) txnproto.Timestamp { return s.NewestTS() }

// OldestTS returns the timestamp of the oldest undecided attempt, or the newest
// drawn when there is none; with skew, none that is not the oldest to come.
func (s *Shard) OldestTS() txnproto.Timestamp { return s.tell(s.d.oldestTS()) }

func (d *Driver) oldestTS() txnproto.Timestamp {
	d.begun = slices.DeleteFunc(d.begun, func(a *Attempt) bool { return a.Outcome != txnproto.Undecided })
	if d.Skew != 0 {
		oldest := d.clockTS(0)
		for _, a := range d.begun {
			oldest = min(oldest, a.TS)
		}
		return oldest
	}
	if len(d.begun) > 0 {
		return d.begun[0].TS
	}
	return d.newest
}

// Stats returns the controller's counters.
func (s *Shard) Stats() *txnproto.ControlStats { return &s.stats }

// Rand returns the controller's random stream.
func (s *Shard) Rand() *rng.Stream {
	if s.rand == nil {
		s.rand = s.d.Seed.Stream(fmt.Sprintf("control/%d", s.id))
	}
	return s.rand
}

// InTurn counts. Nothing takes time here.
func (s *Shard) InTurn(checks int) txnproto.Turn {
	s.stats.Checks += uint64(checks)
	return txnproto.Turn{}
}

func (s *Shard) mustBeInCall(what string) {
	if !s.inCall {
		panic("controltest: " + what + " outside a controller call")
	}
}

// Resolve answers tx after the current call.
func (s *Shard) Resolve(tx *txnproto.Txn, v txnproto.Answer) {
	s.mustBeInCall("Resolve")
	b := s.slots[tx.Slot]
	if b == nil || &b.tx != tx || b.stage == ended {
		panic(fmt.Sprintf("controltest: Resolve called for %v after it finished", tx.ID))
	}
	if v.IsWaiting() {
		panic("controltest: Resolve called with Waiting")
	}
	if b.resolved {
		panic(fmt.Sprintf("controltest: Resolve called twice for %v", tx.ID))
	}
	b.resolved = true
	s.answered(b, s.logCall(tx.ID, loggedCall{kind: callResolve, answer: v}))
	s.queueAnswer(b, v)
}

// queueAnswer answers b after the effects that the controller has requested so far.
func (s *Shard) queueAnswer(b *branch, v txnproto.Answer) {
	b.voted = b.stage == preparing && v.IsGranted()
	s.todo = append(s.todo, func() { s.answer(b, v) })
}

// Kill aborts a branch after the current call.
func (s *Shard) Kill(tx *txnproto.Txn, r txnproto.AbortReason) bool {
	s.mustBeInCall("Kill")
	b := s.slots[tx.Slot]
	if b == nil || &b.tx != tx || b.voted || b.stage == prepared || b.stage == ended {
		s.logCall(tx.ID, loggedCall{kind: callKillRefused, answer: txnproto.Abort(r)})
		return false
	}
	s.answered(b, s.logCall(tx.ID, loggedCall{kind: callKill, answer: txnproto.Abort(r)}))
	s.todo = append(s.todo, func() {
		switch {
		case b.stage == ended:
		case b.left:
			s.end(b, txnproto.Aborted)
		case b.wait:
			s.answer(b, txnproto.Abort(r))
		default:
			s.note(b.attempt, r)
			s.end(b, txnproto.Aborted)
			b.told(r)
		}
	})
	return true
}

// Wound aborts the attempt of a prepared branch after the current call, unless it is decided by then.
func (s *Shard) Wound(tx *txnproto.Txn, r txnproto.AbortReason) {
	s.mustBeInCall("Wound")
	s.logCall(tx.ID, loggedCall{kind: callWound, answer: txnproto.Abort(r)})
	b := s.slots[tx.Slot]
	s.todo = append(s.todo, func() {
		if b.attempt.Outcome == txnproto.Undecided {
			s.note(b.attempt, r)
			b.told(r)
		}
	})
}

// Blocked hears whom tx waits for.
func (s *Shard) Blocked(tx *txnproto.Txn, k txnproto.Key, on []txnproto.TxnID) {
	s.mustBeInCall("Blocked")
	if len(on) == 0 || slices.Contains(on, tx.ID) {
		panic(fmt.Sprintf("controltest: Blocked called for %v with invalid blockers %v", tx.ID, on))
	}
	if b := s.slots[tx.Slot]; b != nil {
		b.blockedKey, b.blockers = k, append(b.blockers[:0], on...)
	}
	for _, blocker := range on {
		s.logCall(tx.ID, loggedCall{kind: callBlocked, key: k, arg: uint64(blocker)})
	}
	if s.blocked != nil {
		s.blocked(tx, k, on)
	}
}

// After sets a timer.
func (s *Shard) After(d time.Duration, arg uint64) event.Timer {
	s.timers = append(s.timers, timerArg{s.term, arg})
	return s.d.Loop.Schedule(s.Now().Add(d), s.timer, uint64(len(s.timers)-1))
}

// Cancel takes a timer back.
func (s *Shard) Cancel(t event.Timer) bool { return s.d.Loop.Cancel(t) }

func (s *Shard) fire(i uint64) {
	if t := s.timers[i]; t.term == s.term {
		s.logEvent(callTimer, s.id)
		s.seen.add(i)
		s.enter(func() { txnproto.MustAs[txnproto.Timed](s.control).Timer(t.arg) })
	}
}

// Send sends a message between controllers, in order.
func (s *Shard) Send(to txnproto.ShardID, m *txnproto.PeerMessage) {
	if to == s.id {
		panic("controltest: Send called with the controller's own shard")
	}
	c := *m
	c.Txns = slices.Clone(m.Txns)
	if m.Batch != nil {
		c.Batch = &txnproto.Batch{}
		c.Batch.Set(m.Batch)
	}
	peer := s.d.Shards[to]
	term, peerTerm := s.term, peer.term
	sender := s.seen // It determines the message.
	deliver := func() {
		if s.term == term && peer.term == peerTerm {
			peer.logEvent(callReceive, s.id)
			peer.seen.add(uint64(sender))
			peer.enter(func() { txnproto.MustAs[txnproto.Messenger](peer.control).Receive(s.id, &c) })
		}
	}
	if s.d.stepped {
		s.d.held = append(s.d.held, heldMessage{s.id, to, deliver})
		return
	}
	s.d.call(deliver)
}

type heldMessage struct {
	from, to txnproto.ShardID
	deliver  func()
}
