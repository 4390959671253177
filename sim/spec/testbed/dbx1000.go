package testbed

import (
	"slices"
	"time"

	"interleave/internal/base/message"
)

// dbx1000 converts the header of DBx1000 (yxymit/DBx1000), and of its forks Bamboo (ScarletGuo/Bamboo-Public)
// and Polaris (chenhao-ye/polaris). They run on one server, where each thread executes one transaction at a time.
type dbx1000 struct{ *header }

// dbx1000Macros are those that this converter knows besides sharedMacros.
const dbx1000Macros = `ABORT_BUFFER_ENABLE ABORT_BUFFER_SIZE ARIA_BATCH_SIZE ARIA_REORDER BB_DYNAMIC_TS BB_LAST_RETIRE
	BB_OPT_RAW COMMUTATIVE_OPS DL_LOOP_DETECT FIRST_HS HIGH_PRIO_RATIO LONG_TXN_RATIO LONG_TXN_READ_RATIO LOW_PRIO_BOUND
	MAX_RUNTIME MAX_TXNS_PER_THREAD NO_DL NUM_HS POS_HS SILO_PRIO_ABORT_THRESHOLD_BEFORE_INC_PRIO SILO_PRIO_FIXED_PRIO
	SILO_PRIO_INC_PRIO_AFTER_NUM_ABORT SPECIFIED_RATIO SYNTHETIC_YCSB TERMINATE_BY_COUNT TICTOC_MV TIMEOUT TPCC_USER_ABORT
	WRITE_PERMISSION_LOCK WW_STARV_FREE`

func (d dbx1000) convert() {
	protocols := d.selectProtocol(d.protocol())
	batched := slices.Equal(protocols, []string{"aria"}) // each thread contributes several transactions to a batch
	perThread := int64(1)
	if batched {
		perThread = d.integer("ARIA_BATCH_SIZE", 1, maxOps, 1)
	} else if slices.Contains(protocols, "aria") {
		d.approximatef("with the defaults of this version, aria has the clients and retries of the other protocols; run it alone")
	}
	if batched && d.overridden("cpus") {
		d.follow("THREAD_CNT", "cpus", 1)
	} else {
		d.follow("THREAD_CNT", "clients", perThread)
	}
	threads := d.integer("THREAD_CNT", 1, maxClients, 24)
	if batched {
		d.set("cpus", threads)
		d.set("retry", "immediate")
	} else {
		d.set("cpus", 0)
		d.setRetry()
	}
	if d.require("THREAD_CNT") {
		d.setClients(threads * perThread)
	}
	partitions := int64(1)
	workloads := d.workloads()
	if slices.Contains(workloads, "ycsb") {
		partitions = d.setYCSB(protocols)
	}
	if slices.Contains(workloads, "tpcc") {
		d.setTPCC()
		d.selectTPCC()
		if d.share("HIGH_PRIO_RATIO", 0) > 0 {
			d.approximatef("HIGH_PRIO_RATIO does not apply to TPC-C: %v sets priorities by transaction type", message.Setting("priority"))
		}
	}
	for _, protocol := range protocols {
		d.setParams(protocol, threads)
	}
	d.reportUnmodelled(protocols)
	d.setHardware(partitions)
	d.setWarmup()
	d.setLength(threads)
}

// protocol returns the protocol that the file selects, or "".
func (d dbx1000) protocol() string {
	name, protocol := d.algorithm()
	// The other algorithms do not consult the level.
	switch level := d.isolationLevel(); {
	case level == "REPEATABLE_READ" && (name == "NO_WAIT" || name == "DL_DETECT"), level == "SNAPSHOT" && name == "TICTOC":
		d.refuseIsolation(level, name)
	case level != "SERIALIZABLE" && name != "":
		d.approximatef("ISOLATION_LEVEL is %.40s, but %s is serializable, as in DBx1000", level, name)
	}
	return protocol
}

// setParams sets the parameters of a protocol.
func (d dbx1000) setParams(protocol string, threads int64) {
	copyParam := func(name, macro string, value func() any) {
		if d.has(macro) {
			d.setParam(protocol, name, value())
		}
	}
	timeout := func() any { return d.nanoseconds("TIMEOUT", 0) }
	switch protocol {
	case "2pl":
		copyParam("lock-timeout", "TIMEOUT", timeout)
		detect := slices.Concat(d.overrides["param.detect"], d.overrides["param.2pl.detect"])
		if after := d.nanoseconds("DL_LOOP_DETECT", 0); after > 0 && (len(detect) == 0 || slices.Contains(detect, "wait")) {
			d.setParam(protocol, "detect", "wait")
			d.setParam(protocol, "detect-after", after)
		}
		d.setParam(protocol, "victim", "fewest-locks")
	case "2pl-timeout":
		copyParam("lock-timeout", "TIMEOUT", timeout)
	case "2pl-waitdie":
		d.selectWaitDie()
	case "2pl-woundwait":
		d.selectWoundWait()
	case "bamboo":
		copyParam("reads-wound", "BB_OPT_RAW", func() any { return !d.flag("BB_OPT_RAW", true) })
		d.selectBamboo()
	case "polaris":
		const after, every = "SILO_PRIO_ABORT_THRESHOLD_BEFORE_INC_PRIO", "SILO_PRIO_INC_PRIO_AFTER_NUM_ABORT"
		if d.flag("SILO_PRIO_FIXED_PRIO", false) {
			d.setParam(protocol, "raise-every", 0)
			break
		}
		copyParam("raise-after", after, func() any { return d.integer(after, 0, 1000, 0) })
		copyParam("raise-every", every, func() any { return d.integer(every, 1, 1000, 1) })
		copyParam("max-priority", "LOW_PRIO_BOUND", func() any { return d.integer("LOW_PRIO_BOUND", 0, 255, 0) })
	case "aria":
		copyParam("batch-size", "ARIA_BATCH_SIZE", func() any { return threads * d.integer("ARIA_BATCH_SIZE", 1, maxOps, 1) })
		copyParam("reordering", "ARIA_REORDER", func() any { return d.flag("ARIA_REORDER", true) })
	}
}

// setRetry applies ABORT_PENALTY, the upper bound of a uniformly distributed delay.
func (d dbx1000) setRetry() {
	if !d.require("ABORT_PENALTY") {
		return
	}
	penalty := d.nanoseconds("ABORT_PENALTY", 0)
	if penalty == 0 {
		d.set("retry", "immediate")
		return
	}
	d.set("retry", "fixed")
	d.set("backoff", penalty)
	d.set("jitter", 1)
	d.setAbortBuffer()
}

// setYCSB sets the workload and returns the number of partitions.
func (d dbx1000) setYCSB(protocols []string) (partitions int64) {
	ops := d.setTable()
	d.selectAtomicWrites(protocols)
	if !d.overridden("workload") && d.flag("SYNTHETIC_YCSB", false) && d.integer("NUM_HS", 0, maxOps, 1) > 0 {
		d.setHotRow(ops)
		return 1
	}
	d.set("workload", "ycsb")
	d.setKeyOrder()
	if d.setZipf() > 0 && ops > 1 && !d.has("LONG_TXN_RATIO") { // the forks that have this macro also draw again
		d.approximatef("a transaction that draws a key twice draws again, whereas DBx1000 drops the operation")
	}
	if d.require("READ_PERC") || d.has("WRITE_PERC") {
		d.setMix(protocols)
	}
	if d.integer("VIRTUAL_PART_CNT", 1, maxClients, 1) > 1 {
		d.follow("VIRTUAL_PART_CNT", "shards", 1)
	}
	if partitions = d.integer("VIRTUAL_PART_CNT", 1, maxNodes, 1); partitions > 1 {
		// DBx1000 reuses one random number for all the remote partitions of a transaction.
		d.setPartitionsPerTxn(min(d.integer("PART_PER_TXN", 1, maxOps, 1), 2, ops), d.share("PERC_MULTI_PART", 1))
		d.approximatef("VIRTUAL_PART_CNT becomes the shards of one node, so a transaction on two partitions uses two-phase commit")
	}
	return partitions
}

// setMix sets the operation mix. DBx1000 does not read SCAN_PERC: what is neither a read nor a write is a scan.
func (d dbx1000) setMix(protocols []string) {
	write := d.share("WRITE_PERC", 1)
	withReads := func(name string, weight, read float64, ops int64) class {
		c := class{name: name, weight: weight, ops: ops, write: min(write, 1-read)}
		if rest := 1 - read - c.write; rest > tolerance && weight > 0 {
			c.scans = rest
		}
		return c
	}
	long := wholePercent(d.share("LONG_TXN_RATIO", 0))
	classes := []class{withReads("short", 1-long, d.share("READ_PERC", 1-write), 0)}
	if long > 0 {
		classes = append(classes, withReads("long", long, d.share("LONG_TXN_READ_RATIO", 0.5), d.integer("MAX_ROW_PER_TXN", 1, maxOps, 64)))
	}
	if d.keepsMix() && slices.ContainsFunc(classes, func(c class) bool { return c.scans > 0 }) {
		length := d.integer("SCAN_LEN", 1, maxOps, 20)
		d.set("workload-param.scan-length-min", length)
		d.set("workload-param.scan-length-max", length)
		d.approximatef("READ_PERC and WRITE_PERC sum to less than 1, so the remaining operations are scans, as in DBx1000")
		if d.symbol("INDEX_STRUCT", "IDX_BTREE", "IDX_HASH", "IDX_BTREE") == "IDX_HASH" { // ycsb_txn_man::run_txn
			d.approximatef("a scan reads SCAN_LEN rows, whereas with IDX_HASH DBx1000 reads its first row that many times")
		}
	}
	high, priorities := d.share("HIGH_PRIO_RATIO", 0), ""
	if high > 0 {
		priority := (d.integer("SILO_PRIO_MAX_PRIO", 0, 255, 15) + 1) / 2
		for i, c := range classes {
			classes[i].weight *= 1 - high
			if c.name, c.weight = c.name+"-high", c.weight*high; c.weight > 0 {
				classes = append(classes, c)
				priorities += "," + c.name + "=" + format(priority)
			}
		}
	}
	if d.setClasses(classes...) && priorities != "" && slices.Contains(protocols, "polaris") {
		d.set("priority", priorities[1:])
	}
}

// setHotRow converts Bamboo's synthetic workload. Its other operations only read, so their skew causes no conflicts.
func (d dbx1000) setHotRow(ops int64) {
	if d.integer("NUM_HS", 0, maxOps, 1) > 1 || d.symbol("FIRST_HS", "WR", "WR", "RD") != "WR" || d.share("READ_PERC", 1) < 1 || d.share("LONG_TXN_RATIO", 0) > 0 {
		d.failf(d.line("SYNTHETIC_YCSB"), "SYNTHETIC_YCSB is simulated only with one written hot row among reads: "+
			"want NUM_HS 1, FIRST_HS WR, READ_PERC 1 and LONG_TXN_RATIO 0, or %v to run without hot rows", message.SettingValue("workload", "ycsb"))
	}
	var index int64
	switch d.choice("POS_HS", "TOP", "TOP", "MID", "BOT", "SPECIFIED") {
	case "MID":
		index = ops / 2
	case "BOT":
		index = ops - 1
	case "SPECIFIED":
		index = min(ops-1, max(1, int64(float64(ops)*d.share("SPECIFIED_RATIO", 0))))
	}
	d.set("workload", "hot-row")
	d.set("workload-param.position", float64(index)/float64(max(ops-1, 1)))
	if d.number("ZIPF_THETA", bounds{0, 100, false}, 0) > 0 {
		d.approximatef("SYNTHETIC_YCSB becomes the workload hot-row, whose reads are uniform instead of Zipfian")
	}
}

// setHardware describes one server without a network or a log. The CPU costs are rounded from the one-thread YCSB runs
// that Bamboo's authors publish (outputs/ycsb_thd of their repository). Under 2PL, a transaction of 16 accesses takes 16
// to 17 µs there, of which 0.13 to 0.26 µs is its commit.
func (d dbx1000) setHardware(partitions int64) {
	d.setOneServer(partitions)
	if !d.overridden("regions") {
		d.set("network", "0s")
	}
	d.set("fsync", "0s")
	d.set("disk-bandwidth", 0)
	d.set("cpu-op", 900*time.Nanosecond)
	d.set("cpu-commit", 250*time.Nanosecond)
	d.set("cpu-check", 100*time.Nanosecond)
	d.set("cpu-message", "0s")
	d.set("cpu-apply", "0s")
	d.set("latch", latchHold)
	d.set("retry-discount", retryDiscount)
	d.reportCosts()
	if d.symbol("LOG_ALGORITHM", "LOG_NO", "LOG_NO") != "LOG_NO" {
		d.approximatef("LOG_ALGORITHM is not simulated: there is no log unless %v is given", message.Setting("fsync"))
	}
	if pause := d.number("THINKTIME", bounds{0, maxSeconds * 1e6, false}, 0); pause > 0 {
		d.refuseSwitch(d.line("THINKTIME"), "THINKTIME", pause, "a pause before each commit is not simulated", 0)
	}
}

// reportCosts notes which costs are Bamboo's, because the user has not given them.
func (d dbx1000) reportCosts() {
	var borrowed []string
	var advice message.Message
	if cpu := []string{"cpu-op", "cpu-commit", "cpu-check"}; slices.ContainsFunc(cpu, func(key string) bool { return !d.stated(key) }) {
		borrowed, advice = []string{"CPU costs"}, message.CommandLineOnly(" (see simulate calibrate)")
		if slices.ContainsFunc(cpu, d.stated) {
			borrowed[0] = "the other CPU costs"
		}
	}
	if !d.stated("latch") {
		borrowed = append(borrowed, "latches")
	}
	if !d.stated("retry-discount") {
		borrowed = append(borrowed, "cache effects")
	}
	const timestamps = "timestamp allocation is not modelled"
	if borrowed == nil {
		d.approximatef(timestamps)
		return
	}
	subject := borrowed[len(borrowed)-1]
	if others := borrowed[:len(borrowed)-1]; len(others) > 0 {
		subject = list(others) + " and " + subject
	}
	d.approximatef("%s are those of Bamboo's published runs, not your machine's%v; "+timestamps, subject, advice)
}

// setWarmup lowers the minimum warm-up, whose default suits transactions of milliseconds and would take most of a run's
// time here. The run still extends it until it reaches a steady state.
func (d dbx1000) setWarmup() {
	if d.replicated() || d.overridden("warmup", "extend", "duration", "per-client", "network", "fsync", "think", "rate") {
		return
	}
	d.set("warmup", 2*time.Millisecond)
	d.set("extend", "warmup")
}

// setLength sets the run length. DBx1000 stops when one thread has committed MAX_TXN_PER_PART transactions.
func (d dbx1000) setLength(threads int64) {
	if d.overridden(lengthKeys...) {
		return
	}
	if d.integer("WARMUP", 0, 1e12, 0) > 0 && !d.overridden("warmup") {
		d.approximatef("WARMUP counts transactions, whereas the simulator warms up until the run is in a steady state")
	}
	if !d.flag("TERMINATE_BY_COUNT", true) && d.has("MAX_RUNTIME") {
		const threadRate = 50_000
		d.setDuration(0, time.Duration(d.number("MAX_RUNTIME", bounds{0.001, maxSeconds, false}, 1)*1e9), threadRate*float64(threads))
		return
	}
	count := "MAX_TXN_PER_PART"
	if !d.has(count) && d.has("MAX_TXNS_PER_THREAD") { // the name in Taurus (yuxiamit/DBx1000_logging)
		count = "MAX_TXNS_PER_THREAD"
	}
	if d.require(count) {
		requests := threads * d.integer(count, 1, 1e9, 1)
		d.set("requests", requests)
		d.Long = requests >= longRequests
	}
}
