package sim_test

import (
	"math"
	"os"
	"slices"
	"strings"
	"testing"

	"interleave/internal/kernel/rng"
	"interleave/nodes/storage"
	"interleave/sim/spec"
	"interleave/txnproto"
)

func testbedFile(t *testing.T, name string) string {
	t.Helper()
	data, err := os.ReadFile("testdata/testbeds/" + name)
	if err != nil {
		t.Fatal(err)
	}
	return string(data)
}

// convertTestbed converts the configuration file of a benchmark tool, such as BenchBase or Deneva, and returns the
// resulting run and notes. The argument flags has further settings, written as on the command line.
func convertTestbed(t *testing.T, text, flags string) (spec.Run, []string) {
	t.Helper()
	s := spec.New()
	for flag := range strings.SplitSeq(flags, "--") {
		name, value, hasValue := strings.Cut(strings.TrimSpace(flag), " ")
		if !hasValue {
			value = "true"
		}
		if name == "" {
			continue
		}
		if err := s.Add(name, value); err != nil {
			t.Fatal(err)
		}
	}
	if err := s.Load("config", []byte(text)); err != nil {
		t.Fatal(err)
	}
	runs, err := s.Expand()
	if err != nil {
		t.Fatalf("%s: %v", flags, err)
	}
	return runs[0], s.Notes()
}

func TestBenchBaseRetriesDrawNewKeys(t *testing.T) {
	run, _ := convertTestbed(t, testbedFile(t, "benchbase-ycsb-retry.xml"), "--requests 2000 --warmup 5ms --extend none")
	if got := runOne(t, run).AbortRatio; math.Abs(got-0.2) > 0.04 {
		t.Errorf("the abort ratio is %.2f, want about 0.2; retries on the same keys give 0.35", got)
	}
}

// At read committed, BenchBase rolls back a Delivery whose order has already been delivered. The test also covers a
// terminal without work: with twelve terminals, the first terminal is assigned no district to deliver.
func TestBenchBaseDeliversOnce(t *testing.T) {
	text := strings.NewReplacer("REPEATABLE_READ", "READ_COMMITTED", "<name>NewOrder", "<name>Delivery", ">10<", ">12<").
		Replace(testbedFile(t, "benchbase-tpcc-districts.xml"))
	for _, flags := range []string{"", "--rate 500"} {
		run, _ := convertTestbed(t, text, "--requests 60 --warmup 1ms --extend none "+flags)
		mustBeOK(t, runOne(t, run))
	}
}

// followAdvice converts a Deneva configuration header with the given macros, and finds the note that contains topic.
// Unless the conversion has applied the macro, it converts the header again with the flags that the note advises. The
// note must then disappear.
func followAdvice(t *testing.T, macros, topic string) spec.Run {
	t.Helper()
	text := testbedFile(t, "deneva-fork.h") + "#define " + strings.ReplaceAll(macros, ", ", "\n#define ") + "\n"
	isTopic := func(note string) bool { return strings.Contains(note, topic) }
	run, notes := convertTestbed(t, text, "")
	at := slices.IndexFunc(notes, isTopic)
	if at < 0 {
		t.Fatalf("%s: no note has %q: %q", macros, topic, notes)
	}
	if strings.Contains(notes[at], "as in the testbed's code") {
		return run
	}
	_, flags, _ := strings.Cut(notes[at], "for that effect, add ")
	run, notes = convertTestbed(t, text, flags)
	if slices.ContainsFunc(notes, isTopic) {
		t.Errorf("%s: the note remains with %s", macros, flags)
	}
	return run
}

// distributedShare returns the share of a run's transactions that access several shards.
func distributedShare(t *testing.T, run spec.Run) float64 {
	t.Helper()
	w, err := run.Traffic().NewWorkload()
	if err != nil {
		t.Fatal(err)
	}
	if w, ok := w.(interface{ Close() }); ok {
		defer w.Close()
	}
	placement, err := storage.Place(w, run.Placement, run.Shards)
	if err != nil {
		t.Fatal(err)
	}
	const requests = 1000
	distributed, generator := 0, w.Generator(rng.Seed(1), "client", 0)
	for range requests {
		program, shards := generator.Next(nil), map[txnproto.ShardID]bool{}
		program.Start(1, false)
		var action txnproto.Action
		for last := (*txnproto.Result)(nil); program.Next(last, &action) == txnproto.StepOp; {
			shards[placement.ShardOf(action.Op.Key)] = true
			row := txnproto.Row{Key: action.Op.Key, Exists: true}
			last = &txnproto.Result{Row: row, Rows: []txnproto.Row{row}}
		}
		if len(shards) > 1 {
			distributed++
		}
	}
	return float64(distributed) / requests
}

func TestAdviceOnDenevaForks(t *testing.T) {
	const orders, payments = "WORKLOAD TPCC, NUM_WH 8, PERC_PAYMENT 0, ", "WORKLOAD TPCC, NUM_WH 8, PERC_PAYMENT 1, "
	for _, c := range []struct {
		macros, topic string
		distributed   float64
	}{
		{"MPR 0.0", "MPR is the share", 0},
		{"MPR 0.3", "MPR is the share", 0.3},
		{"MPR 1, NO_REMOTE", "NO_REMOTE", 0},
		{"LESS_DIS, LESS_DIS_NUM 7", "LESS_DIS", 1},
		{"LESS_DIS, LESS_DIS_NUM 8", "LESS_DIS", 0},
		{"SINGLE_WRITE_NODE true", "SINGLE_WRITE_NODE", 0},
		{orders + "MPR 0.4", "in HDCC, MPR", 0.4},
		{orders + "MPR 1", "in HDCC, MPR", 1},
		{orders + "MPR_NEWORDER 0.6", "MPR_NEWORDER", 0.6},
		{orders + "MPR 1, PART_PER_TXN 1", "PART_PER_TXN", 0},
		{payments + "MPR 0.5", "distributed Payments", 0.5},
		{payments + "NO_REMOTE", "NO_REMOTE", 0},
		{payments + "SINGLE_WRITE_NODE true", "SINGLE_WRITE_NODE", 0},
	} {
		got := distributedShare(t, followAdvice(t, c.macros, c.topic))
		if math.Abs(got-c.distributed) > 0.05 || c.distributed == 0 && got > 0 {
			t.Errorf("%s: %.3f of the transactions are distributed, want %v", c.macros, got, c.distributed)
		}
	}
	if run := followAdvice(t, orders+"TPCC_ALL true", "TPCC_ALL"); !strings.HasSuffix(run.WorkloadParam["transactions"], "delivery=4,stock-level=4") {
		t.Errorf("TPCC_ALL gives the mix %s", run.WorkloadParam["transactions"])
	}
	// For Deneva's SINGLE_WRITE_NODE, the note must advise a cluster of one node. In a larger cluster, the other nodes
	// would keep the CPUs of the only writing node so busy that it would never admit its own clients.
	single := followAdvice(t, "SINGLE_WRITE_NODE true, MAX_TXN_IN_FLIGHT 8, WARMUP_TIMER 20000000, DONE_TIMER 60000000", "SINGLE_WRITE_NODE")
	if r := runOne(t, single); single.Machines != 1 || single.Clients != 32 || r.Unstable() {
		t.Errorf("SINGLE_WRITE_NODE gives %d nodes, %d clients and the notes %q, want a stable run with 1 and 32", single.Machines, single.Clients, r.Notes)
	}
	run := followAdvice(t, "BACKOFF true, ABORT_PENALTY_MAX 20000000", "BACKOFF")
	if delay := run.RetryPolicy().Delay(2, 0, 1<<63); delay.String() != "20ms" {
		t.Errorf("the first retry waits for %v, want ABORT_PENALTY_MAX", delay)
	}
}

func TestPropertyFilesNoteRetries(t *testing.T) {
	path := t.TempDir() + "/workload"
	if err := os.WriteFile(path, []byte("readmodifywriteproportion=0.5"), 0o600); err != nil {
		t.Fatal(err)
	}
	_, notes := convertTestbed(t, "seed: 1", "--ycsb-file "+path)
	if text := strings.Join(notes, "\n"); !strings.Contains(text, "add --max-attempts 1") || !strings.Contains(text, "separate") {
		t.Errorf("the notes lack retries or read-modify-writes:\n%s", text)
	}
	if _, notes = convertTestbed(t, "seed: 1", "--max-attempts 1 --ycsb-file "+path); strings.Contains(strings.Join(notes, "\n"), "retried") {
		t.Errorf("the note remains with its flag: %q", notes)
	}
}
