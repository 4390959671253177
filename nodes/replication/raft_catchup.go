package replication

import (
	"time"

	"interleave/internal/kernel/event"
	"interleave/internal/kernel/netsim"
	"interleave/internal/kernel/rng"
)

// A snapshot is streamed in chunks ahead of its InstallSnapshot request. The sender paces them,
// so that heartbeats and other traffic share the link, as they would with a TCP connection. The
// follower writes the chunks as they arrive, and serves the request when they are synced.

// snapshotEntryBytes is how much of a snapshot counts as one entry in a follower's sync. The other
// replicas on its disk therefore wait for at most 4 MiB.
const snapshotEntryBytes = 64 << 10

// chunkBytes is the size of a chunk: 1 MiB, or less if that would delay a heartbeat.
func (n *raftNetwork) chunkBytes() int {
	const most, least = 1 << 20, 1500
	bandwidth := n.cfg.Net.Config().BytesPerSecond
	if bandwidth == 0 {
		return most
	}
	return int(min(most, max(least, float64(float64(bandwidth)*(n.cfg.HeartbeatInterval/16).Seconds()))))
}

// sendChunk sends the next chunk of the snapshot that p waits for, and retries p when the link is
// idle. A follower's crash ends the transfer.
func (n *raftNetwork) sendChunk(p *packet, delay time.Duration) {
	if p.to.inst == nil || p.to.epoch != p.toEpoch {
		return
	}
	from, to := netsim.Site(p.from.node), netsim.Site(p.to.node)
	chunk := packet{kind: packetChunk, from: p.from, to: p.to, bytes: min(p.bytes, n.chunkBytes())}
	n.cfg.Net.SendReliably(&netsim.Parcel{
		From: from, To: to, Kind: netsim.Kind(p.messageKind()), Bytes: chunk.bytes, Key: rng.Hash(p.key, uint64(p.bytes)),
		FIFO: true, Detour: delay, Handler: n.hArrive, Arg: n.hold(&chunk),
	})
	next := n.cfg.Net.IdleAt(from, to)
	p.bytes -= chunk.bytes
	p.expires = next.Add(n.cfg.CallTimeout)
	p.call.deadline = p.expires
	n.cfg.Loop.At(next, n.hRetransmit, n.hold(p))
}

// CatchUpTime estimates how long a node that has missed everything needs to catch up: for each
// shard, a snapshot and the longest log that a leader keeps.
func (r *raftLogs) CatchUpTime() (total time.Duration) {
	for i := range r.shards {
		var longest time.Duration
		for _, rep := range r.shards[i].replicas {
			longest = max(longest, rep.copyTime())
		}
		total += longest
	}
	return total
}

// copyTime estimates how long it takes to send the replica's state to its most distant peer.
func (rep *replica) copyTime() time.Duration {
	r := rep.logs
	entries, bytes := rep.store.totalEntries, rep.store.totalBytes
	if kept := int64(r.cfg.SnapshotEvery + r.cfg.TrailingLogs); r.cfg.SnapshotEvery > 0 && entries > kept {
		entries, bytes = kept, bytes/entries*kept
	}
	snapshot := int64(max(rep.snapshots.payloadBytes(), 0))
	bytes += snapshot
	var roundTrip time.Duration
	for _, p := range rep.shard.replicas {
		roundTrip = max(roundTrip, r.cfg.roundTrip(rep.node, p.node))
	}
	disk := r.cfg.Disk(rep.node).Config()
	batch := int64(r.cfg.maxBatch())
	messages := time.Duration(int64(entries) / batch)
	syncs := messages + time.Duration(snapshot/(batch*snapshotEntryBytes))
	return messages*roundTrip + syncs*disk.WriteTime() +
		event.TransferTime(bytes, r.cfg.Net.Config().BytesPerSecond) + event.TransferTime(bytes, disk.BytesPerSecond)
}
