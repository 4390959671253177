package deterministic

import "interleave/txnproto"

// globalOrder merges the batches of all sequencers by txnproto.Place: by epoch, then by sequencer,
// then by position in the batch. Every scheduler therefore derives the same order.
type globalOrder struct {
	inputs    []input // by the sequencer's shard
	scheduled uint64  // all transactions up to this epoch have been passed to the lock manager

	// skipBarrier injects a bug, for tests: batches are scheduled on arrival, without waiting for the
	// other sequencers.
	skipBarrier bool
}

// input is the stream of batches from one sequencer.
type input struct {
	incarnation uint64 // identifies the sequencer's current leader; 0 until its first msgHello
	firstEpoch  uint64 // the first epoch for which the current leader sends a batch
	received    uint64 // all batches up to this epoch have arrived, or were lost

	queue []queuedTxn // queue[head:] has arrived, but has not yet requested its locks
	head  int
}

type queuedTxn struct {
	place txnproto.Place
	ref   txnRef
}

func newGlobalOrder(shards int) globalOrder { return globalOrder{inputs: make([]input, shards)} }

// restart records that a sequencer has a new leader, whose batches start at firstEpoch.
func (o *globalOrder) restart(from txnproto.ShardID, incarnation, firstEpoch uint64) {
	in := &o.inputs[from]
	in.incarnation, in.firstEpoch = incarnation, firstEpoch
	in.received = max(in.received, firstEpoch-1)
}

// isDeposed reports whether incarnation is a former leader of the sequencer on shard from.
func (o *globalOrder) isDeposed(from txnproto.ShardID, incarnation uint64) bool {
	return incarnation < o.inputs[from].incarnation
}

// expects reports whether a batch should be accepted: it must come from the leader that sent the
// sequencer's latest msgHello, and belong to an epoch that has not been received yet.
func (o *globalOrder) expects(from txnproto.ShardID, incarnation, epoch uint64) bool {
	return incarnation == o.inputs[from].incarnation && epoch > o.inputs[from].received
}

func (o *globalOrder) markReceived(from txnproto.ShardID, epoch uint64) {
	o.inputs[from].received = epoch
}

func (o *globalOrder) push(from txnproto.ShardID, place txnproto.Place, ref txnRef) {
	in := &o.inputs[from]
	in.queue = append(in.queue, queuedTxn{place, ref})
}

// completeEpoch returns the latest epoch up to which all sequencers' batches have arrived. It
// returns false until every sequencer has sent a msgHello.
func (o *globalOrder) completeEpoch() (uint64, bool) {
	epoch := o.inputs[0].received
	for i := range o.inputs {
		switch in := &o.inputs[i]; {
		case o.skipBarrier:
			epoch = max(epoch, in.received)
		case in.incarnation == 0:
			return 0, false
		default:
			epoch = min(epoch, in.received)
		}
	}
	return epoch, true
}

// pop removes and returns the next transaction in the order, or 0 if there is none up to epoch.
func (o *globalOrder) pop(epoch uint64) txnRef {
	var source *input
	var first queuedTxn
	for i := range o.inputs {
		in := &o.inputs[i]
		if in.head == len(in.queue) {
			continue
		}
		if t := in.queue[in.head]; t.place.Epoch() <= epoch && (source == nil || t.place < first.place) {
			source, first = in, t
		}
	}
	if source == nil {
		return 0
	}
	if source.head++; source.head == len(source.queue) {
		source.queue, source.head = source.queue[:0], 0
	}
	return first.ref
}

// isLost reports whether the batch of the transaction at place was lost in a leader change. REQUIRES:
// the batch has not arrived. It is lost if its epoch has already been scheduled, or precedes the first
// epoch of its sequencer's current leader. The second test is needed because an epoch that the failed
// leader did not announce may never be scheduled.
func (o *globalOrder) isLost(place txnproto.Place) bool {
	return !o.skipBarrier && (place.Epoch() <= o.scheduled || place.Epoch() < o.inputs[place.Sequencer()].firstEpoch)
}
