package testbed

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"unicode/utf16"

	"interleave/internal/base/input"
	"interleave/internal/base/message"
)

const dbx1000Header = `#ifndef _CONFIG_H_
#define _CONFIG_H_
#define THREAD_CNT       4
#define WORKLOAD         YCSB
#define CC_ALG           NO_WAIT // or WAIT_DIE
#define ABORT_PENALTY    100000  /* ns */
#define MAX_TXN_PER_PART 100
#define SYNTH_TABLE_SIZE (1UL << 10)
#define ZIPF_THETA       0.6
#define READ_PERC        0.9
#define WRITE_PERC       (1 - READ_PERC)
#define REQ_PER_QUERY    16
#define NUM_WH           THREAD_CNT
#define PERC_PAYMENT     0.25
#define YCSB     1
#define TPCC     2
#define NO_WAIT  1
#define WAIT_DIE 2
#endif
`

const denevaHeader = `#define NODE_CNT 2
#define THREAD_CNT 4
#define WORKLOAD YCSB
#define CC_ALG MAAT
#define MAX_TXN_IN_FLIGHT 100
#define SYNTH_TABLE_SIZE 1000
#define REQ_PER_QUERY 10
#define ZIPF_THETA 0.3
#define TXN_WRITE_PERC 0.5
#define TUP_WRITE_PERC 0.2
#define BILLION 1000000000UL
#define ABORT_PENALTY 10 * 1000000UL
#define DONE_TIMER 2 * BILLION
#define WARMUP_TIMER 1 * BILLION
`

// Every connection detail contains this word.
const secret = "secret"

const tpccXML = `<?xml version="1.0"?>
<parameters>
  <type>MYSQL</type>
  <url>jdbc:mysql://secret.example/db?sslMode=DISABLED&amp;password=secret</url>
  <username>secret</username>
  <password>secret</password>
  <isolation>TRANSACTION_READ_COMMITTED</isolation>
  <scalefactor>4</scalefactor>
  <terminals>8</terminals>
  <works><work><time>10</time><warmup>2</warmup><rate>50</rate><weights>60,40</weights></work></works>
  <transactiontypes>
    <transactiontype><name>NewOrder</name></transactiontype>
    <transactiontype><name>Payment</name></transactiontype>
  </transactiontypes>
</parameters>
`

var samples = []string{dbx1000Header, denevaHeader, tpccXML}

func read(data []byte, overrides Overrides) (*Config, error) {
	file, err := Open("f", data)
	if err != nil {
		return nil, err
	}
	return file.Convert(overrides)
}

// describe converts text, and returns the error or the settings and approximations, one per line.
func describe(text string) string {
	config, err := read([]byte(text), nil)
	if err != nil {
		return "error: " + err.Error()
	}
	var lines []string
	for _, s := range config.Settings {
		lines = append(lines, s.Key+"="+s.Value+"\n")
	}
	return strings.Join(lines, "") + strings.Join(slices.Concat(config.Variants, message.Strings(config.Approximations), config.IgnoredNames), "\n")
}

// define replaces or adds macros, each given as "NAME VALUE".
func define(header string, macros ...string) string {
	return header + "#define " + strings.Join(macros, "\n#define ") + "\n"
}

func edit(text string, pairs ...string) string { return strings.NewReplacer(pairs...).Replace(text) }

func TestSettings(t *testing.T) {
	ycsb := edit(tpccXML, "NewOrder", "ReadRecord", "Payment", "UpdateRecord")
	for i, c := range []struct{ text, want string }{
		{dbx1000Header, "protocol=2pl-nowait clients=4 keys=1024 ops=16 theta=0.6 rmw=0.1 requests=400 backoff=100µs jitter=1 machines=1 network=0s"},
		{define(dbx1000Header, "WORKLOAD TPCC"), "workload=tpcc workload-param.warehouses=4 workload-param.transactions=new-order=0.75,payment=0.25"},
		{define(dbx1000Header, "CC_ALG 2"), "protocol=2pl-waitdie"},
		{define(dbx1000Header, "CC_ALG TICTOC", "TICTOC_MV false", "WARMUP 100"), "protocol=tictoc WARMUP"},
		{define(dbx1000Header, "CC_ALG TIMESTAMP", "TS_TWR true"), "protocol=to-thomas"},
		{define(dbx1000Header, "CC_ALG DL_DETECT", "TIMEOUT 1000000"), "protocol=2pl param.2pl.lock-timeout=1ms"},
		{define(dbx1000Header, "CC_ALG DL_DETECT", "TIMEOUT 1000", "KEY_ORDER true", "NO_DL KEY_ORDER"), "protocol=2pl-timeout workload-param.order=by-key"},
		{define(dbx1000Header, "READ_PERC 0.5", "WRITE_PERC 0.2", "SCAN_PERC 0"), "rmw=0.2 scan=0.3"},
		{define(dbx1000Header, "CC_ALG BAMBOO", "SYNTHETIC_YCSB true", "POS_HS BOT", "READ_PERC 1"), "protocol=bamboo workload=hot-row workload-param.position=1"},
		{define(dbx1000Header, "CC_ALG SILO_PRIO", "HIGH_PRIO_RATIO 0.05"), "protocol=polaris priority=short-high=8"},
		{dbx1000Header + "#if CC_ALG == WAIT_DIE\n#define THREAD_CNT 1\n#elif defined(NUM_WH)\n#define THREAD_CNT 2\n#else\n#error\n#endif\n", "clients=2"},
		{denevaHeader, "protocol=maat shards=2 machines=2 cpus=4 clients=200 logic=node backoff=10ms warmup=1s duration=3s classes=update:0.5:rmw=0.2;"},
		{define(denevaHeader, "SKEW_METHOD HOT", "DATA_PERC 100", "ACCESS_PERC 0.5"), "distribution=hotspot workload-param.hot-data=0.1 workload-param.hot-ops=0.5"},
		{define(denevaHeader, "MODE NOCC_MODE"), "protocol=none"},
		{tpccXML, "protocol=innodb param.innodb.transaction_isolation=read-committed clients=8 rate=50 warmup=2s duration=12s " +
			"workload-param.warehouses=4 workload-param.transactions=new-order=60,payment=40 max-attempts=3 workload-param.variant=benchbase"},
		{edit(tpccXML, "MYSQL", "POSTGRES", "READ_COMMITTED", "SERIALIZABLE"), "protocol=postgres param.postgres.default_transaction_isolation=serializable"},
		{edit(tpccXML, ">50<", ">10000<", ">8<", ">500<"), "clients=500 closed"},
		{edit(tpccXML, ">50<", ">3000<", ">8<", ">500<"), "clients=500 rate=3000"},
		{ycsb, "workload=ycsb keys=4000 ops=1 theta=0.99 classes=read-record:60:read=1; update-record:40:update=1"},
		{edit(tpccXML, "NewOrder", "Balance", "Payment", "SendPayment"), "workload=smallbank keys=4000000 workload-param.transactions=balance=60,send-payment=40"},
	} {
		got := describe(c.text)
		for _, setting := range strings.Fields(c.want) {
			if !slices.Contains(strings.Fields(got), setting) {
				t.Errorf("case %d lacks %s:\n%s", i, setting, got)
			}
		}
	}
}

func TestConstantExpressions(t *testing.T) {
	for expression, want := range map[string]int{
		"1024 * 64": 65536, "(1UL << 20) + 1": 1048577, "7 / 2 * 2": 6, "7 / 2.0 * 2": 7, "0x10 | 010": 24, "1'000": 1000, "1e3": 1000,
		"SUM * 2": 5, "(SUM) * 2": 6, "THREAD_CNT > 2 ? 10 : 1 / 0": 10, "(uint64_t) 2.9": 2, "10 % 4 - -1": 3, "1 + \\\n 2": 3,
	} {
		if got := describe(define(dbx1000Header, "SUM 1 + 2", "SYNTH_TABLE_SIZE "+expression)); !strings.Contains(got, fmt.Sprintf("\nkeys=%d\n", want)) {
			t.Errorf("%s: want keys=%d:\n%s", expression, want, got)
		}
	}
}

func TestErrors(t *testing.T) {
	doubling := []string{"M0 1"}
	for i := range 40 {
		doubling = append(doubling, fmt.Sprintf("M%d M%d%s+M%d", i+1, i, strings.Repeat(" ", 500), i))
	}
	for _, c := range []struct{ text, want string }{
		{define(dbx1000Header, "CC_ALG HEKATON"), "f:20: CC_ALG is HEKATON, a protocol that the simulator lacks"},
		{define(denevaHeader, "WORKLOAD PPS"), "WORKLOAD is PPS, a benchmark that the simulator lacks"},
		{define(denevaHeader, "ISOLATION_LEVEL READ_COMMITTED"), "ISOLATION_LEVEL is READ_COMMITTED, which is not simulated for MAAT"},
		{define(dbx1000Header, "ZIPF_THETA 0,6"), "ZIPF_THETA is not a constant expression"},
		{define(dbx1000Header, "THREAD_CNT 0"), "THREAD_CNT is 0: want an integer from 1"},
		{define(dbx1000Header, "THREAD_CNT 1/0"), "THREAD_CNT overflows or divides by zero"},
		{define(dbx1000Header, "THREAD_CNT THREAD_CNT"), "uses THREAD_CNT, which has no value"},
		{define(dbx1000Header, append(doubling, "THREAD_CNT M40")...), "expands too far"},
		{dbx1000Header + "#if 1\n", "f:20: #if does not end"},
		{"#define PI 3", "none of the settings of DBx1000 or Deneva"},
		{"#define CC_ALG NO_WAIT\n#define NUM_SERVER_THREADS 4", "Sundial"},
		{edit(tpccXML, "MYSQL", "ORACLE"), `f:3: <type> is "ORACLE": want a database that is simulated`},
		{edit(tpccXML, "NewOrder", "GetSubscriberData"), "the BenchBase benchmark is TATP"},
		{edit(tpccXML, "Payment", "Refund"), `transaction type "Refund" is unknown`},
		{edit(tpccXML, "transactiontype>", "transaction>"), "YugabyteDB"},
		{edit(tpccXML, "60,40", "60,30,10"), "want 2 numbers"},
		{edit(tpccXML, "60,40", "60;40"), "want 2 numbers"},
		{edit(tpccXML, ">8<", ">1.000<"), `<terminals> is "1.000": want an integer`},
		{edit(tpccXML, "<time>10</time>", ""), "<work> has no <time>"},
		{edit(tpccXML, "secret</password>", "a<secret</password>"), "f:6: invalid XML"},
		{edit(tpccXML, "secret</password>", "a<secret>b</password>"), "f:6: invalid XML"},
		{edit(tpccXML, "MYSQL", "jdbc:mysql://secret"), "<type> is not valid"},
		{"<parameters>" + strings.Repeat("<a>", 40), "nested too deeply"},
		// Misspelt names and values.
		{edit(dbx1000Header, "ZIPF_THETA", "ZIPF_TETA"), "f:9: ZIPF_TETA is unknown: want ZIPF_THETA"},
		{edit(dbx1000Header, "define THREAD_CNT", "define THREAD_COUNT"), "THREAD_COUNT is unknown: want THREAD_CNT"},
		{edit(dbx1000Header, "define ZIPF", "defnie ZIPF"), "f:9: #defnie is unknown"},
		{define(denevaHeader, "ISOLATON_LEVEL NOLOCK"), "want ISOLATION_LEVEL"},
		{define(dbx1000Header, "ISOLATION_LEVEL REPEATABLE_RAED"), "ISOLATION_LEVEL is REPEATABLE_RAED, which is unknown"},
		{edit(tpccXML, "isolation>", "isolaton>"), "f:7: <isolaton> is unknown: want <isolation>"},
		{edit(tpccXML, "scalefactor>", "scale_factor>"), "want <scalefactor>"},
		{edit(tpccXML, "rate>", "rat>"), "want <rate>"},
		{withWorks("<wrok></wrok>"), "want <work>"},
		{edit(tpccXML, "<work>", `<work arrival="poison">`), `arrival is "poison": want regular or poisson`},
		{edit(tpccXML, "<work>", `<work arival="poisson">`), "want arrival"},
		{edit(tpccXML, "<rate>", `<rate bench="tpc">`), `bench is "tpc": want tpcc`},
		// Invalid later phases.
		{withWorks(workXML(5, "50", "60")), `f:10: <weights> is "60": want 2 numbers`},
		{withWorks(workXML(5, "50", "60,40", "<serial>yes</serial>")), `f:10: <serial> is "yes"`},
		{withWorks(strings.Repeat(workXML(1, "50", "60,40"), 1000)), "1001 phases are enabled: want at most 1000"},
		// Switches that change the result, and that the simulator lacks.
		{edit(tpccXML, "<terminals>", "<newConnectionPerTxn>true</newConnectionPerTxn><terminals>"), "connections cost nothing: want false"},
		{define(dbx1000Header, "CC_ALG TICTOC", "TICTOC_MV true"), "f:21: TICTOC_MV is true, but tictoc keeps no history of write timestamps: want false"},
		{define(dbx1000Header, "CENTRAL_MAN true"), "CENTRAL_MAN is true"},
		{define(dbx1000Header, "TS_BATCH_ALLOC true", "TS_BATCH_NUM 8"), "TS_BATCH_ALLOC is true"},
		{define(dbx1000Header, "THINKTIME 10"), "THINKTIME is 10"},
		{define(dbx1000Header, "WORKLOAD TPCC", "COMMUTATIVE_OPS true"), "COMMUTATIVE_OPS is true"},
		{define(dbx1000Header, "WORKLOAD TPCC", "DIST_PER_WARE 2"), "DIST_PER_WARE is 2, but TPC-C always has 10 districts per warehouse: want 10"},
		{define(denevaHeader, "FIRST_PART_LOCAL false"), "FIRST_PART_LOCAL is false"},
		{define(denevaHeader, "YCSB_ABORT_MODE true"), "YCSB_ABORT_MODE is true"},
		{define(denevaHeader, "DYNAMIC_FLAG true"), "DYNAMIC_FLAG is true"},
		{define(denevaHeader, "DETERMINISTIC_ABORT_MODE true", "DETERMINISTIC_ABORT_RATIO 0.2"), "DETERMINISTIC_ABORT_MODE is true"},
		{define(denevaHeader, "ONE_NODE_RECIEVE 1"), "ONE_NODE_RECIEVE is true"},
		{define(denevaHeader, "ONLY_ONE_HOME true"), "ONLY_ONE_HOME is true"},
		// Entities stay as they are written.
		{edit(tpccXML, "<parameters>", `<!DOCTYPE parameters [<!ENTITY n "8">]><parameters>`, ">8<", ">&n;<"), `<terminals> is "&n;"`},
		{edit(tpccXML, "<parameters>", `<!DOCTYPE parameters [<!ENTITY n SYSTEM "testbed.go">]><parameters>`, ">8<", ">&n;<"), `<terminals> is "&n;"`},
	} {
		if got := describe(c.text); !strings.HasPrefix(got, "error: ") || !strings.Contains(got, c.want) || strings.Contains(got, secret) {
			t.Errorf("got %q, want an error with %q", got, c.want)
		}
	}
}

func TestIgnoredSettings(t *testing.T) {
	config, err := read([]byte(edit(tpccXML, "secret</password>", "<secret/></password><batchsize>1</batchsize>")), nil)
	if err != nil || config.Ignored != 4 || !slices.Equal(config.IgnoredNames, []string{"<batchsize>"}) {
		t.Errorf("got %+v, %v: want three connection details to be ignored, and <batchsize> by name", config, err)
	}
	if config, err = read([]byte(dbx1000Header), nil); err != nil || !slices.Equal(config.IgnoredNames, []string{"NUM_WH", "PERC_PAYMENT"}) {
		t.Errorf("got %+v, %v: want only the TPC-C macros to be ignored, and no constant", config, err)
	}
}

func TestSlowRuns(t *testing.T) {
	minute := edit(tpccXML, ">10<", ">60<")
	unlimited := edit(minute, ">50<", ">unlimited<", ">8<", ">100<")
	for i, c := range []struct {
		text        string
		overrides   Overrides
		long        bool
		manyClients int64
	}{
		{text: minute}, // 3,100 requests
		{text: minute, overrides: Overrides{"rate": {"2000"}}, long: true},
		{text: unlimited, long: true},
		{text: unlimited, overrides: Overrides{"clients": {"1"}}},
		{text: edit(unlimited, "</name>", "</name><postExecutionWait>1000</postExecutionWait>")},
		{text: define(denevaHeader, "DONE_TIMER 60 * BILLION", "LOAD_METHOD LOAD_RATE", "LOAD_PER_SERVER 10")},
		{text: define(denevaHeader, "DONE_TIMER 60 * BILLION", "MAX_TXN_IN_FLIGHT 10000"), long: true, manyClients: 20_000},
		{text: define(denevaHeader, "MAX_TXN_IN_FLIGHT 10000"), overrides: Overrides{"requests": {"300"}}, manyClients: 20_000},
		{text: define(denevaHeader, "MAX_TXN_IN_FLIGHT 10000"), overrides: Overrides{"requests": {"300"}, "warmup": {"10ms"}}},
	} {
		if config, err := read([]byte(c.text), c.overrides); err != nil || config.Long != c.long || config.ManyClients != c.manyClients {
			t.Errorf("case %d: got %+v, %v", i, config, err)
		}
	}
}

func TestEncodingsAndLetterCase(t *testing.T) {
	for _, sample := range samples {
		wide := []byte{0xff, 0xfe}
		for _, unit := range utf16.Encode([]rune(sample)) {
			wide = append(wide, byte(unit), byte(unit>>8))
		}
		for name, text := range map[string]string{
			"CRLF": edit(sample, "\n", "\r\n"), "CR": edit(sample, "\n", "\r"), "BOM": "\ufeff" + sample, "UTF-16": string(wide),
			"not ASCII": edit(sample, "secret", "sécret", "ns */", "µs */"), "no-break spaces": edit(sample, " ", "\u00a0"),
			"tabs": edit(sample, " ", "\t"), "upper case": strings.ToUpper(sample), "lower case": strings.ToLower(sample),
		} {
			if got, want := describe(text), describe(sample); got != want || Detect([]byte(text)) != Detect([]byte(sample)) {
				t.Errorf("%s: got\n%s\nwant\n%s", name, got, want)
			}
		}
	}
}

func TestDetect(t *testing.T) {
	for text, want := range map[string]Format{
		dbx1000Header: Header, "// a: b\n" + denevaHeader: Header, tpccXML: BenchBaseXML, "title: mine\n" + tpccXML: BenchBaseXML,
		"": None, "#define the keys\nkeys: 10\n": None, "# define the keys\n": None, "question: Is <parameters> read?\n": None,
	} {
		if got := Detect([]byte(text)); got != want {
			t.Errorf("%.30q: got format %d, want %d", text, got, want)
		}
	}
}

func TestSizeLimit(t *testing.T) {
	for _, sample := range []string{denevaHeader, tpccXML} {
		_, err := read([]byte(sample+strings.Repeat(" ", MaxBytes)), nil)
		if _, ok := errors.AsType[*input.TooLargeError](err); !ok {
			t.Errorf("got %v, want a refusal of the size", err)
		}
	}
}

// fuzzRead checks that every input gives distinct settings, or a one-line error that names the file.
func fuzzRead(f *testing.F, seeds ...string) {
	for _, seed := range seeds {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, text string) {
		config, err := read([]byte(text), nil)
		if err != nil {
			if !strings.HasPrefix(err.Error(), "f:") || strings.Contains(err.Error(), "\n") {
				t.Fatalf("the error is not one line that names the file: %q", err)
			}
			return
		}
		seen := map[string]bool{}
		for _, s := range config.Settings {
			if seen[s.Key] || s.Value == "" || strings.Contains(s.Value, "NaN") || strings.Contains(s.Value, "Inf") {
				t.Fatalf("%s=%s is repeated or not valid", s.Key, s.Value)
			}
			seen[s.Key] = true
		}
	})
}

func FuzzHeader(f *testing.F) {
	fuzzRead(f, dbx1000Header, denevaHeader, define(dbx1000Header, "CC_ALG ARIA", "LONG_TXN_RATIO 0.1", "HIGH_PRIO_RATIO (A ? 1 : .5f)", "A !0"),
		"#if defined X || 1 > 2\n#elif 3\n#define CC_ALG \\\n OCC /* \" */\n#endif")
}

func FuzzBenchBase(f *testing.F) {
	fuzzRead(f, tpccXML, edit(tpccXML, "NewOrder", "ScanRecord", "Payment", "InsertRecord"),
		edit(tpccXML, "</name>", "</name><preExecutionWait>5</preExecutionWait>", "<terminals>", `<!-- c --><terminals bench="tpcc">`))
}

// No edit of one character, which may break the XML around a password, lets it reach a setting or a message.
func TestConnectionDetailsStayPrivate(t *testing.T) {
	for i := strings.Index(tpccXML, "<url>"); i < strings.Index(tpccXML, "<isolation>"); i++ {
		for _, replacement := range []string{"", "<", "&"} {
			text := tpccXML[:i] + replacement + tpccXML[i+1:]
			if got := describe(text); strings.Contains(strings.ToLower(got), secret) || Detect([]byte(text)) != BenchBaseXML {
				t.Fatalf("%s\ngives\n%s", text, got)
			}
		}
	}
}
