package nodes

import (
	"maps"
	"time"

	"interleave/internal/kernel/event"
	"interleave/internal/kernel/netsim"
	"interleave/internal/kernel/station"
	"interleave/txnproto"
	"interleave/txnproto/engine/wire"
)

// seriesFilter keeps heartbeats and retransmissions from queueing behind themselves at a link or a CPU. It drops a
// message while an earlier one of its series is in that queue; see commit.Message.Series.
//
// It may drop the newest message, because the sender repeats it. A controller's messages must not be lost, so they
// pass a coalescer instead.
type seriesFilter struct {
	leaves  map[seriesID]event.Time // when the latest message of each series leaves its queue
	pruneAt int                     // the size at which past times are removed
}

type seriesID struct {
	series           uint64
	kind             wire.MsgKind
	sender, receiver txnproto.ShardID
	from, to         netsim.Site // of a link
	epoch            uint32      // of a CPU, whose queue is lost in a crash
}

// inSeries does not touch the Extra of operations and their replies, which are most messages.
func inSeries(m *wire.Message) bool {
	return m.Kind != wire.MsgOp && m.Kind != wire.MsgReply && m.Series != 0
}

func (f *seriesFilter) record(id seriesID, now, leaves event.Time) {
	if f.leaves == nil {
		f.leaves = map[seriesID]event.Time{}
	}
	if len(f.leaves) >= f.pruneAt {
		// order: each entry is tested by itself
		maps.DeleteFunc(f.leaves, func(_ seriesID, t event.Time) bool { return t <= now })
		f.pruneAt = 2*len(f.leaves) + 64
	}
	f.leaves[id] = leaves
}

// submitOnce queues m for the CPU with the service time d. It reports false instead if an earlier message of the
// series is still there.
func (f *seriesFilter) submitOnce(cpu *station.CPU, m *wire.Message, d time.Duration, now event.Time) (start, done event.Time, ok bool) {
	if !inSeries(m) {
		start, done = cpu.Submit(d)
		return start, done, true
	}
	id := seriesID{series: m.Series, kind: m.Kind, sender: m.From, receiver: m.Shard, epoch: m.Epoch}
	if f.leaves[id] > now {
		return 0, 0, false
	}
	start, done = cpu.Submit(d)
	f.record(id, now, done)
	return start, done, true
}

// admitToLink reports false if an earlier message of m's series has yet to begin its transmission. idleAt is
// when the link will have sent all that it has.
func (f *seriesFilter) admitToLink(m *wire.Message, from, to netsim.Site, now, idleAt event.Time, rpcTimeout time.Duration) bool {
	if idleAt.Sub(now) < rpcTimeout/backlogsPerTimeout {
		return true
	}
	id := seriesID{series: m.Series, kind: m.Kind, sender: m.From, receiver: m.Shard, from: from, to: to}
	if f.leaves[id] > now {
		return false
	}
	f.record(id, now, idleAt)
	return true
}

// backlogsPerTimeout tells a congested link from one that is sending a burst: its backlog is at least the RPC timeout
// divided by this.
const backlogsPerTimeout = 200
