package calibrate

import (
	"iter"
	"regexp"
	"slices"
	"strings"

	"interleave/internal/base/lazyregexp"
	"interleave/internal/base/names"
	"interleave/txnproto"
)

// Parts of the patterns below, which match the words of a heading in lower case and without separators.
const (
	txnWord      = `(?:txns?|txs?|trx|trans|transactions?|reqs?|requests?|commits?|committed(?:txns?)?)`
	latencyWord  = `(?:(?:txn?|transaction|req|request)?(?:latency|latencies|lat|resp(?:onse)?(?:time)?|rt))`
	shareWord    = `(?:rate|ratio|fraction|frac|proportion|share|probability|prob)`
	countWord    = `(?:n|nr|no|num|number|(?:no|num|number)?of|count|cnt|total)`
	rankWord     = `(?:p|pct|pctl|perc|percentile|(?:pct)?ile)`
	totalWord    = `(?:total|overall|agg|aggregated?|measured|observed|achieved)`
	spreadWord   = `(?:sd|σ|std|stdd?ev|(?:std|standard)(?:deviation|err|error)|sem|variance|(?:95(?:pct)?)?ci(?:95)?(?:lo|low|lower|hi|high|upper)?)`
	secondWord   = `(?:s|secs?|seconds?)`
	thousandWord = `(?:k|kilo|thousands?|[x×]?(?:1000|10\^3|10³|1e3))`
	millionWord  = `(?:m|millions?|[x×]?(?:10\^6|10⁶|1e6))`
	rateWord     = `(?:tps|rps|(?:` + txnWord + `|1)?per` + secondWord + `|` + txnWord + secondWord + `)`
)

// synonym gives the simulator's name for the spellings that match a pattern.
type synonym struct {
	pattern func() *regexp.Regexp
	// name may refer to the pattern's groups. If there is a doubt, it lists the possible names, separated by spaces.
	name  string
	doubt string // why the user must choose or confirm the name
}

func whole(pattern string) func() *regexp.Regexp { return lazyregexp.New(`^(?:` + pattern + `)$`) }

// around matches a pattern with an optional word on either side, as in num_threads and THREAD_CNT.
func around(word, pattern string) func() *regexp.Regexp {
	return whole(word + `?(?:` + pattern + `)` + word + `?`)
}

// synonyms has the headings of testbeds, benchmark drivers and papers. The first entry that suits the unit applies.
var synonyms = []synonym{
	{whole(`(?:cc|concurrencycontrol)?(?:protocol|proto|alg|algo|algorithm|scheme|strategy|method|mode)(?:name)?|cc|cctype|concurrencycontrol|system|engine|db|dbms|database`), "protocol", ""},
	{around(countWord, `(?:client|worker|concurrent|parallel|virtual|v)?(?:clients?|threads?|thds?|workers?|terminals|connections|conns|users|sessions)|concurrency(?:level)?|vus?`), "clients", ""},
	{around(countWord, `nodes?|servers|machines`), "nodes", ""},
	{around(countWord, `shards?|partitions|part`), "shards", ""},
	{around(countWord, `replicas?|replicationfactor`), "replicas", ""},
	{around(countWord, `warehouses?|whs?`), "warehouses", ""},
	{around(countWord, `keys|records?|tuples?|(?:synth)?tablesize`), "keys", ""},
	{around(countWord, `cores?`), "clients cpus", "may count the threads that run transactions, or the processors of a node"},
	{whole(`(?:zipf|zipfian)?(?:theta|θ|skew|skewness)(?:factor)?|(?:zipf|zipfian)(?:alpha|coef|coefficient|constant|factor)?`), "theta", ""},
	{whole(`reqperquery|(?:ops|operations)per` + txnWord + `|(?:txn|tx|transaction)(?:len|length|size)`), "ops", ""},
	{whole(`read(?:perc|` + shareWord + `)`), "read", ""},
	{whole(`(?:write|update)(?:perc|` + shareWord + `)?`), "rmw update", "may mean read-modify-writes or blind writes"},
	{whole(`benchmark|bench`), "workload", ""},
	{whole(`(?:ycsb)?workload`), "mix", ""}, // if its cells are not the simulator's workloads

	{whole(totalWord + `?` + txnWord + `?(?:throughput|thruput|tput|thpt|thrpt|xput|goodput|tps)`), "throughput", ""},
	{whole(totalWord + `?(?:throughput|tput)?(?:qps|(?:ops?|operations|queries|events)(?:per)?` + secondWord + `)|(?:throughput|tput)ops`), "throughput", "may count operations, whereas throughput counts transactions"},
	{whole(`(?:throughput|tput)?(?:tpmc|nopm)`), "new-order.throughput (/min)", ""},
	{around(countWord, `commits|committed`+txnWord+`?|commit`+countWord+`|txncnt`), "committed", ""},
	{whole(countWord + `abort(?:s|ed)?|abort(?:s|ed)?` + countWord), "aborted_attempts", ""},
	{whole(`abort(?:s|ed)?`), "aborted_attempts abort_ratio", "may be a count or a share"},
	{whole(totalWord + `?` + txnWord + `?abort(?:s|ed)?` + shareWord + `?`), "abort_ratio", ""},
	{around(latencyWord, `avg|average|mean|`+latencyWord), "mean", ""},
	{around(latencyWord, `median|med`), "p50", ""},
	{around(latencyWord, `max|maximum`), "max", ""},
	{around(latencyWord, `tail`), "p99 p95 p99.9", "does not say which percentile it is"},
	{around(latencyWord, rankWord+`?99\.?(9+|5)(?:th)?`+rankWord+`?`), "p99.$1", ""},
	{around(latencyWord, rankWord+`?([1-9][05]|9\d)(?:\.0)?(?:th)?`+rankWord+`?`), "p$1", ""},
}

var unitSynonyms = []struct {
	pattern func() *regexp.Regexp
	unit    string
}{
	{whole(`(?:in)?(?:n|nano)` + secondWord), "ns"},
	{whole(`(?:in)?(?:u|µ|μ|micro)` + secondWord), "us"},
	{whole(`(?:in)?(?:m|milli)` + secondWord), "ms"},
	{whole(`(?:in)?` + secondWord), "s"},
	{whole(`(?:in)?(?:pct|percent|percentage)`), "%"},
	{whole(`(?:in)?` + rateWord), "/s"},
	{whole(`(?:in)?` + thousandWord + rateWord), "k/s"},
	{whole(`(?:in)?` + millionWord + rateWord), "M/s"},
	{whole(`tpm|` + txnWord + `?permin(?:ute)?`), "/min"},
}

var (
	// repetition matches the heading of a column that numbers the repetitions of a measurement.
	repetition = whole(`(?:run|trial|rep|repeat|repetition|iter|iteration|round)(?:id|idx|index|no|num|number)?`)
	// spread matches the words that make a heading that of a spread, as in throughput_std.
	spread = whole(`±|±?` + spreadWord)
	// spreadInHeading matches the part of "TPS (mean ± SD)" that announces a spread in each cell.
	spreadInHeading = lazyregexp.New(`(?i)(±|\+/?-) ?(95 ?% ?)?(` + spreadWord + `|se)(\b|$|\))`)
	// average matches a word that says only how repetitions were combined, as in avg_tps and p99_ms_median.
	average = whole(`avg|average|mean|median`)
	// txnRate matches a unit that is a heading by itself. In "txns", the s is a plural and not a second.
	txnRate = lazyregexp.New(`tps|rps|tpm|` + txnWord + `(?:per|sec)`)

	wordBoundary = lazyregexp.New(`([\p{Ll}\d])(\p{Lu})|(\d)(\p{Ll})|(\pL)\.`)
	punctuation  = strings.NewReplacer("%", " pct ", "/", " per ", "#", " ", "_", " ", "-", " ", ",", " ", ":", " ", "(", " ", ")", " ", "[", " ", "]", " ")
)

// words are the parts of a heading: avgLatency(ms) has avg, Latency and ms.
type words []string

// maxWords bounds the search for a protocol and a unit among the words of a heading.
const maxWords = 12

// wordsOf returns nil for a text that is too long to be a synonym.
func wordsOf(heading string) words {
	if len(heading) > maxHeadingBytes {
		return nil
	}
	w := strings.Fields(punctuation.Replace(wordBoundary().ReplaceAllString(heading, "$1$3$5 $2$4")))
	if len(w) > maxWords {
		return nil
	}
	return w
}

// key returns the text that patterns are matched against.
func (w words) key() string { return strings.ToLower(strings.Join(w, "")) }

// cuts yields each run of adjacent words together with the other words, the longest runs first.
func (w words) cuts() iter.Seq2[words, words] {
	return func(yield func(run, rest words) bool) {
		for n := len(w); n > 0; n-- {
			for at := len(w) - n; at >= 0; at-- {
				if !yield(w[at:at+n], slices.Concat(w[:at], w[at+n:])) {
					return
				}
			}
		}
	}
}

// unit returns the unit that the words spell, or "".
func (w words) unit() string {
	key := w.key()
	for _, u := range unitSynonyms {
		if u.pattern().MatchString(key) {
			return u.unit
		}
	}
	return ""
}

// translate returns the meaning of a heading in the words of another tool. Every word must be part of the name, the
// unit or a protocol, so that throughput_stddev does not pass for the throughput.
func (v *vocabulary) translate(heading string) (c column, known bool) {
	w := wordsOf(heading)
	if repetition().MatchString(w.key()) {
		return column{role: ignoredColumn}, true
	}
	if v.isSpread(w) {
		return column{role: ignoredColumn, spread: true}, true
	}
	if w != nil {
		w = wordsOf(spreadInHeading().ReplaceAllString(heading, ""))
	}
	if c, known = v.quantity(w); known && v.protocol(w) == "" { // TIMESTAMP is also a parameter
		return c, true
	}
	for run, rest := range w.cuts() {
		protocol := v.protocol(run)
		if protocol == "" {
			continue
		}
		c, known = v.quantity(rest)
		if len(rest) == 0 {
			c, known = v.column("throughput")
			c.assumed = true
		}
		if known && c.role == metricColumn {
			c.protocol = protocol
			return c, true
		}
	}
	return column{}, false
}

// isSpread reports whether the words name the spread of a metric, or of the column before them.
func (v *vocabulary) isSpread(w words) bool {
	for run, rest := range w.cuts() {
		if !spread().MatchString(run.key()) {
			continue
		}
		if len(rest) == 0 || v.protocol(rest) != "" && !strings.Contains(run.key(), "±") {
			return true
		}
		// The cells under "TPS ± SD" have the metric itself.
		c, known := v.quantity(rest)
		return !strings.Contains(run.key(), "±") && (known && c.role == metricColumn || rest.unit() != "")
	}
	return false
}

// protocol returns the protocol or the named row that the words spell, or "".
func (v *vocabulary) protocol(w words) string {
	if name := v.rows.spelled(w, v.protocols[w.key()]); name != "" {
		return name
	}
	if w.key() == "mvcc" && w[0] != "MVCC" { // in lower case it is the general term, as in names.Protocol
		return ""
	}
	return v.protocols[w.key()]
}

// protocolSpellings returns the protocols by the keys of their usual names.
func protocolSpellings() map[string]string {
	spellings := map[string]string{"crdb": "cockroach", "fdb": "foundationdb"}
	for _, titles := range []map[string]string{names.ProtocolTitles, names.ProtocolAbbreviations} {
		for name, title := range titles { // order: the titles are distinct
			spellings[wordsOf(title).key()] = name
		}
	}
	for _, p := range names.TextbookProtocols {
		for _, alias := range p.Aliases {
			spellings[wordsOf(alias).key()] = p.Name
		}
	}
	for _, a := range names.TestbedProtocols {
		spellings[wordsOf(a.Alias).key()] = a.Name
	}
	for _, p := range txnproto.AllProtocols() {
		spellings[wordsOf(p.Name).key()] = p.Name
	}
	return spellings
}

// quantity returns the setting or metric that the words name, with its unit.
func (v *vocabulary) quantity(w words) (c column, known bool) {
	if c, known = v.inUnit(w, ""); known {
		return c, true
	}
	for run, rest := range w.cuts() {
		unit := run.unit()
		if unit == "" {
			continue
		}
		if len(rest) == 0 && (txnRate().MatchString(run.key()) || len(run) > 1 && run[len(run)-1] == "s") {
			rest = words{"throughput"}
		}
		if c, known = v.inUnit(rest, unit); known {
			return c, true
		}
	}
	if i := slices.IndexFunc(w, func(word string) bool { return average().MatchString(strings.ToLower(word)) }); i >= 0 {
		c, known = v.quantity(slices.Concat(w[:i], w[i+1:]))
	}
	return c, known && c.role == metricColumn
}

// inUnit looks up a name whose unit has been removed. The unit must suit it.
func (v *vocabulary) inUnit(name words, unit string) (c column, known bool) {
	key := name.key()
	if strings.Trim(strings.TrimSuffix(key, "pct"), "0123456789.") == "" { // 50ms and 50% are values, not percentiles
		return column{}, false
	}
	if strings.Contains(unit, "/") && abortsWord().MatchString(key) {
		return column{role: metricColumn, metric: abortsPerSecond, unit: unit}, true
	}
	for _, s := range synonyms {
		if !s.pattern().MatchString(key) {
			continue
		}
		choices := []string{s.pattern().ReplaceAllString(key, s.name)}
		if s.doubt != "" {
			choices = strings.Fields(s.name)
		}
		if c, known = v.column(withUnit(choices[0], unit)); known && c.checkUnit() == nil {
			c.doubt, c.choices = s.doubt, choices
			return c, true
		}
	}
	c, known = v.column(withUnit(strings.Join(name, "_"), unit))
	// The parameter transactions is a mix, so Transactions/s is not that parameter.
	isSetting := c.role == settingColumn && !strings.Contains(unit, "/") && (unit == "" || !isParam(c.setting))
	return c, known && c.checkUnit() == nil && (isSetting || c.role == metricColumn)
}

func withUnit(name, unit string) string {
	if unit == "" {
		return name
	}
	return name + " (" + unit + ")"
}
