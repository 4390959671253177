package deadlock

import "interleave/txnproto"

// DetectorShard is the shard whose leader runs the central detector.
const DetectorShard txnproto.ShardID = 0

var detectorMessages = txnproto.RegisterCounter(txnproto.Counter{
	Name: "deadlock-messages", Help: "messages to and from the central deadlock detector",
	Better: txnproto.LowerIsBetter, Diagnostic: true,
})

// Link is a shard's connection to the central detector. On DetectorShard it contains the detector,
// and calls it without messages.
type Link struct {
	host     txnproto.Host
	detector *detector // nil on other shards, and if there is only one
	abort    func(*txnproto.PeerMessage)
	message  txnproto.PeerMessage
}

// Wait is the report of a lock wait.
type Wait struct {
	Waiter   Candidate
	Slot     int
	Epoch    uint64 // identifies the wait on its shard; later waits have higher ones
	Blockers []txnproto.TxnID
	Key      txnproto.Key
	Flags    WaitFlags
}

// WaitFlags describe which other locks on its key can block a waiting request. The detector uses them
// only to skip redundant work, so it is always correct to set none; see detector.alreadyExpanded.
type WaitFlags uint8

const (
	rowOnly      WaitFlags = 1 << iota // the request is for the row only, not for its gap
	holdersOnly                        // the request waits only for holders, not for earlier waiters, as an upgrade does
	blockedByAll                       // the request is for X and is no upgrade, so every earlier row request blocks it
	refreshed                          // the wait may have been reported before; see detector.addsPath
)

// NewLink returns the link of h's shard. It calls abort with the detector's message about each victim
// that waits on this shard; see VictimOf.
func NewLink(h txnproto.Host, victim VictimPolicy, abort func(*txnproto.PeerMessage)) *Link {
	l := &Link{host: h, abort: abort}
	if h.Shards() > 1 && h.Shard() == DetectorShard {
		l.detector = newDetector(&h.Stats().Work, victim)
	}
	return l
}

// VictimOf decodes a msgAbort. It returns the Txn.Slot of the victim m.Txn, and the Wait.Epoch of the
// lock wait that the detector found on a cycle.
func VictimOf(m *txnproto.PeerMessage) (slot int, epoch uint64) {
	return int(m.Args[argSlot]), m.Args[argEpoch]
}

// SendWait reports a wait, replacing any earlier report of that transaction from this shard.
func (l *Link) SendWait(w Wait) {
	l.message = txnproto.PeerMessage{Kind: msgWait, Txn: w.Waiter.Txn, Txns: w.Blockers}
	l.message.Args = [6]uint64{
		argEpoch: w.Epoch, argSlot: uint64(w.Slot), argFirstTS: uint64(w.Waiter.FirstTS), argCost: w.Waiter.packCost(),
		argKey: uint64(w.Key), argFlags: uint64(w.Flags),
	}
	l.send()
}

// SendWaitEnd reports that a wait has ended.
func (l *Link) SendWaitEnd(txn txnproto.TxnID, epoch uint64) {
	l.message = txnproto.PeerMessage{Kind: msgWaitEnd, Txn: txn}
	l.message.Args[argEpoch] = epoch
	l.send()
}

func (l *Link) send() {
	if l.detector != nil {
		l.Receive(DetectorShard, &l.message)
		return
	}
	detectorMessages.Add(l.host.Stats(), 1)
	l.host.Send(DetectorShard, &l.message)
}

// Receive handles a message to or from the detector.
func (l *Link) Receive(from txnproto.ShardID, m *txnproto.PeerMessage) {
	switch {
	case m.Kind == msgAbort:
		l.abort(m)
	case l.detector == nil:
		panic("locking: " + l.host.Shard().String() + " received a wait but has no deadlock detector")
	case m.Kind == msgWaitEnd:
		l.detector.endWait(from, m.Txn, m.Args[argEpoch])
	case m.Kind == msgWait:
		if waiter, addsPath := l.detector.addWait(from, m); addsPath {
			l.breakCycles(m.Txn, waiter)
		}
	default:
		panic("locking: unknown message")
	}
}

// breakCycles aborts one victim of each cycle through txn, whose node is waiter.
func (l *Link) breakCycles(txn txnproto.TxnID, waiter nodeID) {
	d := l.detector
	for d.findCycle(waiter) {
		CountCycle(l.host.Stats(), len(d.cycle))
		shard, abort := d.chooseVictim()
		if shard != DetectorShard {
			detectorMessages.Add(l.host.Stats(), 1)
			l.host.Send(shard, abort)
			continue
		}
		l.abort(abort)
		if !d.isWaiting(txn, waiter) { // txn was the victim, and its node may have been freed
			return
		}
	}
}

// PeerReset removes the waits of a shard whose leader has changed from the detector's graph.
func (l *Link) PeerReset(s txnproto.ShardID) {
	if l.detector != nil {
		l.detector.removeShard(s)
	}
}
