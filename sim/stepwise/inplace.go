package stepwise

import (
	"slices"

	"interleave/txnproto"
	"interleave/txnproto/history"
	"interleave/txnproto/schedule"
)

// withWritesInPlace returns the protocol none as textbooks mean it. In a simulation it keeps writes private like the
// protocols whose throughput it bounds, and would therefore execute another schedule than the one that is written.
func withWritesInPlace(none *txnproto.Protocol) *txnproto.Protocol {
	return &txnproto.Protocol{
		Name: none.Name, Family: none.Family, Promise: none.Promise,
		Help:       "no concurrency control: the schedule runs as written, with writes in place",
		Versioning: txnproto.VersionByExposure,
		New:        func(h txnproto.Host, _ txnproto.Params) txnproto.Controller { return &inPlace{host: h} },
	}
}

// inPlace is a controller that grants everything, and exposes each write at once. As in the classification of a
// schedule, an item has the value of its last write that has not been undone, whatever the order of the commits.
type inPlace struct {
	host   txnproto.Host
	writes []placedWrite // those that have not been undone, oldest first
}

type placedWrite struct {
	txn  txnproto.TxnID
	save int // Txn.Save at the time
	row  txnproto.Row
}

func (*inPlace) Access(*txnproto.Txn, *txnproto.Op) txnproto.Answer { return txnproto.Granted }
func (*inPlace) Prepare(*txnproto.Txn) txnproto.Answer              { return txnproto.Granted }
func (*inPlace) Shrink(*txnproto.Txn, []txnproto.Op)                {}

// Seen implements txnproto.Exposer. The history needs no undone writes, because judgeAsWritten finds their readers.
func (*inPlace) Seen(*txnproto.Txn) bool { return false }

// Performed implements txnproto.OpObserver.
func (c *inPlace) Performed(tx *txnproto.Txn, op *txnproto.Op, _ []txnproto.Row) {
	if op.Kind.Writes() {
		p := tx.Put(op.Key)
		p.Version = c.host.NewVersion()
		c.writes = append(c.writes, placedWrite{tx.ID, tx.Save, txnproto.Row{Key: p.Key, Value: p.Value, Version: p.Version, Exists: !p.Deleted}})
	}
}

// Finish implements txnproto.Controller.
func (c *inPlace) Finish(tx *txnproto.Txn, o txnproto.Outcome) {
	if o == txnproto.Aborted {
		c.RollbackTo(tx, 0)
	}
}

// RollbackTo implements txnproto.Savepointer.
func (c *inPlace) RollbackTo(tx *txnproto.Txn, save int) {
	c.writes = slices.DeleteFunc(c.writes, func(w placedWrite) bool { return w.txn == tx.ID && w.save >= save })
}

// See implements txnproto.Exposer.
func (c *inPlace) See(_ *txnproto.Txn, k txnproto.Key) txnproto.Row {
	for _, w := range slices.Backward(c.writes) {
		if w.row.Key == k {
			return w.row
		}
	}
	return c.host.Store().Get(k)
}

// SeeRange implements txnproto.Exposer.
func (c *inPlace) SeeRange(tx *txnproto.Txn, lo, hi txnproto.Key, rows []txnproto.Row) []txnproto.Row {
	rows = rows[:0]
	for k := lo; k < hi; k++ {
		if row := c.See(tx, k); row.Exists || row.Version != 0 {
			rows = append(rows, row)
		}
	}
	return rows
}

// Overwritten tells the host that tx no longer reads its own write p.
func (c *inPlace) Overwritten(tx *txnproto.Txn, p *txnproto.Put) bool {
	return c.See(tx, p.Key).Version != p.Version
}

// strongestWith is the strongest isolation level that allows each of Adya's phenomena.
var strongestWith = map[schedule.Code]history.Level{
	schedule.G0:  history.NoLevel,
	schedule.G1a: history.ReadUncommitted, schedule.G1b: history.ReadUncommitted, schedule.G1c: history.ReadUncommitted,
	schedule.GSingle: history.ReadCommitted, schedule.G2Item: history.Snapshot, schedule.G2: history.RepeatableRead,
}

// judgeAsWritten takes the verdict on a run with writes in place from its classification, where the history cannot
// give it. The history has only the final version of each committed writer, and no read that a rollback to a savepoint
// has undone. Its verdict therefore stands only if it has an anomaly, and the schedule has neither G0 nor G1.
func (r *Result) judgeAsWritten() {
	found := slices.DeleteFunc(slices.Clone(r.Class.Anomalies), func(a schedule.Anomaly) bool { return a.Group != schedule.Adya })
	if len(found) == 0 {
		return
	}
	level := strongestWith[found[0].Code] // the codes are in ascending order
	if level >= history.ReadCommitted && r.Anomalies != nil {
		return
	}
	r.Found, r.Kept = level.String(), true
	r.Anomalies, r.AnomalyNames = nil, nil
	for _, a := range found {
		r.Anomalies = append(r.Anomalies, []string{a.Name + " (" + a.Code.String() + "): " + a.Because})
		r.AnomalyNames = append(r.AnomalyNames, a.Name)
	}
}
