package replication

import (
	"time"

	"interleave/internal/kernel/event"
	"interleave/internal/kernel/rng"
)

// commitTimeout is the default of the library's CommitTimeout. Its timer runs for one to two times as long.
const commitTimeout = 50 * time.Millisecond

// maxIdleRequests ends the empty requests to a follower after several seconds without entries, so that an idle log costs
// no events.
const maxIdleRequests = 64

// sendWindow decides when a leader sends AppendEntries to one follower, if the requests in flight are limited. Raft
// and its model share it.
//
// It follows the library's replication goroutine (pipelineReplicate in replication.go) on a NetworkTransport. That
// goroutine sends one request, of at most one batch, each time that it is triggered. The request that fills the window
// blocks it until the oldest response arrives, and the triggers of that time merge into one. There are two triggers:
//
//   - The leader's log grows.
//   - The goroutine has been idle for the commit timeout. This sends what is left of a backlog. If nothing is left, it
//     sends a request without entries, which takes a place in the window like any other.
//
// With a limit of one there is no pipeline, and the goroutine continues until it has sent the log as it was at the
// trigger (replicateTo).
//
// The library also sends empty requests to a follower that has acknowledged everything. They delay an entry only if
// they fill the window, so they are left out unless the round trip is long enough for that.
//
// The methods whose names begin with "on" report whether the caller must now send the request that take describes.
// After any of them, and after take, the caller must ask nextTimer.
type sendWindow struct {
	cfg       *Config
	key       uint64 // seeds the commit timeouts
	idleFills bool   // empty requests alone can fill the window

	stored, sent, acked uint64 // the last index that may be sent, that was sent, and that was acknowledged
	goal                uint64 // without a pipeline, the end of the log at the latest trigger
	inFlight            int
	empty               int // requests since the last one with entries
	triggered           bool
	idleSince           event.Time
	wakeAt              event.Time // of the caller's timer; Never if it has none

	unsent gauge
	waits  *logWaits
	wait   *float64 // the sum in waits that unsent adds to; see logWaits.unsentAt
}

// newSendWindow returns the window of a follower that has acknowledged the log up to index. The replicas are ordinals.
func newSendWindow(cfg *Config, waits *logWaits, leader, follower int, index uint64) sendWindow {
	roundTrip := cfg.replicaRoundTrip(waits.shard, leader, follower)
	return sendWindow{
		cfg: cfg, key: rng.Hash(rng.Hash(cfg.Seed.Key("raft/commit-timeout"), uint64(waits.shard)), uint64(follower)),
		idleFills: roundTrip > time.Duration(cfg.maxInFlight-1)*commitTimeout,
		stored:    index, sent: index, acked: index, idleSince: cfg.Loop.Now(), wakeAt: event.Never,
		waits: waits, wait: waits.unsentAt(cfg, follower, roundTrip),
	}
}

func (w *sendWindow) blocked() bool { return w.inFlight >= w.cfg.maxInFlight }

func (w *sendWindow) ready() bool { return !w.blocked() && (w.triggered || w.sent < w.goal) }

// onStored is called when the leader's log has grown to index.
func (w *sendWindow) onStored(index uint64) bool {
	w.stored, w.triggered = index, true
	w.measure()
	return w.ready()
}

// onAcknowledged is called with the response to the oldest request, which ended at index.
func (w *sendWindow) onAcknowledged(index uint64) bool {
	if w.blocked() {
		w.idleSince = w.cfg.Loop.Now()
	}
	w.inFlight--
	w.acked = index
	return w.ready()
}

// onTimer is called at the time that nextTimer has returned.
func (w *sendWindow) onTimer() bool {
	now := w.cfg.Loop.Now()
	if now < w.wakeAt { // the timer of an earlier pipeline
		return false
	}
	w.wakeAt = event.Never
	if w.timerRuns() && now >= w.timeout() {
		w.triggered = true
	}
	return w.ready()
}

// take returns the next request, which has the entries after from and up to last.
func (w *sendWindow) take() (from, last uint64) {
	end := w.goal
	if w.sent >= w.goal {
		end, w.triggered = w.stored, false
	}
	if w.cfg.maxInFlight == 1 {
		w.goal = end
	}
	from = w.sent
	w.sent = min(end, from+uint64(w.cfg.maxBatch()))
	w.inFlight++
	w.empty++
	if w.sent > from {
		w.empty = 0
	}
	w.idleSince = w.cfg.Loop.Now()
	w.measure()
	return from, w.sent
}

func (w *sendWindow) timerRuns() bool {
	return !w.blocked() && (w.acked < w.stored || w.idleFills && w.empty < maxIdleRequests)
}

func (w *sendWindow) timeout() event.Time {
	return w.idleSince.Add(commitTimeout + time.Duration(rng.Hash(w.key, uint64(w.idleSince))%uint64(commitTimeout)))
}

// nextTimer returns when the caller must call onTimer, if it needs a new timer. A timer is never cancelled, because
// nearly every request would do that. It first runs for the shortest timeout, so that it is not late for a later one.
func (w *sendWindow) nextTimer() (at event.Time, needed bool) {
	if w.wakeAt != event.Never || !w.timerRuns() {
		return 0, false
	}
	now := w.cfg.Loop.Now()
	if w.wakeAt = w.idleSince.Add(commitTimeout); w.wakeAt <= now {
		w.wakeAt = max(now, w.timeout())
	}
	return w.wakeAt, true
}

func (w *sendWindow) measure() {
	unsent := w.stored - w.sent
	w.unsent.set(int(unsent), w.cfg.Loop.Now(), w.wait)
	w.waits.mostUnsent = max(w.waits.mostUnsent, unsent)
}
