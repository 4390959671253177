package testbed

import (
	"fmt"
	"math"
	"slices"

	"interleave/internal/base/message"
)

// This file selects the behaviour of a testbed's code where that differs from the paper or specification that the
// simulator follows by default. The comments name the testbed's source file and function.

// selectProtocolVariant sets a parameter of a protocol, and records its effect. It does nothing if the user has
// given the parameter.
func (c *conversion) selectProtocolVariant(protocol, name string, value any, effect string) {
	if !c.overridden("param."+name, "param."+protocol+"."+name) {
		c.setParam(protocol, name, value)
		c.Variants = append(c.Variants, fmt.Sprintf("%s %s (%s=%s)", protocol, effect, name, format(value)))
	}
}

// selectWorkloadVariant is like selectProtocolVariant, for a parameter of the workload.
func (c *conversion) selectWorkloadVariant(name, value, effect string) {
	if key := "workload-param." + name; !c.overridden(key) {
		c.set(key, value)
		c.Variants = append(c.Variants, fmt.Sprintf("%s (%s=%s)", effect, name, value))
	}
}

// selectAtomicWrites makes a write of YCSB one access, as get_row(row, WR) is in ycsb_txn.cpp of all the testbeds.
// That access also takes the exclusive lock, or reserves the new version (P_REQ in Row_mvcc::access).
func (h *header) selectAtomicWrites(protocols []string) {
	h.selectWorkloadVariant("writes", "atomic", "a read-modify-write is one access")
	if slices.Contains(protocols, "mvto") && !h.overridden("workload-param.writes") {
		h.Variants = append(h.Variants, "mvto reserves the new version at that access")
	}
}

// selectWaitDieQueue follows Row_lock::lock_get in row_lock.cpp. In Bamboo's version, any waiter counts as a conflict.
func (h *header) selectWaitDieQueue() {
	queue := "youngest"
	if h.isBambooFork() {
		queue = "youngest-guarded"
	}
	h.selectProtocolVariant("2pl-waitdie", "queue", queue, "queues the youngest waiter first")
}

// isBambooFork reports whether the header is that of Bamboo, or of its fork Polaris.
func (h *header) isBambooFork() bool {
	return slices.ContainsFunc([]string{"WW_STARV_FREE", "BB_DYNAMIC_TS", "BB_OPT_RAW", "BB_LAST_RETIRE"}, h.has)
}

// selectWaitDie also notes that thread_t::run keeps one timestamp per thread, not per transaction.
func (d dbx1000) selectWaitDie() {
	d.selectWaitDieQueue()
	if d.flag("ABORT_BUFFER_ENABLE", false) && d.integer("ABORT_BUFFER_SIZE", 0, maxOps, 1) > 1 {
		d.approximatef("a retry under wait-die keeps its timestamp, whereas with an abort buffer it takes that of its thread's newest transaction")
	}
}

// selectWoundWait follows thread_t::run in Bamboo's thread.cpp.
func (d dbx1000) selectWoundWait() {
	if !d.flag("WW_STARV_FREE", true) {
		d.selectProtocolVariant("2pl-woundwait", "timestamp", "attempt", "gives each retry a new timestamp")
	}
}

// selectBamboo follows thread_t::run, which clears the timestamp before each attempt, Row_bamboo::lock_get, which
// assigns it, and ycsb_txn_man::run_txn, which retires the writes up to index floor(ops * (1 - BB_LAST_RETIRE)).
func (d dbx1000) selectBamboo() {
	if d.flag("BB_DYNAMIC_TS", false) {
		d.selectProtocolVariant("bamboo", "timestamp", "conflict", "gives each attempt a new timestamp at its first conflict")
	} else {
		d.selectProtocolVariant("bamboo", "timestamp", "attempt", "gives each retry a new timestamp")
	}
	if last := d.share("BB_LAST_RETIRE", 0); last > 0 && slices.Contains(d.workloads(), "ycsb") {
		ops := float64(d.integer("REQ_PER_QUERY", 1, maxOps, 10))
		d.setParam("bamboo", "retire-ops", min(ops, math.Floor(float64(ops*(1-last)))+1))
		d.approximatef("BB_LAST_RETIRE becomes retire-ops, the same number for all transactions; later writes retire at the commit request, not after a wait")
	}
}

// selectTPCC follows run_new_order and run_payment in tpcc_txn.cpp. The other three transactions are empty or
// missing there, except in the fork of Cicada (TPCC_FULL), so a mix that may have them runs the specification.
func (d dbx1000) selectTPCC() {
	hasOthers := slices.ContainsFunc([]string{"PERC_DELIVERY", "PERC_ORDERSTATUS", "PERC_STOCKLEVEL"}, func(macro string) bool {
		return d.share(macro, 0) > 0
	})
	const effect = "TPC-C has one access per row and no inserts"
	switch {
	case d.overridden("workload-param.variant"):
	case d.flag("TPCC_FULL", false):
		d.approximatef("an update of TPC-C is two operations, a read and a write, whereas DBx1000 has one access")
	case hasOthers || d.overridden("workload-param.transactions") || !d.has("PERC_PAYMENT"):
		d.approximatef("TPC-C follows the specification, whereas DBx1000 executes only New-Order and Payment, with one access per row and no inserts; "+
			"for a mix of those two, add %v", message.SettingValue("workload-param", "variant=dbx1000"))
	case !d.isBambooFork():
		d.selectWorkloadVariant("variant", "dbx1000", effect)
	case d.flag("TPCC_USER_ABORT", true):
		d.selectWorkloadVariant("variant", "bamboo", effect)
		d.approximatef("the rollbacks of TPCC_USER_ABORT do not count as aborts, whereas the testbed includes them in abort_cnt")
	default:
		d.selectWorkloadVariant("variant", "bamboo", effect)
		d.approximatef("TPCC_USER_ABORT is false, but 1%% of the New-Orders roll back")
	}
	d.requireFlag("COMMUTATIVE_OPS", false, "Payment always writes its warehouse and district")
}

// reportUnmodelled refuses the switches, and notes the rules, of DBx1000's concurrency control that have no counterpart.
func (d dbx1000) reportUnmodelled(protocols []string) {
	d.requireFlag("CENTRAL_MAN", false, "rows do not share the latches of a central manager")
	if d.flag("TS_BATCH_ALLOC", false) && d.integer("TS_BATCH_NUM", 0, 1e12, 1) > 1 {
		d.requireFlag("TS_BATCH_ALLOC", false, "timestamps are allocated one at a time, in order")
	}
	if slices.Contains(protocols, "occ") || slices.Contains(protocols, "occ-parallel") { // Row_occ::access
		d.approximatef("OCC aborts only when it validates, whereas DBx1000 also aborts at an access to a row that has changed since the attempt began")
	}
	if slices.Contains(protocols, "to") || slices.Contains(protocols, "to-thomas") { // P_REQ in Row_ts::access
		d.approximatef("under timestamp ordering a write also reads its row, whereas in DBx1000 it is blind")
	}
	if slices.Contains(protocols, "tictoc") {
		d.requireFlag("TICTOC_MV", false, "tictoc keeps no history of write timestamps")
		d.requireFlag("WRITE_PERMISSION_LOCK", false, "tictoc locks its write set only to validate")
	}
}

// wholePercent returns the share of transactions that a threshold selects in DBx1000, whose query generators compare
// it with a random number of 0, 0.01, … 0.99.
func wholePercent(threshold float64) float64 {
	percent := 0.0
	for percent < 100 && percent/100 < threshold {
		percent++
	}
	return percent / 100
}
