package aria

import "interleave/txnproto"

// The kinds of messages between controllers. Args[0] and Args[1] identify the phase; see round.
const (
	msgCommand uint8 = iota // the sequencer starts a phase
	msgReport               // a shard has completed a phase
	msgCancel               // a fallback transaction has aborted; relayed by the sequencer, so it follows the command
)

// barrier is a shard's connection to the sequencer.
type barrier struct {
	host      txnproto.Host
	sequencer *sequencer // nil except on sequencerShard

	command       // the latest command from the sequencer
	fresh    bool // the controller has not yet started that phase
	reported bool
	message  txnproto.PeerMessage // scratch space
}

func (b *barrier) init(h txnproto.Host, batchSize int) {
	b.host, b.reported = h, true
	if h.Shard() == sequencerShard {
		b.sequencer = &sequencer{host: h, batchSize: txnproto.TxnID(batchSize), broadcast: b.broadcast}
		b.sequencer.current.round.term = h.NewVersion()
		b.sequencer.recover()
	}
}

func (b *barrier) broadcast(c command) {
	b.deliver(c)
	for s := 1; s < b.host.Shards(); s++ {
		b.send(txnproto.ShardID(s), msgCommand, uint64(c.phase), uint64(c.lastID), c.list)
	}
}

func (b *barrier) deliver(c command) { b.command, b.fresh, b.reported = c, true, false }

// report completes the current phase at this shard.
func (b *barrier) report(firstBlocked txnproto.TxnID, list []txnproto.TxnID) {
	b.reported = true
	if b.sequencer != nil {
		b.sequencer.onReport(report{b.round, firstBlocked, list})
	} else {
		b.send(sequencerShard, msgReport, uint64(firstBlocked), 0, list)
	}
}

// cancel tells the other shards that a rerun has aborted at origin, so that none waits for it.
func (b *barrier) cancel(request txnproto.RequestID, origin txnproto.ShardID) {
	if b.sequencer == nil {
		b.send(sequencerShard, msgCancel, uint64(request), 0, nil)
		return
	}
	for s := txnproto.ShardID(1); int(s) < b.host.Shards(); s++ {
		if s != origin {
			b.send(s, msgCancel, uint64(request), 0, nil)
		}
	}
}

func (b *barrier) send(to txnproto.ShardID, kind uint8, x, y uint64, list []txnproto.TxnID) {
	b.message = txnproto.PeerMessage{Kind: kind, Args: [6]uint64{uint64(b.round.term), b.round.number, x, y}, Txns: list}
	b.host.Send(to, &b.message)
}

// receive handles m, and returns the request whose rerun it cancels, or 0. The list of a command is
// valid as long as m is.
func (b *barrier) receive(from txnproto.ShardID, m *txnproto.PeerMessage) txnproto.RequestID {
	r, x, y := round{txnproto.Version(m.Args[0]), m.Args[1]}, m.Args[2], m.Args[3]
	switch m.Kind {
	case msgCommand:
		if r.term >= b.round.term { // otherwise it is from a deposed leader
			b.deliver(command{r, phase(x), txnproto.TxnID(y), m.Txns})
		}
	case msgReport:
		b.sequencer.onReport(report{r, txnproto.TxnID(x), m.Txns})
	case msgCancel:
		if r != b.round {
			break
		}
		if b.sequencer != nil {
			b.cancel(txnproto.RequestID(x), from)
		}
		return txnproto.RequestID(x)
	default:
		panic("aria: unknown kind of message")
	}
	return 0
}
