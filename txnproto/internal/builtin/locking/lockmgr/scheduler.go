package lockmgr

import (
	"time"

	"interleave/internal/kernel/event"
	"interleave/txnproto"
)

// Scheduler decides when a wait times out, and when Manager.Settle calls Policy.Check for it.
type Scheduler struct {
	host   txnproto.Host
	epoch  uint64
	due    []*Txn // to be checked by the next Settle
	atTick []*Txn // to be checked at the next periodic tick, whose timer is set if there are any
}

// Kinds of timers. The argument of a wait's timer is epoch<<32 | slot*timerKinds + kind.
const (
	tickTimer = iota
	checkTimer
	timeoutTimer
	timerKinds
)

func timerArg(t *Txn, kind uint64) uint64 {
	return t.Wait.Epoch<<32 | uint64(t.Slot)*timerKinds + kind
}

// NextEpoch returns a sequence number for a lock wait or a probe. It is higher than all earlier ones on
// this shard, including those of earlier leaders.
func (s *Scheduler) NextEpoch() uint64 {
	s.epoch++
	return s.epoch
}

// CheckNow schedules a check of t's wait before the current call of the controller returns.
func (s *Scheduler) CheckNow(t *Txn) { s.due = append(s.due, t) }

// CheckAfter schedules a check of t's wait after d, replacing an earlier CheckAfter.
func (s *Scheduler) CheckAfter(t *Txn, d time.Duration) {
	s.host.Cancel(t.Wait.checkTimer)
	t.Wait.checkTimer = s.host.After(d, timerArg(t, checkTimer))
}

// CheckAtTick schedules a check of t's wait at the next multiple of interval. This is equivalent to
// periodic detection, but needs no timer while nothing waits.
func (s *Scheduler) CheckAtTick(t *Txn, interval time.Duration) {
	if s.atTick = append(s.atTick, t); len(s.atTick) == 1 {
		s.host.After(interval-time.Duration(s.host.Now())%interval, tickTimer)
	}
}

// TimeoutAfter makes t's wait time out after d, replacing an earlier timeout.
func (s *Scheduler) TimeoutAfter(t *Txn, d time.Duration) {
	s.host.Cancel(t.Wait.timeoutTimer)
	t.Wait.timeoutTimer = s.host.After(d, timerArg(t, timeoutTimer))
}

// CancelTimers undoes CheckAfter and TimeoutAfter.
func (s *Scheduler) CancelTimers(t *Txn) {
	s.host.Cancel(t.Wait.checkTimer)
	s.host.Cancel(t.Wait.timeoutTimer)
	t.Wait.checkTimer, t.Wait.timeoutTimer = event.Timer{}, event.Timer{}
}

// fire handles an expired timer. It ignores the timer of a wait that has ended.
func (s *Scheduler) fire(arg uint64, txns []*Txn, onTimeout func(*Txn)) {
	if arg == tickTimer {
		s.due, s.atTick = append(s.due, s.atTick...), s.atTick[:0]
		return
	}
	t, kind := txns[uint32(arg)/timerKinds], uint32(arg)%timerKinds
	if !t.Waiting() || uint32(t.Wait.Epoch) != uint32(arg>>32) {
		return
	}
	switch kind {
	case checkTimer:
		t.Wait.checkTimer = event.Timer{}
		s.CheckNow(t)
	case timeoutTimer:
		t.Wait.timeoutTimer = event.Timer{}
		onTimeout(t)
	default:
		panic("locking: unknown timer")
	}
}
