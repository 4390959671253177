package client

import (
	"slices"

	"interleave/internal/kernel/event"
	"interleave/internal/kernel/rng"
	"interleave/txnproto"
	"interleave/txnproto/commit"
	"interleave/txnproto/engine/clienthook"
	"interleave/txnproto/engine/commitwire"
	"interleave/txnproto/engine/wire"
)

// toReplicas is the routing of a leaderless protocol; see txnproto.Protocol.Leaderless. An attempt reads at the nearest
// replica that answers. Its commit.Driver exchanges only out-of-band messages with the replicas, and may go on doing so
// after the attempt has ended.
type toReplicas struct{}

// route keeps an attempt at the replica that has its branch.
func (toReplicas) route(r *router, shard txnproto.ShardID, _ bool) (txnproto.NodeID, bool) {
	if b := r.s.branches.find(shard); b != nil && b.node != noNode {
		return b.node, true
	}
	if node, ok := r.nearestReplica(shard); ok {
		return node, true
	}
	// Every replica has failed to answer, and there is no leader to fall back on. Try each of them again in turn.
	r.s.detector.replicas.avoided = nil
	return r.nearestReplica(shard)
}

// submit starts the driver, with a participant for each shard at which the procedure claims rows.
func (toReplicas) submit(s *session) {
	for _, claim := range s.procedure.claims.list {
		if s.branches.find(claim.Shard) == nil {
			s.branches.add(claim.Shard)
		}
	}
	s.commit.startWith(s.driver)
}

func (toReplicas) sendOutOfBand(d *drivenCommit, out commit.Message) {
	s := d.s
	if out.Tx.ID == 0 {
		out.Tx = s.tx
	}
	m := s.router.newMessage(wire.MsgKind(out.Kind), out.To, noNode)
	d.outOfBandSent++
	if out.Seed == 0 {
		out.Seed = rng.Hash(commit.Seed(m.Key, out.Kind, out.To), d.outOfBandSent)
	}
	out.OutOfBand = true
	commitwire.Pack(m, &out)
	m.From, m.OpSeq = commit.Client, 0
	if out.Tx.ID == s.tx.ID && d.active() {
		if d.cause != nil {
			m.Parts, m.Flight = d.cause.Parts, d.cause.Flight
		}
		if s.detector != nil { // Its ticks keep the run going, even if no replica ever answers.
			s.detector.wake()
		}
		if w := s.c.cfg.Watcher; w != nil && d.MayFail() {
			w.Sent(m, s.now(), event.Never)
		}
	}
	s.c.cluster.FromClient(s.id, m)
}

func (toReplicas) receive(d *drivenCommit, m *wire.Message) {
	if m.Kind >= wire.FirstProtocolKind {
		d.onAnswer(m)
	} else { // the engine's own messages, such as a timestamp
		toLeaders{}.receive(d, m)
	}
}

func (t toReplicas) keepaliveNode(d *detector, shard txnproto.ShardID) txnproto.NodeID {
	d.leaders.lookup(shard) // After a timeout, this probes all replicas, whose answers end their avoidance.
	replica, _ := t.route(&d.s.router, shard, false)
	if node, slow := d.slowCallTo(shard); slow {
		return node
	}
	return replica
}

func (toReplicas) onTimeout(d *detector, c pendingCall) { d.replicas.avoid(d, c.node) }

// The remaining functions are the parts of commit.Attempt that only the drivers of leaderless protocols use.

func (d *drivenCommit) Stats() *txnproto.ControlStats {
	return d.s.c.cluster.(interface{ ClientStats() *txnproto.ControlStats }).ClientStats()
}

// onAnswer passes a replica's message to the driver.
func (d *drivenCommit) onAnswer(m *wire.Message) {
	if m.Tx.ID == d.s.tx.ID {
		d.cause = m
	}
	commitwire.Unpack(&d.inbox, m)
	d.driver.Reply(d, &d.inbox)
	d.cause = nil
}

// chargeCause charges the attempt with the latency of the answer that ends its commit. That includes the earlier rounds,
// because each request starts with the latency of the answer that has led to it.
func (d *drivenCommit) chargeCause() {
	m, a := d.cause, &d.s.attempt
	d.cause = nil
	if m == nil {
		return
	}
	if until := d.charged.Add(m.Parts.Sum() + m.Flight); until <= d.s.now() {
		a.parts.Add(&m.Parts)
		a.charge(wire.PartNetwork, m.Flight)
		d.charged = until
	}
}

func (d *drivenCommit) Footprint(i int) *commit.Footprint {
	s, shard, f := d.s, d.participants[i].Shard, &commit.Footprint{}
	for _, r := range s.reads.rows {
		if s.c.cluster.ShardOf(r.Key) == shard {
			f.Reads = append(f.Reads, commit.ReadVersion(r))
		}
	}
	for _, scan := range s.reads.scans {
		if scan.Shard == shard && scan.Lo < scan.Hi {
			seen := make([]commit.ReadVersion, len(scan.Seen))
			for j, r := range scan.Seen {
				seen[j] = commit.ReadVersion(r)
			}
			f.Scans = append(f.Scans, commit.ScannedRange{Lo: scan.Lo, Hi: scan.Hi, Seen: seen})
		}
	}
	for _, op := range d.Writes() {
		if s.c.cluster.ShardOf(op.Key) == shard {
			f.Puts = append(f.Puts, txnproto.Put{Key: op.Key, Value: op.Value, Deleted: op.Kind == txnproto.Delete})
		}
	}
	return f
}

func (d *drivenCommit) Input() *commit.Input {
	s := d.s
	p := &commit.Procedure{Claims: slices.Clone(s.procedure.claims.list), Shards: len(d.participants)}
	if program, ok := s.request.prog.(txnproto.Separable); ok {
		p.Ops, _ = program.Pieces(nil)
	}
	if program, ok := s.request.prog.(clienthook.Dispatched); ok {
		p.Rounds = s.shardsOfRounds(program)
	}
	return &commit.Input{Tx: s.tx, Seed: s.request.key(), Since: s.now(), Procedure: p}
}

// shardsOfRounds returns commit.Procedure.Rounds.
func (s *session) shardsOfRounds(program clienthook.Dispatched) (rounds [][]txnproto.ShardID) {
	ops, start := program.Declare(nil), 0
	for _, end := range program.RoundEnds() {
		var shards []txnproto.ShardID
		for _, op := range ops[start:end] {
			shards = append(shards, s.c.cluster.ShardOf(op.Key))
		}
		slices.Sort(shards)
		rounds = append(rounds, slices.Compact(shards))
		start = end
	}
	return rounds
}
