package testbed

import (
	"fmt"
	"strings"
)

// This file has the parts of YCSB and TPC-C that DBx1000 and Deneva share.

// setTable sets the size of the YCSB table and the operations per transaction, and returns the latter.
func (h *header) setTable() (ops int64) {
	if h.require("SYNTH_TABLE_SIZE") {
		h.set("keys", h.integer("SYNTH_TABLE_SIZE", 1, maxRows, 1))
	}
	ops = h.integer("REQ_PER_QUERY", 1, maxOps, 10)
	if h.require("REQ_PER_QUERY") {
		h.set("ops", ops)
	}
	return ops
}

// setKeyOrder applies KEY_ORDER.
func (h *header) setKeyOrder() {
	if h.flag("KEY_ORDER", false) {
		h.set("workload-param.order", "by-key")
	}
}

// setZipf sets the Zipfian distribution, and returns its skew.
func (h *header) setZipf() float64 {
	theta := h.number("ZIPF_THETA", bounds{0, 100, false}, 0)
	if h.require("ZIPF_THETA") {
		h.set("distribution", "zipfian")
		h.set("theta", theta)
	}
	return theta
}

// setPartitionsPerTxn lets a share of the transactions access several shards.
func (h *header) setPartitionsPerTxn(partitions int64, share float64) {
	if share == 0 {
		partitions = 1
	}
	h.set("workload-param.txn-shards", partitions)
	if partitions > 1 && share < 1 {
		h.set("workload-param.remote", share)
	}
	h.requireFlag("FIRST_PART_LOCAL", true, "every transaction starts at its client's own shard")
}

// class is a YCSB transaction class. The operations that neither write nor scan are reads.
type class struct {
	name         string
	weight       float64
	ops          int64 // 0 for the run's own
	write, scans float64
}

// setClasses sets the YCSB operation mix, and reports whether it did. A write of the testbeds fetches the row
// first, so it is a read-modify-write.
func (h *header) setClasses(all ...class) bool {
	var classes []class
	for _, c := range all {
		if c.weight > 0 {
			classes = append(classes, c)
		}
	}
	if len(classes) == 1 && classes[0].ops == 0 {
		if c := classes[0]; h.keepsMix() {
			h.set("rmw", c.write)
			if c.scans > 0 {
				h.set("scan", c.scans)
			}
		}
		return false
	}
	if !h.keepsMix() || h.overridden("classes") {
		h.approximatef("the given operation mix replaces the file's transaction classes")
		return false
	}
	texts := make([]string, len(classes))
	for i, c := range classes {
		texts[i] = fmt.Sprintf("%s:%s:rmw=%s", c.name, format(c.weight), format(c.write))
		if c.scans > 0 {
			texts[i] += ",scan=" + format(c.scans)
		}
		if c.ops > 0 {
			texts[i] += ",ops=" + format(c.ops)
		}
	}
	h.set("classes", strings.Join(texts, "; "))
	return true
}

// setTPCC sets the transaction mix and the warehouses, and returns their number. New-Order has the share that the
// others leave.
func (h *header) setTPCC() (warehouses int64) {
	warehouses = h.integer("NUM_WH", 1, maxWarehouses, 4)
	h.set("workload", "tpcc")
	if h.require("NUM_WH") {
		h.set("workload-param.warehouses", warehouses)
	}
	// With TPCC_FULL, the fork of Cicada runs the standard mix.
	if !h.flag("TPCC_FULL", false) && h.require("PERC_PAYMENT") {
		rest, mix := 1.0, ""
		for _, t := range []struct{ macro, name string }{
			{"PERC_PAYMENT", "payment"}, {"PERC_DELIVERY", "delivery"}, {"PERC_ORDERSTATUS", "order-status"}, {"PERC_STOCKLEVEL", "stock-level"},
		} {
			if share := min(h.share(t.macro, 0), rest); share > tolerance {
				rest -= share
				mix += "," + t.name + "=" + format(share)
			}
		}
		if rest < tolerance {
			rest = 0
		}
		h.set("workload-param.transactions", "new-order="+format(rest)+mix)
	}
	if h.flag("TPCC_SMALL", false) {
		h.approximatef("TPCC_SMALL is true, but the tables have their standard sizes")
	}
	if !h.flag("WH_UPDATE", true) && !h.isBambooFork() { // Bamboo's Payment locks the row for writing in either case
		h.approximatef("WH_UPDATE is false, but Payment updates the warehouse row, which causes more conflicts")
	}
	if warehouses > 1 {
		h.requireFlag("FIRST_PART_LOCAL", true, "each client keeps to one warehouse")
	}
	for _, size := range []struct {
		macro    string
		standard int64
		what     string
		decisive bool // for conflicts or costs; the forks shrink the other tables to save memory
	}{
		{"DIST_PER_WARE", 10, "districts per warehouse", true},
		{"DIST_PER_WH", 10, "districts per warehouse", true},
		{"CUST_PER_DIST_NORM", 3000, "customers per district", false},
		{"MAX_ITEMS_NORM", 100_000, "items", false},
		{"MAX_ITEMS_PER_TXN", 15, "lines per order at most", true},
	} {
		n := h.integer(size.macro, 1, maxRows, size.standard)
		fixed := fmt.Sprintf("TPC-C always has %d %s", size.standard, size.what)
		if n != size.standard && size.decisive {
			h.refuseSwitch(h.line(size.macro), size.macro, n, fixed, size.standard)
		} else if n != size.standard {
			h.approximatef("%s is %d, but %s", size.macro, n, fixed)
		}
	}
	return warehouses
}

// tolerance is the rounding error below which a share counts as 0.
const tolerance = 1e-9
