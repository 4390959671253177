package history

// discardedState is all that an online check remembers of discarded transactions. It is enough to resolve a read of
// a key's latest discarded version, and to detect a record that depends on older, discarded history.
type discardedState struct {
	bases baseTable // the latest discarded version of each key
	txns  recentIDs // the discarded TxnIDs
	// writtenKeys holds every key that was ever written, so that the checker can find the keys in a scan's range
	// that the scan did not return. It is nil until the first scan.
	writtenKeys *orderedKeys
}

// indexWrittenKeys creates d.writtenKeys from the keys in d.bases, unless d.writtenKeys already exists. From then
// on, round.loadKeys adds each newly written key.
func (d *discardedState) indexWrittenKeys() {
	if d.writtenKeys == nil {
		d.writtenKeys = &orderedKeys{}
		d.bases.eachKey(d.writtenKeys.add)
	}
}

// advanceBases updates d.bases, the latest discarded version of each key, for the keys written in r.graph.
// keep[node] is true for the transactions that the online check will not discard yet. The new value for a key is its
// last committed version whose writer is discarded. advanceBases also stores that version in r.floor.
//
// If a later version of the key has an uncommitted writer, advanceBases sets keep[node] for that writer, because a
// future read of the version must be reported as G1a.
func (d *discardedState) advanceBases(r *round, keep []bool) {
	versions, committed := &r.graph.versions, r.graph.txns.committed
	for id, key := range versions.keys.listed {
		oldBase, p := versions.start[id], versions.start[id+1]-1
		for ; p > oldBase; p-- {
			writer := versions.writer[p]
			if writer < committed && !keep[writer] {
				break
			}
			if node := writer &^ intermediate; node >= committed {
				keep[node] = true
			}
		}
		if p > oldBase {
			d.bases.set(key, versions.packed[oldBase], versions.packed[p])
		}
		r.floor[id] = versions.version(p)
	}
}

// addTxns adds the discarded transactions to d.txns: it adds ids[i] if keep[i] is false.
func (d *discardedState) addTxns(ids []TxnID, keep []bool) {
	for node, txn := range ids {
		if !keep[node] {
			d.txns.add(uint64(txn))
		}
	}
}
