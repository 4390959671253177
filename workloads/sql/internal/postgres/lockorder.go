package postgres

import (
	"fmt"
	"slices"

	"interleave/txnproto"
	"interleave/workloads/sql/internal/catalog"
	"interleave/workloads/sql/internal/exec"
)

// The order in which a statement locks its rows can matter only if another transaction requests a lock before the
// statement has acquired all of its own locks. This file detects such overlaps.

// lockRequests records the latest request for each row, while any statement is locking rows in an unspecified
// order.
type lockRequests struct {
	count   uint64 // the number of requests so far, which gives each request its sequence number
	latest  map[txnproto.Key]lockRequest
	pending int // the number of statements that are locking rows in an unspecified order
}

type lockRequest struct {
	number uint64
	by     uint64 // identifies the statement, by the sequence number of its first request
	shared bool
}

// unorderedLocks records the lock requests of a running statement whose lock order depends on the plan.
type unorderedLocks struct {
	first      exec.LockSite // the first query, insert or cascade to request a lock in such an order
	id         uint64        // identifies the statement; see lockRequest.by
	since      uint64        // the sequence number of the first request in such an order
	own        uint64        // the number of the statement's own requests since that request
	held       int           // the number of rows that the transaction had locked before that request
	rows       []txnproto.Key
	wanted     []txnproto.Key // the keys in rows that another statement had requested after that request
	shared     bool           // the locks on rows are shared
	assignsKey bool           // the statement is an UPDATE of a unique key
}

// noteLockRequest records an operation if it requests a lock.
func (en *engine) noteLockRequest(op *txnproto.Op) {
	if op.Named == txnproto.NotNamed && op.Kind != txnproto.ReadForUpdate && op.Kind != txnproto.Insert && !op.SQL.Has(txnproto.AwaitWriter) {
		return
	}
	log, u := &en.server.requests, &en.unordered
	if log.count++; u.id == 0 {
		u.id = log.count
	}
	if en.Run.Site != nil && u.first == nil {
		u.first, u.since, u.held = en.Run.Site, log.count, len(en.Run.Session.Txn.Locked)
		log.pending++
	}
	if u.first != nil {
		u.own++
	}
	if op.Strength == txnproto.ForKeyShare { // foreign-key checks do not conflict with each other
		return
	}
	shared := op.Kind == txnproto.ReadForUpdate && op.Strength == txnproto.ForShare || op.Named == txnproto.AdvisoryShared
	if en.Run.Site != nil && (op.Kind != txnproto.Insert || en.DB.IsUniqueKey(op.Key)) {
		if u.rows, u.shared = append(u.rows, op.Key), shared; log.wantedByOther(op.Key, u) {
			u.wanted = append(u.wanted, op.Key)
		}
	} else if op.Kind != txnproto.Insert || en.DB.KeyFlags(op.Key) == txnproto.TableRow {
		en.Run.Session.Txn.Locked = append(en.Run.Session.Txn.Locked, op.Key)
	}
	if log.pending > 0 {
		if log.latest == nil {
			log.latest = map[txnproto.Key]lockRequest{}
		}
		log.latest[op.Key] = lockRequest{log.count, u.id, shared}
	}
}

func (l *lockRequests) wantedByOther(k txnproto.Key, u *unorderedLocks) bool {
	request := l.latest[k]
	return request.number > u.since && request.by != u.id && !(request.shared && u.shared)
}

// EndStatement records whether the statement's lock order could have mattered.
func (en *engine) EndStatement() {
	plans, u := &en.DB.Plans, &en.unordered
	if u.first == nil {
		return
	}
	log := &en.server.requests
	if concurrent := log.count-u.since >= u.own; concurrent {
		plans.Add(exec.OtherLockOrder, en.Run.Statement.Source, en.contended(), func() (string, string) {
			return "with another lock order", lockOrderCaveat(en.Run.Statement, u.first, plans.Adverse)
		})
	} else if u.assignsKey {
		plans.Add(exec.OtherLockOrder, en.Run.Statement.Source, false, func() (string, string) {
			return "with another row order", fmt.Sprintf(`"%s" checks a unique key after each row, in an order that depends on the `+
				"query plan: move the keys out of the way with a first UPDATE, such as to negative values", exec.Excerpt(en.Run.Statement))
		})
	}
	en.Run.Session.Txn.Locked = append(en.Run.Session.Txn.Locked, u.rows...)
	if log.pending--; log.pending == 0 {
		log.latest = nil
	}
}

// contended reports whether the statement needed several new locks in one table, and another transaction
// requested one of them meanwhile.
func (en *engine) contended() bool {
	u := &en.unordered
	wanted := func(k txnproto.Key) bool { return en.server.requests.wantedByOther(k, u) }
	if len(u.rows) < 2 || u.wanted == nil && !slices.ContainsFunc(u.rows, wanted) {
		return false
	}
	held := slices.Sorted(slices.Values(en.Run.Session.Txn.Locked[:u.held]))
	isHeld := func(k txnproto.Key) bool {
		_, found := slices.BinarySearch(held, k)
		return found
	}
	needed := slices.DeleteFunc(slices.Compact(slices.Sorted(slices.Values(u.rows))), isHeld)
	slices.Sort(u.wanted)
	for i, k := range needed {
		several := i > 0 && needed[i-1]>>catalog.OffsetBits == k>>catalog.OffsetBits || i+1 < len(needed) && needed[i+1]>>catalog.OffsetBits == k>>catalog.OffsetBits
		if _, earlier := slices.BinarySearch(u.wanted, k); several && (earlier || wanted(k)) {
			return true
		}
	}
	return false
}

func lockOrderCaveat(s *exec.Statement, site exec.LockSite, varied bool) string {
	effect := "so PostgreSQL may wait and deadlock differently"
	if varied {
		effect = "and was varied here, so PostgreSQL may deadlock less often"
	}
	return fmt.Sprintf(`"%s" locks several rows that another transaction also locks. Their order depends on the query plan, %s: %s`,
		exec.Excerpt(s), effect, site.OrderingAdvice())
}
