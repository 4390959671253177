package testbed

import (
	"fmt"
	"math"
	"slices"
	"time"

	"interleave/internal/base/message"
)

// deneva converts the header of Deneva (mitdbg/deneva). Its clients send whole transactions to servers, which
// execute them on a few worker threads and start a new one only when they are idle.
type deneva struct{ *header }

// denevaMacros are those that this converter knows besides sharedMacros.
const denevaMacros = `ABORT_PENALTY_MAX ACCESS_PERC BACKOFF CLIENT_NODE_CNT DATA_PERC DONE_TIMER LOAD_METHOD
	LOAD_PER_SERVER LOGGING LOG_BUF_MAX LOG_BUF_TIMEOUT MAX_TXN_IN_FLIGHT MPR NETWORK_DELAY NETWORK_DELAY_TEST NODE_CNT
	PART_CNT REPLICA_CNT SEQ_BATCH_TIMER SKEW_METHOD STRICT_PPT TUP_WRITE_PERC TXN_WRITE_PERC WARMUP_TIMER YCSB_ABORT_MODE`

func (d deneva) convert() partitioning {
	protocols := d.selectProtocol(d.protocol())
	if slices.Contains(protocols, "calvin") && d.has("SEQ_BATCH_TIMER") {
		d.setParam("calvin", "epoch", d.nanoseconds("SEQ_BATCH_TIMER", 0))
	}
	if slices.Contains(protocols, "2pl-waitdie") {
		d.selectWaitDieQueue()
	}
	replicas := int64(0)
	if d.flag("LOGGING", false) { // Deneva replicates only log records
		replicas = d.integer("REPLICA_CNT", 0, 98, 0)
	}
	d.follow("NODE_CNT", "machines", 1+replicas)
	d.follow("PART_CNT", "shards", 1)
	d.follow("THREAD_CNT", "cpus", 1)
	d.require("NODE_CNT")
	nodes := d.integer("NODE_CNT", 1, maxNodes, 3)
	partitions := d.integer("PART_CNT", 1, maxNodes, nodes)
	d.setCluster(nodes, partitions, replicas)
	clients, rate := d.setLoad(nodes)
	workloads, spread := d.workloads(), partitioning{nodes: nodes * (1 + replicas), replicas: replicas, partitions: partitions}
	if slices.Contains(workloads, "ycsb") {
		spread.txnShards, spread.zipfian = d.setYCSB(partitions)
		d.selectAtomicWrites(protocols)
		if d.overridden(txnShardsKey) {
			spread.txnShards = max(1, int64(d.givenNumber(txnShardsKey)))
		}
	}
	if slices.Contains(workloads, "tpcc") {
		spread.warehouses = d.setTPCC()
		if clients > 0 && clients < float64(spread.warehouses) {
			d.approximatef("each client keeps to one warehouse, so some are idle, whereas Deneva draws one for each transaction")
		}
		// MPR is the share of New-Orders that may have remote lines. Payments do not depend on it.
		share := d.share("MPR", 1)
		if partitions > 1 && d.integer("PART_PER_TXN", 0, maxOps, partitions) == 1 {
			d.selectWorkloadVariant("remote-lines", "0", "PART_PER_TXN keeps each New-Order in one partition")
		} else if share < 1 && !d.overridden(remoteLinesKey) {
			d.set(remoteLinesKey, 0.01*share)
			d.approximatef("MPR scales the share of remote order lines, whereas Deneva concentrates them in that share of the New-Orders")
		}
		d.approximatef("TPC-C follows the specification, whereas Deneva omits its rollbacks and some of its reads, and updates a row in one access")
	}
	d.setRetry()
	if !d.overridden(lengthKeys...) && d.require("DONE_TIMER") {
		d.setDuration(d.nanoseconds("WARMUP_TIMER", 0), time.Duration(d.number("DONE_TIMER", bounds{1e6, maxSeconds * 1e9, false}, 1e9)), rate)
	}
	const manyClients = 500 // The default warm-up is 8 ms for each client.
	if clients >= manyClients && (d.Long || d.overridden("requests")) && !d.overridden("warmup") {
		d.ManyClients = int64(clients)
	}
	if seed := d.integer("SEED", 0, 1<<53, 0); seed != 0 {
		d.set("seed", seed)
	}
	d.requireFlag("SERVER_GENERATE_QUERIES", false, "requests always come from clients")
	return spread
}

// protocol returns the protocol that the file selects, or "".
func (d deneva) protocol() string {
	level := d.isolationLevel()
	if !d.overridden("protocol") && (d.choice("MODE", "NORMAL_MODE", "NORMAL_MODE", "NOCC_MODE") == "NOCC_MODE" || level == "NOLOCK") {
		return "none"
	}
	name, protocol := d.algorithm()
	if level != "SERIALIZABLE" && name != "" {
		d.refuseIsolation(level, name)
	}
	return protocol
}

func (d deneva) setCluster(nodes, partitions, replicas int64) {
	d.setShards(partitions)
	if d.flag("LOGGING", false) {
		d.approximatef("LOGGING uses the simulator's log disk and group commit, not LOG_BUF_MAX and LOG_BUF_TIMEOUT")
	} else {
		d.set("fsync", "0s")
		d.set("disk-bandwidth", 0)
	}
	d.set("machines", nodes*(1+replicas))
	if replicas > 0 {
		d.set("replication", "quorum")
		d.set("replicas", 1+replicas)
		d.set("log-writes", "async") // Deneva does not replicate with hashicorp/raft
		d.approximatef("REPLICA_CNT becomes replication to a majority")
	} else if !d.replicated() {
		d.set("replication", "none")
	}
	d.set("logic", "node")
	if d.require("THREAD_CNT") {
		d.set("cpus", d.integer("THREAD_CNT", 1, 4096, 1))
	}
	d.set("admission", "idle-cpu")
	d.approximatef("CPU and network costs are the simulator's defaults, not those of your cluster")
	if d.overridden("network", "regions") || !d.flag("NETWORK_DELAY_TEST", false) {
		return
	}
	if delay := d.nanoseconds("NETWORK_DELAY", 0); delay > 0 {
		d.set("network", delay)
		d.approximatef("NETWORK_DELAY delays every message, whereas Deneva delays only those that servers send")
	}
}

// setLoad sets the clients, and returns them with a rough estimate of the requests per second. MAX_TXN_IN_FLIGHT is
// the limit of each pair of a client node and a server.
func (d deneva) setLoad(nodes int64) (clients, rate float64) {
	const clientRate, nodeRate = 500, 5000
	rate = nodeRate * float64(nodes)
	clientNodes := d.integer("CLIENT_NODE_CNT", 1, maxNodes, nodes)
	if d.require("MAX_TXN_IN_FLIGHT") {
		clients = d.setClients(max(nodes, clientNodes) * d.integer("MAX_TXN_IN_FLIGHT", 1, maxClients, 1))
		rate = min(rate, clientRate*clients)
	}
	if d.choice("LOAD_METHOD", "LOAD_MAX", "LOAD_MAX", "LOAD_RATE") == "LOAD_RATE" && d.require("LOAD_PER_SERVER") && !d.overridden("rate") {
		const speedup = 1.8 // Deneva's clients divide their interval by this constant
		rate = speedup * float64(clientNodes*d.integer("LOAD_PER_SERVER", 1, 1e8, 1))
		d.set("rate", rate)
		d.approximatef("LOAD_RATE becomes Poisson arrivals; each client node sends 1.8 times LOAD_PER_SERVER, as in Deneva")
	}
	return clients, rate
}

// setYCSB sets the workload. It returns the shards per transaction, and whether the keys are Zipfian.
func (d deneva) setYCSB(partitions int64) (txnShards int64, zipfian bool) {
	d.set("workload", "ycsb")
	ops := d.setTable()
	d.setKeyOrder()
	if d.require("TUP_WRITE_PERC") {
		updates, write := d.share("TXN_WRITE_PERC", 1), d.share("TUP_WRITE_PERC", 0)
		d.setClasses(class{name: "update", weight: updates, write: write}, class{name: "read", weight: 1 - updates})
	} else if d.has("WRITE_PERC") { // early versions have DBx1000's macros
		d.setClasses(class{weight: 1, write: d.share("WRITE_PERC", 0)})
	} else if d.has("READ_PERC") {
		d.setClasses(class{weight: 1, write: 1 - d.share("READ_PERC", 0)})
	}
	limit, share := partitions, 1.0
	hot := d.choice("SKEW_METHOD", "ZIPF", "ZIPF", "HOT") == "HOT"
	if hot {
		rows := d.integer("SYNTH_TABLE_SIZE", 1, maxRows, 100_000)
		d.set("distribution", "hotspot")
		d.set("workload-param.hot-data", math.Floor(d.number("DATA_PERC", bounds{1, float64(rows), false}, 100))/float64(rows)) // a number of rows, despite its name
		d.set("workload-param.hot-ops", d.share("ACCESS_PERC", 0.03))
		share = d.share("MPR", 1)
	} else {
		d.setZipf()
	}
	d.requireFlag("YCSB_ABORT_MODE", false, "transactions never roll back by themselves")
	if partitions == 1 {
		return 1, !hot
	}
	strict := d.flag("STRICT_PPT", false)
	if strict || hot {
		limit = min(d.integer("PART_PER_TXN", 1, maxOps, partitions), partitions, ops)
	}
	if !strict && !d.overridden("workload-param.txn-shards") {
		// Each operation goes to a random partition. This is the mean number of distinct ones.
		missed := 1.0
		for range ops {
			missed = float64(missed * (1 - 1/float64(partitions)))
		}
		if mean := int64(math.Round(float64(partitions) * (1 - missed))); mean <= limit {
			limit = mean
			d.noteRandomPartitions(mean, min(partitions, ops))
		}
	}
	d.setPartitionsPerTxn(limit, share)
	return limit, !hot
}

// noteRandomPartitions explains the number of shards of a transaction without STRICT_PPT. It can access at most limit.
func (d deneva) noteRandomPartitions(mean, limit int64) {
	note := message.Sprintf("a transaction accesses %d shards, the mean number of partitions that Deneva's random choice gives", mean)
	v, err := d.source.clone().evaluate("PART_PER_TXN", false) // Deneva does not use it, so an invalid value is no error.
	if given := min(v.x, float64(limit)); err == nil && given >= 1 && int64(given) != mean {
		note = message.Sprintf("%v; STRICT_PPT is off, but some forks apply PART_PER_TXN anyway; for that effect, add %v",
			note, message.SettingValue("workload-param", fmt.Sprint("txn-shards=", int64(given))))
	}
	d.approximatef("%v", note)
}

func (d deneva) setRetry() {
	if !d.require("ABORT_PENALTY") {
		return
	}
	penalty := d.nanoseconds("ABORT_PENALTY", 0)
	backoff, longest := d.flag("BACKOFF", false), penalty
	if backoff {
		longest = max(penalty, d.nanoseconds("ABORT_PENALTY_MAX", 500*time.Millisecond))
	}
	if longest > penalty && !d.overridden("retry", "backoff") {
		d.approximatef("BACKOFF doubles the delay from ABORT_PENALTY, whereas Deneva's published source always waits at least ABORT_PENALTY_MAX; "+
			"for that effect, add %v %v", message.SettingValue("retry", "fixed"), message.SettingValue("backoff", fmt.Sprint(longest)))
	}
	switch {
	case penalty == 0:
		d.set("retry", "immediate")
		return
	case backoff:
		d.set("retry", "exponential")
		d.set("backoff-max", longest)
	default:
		d.set("retry", "fixed")
	}
	d.set("backoff", penalty)
	d.set("jitter", 0)
}
