package testbed

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"

	"interleave/internal/base/message"
	"interleave/internal/base/names"
)

// forks applies the macros that change the workload in a fork of Deneva. A header does not name its program, and the forks give
// some of Deneva's own macros other meanings. Unless other macros identify the fork, the user has to choose among those.
//
// The sources are the query generators and clients of dbiir/Cloud-Deneva, dbiir/HDCC, dbiir/RedT, Tencent/3TS and
// QiYuZhuang/deneva-netlat. A note is left out if the macro's value has no effect, or if the user has given its flags.
type forks struct {
	*header
	partitioning
}

// forkMacros are those that only these notes know.
const forkMacros = `CENTER_CNT CROSS_DC_TXN_PERC DETERMINISTIC_ABORT_MODE DETERMINISTIC_ABORT_RATIO DYNAMIC_FLAG
	DYNAMIC_SKEW DYNAMIC_WRITE INTER_DC_CONTROL LESS_DIS LESS_DIS_NUM MPR_NEWORDER NO_REMOTE ONE_NODE_RECIEVE ONLY_ONE_HOME
	PARAL_SUBTXN SINGLE_WRITE_NODE STORAGE_NODE_CNT SWITCH_INTERVAL TPCC_ALL USE_REPLICA`

// partitioning describes how a converted header spreads its workloads. A count is 0 if its workload does not run.
type partitioning struct {
	nodes      int64 // including those of the replicas
	replicas   int64 // of a partition, besides its leader
	partitions int64
	txnShards  int64 // of a YCSB transaction
	zipfian    bool  // YCSB's keys are Zipfian; the forks have not changed the generator of SKEW_METHOD HOT
	warehouses int64
}

const (
	cloudDeneva = "Cloud-Deneva"
	hdcc        = "HDCC"
	bothForks   = cloudDeneva + " and " + hdcc

	txnShardsKey      = "workload-param.txn-shards"
	remoteLinesKey    = "workload-param.remote-lines"
	remotePaymentsKey = "workload-param.remote-payments"
	transactionsKey   = "workload-param.transactions"
)

var localTPCC = []Setting{{remoteLinesKey, "0"}, {remotePaymentsKey, "0"}}

// report revises the converted settings. It reads macros without marking them, so it must follow reportUnread.
func (f forks) report() {
	if f.txnShards == 0 && f.warehouses == 0 {
		return
	}
	if f.enabled("SINGLE_WRITE_NODE") {
		f.reportSingleWriter()
	} else if f.partitions > 1 {
		f.reportYCSBPartitions()
		f.reportTPCCPartitions()
	}
	if f.warehouses > 0 && f.enabled("TPCC_ALL") {
		f.adopt(cloudDeneva, "TPCC_ALL replaces PERC_PAYMENT by all five transactions",
			Setting{transactionsKey, "new-order=45,payment=43,order-status=4,delivery=4,stock-level=4"})
	}
	if f.txnShards > 0 && f.enabled("DYNAMIC_FLAG") {
		f.requireFlag("DYNAMIC_FLAG", false, "the values of DYNAMIC_WRITE and DYNAMIC_SKEW for each SWITCH_INTERVAL are not converted to phases")
	}
	if ratio, ok := f.value("DETERMINISTIC_ABORT_RATIO"); f.enabled("DETERMINISTIC_ABORT_MODE") && (ratio > 0 || !ok) {
		f.requireFlag("DETERMINISTIC_ABORT_MODE", false, "transactions never abort by themselves")
	}
	if f.partitions > 1 && f.enabled("ONE_NODE_RECIEVE") { // spelled as in the forks
		f.requireFlag("ONE_NODE_RECIEVE", false, "clients send their transactions to all nodes")
	}
	if f.partitions > 1 && f.enabled("PARAL_SUBTXN") {
		f.adopt("RedT", "PARAL_SUBTXN runs a transaction on its partitions in parallel", Setting{"pipeline", "true"})
	}
	if f.enabled("STORAGE_NODE_CNT") {
		f.lacks(cloudDeneva, "STORAGE_NODE_CNT adds nodes that store the rows and the log")
	}
	if f.enabled("USE_REPLICA") && !f.replicated() {
		f.lacks("RedT", "USE_REPLICA replicates the partitions across CENTER_CNT data centers")
	}
}

// value returns the value of a macro, and false if it has none. A macro that is not converted causes no error.
func (f forks) value(name string) (float64, bool) {
	v, err := f.source.evaluate(name, false)
	return v.x, f.has(name) && err == nil
}

func (f forks) enabled(name string) bool {
	x, ok := f.value(name)
	return ok && x != 0
}

// probability returns the value of a macro that a fork compares with a random number below 1.
func (f forks) probability(name string) (float64, bool) {
	x, ok := f.value(name)
	return min(max(x, 0), 1), ok
}

// program returns Cloud-Deneva or HDCC if the header has macros that only that fork has, or else "". Cloud-Deneva has all
// the macros of HDCC.
func (f forks) program() string {
	switch {
	case slices.ContainsFunc([]string{"TPCC_ALL", "SINGLE_WRITE_NODE", "STORAGE_NODE_CNT"}, f.has):
		return cloudDeneva
	case f.has(hdcc):
		return hdcc
	default:
		return ""
	}
}

// adopt replaces converted settings by those that have the effect of a fork's macro. The user's own take precedence.
func (f forks) adopt(where, effect string, settings ...Setting) {
	var adopted []string
	for _, s := range settings {
		if !f.overridden(s.Key) {
			f.Settings = append(slices.DeleteFunc(f.Settings, func(o Setting) bool { return o.Key == s.Key }), s)
			adopted = append(adopted, names.Shown(strings.TrimPrefix(s.Key, "workload-param."))+"="+s.Value)
		}
	}
	if adopted != nil {
		f.Variants = append(f.Variants, fmt.Sprintf("in %s, %s (%s)", where, effect, strings.Join(adopted, ", ")))
	}
}

// advise is adopt for a macro that Deneva has too. If the header does not identify its fork, it only notes the settings.
func (f forks) advise(where, effect string, settings ...Setting) {
	if f.program() != "" {
		f.adopt(where, effect, settings...)
		return
	}
	var flags []message.Message
	for _, s := range settings {
		if !f.stated(s.Key) {
			flags = append(flags, message.SettingValue("workload-param", strings.TrimPrefix(s.Key, "workload-param.")+"="+s.Value))
		}
	}
	if flags != nil {
		f.approximatef("in %s, %s; for that effect, add %v", where, effect, message.Join(flags, " "))
	}
}

// lacks notes an effect that no setting has.
func (f forks) lacks(where, effect string) {
	f.approximatef("in %s, %s; the simulator has no equivalent", where, effect)
}

func (f forks) reportSingleWriter() {
	var settings []Setting
	if f.partitions > 1 {
		settings = append(settings, Setting{"shards", "1"})
		if f.txnShards > 1 {
			settings = append(settings, Setting{txnShardsKey, "1"})
		}
	}
	if f.warehouses > 1 {
		settings = append(settings, localTPCC...)
	}
	// Any node besides the replicas would coordinate transactions on remote rows.
	if copies := f.copies(); f.nodes > copies {
		settings = append(settings, Setting{"machines", format(copies)})
	}
	f.adopt(cloudDeneva, "SINGLE_WRITE_NODE runs all updates on one node that has all rows (the read-only nodes are not simulated)", settings...)
}

// copies returns the number of replicas of a partition, including those that the user asks for.
func (f forks) copies() int64 {
	const defaultReplicas = 3
	if f.replicated() && f.replicas == 0 {
		return cmp.Or(int64(f.givenNumber("replicas")), defaultReplicas)
	}
	return cmp.Or(int64(f.givenNumber("replicas")), 1+f.replicas)
}

// reportYCSBPartitions follows the order of precedence in gen_requests_zipf.
func (f forks) reportYCSBPartitions() {
	if !f.zipfian {
		return
	}
	setShards := func(effect string, n int64) {
		if n != f.txnShards {
			f.adopt(bothForks, effect, Setting{txnShardsKey, format(n)})
		}
	}
	share, hasShare := f.probability("MPR")
	switch {
	case f.has("LESS_DIS"):
		local, ok := f.value("LESS_DIS_NUM")
		if !ok {
			local = 5 // the constant in 3TS, which lacks that macro
		}
		shards := int64(2)
		if local <= 0 || local >= float64(f.integer("REQ_PER_QUERY", 1, maxOps, 10)) {
			shards = 1
		}
		setShards(fmt.Sprintf("LESS_DIS sends all but the first %s operations (LESS_DIS_NUM) to the next partition", format(local)), shards)
		return
	case f.has("NO_REMOTE"):
		setShards("NO_REMOTE keeps every YCSB transaction in its home partition", 1)
		return
	case hasShare && share < 1 && f.txnShards > 1:
		f.advise(bothForks, "MPR is the share of distributed YCSB transactions, whereas in Deneva all are distributed",
			Setting{"workload-param.remote", format(share)})
	}
	if f.enabled("ONLY_ONE_HOME") {
		f.requireFlag("ONLY_ONE_HOME", false, "a transaction's operations are spread over all its partitions")
	} else if f.enabled("INTER_DC_CONTROL") && f.enabled("STRICT_PPT") {
		f.lacks("RedT", "INTER_DC_CONTROL lets only the share CROSS_DC_TXN_PERC of the transactions span data centers")
	}
}

func (f forks) reportTPCCPartitions() {
	if f.warehouses < 2 {
		return
	}
	if f.has("NO_REMOTE") {
		f.adopt(bothForks, "NO_REMOTE keeps every TPC-C transaction in its home partition", localTPCC...)
		return
	}
	isCloud, isHDCC := f.program() == cloudDeneva, f.program() == hdcc
	payments, ok := f.probability("PERC_PAYMENT")
	if !ok || f.enabled("TPCC_ALL") || f.overridden(transactionsKey) {
		payments = 0.5 // both transactions may run
	}
	mpr, hasMPR := f.probability("MPR")
	if hasMPR && payments > 0 && !isHDCC {
		if share := f.remoteShare(mpr); share != "0.15" {
			f.advise(cloudDeneva, "MPR is the share of distributed Payments", Setting{remotePaymentsKey, share})
		}
	}
	if payments == 1 {
		return
	}
	if mpr > 0 && !isCloud {
		f.advise(hdcc, "MPR is the share of distributed New-Orders", Setting{remoteLinesKey, f.remoteShare(lineShare(mpr))})
	}
	// Deneva itself defines MPR_NEWORDER as 20, and never reads it.
	if share, ok := f.value("MPR_NEWORDER"); ok && !isHDCC && (share <= 1 || isCloud) && (share > 0 || mpr > 0 || !hasMPR) {
		f.advise(cloudDeneva, "MPR_NEWORDER is the share of distributed New-Orders", Setting{remoteLinesKey, f.remoteShare(lineShare(share))})
	}
}

// remoteShare returns the share of accesses to other warehouses that sends the given share to other partitions. Some
// of the other warehouses may be in the home partition.
func (f forks) remoteShare(share float64) string {
	warehouses := float64(f.warehouses)
	elsewhere := (warehouses - max(1, warehouses/float64(f.partitions))) / (warehouses - 1)
	return format(math.Round(1e4*min(1, share/elsewhere)) / 1e4)
}

// lineShare returns the share of remote order lines with which the given share of the New-Orders, which have 5 to
// 15 lines, has at least one. Independent lines would reach a share of 1 only if all were remote, so it stops at 0.99.
func lineShare(orders float64) float64 {
	low, high := 0.0, 1.0
	for range 40 {
		p := (low + high) / 2
		allLocal, local := 1.0, 0.0
		for lines := 1; lines <= 15; lines++ {
			if allLocal = float64(allLocal * (1 - p)); lines >= 5 {
				local += allLocal / 11
			}
		}
		if 1-local < min(orders, 0.99) {
			low = p
		} else {
			high = p
		}
	}
	return low
}
