package main

// section is the claims on one subject.
type section struct {
	title, intro string
	claims       []claim
}

// Settings that several rows share.
const (
	// One read is one job at a processor. The formulas have no CPU time for messages.
	station = "--protocol 2pl --replication none --shards 1 --nodes 1 --distribution uniform --keys 1000000" +
		" --ops 1 --read 1 --cpu-message 0s --warmup 5m --max-virtual-time 100h"
	poisson = station + " --requests 60000 --clients 10000"

	// Nothing takes long but the operations themselves.
	memory = " --replication none --shards 1 --nodes 1 --fsync 0s"

	quorum    = " --replication quorum --requests 1000"
	equalLogs = " --log-writes async" // gives the rivals of calvin its log
	skewed    = " --distribution zipfian" + quorum
	reading   = " --read 0.95 --rmw 0.05 --distribution zipfian --replication quorum --requests 2000"
	classes   = " --workload-param classes=reader:1:ops=10,read=1;writer:1:ops=4,rmw=1 --keys 200 --distribution uniform" + quorum
	bank      = "--protocol 2pl --workload bank --keys 20 --distribution uniform --workload-param order=by-key" + quorum

	// The number of processors decides.
	resources = "--protocol 2pl,2pl-nowait,occ --replication none --shards 1 --nodes 1 --clients 200 --warmup 100ms --distribution uniform" +
		" --keys 1000 --ops 8 --read 0.75 --rmw 0.25 --cpu-op exp:1ms --retry adaptive --backoff-max 10s --requests 500"
)

var sections = []section{queues, locks, optimism, timestamps, versions, order, replication}

var queues = section{
	title: "Queueing theory",
	intro: "A request that reads one row is a single CPU job, so the whole simulator behaves as a textbook queue. " +
		"In rows 1 to 4, the mean service time is 100 ms, and messages cost no CPU time.",
	claims: []claim{
		{
			says:   "Mean wait matches M/M/1",
			source: "Kleinrock 1975, ch. 3",
			runs:   []string{poisson + " --cpus 1 --cpu-op exp:100ms --rate 5,7,8"},
			judge:  equal(cpuWait, erlangC),
		},
		{
			says:   "Mean wait matches M/M/c",
			source: "Erlang 1917; Kleinrock 1975, ch. 3",
			runs: []string{
				poisson + " --cpus 2 --cpu-op exp:100ms --rate 16",
				poisson + " --cpus 4 --cpu-op exp:100ms --rate 32",
			},
			judge: equal(cpuWait, erlangC),
		},
		{
			says:   "Mean wait matches M/G/1 for constant, uniform and two-point service times",
			source: "Pollaczek 1930; Khinchine 1932",
			runs: []string{
				poisson + " --cpus 1 --rate 7 --cpu-op 100ms",
				poisson + " --cpus 1 --rate 7 --cpu-op uniform:0s,200ms",
				poisson + " --cpus 1 --rate 7 --cpu-op empirical:50ms*7,450ms",
			},
			judge: equal(cpuWait, pollaczekKhinchine),
		},
		{
			says:   "Closed-loop throughput matches mean value analysis (one CPU, 1 s think time)",
			source: "Reiser, Lavenberg 1980",
			runs:   []string{station + " --cpus 1 --cpu-op exp:100ms --think exp:1s --clients 5,10,20 --requests 10000"},
			judge:  equal(throughput, closedLoop),
		},
		{
			says:   "Little's law: clients = throughput × (think time + latency)",
			source: "Little 1961",
			runs:   []string{"--protocol 2pl,to,occ --theta 0.8 --think exp:20ms --clients 24 --distribution zipfian --replication quorum --requests 2000"},
			judge:  equal(inSystem, clientsOf),
		},
	},
}

var locks = section{
	title: "Locking",
	claims: []claim{
		{
			says:   "With n clients locking k of d rows, a transaction waits (n - 1) k² / 2d times",
			source: "Gray, Reuter 1993, ch. 7; Gray, Helland, O'Neil, Shasha 1996",
			runs: []string{
				"--protocol 2pl --read 0 --update 1 --clients 20 --cpus 64 --distribution uniform --ops 8,12,20 --keys 20000 --requests 10000" + memory,
				"--protocol 2pl --read 0 --update 1 --clients 20 --cpus 64 --distribution uniform --ops 20 --keys 80000 --requests 10000" + memory,
			},
			judge: lockWaits,
		},
		{
			says:   "Wound-wait aborts less than wait-die on uniform keys",
			source: "Rosenkrantz, Stearns, Lewis 1978",
			runs:   []string{"--protocol 2pl-woundwait,2pl-waitdie --ops 40 --distribution uniform" + quorum},
			judge:  less(aborts),
		},
		{
			says:   "Wait-die aborts less than no-wait with immediate retry",
			source: "Rosenkrantz, Stearns, Lewis 1978",
			runs:   []string{"--protocol 2pl-waitdie,2pl-nowait --distribution uniform --keys 300 --retry immediate --requests 1000" + memory},
			judge:  less(aborts),
		},
		{
			says:   "Wait-die aborts less than no-wait with exponential backoff",
			source: "Rosenkrantz, Stearns, Lewis 1978",
			runs:   []string{"--protocol 2pl-waitdie,2pl-nowait --distribution uniform --keys 300 --requests 1000" + memory},
			judge:  less(aborts),
			reason: "Under no-wait, requests spend more time in backoff, so fewer compete for locks at any moment. " +
				"This lowers both aborts and throughput.",
		},
		{
			says:   "Blocking outperforms no-wait at low latency and moderate skew",
			source: "Agrawal, Carey, Livny 1987",
			runs:   []string{"--protocol 2pl,2pl-nowait --distribution zipfian --theta 0.6 --requests 1000" + memory},
			judge:  more(throughput),
		},
		{
			says:   "Lock upgrades can deadlock even in key order",
			source: "Gray, Reuter 1993, ch. 7",
			runs:   []string{bank + " --workload-param access=read"},
			judge:  some(deadlocks),
		},
		{
			says:   "Reading for update in key order never deadlocks",
			source: "Havender 1968",
			runs:   []string{bank + " --workload-param access=for-update"},
			judge:  none(deadlocks),
		},
		{
			says:   "Releasing locks before commit raises throughput under contention",
			source: "Bernstein, Hadzilacos, Goodman 1987, ch. 3",
			runs:   []string{"--protocol 2pl-basic,2pl" + skewed},
			judge:  more(throughput),
		},
	},
}

var optimism = section{
	title: "Optimistic concurrency control",
	claims: []claim{
		{
			says:   "Blocking outperforms restarting with limited resources",
			source: "Agrawal, Carey, Livny 1987",
			runs:   []string{resources + " --cpus 1"},
			judge:  more(throughput),
		},
		{
			says:   "Restarting outperforms blocking with unlimited resources",
			source: "Agrawal, Carey, Livny 1987",
			runs:   []string{resources + " --cpus 1000"},
			judge:  less(throughput),
		},
		{
			says:   "Without conflicts, `occ` and `silo` are within 3% of `2pl`",
			source: "Kung, Robinson 1981",
			runs:   []string{"--protocol 2pl,occ,silo --distribution uniform --keys 1000000" + quorum},
			judge:  within(0.03, throughput),
		},
		{
			says:   "`occ` and `silo` outperform `2pl` at 95% reads, 200 clients",
			source: "Kung, Robinson 1981; Yu, Pavlo, Sanchez, Devadas 2016",
			runs:   []string{"--protocol 2pl,occ,silo --clients 200 --warmup 100ms" + reading},
			judge:  less(throughput),
		},
		{
			says:   "`occ` and `silo` outperform `2pl` at 95% reads, 24 clients",
			source: "Kung, Robinson 1981; Yu, Pavlo, Sanchez, Devadas 2016",
			runs:   []string{"--protocol 2pl,occ,silo --clients 24" + reading},
			judge:  less(throughput),
			reason: "With few clients, lock waits are short and cost about as much as failed validations.",
		},
		{
			says:   "`silo` is within 10% of `occ`, as both validate the read set",
			source: "Tu, Zheng, Kohler, Liskov, Madden 2013",
			runs:   []string{"--protocol occ,silo" + skewed},
			judge:  within(0.1, throughput),
			// No setting removes this wait. To test the reason, delete the call of waitIfLocked from the method read in
			// txnproto/internal/builtin/optimistic/silo.go. With --defaults 0.7.0 --requests 3000 --seed 1..3, the ratio falls from 1.26 to 1.04.
			reason: "Under `silo` a read waits while its row is being committed, as in the paper. " +
				"Under `occ` the read proceeds and later fails validation.",
		},
		{
			says:   "`tictoc` aborts less than `silo`",
			source: "Yu, Pavlo, Sanchez, Devadas 2016",
			runs:   []string{"--protocol tictoc,silo" + reading},
			judge:  less(aborts),
		},
		{
			says:   "`tictoc` commits at an earlier timestamp where `silo` and `occ` abort",
			source: "Yu, Pavlo, Sanchez, Devadas 2016, sec. 3",
			schedules: []trial{{
				"r3(x) w3(z) c3 r1(x) w2(x) c2 w1(y) c1",
				[]fate{{"tictoc", undisturbed}, {"silo", "T1 aborts"}, {"occ", "T1 aborts"}},
			}},
		},
		{
			says:   "Forward validation with `policy=abort` never aborts a reader",
			source: "Härder 1984",
			runs:   []string{"--protocol occ-forward --param policy=abort" + classes},
			judge:  none(readerAborts),
		},
		{
			says:   "Forward validation with `policy=kill` aborts readers",
			source: "Härder 1984",
			runs:   []string{"--protocol occ-forward --param policy=kill" + classes},
			judge:  some(readerAborts),
		},
	},
}

var timestamps = section{
	title: "Timestamp ordering",
	claims: []claim{
		{
			says:   "The Thomas write rule reduces aborts with blind writes",
			source: "Thomas 1979",
			runs:   []string{"--protocol to-thomas,to --read 0.5 --update 0.5 --distribution zipfian --replication quorum --requests 5000"},
			judge:  less(aborts),
		},
		{
			says:   "The Thomas write rule has no effect without blind writes",
			source: "Thomas 1979",
			runs:   []string{"--protocol to-thomas,to --read 0.5 --rmw 0.5" + skewed},
			judge:  same,
		},
		{
			says:   "Strict timestamp ordering aborts more than basic",
			source: "Bernstein, Hadzilacos, Goodman 1987, ch. 4",
			runs:   []string{"--protocol to-strict,to --read 0.5 --update 0.5" + skewed},
			judge:  more(aborts),
		},
	},
}

var versions = section{
	title: "MVCC",
	claims: []claim{
		{
			says:   "Read-only transactions never abort",
			source: "Reed 1983; Berenson et al. 1995; Bernstein, Hadzilacos, Goodman 1987, ch. 5",
			runs:   []string{"--protocol mvto,si,rc,mv2pl" + classes},
			judge:  none(readerAborts),
		},
		{
			says:   "An active writer blocks a later reader under `2pl` and `mvto`, but not `si`, `rc` or `mv2pl`",
			source: "Berenson et al. 1995; Reed 1983",
			schedules: []trial{{
				"x=1; w1(x=2) r2(x) c2 c1",
				[]fate{{"si", undisturbed}, {"rc", undisturbed}, {"mv2pl", undisturbed}, {"2pl", "T2 waits"}, {"mvto", "T2 waits"}},
			}},
		},
		{
			says:   "Readers never wait under `si`, `rc` and `mv2pl`",
			source: "Berenson et al. 1995, for one node",
			runs:   []string{"--protocol si,rc,mv2pl" + classes},
			judge:  none(readerWaits),
			reason: "Readers wait for writers that are committing: with several shards, it is not yet known whether the commit precedes the snapshot. " +
				"Clock-SI has the same wait (Du, Elnikety, Zwaenepoel 2013).",
		},
		{
			says:   "Snapshot readers have lower latency than locking or validating readers",
			source: "Berenson et al. 1995",
			runs:   []string{"--protocol si,2pl,occ" + classes},
			judge:  less(readerLatency),
		},
		{
			says:   "`si` never aborts transactions that only read and insert",
			source: "Berenson et al. 1995",
			runs:   []string{"--protocol si --read 0.5 --insert 0.5" + skewed},
			judge:  none(aborts),
		},
		{
			says:   "`ssi` prevents write skew, which `si` allows",
			source: "Cahill, Röhm, Fekete 2008",
			schedules: []trial{{
				"x=1 y=1; r1(x) r1(y) r2(x) r2(y) w1(x=0) w2(y=0) c1 c2",
				[]fate{{"si", undisturbed}, {"ssi", "T2 aborts"}},
			}},
		},
		{
			says:   "`ssi` prevents the read-only transaction anomaly",
			source: "Fekete, O'Neil, O'Neil 2004",
			schedules: []trial{{
				"x=0 y=0; r2(x) r2(y) r1(y) w1(y=20) c1 r3(x) r3(y) c3 w2(x=-11) c2",
				[]fate{{"si", undisturbed}, {"ssi", "T2 aborts"}},
			}},
		},
		{
			says:   "Given anti-dependencies T1 → T2 → T3, `ssi` aborts T2 if T3 commits first, even without a cycle",
			source: "Ports, Grittner 2012, sec. 3",
			schedules: []trial{{
				"x=1 y=1 z=1; r2(y) r1(x) w3(y=2) c3 w2(x=2) c2 w1(z=5) c1",
				[]fate{{"si", undisturbed}, {"ssi", "T2 aborts"}},
			}},
		},
	},
}

var order = section{
	title: "Deterministic execution",
	claims: []claim{
		{
			says:   "`calvin` never aborts if read/write sets are known",
			source: "Thomson et al. 2012",
			runs:   []string{"--protocol calvin --theta 0.8,1.2" + skewed},
			judge:  none(aborts),
		},
		{
			says:   "With stored procedures, `calvin` outperforms 2PL and OCC under contention, 24 clients",
			source: "Thomson et al. 2012, sec. 6",
			runs:   []string{"--protocol calvin,2pl,2pl-nowait,occ --logic node --clients 24" + skewed + equalLogs},
			judge:  more(throughput),
		},
		{
			says:   "With stored procedures, `calvin` outperforms 2PL and OCC under contention, 600 clients",
			source: "Thomson et al. 2012, sec. 6",
			runs:   []string{"--protocol calvin,2pl,2pl-nowait,occ --logic node --clients 600 --warmup 5s --replication quorum --distribution zipfian --requests 2000" + equalLogs},
			judge:  more(throughput),
		},
	},
}

var replication = section{
	title: "Replication",
	claims: []claim{{
		says:   "The `quorum` model gives the same results as `raft`",
		source: "hashicorp/raft, run in virtual time",
		runs:   []string{"--protocol 2pl --replication raft,quorum --ops 4 --distribution uniform --keys 1000000 --requests 1000"},
		judge:  same,
	}},
}
