package optimistic

import (
	"interleave/internal/base/param"
	"interleave/txnproto"
)

func init() {
	txnproto.Register(&txnproto.Protocol{
		Name:       "occ-forward",
		Family:     "optimistic",
		Promise:    "serializable",
		RealTime:   true,
		Help:       "OCC with forward validation: checks the write set against the read sets of active transactions, and aborts one side of each conflict",
		Source:     "Härder 1984",
		Departures: []txnproto.Departure{sharding},
		Reads:      txnproto.ReadsValidated,
		Writes:     txnproto.WritesAtPrepare,
		Latches:    &txnproto.Latches{Access: true, Install: true},
		Params: []txnproto.Param{{
			Name: "policy", Kind: txnproto.ParamChoice, Default: "kill", Choices: []string{"kill", "abort"},
			Help:  "conflict resolution: kill (abort the active readers) or abort (abort the validating transaction)",
			Needs: []*txnproto.ParamNeed{param.Conflicts},
		}},
		New: func(h txnproto.Host, p txnproto.Params) txnproto.Controller {
			return newOCCForward(h, p.Choice("policy") == "kill")
		},
	})
}

// occForward is Härder's forward-oriented OCC (FOCC; Information Systems 9(2), 1984). The write
// set of the validating transaction must not intersect the read set of any active transaction,
// that is, one in its read phase. Its own read set needs no test, because every writer has been
// validated against it, so a read-only transaction always passes validation.
type occForward struct {
	controller
	kill bool // on a conflict, abort the active readers instead of the validating transaction

	activeReads    keyIndex[int] // the read sets of active transactions
	activeScanners int           // number of active transactions that have scanned a range

	victims   []int        // the slots of the readers found by the latest validation
	victimKey txnproto.Key // the key of the last conflict that it found
}

func newOCCForward(h txnproto.Host, kill bool) *occForward {
	c := &occForward{kill: kill, activeReads: newKeyIndex[int]()}
	c.controller = newController(h, c)
	c.lockWrites = c.sharded // on a single shard, the log orders the write phases
	return c
}

// read adds to t's read set, against which other transactions validate. It first waits for any prepared
// writer, because validation and the write phase are one critical section in the paper.
func (c *occForward) read(t *txnState, op *txnproto.Op) txnproto.Answer {
	if c.waitIfLocked(t, op) {
		return txnproto.Waiting
	}
	switch op.Kind {
	case txnproto.Read, txnproto.ReadForUpdate, txnproto.Modify, txnproto.Insert:
		if t.tx.Put(op.Key) == nil {
			c.addRow(t, op.Key)
			t.activeEntries = c.activeReads.add(op.Key, t.tx.Slot, t.activeEntries)
		}
	case txnproto.Scan:
		if op.Key < op.End {
			if len(t.ranges) == 0 {
				c.activeScanners++
			}
			t.ranges = append(t.ranges, rangeRead{keyRange: keyRange{op.Key, op.End}})
		}
	case txnproto.Write, txnproto.Delete:
	default:
		panic("optimistic: unknown operation")
	}
	return txnproto.Granted
}

// validate finds the active transactions that have read a key in t's write set. Under the abort
// policy, t fails if there are any. Under the kill policy, onPrepared aborts them.
func (c *occForward) validate(t *txnState, v *validation) {
	if !c.checkWriteSet(t, v) {
		// The write set conflicts with a prepared transaction. That happens only with several shards.
		return
	}
	c.victims = c.victims[:0]
	for i := range t.tx.Puts {
		k := t.tx.Puts[i].Key
		for slot := range c.activeReads.owners(k) {
			c.work.Steps++
			c.addVictim(t, slot, k)
		}
	}
	if c.activeScanners > 0 {
		for slot := range c.txns.readPhase.all() {
			c.work.Steps++
			if k, ok := c.txns.all[slot].writeInScans(t.tx); ok {
				c.addVictim(t, slot, k)
			}
		}
	}
	if len(c.victims) > 0 && !c.kill {
		v.fail(txnproto.ForwardValidation, c.victimKey)
	}
}

func (c *occForward) addVictim(writer *txnState, slot int, k txnproto.Key) {
	if reader := &c.txns.all[slot]; reader != writer && !reader.killed {
		c.victims, c.victimKey = append(c.victims, slot), k
	}
}

// onPrepared aborts the active readers that conflict with t's write set, which validate has found. They
// are in their read phase, so the host can always abort them.
func (c *occForward) onPrepared(t *txnState) {
	c.deactivate(t)
	for _, slot := range c.victims {
		victim := &c.txns.all[slot]
		if victim.killed {
			continue
		}
		victim.killed = true
		if !c.host.Kill(victim.tx, txnproto.Validation) {
			panic("optimistic: " + victim.id.String() + " is in its read phase but cannot be killed")
		}
	}
}

func (c *occForward) onFinish(t *txnState, _ txnproto.Outcome) {
	if !t.prepared {
		c.deactivate(t)
	}
}

// deactivate withdraws t's read set from forward validation, at the end of its read phase.
func (c *occForward) deactivate(t *txnState) {
	c.activeReads.removeAll(t.activeEntries)
	if len(t.ranges) > 0 {
		c.activeScanners--
	}
}
