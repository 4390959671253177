package host

import (
	"interleave/internal/base/freelist"
	"interleave/internal/kernel/event"
	"interleave/nodes/internal/shardlog"
	"interleave/txnproto"
	"interleave/txnproto/engine/wire"
)

// commitLatency divides the time that a client's commit spends at its coordinator, whatever the
// commit protocol. Each event books the time since the previous one, so overlapping waits count
// once, for whichever ends first.
type commitLatency struct {
	parts  *wire.Parts // of the client's request
	booked event.Time  // parts covers the time up to here, which the send delay may put in the future
	client txnproto.ClientID
}

// onValidated books the CPU time of the local validation.
func (l *commitLatency) onValidated(h *Host) {
	l.booked = h.node.BookSendDelay(l.parts, max(l.booked, h.Now()))
}

// catchUp books the wait for other shards. What follows cannot leave before the local validation's
// CPU time is over.
func (l *commitLatency) catchUp(h *Host) {
	h.node.DelaySendsUntil(l.booked)
	l.bookProtocol(h)
}

// bookProtocol books the time until now, which the role has spent waiting for its own messages or timers.
func (l *commitLatency) bookProtocol(h *Host) {
	if now := h.Now(); now > l.booked {
		h.c.flushTimes.bookCommit(l.parts, l.client, l.booked, now)
		l.booked = now
	}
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

// flushTimes holds, by client, when the latest forced page writes of its commits began and ended, at any shard.
type flushTimes []interval

type interval struct{ from, to event.Time }

func (t *flushTimes) record(client txnproto.ClientID, from, to event.Time) {
	*freelist.At((*[]interval)(t), int(client)) = interval{from, to}
}

// bookCommit books a wait for the participants of a commit. While the slowest of them writes its pages, that is a wait
// for a data disk.
func (t flushTimes) bookCommit(parts *wire.Parts, client txnproto.ClientID, from, to event.Time) {
	waited := to.Sub(from)
	if uint(client) < uint(len(t)) {
		pages := max(0, min(to, t[client].to).Sub(max(from, t[client].from)))
		parts[wire.PartDataDisk] += pages
		waited -= pages
	}
	parts[wire.PartCommit] += waited
}
