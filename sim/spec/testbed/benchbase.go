package testbed

import (
	"cmp"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"interleave/internal/base/lazyregexp"
	"interleave/internal/base/message"
	"interleave/internal/base/names"
)

// benchBase converts a configuration of BenchBase (cmu-db/benchbase) or of its predecessor, OLTP-Bench.
type benchBase struct {
	*conversion
	root      *element
	benchmark *benchmark
	// distributed reports whether a protocol is that of a distributed system, which gets the default cluster.
	distributed bool
}

// oltpBench reports whether the file is for OLTP-Bench, which has another name for <type>.
func (b *benchBase) oltpBench() bool { return b.child(b.root, "dbtype") != nil }

// editable returns the values directly below an element and in its phases. A disabled phase stays disabled.
func editable(parent *element) (values []*element) {
	for _, e := range parent.children {
		if e.name == "works" || e.name == "work" {
			values = append(values, editable(e)...)
		} else if len(e.children) == 0 && !isDisabledRate(e) && !slices.Contains(connectionElements, e.name) {
			values = append(values, e)
		}
	}
	return values
}

// isDisabledRate reports whether an element is a <rate> that disables its phase. It does not mark the element as used.
func isDisabledRate(e *element) bool {
	return e != nil && e.name == "rate" && strings.EqualFold(strings.TrimSpace(string(e.text)), "disabled")
}

func convertBenchBase(c *conversion, text string, edits []Setting) {
	c.Testbed = "BenchBase"
	document, line, err := parseXML(text)
	if err != nil {
		c.failf(line, "%v", err)
		return
	}
	if len(document.children) != 1 || document.children[0].name != "parameters" && document.children[0].all("transactiontypes") == nil {
		c.failf(0, "the XML is not a BenchBase configuration: want one element <parameters> that contains <works> and <transactiontypes>")
		return
	}
	b := &benchBase{conversion: c, root: document.children[0]}
	for _, e := range editable(b.root) {
		for _, edit := range edits {
			if edit.Key == e.name {
				e.text, e.line = []byte(edit.Value), 0 // An error is not that of the file's line.
			}
		}
	}
	types := b.transactionTypes()
	if c.err != nil {
		return
	}
	phase := b.phase()
	if c.err != nil {
		return
	}
	b.readWeights(phase, types)
	if c.err != nil {
		return
	}
	database := b.setServer()
	if works := b.readWorks(types); works != nil {
		b.setPhases(works)
	} else {
		b.setWorkload(running(types))
		b.setSinglePhase(phase, running(types))
	}
	b.requireFalse(b.root, "newConnectionPerTxn", "connections cost nothing")
	b.setRetry(database)
	b.reportUnknown(b.unreadElements(b.root))
}

// child returns the child of that name which applies to the benchmark, or nil. An element with the attribute
// bench takes precedence over one without it.
func (b *benchBase) child(parent *element, name string) *element {
	for _, bench := range []string{b.benchmark.name, ""} {
		found := slices.DeleteFunc(parent.all(name), func(e *element) bool { return e.attrs["bench"] != bench })
		if len(found) > 1 {
			b.failf(found[1].line, "<%s> is given twice: want it once", name)
		}
		if len(found) > 0 {
			for _, e := range parent.all(name) {
				e.superseded = e != found[0]
			}
			return found[0]
		}
	}
	b.refuseMisspelt(parent, name)
	return nil
}

// refuseMisspelt refuses a child whose name is nearly the given one. parent may be nil.
func (b *benchBase) refuseMisspelt(parent *element, name string) {
	if parent == nil {
		return
	}
	for _, e := range parent.children {
		if names.Misspells(e.name, name) {
			b.failf(e.line, "<%s> is unknown: want <%s>", e.spelling, name)
		}
	}
}

// requireFalse refuses a switch that is on, or whose value is not a boolean.
func (b *benchBase) requireFalse(parent *element, name, lacking string) {
	if e := b.child(parent, name); e != nil && !slices.Contains([]string{"false", "no", "off"}, strings.ToLower(e.value())) {
		b.refuseSwitch(e.line, "<"+name+">", quote(e.value()), lacking, false)
	}
}

var plainValue = lazyregexp.New(`^[\w.,+%$&;{} -]{0,60}$`)

// quote formats a value for an error. A value that looks like anything but a name or a number is left out.
func quote(value string) string {
	if !plainValue().MatchString(value) {
		return "not valid"
	}
	return strconv.Quote(value)
}

// number returns the value of a child, or otherwise if it is absent or not valid.
func (b *benchBase) number(parent *element, name string, valid bounds, otherwise float64) float64 {
	e := b.child(parent, name)
	if e == nil {
		return otherwise
	}
	x, err := strconv.ParseFloat(e.value(), 64)
	if err != nil || !valid.contain(x) || valid.integer && strings.Contains(e.value(), ".") { // 1.000 may mean 1000
		b.failf(e.line, "<%s> is %s: want %v", name, quote(e.value()), valid)
		return otherwise
	}
	return x
}

// phase returns the first <work> in which the benchmark runs.
func (b *benchBase) phase() *element {
	works := b.child(b.root, "works")
	b.refuseMisspelt(works, "work")
	phases := works.all("work")
	first := slices.IndexFunc(phases, func(work *element) bool { return !strings.EqualFold(b.child(work, "rate").value(), "disabled") })
	if first < 0 {
		b.failf(0, "no phase runs: want a <work> in <works> whose <rate> is not disabled")
		return nil
	}
	if len(phases) > 1 && len(b.enabledWorks()) == 1 {
		b.approximatef("only phase %d of the %d in <works> is simulated", first+1, len(phases))
	}
	b.refuseSerial(phases[first])
	phases[first].used = true
	return phases[first]
}

func (b *benchBase) refuseSerial(phase *element) {
	b.requireFalse(phase, "serial", "running each transaction once is not simulated")
}

// warmup returns that of the first <work>, even if it is disabled. BenchBase starts the second only after the warm-up.
func (b *benchBase) warmup() time.Duration {
	works := b.child(b.root, "works").all("work")
	for _, later := range works[1:] {
		for _, e := range later.all("warmup") {
			e.superseded = true
		}
	}
	return b.seconds(works[0], "warmup", 0)
}

// databases maps the values of <type> to protocols.
var databases = map[string]string{
	"POSTGRES": "postgres", "POSTGRESQL": "postgres", "MYSQL": "innodb", "MARIADB": "innodb", "SQLITE": "sqlite",
	"COCKROACHDB": "cockroach", "SPANNER": "spanner", "TIDB": "tidb",
}

var isolationLevels = []string{"SERIALIZABLE", "REPEATABLE_READ", "READ_COMMITTED", "READ_UNCOMMITTED"}

// setServer sets the protocol, its isolation level and the cluster. It returns the protocol of the file's database,
// or "" if the user has chosen others.
func (b *benchBase) setServer() string {
	e := b.child(b.root, "type")
	if e == nil {
		e = b.child(b.root, "dbtype")
	}
	database := strings.ToUpper(e.value())
	protocol, known := databases[database]
	switch {
	case b.overridden("protocol"):
	case e == nil:
		protocol = "postgres"
		b.approximatef("the file has no <type>, so the protocol is postgres")
	case !known:
		b.failf(e.line, "<type> is %s: want a database that is simulated (POSTGRES, MYSQL, MARIADB, SQLITE, COCKROACHDB, SPANNER or TIDB), or %v",
			quote(database), message.Setting("protocol"))
	}
	level := "SERIALIZABLE"
	if e := b.child(b.root, "isolation"); e != nil {
		if level = strings.TrimPrefix(strings.ToUpper(e.value()), "TRANSACTION_"); !slices.Contains(isolationLevels, level) {
			b.failf(e.line, "<isolation> is %s: want TRANSACTION_%s", quote(e.value()), strings.Join(isolationLevels, ", TRANSACTION_"))
		}
	}
	var ownLevel []string
	for _, p := range b.selectProtocol(protocol) {
		switch p {
		case "postgres": // PostgreSQL treats read uncommitted as read committed
			b.setParam(p, "default_transaction_isolation", strings.NewReplacer("_", " ", "uncommitted", "committed").Replace(strings.ToLower(level)))
			continue
		case "innodb":
			b.setParam(p, "transaction_isolation", strings.ReplaceAll(strings.ToLower(level), "_", "-"))
			if database == "MYSQL" {
				b.setParam(p, "server", "mysql")
			}
			continue
		case "cockroach", "spanner", "tidb", "percolator", "foundationdb", "etcd", "slog", "detock":
			b.distributed = true
		}
		if level != "SERIALIZABLE" || p == "tidb" || b.overridden("protocol") {
			ownLevel = append(ownLevel, p)
		}
	}
	if ownLevel != nil {
		b.approximatef("<isolation> TRANSACTION_%s does not apply to protocols with a fixed level: %s", level, list(ownLevel))
	}
	if !b.distributed {
		b.setOneServer(1)
	}
	b.approximatef("the file does not describe the servers, so the simulator's default hardware applies; transactions run as row operations, not as SQL")
	for _, script := range []string{"sessionsetupfile", "ddlpath", "afterload"} {
		if b.root.all(script) != nil {
			b.approximatef("the SQL file in <%s> is not read", script)
		}
	}
	if protocols := b.overrides["protocol"]; protocols != nil && !slices.Equal(protocols, []string{protocol}) {
		return ""
	}
	return protocol
}

// setRetry follows Worker.doWork. A retry starts at once and calls the benchmark's worker again, which draws new
// arguments. Only errors with SQLSTATE 40001 are retried.
func (b *benchBase) setRetry(database string) {
	b.set("retry", "immediate")
	b.set("fresh-keys", true)
	attempts := 3.0
	if b.oltpBench() {
		attempts = 0 // no limit
	}
	attempts = b.number(b.root, "retries", integers(1, math.MaxInt32), attempts)
	switch {
	case b.overridden("max-attempts"):
	case database == "sqlite":
		attempts = 1
		b.approximatef("aborted requests are not retried, as in BenchBase, because SQLite's errors have no SQLSTATE")
	case database == "postgres" && b.benchmark.name != "ycsb" && attempts != 1: // a transaction on one row cannot deadlock
		b.approximatef("deadlock victims are retried, whereas BenchBase retries only PostgreSQL's serialization failures")
	}
	b.set("max-attempts", attempts)
	b.approximatef("throughput counts commits, like BenchBase's goodput; its throughput also counts failed and rolled-back requests")
}

// outOfReach reports whether a rate is far above what the terminals can reach. BenchBase's samples use 10,000 as a
// mere upper limit, and as an arrival rate it would only measure an ever longer queue.
func (b *benchBase) outOfReach(rate, capacity float64) bool {
	if b.overridden("workload", "workload-param.transactions", "network", "fsync", "logic", "pipeline") ||
		b.overridden("cpu-op", "cpu-commit", "cpu-message", "cpu-apply") || !b.keepsMix() {
		return false
	}
	const margin = 1.5
	return rate > margin*capacity
}

// capacity estimates the requests per second of terminals that never wait.
func (b *benchBase) capacity(terminals float64, types []transactionType) float64 {
	capacity := terminals * mixRate(types, b.benchmark.terminalRates)
	if b.benchmark.serverRates != nil && !b.distributed && !b.replicated() && !b.overridden("cpus", "machines") {
		capacity = min(capacity, mixRate(types, b.benchmark.serverRates))
	}
	return capacity
}

// load is how the terminals of a phase issue their requests.
type load struct {
	terminals float64
	rate      float64       // of an open loop, or 0
	regular   bool          // BenchBase spaces the arrivals of that loop evenly
	wait      time.Duration // the mean pause of a terminal in a closed loop
	expected  float64       // a rough estimate of the requests per second
}

// readLoad returns the load of a phase, in which the user's settings take precedence.
func (b *benchBase) readLoad(phase *element, types []transactionType) (l load) {
	terminals := b.number(b.root, "terminals", integers(1, maxClients), 0)
	if terminals == 0 && !b.overridden("clients") {
		b.failf(0, "<terminals> is missing: want the number of clients")
	}
	l.terminals = b.number(phase, "active_terminals", integers(1, max(terminals, 1)), terminals)
	if b.overridden("clients") {
		l.terminals = b.givenNumber("clients")
	} else if b.runsTPCC() && l.terminals < terminals {
		b.approximatef("the %s active terminals divide all warehouses and districts, whereas BenchBase reserves a part for the idle ones", format(l.terminals))
	}
	l.expected = b.capacity(l.terminals, types)
	if b.keepsWorkload() {
		l.wait = b.meanWait(types)
	}
	if l.wait > 0 {
		l.expected = min(l.expected, l.terminals/l.wait.Seconds())
	}
	arrival := cmp.Or(phase.attrs["arrival"], "regular")
	if arrival != "regular" && arrival != "poisson" {
		b.failf(phase.line, "the attribute arrival is %s: want regular or poisson", quote(arrival))
	}
	e := b.child(phase, "rate")
	if e == nil || strings.EqualFold(e.value(), "unlimited") || b.overridden("rate", "think", "per-client") {
		return l
	}
	rate, err := strconv.ParseFloat(e.value(), 64)
	switch {
	case err != nil || !(rate >= 0.001 && rate <= 1e9):
		b.failf(e.line, "<rate> is %s: want unlimited, or a number from 0.001 to 1000000000", quote(e.value()))
	case l.wait > 0 && rate >= l.expected:
		b.approximatef("<rate> does not apply: the terminals' waits set the pace")
	case b.outOfReach(rate, l.expected):
		b.approximatef("<rate> is far above the estimated capacity, so the terminals run in a closed loop; %v makes it an arrival rate",
			message.SettingValue("rate", format(rate)))
	default:
		if l.wait > 0 {
			b.approximatef("the terminals' waits do not apply: <rate> is lower, and sets the pace")
		}
		l = load{terminals: l.terminals, rate: rate, regular: arrival == "regular", expected: rate}
	}
	return l
}

// setLoad sets the clients, their rate or waits, and the seed.
func (b *benchBase) setLoad(l load, types []transactionType) {
	b.setClients(int64(l.terminals))
	if l.rate > 0 {
		b.set("rate", l.rate)
		if l.regular {
			b.approximatef("<rate> becomes Poisson arrivals, which conflict and queue more often than BenchBase's evenly spaced ones")
		}
		b.approximatef("latency includes the wait for a free terminal, which BenchBase omits; if <rate> is only an upper limit, %v", message.Use("rate", "0"))
		if b.runsTPCC() {
			b.approximatef("each arrival uses the districts of the next terminal in turn, whereas BenchBase chooses an idle terminal")
		}
	}
	if l.wait > 0 && hasStandardWaits(types) {
		b.set("workload-param.terminals", "standard")
	} else if l.wait > 0 {
		b.set("think", b.thinkTime(types, l.wait))
	}
	if seed := b.number(b.root, "randomSeed", integers(-1<<31, 1<<31), -1); seed >= 0 {
		b.set("seed", seed)
	}
}

// setSinglePhase sets the load and the length of a run that has one phase.
func (b *benchBase) setSinglePhase(phase *element, types []transactionType) {
	l := b.readLoad(phase, types)
	b.setLoad(l, types)
	if !b.overridden(lengthKeys...) {
		b.requireTime(phase)
	}
	b.setDuration(b.warmup(), b.seconds(phase, "time", 1), l.expected)
}

func (b *benchBase) requireTime(phase *element) {
	if b.child(phase, "time") == nil {
		b.failf(phase.line, "<work> has no <time>: want its duration in seconds")
	}
}

// seconds returns the value of a child that is a duration, or 0 if it is absent.
func (b *benchBase) seconds(phase *element, name string, least float64) time.Duration {
	return time.Duration(b.number(phase, name, integers(least, maxSeconds), 0)) * time.Second
}
