package audit

import (
	"cmp"
	"slices"

	"interleave/txnproto"
)

// readChecker checks that each read returns the reader's own latest write or, if it has none,
// the content of the version that the read names. Whether that is the right version is for the
// isolation check to decide.
type readChecker struct {
	*reporter
	versions *versionChecker
	sparse   txnproto.Sparse // nil: every key below bound is initial
	bound    txnproto.Key    // all initial keys are below it
}

func newReadChecker(r *reporter, versions *versionChecker) readChecker {
	c := readChecker{reporter: r, versions: versions, bound: txnproto.Key(r.Workload.InitialKeys())}
	c.sparse, _ = r.Workload.(txnproto.Sparse)
	return c
}

// initial returns the content of k at version 0.
func (c *readChecker) initial(k txnproto.Key) content {
	if k >= c.bound || c.sparse != nil && !txnproto.HoldsAtStart(c.Workload, k) {
		return content{}
	}
	return content{c.Workload.Initial(k), true}
}

// committed returns the content of the newest version of k.
func (c *readChecker) committed(k txnproto.Key) content {
	if v := c.versions.newestOf(k); v.state != 0 {
		return v.content()
	}
	return c.initial(k)
}

// checkRow checks a row that a has read. flags are those of its operation.
func (c *readChecker) checkRow(a *attempt, flags txnproto.SQLFlags, row *txnproto.Row) {
	k, got := row.Key, contentOfRow(row)
	switch own := a.get(k); {
	case own != nil:
		if got != own.content() || !row.Own {
			c.report(&c.findings.Reads, "%v read %s at %s, not its own write; expected %s", a.txn, c.describe(k, got), c.locate(k), c.describe(k, own.content()))
		}
	case row.Own:
		c.report(&c.findings.Reads, "%v read %s at %s as its own write, but has none; the last committed state is %s",
			a.txn, c.describe(k, got), c.locate(k), c.describe(k, c.committed(k)))
	case row.Dirty: // it names no version
		if !c.DirtyReads[a.level] && !flags.Has(txnproto.Dirty) {
			c.report(&c.findings.Reads, "%v read uncommitted %s at %s, which its isolation level prohibits; the last committed state is %s",
				a.txn, c.describe(k, got), c.locate(k), c.describe(k, c.committed(k)))
		}
	case row.Version == 0:
		c.remember(a, k, k+1, 0)
		if want := c.initial(k); got != want {
			c.report(&c.findings.Reads, "%v read %s at version 0 of %s; expected %s, the initial state", a.txn, c.describe(k, got), c.locate(k), c.describe(k, want))
		}
	default:
		c.remember(a, k, k+1, row.Version)
		c.versions.read(a.txn, k, row.Version, got)
	}
}

// remember keeps a read of [lo, hi) for the staleness check.
func (c *readChecker) remember(a *attempt, lo, hi txnproto.Key, v txnproto.Version) {
	if c.MaxStaleness != nil && lo < hi {
		a.reads = append(a.reads, readRange{lo, hi, v})
	}
}

// checkScan checks the rows of a scan, and that it omits no own write and no initial row. It lists
// a deleted row as absent, so any other omission amounts to a read of version 0.
func (c *readChecker) checkScan(a *attempt, op *txnproto.Op, rows []txnproto.Row) {
	lo, hi := coveredRange(op, rows)
	complete := !op.SQL.Has(txnproto.OmitPurged)
	next := lo // the first key that is not accounted for
	for i := range rows {
		row := &rows[i]
		if row.Skipped || row.Purged {
			continue
		}
		if row.Key < op.Key || row.Key >= op.End || row.Key < next && next > lo {
			c.report(&c.findings.Reads, "%v scanned %s to %s, but got %s outside that range, twice or out of order",
				a.txn, c.KeyName(op.Key), c.KeyName(op.End), c.locate(row.Key))
		}
		c.checkRow(a, op.SQL, row)
		if row.Key >= next {
			if complete {
				c.checkGap(a, next, min(row.Key, hi))
			}
			next = row.Key + 1
		}
	}
	if complete {
		c.checkGap(a, next, hi)
	}
	for i := range a.writes {
		w := &a.writes[i]
		if w.exists && lo <= w.key && w.key < hi && !hasRow(rows, w.key) {
			c.report(&c.findings.Reads, "a scan of %v omitted its own write of %s", a.txn, c.describeWrite(w))
		}
	}
}

// coveredRange returns the keys of which a scan's result must have all rows.
func coveredRange(op *txnproto.Op, rows []txnproto.Row) (lo, hi txnproto.Key) {
	lo, hi = op.Key, op.End
	found := uint32(0)
	for i := range rows {
		switch row := &rows[i]; {
		case row.Skipped && op.SQL.Has(txnproto.Backward): // it stands for the keys up to its own
			lo = row.Key + 1
		case row.Exists:
			if found++; found == op.Limit {
				hi = row.Key + 1
			}
		}
	}
	if op.Index.Table != 0 { // InnoDB passes over locked records, and resumes at the one that it has waited for
		return hi, hi
	}
	return lo, hi
}

func hasRow(rows []txnproto.Row, k txnproto.Key) bool {
	_, found := slices.BinarySearchFunc(rows, k, func(r txnproto.Row, k txnproto.Key) int { return cmp.Compare(r.Key, k) })
	return found
}

// checkGap checks that [lo, hi), for which a scan has returned nothing, held no initial row.
func (c *readChecker) checkGap(a *attempt, lo, hi txnproto.Key) {
	c.remember(a, lo, hi, 0)
	for k, ok := lo, true; k < min(hi, c.bound); k++ {
		if c.sparse != nil {
			if k, ok = c.sparse.From(k); !ok || k >= hi {
				return
			}
		}
		if want := c.initial(k); want.exists {
			c.report(&c.findings.Reads, "a scan of %v omitted %s; expected %s, the initial state, or a later version", a.txn, c.locate(k), c.describe(k, want))
			return
		}
	}
}
