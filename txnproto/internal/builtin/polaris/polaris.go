package polaris

import (
	"slices"

	"interleave/txnproto"
	"interleave/txnproto/waitlist"
)

func init() {
	txnproto.Register(&txnproto.Protocol{
		Name: "polaris", Family: "optimistic", Promise: "serializable",
		Help:   "Silo with priorities: a transaction reserves the rows it accesses against writers of lower priority, and repeated aborts raise its priority",
		Source: "Ye, Hwang, Chen, Yu 2023",
		Departures: []txnproto.Departure{{
			Text:    "locks rows until its commit is logged; the paper does not",
			Cost:    txnproto.ConflictCost,
			Applies: func(run *txnproto.RunSummary) bool { return run.LockWaits > 0 },
		}},
		Latches: &txnproto.Latches{Access: true, Install: true},
		Params: []txnproto.Param{
			{
				Name: "raise-after", Kind: txnproto.ParamInt, Default: "8", Max: 1000,
				Help:  "aborts of a request that do not count towards a higher priority",
				Needs: []*txnproto.ParamNeed{aboveZero("raise-every"), aboveZero("max-priority")},
			},
			{
				Name: "raise-every", Kind: txnproto.ParamInt, Default: "3", Max: 1000,
				Help:  "further aborts per priority level; 0 = fixed priorities",
				Needs: []*txnproto.ParamNeed{aboveZero("max-priority")},
			},
			{
				Name: "max-priority", Kind: txnproto.ParamInt, Default: "15", Max: 255,
				Help:  "highest priority that aborts can lead to",
				Needs: []*txnproto.ParamNeed{aboveZero("raise-every")},
			},
		},
		RealTime:   true,
		Priorities: true,
		Reads:      txnproto.ReadsValidated,
		Writes:     txnproto.WritesDeferrable,
		New: func(h txnproto.Host, p txnproto.Params) txnproto.Controller {
			return &controller{
				host: h, stats: h.Stats(), waits: waitlist.New(h),
				policy: policy{p.Int("raise-after"), p.Int("raise-every"), p.Int("max-priority")},
			}
		},
	})
}

var (
	reserved     = txnproto.RegisterReason("reserved", "a higher priority had reserved the row")
	reservations = txnproto.RegisterCounter(txnproto.Counter{Name: "reservations", Help: "rows and ranges reserved", Diagnostic: true})
)

// policy is the abort-aware priority assignment policy.
type policy struct{ raiseAfter, raiseEvery, maxPriority int }

// priority is that of the request's class, plus one for every raiseEvery aborts beyond the first
// raiseAfter. It is constant during an attempt, and the same on all shards.
func (p policy) priority(tx *txnproto.Txn) txnproto.Priority {
	aborts := tx.Attempt - 1
	if p.raiseEvery == 0 || aborts <= p.raiseAfter {
		return tx.Priority
	}
	raised := min(int(tx.Priority)+(aborts-p.raiseAfter)/p.raiseEvery, p.maxPriority)
	return max(tx.Priority, txnproto.Priority(raised))
}

// aboveZero returns the need for a parameter without which no priority is ever raised.
func aboveZero(name string) *txnproto.ParamNeed {
	return &txnproto.ParamNeed{On: name, Want: name + " above 0", Met: func(c *txnproto.ParamContext) bool { return c.Value(name) != "0" }}
}

// controller runs Polaris on one shard.
type controller struct {
	host   txnproto.Host
	stats  *txnproto.ControlStats
	policy policy

	txns     []*txn // by Txn.Slot
	records  recordTable
	ranges   rangeTable
	prepared []*txn // those that hold latches or protect their read sets
	starving []*txn // those that have waited in Prepare more than maxWaits times
	waits    waitlist.List
}

// Access is the execution phase: it reserves the record and adds to the read set (rules 2 and 3).
func (c *controller) Access(tx *txnproto.Txn, op *txnproto.Op) txnproto.Answer {
	t := c.txn(tx)
	if op.Kind == txnproto.Scan {
		return c.scan(t, op)
	}
	reads := op.Kind.Reads() && tx.Put(op.Key) == nil

	// A read waits until the record is unlatched.
	if holder := c.records.latchHolder(op.Key); reads && holder != nil {
		return c.waits.Wait(tx, op, holder.Txn, op.Key)
	}
	// A reservation of higher priority allows a read, but not a write.
	if (op.Kind.Writes() || op.Kind == txnproto.ReadForUpdate) && c.reservedAbove(op.Key, t.prio) {
		return txnproto.Abort(reserved)
	}
	// A reservation at priority 0 would block no writer, so none is made.
	if t.prio > 0 {
		c.stats.Checks++
		c.reserve(t, op.Key)
	}
	if reads {
		t.readSet = append(t.readSet, read{op.Key, c.host.Store().Get(op.Key).Version})
	}
	return txnproto.Granted
}

// reserve shares a reservation of the same priority, and preempts one of lower priority.
func (c *controller) reserve(t *txn, k txnproto.Key) {
	r := c.records.get(k)
	switch {
	case r.prio > t.prio:
		return
	case r.prio == t.prio:
		r.refCount++
	default:
		r.prio, r.prioVersion, r.refCount = t.prio, c.records.newPrioVersion(), 1
	}
	t.reservations = append(t.reservations, reservation{k, r.prioVersion})
	reservations.Add(c.stats, 1)
}

// reservedAbove reports whether k, or a range that contains it, is reserved at a priority above prio.
func (c *controller) reservedAbove(k txnproto.Key, prio txnproto.Priority) bool {
	if r := c.records.find(k); r != nil && r.prio > prio {
		return true
	}
	for scanner := range c.ranges.scanners(k) {
		if scanner.prio > prio {
			return true
		}
	}
	return false
}

// scan reads and reserves a key range as if it were one record.
func (c *controller) scan(t *txn, op *txnproto.Op) txnproto.Answer {
	keys := keyRange{op.Key, op.End}
	if holder, k := c.latchHolderIn(keys); holder != nil {
		return c.waits.Wait(t.Txn, op, holder.Txn, k)
	}
	if t.prio > 0 {
		c.stats.Checks++
		reservations.Add(c.stats, 1)
	}
	c.ranges.add(t, keys)
	t.rowsScanned += keys.rowsIn(c.host.Store())
	return txnproto.Granted
}

// Prepare is the commit phase up to the serialization point. The write set is latched in one step, so
// the latches need to be set only once validation has passed.
func (c *controller) Prepare(tx *txnproto.Txn) txnproto.Answer {
	t := c.txn(tx)
	if v := c.checkWriteSet(t); !v.IsGranted() {
		return v
	}
	if v := c.validateReadSet(t); !v.IsGranted() {
		return v
	}
	if k, ok := c.overtakesStarving(t); ok {
		return txnproto.AbortOver(txnproto.Pending, k)
	}
	c.latch(t)
	return txnproto.Granted
}

// checkWriteSet grants if every record that t writes can be latched: it has no reservation of higher
// priority, and no prepared transaction has written or read it.
func (c *controller) checkWriteSet(t *txn) txnproto.Answer {
	var blocker *txn
	var blockedOn txnproto.Key
	for i := range t.Puts {
		k := t.Puts[i].Key
		c.stats.Checks++
		if c.reservedAbove(k, t.prio) {
			return txnproto.AbortOver(reserved, k)
		}
		for holder := range c.preparedOn(k) {
			if c.host.Shards() > 1 && compare(holder, t) < 0 { // wait-die
				return txnproto.AbortOver(txnproto.Pending, k)
			}
			blocker, blockedOn = holder, k
		}
	}
	if blocker == nil {
		return txnproto.Granted
	}
	c.countWait(t)
	return c.waits.Wait(t.Txn, nil, blocker.Txn, blockedOn)
}

// validateReadSet is Silo's validation: everything that t has read is unchanged and unlatched.
// Reservations play no part in it.
func (c *controller) validateReadSet(t *txn) txnproto.Answer {
	for _, r := range t.readSet {
		c.stats.Checks++
		if c.host.Store().Get(r.key).Version != r.dataVersion {
			return txnproto.AbortOver(txnproto.Validation, r.key)
		}
		if c.records.latchHolder(r.key) != nil {
			return txnproto.AbortOver(txnproto.Pending, r.key)
		}
	}
	c.stats.Checks += t.rowsScanned
	if t.rangeChanged {
		return txnproto.AbortOver(txnproto.Validation, t.changedKey)
	}
	for _, keys := range t.ranges {
		if holder, k := c.latchHolderIn(keys); holder != nil {
			return txnproto.AbortOver(txnproto.Pending, k)
		}
	}
	return txnproto.Granted
}

// Finish releases the latches and reservations of tx, and retries the transactions that waited for it.
func (c *controller) Finish(tx *txnproto.Txn, outcome txnproto.Outcome) {
	t := c.txn(tx)
	c.ranges.remove(t)
	if outcome == txnproto.Committed {
		// A new data version ends the record's reservation, whose holders can no longer validate.
		for i := range tx.Puts {
			c.records.get(tx.Puts[i].Key).clearReservation()
			c.stats.Steps += c.ranges.invalidate(tx.Puts[i].Key)
		}
	}
	c.unlatch(t)
	for _, held := range t.reservations {
		c.unreserve(held)
	}
	c.stopWaiting(t)
	t.reset()

	waiters := c.waits.Release(tx)
	slices.SortFunc(waiters, func(a, b waitlist.Waiter) int { return compare(c.txn(a.Tx), c.txn(b.Tx)) })
	for _, w := range waiters {
		var v txnproto.Answer
		if w.Op != nil {
			v = c.Access(w.Tx, w.Op)
		} else {
			v = c.Prepare(w.Tx)
		}
		if !v.IsWaiting() {
			c.host.Resolve(w.Tx, v)
		}
	}
}

// unreserve gives up a reservation, unless it has been preempted or cleared. The last holder to leave
// returns the record to the lowest priority.
func (c *controller) unreserve(held reservation) {
	r := c.records.find(held.key)
	if r == nil || r.prioVersion != held.prioVersion {
		return
	}
	if r.refCount--; r.refCount == 0 {
		r.clearReservation()
		c.records.dropIfUnused(held.key)
	}
}

// Recover latches the write set of a prepared transaction again. Reservations are lost with a leader,
// which is safe because validation does not depend on them.
func (c *controller) Recover(tx *txnproto.Txn) { c.latch(c.txn(tx)) }
