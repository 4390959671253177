package audit

import (
	"math/bits"
	"slices"
	"time"

	"interleave/internal/base/freelist"
	"interleave/internal/kernel/event"
	"interleave/txnproto"
)

// Service records the service that clients receive: when transactions complete, which shards
// they wait for, and when each open request last advanced. A transaction completes when it
// commits or its program rolls it back.
type Service struct {
	minOutage time.Duration
	requests  []request                  // by client
	dead      map[txnproto.ClientID]bool // see SetDead
	// shards ends with one for the cluster as a whole, which every completion serves.
	shards []shard

	completions    series
	lastCompletion event.Time
	gaps           gapLog     // of any shard, if long enough to matter to Outages
	waits          []Interval // after which a request advanced; see addWait
	timerWaits     gapLog     // that ended with a deadlock abort or a lock timeout
	conflicts      int        // aborts for a conflict since the last completion
}

// Interval is a period of virtual time.
type Interval struct{ From, To event.Time }

// Length returns the duration of the interval.
func (i Interval) Length() time.Duration { return i.To.Sub(i.From) }

// request is a client's current request.
type request struct {
	id     txnproto.RequestID // 0: none
	txn    txnproto.TxnID     // its latest attempt
	began  event.Time         // when that attempt first asked a shard
	visits []visit
	asked  bool             // last and key are set
	last   txnproto.ShardID // asked most recently
	key    txnproto.Key     // of its latest operation

	// A request advances when it begins, gets further than its earlier attempts, or loses a
	// conflict. Repeating the same operations after each timeout is not an advance.
	advanced          event.Time
	timedOut          event.Time // when an attempt last ended with an RPC timeout or a leader change
	retrying          bool       // it lost a conflict, and its next attempt has not begun
	replies, furthest int
}

// visit says that a request has used a shard.
type visit struct {
	shard txnproto.ShardID
	txn   txnproto.TxnID // the latest attempt that did
}

type shard struct {
	users     int        // open requests that have used it
	idleSince event.Time // when users became 0
	// A gap starts with the first demand after a completion on the shard.
	inGap        bool
	gapFrom      event.Time
	lastConflict event.Time
}

// NewService returns an empty record. Gaps shorter than minOutage are never outages.
func NewService(shards int, minOutage time.Duration) *Service {
	return &Service{
		shards: make([]shard, shards+1), minOutage: minOutage,
		gaps: gapLog{floor: minOutage / gapFactor}, timerWaits: gapLog{floor: minOutage / timerFactor},
	}
}

// request returns the record of a client's request. A new id replaces a request that never
// ended because its client died.
func (s *Service) request(client txnproto.ClientID, id txnproto.RequestID, now event.Time) *request {
	r := freelist.At(&s.requests, int(client))
	if r.id != id {
		s.RequestEnded(client, now)
		r.id, r.advanced = id, now
	}
	return r
}

// Asked records that an attempt needs an answer from a shard about key.
func (s *Service) Asked(tx *txnproto.Info, id txnproto.ShardID, key txnproto.Key, now event.Time) {
	r := s.request(tx.Client, tx.Request, now)
	if r.txn != tx.ID {
		r.began = now
	}
	r.txn, r.asked, r.last, r.key = tx.ID, true, id, key
	if r.retrying {
		r.advanced, r.retrying = now, false
	}
	s.Used(tx, id, now)
}

// Submitted records that a client has sent its whole request to a node.
func (s *Service) Submitted(tx *txnproto.Info, now event.Time) {
	s.request(tx.Client, tx.Request, now)
	s.Used(tx, s.wholeCluster(), now)
}

func (s *Service) wholeCluster() txnproto.ShardID { return txnproto.ShardID(len(s.shards) - 1) }

// Used records that an attempt depends on a shard. It ignores one whose client has moved on.
func (s *Service) Used(tx *txnproto.Info, id txnproto.ShardID, now event.Time) {
	if int(tx.Client) >= len(s.requests) || s.requests[tx.Client].id != tx.Request || s.dead[tx.Client] {
		return
	}
	r := &s.requests[tx.Client]
	if i := slices.IndexFunc(r.visits, func(v visit) bool { return v.shard == id }); i >= 0 {
		r.visits[i].txn = tx.ID
		return
	}
	r.visits = append(r.visits, visit{id, tx.ID})
	sh := &s.shards[id]
	if sh.users == 0 && now.Sub(sh.idleSince) > s.minOutage {
		s.endGap(sh, sh.idleSince)
	}
	if sh.users++; !sh.inGap {
		sh.inGap, sh.gapFrom = true, now
	}
}

// Answered records that an operation of the attempt has succeeded.
func (s *Service) Answered(tx *txnproto.Info, now event.Time) {
	r := s.request(tx.Client, tx.Request, now)
	if r.replies++; r.replies > r.furthest {
		r.furthest = r.replies
		s.advance(r, now)
	}
}

// longWait is the length from which a wait is kept in Service.waits.
const longWait = 500 * time.Millisecond

func (s *Service) advance(r *request, now event.Time) {
	if wait := (Interval{r.advanced, now}); wait.Length() >= longWait {
		s.addWait(wait)
	}
	r.advanced = now
}

// addWait merges the waits whose lengths are within the same power of two into one with the latest
// start and the greatest length. The longest wait since any time is thus overestimated at most twofold.
func (s *Service) addWait(wait Interval) {
	for i, w := range s.waits {
		if bits.Len64(uint64(w.Length())) == bits.Len64(uint64(wait.Length())) {
			from := max(w.From, wait.From)
			s.waits[i] = Interval{from, from.Add(max(w.Length(), wait.Length()))}
			return
		}
	}
	s.waits = append(s.waits, wait)
}

// AttemptEnded records the end of an attempt. reason is NoReason if it completed.
func (s *Service) AttemptEnded(tx *txnproto.Info, reason txnproto.AbortReason, now event.Time) {
	r := s.request(tx.Client, tx.Request, now)
	r.txn, r.replies = tx.ID, 0
	if reason == txnproto.LeaderChange || reason == txnproto.RPCTimeout {
		r.timedOut = now
		return
	}
	if reason == txnproto.Deadlock || reason == txnproto.LockTimeout {
		s.timerWaits.add(Interval{max(r.advanced, r.timedOut), now})
	}
	s.advance(r, now)
	r.furthest = 0
	if reason != txnproto.NoReason {
		r.retrying = true
		s.conflicts++
		for _, v := range r.visits {
			s.shards[v.shard].lastConflict = now
		}
		return
	}
	s.completions.add(now)
	s.lastCompletion, s.conflicts = now, 0
	for _, v := range r.visits {
		if sh := &s.shards[v.shard]; v.txn == tx.ID || v.shard == s.wholeCluster() {
			s.endGap(sh, now)
			sh.inGap, sh.gapFrom = sh.users > 1, now
		}
	}
	s.leave(r, now)
}

// RequestEnded records that a client has no open request any more.
func (s *Service) RequestEnded(client txnproto.ClientID, now event.Time) {
	if int(client) < len(s.requests) {
		r := &s.requests[client]
		s.leave(r, now)
		*r = request{visits: r.visits}
	}
}

func (s *Service) leave(r *request, now event.Time) {
	for _, v := range r.visits {
		sh := &s.shards[v.shard]
		if sh.users--; sh.users == 0 {
			sh.idleSince = now
		}
	}
	r.visits = r.visits[:0]
}

func (s *Service) endGap(sh *shard, at event.Time) {
	if sh.inGap {
		s.gaps.add(Interval{sh.gapFrom, at})
	}
	sh.inGap = false
}

// openGap returns the gap that the shard is in, which is empty if there is none.
func (sh *shard) openGap(now event.Time) Interval {
	switch {
	case !sh.inGap:
		return Interval{now, now}
	case sh.users == 0:
		return Interval{sh.gapFrom, sh.idleSince}
	default:
		return Interval{sh.gapFrom, now}
	}
}
