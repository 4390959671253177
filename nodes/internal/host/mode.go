package host

import (
	"interleave/nodes/internal/shardlog"
	"interleave/txnproto"
	"interleave/txnproto/commit"
	"interleave/txnproto/engine/wire"
	"interleave/txnproto/engine/wrapping"
)

// Mode is the way in which a run executes its transactions.
type Mode uint8

// The modes. Each is implemented by the type of the same name.
const (
	Interactive   Mode = iota // the client sends each operation, and then a commit request
	Sequenced                 // as Interactive, but the client first obtains a position in a global order
	Deterministic             // the client submits the transaction, and the shards order and execute it
	Replicated                // as Deterministic, but every region executes it on its own copy of the rows
	Leaderless                // the client coordinates all replicas; see commit.ReplicaEnv
)

// AtShards reports whether the shards execute the programs.
func (m Mode) AtShards() bool { return m == Deterministic || m == Replicated }

// mode has the steps of a host that depend on how transactions execute. The type interactive implements them
// all. Every other implementation embeds a mode, and overrides only the steps in which it differs.
type mode interface {
	eventHandler
	operationHandler
	failureHandler
}

// eventHandler takes a host's messages and log entries.
type eventHandler interface {
	// handle takes ownership of a message that the CPU has served.
	handle(m *wire.Message)
	// onApplied reports a committed log entry to the component that proposed it. A pointer would escape to the heap.
	onApplied(a shardlog.Applied)
	// sendControl sends a message of the controller, and receiveControl delivers one to it.
	sendControl(to txnproto.ShardID, m *wire.Message)
	receiveControl(m *wire.Message)
}

// operationHandler takes a branch's operations through the controller.
type operationHandler interface {
	// access submits the current operation of m to the controller, and acts on the answer.
	access(b *branch, m *wire.Message)
	// onUnblocked continues the blocked operation of b with the controller's answer.
	onUnblocked(b *branch, v txnproto.Answer)
	// endWait accounts for the wait of b's blocked operation, which ends now.
	endWait(b *branch)
	// complete answers m, whose operations are done. The branch continues.
	complete(b *branch, m *wire.Message)
	// fail aborts b because the current operation of m has failed, and answers m.
	fail(b *branch, m *wire.Message, reason txnproto.AbortReason)
	// finish reports the outcome of b to the controller.
	finish(b *branch, o txnproto.Outcome)
}

// failureHandler has the steps that occur only under failure detection.
type failureHandler interface {
	// onKeepalive renews the attempt of m, and reports whether its request is in progress.
	onKeepalive(m *wire.Message) (busy bool)
	// tick drives the mode's timeouts, and needsTicks reports whether it has any besides those of branches.
	tick()
	needsTicks() bool
	// onPeerServing is called when another shard has a leader that is new to this host.
	onPeerServing(peer txnproto.ShardID)
	// abandon gives up a waiting operation when the term ends while the node is up.
	abandon(m *wire.Message)
}

// assemble chooses the mode of h, and creates its controller and its role in the commit protocol.
func (h *Host) assemble() {
	cfg := &h.c.cfg
	// The mode comes first, because the controller's constructor may send messages.
	switch cfg.Mode {
	case Interactive:
		h.mode = &h.interactive
		h.ctl = cfg.Protocol.New(h, cfg.Params)
	case Sequenced:
		h.mode = &sequenced{ordered: ordered{&h.interactive}}
		h.ctl = cfg.Protocol.New(h, cfg.Params)
	case Deterministic:
		h.mode = newDeterministic(h)
		h.ctl = cfg.Protocol.New(h, cfg.Params)
	case Replicated:
		r := newReplicated(h)
		h.mode = r
		h.ctl = r.newReplica()
	case Leaderless:
		l := newLeaderless(h)
		h.mode, h.ctl = l, cfg.Protocol.New(h, cfg.Params)
		h.role = h.c.commit.New(&replicaEnv{commitEnv: &h.env, runner: l.runner})
		return
	default:
		panic("nodes: unknown execution mode")
	}
	h.c.LostMethods = wrapping.Lost(h.ctl)
	h.rows.observer, _ = txnproto.As[txnproto.OpObserver](h.ctl)
	h.role = h.c.commit.New(&h.env)

	// Each of these layers wraps the mode so far, so the last one sees a message first.
	if h.c.commit.NewDriver != nil {
		h.clientCalls = clientCalls{mode: h.mode, h: h}
		h.mode = &h.clientCalls
	}
	if handler, ok := h.role.(commit.OpHandler); ok {
		h.mode = &annotatedOps{mode: h.mode, h: h, handler: handler}
	}
	if cfg.ExposesWrites {
		exposed := &exposedWrites{mode: h.mode, h: h, exposer: txnproto.MustAs[txnproto.Exposer](h.ctl)}
		h.mode, h.rows.visibility = exposed, exposed
	}
	if cfg.BufferedWrites {
		h.buffered = bufferedWrites{mode: h.mode, h: h}
		h.mode = &h.buffered
	}
}
