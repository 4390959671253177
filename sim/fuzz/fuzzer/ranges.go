package fuzzer

import (
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"interleave/internal/base/registry"
	"interleave/internal/kernel/rng"
	"interleave/sim/spec"
	"interleave/txnproto"
	"interleave/txnproto/engine/client"
	"interleave/workloads"
)

// A rule overrides how a setting or parameter is drawn. Without one, its values follow from its
// kind and default.
type rule struct {
	// values are equally likely. A number followed by T is that multiple of the election timeout.
	// In settingRules, none stands for the setting's choices other than its default.
	values []string
	// chance is the probability of drawing a value. 0 means the case's density, and 1 that the
	// default is unsuitable.
	chance float64
	// late postpones the draw to the end of a case. A new setting needs it, or it would change every case of every seed.
	late bool
	// adapted marks the rule of one kind of case; see drawer.share.
	adapted bool
	// excluded says why the setting is not drawn from the table.
	excluded string
}

func sometimes(values string) rule { return rule{values: strings.Fields(values)} }
func often(values string) rule     { return rule{values: strings.Fields(values), chance: 0.5} }

func always(values string) rule               { return rule{values: strings.Fields(values), chance: 1} }
func excluded(reason string) rule             { return rule{excluded: reason} }
func (r rule) withChance(chance float64) rule { r.chance = chance; return r }
func (r rule) drawnLate() rule                { r.late = true; return r }
func (r rule) forThisKind() rule              { r.adapted = true; return r }

var (
	derived     = excluded("chosen by a step of its own")
	needsFile   = excluded("needs a file")
	reportOnly  = excluded("affects only the report")
	endsEarly   = excluded("could end the run before its faults")
	weakerCheck = excluded("weakens the checks")
	fraction    = sometimes("0.1 0.2 0.3").withChance(0.35)
)

// settingRules has the exceptions among the rows of spec.Fields.
var settingRules = map[string]rule{
	"protocol": derived, "param": derived, "workload": derived, "workload-param": derived,
	"fault": derived, "think": derived, "rate": derived, "duration": derived, "requests": derived, "seed": derived,
	"leaders": derived, "client-zones": derived, "service-failover": derived,
	"full-replication": derived, "ordering-zone": derived, "dedicated-clients": derived,
	"admission-order": derived, "attempt-timeout": derived, "backoff-factor": derived,
	"phases":   derived,
	"deadline": derived, "cpu-log": derived, "log-syncs": derived, "disk-sync": derived, "shared-cpus": derived,

	"replication":       excluded("only raft models faults; see faultFreeRules"),
	"initial-leaders":   excluded("only elected leaders can be compared with hashicorp/raft"),
	"regions":           excluded("only changes defaults; drawHomes enables home regions"),
	"add-clients":       excluded("only chooses the number of clients"),
	"failure-detection": excluded("every case with faults has it"),
	"crash":             excluded("the fault plan has the crashes"),
	"warmup":            excluded("faults start at once"),
	"subject-to":        excluded("bounds a search over several runs"),

	"precision": endsEarly, "per-client": endsEarly, "extend": endsEarly, "shorten": endsEarly, "run-length": endsEarly, "max-virtual-time": endsEarly,
	"check": weakerCheck, "check-window": weakerCheck,
	"starvation-after": reportOnly, "starvation-rule": reportOnly, "starvation-attempts": reportOnly,
	"schema": needsFile, "ycsb-file": needsFile, "data-dir": needsFile, "history": needsFile,
	"holds":      excluded("depends on the schema"),
	"priority":   excluded("starves the lower classes by design; see drawAdmission"),
	"start-time": excluded("affects only stored values"),

	// Short timeouts put many failovers into little virtual time.
	"election-timeout": sometimes("20ms 50ms 50ms 50ms 100ms 200ms").withChance(0.9),
	"lease":            sometimes("0.25T 0.4T 0.7T 0.9T"),
	"rpc-timeout":      always("0.1T 0.2T 0.2T 0.2T 0.5T 1T"),

	// Slow hardware keeps commits in flight for long enough that faults hit them.
	"network":        sometimes("three-zones five-regions 0.005T exp:0.005T exp:0.02T uniform:0s,0.04T" + nearZones).withChance(0.7),
	"fsync":          sometimes("0s 0.02T exp:0.02T exp:0.05T 0.08T uniform:0s,0.15T").withChance(0.85),
	"loss":           sometimes("0.005 0.02 0.05 0.1").withChance(0.4),
	"bandwidth":      sometimes("0 20MB"),
	"page-io":        sometimes("0.002T 0.005T exp:0.02T").withChance(0.25),
	"page-writes":    often("commit"),
	"cpu-commit":     sometimes("0s exp:0.01T exp:0.03T"),
	"cpu-message":    sometimes("0s 0.00002T 0.0002T 0.002T").withChance(0.5),
	"cpu-apply":      sometimes("0s 0.00002T 0.002T").withChance(0.3),
	"cpu-wakeup":     sometimes("0.0002T 0.002T").withChance(0.2).drawnLate(),
	"cpu-row":        sometimes("0s 0.0002T").withChance(0.1).drawnLate(),
	"local-latency":  sometimes("0.0002T 0.002T").withChance(0.3).drawnLate(),
	"gc-interval":    sometimes("0.0002T 0.1T").withChance(0.2).drawnLate(),
	"log-batch":      sometimes("4 8 256").withChance(0.15).drawnLate(),
	"start-spread":   sometimes("1ns 0.1T").withChance(0.1).drawnLate(),
	"cpu-sequence":   sometimes("0s 0.002T 0.02T"),
	"cpu-schedule":   sometimes("0s 0.002T 0.02T"),
	"oracle-service": sometimes("0s exp:0.01T"),
	"clock-skew":     often("0.01T 0.1T 0.5T"),
	"clock-drift":    often("100 10000"),
	"latch":          sometimes("0.0002T 0.002T").withChance(0.1),

	"retransmit-timeout": often("1ms 10ms 50ms"),
	"loss-recovery":      sometimes("timeout").withChance(0.3),

	"shards":   sometimes("1 2 2 2 4").withChance(0.6),
	"machines": sometimes("4 5 5").withChance(0.4),
	"replicas": sometimes("1 2 5 5"),

	"clients":        always("2 3 4 6 6 8 8 12"),
	"logic":          often("client node"),
	"admission":      sometimes("idle-cpu").withChance(0.3),
	"write-path":     sometimes("buffered").withChance(0.3),
	"leader-sync":    often("serial parallel"),
	"log-writes":     sometimes("blocking async").drawnLate(),
	"rpcs-in-flight": sometimes("0 1 2 3 128").drawnLate(),
	"commit":         {chance: 0.5}, // of the registered ones
	"read-path":      sometimes("read-index follower").withChance(0.35),
	"staleness":      always("0.05T 0.2T 0.5T 1T 3T"),
	"max-open":       always("5 20"),
	"retry":          {values: client.RetryPolicyNames}, // a bug in another module's policy must not be blamed on the protocol
	"backoff":        sometimes("0.01T 0.05T 0.2T"),
	"backoff-max":    always("0.2T 0.5T 1T"),

	"timer-slack":    sometimes("0.001T 0.05T").withChance(0.1),
	"retry-buffer":   excluded("does not apply with faults; see faultFreeRules"),
	"retry-discount": sometimes("0.5 1").withChance(0.1),

	"distribution": {values: append(strings.Fields("uniform uniform uniform zipfian"), choices("distribution")...), chance: 1},
	"keys":         always("4 8 8 16 30 100"),
	"ops":          always("1 2 2 3 3 4"),
	"theta":        sometimes("0.5 0.99 1.2"),
	"mix":          sometimes("a b d e f").withChance(0.1),
	"classes": sometimes(`
		short:4:ops=1;long:1:ops=4
		writer:1:ops=2,rmw=1;reader:1:ops=3,read=1
		fast:3:ops=2,cpu-op=0s;slow:1:ops=3,op-think=exp:200us,cpu-op=uniform:0s,400us
		hot:1:ops=1,keys=1;skewed:2:ops=2,theta=0.99;cold:3:ops=2
		write-skew:1:ops=3,read=0.6,update=0.4
		phantoms:1:ops=4,scan=0.4,insert=0.4,update=0.2
		deletes:1:ops=4,scan=0.4,insert=0.2,delete=0.3,update=0.1`).withChance(0.45),
	"read":   excluded("the remainder of the other fractions"),
	"update": fraction, "rmw": fraction.withChance(0.6), "insert": fraction.withChance(0.2), "scan": fraction.withChance(0.2),
	"sql":   often("simple-update+tpcb-like tpcb-like+select-only"),
	"scale": often("2 4"),
}

// protocolRules has the exceptions among protocol parameters, by name.
var protocolRules = map[string]rule{
	"detect":           sometimes("interval wait probe").withChance(0.5), // off leaves deadlocks unresolved
	"conflict":         often("first-committer"),
	"enable_indexscan": excluded("full scans of the pgbench tables take minutes"),
	"plan":             excluded("random lock orders deadlock by design"),
	// The checks demand most of the strongest level, which is not the default.
	"default_transaction_isolation": {values: []string{"serializable", "serializable", "repeatable read"}, chance: 0.75},
	"transaction_isolation":         sometimes("serializable serializable read-committed read-uncommitted").withChance(0.6),

	// Clock jumps are drawn within the margin that a ratio above 1 leaves.
	"epsilon-ratio": often("1.5 2"),

	"lifetime":   sometimes("3T 10T"), // a shorter one can end before any transaction does
	"lock-ttl":   always("0.1T 0.3T 1T 3T"),
	"txn-expiry": always("1T 2.5T 5T"),
	"max-offset": often("0.3T 1T 3T"),
	"epoch":      always("0.05T 0.1T 0.2T 0.01T"),

	"multi-home-epoch":  always("0.002T 0.02T 0.1T"),
	"lookup":            always("0s 0.005T 0.05T"),
	"resolver-interval": always("0.005T 0.05T 0.3T"),
	"overshoot":         always("0s 0.005T 0.05T"),

	"probe-interval": sometimes("0s 0.1T").drawnLate(),
	"purge-delay":    sometimes("1ns 0.1T").drawnLate(),
	"busy-sleep":     sometimes("100us 2ms").drawnLate(),
}

// workloadRules has the exceptions among workload parameters that have no row of their own.
var workloadRules = map[string]rule{
	"multi-home": derived, "foreign-home": derived,

	"sql-files":       derived,
	"test":            excluded("of cmsc624, a preset of ycsb"),
	"txn-time":        excluded("of cmsc624, a preset of ycsb"),
	"position":        excluded("of hot-row, a preset of ycsb"),
	"terminals":       excluded("think times of many seconds"),
	"variant":         excluded("only changes which operations the transactions perform"),
	"transactions":    {values: []string{"new-order=1,payment=1"}},
	"conflicts":       often("columns").drawnLate(),
	"warehouses":      always("1 2 3"),
	"remote-lines":    always("0.1 0.3"),
	"read-for-update": fraction.withChance(0.2),
	"delete":          fraction.withChance(0.2),
	"scan-length-max": sometimes("2 5").withChance(0.5),
	"op-think":        sometimes("exp:0.02T 0.1T"),
	"rmw-think":       excluded("op-think already pauses while locks are held"),
	"write-think":     sometimes("exp:0.05T"),
	"audit":           often("0.1 0.3"),
	"rollback":        sometimes("0.1 0.3"),
	"hot-data":        sometimes("0.3 0.5"),
	"hot-ops":         sometimes("0.5 0.9"),
	"every":           always("5 20"),
	"percentile":      sometimes("80"),
	"fraction":        sometimes("0.5"),
	"salt":            sometimes("1"),
	"hot-offset":      derived,
}

// workloadWeights has the workloads whose weight is not 2.
var workloadWeights = map[string]int{
	"ycsb": 12, "bank": 8,
	"tpcc":          1, // its tables make a case several times as expensive
	"cmsc624":       0, // a preset of ycsb
	"hot-row":       0, // likewise
	"retwis":        0, // likewise
	"two-transfers": 0, // its two requests end before the faults
}

func choices(setting string) []string {
	f, _ := fieldNamed(setting)
	return f.Choices()
}

// ruleOfSetting returns the rule of a row of the settings table.
func ruleOfSetting(f spec.Field) rule {
	if r, ok := settingRules[f.Name]; ok {
		if r.values == nil && r.excluded == "" { // read now: registration can follow this package's initialization
			r.values = slices.DeleteFunc(slices.Clone(f.Choices()), func(v string) bool { return v == f.Default })
		}
		return r
	}
	switch f.Kind {
	case spec.KindBool:
		return sometimes("true false")
	case spec.KindChoice:
		return rule{values: f.Choices()}
	case spec.KindWhole, spec.KindNumber:
		return rule{values: numbersAround(f.Default, f.Max, f.Kind == spec.KindWhole)}
	case spec.KindDuration, spec.KindDist:
		return rule{values: timesAround(f.Default, f.Kind == spec.KindDist)}
	case spec.KindBytes:
		return sometimes("0 50MB")
	default:
		return rule{}
	}
}

// ruleOfParam returns the rule of a protocol's or workload's parameter.
func ruleOfParam(p txnproto.Param, rules map[string]rule) rule {
	if r, ok := rules[p.Name]; ok && isLikeBuiltin(p) {
		return r
	}
	if p.Dist {
		return rule{values: timesAround(p.Default, true)}
	}
	switch p.Kind {
	case txnproto.ParamBool:
		return often("true false")
	case txnproto.ParamChoice, txnproto.ParamString:
		return rule{values: p.Choices}
	case txnproto.ParamInt, txnproto.ParamFloat:
		return rule{values: numbersAround(p.Default, p.Max, p.Kind == txnproto.ParamInt)}
	case txnproto.ParamDuration:
		if p.Max > 0 { // multiples of the election timeout may all be out of bounds
			least, most := time.Duration(p.Min), time.Duration(p.Max)
			return rule{values: append(timesAround(p.Default, false), brief(least), brief(min(most, 50*time.Millisecond)))}
		}
		// A timeout that outlasts the run would look like a failure to recover.
		if d, _ := time.ParseDuration(p.Default); d > 0 {
			return always("0.1T 0.3T 1T")
		}
		return sometimes("0.1T 0.3T 1T")
	default:
		return rule{}
	}
}

// isLikeBuiltin reports whether a built-in protocol or workload has a parameter of p's name, kind and
// choices. Rules go by name, which an extension may use for something else.
func isLikeBuiltin(p txnproto.Param) bool {
	like := func(d txnproto.Param) bool {
		return d.Name == p.Name && d.Kind == p.Kind && !slices.ContainsFunc(p.Choices, func(c string) bool { return !slices.Contains(d.Choices, c) })
	}
	owns := func(kind registry.Kind, name string, params []txnproto.Param) bool {
		_, extended := registry.Extended(kind, name)
		return !extended && slices.ContainsFunc(params, like)
	}
	return slices.ContainsFunc(txnproto.AllProtocols(), func(o *txnproto.Protocol) bool { return owns(registry.Protocol, o.Name, o.Params) }) ||
		slices.ContainsFunc(workloads.Workloads(), func(w workloads.Info) bool { return owns(registry.Workload, w.Name, w.Params) })
}

// numbersAround returns values near a default. Validation removes those out of bounds.
func numbersAround(byDefault string, most float64, whole bool) []string {
	x, _ := strconv.ParseFloat(byDefault, 64) // unset counts as 0
	switch {
	case most == 1 && !whole:
		return strings.Fields("0.2 0.5 0.9")
	case x == 0:
		return strings.Fields("1 2 3")
	}
	var values []string
	for _, y := range []float64{x / 4, x / 2, 2 * x} {
		if whole {
			y = math.Ceil(y)
		}
		values = append(values, strconv.FormatFloat(y, 'f', -1, 64))
	}
	return values
}

// timesAround returns durations, or distributions of them, near a default.
func timesAround(byDefault string, distribution bool) []string {
	values := strings.Fields("0.01T 0.1T")
	if d, err := rng.ParseDist(byDefault); err == nil && !d.IsZero() {
		values = []string{"0s", brief(d.Mean() / 4), brief(4 * d.Mean())}
	}
	if distribution {
		values = append(values, "exp:"+values[len(values)-1])
	}
	return values
}
