package mockhost

import (
	"cmp"
	"slices"

	"interleave/txnproto"
	"interleave/txnproto/history"
)

// CheckLevel judges the driver's history against an isolation level with the project's
// checker, as a run is judged: what a scan has missed is a phantom, and no read of a row. Who
// has asked for a level is judged by what that is promised.
func (d *Driver) CheckLevel(promised history.Level) *history.Result {
	rec := history.NewRecorder(history.Options{
		Promised: promised,
		Present:  func(k history.Key) bool { return slices.Contains(d.Present, txnproto.Key(k)) },
	})
	takenBack := map[*Attempt]bool{}
	for _, a := range d.History {
		for _, w := range a.From {
			if w.Outcome == txnproto.Aborted && !takenBack[w] {
				takenBack[w] = true
				var exposed []Write
				for _, x := range w.Exposed {
					exposed = append(exposed, Write{ReadOf: x})
				}
				rec.Install(history.TxnID(w.ID), history.AllShards, writesOf(exposed))
				rec.Abort(history.TxnID(w.ID))
			}
		}
		writes := writesOf(a.Writes)
		c := history.Commit{Txn: history.TxnID(a.ID), Writes: a.wrote}
		if a.Level != txnproto.DefaultLevel {
			level, err := history.ParseLevel(d.Protocol.PromisedTo(a.Level, d.params))
			if err != nil {
				panic(err)
			}
			c.Level = level
		}
		for _, r := range a.Reads {
			read := history.Read{Key: history.Key(r.Key), Version: history.Version(r.Version)}
			if r.Scanned {
				c.Scans = append(c.Scans, scanOf(read))
			} else {
				c.Reads = append(c.Reads, read)
			}
		}
		rec.Commit(&c)
		if len(writes) > 0 {
			rec.Install(c.Txn, history.AllShards, writes)
		}
	}
	return rec.Check()
}

// scanOf is what a scan found at one key, as a scan of that key alone.
func scanOf(r history.Read) history.Scan {
	s := history.Scan{Lo: r.Key, Hi: r.Key + 1, Shard: history.AllShards}
	if r.Version != 0 {
		s.Seen = []history.Read{r}
	}
	return s
}

// writesOf is versions as the history takes them, in key order.
func writesOf(versions []Write) []history.Write {
	var writes []history.Write
	for _, w := range versions {
		writes = append(writes, history.Write{Key: history.Key(w.Key), Version: history.Version(w.Version), Tombstone: w.Deleted})
	}
	slices.SortFunc(writes, func(x, y history.Write) int { return cmp.Compare(x.Key, y.Key) })
	return writes
}
