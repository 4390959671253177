package replication

import (
	"fmt"

	"github.com/hashicorp/raft"

	"interleave/internal/kernel/event"
	"interleave/txnproto"
)

// replica is one replica of a shard. It owns the stores and the library's instance, starts and stops
// them, and dispatches events and packets to the components that implement the rest.
type replica struct {
	logs    *raftLogs
	cfg     *RaftConfig
	shard   *raftShard
	node    txnproto.NodeID
	index   int    // in raftLogs.replicas
	ordinal int    // in raftShard.replicas
	name    string // also its Raft address, such as s1-n2

	store     *raftStore
	snapshots *snapshotStore
	inst      *instance   // nil while the node is down
	epoch     uint32      // counts crashes
	timer     event.Timer // of the next tick

	writer   logWriter
	client   rpcClient
	server   rpcServer
	election election
	leader   leadership
	loop     leaderLoop
	transfer leaderTransfer
	proposer proposer
	applier  applier
	tracer   replicaTracer
}

func newReplica(r *raftLogs, sh *raftShard, node txnproto.NodeID, index int) *replica {
	rep := &replica{
		logs: r, cfg: &r.cfg, shard: sh, node: node, index: index, ordinal: len(sh.replicas), name: fmt.Sprintf("%v-%v", sh.id, node),
		store: newRaftStore(r.cfg.ValueBytes), snapshots: &snapshotStore{},
	}
	rep.writer = logWriter{store: rep.store, fail: r.fail}
	rep.client = rpcClient{rep: rep, conns: make([]connection, r.cfg.Replicas), lastSent: make([]lastRequest, r.cfg.Replicas)}
	rep.election = election{rep: rep, timeouts: r.cfg.Seed.Stream("raft/" + rep.name + "/election")}
	rep.loop = newLeaderLoop(&r.cfg.Config, sh.id, &sh.waits)
	rep.tracer.rep = rep
	rep.server.rep, rep.leader.rep, rep.transfer.rep, rep.proposer.rep, rep.applier.rep = rep, rep, rep, rep, rep
	return rep
}

// String returns the replica's name.
func (rep *replica) String() string { return rep.name }

// eventArg identifies the replica in an event, until its next crash.
func (rep *replica) eventArg() uint64 { return uint64(rep.epoch)<<32 | uint64(rep.index) }

func (rep *replica) now() event.Time { return rep.cfg.Loop.Now() }

// clock returns the time on the node's clock, which can jump.
func (rep *replica) clock() event.Time {
	return rep.now().Add(rep.cfg.Faults.ClockOffset(int(rep.node)))
}

func (rep *replica) sendTime() sendTime { return sendTime{rep.now(), rep.clock()} }

func (rep *replica) term() uint64 { return rep.inst.raft.CurrentTerm() }

// commitIndex returns the commit index that the library's main goroutine would know. The instance is ahead of it while
// a leader's loop counts as blocked.
func (rep *replica) commitIndex() uint64 {
	if rep.loop.blocked {
		return rep.loop.commit
	}
	return rep.inst.raft.CommitIndex()
}

// noteMajority tells a leader's loop how far the instance has committed.
func (rep *replica) noteMajority() {
	if rep.leader.active {
		rep.loop.onMajority(rep.inst.raft.CommitIndex())
	}
}

// lastEntry returns the position of the last entry in the log or the snapshot.
func (rep *replica) lastEntry() logPosition {
	log, snapshot := rep.store.last(), rep.snapshots.last()
	if log.index < snapshot.index {
		return snapshot
	}
	return log
}

// open starts an instance on the replica's stores. With bootstrap, it first writes the group's
// configuration to them.
func (rep *replica) open(bootstrap bool) error {
	inst, err := startInstance(rep, bootstrap)
	if err != nil {
		return fmt.Errorf("replica %v: %w", rep, err)
	}
	rep.inst = inst
	rep.writer.attach(rep.cfg.Disk(rep.node), int(rep.shard.id), rep.cfg.maxBatch(), rep.logs.hResume, rep.eventArg())
	rep.applier.untilSnapshot = rep.cfg.SnapshotEvery
	return nil
}

// stop shuts the instance down.
func (rep *replica) stop() {
	inst := rep.inst
	rep.inst = nil
	inst.trans.close()
	shutdown := inst.raft.Shutdown()
	inst.quiesce()
	rep.client.abandonAll(inst)
	if err := shutdown.Error(); err != nil {
		panic(fmt.Sprintf("nodes: at %v: %v does not stop: %v", rep.now(), rep, err))
	}
}

// reopen replaces the instance and its state machine. The stores keep their unsynced writes.
func (rep *replica) reopen() {
	rep.stop()
	if err := rep.open(false); err != nil {
		panic(fmt.Sprintf("nodes: at %v: %v cannot be opened again: %v", rep.now(), rep, err))
	}
}

// halt stops the replica and invalidates its timers, disk writes and held messages.
func (rep *replica) halt() {
	rep.stop()
	rep.epoch++
	rep.cfg.Loop.Cancel(rep.timer)
	rep.writer.reset()
	rep.server.unread = nil
	rep.election.voteWrite = 0
	rep.proposer.writing = false
}

// setTimer schedules the next tick. A tick that comes early only sets the timer again.
func (rep *replica) setTimer(at event.Time) {
	loop := rep.cfg.Loop
	loop.Cancel(rep.timer)
	rep.timer = loop.Schedule(at, rep.logs.hTimer, rep.eventArg())
}

func (rep *replica) tick() {
	if rep.leader.active {
		rep.leader.tick()
	} else {
		rep.election.tick()
	}
}

// receive dispatches a packet. A replica that is down drops it.
func (rep *replica) receive(p *packet) {
	if rep.inst == nil {
		return
	}
	switch p.kind {
	case packetRequest:
		if p.call.kind == callSnapshot {
			rep.sendWhenSynced(*p) // it is served when the snapshot's chunks are on disk
		} else {
			rep.server.receive(p.call)
		}
	case packetChunk:
		rep.writer.writeChunk(p.bytes, rep.logs.hSynced)
	case packetResponse:
		rep.client.onResponse(p.call, p.response)
	case packetHeartbeat:
		rep.election.onHeartbeat(p)
	case packetHeartbeatReply:
		rep.leader.onHeartbeatReply(p)
	case packetPreVote:
		rep.election.onPreVote(p)
	case packetPreVoteReply:
		rep.election.onPreVoteReply(p)
	case packetTimeoutNow:
		rep.election.onTimeoutNow(p)
	default:
		panic("nodes: unknown packet")
	}
	rep.trace()
}

// processOutput handles what the instance has produced since its last input. Writes go to the disk,
// messages go to the network or wait for the disk, and applied entries go to the host. The given
// responses are sent before the instance's own requests.
func (rep *replica) processOutput(responses ...packet) {
	if rep.proposer.alreadySynced {
		rep.writer.syncAll()
	} else {
		rep.writer.flush(rep.logs.hSynced)
	}
	rep.noteMajority()
	rep.trace()
	for _, p := range responses {
		rep.sendWhenSynced(p)
	}
	rep.client.startCalls()
	rep.applier.saveSnapshot()
	n := rep.applier.reportApplied()
	if !rep.leader.active && rep.inst.raft.State() == raft.Leader {
		rep.leader.begin()
	}
	rep.applier.maybeSnapshot(n)
}

// onSynced is called when the disk has synced the replica's oldest outstanding write.
func (rep *replica) onSynced() {
	rep.writer.completeOldest()
	rep.trace()
	for rep.writer.hasReleasable() {
		p := rep.writer.release()
		rep.send(&p)
	}
	rep.election.onSynced()
	rep.client.retryEarlyResponses()
	rep.server.readNext()
}

// sendWhenSynced sends p as soon as everything that the replica has written is synced.
func (rep *replica) sendWhenSynced(p packet) {
	if rep.writer.allSynced() {
		rep.send(&p)
	} else {
		rep.writer.hold(&p)
	}
}

// send transmits a request or a response. A request addressed to the replica itself is an
// InstallSnapshot that has waited for the disk, and is served.
func (rep *replica) send(p *packet) {
	switch {
	case p.to == rep:
		rep.server.onRequest(p.call)
	case p.kind == packetRequest:
		rep.client.transmit(p)
	default:
		rep.logs.net.sendRPC(p)
	}
}
