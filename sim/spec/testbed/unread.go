package testbed

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"

	"interleave/internal/base/lazyregexp"
	"interleave/internal/base/message"
	"interleave/internal/base/names"
)

// This file decides which of the settings that a conversion has not read could change the result. Forks add settings
// freely, so every name counts unless its converter declares it, or it is listed here. The lists follow the
// configurations and sources of DBx1000, Polaris, Deneva and BenchBase.

// constantMacros are the values of other macros, apart from the algorithms that are converted.
const constantMacros = `AA AP BILLION BOT HDCC HEKATON HOT HSTORE IC3 IDX_BTREE IDX_HASH IPC LH_SPINLOCK LOAD_MAX
	LOAD_RATE LOG_NO MID MILLION NOCC_MODE NORMAL_MODE PRIORITY_FCFS SERIALIZABLE SPECIFIED TCP TEST TOP TPCC TS_CAS
	TS_CLOCK TS_MUTEX VLL YCSB ZIPF`

// harmlessMacro matches the macros whose value does not affect the result.
var harmlessMacro = lazyregexp.New(`^(` +
	// Output and tests.
	`(PRT|STAT|DUMP|VERB)_\w+|\w+_VERB|PROG_TIMER|TEST_ALL|CREATE_TXN_FILE|` +
	// Facts about the machine, whose costs every conversion notes, and the setup of a run.
	`(PAGE|CL)_SIZE|CPU_FREQ|CORE_CNT|INIT_PARALLELISM|MAX_TPORT_NAME|TPORT_PORT|SHMEM_ENV|ENVIRONMENT_EC2|` +
	// Limits, and the sizes of structures that one of assumedMacros enables.
	`(MEM|THREAD_ARENA|HEADER|MSG|MAX_FIELD)_SIZE|BUCKET_CNT|BTREE_ORDER|(FIRST|LAST)NAME_\w+|(ARIA|SILO_PRIO)_(NUM|MAX)_\w+|` +
	// Parts that are refused or noted if the file selects them.
	`(IC3|HSTORE|MAX_PPS|PERC_PPS)_\w+|TXN_QUEUE_SIZE_LIMIT|(MAX_ITEMS|CUST_PER_DIST)_SMALL|(SECOND|FIXED)_HS|LOG_BATCH_TIME|` +
	// The testbeds make no use of these.
	`SCAN_PERC|PERC_NEWORDER|MPIR|GEN_BY_MPR|QUERY_INTVL|CENTRAL_MANAGER|CLIENT_RUNTIME|FIN_BY_TIME|MSG_TIMEOUT|PRIORITY_WORK_QUEUE|` +
	`MAX_(QUEUE_LEN|LOCK_CNT|WRITE_SET)|(TSTAB|TSREQ|MVHIS)_\w+|SPIN|BB_PRECOMMIT)$`)

// assumedMacros has the published values of the switches that are not converted. Any other value is reported.
// A | separates the values of different testbeds, and spaces are left out.
var assumedMacros = map[string]string{
	"ARIA_NEW_TXN_ID_REEXEC": "FALSE", "ATOMIC_TIMESTAMP": "FALSE", "BATCH_TIMER": "0", "BB_ALWAYS_RETIRE_READ": "TRUE",
	"BB_AUTORETIRE": "FALSE", "CENTRAL_MAN": "FALSE", "FLIP_RATIO": "0", "INSERT_ENABLED": "FALSE", "LOG_COMMAND": "FALSE",
	"LOG_REDO": "FALSE", "MODE": "NORMAL_MODE", "MSG_TIME_LIMIT": "0", "NETWORK_TEST": "FALSE", "PRE_ABORT": "TRUE",
	"PRIORITY": "PRIORITY_ACTIVE", "REPL_TYPE": "AP", "ROLL_BACK": "TRUE", "SILO_PRIO_NO_RESERVE_LOWEST_PRIO": "TRUE",
	"TPCC_ACCESS_ALL": "FALSE", "TS_BATCH_ALLOC": "FALSE", "VALIDATION_LOCK": "NO-WAIT", "WR_VALIDATION_SEPARATE": "TRUE",
	// Data structures and memory.
	"ARIA_NOCOPY_READ": "TRUE", "ARIA_NUM_BITS_PRIO": "4", "ARIA_USE_PTHREAD_BARRIER": "FALSE", "ATOMIC_WORD": "TRUE",
	"CENTRAL_INDEX": "FALSE", "DL_LOOP_TRIAL": "100", "ENABLE_LATCH": "FALSE", "FIELD_PER_TUPLE": "10", "HIS_RECYCLE_LEN": "10",
	"INDEX_STRUCT": "IDX_HASH", "LATCH": "LH_SPINLOCK|LH_MCSLOCK", "MAX_PRE_REQ": "1024|MAX_TXN_IN_FLIGHT*NODE_CNT",
	"MAX_READ_REQ": "1024|MAX_TXN_IN_FLIGHT*NODE_CNT", "MAX_TUPLE_SIZE": "1024", "MEM_ALLIGN": "8", "MEM_PAD": "TRUE",
	"MIN_TS_INTVL": "5000000|10*1000000UL", "NO_FREE": "FALSE", "PART_ALLOC": "FALSE", "PART_CNT": "1",
	"SILO_PRIO_NUM_BITS_PRIO": "4", "THREAD_ALLOC": "FALSE", "TS_ALLOC": "TS_CAS|TS_CLOCK", "WRITE_COPY_FORM": "DATA",
	// Threads, messages and instrumentation.
	"CLIENT_REM_THREAD_CNT": "2", "CLIENT_SEND_THREAD_CNT": "2", "CLIENT_THREAD_CNT": "4", "HW_MIGRATE": "FALSE",
	"MSG_SIZE_MAX": "4096", "REM_THREAD_CNT": "THREAD_CNT", "SEND_THREAD_CNT": "THREAD_CNT", "SEQ_THREAD_CNT": "4",
	"SET_AFFINITY": "TRUE", "STATS_ENABLE": "TRUE", "TIME_ENABLE": "TRUE", "TPORT_TYPE": "TCP",
}

// workloadWords matches the names of macros that are likely to describe a workload or the hardware.
var workloadWords = lazyregexp.New(`(^|_)(PERC|PERCENT|PERCENTAGE|RATIO|THETA|SKEW|ZIPF|HOT|HOTSPOT|NODES|THREADS)(_|$)`)

// includeGuard matches a name such as _CONFIG_H_.
var includeGuard = lazyregexp.New(`_H(PP)?(_+|_INCLUDED)?$`)

// unreadMacros counts the macros that had no effect, and names those that are not understood.
func (h *header) unreadMacros() {
	known := h.source.knownMacros()
	constants := h.source.constants()
	var likely, unknown []string
	for _, name := range slices.Sorted(maps.Keys(h.source.macros)) {
		m := h.source.macros[name]
		if m.used || m.body == "" && includeGuard().MatchString(name) {
			continue
		}
		h.Ignored, h.IgnoredNames = h.Ignored+1, append(h.IgnoredNames, name)
		assumed, isAssumed := assumedMacros[name]
		if strings.HasPrefix(name, "DEBUG_") || strings.HasPrefix(name, "PF_") { // Tracing and profiling take time.
			assumed, isAssumed = "FALSE|0", true
		}
		body := strings.Trim(strings.Join(strings.Fields(m.body), ""), `"()`)
		switch {
		case m.function, constants[name], slices.Contains(known, name):
		case isAssumed && slices.Contains(strings.Split(assumed, "|"), body), !isAssumed && harmlessMacro().MatchString(name):
		case isAssumed, workloadWords().MatchString(name):
			likely = append(likely, name)
		default:
			unknown = append(unknown, name)
		}
	}
	h.refuseMisspelt(slices.Concat(likely, unknown))
	h.reportUnknown(slices.Concat(likely, h.source.variables, unknown))
}

// refuseMisspelt refuses an unknown macro that is nearly one which the header lacks. If the header has both, the
// unknown one is a fork's own.
func (h *header) refuseMisspelt(unknown []string) {
	absent := slices.DeleteFunc(append(h.source.knownMacros(), strings.Fields(optionalMacros)...), h.has)
	for _, name := range unknown {
		if i := slices.IndexFunc(absent, func(known string) bool { return names.Misspells(name, known) }); i >= 0 {
			h.failf(h.line(name), "%s is unknown: want %s, or both if it is a fork's own macro", name, absent[i])
		}
	}
}

// constants returns the macros that are values and not settings. A fork adds one by continuing the numbers of a known
// enumeration on the next line.
func (p *preprocessor) constants() map[string]bool {
	constants := map[string]bool{}
	for _, name := range append(strings.Fields(constantMacros), slices.Sorted(maps.Keys(allAlgorithms()))...) {
		constants[name] = true
	}
	byLine := slices.SortedFunc(maps.Keys(p.macros), func(a, b string) int {
		return cmp.Or(p.macros[a].line-p.macros[b].line, strings.Compare(a, b))
	})
	for i := 1; i < len(byLine); i++ {
		previous, m := p.macros[byLine[i-1]], p.macros[byLine[i]]
		if !constants[byLine[i-1]] || m.line != previous.line+1 {
			continue
		}
		if n, err := strconv.Atoi(previous.body); err == nil && m.body == strconv.Itoa(n+1) {
			constants[byLine[i]] = true
		}
	}
	return constants
}

// connectionElements describe how to reach the database. Their content may look like elements.
var connectionElements = []string{"driver", "url", "dburl", "dbname", "username", "password"}

var (
	// urlOption matches an option of a JDBC URL.
	urlOption = lazyregexp.New(`[?&;][\w.-]+=[^?&;\s]*`)
	// harmlessOption matches one that only concerns logging in, or has the value of BenchBase's samples.
	harmlessOption = lazyregexp.New(`(?i)^.((user|password|database(name)?|applicationname|allowpublickeyretrieval|servertimezone)=.*|` +
		`sslmode=disabled?|(usessl|encrypt)=false|rewritebatched\w+=true)$`)
)

// harmlessElements are the children of <parameters> that concern only loading and reporting, or have a note of their own.
var harmlessElements = []string{
	"batchsize", "loaderthreads", "datadir", "reconnectonconnectionfailure", "uploadcode", "uploadurl", "recordabortmessages",
	"sessionsetupfile", "ddlpath", "afterload", "scalefactor",
}

// unreadElements counts the values below an element that were not read, and returns those that are not understood.
func (b *benchBase) unreadElements(parent *element) (unknown []string) {
	for _, e := range parent.children {
		var below []string
		switch {
		case slices.Contains(connectionElements, e.name):
			b.Ignored++
			options := slices.DeleteFunc(urlOption().FindAllString(string(e.text), -1), harmlessOption().MatchString)
			if strings.HasSuffix(e.name, "url") && len(options) > 0 { // Even their names may be parts of a password.
				unknown = append(unknown, "the options in <"+e.spelling+">")
			}
			continue
		case len(e.children) > 0:
			below = b.unreadElements(e)
		case !e.used:
			b.Ignored, b.IgnoredNames = b.Ignored+1, append(b.IgnoredNames, "<"+e.name+">")
			below = []string{"<" + e.spelling + ">"}
		}
		isPhase := e.name == "work" && parent.name == "works"
		otherPhase := isPhase && !e.used
		bench := e.attrs["bench"]
		if bench != "tpch" && names.Misspells(bench, b.benchmark.name) {
			b.failf(e.line, "the attribute bench is %s: want %s", quote(bench), b.benchmark.name)
		}
		otherBenchmark := bench != "" && bench != b.benchmark.name
		if otherPhase || otherBenchmark || e.superseded || parent == b.root && slices.Contains(harmlessElements, e.name) {
			continue
		}
		unknown = append(unknown, below...)
		for _, attribute := range slices.Sorted(maps.Keys(e.attrs)) {
			if isPhase && names.Misspells(attribute, "arrival") {
				b.failf(e.line, "the attribute %s is unknown: want arrival", attribute)
			}
			if attribute != "bench" && (attribute != "arrival" || !isPhase) {
				unknown = append(unknown, "<"+e.spelling+" "+attribute+">")
			}
		}
	}
	return unknown
}

// reportUnknown names the settings that are not understood, before all other approximations.
func (c *conversion) reportUnknown(unknown []string) {
	const most, longest = 60, 60 // about half a screen
	var shown []string
	seen := map[string]bool{}
	for _, name := range unknown {
		if !seen[name] {
			seen[name] = true
			shown = append(shown, strings.ToValidUTF8(name[:min(len(name), longest)], ""))
		}
	}
	if shown != nil {
		note := message.Sprintf("these settings are not simulated, although they may change the result: %s", listUpTo(most, shown))
		c.Approximations = slices.Insert(c.Approximations, 0, note)
	}
}
