package webwatch

import (
	"slices"

	"interleave/reports/render/label"
	"interleave/reports/render/plot"
)

// A Question of the tour asks which of some runs has the highest value of a metric.
type Question struct {
	Setup string `json:"setup"`
	Ask   string `json:"ask"`
	Link  string `json:"link"`
	// Choices has one element for each run, and a last one for a tie.
	Choices []string `json:"choices"`
	// Metric is the index of the Reading that decides, and Answer that of the choice that Explanation explains. A test
	// checks the answer against the runs.
	Metric      int    `json:"metric"`
	Answer      int    `json:"answer"`
	Explanation string `json:"explanation"`

	class string // to which the question restricts the metric, or ""
}

func choices(labels ...string) []string { return append(labels, "About the same") }

func protocolChoices(protocols ...string) []string {
	for i, name := range protocols {
		protocols[i] = label.ProtocolTitle(name)
	}
	return choices(protocols...)
}

// tour returns the questions. The default comparison answers none of them.
func tour() []Question {
	const zipfian = "&distribution=zipfian&replication=quorum"
	return []Question{{
		Setup: "Access is uniform: each of the 100,000 keys is equally likely.",
		Ask:   "Which protocol has the highest throughput?",
		Link:  "protocol=2pl,to,occ&theta=0" + zipfian, Choices: protocolChoices("2pl", "to", "occ"), Answer: 3,
		Explanation: "Two concurrent transactions conflict when they access the same key and at least one writes it. " +
			"With so many keys that is rare, so the protocol hardly matters.",
	}, {
		Setup: "Now contention is extreme: most transactions access the same few hot keys.",
		Ask:   "Which protocol has the highest abort rate?",
		Link:  "protocol=2pl,to,occ&theta=1.2&requests=2500" + zipfian, Choices: protocolChoices("2pl", "to", "occ"), Metric: slices.Index(plot.Main, plot.AbortRate), Answer: 0,
		Explanation: "Locking avoids aborts only while waits form no cycle. Here transactions hold some hot keys while they wait " +
			"for others, so cycles are common. Each is a deadlock, which is broken by aborting a transaction.",
	}, {
		Setup: "In a deadlock, transactions wait for each other in a cycle. Locking can detect the cycle, " +
			"lock keys in a fixed order (conservative 2PL), or abort instead of waiting (no-wait).",
		Ask:  "Which has the highest throughput?",
		Link: "protocol=2pl,2pl-ordered,2pl-nowait&theta=0.9" + zipfian, Choices: protocolChoices("2pl", "2pl-ordered", "2pl-nowait"), Answer: 1,
		Explanation: "A fixed lock order makes cycles impossible, so no work is wasted. " +
			"But each transaction must predeclare its read/write set: the keys that it will access.",
	}, {
		Setup: "Wound-wait prevents deadlocks: an older transaction aborts a younger one that holds a lock it needs. " +
			"A lock timeout instead aborts any transaction that waits too long.",
		Ask:  "Which has the higher throughput?",
		Link: "protocol=2pl-woundwait,2pl-timeout&theta=0.9&requests=2500" + zipfian, Choices: protocolChoices("2pl-woundwait", "2pl-timeout"), Answer: 0,
		Explanation: "A timeout cannot distinguish a deadlock from a long queue. " +
			"Until it expires, every transaction that is queued behind the deadlock is blocked too.",
	}, {
		Setup: "Now 90% of the operations are reads. A multiversion protocol retains old versions of each key.",
		Ask:   "Which protocol has the highest throughput?",
		Link:  "protocol=2pl,to,mvto&theta=0.9&read=0.9&update=0.1&rmw=0" + zipfian, Choices: protocolChoices("2pl", "to", "mvto"), Answer: 2,
		Explanation: "If a newer transaction has overwritten a key, the reader gets the older version instead of aborting. " +
			"Reads take no locks, so writers do not wait for them.",
	}, {
		Setup: "One transaction in ten has 40 operations instead of 4. " +
			"A transaction is starved if it takes over 50 times as long as it would alone, while later ones overtake it.",
		Ask:  "Which protocol starves the most long transactions?",
		Link: "protocol=2pl,to,occ&theta=0.8&classes=short:9:ops%3D4%3Blong:1:ops%3D40" + zipfian, Choices: protocolChoices("2pl", "to", "occ"),
		Metric: slices.Index(plot.Main, plot.Starvation), class: "long", Answer: 2,
		Explanation: "At commit, OCC validates that the keys a transaction has read are unchanged. " +
			"A long transaction fails validation repeatedly, because short ones overwrite its keys. " +
			"Under locking, short ones wait for it instead.",
	}, {
		Setup: "A shard is a partition of the keys with its own log. These runs split the same keys into one, two or three shards on the same nodes.",
		Ask:   "Which has the highest throughput?",
		Link:  "protocol=2pl&theta=0.6&shards=1,2,3" + zipfian, Choices: choices("1 shard", "2 shards", "3 shards"), Answer: 0,
		Explanation: "A transaction that spans shards needs two-phase commit: each shard votes before any commits. " +
			"It holds its locks during the extra messages and log writes.",
	}, {
		Setup:   "One shard is replicated on three nodes. Node 1 is the leader, which orders all commits, and the others are followers. One node fails for good.",
		Ask:     "In which case is throughput higher?",
		Link:    "protocol=2pl&distribution=uniform&shards=1&think=20ms&duration=2500ms&crash=n1@400ms&crash=n2@400ms",
		Choices: choices("Node 1 (the leader) fails", "Node 2 (a follower) fails"), Answer: 1,
		Explanation: "A commit needs a quorum, which is two of the three replicas, so one follower can fail. " +
			"If the leader fails, nothing commits until a leader election a second or two later.",
	}, {
		Setup: "The multiprogramming level (MPL) limits how many transactions run at once. There are 24 clients, and contention is high.",
		Ask:   "Which MPL gives the highest throughput?",
		Link:  "protocol=2pl&theta=1&mpl=4,12,24" + zipfian, Choices: choices("MPL 4", "MPL 12", "MPL 24"), Answer: 0,
		Explanation: "Beyond a certain MPL, more transactions cause so many lock waits and deadlocks that throughput falls. This is called thrashing.",
	}, {
		Setup: "Under snapshot isolation, a transaction reads the data as of its start. " +
			"Serializable snapshot isolation also guarantees a result that is equivalent to running the transactions one at a time.",
		Ask:  "Which has the higher throughput?",
		Link: "protocol=si,ssi&theta=0.9&requests=5000" + zipfian, Choices: protocolChoices("si", "ssi"), Answer: 0,
		Explanation: "Serializability costs extra aborts. Snapshot isolation allows an anomaly called write skew: " +
			"two doctors both go off call, because each saw the other on call.",
	}, {
		Setup: "Calvin is deterministic: it orders transactions before they run, and grants locks in that order. Two-phase locking acquires locks on demand. " +
			"Both run their transactions on the nodes, as stored procedures.",
		Ask:  "Which has the higher throughput?",
		Link: "protocol=2pl,calvin&theta=0.9&logic=node" + zipfian, Choices: protocolChoices("2pl", "calvin"), Answer: 1,
		Explanation: "With the order fixed, there are no deadlocks and no wasted work. " +
			"In return, each transaction must predeclare its read/write set and wait to be sequenced.",
	}}
}
