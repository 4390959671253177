package host

import (
	"interleave/nodes/internal/shardlog"
	"interleave/sim/event"
	"interleave/txnproto/wire"
)

// commitLatency divides the time that a client's commit spends at its coordinator, whatever the
// commit protocol. Each event books the time since the previous one, so overlapping waits count
// once, for whichever ends first.
type commitLatency struct {
	parts  *wire.Parts // of the client's request
	booked event.Time  // parts covers the time up to here, which the send delay may put in the future
}

// onValidated follows the local validation, which books its own waits.
func (l *commitLatency) onValidated(h *Host) { l.booked = h.node.BookSendDelay(l.parts, h.Now()) }

// catchUp books the wait for other shards. What follows cannot leave before the local validation's
// CPU time is over.
func (l *commitLatency) catchUp(h *Host) {
	h.node.DelaySendsUntil(l.booked)
	l.bookUntil(h.Now(), wire.PartCommit)
}

func (l *commitLatency) onTimestamp(h *Host) { l.bookUntil(h.Now(), wire.PartTimestamp) }

func (l *commitLatency) onAppend(h *Host) {
	l.catchUp(h)
	l.bookUntil(h.proposer.nextProposalTime(), wire.PartCPUQueue)
}

func (l *commitLatency) onLogged(h *Host, a *shardlog.Applied) {
	l.bookUntil(min(a.SyncedAt, h.Now()), wire.PartDisk)
	l.bookUntil(h.Now(), wire.PartReplication)
}

func (l *commitLatency) onCommitted(h *Host) {
	l.catchUp(h)
	l.booked = h.node.BookSendDelay(l.parts, l.booked)
}

func (l *commitLatency) bookUntil(t event.Time, p wire.Part) {
	if t > l.booked {
		l.parts[p] += t.Sub(l.booked)
		l.booked = t
	}
}
