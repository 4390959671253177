package spec

import (
	"os"
	"reflect"
	"strings"
	"testing"
)

const testbedDir = "testdata/testbeds/"

// convert loads a configuration under name=value flags, as the command does.
func convert(t *testing.T, text string, flags ...string) (*Spec, []Run) {
	t.Helper()
	s := New()
	for _, flag := range flags {
		name, value, _ := strings.Cut(flag, "=")
		if err := s.Add(name, value); err != nil {
			t.Fatal(err)
		}
	}
	if err := s.Load("config", []byte(text)); err != nil {
		t.Fatalf("%v: %v", flags, err)
	}
	runs, err := s.Expand()
	if err != nil {
		t.Fatalf("%v: %v", flags, err)
	}
	return s, runs
}

func testbedFile(t *testing.T, name string) string {
	t.Helper()
	data, err := os.ReadFile(testbedDir + name)
	if err != nil {
		t.Fatal(err)
	}
	return string(data)
}

func TestTestbedConfigurations(t *testing.T) {
	deneva, smallBank := testbedFile(t, "deneva-config.h"), testbedFile(t, "benchbase-smallbank.xml")
	const dbx1000 = "#define THREAD_CNT 8\n#define WORKLOAD YCSB\n#define CC_ALG SILO\n#define ZIPF_THETA 0.9\n#define READ_PERC 0.9\n" +
		"#define WRITE_PERC 0.1\n#define SYNTH_TABLE_SIZE 500\n#define NUM_WH 2\n#define MAX_TXN_PER_PART 100\n"
	const batched = dbx1000 + "#define ARIA_BATCH_SIZE 4\n#define ABORT_PENALTY 2000\n"
	for _, c := range []struct {
		text, flags, settings, want, note string
	}{
		{deneva, "", "protocol shards machines cpus theta ops keys clients", "2pl-waitdie 4 4 4 0.6 10 65536 80", "1 of its settings is ignored"},
		{deneva, "protocol=NO_WAIT,MVCC theta=0.9", "protocol theta ops", "2pl-nowait 0.9 10\nmvto 0.9 10", "read as a Deneva configuration"},
		{deneva, "distribution=uniform", "distribution theta", "uniform ", "ignoring theta 0.6 from the testbed configuration"},
		{deneva, "machines=8", "machines shards clients", "8 8 160", "a transaction accesses 6 shards"}, // 8 (1 - (7/8)^10) = 5.9
		{deneva, "ops=2 shards=16", "shards clients", "16 80", "a transaction accesses 2 shards"},
		{deneva, "machines=2,8", "machines shards clients", "2 2 40\n8 8 160", "nodes=2 => clients=40 shards=2"},
		{deneva, "machines=2,8 version=0.7", "machines shards clients", "2 2 40\n8 8 160", "converted for each row"},
		{batched, "protocol=ARIA,SILO", "protocol clients cpus retry", "aria 32 8 immediate\nsilo 8 0 fixed", "1 of its settings"},
		{batched, "protocol=ARIA,SILO clients=4,16", "protocol cpus requests", "aria 1 100\nsilo 0 400\naria 4 400\nsilo 0 1600", ""},
		{dbx1000 + "#define TS_TWR true\n", "protocol=to", "protocol", "to", "for its effect, choose to-thomas"},
		{deneva + "#define PART_CNT 4\n", "machines=8", "machines shards", "8 4", "give --shards too"},
		{deneva + "#define SYNTH_TABLE_SIZE 100 * PART_CNT\n", "shards=8", "keys", "800", ""},
		{deneva + "#if NODE_CNT > 1\n#endif\n", "machines=1", "shards", "1", "#if conditions use the file's NODE_CNT, not --nodes"},
		{dbx1000 + "#if CC_ALG == SILO\n#endif\n", "protocol=occ", "protocol", "occ", "#if conditions use the file's CC_ALG, not --protocol"},
		{dbx1000, "clients=16", "clients requests", "16 1600", ""},
		{dbx1000 + "#define ARIA_BATCH_SIZE 4\n", "protocol=aria clients=8", "cpus requests", "2 200", ""},
		{smallBank, "", "workload clients duration keys protocol", "smallbank 12 5s 1000000 postgres", "the file has no <type>"},
		{smallBank, "protocol=si clients=3 requests=50", "protocol clients requests duration", "si 3 50 ", "does not apply to protocols with a fixed level: si"},
		{smallBank, "warmup=10s", "warmup duration", "10s 15s", "none of its settings is ignored"},
		{dbx1000, "", "protocol clients requests rmw shards machines replication", "silo 8 800 0.1 1 1 none", "CPU costs"},
		{dbx1000, "shards=4", "shards machines replication", "4 1 none", "read as a DBx1000 configuration"},
		{dbx1000, "replicas=3", "replicas replication", "3 raft", "default cluster replaces the single server"},
		{dbx1000, "workload=ycsb,tpcc", "workload keys", "ycsb 500\ntpcc ", "TPC-C follows the specification"},
		{dbx1000 + "#define PERC_PAYMENT 0.5\n", "workload=tpcc", "workload", "tpcc", "as in the testbed's code: TPC-C has one access per row"},
		{dbx1000, "workload=bank distribution=uniform", "workload clients", "bank 8", "do not apply to the workload bank"},
	} {
		s, runs := convert(t, c.text, strings.Fields(c.flags)...)
		if got := rows(runs, strings.Fields(c.settings)...); got != c.want+"\n" {
			t.Errorf("%q: %s are %q, want %q", c.flags, c.settings, got, c.want)
		}
		if notes := strings.Join(s.Notes(), "\n"); !strings.Contains(notes, c.note) {
			t.Errorf("%q: the notes lack %q:\n%s", c.flags, c.note, notes)
		}
		if _, again := convert(t, string(s.YAML())); !reflect.DeepEqual(runs, again) {
			t.Errorf("%q: the converted spec gives other runs:\n%s", c.flags, s.YAML())
		}
	}
	if _, runs := convert(t, smallBank); runs[0].WorkloadParam["transactions"] != "balance=70,send-payment=30" {
		t.Errorf("SmallBank has the parameters %v, want 70%% Balance and 30%% SendPayment", runs[0].WorkloadParam)
	}
}

func TestGoYCSBBatch(t *testing.T) {
	flags := []string{"protocol=2pl", "ycsb-file=" + testbedDir + "go-ycsb-batch.properties"}
	// go-ycsb counts a batch as 20 of its 400 operations, and gives all of them the same kind.
	if got, want := rows(mustExpand(t, flags...), "ops", "requests", "clients", "classes"), "20 20 8 read:0.3:read=1; update:0.7:update=1\n"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
	if got, want := rows(mustExpand(t, append(flags, "ops=5", "mix=c")...), "ops", "classes"), "5 \n"; got != want {
		t.Errorf("with flags: got %q, want %q", got, want)
	}
}

func TestTestbedNamesAsFlags(t *testing.T) {
	runs := mustExpand(t, "protocol=NO_WAIT,WAIT_DIE,wound_wait,DL_DETECT,TIMESTAMP,MVCC,SILO_PRIO,TICTOC",
		"workload=tpcc", "workload-param=transactions=NewOrder=1,StockLevel=2", "priority=NewOrder=1", "param=DL_DETECT.victim=oldest")
	if got, want := strings.Fields(rows(runs, "protocol")), strings.Fields("2pl-nowait 2pl-waitdie 2pl-woundwait 2pl to mvto polaris tictoc"); !reflect.DeepEqual(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}
