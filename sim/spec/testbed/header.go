package testbed

import (
	"slices"
	"strings"
	"time"
)

// header gives typed access to the macros of a config.h. Reading a macro marks it as used.
type header struct {
	*conversion
	source  *preprocessor
	missing []string // macros that every complete header of the testbed defines, and this one does not
}

// sharedMacros are known in the headers of both testbeds.
const sharedMacros = `ABORT_PENALTY CC_ALG CUST_PER_DIST_NORM DIST_PER_WARE DIST_PER_WH FIRST_PART_LOCAL KEY_ORDER
	MAX_ITEMS_NORM MAX_ITEMS_PER_TXN MAX_ROW_PER_TXN MAX_TXN_PER_PART NUM_WH PART_PER_TXN PER_ROW_VALID PERC_DELIVERY
	PERC_MULTI_PART PERC_ORDERSTATUS PERC_PAYMENT PERC_STOCKLEVEL READ_PERC REQ_PER_QUERY SCAN_LEN SYNTH_TABLE_SIZE
	THREAD_CNT TPCC_FULL TPCC_SMALL TS_BATCH_NUM TS_TWR VIRTUAL_PART_CNT WARMUP WH_UPDATE WORKLOAD WRITE_PERC ZIPF_THETA`

// optionalMacros are read by every conversion of a header that has them.
const optionalMacros = `ISOLATION_LEVEL LOG_ALGORITHM SEED SERVER_GENERATE_QUERIES THINKTIME`

// knownMacros returns the macros that the header's converter declares. It converts each, or gives it a note, if the
// workload or protocol that the macro belongs to runs. One conversion therefore reads only some of them.
func (p *preprocessor) knownMacros() []string {
	if p.isDeneva() {
		return strings.Fields(sharedMacros + " " + denevaMacros + " " + forkMacros)
	}
	return strings.Fields(sharedMacros + " " + dbx1000Macros)
}

// convertHeader converts a config.h.
func convertHeader(c *conversion, source *preprocessor) {
	h := &header{conversion: c, source: source}
	if !slices.ContainsFunc([]string{"CC_ALG", "WORKLOAD", "THREAD_CNT", "NODE_CNT", "ZIPF_THETA", "NUM_WH", "SYNTH_TABLE_SIZE", "REQ_PER_QUERY"}, h.has) {
		c.failf(0, "the C header has none of the settings of DBx1000 or Deneva: want a config.h with CC_ALG and WORKLOAD")
		return
	}
	if !h.has("THREAD_CNT") && slices.ContainsFunc([]string{"NUM_SERVER_THREADS", "NUM_WORKER_THREADS"}, h.has) {
		c.failf(0, "the header is that of Sundial or one of its forks, whose cluster and protocols are not converted: want a config.h of DBx1000, Deneva, Bamboo or Polaris")
		return
	}
	h.reportCondition("CC_ALG", "protocol")
	h.reportCondition("WORKLOAD", "workload")
	h.follow("REQ_PER_QUERY", "ops", 1)
	h.follow("SYNTH_TABLE_SIZE", "keys", 1)
	h.follow("NUM_WH", "workload-param.warehouses", 1)
	if source.isDeneva() {
		c.Testbed = "Deneva"
		spread := deneva{h}.convert()
		h.reportUnread()
		forks{h, spread}.report()
	} else {
		c.Testbed = "DBx1000"
		dbx1000{h}.convert()
		h.reportUnread()
	}
}

// isDeneva recognizes Deneva, which is a fork of DBx1000, by its macros for a cluster.
func (p *preprocessor) isDeneva() bool {
	isDefined := func(name string) bool { return p.macros[name] != nil }
	return slices.ContainsFunc([]string{"NODE_CNT", "MAX_TXN_IN_FLIGHT", "TXN_WRITE_PERC", "TUP_WRITE_PERC"}, isDefined)
}

func (h *header) has(name string) bool { return h.source.macros[name] != nil }

// line returns the line of a macro, or 0.
func (h *header) line(name string) int {
	if m := h.source.macros[name]; m != nil {
		return m.line
	}
	return 0
}

// require is like has, but records a macro that is missing.
func (h *header) require(name string) bool {
	if !h.has(name) && !slices.Contains(h.missing, name) {
		h.missing = append(h.missing, name)
	}
	return h.has(name)
}

// number returns the value of a macro, or otherwise if it is not defined or not valid.
func (h *header) number(name string, valid bounds, otherwise float64) float64 {
	if !h.has(name) {
		return otherwise
	}
	v, err := h.source.evaluate(name, false)
	switch {
	case err != nil:
		h.failf(h.line(name), "%s %v", name, err)
	case !valid.contain(v.x):
		h.failf(h.line(name), "%s is %s: want %v", name, format(v.x), valid)
	default:
		return v.x
	}
	return otherwise
}

func (h *header) integer(name string, least, most float64, otherwise int64) int64 {
	return int64(h.number(name, integers(least, most), float64(otherwise)))
}

func (h *header) flag(name string, otherwise bool) bool {
	if !h.has(name) {
		return otherwise
	}
	return h.number(name, bounds{-1 << 31, 1 << 31, false}, 0) != 0
}

// requireFlag refuses a switch that does not have its usual value.
func (h *header) requireFlag(name string, usual bool, lacking string) {
	if h.flag(name, usual) != usual {
		h.refuseSwitch(h.line(name), name, !usual, lacking, usual)
	}
}

// share returns a probability. The testbeds compare it with a random number below 1, so a larger value acts as 1.
func (h *header) share(name string, otherwise float64) float64 {
	x := h.number(name, bounds{0, 100, false}, otherwise)
	if x > 1 {
		h.approximatef("%s is %s, which the testbed treats as 1, not as a percentage", name, format(x))
	}
	return min(x, 1)
}

func (h *header) nanoseconds(name string, otherwise time.Duration) time.Duration {
	return time.Duration(h.number(name, bounds{0, maxSeconds * 1e9, false}, float64(otherwise)))
}

// symbol returns the constant that a macro stands for, such as YCSB, or otherwise if it is not defined. A number
// or an expression is looked up among the known constants.
func (h *header) symbol(name, otherwise string, known ...string) string {
	if !h.has(name) {
		return otherwise
	}
	for _, constant := range known { // a constant is not a setting that could be ignored
		if m := h.source.macros[constant]; m != nil {
			m.used = true
		}
	}
	last := name
	for range maxNesting {
		m := h.source.macros[last]
		if m == nil || slices.Contains(known, last) {
			break
		}
		next := strings.Trim(m.body, "() \t")
		if m.used = true; next == "" || macroName().FindString(next) != next {
			break
		}
		last = next
	}
	if last != name {
		return last
	}
	if v, err := h.source.evaluate(name, false); err == nil {
		for _, constant := range known {
			if c, err := h.source.evaluate(constant, false); err == nil && c.x == v.x {
				return constant
			}
		}
	}
	h.failf(h.line(name), "%s is not the name of a constant: want one of %s", name, strings.Join(known, ", "))
	return otherwise
}

// choice is like symbol, but a constant that is not among the supported ones is an error.
func (h *header) choice(name, otherwise string, supported ...string) string {
	s := h.symbol(name, otherwise, supported...)
	if h.has(name) && !slices.Contains(supported, s) {
		h.failf(h.line(name), "%s is %.40s, which is not simulated: want %s", name, s, strings.Join(supported, " or "))
	}
	return s
}

// reportUnread counts the macros that had no effect, and notes what the conversion may have missed.
func (h *header) reportUnread() {
	h.unreadMacros()
	if h.missing != nil {
		h.approximatef("the simulator's defaults replace what the file does not define: %s", list(h.missing))
	}
	if h.source.includes {
		h.approximatef("included files are not read")
	}
	if line := h.source.earlyLine; line > 0 {
		h.approximatef("line %d compares constants that are defined later, so they are equal there, as they are for the compiler", line)
	}
}
