package testbed

import (
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"interleave/internal/base/input"
	"interleave/internal/base/lazyregexp"
	"interleave/internal/base/message"
)

// benchmark is a benchmark of BenchBase that the simulator has. The names are the simulator's.
type benchmark struct {
	name         string
	transactions []string
	// These are the approximate commits per second of each transaction alone, without conflicts and on the default
	// hardware: for one terminal, and for a saturated server. serverRates is nil if terminals are the usual limit.
	terminalRates, serverRates []float64
}

var benchmarks = []*benchmark{
	{
		"tpcc",
		[]string{"new-order", "payment", "order-status", "delivery", "stock-level"},
		[]float64{170, 670, 1900, 90, 380},
		[]float64{3800, 20_000, 36_000, 1400, 1800},
	},
	{
		"smallbank",
		[]string{"amalgamate", "balance", "deposit-checking", "send-payment", "transact-savings", "write-check"},
		[]float64{1000, 4500, 1300, 1000, 1300, 1000},
		nil,
	},
	{
		"ycsb",
		[]string{"read-record", "insert-record", "scan-record", "update-record", "delete-record", "read-modify-write-record"},
		[]float64{9000, 1300, 1000, 1300, 1300, 1200},
		nil,
	},
}

// mixRate returns the rate of a mix from the rates of its transactions, which is their weighted harmonic mean.
func mixRate(types []transactionType, rates []float64) float64 {
	var weights, seconds float64
	for _, t := range types {
		weights += t.weight
		seconds += t.weight / rates[t.index]
	}
	return weights / seconds
}

// ycsbOperations has the operation of each of YCSB's transactions, in the same order.
var ycsbOperations = []string{"read", "insert", "scan", "update", "delete", "rmw"}

// otherBenchmarks recognizes the benchmarks that the simulator lacks by one of their transactions. A configuration
// does not name its benchmark, because BenchBase takes that from the command line.
var otherBenchmarks = []struct{ name, transaction string }{
	{"AuctionMark", "GetItem"},
	{"Epinions", "GetReviewItemById"},
	{"HYADAPT", "MaxRecord1"},
	{"HYADAPT", "ReadRecord1"},
	{"JPAB", "Persist"},
	{"LinkBench", "AddLink"},
	{"NoOp", "NoOp"},
	{"OTMetrics", "GetSessionRange"},
	{"ResourceStresser", "CPU1"},
	{"SEATS", "FindFlights"},
	{"SIBench", "MinRecord"},
	{"TATP", "GetSubscriberData"},
	{"TPC-DS", "Test"},
	{"TPC-H or CH-benCHmark", "Q1"},
	{"Twitter", "GetTweet"},
	{"Voter", "Vote"},
	{"Wikipedia", "GetPageAnonymous"},
}

// transactionType is a <transactiontype> with its weight in a phase.
type transactionType struct {
	index         int // in benchmark.transactions
	weight        float64
	before, after float64 // the terminal's waits, in milliseconds
}

// transactionTypes identifies the benchmark, and returns its transactions in the order of the weights.
func (b *benchBase) transactionTypes() []transactionType {
	groups := b.root.all("transactiontypes")
	if len(groups) == 0 {
		b.failf(0, "the XML has no <transactiontypes>, which identify a BenchBase benchmark: want a configuration for TPC-C, YCSB or SmallBank")
		return nil
	}
	if len(groups) > 1 {
		var benches []string
		for _, g := range groups {
			benches = append(benches, quote(g.attrs["bench"]))
		}
		b.failf(groups[1].line, "the file combines the benchmarks %s: want only one of TPC-C, YCSB and SmallBank", list(benches))
		return nil
	}
	elements := groups[0].all("transactiontype")
	if elements == nil && groups[0].all("transaction") != nil {
		b.failf(groups[0].line, "the file is for YugabyteDB's fork of OLTP-Bench, which takes the terminals and warehouses from its command line: "+
			"want a BenchBase configuration, or %v instead of the file", message.SettingValue("workload", "tpcc"))
		return nil
	}
	names := make([]string, len(elements))
	for i, e := range elements {
		if found := e.all("name"); len(found) > 0 {
			names[i] = found[0].value()
		}
	}
	if b.identify(names, groups[0].line); b.err != nil {
		return nil
	}
	var types []transactionType
	for i, e := range elements {
		known := b.benchmark.transactions
		t := transactionType{index: slices.Index(known, input.Identifier(names[i], known))}
		if t.index < 0 || slices.ContainsFunc(types, func(o transactionType) bool { return o.index == t.index }) {
			b.failf(e.line, "transaction type %s is unknown or repeated: want each of %s at most once", quote(names[i]), strings.Join(known, ", "))
			return nil
		}
		if id := b.number(e, "id", integers(1, maxOps), float64(i+1)); id != float64(i+1) {
			b.failf(e.line, "<id> is %s: want %d, the position of the transaction type", format(id), i+1)
		}
		t.before = b.number(e, "preExecutionWait", integers(0, 1e9), 0)
		t.after = b.number(e, "postExecutionWait", integers(0, 1e9), 0)
		types = append(types, t)
	}
	return types
}

// identify sets the benchmark from the names of its transactions.
func (b *benchBase) identify(names []string, line int) {
	const want = "want the transactions of TPC-C, YCSB or SmallBank"
	for _, other := range otherBenchmarks {
		if slices.ContainsFunc(names, func(name string) bool { return strings.EqualFold(name, other.transaction) }) {
			b.failf(line, "the BenchBase benchmark is %s, which the simulator lacks: %s", other.name, want)
			return
		}
	}
	if len(names) == 0 {
		b.failf(line, "<transactiontypes> has no <transactiontype>: %s", want)
		return
	}
	for _, b.benchmark = range benchmarks {
		known := b.benchmark.transactions
		if slices.ContainsFunc(names, func(name string) bool { return slices.Contains(known, input.Identifier(name, known)) }) {
			return
		}
	}
	if b.root.all("query_templates_file") != nil {
		b.failf(line, "the BenchBase benchmark is Templated, which the simulator lacks: %s, or your own SQL with %v", want, message.Setting("sql"))
	}
	b.failf(line, "the simulator lacks the BenchBase benchmark with the transaction type %s: %s", quote(names[0]), want)
}

var weightSeparator = lazyregexp.New(`\s*,\s*`)

// readWeights fills in the weights of the phase.
func (b *benchBase) readWeights(phase *element, types []transactionType) {
	e := b.child(phase, "weights")
	if e == nil {
		b.failf(phase.line, "<work> has no <weights>: want one for each transaction type")
		return
	}
	texts, sum := weightSeparator().Split(strings.TrimRight(e.value(), ","), len(types)+1), 0.0
	valid := len(texts) == len(types)
	for i := 0; valid && i < len(types); i++ {
		x, err := strconv.ParseFloat(texts[i], 64)
		types[i].weight, sum, valid = x, sum+x, err == nil && x >= 0 && x <= 1e9
	}
	if !valid || sum == 0 {
		b.failf(e.line, "<weights> is %s: want %d numbers separated by commas, one for each transaction type, and not all 0", quote(e.value()), len(types))
		return
	}
	b.truncateWeights(types, sum)
}

// truncateWeights follows Phase.chooseTransaction, which compares a random integer with the cumulative weights.
func (b *benchBase) truncateWeights(types []transactionType, sum float64) {
	if sum < 1 {
		b.approximatef("<weights> are used as given, although BenchBase fails if they sum to less than 1")
		return
	}
	var cumulative float64
	var texts []string
	changed := false
	for i, t := range types {
		types[i].weight = math.Floor(cumulative+t.weight) - math.Floor(cumulative)
		cumulative += t.weight
		texts, changed = append(texts, format(types[i].weight)), changed || types[i].weight != t.weight
	}
	if changed {
		b.approximatef("<weights> become %s, as in BenchBase, which draws whole numbers", strings.Join(texts, ","))
	}
}

// running returns the transactions whose weight is above 0.
func running(types []transactionType) []transactionType {
	return slices.DeleteFunc(slices.Clone(types), func(t transactionType) bool { return t.weight == 0 })
}

// keepsWorkload reports whether the file's benchmark is the workload, which the user can replace.
func (b *benchBase) keepsWorkload() bool {
	return !b.overridden("workload") || slices.Contains(b.overrides["workload"], b.benchmark.name)
}

func (b *benchBase) runsTPCC() bool { return b.keepsWorkload() && b.benchmark.name == "tpcc" }

// setWorkload sets the benchmark, its size and its mix.
func (b *benchBase) setWorkload(types []transactionType) {
	if !b.keepsWorkload() {
		b.approximatef("the file's workload settings do not apply to the workload %s", strings.Join(b.overrides["workload"], ", "))
		return
	}
	b.set("workload", b.benchmark.name)
	switch b.benchmark.name {
	case "tpcc":
		b.set("workload-param.warehouses", max(1, math.Floor(b.number(b.root, "scalefactor", bounds{0, maxWarehouses, false}, 1))))
		b.setTransactions(types)
	case "smallbank":
		b.set("keys", math.Round(1e6*b.number(b.root, "scalefactor", bounds{2e-6, 1e8, false}, 1)))
		b.set("distribution", "uniform")
		b.setTransactions(types)
		b.approximatef("SmallBank has no ACCOUNTS table, so a transaction has one read fewer for each customer than in BenchBase")
	default:
		b.setYCSB(types)
	}
}

// setTransactions selects BenchBase's implementation of the transactions, and their weights.
func (b *benchBase) setTransactions(types []transactionType) {
	pairs := make([]string, len(types))
	for i, t := range types {
		pairs[i] = b.benchmark.transactions[t.index] + "=" + format(t.weight)
	}
	b.set("workload-param.transactions", strings.Join(pairs, ","))
	b.set("workload-param.variant", "benchbase")
}

// setYCSB sets BenchBase's YCSB, which has one operation per transaction and, unlike YCSB, does not scramble keys.
// A scan covers up to 1,000 keys. Its length is uniform in BenchBase, and Zipfian in OLTP-Bench.
func (b *benchBase) setYCSB(types []transactionType) {
	b.set("keys", math.Round(1e3*b.number(b.root, "scalefactor", bounds{1e-3, 1e8, false}, 1)))
	b.set("ops", 1)
	b.set("distribution", "zipfian")
	b.set("theta", b.number(b.root, "skewFactor", fraction, 0.99))
	const fields, maxFieldBytes = 10, 100
	b.set("workload-param.value-bytes", fields*min(b.number(b.root, "fieldSize", integers(1, math.MaxInt32), maxFieldBytes), maxFieldBytes))
	if !b.keepsMix() {
		return
	}
	classes := make([]string, len(types))
	has := map[string]bool{}
	for i, t := range types {
		operation := ycsbOperations[t.index]
		classes[i], has[operation] = b.benchmark.transactions[t.index]+":"+format(t.weight)+":"+operation+"=1", true
	}
	b.set("classes", strings.Join(classes, "; "))
	if has["scan"] {
		b.set("workload-param.scan-length-max", 1000)
		if b.oltpBench() {
			b.set("workload-param.scan-lengths", "zipfian")
		}
		b.approximatef("a scan starts at the drawn key, whereas BenchBase's starts after it and so never reads the hottest row")
	}
	if has["delete"] && (has["update"] || has["rmw"]) {
		b.approximatef("an update restores a deleted row, whereas in BenchBase the hot rows stay deleted and stop causing conflicts")
	}
}

// standardWaits has TPC-C's keying time and mean think time of each transaction, in milliseconds.
var standardWaits = [][2]float64{{18000, 12000}, {3000, 12000}, {2000, 10000}, {2000, 5000}, {2000, 5000}}

// meanWait returns the mean sum of the waits before and after a transaction, or 0 if they do not apply.
func (b *benchBase) meanWait(types []transactionType) time.Duration {
	var total, weights float64
	for _, t := range types {
		total += float64(t.weight * (t.before + t.after))
		weights += t.weight
	}
	switch {
	case total == 0 || b.overridden("think") || b.overridden("rate") && !slices.Equal(b.overrides["rate"], []string{"0"}):
		return 0
	case b.benchmark.name != "tpcc":
		b.approximatef("<preExecutionWait> and <postExecutionWait> do not apply, as in BenchBase, where only TPC-C's terminals wait")
		return 0
	}
	return time.Duration(total / weights * 1e6).Round(time.Microsecond)
}

func hasStandardWaits(types []transactionType) bool {
	return !slices.ContainsFunc(types, func(t transactionType) bool { return standardWaits[t.index] != [2]float64{t.before, t.after} })
}

// thinkTime converts the waits of TPC-C's terminals. The one before a transaction is constant, and the one after it
// is exponentially distributed.
func (b *benchBase) thinkTime(types []transactionType, mean time.Duration) string {
	b.approximatef("the waits before and after transactions become one think time for all types, with their weighted mean")
	if slices.ContainsFunc(types, func(t transactionType) bool { return t.after > 0 }) {
		return "exp:" + format(mean)
	}
	return format(mean)
}
