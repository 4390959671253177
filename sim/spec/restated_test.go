package spec

import (
	"slices"
	"strings"
	"testing"

	"interleave/internal/testutil/suite"
)

const detectingHeader = `#define WORKLOAD YCSB
#define CC_ALG DL_DETECT
#define THREAD_CNT 10
#define SYNTH_TABLE_SIZE 4000
#define ZIPF_THETA 0.85
#define READ_PERC 0.4
#define WRITE_PERC 0.6
#define ABORT_PENALTY 60000
#define DL_LOOP_DETECT 3000
#define MAX_TXN_PER_PART 400
`

// restatements returns a flag for each value of a run. It omits a length that s leaves to the simulator, because
// giving one fixes it.
func restatements(s *Spec, r *Run) (flags []string) {
	for i := range fieldTable {
		f := &fieldTable[i]
		isLength := slices.Contains([]string{"requests", "warmup", "duration"}, f.Name)
		if f.About || !f.usedIn(r) || isLength && !s.given.has(f.Name) {
			continue
		}
		for value := range strings.Lines(f.get(r)) {
			flags = append(flags, f.Name+"="+strings.TrimSpace(value))
		}
	}
	return flags
}

func TestRestatingAConvertedValueKeepsTheRun(t *testing.T) {
	for i, c := range []struct{ name, text, flags string }{
		{"DBx1000", detectingHeader, ""},
		{"scans and classes", detectingHeader + "#define WRITE_PERC 0.3\n#define LONG_TXN_RATIO 0.1\n", ""},
		{"TPC-C", detectingHeader + "#define PERC_PAYMENT 0.5\n", "workload=tpcc clients=4"},
		{"Deneva", testbedFile(t, "deneva-config.h"), ""},
		{"BenchBase", testbedFile(t, "benchbase-smallbank.xml"), "distribution=uniform"},
		{"YCSB", "protocol: 2pl", "ycsb-file=" + testbedDir + "go-ycsb-batch.properties"},
	} {
		base := strings.Fields(c.flags)
		s, want := convert(t, c.text, base...)
		check := func(flags ...string) {
			if _, got := convert(t, c.text, slices.Concat(base, flags)...); got[0].Identity() != want[0].Identity() {
				t.Errorf("%s with %q:\n got %s\nwant %s", c.name, flags, got[0].Identity(), want[0].Identity())
			}
		}
		all := slices.DeleteFunc(restatements(s, &want[0]), func(flag string) bool { return slices.Contains(base, flag) })
		for j, flag := range all {
			if suite.Samples(t, 6, i, j) {
				check(flag)
			}
		}
		check(all...)
	}
}

func TestRestatingKeepsTheRestOfAGroup(t *testing.T) {
	for _, flag := range []string{"param=detect=wait", "param=detect=wait,immediate", "update=0", "read=0.40", "warmup=2000us"} {
		_, runs := convert(t, detectingHeader, flag)
		if r := &runs[0]; r.Param["2pl.detect-after"] != "3µs" || r.Get("rmw") != "0.6" || !r.Length().ExtendsWarmup() {
			t.Errorf("%s gives %s", flag, r.Command())
		}
	}
}
