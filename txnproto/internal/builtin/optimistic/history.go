package optimistic

import "interleave/txnproto"

// txnNumber is Kung and Robinson's transaction number, tn. The first is 1.
type txnNumber uint64

// history holds the validated transactions of occ by transaction number, for as long as they
// are prepared or a transaction in its read phase may be validated against them.
type history struct {
	ring          []validatedTxn // indexed by tn modulo its length, a power of two
	first         txnNumber      // the lowest number in the ring
	firstPrepared txnNumber      // the lowest number that has not finished, or tnc+1
	tnc           txnNumber      // the transaction number counter: the highest number assigned
	now           tick           // logical time, which advances when a transaction is added or finishes

	writers  keyIndex[txnNumber] // the write sets of all transactions in the ring
	readers  keyIndex[txnNumber] // the read sets of prepared transactions, which may not be overwritten
	scanners int                 // number of prepared transactions whose read sets include a range
}

// validatedTxn is a transaction that has passed validation on this shard.
type validatedTxn struct {
	id       txnproto.TxnID
	client   txnproto.ClientID
	slot     int32   // Txn.Slot, while it is prepared
	finished tick    // the logical time at which it finished; 0 while it is prepared
	aborted  bool    // two-phase commit aborted it, so its writes were never installed
	scanned  bool    // its read set includes a range, which may not be written until it finishes
	writes   entryID // its write set in history.writers
	reads    entryID // its read set in history.readers
}

func (w *validatedTxn) prepared() bool { return w.finished == 0 }

func newHistory() history {
	return history{
		ring: make([]validatedTxn, 16), first: 1, firstPrepared: 1,
		writers: newKeyIndex[txnNumber](), readers: newKeyIndex[txnNumber](),
	}
}

func (h *history) at(tn txnNumber) *validatedTxn { return &h.ring[int(tn)&(len(h.ring)-1)] }

// finishedTN returns the highest number up to which every transaction has finished.
func (h *history) finishedTN() txnNumber { return h.firstPrepared - 1 }

// add records a prepared transaction under the next number, and returns that number. With
// protectReads, its read set is recorded too, until it finishes.
func (h *history) add(s accessSets, protectReads bool) txnNumber {
	if int(h.tnc+1-h.first) == len(h.ring) {
		h.grow()
	}
	h.now++
	h.tnc++
	w := h.at(h.tnc)
	*w = validatedTxn{id: s.tx.ID, client: s.tx.Client, slot: int32(s.tx.Slot)}
	for i := range s.tx.Puts {
		w.writes = h.writers.add(s.tx.Puts[i].Key, h.tnc, w.writes)
	}
	if protectReads {
		for _, k := range s.reads {
			w.reads = h.readers.add(k, h.tnc, w.reads)
		}
		if w.scanned = len(s.ranges) > 0; w.scanned {
			h.scanners++
		}
	}
	return h.tnc
}

func (h *history) grow() {
	old := history{ring: h.ring}
	h.ring = make([]validatedTxn, 2*len(old.ring))
	for tn := h.first; tn <= h.tnc; tn++ {
		*h.at(tn) = *old.at(tn)
	}
}

// finish records the outcome of a prepared transaction and stops protecting its read set.
func (h *history) finish(tn txnNumber, o txnproto.Outcome) {
	h.now++
	w := h.at(tn)
	h.readers.removeAll(w.reads)
	if w.scanned {
		h.scanners--
	}
	w.finished, w.aborted, w.reads = h.now, o != txnproto.Committed, 0
	for h.firstPrepared <= h.tnc && !h.at(h.firstPrepared).prepared() {
		h.firstPrepared++
	}
}

// discardThrough drops the transactions numbered up to tn. REQUIRES: they have finished.
func (h *history) discardThrough(tn txnNumber) {
	for ; h.first <= tn; h.first++ {
		h.writers.removeAll(h.at(h.first).writes)
	}
}

// occTxn is the state of an open transaction under occ and occ-parallel.
type occTxn struct {
	id txnproto.TxnID
	accessSets
	readAt  []tick // the time of each element of reads
	rangeAt []tick // the time of each element of ranges

	startTN txnNumber // the paper's start tn
	began   tick
	tn      txnNumber // 0 during the read phase
}

func (t *occTxn) addRead(k txnproto.Key, now tick) {
	t.reads, t.readAt = append(t.reads, k), append(t.readAt, now)
}

func (t *occTxn) addScan(r keyRange, now tick) {
	t.ranges, t.rangeAt = append(t.ranges, r), append(t.rangeAt, now)
}

// reset clears t for the next transaction in its slot, keeping the slices' capacity.
func (t *occTxn) reset() {
	*t = occTxn{accessSets: accessSets{reads: t.reads[:0], ranges: t.ranges[:0]}, readAt: t.readAt[:0], rangeAt: t.rangeAt[:0]}
}

// overlaps reports whether w is concurrent with t and has not aborted. Transactions finish out of
// order, so one numbered above start tn may have completed its write phase before t began.
func (t *occTxn) overlaps(w *validatedTxn) bool {
	return !w.aborted && (w.prepared() || w.finished > t.began)
}

// sawOwnClient reports whether w is an earlier transaction of t's client that had finished by readAt,
// the time of one of t's reads. That read saw w's writes, so it is no conflict. The case arises because
// a client begins its next transaction before its last commit has reached every shard.
func (t *occTxn) sawOwnClient(w *validatedTxn, readAt tick) bool {
	return w.client == t.tx.Client && !w.prepared() && w.finished <= readAt
}

// scanMissed reports whether a scan of t covered k and may have missed w's write of it.
func (t *occTxn) scanMissed(w *validatedTxn, k txnproto.Key) bool {
	for i, r := range t.ranges {
		if r.contains(k) && !t.sawOwnClient(w, t.rangeAt[i]) {
			return true
		}
	}
	return false
}
