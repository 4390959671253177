package main

import "interleave/reports"

// Settings that several explanations share.
const (
	fiveRegions = "--network five-regions --nodes 5 --shards 5 --backoff-max 100ms --replication quorum --workload-param txn-shards=2 --pipeline"
	mostlyLocal = " --workload-param remote=0.1"
	lightLoad   = fiveRegions + " --clients 25 --distribution uniform --requests 1000"
	heavyLoad   = fiveRegions + " --clients 600 --requests 2000 --distribution zipfian"
	hotRows     = " --theta 0.6 --warmup 3s"

	geoStudy    = "--spec geo --replication quorum --warmup 600ms --requests 600"
	gaiaStudy   = "--spec gaia --clients 80 --warmup 500ms --requests 600"
	distance    = "--spec distributed-distance --warmup 500ms --requests 2000"
	shardsStudy = "--spec distributed-shards --warmup 150ms --requests 2000"
	writesStudy = "--spec distributed-writes --warmup 150ms --requests 2000"
	agrawal     = " --warmup 200s --requests 1500"

	contended  = "--distribution zipfian --theta 0.9 --logic node --replication quorum --warmup 200ms --requests 4000"
	longReads  = "--classes reader:1:ops=100,read=1;writer:9:ops=4,rmw=1 --keys 2000 --distribution uniform --warmup 200ms" + quorum
	starvation = "--spec starvation --retry fixed --warmup 30ms --duration 100ms"
	guideKeys  = "--replication quorum --distribution zipfian --theta 0.9 --warmup 1s --requests 5000"
	paperGuide = guideKeys + " --ops 4 --cpus 1 --clients 40 --workload-param txn-shards=2"
	oneServer  = "--protocol 2pl --replication none --shards 1 --nodes 1 --replicas 1 --warmup 0s --distribution uniform --requests 500"

	starvationGuide = "--replication quorum --distribution zipfian --theta 0.9 --warmup 500ms --requests 2000"
	shortAndLong    = " --classes short:9:ops=2;long:1:ops=20"
	onlyShort       = " --classes short:1:ops=2"
)

var (
	meanLatency = figure{"mean latency, ms", func(r *reports.Result) float64 { return milliseconds(r.Latency.MeanNS) }}
	tailLatency = figure{"p99.9 latency, ms", func(r *reports.Result) float64 { return milliseconds(r.Latency.P999NS) }}
)

// explanations are the reasons that the manual, the studies and the labs give for rankings.
var explanations = []section{systemsExplained, geoExplained, protocolsExplained, studiesExplained, settingsExplained, guidesExplained, starvationExplained, leaderlessExplained}

var systemsExplained = section{
	title: "Systems across regions",
	claims: []claim{
		refuted(explanation("At light load, `cockroach` beats `calvin` because it commits in one round of consensus",
			"neither needs consensus (`--replicas 1`)", throughput,
			rivals(lightLoad+mostlyLocal, "--protocol cockroach", "--protocol calvin", "", "--replicas 1")),
			"`calvin` also needs only one round of consensus. The next row has the difference."),
		explanation("At light load, `cockroach` beats `calvin` because `calvin` waits for the batches of every region",
			"all sequencers are in one region (`--leaders dallas`)", throughput,
			rivals(lightLoad+mostlyLocal, "--protocol cockroach", "--protocol calvin", "", "--leaders dallas")),
		explanation("`cockroach` beats `spanner` because parallel commit saves a round of consensus across shards",
			"`parallel-commit=false`", throughput,
			lines(lightLoad+mostlyLocal, "--protocol cockroach", "--protocol spanner", "--protocol cockroach --param parallel-commit=false", "--protocol spanner")),
		explanation("`cockroach` beats `tidb` because `tidb` waits for its oracle in another region",
			"all clients are beside the oracle (`--client-zones dallas`)", throughput,
			rivals(lightLoad+mostlyLocal, "--protocol cockroach", "--protocol tidb", "", "--client-zones dallas")),
		explanation("`tidb` beats `percolator` because `percolator` commits in two phases",
			"`percolator` has `async-commit=true`", throughput,
			lines(lightLoad+mostlyLocal, "--protocol tidb", "--protocol percolator", "--protocol tidb", "--protocol percolator --param async-commit=true")),
		explanation("`cockroach` beats `foundationdb` because `foundationdb` waits for its farthest log",
			"`spread-logs=false`", throughput,
			lines(lightLoad+mostlyLocal, "--protocol cockroach", "--protocol foundationdb", "--protocol cockroach", "--protocol foundationdb --param spread-logs=false")),
		explanation("Under heavy load, `calvin` beats `spanner` because `spanner` suffers from conflicts on hot rows",
			"there are 100 million keys and no skew", throughput,
			rivals(heavyLoad+mostlyLocal, "--protocol calvin", "--protocol spanner", hotRows, "--theta 0 --keys 100000000 --warmup 1s")),
		explanation("Under heavy load, `calvin` beats `cockroach` because `cockroach` holds locks while messages cross regions",
			"all transactions are local, and nothing is replicated", throughput,
			rivals(heavyLoad, "--protocol calvin", "--protocol cockroach", hotRows+mostlyLocal,
				"--theta 0.6 --warmup 600ms --workload-param remote=0 --replicas 1")),
		explanation("Under heavy load, `calvin` beats `spanner` because it holds no lock during replication",
			"`calvin` locks before a replicated commit (`--logic client`)", throughput,
			lines(heavyLoad+mostlyLocal+hotRows, "--protocol calvin", "--protocol spanner", "--protocol calvin --logic client", "--protocol spanner")),
		explanation("Without `--pipeline` and without locality, `calvin` beats `cockroach` because each operation of `cockroach` crosses regions",
			"nine transactions in ten use only their local shard", throughput,
			rivals("--network five-regions --nodes 5 --shards 5 --backoff-max 100ms --clients 25 --distribution uniform"+quorum,
				"--protocol calvin", "--protocol cockroach", "", "--workload-param txn-shards=2"+mostlyLocal)),
	},
}

// One explanation of the study gaia is left out, because a single seed takes a CPU minute: with 1,000 clients per
// region, slog beats calvin because calvin's sequencers are saturated. Halving their cost lowers the ratio from 1.47 to
// 0.63:
//
//	simulate run --spec gaia --protocol calvin,slog --clients 8000 --warmup 600ms --requests 8000 --check=false \
//	    --cpu-sequence 123us,60us
var geoExplained = section{
	title: "Geo-replication",
	claims: []claim{
		explanation("With only local transactions, `slog` beats `cockroach` mostly because it replicates asynchronously",
			"`--full-replication sync`", throughput,
			lines("--spec geo --replication quorum --warmup 300ms --requests 1500 --workload-param multi-home=0",
				"--protocol slog", "--protocol cockroach", "--protocol slog --full-replication sync", "--protocol cockroach")),
		explanation("With only multi-home transactions, `detock` beats `slog` because `slog` first sends them to the ordering region",
			"all clients are in the ordering region", throughput,
			rivals(geoStudy+" --workload-param multi-home=1", "--protocol detock", "--protocol slog", "", "--client-zones eu-west-1")),
		explanation("With 25% multi-home transactions, `calvin` beats `detock` because of the clients beside its log",
			"the two regions nearest to the log have no clients", throughput,
			rivals(geoStudy+" --workload-param multi-home=0.25", "--protocol calvin", "--protocol detock", "",
				"--client-zones us-west-1+us-west-2+us-east-1+us-east-2+ap-northeast-1+ap-northeast-2")),
		explanation("In `gaia` at light load, `detock` beats `calvin` because its local transactions stay in one region",
			"every transaction is multi-home", throughput,
			rivals(gaiaStudy, "--protocol detock", "--protocol calvin", "", "--workload-param multi-home=1")),
	},
}

var protocolsExplained = section{
	title: "Protocols",
	claims: []claim{
		explanation("With one CPU and two disks, `2pl` beats `occ` because restarts waste these resources",
			"CPUs and disks are unlimited", throughput,
			rivals("--spec limited --mpl 50"+agrawal, "--protocol 2pl", "--protocol occ", "", "--cpus 0 --data-disks 0")),
		explanation("With unlimited resources, `2pl-nowait` beats `2pl` because restarts avoid long lock waits",
			"`2pl` has `lock-timeout=200ms`", throughput,
			lines("--spec infinite --mpl 200 --warmup 50s --requests 1500", "--protocol 2pl-nowait", "--protocol 2pl", "--protocol 2pl-nowait", "--protocol 2pl --param lock-timeout=200ms")),
		explanation("At 95% reads, `silo` beats `2pl` because its readers do not block writers",
			"`rc`, which locks only writes, replaces `2pl`", throughput,
			lines("--clients 200 --warmup 100ms"+reading, "--protocol silo", "--protocol 2pl", "--protocol silo", "--protocol rc")),
		explanation("With long read-only transactions, `mvto` beats `2pl` because they read old versions",
			"single-version `to` replaces `mvto`", throughput,
			lines(longReads, "--protocol mvto", "--protocol 2pl", "--protocol to", "--protocol 2pl")),
		refuted(explanation("At theta 0.9, `2pl-ordered` beats `2pl` because it has no deadlocks",
			"`2pl` has none either, since keys are accessed in order", throughput,
			rivals(contended, "--protocol 2pl-ordered", "--protocol 2pl", "", "--workload-param order=by-key")),
			"Deadlocks account for only half of the lead. The cause of the other half has not been tested."),
		refuted(explanation("At theta 0.9, `calvin` beats `2pl` because it has no deadlocks",
			"`2pl` has none either, since keys are accessed in order", throughput,
			rivals(contended+equalLogs, "--protocol calvin", "--protocol 2pl", "", "--workload-param order=by-key")),
			"Most of `calvin`'s lead remains when neither protocol has deadlocks. The next row has its cause."),
		explanation("At theta 0.9, `calvin` beats `2pl` because it holds no lock while the log is written",
			"the log costs nothing (`--replication none --fsync 0s`)", throughput,
			rivals("--distribution zipfian --theta 0.9 --logic node --warmup 200ms --requests 2000", "--protocol calvin", "--protocol 2pl", "--replication quorum"+equalLogs, "--replication none --fsync 0s")),
		explanation("In `hot-row`, `bamboo` beats `2pl-woundwait` because it retires the row's lock before the commit",
			"the lock retires only at the commit (`retire-ops=1`)", throughput,
			lines("--spec hot-row --workload-param position=0.4 --duration 10ms", "--protocol bamboo", "--protocol 2pl-woundwait", "--protocol bamboo --param retire-ops=1", "--protocol 2pl-woundwait")),
		explanation("In `starvation`, `silo` has a higher p99.9 latency than `polaris`, whose retries gain priority",
			"`raise-every=0`", tailLatency,
			lines(starvation, "--protocol silo", "--protocol polaris", "--protocol silo", "--protocol polaris --param raise-every=0")),
		explanation("In `starvation`, `silo` has a higher p99.9 latency than `2pl-woundwait`, whose retries keep their age",
			"`timestamp=attempt`", tailLatency,
			lines(starvation, "--protocol silo", "--protocol 2pl-woundwait", "--protocol silo", "--protocol 2pl-woundwait --param timestamp=attempt")),
		explanation("`2pl-waitdie` has more aborts per commit than `2pl-nowait`, whose requests spend more time in backoff",
			"`--retry immediate`", aborts,
			rivals("--distribution uniform --keys 300 --requests 1000"+memory, "--protocol 2pl-waitdie", "--protocol 2pl-nowait", "", "--retry immediate")),
	},
}

var studiesExplained = section{
	title: "Built-in studies",
	claims: []claim{
		explanation("`interactive`: with 10 s of think time, `occ` beats `2pl` because idle resources absorb its restarts",
			"the CPU is busy (`--cpu-op 100ms`)", throughput,
			rivals("--spec interactive --workload-param write-think=10s --mpl 50"+agrawal, "--protocol occ", "--protocol 2pl", "", "--cpu-op 100ms")),
		explanation("`cmsc624`: with 10 writes on 100 rows, serial execution beats `mvto` because younger readers abort older writers",
			"writes ignore read timestamps (`--protocol si`)", throughput,
			lines("--spec cmsc624 --retry adaptive --workload-param test=high-contention-read-write-10 --workload-param txn-time=10ms",
				"--protocol mvto --mpl 1", "--protocol mvto", "--protocol si --mpl 1", "--protocol si")),
		explanation("`fake-restarts`: new keys speed up `2pl-nowait` because a real restart meets the same locks again",
			"an adaptive delay outlasts those locks", throughput,
			rivals("--spec fake-restarts --protocol 2pl-nowait --warmup 20s --requests 500", "--fresh-keys true", "--fresh-keys false", "", "--retry adaptive --backoff-max 1000s")),
		explanation("`hot-row`: with a log, `none` beats `bamboo` because the hot row commits only once per log write",
			"`--fsync 0s`", throughput,
			rivals("--spec hot-row --workload-param position=0 --duration 10ms", "--protocol none", "--protocol bamboo", "--fsync 50us", "")),
		explanation("`distributed-distance`: without a delay, `calvin` beats `2pl-nowait` because it spends less CPU time on messages",
			"`--cpu-message 0s`", throughput,
			rivals(distance+" --network 0s", "--protocol calvin", "--protocol 2pl-nowait", "", "--cpu-message 0s")),
		explanation("`distributed-distance`: at 10 ms, `calvin` beats `2pl-nowait`, which needs a round trip for each remote operation",
			"`--pipeline`", throughput,
			rivals(distance+" --network 10ms", "--protocol calvin", "--protocol 2pl-nowait", "", "--pipeline")),
		explanation("`distributed-distance`: `2pl-nowait` is faster without a delay than at 10 ms, which leaves the CPUs idle",
			"there are 20 times as many clients and rows", throughput,
			rivals("--spec distributed-distance --protocol 2pl-nowait --warmup 1s --requests 2000", "--network 0s", "--network 10ms", "", "--clients 2000 --keys 3200000")),
		explanation("`distributed-shards`: `mvto` is faster with one server per transaction than with two, because remote operations need messages",
			"`--cpu-message 0s`", throughput,
			rivals(shardsStudy+" --protocol mvto", "--workload-param txn-shards=1", "--workload-param txn-shards=2", "", "--cpu-message 0s")),
		explanation("`distributed-shards`: with two servers per transaction, `calvin` beats `mvto` because it sends fewer messages",
			"`--cpu-message 0s`", throughput,
			rivals(shardsStudy+" --workload-param txn-shards=2", "--protocol calvin", "--protocol mvto", "", "--cpu-message 0s")),
		refuted(explanation("`distributed-shards`: with eight servers, `mvto` beats `calvin` because every server that writes executes the whole transaction",
			"operations cost nothing (`--cpu-op 0s`)", throughput,
			rivals(shardsStudy+" --workload-param txn-shards=8", "--protocol mvto", "--protocol calvin", "", "--cpu-op 0s")),
			"The expensive part is the exchange of reads. Each server that writes receives a message from every other server, "+
				"and the model charges `--cpu-commit` for each of them."),
		explanation("`distributed-shards`: with eight servers, `mvto` beats `calvin` because every server that writes must process the reads of all others",
			"that costs nothing (`--cpu-commit 0s`)", throughput,
			rivals(shardsStudy+" --workload-param txn-shards=8", "--protocol mvto", "--protocol calvin", "", "--cpu-commit 0s")),
		explanation("`distributed-servers`: with twice the clients, two servers have a higher mean latency than one, because transactions then span both",
			"each transaction uses one server", meanLatency,
			lines("--spec distributed-distance --protocol 2pl-nowait --network lan --warmup 300ms --requests 1500",
				"", "--nodes 1 --shards 1 --keys 80000 --clients 50", "--workload-param txn-shards=1", "--nodes 1 --shards 1 --keys 80000 --clients 50")),
		explanation("`distributed-skew`: skew slows `2pl-nowait` because of its aborts",
			"`2pl-ordered`, which never aborts, replaces it", throughput,
			rivals("--spec distributed-skew --warmup 400ms --duration 700ms", "--theta 0", "--theta 0.8", "--protocol 2pl-nowait", "--protocol 2pl-ordered")),
		refuted(explanation("`distributed-writes`: writes slow `mvto` because a read-modify-write is two operations",
			"it is one operation (`writes=atomic`)", throughput,
			rivals(writesStudy+" --protocol mvto", "--rmw 0", "--rmw 0.5", "", "--workload-param writes=atomic")),
			"The second operation is the smaller part of the loss. "+
				"Conflicts are not the cause either: the loss is the same at theta 0."),
	},
}

var settingsExplained = section{
	title: "Settings and labs",
	claims: []claim{
		explanation("`granularity`: for long readers, a table lock beats row locks because it saves their CPU time",
			"`--cpu-check 0s`", throughput,
			rivals(oneServer+" --cpus 1 --clients 20 --ops 100 --read 1", "--param granularity=table", "--param granularity=row", "", "--cpu-check 0s")),
		explanation("`granularity`: for short writers, row locks beat a table lock because it serializes them",
			"there is only one client", throughput,
			rivals(oneServer+" --cpus 1 --ops 4 --update 1", "--param granularity=row", "--param granularity=table", "--clients 20", "--clients 1")),
		explanation("`durability`: 50 clients beat one because their commits share an fsync",
			"the disk charges by the byte, so sharing saves nothing", throughput,
			rivals(oneServer+" --ops 4 --update 1", "--clients 50", "--clients 1", "--fsync 5ms", "--fsync 0s --disk-bandwidth 800KB")),
		explanation("`commit-wait`: `spanner` is faster at ε = 1 ms than at 50 ms because of commit wait",
			"`epsilon-ratio=0`", throughput,
			rivals("--protocol spanner --network 5ms --fsync 0s --distribution uniform --ops 1 --update 1 --clients 4"+quorum,
				"--clock-skew 1ms", "--clock-skew 50ms", "", "--param epsilon-ratio=0")),
		explanation("`--leader-sync parallel` beats `serial` because it overlaps two syncs",
			"`--fsync 0s`", throughput,
			rivals("--protocol 2pl --distribution uniform --clients 1"+quorum, "--leader-sync parallel", "--leader-sync serial", "", "--fsync 0s")),
		// Without the think time, a free log would shrink the whole latency along with the saving, and hide the effect.
		explanation("With 1 ms of think time per operation, `tidb` is faster with async commit because it waits for one log write instead of two",
			"the log costs nothing (`--replication none --fsync 0s`)", throughput,
			rivals("--protocol tidb --distribution uniform --clients 1 --classes all:1:ops=2,rmw=1,op-think=1ms --workload-param txn-shards=2 --requests 500",
				"--param async-commit=true", "--param async-commit=false", "--replication quorum", "--replication none --fsync 0s")),
	},
}

var guidesExplained = section{
	title: "Guides",
	claims: []claim{
		refuted(explanation("`mvto` beats `2pl-woundwait` because it reads old versions",
			"single-version `to` replaces `mvto`", throughput,
			lines(paperGuide, "--protocol mvto", "--protocol 2pl-woundwait", "--protocol to", "--protocol 2pl-woundwait")),
			"These transactions are short, and `to` does as well without old versions. The next row has the cause."),
		explanation("`mvto` beats `2pl-woundwait` because reads take shared locks under `2pl-woundwait`",
			"there are no plain reads (`--rmw 1`)", throughput,
			rivals(paperGuide, "--protocol mvto", "--protocol 2pl-woundwait", "", "--rmw 1")),
		explanation("Under `2pl`, a backoff of 100 ms beats one of 1 ms because it shortens the lock queues",
			"the queues are short anyway (`--mpl 8`)", throughput,
			rivals(guideKeys+" --protocol 2pl --backoff-max 100ms", "--backoff 100ms", "--backoff 1ms", "", "--mpl 8")),
		explanation("Under `occ`, a backoff of 1 ms beats one of 100 ms because the long one leaves clients idle",
			"another client takes each free slot (`--clients 96 --mpl 8`)", throughput,
			rivals(guideKeys+" --protocol occ --backoff-max 100ms", "--backoff 1ms", "--backoff 100ms", "", "--clients 96 --mpl 8")),
	},
}

// These explanations do not compare starved shares, because those are often zero.
var starvationExplained = section{
	title: "Short and long transactions",
	claims: []claim{
		explanation("Short transactions have a higher p99 under `2pl` than under `to` because they wait for long ones",
			"all transactions are short", p99Of("short"),
			rivals(starvationGuide, "--protocol 2pl", "--protocol to", shortAndLong, onlyShort)),
		explanation("`to` beats `2pl` because long transactions block the others under `2pl`",
			"all transactions are short", throughput,
			rivals(starvationGuide, "--protocol to", "--protocol 2pl", shortAndLong, onlyShort)),
		explanation("Long transactions have a higher p99 under `occ` than under `2pl`, whose deadlock detection spares the oldest",
			"`victim=oldest`", p99Of("long"),
			lines(starvationGuide+shortAndLong, "--protocol occ", "--protocol 2pl", "--protocol occ", "--protocol 2pl --param victim=oldest")),
		explanation("With long transactions, `to` beats `occ` because its reads wait for a write that is being committed",
			"`silo`, whose reads also wait, replaces `occ`", throughput,
			lines(starvationGuide+shortAndLong, "--protocol to", "--protocol occ", "--protocol to", "--protocol silo")),
		explanation("Under `occ` with `--mpl 8`, long transactions abort more often without `--mpl-keep` because others enter during a backoff",
			"there is no backoff (`--retry immediate`)", abortsOf("long"),
			rivals(starvationGuide+shortAndLong+" --protocol occ --mpl 8", "", "--mpl-keep", "", "--retry immediate")),
	},
}

var leaderlessExplained = section{
	title: "Leaderless commit",
	claims: []claim{
		explanation("On saturated CPUs and a LAN, `occ` beats `tapir` because it replicates nothing for read-only transactions",
			"every transaction writes", throughput,
			rivals("--distribution uniform --keys 1000000 --shards 3 --nodes 9 --cpus 1 --clients 120 --write-path buffered --fsync 0s "+
				"--replication quorum --warmup 50ms --requests 6000", "--protocol occ", "--protocol tapir",
				"--workload retwis", "--classes add-user:5:ops=3,rmw=0.33,update=0.67;follow:15:ops=2,rmw=1;post-tweet:30:ops=5,rmw=0.6,update=0.4")),
	},
}
