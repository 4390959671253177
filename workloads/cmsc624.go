package workloads

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"interleave/internal/base/input"
	"interleave/internal/base/param"
	"interleave/txnproto"
)

// The benchmark of assignment 2 of the University of Maryland's CMSC 624 (fall 2021), in terms of
// ycsb. There a transaction reads its rows, runs a busy loop and then writes. Here the loop is think
// time, which a read-only transaction spreads between its reads.

// courseTest is one table of the benchmark. With both kinds of transaction, one in five is an
// update that takes no time.
type courseTest struct {
	name                string
	keys, reads, writes int // reads and writes are the sizes of read-only and read-write transactions
}

var courseTests = []courseTest{
	{"low-contention-read-only-5", 1_000_000, 5, 0},
	{"low-contention-read-only-30", 1_000_000, 30, 0},
	{"high-contention-read-only-5", 100, 5, 0},
	{"high-contention-read-only-30", 100, 30, 0},
	{"low-contention-read-write-5", 1_000_000, 0, 5},
	{"low-contention-read-write-10", 1_000_000, 0, 10},
	{"high-contention-read-write-5", 100, 0, 5},
	{"high-contention-read-write-10", 100, 0, 10},
	{"high-contention-mixed", 50, 30, 10},
}

// courseTime is a transaction duration, with its share of the mixed durations.
type courseTime struct {
	name     string
	duration time.Duration
	percent  int
}

var courseTimes = []courseTime{{"0.1ms", 100 * time.Microsecond, 30}, {"1ms", time.Millisecond, 42}, {"10ms", 10 * time.Millisecond, 28}}

const mixedTimes = "mixed"

func courseInfo() Info {
	var tests, times []string
	for _, t := range courseTests {
		tests = append(tests, t.name)
	}
	for _, t := range courseTimes {
		times = append(times, t.name)
	}
	return Info{
		Name: "cmsc624",
		Help: "the benchmark of CMSC 624 assignment 2: read-only and read-write transactions of fixed duration; see --spec cmsc624",
		Params: []txnproto.Param{{
			Name: "test", Kind: txnproto.ParamChoice, Default: "high-contention-read-write-5", Choices: tests,
			Help: "contention, kind of transaction and rows per transaction",
		}, {
			Name: "txn-time", Kind: txnproto.ParamString, Default: "1ms", Choices: append(times, mixedTimes),
			Help: "transaction duration, such as 5ms, or mixed = 30% 0.1ms, 42% 1ms and 28% 10ms",
		}},
		make:    newCourse,
		actions: always(updates),
	}
}

func newCourse(p txnproto.Params, clients int) (txnproto.Workload, error) {
	test := courseTests[slices.IndexFunc(courseTests, func(t courseTest) bool { return t.name == p.Choice("test") })]
	times, err := parseCourseTimes(p.String("txn-time"))
	if err != nil {
		return nil, err
	}
	params, err := txnproto.NewParams("ycsb", ycsbInfo.Params, test.ycsbParams(times))
	if err != nil {
		return nil, err
	}
	return newYCSB(params, clients)
}

func parseCourseTimes(text string) ([]courseTime, error) {
	if strings.EqualFold(text, mixedTimes) {
		return courseTimes, nil
	}
	d, err := time.ParseDuration(input.Duration(text))
	if err != nil || d < time.Microsecond || d > time.Minute {
		return nil, param.Errorf("txn-time", "txn-time: %q is not allowed: want a duration from 1µs to 1m, or %s", text, mixedTimes)
	}
	if i := slices.IndexFunc(courseTimes, func(t courseTime) bool { return t.duration == d }); i >= 0 {
		return courseTimes[i : i+1], nil
	}
	return []courseTime{{"only", d, 100}}, nil // its class is read-only
}

func (t courseTest) ycsbParams(times []courseTime) map[string]string {
	params := map[string]string{"keys": strconv.Itoa(t.keys), "value-bytes": "8", "writes": writesLast}
	var classes, weighted []string
	total := 0
	for _, d := range times {
		total += d.percent
		weighted = append(weighted, fmt.Sprintf("%dns*%d", d.duration, d.percent))
		if t.reads > 0 {
			pause := d.duration / time.Duration(t.reads-1)
			classes = append(classes, fmt.Sprintf("read-%s:%d:ops=%d,read=1,op-think=%dns", d.name, 4*d.percent, t.reads, pause))
		}
	}
	if t.writes > 0 {
		classes = append(classes, fmt.Sprintf("update:%d:ops=%d,rmw=1", total, t.writes))
	}
	if t.reads == 0 {
		params[writeThinkName] = "empirical:" + strings.Join(weighted, ",")
	}
	params["classes"] = strings.Join(classes, ";")
	return params
}
