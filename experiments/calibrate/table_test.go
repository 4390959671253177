package calibrate

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"

	"interleave/reports/analysis/calreport"
	"interleave/sim/spec"
)

// describePlan returns the settings and measured values of each row, or the error.
func describePlan(text string, o Options) string {
	p, err := New("m.csv", text, NewSource(oneServer), o)
	if err != nil {
		return err.Error()
	}
	var words []string
	for _, r := range p.rows {
		words = append(words, r.own.String())
		for _, m := range p.metrics {
			words = append(words, fmt.Sprint(calreport.Key(m), r.values(m)))
		}
		if r.usedForFit {
			words = append(words, "FIT")
		}
	}
	return strings.Join(append(words, p.Notes...), " ")
}

var tableCases = []struct{ text, want string }{
	{"starved,command\n0.1,simulate run --protocol occ\n", "protocol occ starvation-rule late starved[0.1]"},
	{"starved,command\n0.1,simulate run --protocol occ --starvation-rule overtaken\n", "protocol occ starvation-rule overtaken starved[0.1]"},
	{"Protocol;Clients;Throughput (txn/s);Abort rate [%];p99_ms\nNO_WAIT;1k;1.234,5;35;1,5\n", "protocol 2pl-nowait clients 1000 throughput[1234.5] abort_ratio[0.35] latency_p99_ns[1.5e+06]"},
	{"fsync (ms),cpu_op,throughput,abort_ratio,latency_p99_ns\n2,5 us,1.5M,12%,700\n", "fsync 2ms cpu-op '5µs' throughput[1.5e+06] abort_ratio[0.12] latency_p99_ns[700]"},
	{"nodes,victim,value-bytes,p50\n1,oldest,10,2 ms\n", "machines 1 param victim=oldest workload-param value-bytes=10 latency_p50_ns[2e+06]"},
	{"seed,throughput,abort_ratio\n1,10,\n2,12,n/a\n3,,\n", "seed 1 seed 2 throughput[10 12] ignoring rows without a measurement: 4"},
	{"protocol,2pl.victim,throughput\n2pl,oldest,1\nocc,oldest,2\n", "2pl.victim has no effect in 1 row"},
	{"distribution,theta,throughput\nuniform,,1\nzipfian,0.9,2\n", "distribution uniform throughput[1] distribution zipfian theta 0.9"},
	{"throughput,deadlocks,deadlocks/commit\n1,2,0.5\n", "deadlocks/commit[0.5] not comparing deadlocks"},
	{"clients,throughput\n8.0,2\n", "clients 8 throughput[2]"},
	{"throughput,abort_ratio\n#N/A,0.5\n", "abort_ratio[0.5] ignoring throughput in the rows where it has no value: 2"},
	{"clients,throughput,abort_ratio\n1,5,0.1\n2,n/a,0.2\n", "ignoring throughput in the rows where it has no value: 3"},
	{"throughput,clients\n#DIV/0!,1\n", `row 2, column 1: throughput: "#DIV/0!" is not allowed`},
	{"duration,deadlocks\n1s,2\n", "deadlocks[2]"},

	{"clinets,throughput\n1,2\n", `m.csv: row 1, column 1: "clinets" is unknown (did you mean "clients"?)`},
	{"threads,tps,protocol\n1,2,occ\n", "clients 1 protocol occ throughput[2]"},
	{"CC_ALG,throughput\nSILO,2\n", "protocol silo throughput[2]"},
	{"clients,tps\n1,2\n", "clients 1 throughput[2]"},
	{",clients,throughput\n0,1,2\n", "column 1: the column has no heading"},
	{"abort_rate,abort_ratio\n0,0\n", `column 2: "abort_ratio" repeats column 1`},
	{"clients,throughput\n1,2\nmany,3\n", `row 3, column 1: clients: "many" is not allowed`},
	{"clients,throughput\n1,2\n,3\n", "row 3, column 1: clients: the cell is empty"},
	{"protocol,throughput\nocc,2\n,3\n", "row 3, column 1: protocol: the cell is empty"},
	{"clients,throughput\n1..3,2\n", "row 2, column 1: clients: has several values"},
	{"clients,throughput\n1,-2\n", `row 2, column 2: throughput: "-2" is not allowed`},
	{"clients,throughput\n1,1e999\n", "row 2, column 2: throughput"},
	{"clients;throughput\n1;12,345\n", `row 2, column 2: throughput: "12,345" is ambiguous`},
	{"clients,abort_ratio\n1,35\n", "row 2, column 2: abort_ratio: \"35\" is not allowed: want a share"},
	{"clients,p99\n1,35\n", "want a duration with a unit"},
	{"clients,throughput (ms)\n1,35\n", `row 1, column 2: throughput (ms): the unit "ms" is not allowed`},
	{"clients,long.p99\n1,35ms\n", `row 2, column 2: long.p99: class "long"`},
	{"clients\n1\n", "no column has a measurement"},
	{"protocol,victim,throughput\nocc,oldest,1\n", `row 2, column 2: param: "victim" is unknown`},
	{"protocol,2pl.victim,throughput\n2pl,oldst,1\n", `row 2, column 2: param: 2pl: parameter victim: "oldst"`},
	{"protocol,throughput\nall,1\n", "row 2, column 1: protocol: has several values"},
	{"clients,keys,ops,throughput\n1,3,20,1\n", "row 2, column 2 and column 3: workload ycsb"},
	{"clients,warehouses,throughput\n1,2,1\n", "row 2, column 2: warehouses: workload ycsb has no such parameter: want it left out, or the workload tpcc"},
	{"distribution,theta,throughput\nuniform,0.9,1\n", "row 2, column 2: theta: 0.9 has no effect"},
	{"throughput,command\n1,simulate run --clients 0\n", "row 2, column 2: command: clients"},
	{"theta;fsync;throughput\n0,9;1.250ms;1\n", `row 2, column 2: fsync: "1.250ms" is ambiguous`},
	{"theta;p99 (ms)\n0,9;1.250\n", "is ambiguous"},
	{"theta;throughput (M/s)\n0,9;1.250\n", "is ambiguous"},
	{"theta;throughput (txn/s)\n0,9;1.250\n", "throughput[1250]"},
	{"theta;p99\n0,9;1.250ms\n0,8;2.5ms\n", "[1.25e+06] theta 0.8 latency_p99_ns[2.5e+06] the file has both decimal points and decimal commas"},
	{"clients,throughput\n1,2\n2,x\n3,?\n4,-\n5,NaN\n", "ignoring rows without a measurement: 3,4,5,6"},
	{"verdict,throughput\nanomaly,1\n", "row 2, column 1: verdict: \"anomaly\" says that the run failed a check"},
}

func TestTables(t *testing.T) {
	for _, c := range tableCases {
		if got := describePlan(c.text, Options{}); !strings.Contains(got, c.want) {
			t.Errorf("%q:\n got %s\nwant %s", c.text, got, c.want)
		}
	}
}

func TestLimits(t *testing.T) {
	for text, want := range map[string]string{
		"throughput\n" + strings.Repeat("1\n", maxRows+1): "row 10002 is beyond the limit",
		// The stray quotation marks show that no cell is parsed.
		"tps\n" + strings.Repeat("1\"\n", 900_000):       "row 900001 is beyond the limit",
		"tps\n" + strings.Repeat("1\",", 900_000):        "want at most 1000 columns",
		"tps,p99\n5,\n" + strings.Repeat(",\n", 900_000): "throughput[5]",
		"tps\n" + strings.Repeat("1", 1<<20+1):           "1048576 bytes in a row",
		strings.Repeat("1", MaxBytes+1):                  "larger than the limit of 16 MiB",
	} {
		if got := describePlan(text, Options{}); !strings.Contains(got, want) {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}

func TestOptions(t *testing.T) {
	const text = "protocol,clients,set,throughput\n2pl,1,a,10\nocc,1,b,20\n2pl,8,b,30\n2pl,8,a,31\n"
	cpu := []string{"cpu"}
	for _, c := range []struct {
		o    Options
		want string
	}{
		{Options{Fit: cpu, On: []string{"clients=1"}}, "[10] FIT protocol occ clients 1 throughput[20] FIT protocol 2pl clients 8 throughput[30 31]$"},
		{Options{Fit: cpu, On: []string{"protocol=DL_DETECT,to and clients > 1"}}, "[10] protocol occ clients 1 throughput[20] protocol 2pl clients 8 throughput[30 31] FIT"},
		{Options{Fit: cpu, On: []string{"clients=1..4", "protocol=occ"}}, "[10] protocol occ clients 1 throughput[20] FIT protocol"},
		{Options{Fit: cpu, On: []string{"set=a"}}, "[20] protocol 2pl clients 8 throughput[30] protocol 2pl clients 8 throughput[31] FIT held-out rows"},
		{Options{Fit: cpu, On: []string{"clients=2"}}, `on: "clients=2" selects no row`},
		{Options{Fit: cpu, On: []string{"clients"}}, "want SETTING OPERATOR VALUE"},
		{Options{Fit: cpu, On: []string{"clinets=1"}}, `did you mean "clients"?`},
		{Options{Fit: cpu, On: []string{"threads=1"}}, `did you mean "clients"?`},
		{Options{Fit: cpu, On: []string{"throughput>1"}}, `"throughput" is not a setting`},
		{Options{Fit: cpu, On: []string{"protocol<occ"}}, "want one number or duration"},
		{Options{On: []string{"clients=1"}}, "want --fit too"},
		{Options{Fit: []string{"cpus"}}, `"cpus" is not a cost (did you mean "cpu"?)`},
		{Options{Fit: []string{"cpu=2"}}, "want cpu or cpu=per-protocol"},
		{Options{Fit: []string{"page-io"}}, "page-io is 0s or unused in every row"},
		{Options{Fit: []string{"oracle-service"}}, "0s or unused"},
		{Options{Fit: cpu, Metric: []string{"p99"}}, "want distinct metrics that the file has"},
		{Options{Ignore: []string{"sett"}}, `ignore: "sett" is not a column (did you mean "set"?)`},
	} {
		c.o.Column = []string{"set=repetition"}
		if got := describePlan(text, c.o) + "$"; !strings.Contains(got, c.want) {
			t.Errorf("%+v:\n got %s\nwant %s", c.o, got, c.want)
		}
	}
}

func TestLengthAndNotesOfConvertedHeader(t *testing.T) {
	const header = "#define THREAD_CNT 4\n#define CC_ALG SILO\n#define WORKLOAD YCSB\n#define SYNTH_TABLE_SIZE 1000\n" +
		"#define REQ_PER_QUERY 4\n#define ZIPF_THETA 0.6\n#define READ_PERC 0.5\n#define ABORT_PENALTY 1000\n#define TIMEOUT 1000000\n"
	const byTime = "#define TERMINATE_BY_COUNT false\n#define MAX_RUNTIME "
	for _, c := range []struct{ macros, clients, setting, want string }{
		{byTime + "15", "8", requestsName, "10000"},
		{byTime + "15", "200", requestsName, "20000"},
		{byTime + "15", "2000", "duration", "15s"},
		{byTime + "0.01", "8", "duration", "10ms"},
		{"#define MAX_TXN_PER_PART 100000", "8", requestsName, "10000"},
		{"#define MAX_TXN_PER_PART 2000", "8", requestsName, "16000"},
	} {
		// As on the command line, the conversion sees the flags.
		source := Source{HasFile: true, Load: func(flags Settings) (*spec.Spec, error) {
			s, err := NewSource("").Load(flags)
			if err != nil {
				return nil, err
			}
			return s, s.Load("config.h", []byte(header+c.macros+"\n"))
		}}
		p, err := New("m.csv", fmt.Sprintf("protocol,clients,throughput\nsilo,%s,1\n2pl,%[1]s,1\n", c.clients), source, Options{})
		if err != nil {
			t.Fatal(err)
		}
		if run, _ := p.Row(1); run.Get(c.setting) != c.want {
			t.Errorf("%+v: got %s", c, run.Get(c.setting))
		}
		// Only 2pl reads TIMEOUT, so the rows ignore different numbers of macros.
		if strings.Count(strings.Join(p.Notes, "\n"), "read as a DBx1000") != 1 {
			t.Errorf("%+v: want one summary of the conversion, got %q", c, p.Notes)
		}
	}
}

func TestLongTestbedRunsAreShortened(t *testing.T) {
	for _, c := range []struct{ perThread, threads, want int }{{50, 8, 400}, {100_000, 8, 10_000}, {100_000, 200, 20_000}} {
		// Like a testbed's configuration, this source derives the requests from the threads.
		source := Source{Load: func(flags Settings) (*spec.Spec, error) {
			s, err := NewSource(oneServer).Load(flags.without(requestsName))
			if err != nil {
				return nil, err
			}
			threads, _ := strconv.Atoi(s.Get("clients"))
			requests := strconv.Itoa(c.perThread * threads)
			if i := slices.IndexFunc(flags, func(f spec.Change) bool { return f.Setting == requestsName }); i >= 0 {
				requests = flags[i].Value
			}
			return s, s.Set(requestsName, requests)
		}}
		p, err := New("m.csv", fmt.Sprintf("clients,throughput\n1,1\n%d,1\n", c.threads), source, Options{})
		if err != nil {
			t.Fatal(err)
		}
		hasNote := strings.Contains(strings.Join(p.Notes, " "), "--requests sets")
		if run, _ := p.Row(0); run.Requests != c.want || hasNote != (c.want < c.perThread*c.threads) {
			t.Errorf("%+v: got %d requests, with the notes %q", c, run.Requests, p.Notes)
		}
	}
}

func TestCPUHasEveryCPUCostThatIsNotNamed(t *testing.T) {
	costs, err := parseCosts([]string{"cpu,cpu-commit", "net-latency"})
	if err != nil || !slices.Contains(costs[0].settings, "cpu-step") || slices.Contains(costs[0].settings, "cpu-commit") || costs[2].name != "network" {
		t.Errorf("got %+v (%v)", costs, err)
	}
}

// checkTable requires that a text is refused with its position, or gives finite values in range.
func checkTable(t *testing.T, text string) {
	table, err := readTable("m.csv", text, NewSource(""), Options{})
	if err != nil {
		if message := err.Error(); !strings.HasPrefix(message, "row ") && !strings.Contains(message, "is empty") {
			t.Errorf("%q: the error names no row: %v", text, err)
		}
		return
	}
	for _, m := range table.measurements {
		for _, x := range m.values {
			if !(x >= 0 && x <= maxValue) {
				t.Errorf("%q: read %v", text, x)
			}
		}
	}
}

func FuzzTable(f *testing.F) {
	for _, c := range tableCases {
		f.Add(c.text)
	}
	f.Fuzz(checkTable)
}

func TestHeldOutMeasurementsStayOutOfTheFit(t *testing.T) {
	for on, text := range map[string]string{
		"set=train":    "set,throughput\ntrain,10\ntest,20\n",
		"seed=1":       "set,seed,throughput\n,1,10\n,2,20\n",
		"duration<=1s": "set,duration,throughput\n,1s,10\n,2s,20\n", // the flag requests replaces this column
	} {
		source := NewSource(oneServer)
		source.Flags.Add(requestsName, "50")
		p, err := New("m.csv", text, source, Options{Fit: []string{"cpu"}, On: []string{on}, Ignore: []string{"set"}})
		if err != nil {
			t.Fatal(err)
		}
		if len(p.observations) != 1 || !slices.Equal(p.observations[0].values, []float64{10}) || len(p.rows) != 2 || p.rows[1].usedForFit {
			t.Errorf("%s: the fit has %+v", on, p.observations)
		}
	}
}

func TestZeroInTheFitNamesItsCell(t *testing.T) {
	if got := describePlan("clients,throughput\n1,5\n1,0\n", Options{Fit: []string{"cpu"}}); !strings.Contains(got, "row 3, column 2: throughput is 0") {
		t.Errorf("got %s", got)
	}
}
