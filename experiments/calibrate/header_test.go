package calibrate

import (
	"fmt"
	"math"
	"strings"
	"testing"

	"interleave/internal/base/shell"
)

// wantAll requires each part in a text, however the text is wrapped. A part that begins with ! must be absent.
func wantAll(t *testing.T, got string, parts ...string) {
	t.Helper()
	for _, part := range parts {
		text, absent := strings.CutPrefix(part, "!")
		if strings.Contains(strings.Join(strings.Fields(got), " "), text) == absent {
			t.Errorf("want %s in:\n%.2000s", part, got)
		}
	}
}

func TestSynonyms(t *testing.T) {
	v := newVocabulary()
	for want, headings := range map[string]string{
		"protocol":                    "CC_ALG|Algorithm|cc|Concurrency Control",
		"clients":                     "threads|THREAD_CNT|#Threads|numClients|Number of threads|Vusers|nthreads|Terminals",
		"theta":                       "ZIPF_THETA|skew|zipf",
		"warehouses":                  "NUM_WH",
		"read":                        "READ_PERC|read_ratio",
		"read (%)":                    "read_pct|Read ratio (%)",
		"duration (s)":                "duration_sec",
		"throughput (/s)":             "TPS|TPS (mean ± SD)|tput +/- stddev|Measured TPS|throughput_tps|txn/s|txn_s|Transactions/s|Throughput (requests/second)|avg_tps|tput_median|commits_per_sec",
		"throughput (k/s)":            "KTPS|tput (K txn/s)|throughput_ktps",
		"throughput (M/s)":            "Mtxn/s|Throughput (10^6 txns/sec)|Throughput (million txn/s)",
		"throughput (/min)":           "TPM",
		"new-order.throughput (/min)": "tpmC|NOPM",
		"abort_ratio (%)":             "abort_rate_pct|Aborts (%)|abortPercentage",
		"abort_ratio (0 to 1)":        "AbortRate|agg_abort_rate|avg_abort_rate",
		"mean (us)":                   "avg_latency_us|AverageLatency(us)|Avg. response time in µs",
		"p50 (ms)":                    "Median Latency (millisecond)|p50ms|lat_50_ms",
		"p99 (ms)":                    "99th Percentile Latency (ms)|latency_ms_p99|avg_p99_ms|99% latency (ms)",
		"p99.9 (ns)":                  "p999_ns|p99_9_latency_ns|99.9th (ns)",
		"2pl-nowait throughput (/s)":  "NO_WAIT|NoWait|2PL-NO_WAIT|tps_no_wait",
		"occ-forward throughput (/s)": "FOCC",
		"silo p99 (us)":               "Silo p99 (us)|p99_silo_us",
		"to throughput (M/s)":         "T/O (Mtps)",
		"aborts (/s)":                 "aborts/s|aborts_per_sec|Aborted txn/s|abort_tps|Abort rate (1/s)|avg aborts/second",
		"a label":                     "run|trial_id",
		"a spread, which is not used": "throughput_std|StdDev|±|± 95% CI|tps_ci95_lo|SILO sd|p99 std (ms)|Std. dev. (ms)",
		"ambiguous":                   "aborts|ops/sec|Throughput(ops/sec)|overall_throughput_ops_sec|QPS|cores|write_ratio|tail_latency_ms",
		"unknown":                     "min_latency_ms|max_tps|tps_per_thread|txns|50ms|90%|Silo+|mvcc|latency (cycles)|Throughput (MB/s)|target_tps|commit_latency_us",
	} {
		for heading := range strings.SplitSeq(headings, "|") {
			c, known := v.translate(heading)
			got := c.meaning()
			if !known {
				got = "unknown"
			} else if c.doubt != "" {
				got = "ambiguous"
			}
			if got != want {
				t.Errorf("%s: got %s, want %s", heading, got, want)
			}
		}
	}
}

// optionsOf returns the options that flags give.
func optionsOf(flags string) (o Options) {
	lists := map[string]*[]string{"--column": &o.Column, "--ignore": &o.Ignore, "--fit": &o.Fit, "--on": &o.On, "--metric": &o.Metric}
	for args := shell.Split(flags); len(args) > 0; args = args[2:] {
		*lists[args[0]] = append(*lists[args[0]], args[1])
	}
	return o
}

// savedTable is a file, its flags, and the parts that wantAll expects in its plan, separated by |.
type savedTable struct{ text, flags, want string }

func checkSaved(t *testing.T, tables []savedTable) {
	t.Helper()
	for _, c := range tables {
		wantAll(t, describePlan(c.text, optionsOf(c.flags)), strings.Split(c.want, "|")...)
	}
}

func TestHeadingsAsSaved(t *testing.T) {
	checkSaved(t, []savedTable{
		{
			"protocol,clients,throughput_tps,abort_rate_pct,avg_latency_us\nocc,2,9000,0.1,221\n", "",
			`throughput[9000] abort_ratio[0.001] latency_mean_ns[221000]|reading "avg_latency_us" as mean (us)|!"clients"`,
		},
		{"clients,throughput,latency_ms\n2,9000,3\n", "", `latency_mean_ns[3e+06]|reading "latency_ms" as mean (ms)`},
		{"CC_ALG,threads,TPS\nWaitDie,1,5\nSILO,2,6\n", "--fit cpu --on threads=1 --metric TPS", "2pl-waitdie clients 1 throughput[5] FIT protocol silo clients 2 throughput[6] reading"},
		{"# first try\n#threads,tpm\n4,600\n", "", "clients 4 throughput[10]"},
		{"protocol,clients,p95 (ms)\nocc,2,0.4\n", "", "latency_p95_ns[400000]"},
		{"95th Percentile Latency (ms),p9999_us,latency_p75_ns\n2,3,4\n", "", "latency_p95_ns[2e+06] latency_p99.99_ns[3000] latency_p75_ns[4]"},
		{"network,tps\n0,5\n", "", "the settings of the same names: network"},
		{"terminals,tps\n4,5\n", "", "clients 4"},
		{"sys,n,y\nocc,4,5\n", "--column sys=protocol --column 2=clients --column \"y=throughput (k/s)\"", "protocol occ clients 4 throughput[5000]"},
		{"speed (Mtps),wait_us\n2,3\n", "--column 1=throughput --column 2=p99", "throughput[2e+06] latency_p99_ns[3000]"},
		{"speed (Kops/s)\n2\n", "--column 1=throughput", `the unit "Kops" is not allowed`},
		// These tables need no synonym, so none may change them.
		{"workload,terminals,throughput\ntpcc,standard,5\n", "", "terminals=standard|!reading"},
		{"Threads,TPS,Silo\na,b,throughput\nocc,silo,5\n", "--ignore a,b", "throughput[5]|!reading"},
	})
}

func TestColumnForEachProtocol(t *testing.T) {
	checkSaved(t, []savedTable{
		{"clients,NO_WAIT,SILO\n1,9100,8800\n4,35000,34100\n", "", "protocol 2pl-nowait clients 1 throughput[9100] protocol silo clients 1 throughput[8800] " +
			`protocol 2pl-nowait clients 4 throughput[35000] protocol silo clients 4 throughput[34100] reading "NO_WAIT" as 2pl-nowait throughput (/s)`},
		{"threads,TIMESTAMP,MVCC\n1,9100,-\n2,,7000\n", "", "protocol to clients 1 throughput[9100] protocol mvto clients 2 throughput[7000] reading"},
		{"occ_tps,occ_p99_ms,to_tps\n5,2,6\n", "", "protocol occ throughput[5] latency_p99_ns[2e+06] protocol to throughput[6] latency_p99_ns[] reading"},
		{"OCC,Ours\n2,3\n", "--column \"OCC=p99 (us)\" --column \"Ours=silo p99 (us)\"", "protocol occ latency_p99_ns[2000] protocol silo latency_p99_ns[3000]"},
		{"clients,OCC,SILO\n1,0.4,999\n", "", "--column \"OCC=METRIC (UNIT)\"|--column \"SILO=METRIC (UNIT)\""},
		{"Latency in us\nclients,OCC,SILO\n1,4000,5000\n", "", "not the metric and its unit"},
		{"clients,OCC,SILO\n1,4000,0\n", "--fit cpu", "row 2, column 3: throughput is 0"},
		{"protocol,SILO\nocc,5000\n", "", "another column gives the protocol"},
		{"SILO,abort_rate\n5000,0.1\n", "", `"abort_rate" names no protocol`},
		{"Timestamp,tps\n1700000000,5\n", "", "--ignore Timestamp|!names no protocol"},
	})
}

func TestAllAmbiguousColumnsAreListed(t *testing.T) {
	const text = "host,cores,ops/sec,latency,abort_rate,throughput_low,mode\na,4,900,2,35,7,fast\n"
	checkSaved(t, []savedTable{
		{text, "", "7 columns|--column cores=clients or --column cores=cpus|--column ops/sec=throughput|--column \"latency=mean (UNIT)\"|" +
			"--column \"abort_rate=abort_ratio (%)\"|or --ignore mode|--ignore host,throughput_low|!throughput_lost"},
		{
			text, "--column cores=clients --column ops/sec=throughput --column \"latency=mean (ms)\" --column \"abort_rate=abort_ratio (%)\" --ignore host,throughput_low,mode",
			"clients 4 throughput[900] abort_ratio[0.35] latency_mean_ns[2e+06]",
		},
		{"threads,clients,tps\n1,2,3\n", "", `"threads" repeats column 2`},
		{"NODE_CNT,THREAD_CNT,tput\n2,4,3\n", "", "may be a number for each node"},
		{text, "--column host", "want HEADING=NAME"},
		{text, "--column hosts=nodes", `"hosts" is not a column (did you mean "host"?)`},
		{text, "--column cores=clinets", `did you mean "clients"?`},
		{text, "--column cores=clients --ignore 2", "named twice"},
		{text, "--column \"latency=mean (UNIT)\"", `the unit "UNIT" is not allowed`},
		{"x,x,tps\n1,2,3\n", "--column x=clients", "columns 1 and 2"},
	})
}

func TestForeignValuesAndLayouts(t *testing.T) {
	const ours = "mode,cc,tps\nfast,OCC,5\nfast,Ours,6\nfast,Theirs,7\n"
	checkSaved(t, []savedTable{
		{ours, "", `--ignore cc=Ours,Theirs or --column Ours=PROTOCOL|unknown: "mode"`},
		{ours, "--ignore mode --ignore cc=Theirs --column Ours=silo", "protocol occ throughput[5] protocol silo throughput[6] ignoring 1 row with cc=Theirs"},
		{ours, "--ignore cc=Ours,Yours", "with values that the column has"},
		{"WORKLOAD,READ_PERC,NUM_WH,tps\nTPCC,0.5,1,5\n", "", "throughput[5]|read has no effect in 1 row"},
		{"WORKLOAD,NUM_WH,tps\nYCSB,1,5\nYCSB,2,5\n", "", "workload ycsb has no such parameter"},
		{"DISTRIBUTED,tps\ntrue,5\n", "", "--ignore DISTRIBUTED|!distribution"},
		{"# threads  OCC  SILO\n  1  9100  -nan\n  2  9200  9300\n", "", "protocol occ clients 1 throughput[9100] protocol occ clients 2"},
		{"clients,OCC\n1,\"9,100\"\n", "", `"9,100" is ambiguous`},
		{"workload,tps\nA,5\n", "", "mix a throughput[5]"},
		{"threads,peak_ktps\n1,5\n", "", "--column \"peak_ktps=throughput (k/s)\""},
		{"occ,1,500\nocc,2,900\n", "", "column 1: the column has no heading|--column 3=NAME"},
		{"occ;1;5,5\nocc;1;5,5\nocc;2;9\n", "--column 1=protocol --column 2=clients --column 3=tps", "clients 1 throughput[5.5 5.5] protocol occ clients 2"},
		{"1,5\n2,-9\n", "--column 1=clients --column 2=tps", "row 2, column 2"},
	})
}

func TestDisagreeingRepetitions(t *testing.T) {
	checkSaved(t, []savedTable{
		{"threads,throughput\n1,9000\n1,9100\n", "--ignore threads", "!averaged"},
		{"load,throughput\n1,9000\n2,18000\n4,36000\n", "--column load=repetition", `rows 2,3,4 are averaged|9,000/s to 36,000/s|("load")|!outlier`},
		{"timestamp,throughput\n1,490\n2,480\n", "--ignore timestamp", "!averaged"},
		{"run,throughput\n1,490\n2,2\n3,490\n4,495\n", "", "throughput[490 2 490 495]|1 outlier|median of 490/s|/s in row 3|!--column"},
		{"throughput\n490\n0\n", "", "rows 2,3 are averaged"},
		{"throughput,p99\n490,2ms\n490,2ms\n490,7ms\n", "", "ms in row 4"},
		{"abort_rate\n0.1\n1\n0.1\n", "", "% in row 3"},
		{"throughput\n100\n100\n151\n", "", "151/s in row 4"},
		{"throughput,p99,max\n100,2ms,2ms\n100,2ms,2ms\n150,6ms,1s\n", "", "!row"},
		{"OCC,SILO,TO,SI\n5000,5000,5000,5000\n5000,5000,5000,5000\n2,2,2,2\n", "", "mean silo throughput|also disagree with their repetitions: 4"},
	})
}

// Under formula, a request takes 110 µs of CPU time and 100 µs of fsync. With twice the CPU time, a client commits
// 3,125 requests per second.
func TestFitOnThreads(t *testing.T) {
	_, report := calibrated(t, "threads,OCC\n1,3125\n2,6250\n4,12500\n", optionsOf("--fit cpu"), formula)
	if math.Abs(report.Fitted["cpu"]-2) > 0.02 {
		t.Errorf("got %v", report.Fitted)
	}
}

func TestSpecIsIgnoredOnlyWhereNoRowUsesIt(t *testing.T) {
	source := NewSource(strings.Replace(oneServer, "{", "{theta: 0.7, param: {2pl.victim: oldest, aria.batch-size: 10}, ", 1))
	for rows, want := range map[string]string{
		"2pl,zipfian,1\naria,zipfian,1": "!ignoring",
		"2pl,zipfian,1\nocc,zipfian,1":  "not selected: aria|!2pl|!rows",
		"2pl,zipfian,1\naria,uniform,1": "in 1 of 2 rows, ignoring theta",
	} {
		p, err := New("m.csv", "protocol,distribution,throughput\n"+rows, source, Options{})
		if err != nil {
			t.Fatal(err)
		}
		wantAll(t, strings.Join(p.Notes, "\n"), strings.Split(want, "|")...)
	}
}

func TestErrorsHaveExcerptsOfLongCells(t *testing.T) {
	for _, layout := range []string{
		"clients,throughput\n%s,1\n", "protocol,throughput\n%s,1\n", "clients,throughput\n1,%s\n", "2pl.victim,throughput\n%s,1\n",
		"%s,throughput\n1,1\n", "throughput,%s\n1\n", "throughput,command\n1,simulate run --clients %s\n",
	} {
		for _, piece := range []string{"y", "é "} {
			got := describePlan(fmt.Sprintf(layout, strings.Repeat(piece, 1001/len(piece)+1)), Options{})
			if len(got) > 1000 || !strings.HasPrefix(got, "m.csv: row ") {
				t.Errorf("%q: got %d bytes: %.300s", layout, len(got), got)
			}
		}
	}
}

func TestWhatVariesIsNotAveraged(t *testing.T) {
	for want, columns := range map[string]string{
		"cannot be averaged": "threads 1 2|TXN_WRITE_PERC 0 0.5|mode a b|host n1 n2|load 1 2|run baseline tuned|target_tps 1234 2345|" +
			"ABORT_PENALTY 1 2|cpu_count 112 1024|sleep_time 1.37 2.41|wait_time 0.125 0.999|index hash btree|row 10 100| 1 2|version 15.18 16.41",
		"throughput[490 480]": "run 1 2|trial a b|date 2024-01-01 2024-01-02|rng_seed 7 9|seed 1 2|p99 1ms 2ms|tps_std 1 2|errors 0 1|" +
			"time_wait 1.37 2.41|others_cpu 0.011 0.004|cpu_usage 50% 60%|row 1 2| 0 1|host n1 n1",
	} {
		for column := range strings.SplitSeq(columns, "|") {
			cells := strings.Split(column, " ")
			text := fmt.Sprintf("%s,throughput\n%s,490\n%s,480\n", cells[0], cells[1], cells[2])
			if got := describePlan(text, optionsOf("--ignore 1")); !strings.Contains(got, want) {
				t.Errorf("%s: got %s, want %s", column, got, want)
			}
		}
	}
	const text = "cc,knob,host,tput\nOCC,0,a,30\nOCC,1,a,31\n"
	checkSaved(t, []savedTable{
		{text, "", `differ in "knob" cannot be averaged|--ignore host|!--ignore knob`},
		{text, "--ignore knob,host", `row 3, column 2: "knob" is "1", but "0" in row 2`},
		{text, "--ignore knob,host --ignore knob=0", "throughput[31]|!which vary"},
		{text, "--ignore host --ignore knob=0", `throughput[31]|which may be settings: "knob", "host"`},
		{"CC_ALG,cores,tps\nVLL,2,5\n", "", "--column VLL=PROTOCOL|!--ignore"},
		{"CC_ALG,date,tps\nVLL,1,5\n", "--ignore CC_ALG,date", `may be settings: "CC_ALG"|!date`},
		{"retry_pct,clients (ms),tps\n0,1,5\n1.6875,1,5\n", "", `unknown: "retry_pct"|--ignore|!immediate|!averaged`},
		{"mode,cc,branches,tps\nb1,OCC,1,5\nb4,OCC,4,6\n", "", `differ in "mode", "branches" cannot`},
		{"abort_prob,tps\n0.1,5\n0.5,6\n", "", `reading "abort_prob" as abort_ratio`},
		{"abort_prob,tps\n1,5\n50,6\n", "--ignore abort_prob", "cannot be averaged"},
		{"errors,tps\n1,5\n50,6\n", "--ignore errors", `averaging rows that differ in these ignored columns: "errors"`},
		{text, "--ignore host --column knob=measurement", "throughput[30 31]"},
		{"cores,tps\n1,5\n2,9\n", "", "--column cores=clients|!--ignore cores"},
		{"clients,knob,tps\n1,1,5\n2,2,9\n", "--ignore knob", `which vary: "knob"`},
		{"tps,agg_abort_rate\n900,35\n", "", "aborts per second|!(%)"},
	})
}

func TestSpreadsInCells(t *testing.T) {
	for _, cell := range []string{"9100 ± 30", "9100±30", "9100 +/- 30", "9100+-30", `$9100 \pm 30$`, "9100 (±30)", "9100 (SD 30)", "9.1k ± 2%", "9100 ± 2%", "9.1 ± 0.1 ktps", "9.1e3 ± 3e1"} {
		checkSaved(t, []savedTable{{"threads,SILO\n1," + cell, "", "protocol silo clients 1 throughput[9100]|ignoring the spread"}})
	}
	for _, cell := range []string{"9100 ±", "~9100", "9100 ± 1k", "(9.1 ± 0.1)e3", "9100 (30)"} {
		checkSaved(t, []savedTable{{"threads,SILO\n1," + cell, "", "row 2, column 2: SILO:|!METRIC"}})
	}
	checkSaved(t, []savedTable{
		{"p99;abort_rate\n(1,5 ± 0,1) ms;35 ± 2%\n", "", "abort_ratio[0.35] latency_p99_ns[1.5e+06]"},
		{"p99 (ms)\n2 ± 30us\n", "", "latency_p99_ns[2e+06]"},
		{"abort_rate\n0.35 ± 2%\n", "", "is not allowed"},
		{"fsync,tps\n2ms ± 1ms,5\n", "", "row 2, column 1: fsync"},
	})
}

func TestOwnTables(t *testing.T) {
	checkSaved(t, []savedTable{
		{"throughput,command,row,row_position\n5,simulate run --protocol occ,A,1\n6,simulate run --protocol to,B,2\n", "--fit cpu --on row=B", "occ throughput[5] protocol to throughput[6] FIT"},
		{"clients,throughput,command,peak_shape,peak_limit,peak_resource,peak_subject_to\n8,5,simulate run --clients peak,a,b,c,\n", "", "clients 8 throughput[5]"},
		{"protocol,seed,verdict,kind,class,metric,value,half_width\n2pl,1,ok,run,all,throughput,692,\n", "", "--format csv-wide|!--ignore"},
		{"protocol,throughput,digest\nto,5,ab\nto measured,6,cd\n", "", "measured.csv|!--ignore"},
		{"protocol,throughput,digests,commands\nto,5,ab,simulate run\n", "", "data of a figure|!--ignore"},
	})
}

func TestAssumptionsWithoutSpec(t *testing.T) {
	for text, want := range map[string]string{
		"protocol,Vusers,agg_abort_rate\nocc,4,0.02\n":                                  "with uniform keys|!release",
		"protocol,workload,tps\nocc,tpcc,5\n":                                           "!assuming",
		"digest,tps,command\nab,5,simulate run --protocol occ --distribution zipfian\n": "this release's defaults|!uniform",
	} {
		p, err := New("m.csv", text, NewSource(""), Options{})
		if err != nil {
			t.Fatal(err)
		}
		wantAll(t, strings.Join(p.Notes, " "), strings.Split(want, "|")...)
	}
}

func TestAbortsPerSecond(t *testing.T) {
	checkSaved(t, []savedTable{
		{"commits/s,aborts/s\n600,150\n", "", "throughput[600] abort_ratio[0.2]|aborts / (aborts + throughput)"},
		{"aborts/min,ktps\n324000,0.6\n", "", "abort_ratio[0.9]"},
		{"OCC tps,OCC aborts/s,SILO tps,SILO aborts/s\n600,150,100,0\n", "", "occ throughput[600] abort_ratio[0.2]|silo throughput[100] abort_ratio[0]"},
		{"tps,agg_abort_rate\n600,150\n", "--column agg_abort_rate=aborts/s", "abort_ratio[0.2]"},
		{"tps,aborts/s,abort_rate\n600,150,0.3\n", "", "abort_ratio[0.3]|!computing"},
		{"tps,aborts/s\n0,0\n", "", "throughput[0]|!abort_ratio"},
		{"clients,aborts/s\n4,150\n", "", "row 2, column 2: aborts/s|want a throughput"},
	})
}

func TestNamedRows(t *testing.T) {
	source := NewSource("distribution: uniform\nrows: [Plain = 2pl, Oldest first = 2pl victim=oldest, MVCC = mv2pl retry=adaptive]")
	for _, text := range []string{
		"protocol,tps\nPlain,1\nOldest first,2\nMVCC,3\n",
		"system,tps\nPLAIN,1\noldest_first,2\nmv2pl,3\n",
		"variant,tps\nPlain,1\nOldest first,2\nMVCC,3\n",
		"row,protocol,tps\nPlain,2pl,1\nOldest first,2pl,2\nMVCC,mv2pl,3\n",
		"clients,Plain,Oldest first,MVCC\n4,1000,2000,3000\n",
		"Plain p99 (ms),Oldest first p99 (ms),MVCC p99 (ms)\n1,2,3\n",
	} {
		p, err := New("m.csv", text, source, Options{})
		if err != nil || len(p.rows) != 3 {
			t.Fatalf("%q: want three rows: %v", text, err)
		}
		wantAll(t, p.rows[0].runs[0].Command(), "--protocol 2pl", "!oldest", "!adaptive")
		wantAll(t, p.rows[1].runs[0].Command(), "victim=oldest", "!adaptive")
		wantAll(t, p.rows[2].runs[0].Command(), "--protocol mv2pl", "--retry adaptive")
	}
	for text, want := range map[string]string{
		"protocol,tps\nPlian,1\n":         `did you mean "Plain"?`,
		"row,protocol,tps\nPlain,occ,1\n": "a named row and a protocol that agree",
	} {
		_, err := New("m.csv", text, source, Options{})
		wantAll(t, fmt.Sprint(err), want)
	}
	p, err := New("m.csv", "protocol,tps\nPlain,1\nOldest first,2\n", source, optionsOf("--fit cpu --on protocol=Plain"))
	if err != nil || !p.rows[0].usedForFit || p.rows[1].usedForFit {
		t.Errorf("want a fit on the first row only: %v", err)
	}
}
