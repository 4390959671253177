package reports

import (
	"bytes"
	"encoding/json"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"interleave/internal/analysis/runset"
	"interleave/internal/base/layout"
	"interleave/internal/render/prose"
	"interleave/internal/render/runtext"
	"interleave/sim/event"
	"interleave/txnproto"
	"interleave/txnproto/client"
	"interleave/txnproto/wire"
)

const ms = time.Millisecond

var update = flag.Bool("update", false, "write the golden files anew")

// golden compares got with testdata/name.
func golden(t *testing.T, name, got string) {
	t.Helper()
	path := filepath.Join("testdata", name)
	if *update {
		if err := os.WriteFile(path, []byte(got), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	want, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	if d := cmp.Diff(string(want), got); d != "" {
		t.Errorf("%s (-update writes it anew):\n%s", name, d)
	}
}

// play makes the result of a run of 20 clients with a short and a long class, in
// which an attempt of a class is aborted so many times in a row for a reason.
func play(spec string, longAborts int, reason txnproto.AbortReason) *Result {
	c := NewCollector(Config{Classes: []string{"short", "long"}, Clients: 20, StarvationAttempts: 10})
	now := event.Time(0)
	for i := range 400 {
		class, aborts, ops := txnproto.ClassID(0), i%7/6, 4
		if i%10 == 9 {
			class, aborts, ops = 1, longAborts, 40
		}
		who := txnproto.ClientID(i % 20)
		arrival := event.Time(0)
		if i >= 20 {
			arrival = now - event.Time(19*ms)
		}
		now += event.Time(ms)
		attempt := now.Sub(arrival) / time.Duration(aborts+1)
		var parts wire.Parts
		parts[wire.PartLostAttempts] = attempt * time.Duration(aborts)
		parts[wire.PartNetwork] = attempt / 2
		parts[wire.PartReplication] = now.Sub(arrival) - attempt*time.Duration(aborts) - attempt/2
		for n := range aborts {
			begin := arrival.Add(attempt * time.Duration(n))
			c.AttemptEnded(&client.AttemptRecord{
				Client: who, Class: class, Attempt: n + 1, Begin: begin, End: begin.Add(attempt), Outcome: txnproto.Aborted, Reason: reason,
				Key: txnproto.Key(n % 3), KeyKnown: true, Ops: ops / 2,
			})
			c.Work(false, ms)
		}
		c.AttemptEnded(&client.AttemptRecord{Client: who, Class: class, Begin: now.Add(-attempt), End: now, Outcome: txnproto.Committed, Ops: ops})
		c.Work(true, ms)
		last := reason
		if aborts == 0 {
			last = txnproto.NoReason
		}
		c.RequestEnded(&client.RequestRecord{
			Request: txnproto.RequestID(i + 1), Client: who, Class: class, Attempts: aborts + 1, Ops: ops,
			Arrival: arrival, Begin: arrival, LastTry: now.Add(-attempt), End: now, Parts: parts, Reason: last,
		})
	}
	r := c.Finish(now, []Open{{Request: 401, Client: 3, Class: 1, Attempts: longAborts, Arrival: now - event.Time(ms), Reason: reason}})
	r.SetOperations(14344)
	r.Spec = json.RawMessage(spec)
	r.Command = "simulate run --protocol x"
	r.Resources = Resources{
		Stations:     []Station{{Name: "n1 cpu", Utilisation: 0.2, Useful: 0.1}, {Name: "n2 disk", Utilisation: 0.95, Useful: 0.5, QueueMean: 1.5, QueueMax: 3}},
		Messages:     []Traffic{{Kind: "op", Count: 8000, Bytes: 1_000_000}},
		MessageCount: 8000, MessageBytes: 1_000_000, LogEntries: 1600, LogBatches: 700, Fsyncs: 2100,
	}
	r.Isolation = Isolation{Promised: "serializable", Found: "serializable", Exact: true, Transactions: 400, Anomalies: []Anomaly{}}
	return r
}

func testSpec(protocol, distribution, theta string) string {
	if theta != "" {
		theta = `"theta":` + theta + ","
	}
	return fmt.Sprintf(`{"protocol":%q,"workload":"ycsb","mix":"custom","distribution":%q,%s"keys":100000,"ops":10,`+
		`"clients":20,"think":"0s","rate":0,"mpl":0,"shards":3,"replicas":3,"machines":3,"replication":"raft","network":"lan","seed":1}`,
		protocol, distribution, theta)
}

func testResults() []*Result {
	bad := play(testSpec("to", "zipfian", "0.99"), 3, txnproto.TSOrder)
	bad.Verdict, bad.Why = VerdictIsolation, "to guarantees serializable: lost update"
	bad.Isolation.Found = "read-committed"
	bad.Isolation.Note = "checked in windows of 1000 transactions overlapping by 100"
	bad.Isolation.Anomalies = []Anomaly{{Name: "lost update", Count: 2, Cycle: []string{"T5 → T7: T7 overwrote key 3", "T7 → T5: T5 did not see it"}}}
	return []*Result{
		play(testSpec("2pl", "uniform", ""), 1, txnproto.Deadlock),
		bad,
		play(testSpec("occ", "zipfian", "0.99"), 14, txnproto.Validation),
	}
}

func TestTableGolden(t *testing.T) {
	var b bytes.Buffer
	if err := WriteTable(&b, testResults(), Width); err != nil {
		t.Fatal(err)
	}
	golden(t, "table.txt", b.String())
	for line := range strings.Lines(b.String()) {
		if n := layout.Width(strings.TrimSuffix(line, "\n")); n > Width && !strings.Contains(line, "trace: ") {
			t.Errorf("%d columns: %s", n, line)
		}
		if strings.ContainsRune(line, '\x1b') {
			t.Errorf("an escape sequence: %q", line)
		}
	}
}

func TestTableShowsWhatVaries(t *testing.T) {
	a := play(testSpec("2pl", "uniform", ""), 1, txnproto.Deadlock)
	b := play(strings.Replace(testSpec("2pl", "uniform", ""), `"clients":20`, `"clients":40`, 1), 1, txnproto.Deadlock)
	var out bytes.Buffer
	if err := WriteTable(&out, []*Result{a, b}, Width); err != nil {
		t.Fatal(err)
	}
	heading, _, _ := strings.Cut(out.String(), "\n\n")
	if strings.Contains(heading, "clients") || !strings.Contains(out.String(), "protocol  clients") {
		t.Errorf("got\n%s", out.String())
	}
}

// TestManyReasons: each row names its own, in several lines where room is short.
func TestManyReasons(t *testing.T) {
	var rs []*Result
	for i := txnproto.Deadlock; i <= txnproto.SSIPivot; i++ {
		rs = append(rs, play(testSpec(fmt.Sprintf("protocol-%d", int(i)), "zipfian", "0.99"), 2, i))
	}
	last := rs[len(rs)-1]
	last.Aborts[txnproto.Validation.String()], last.Aborts[txnproto.TSOrder.String()] = 70, 800
	var out bytes.Buffer
	if err := WriteTable(&out, rs, Width); err != nil {
		t.Fatal(err)
	}
	_, table, ok := strings.Cut(out.String(), "Aborts\n")
	table, _, _ = strings.Cut(table, "\n  deadlock: ")
	if !ok {
		t.Fatalf("got\n%s", out.String())
	}
	for i, line := range strings.Split(table, "\n") {
		if n := layout.Width(line); n > Width && !strings.Contains(line, "trace: ") {
			t.Errorf("%d columns: %s", n, line)
		}
		if i >= 4 && i-4 < len(rs)-1 {
			reason := (txnproto.Deadlock + txnproto.AbortReason(i-4)).String()
			if n := rs[i-4].Aborts[reason]; n == 0 || !strings.HasSuffix(line, fmt.Sprintf("  %s %d", reason, n)) {
				t.Errorf("want %d for %s: %s", n, reason, line)
			}
		}
	}
	if wrapped := regexp.MustCompile(`  ts-order 800,\n +validation 70,\n +ssi-pivot \d+$`); !wrapped.MatchString(table) {
		t.Errorf("three reasons are not in three lines:\n%s", table)
	}
}

// TestHeadingWithClasses: classes have their own numbers of operations.
func TestHeadingWithClasses(t *testing.T) {
	spec := strings.Replace(testSpec("2pl", "uniform", ""), `"ops":10`, `"ops":10,"classes":"short:9:ops=4;long:1:ops=40"`, 1)
	var out bytes.Buffer
	if err := WriteTable(&out, []*Result{play(spec, 1, txnproto.Deadlock)}, Width); err != nil {
		t.Fatal(err)
	}
	heading, _, _ := strings.Cut(out.String(), "\n\n")
	if !strings.Contains(heading, "classes short:9:ops=4;long:1:ops=40") || strings.Contains(heading, "operations per transaction") {
		t.Errorf("got %s", heading)
	}
}

func TestLostLeadersAreShown(t *testing.T) {
	results := testResults()
	var without, with strings.Builder
	if err := WriteTable(&without, results, Width); err != nil {
		t.Fatal(err)
	}
	results[1].Resources.Elections, results[1].Resources.LeaderlessNS = 3, int64(40*ms)
	if err := WriteTable(&with, results, Width); err != nil {
		t.Fatal(err)
	}
	if strings.Contains(without.String(), "elections") {
		t.Error("elections are shown where there were none")
	}
	if want := "3          40.0 ms\n"; !strings.Contains(with.String(), want) {
		t.Errorf("want %q in\n%s", want, with.String())
	}
}

func TestOverSeeds(t *testing.T) {
	var results []*Result
	throughput := map[string][]float64{"2pl": {100, 110, 120}, "occ": {90, 101, 109}}
	for seed := range 3 {
		for _, protocol := range []string{"2pl", "occ"} {
			r := play(strings.Replace(testSpec(protocol, "uniform", ""), `"seed":1`, fmt.Sprintf(`"seed":%d`, seed), 1), 1, txnproto.Deadlock)
			r.Throughput = throughput[protocol][seed]
			results = append(results, r)
		}
	}
	var b bytes.Buffer
	if err := WriteTable(&b, results, Width); err != nil {
		t.Fatal(err)
	}
	// Mean 110, deviation 10, 4.303·10/√3; differences −10, −9, −11: 4.303/√3.
	for _, want := range []string{"3 110 ±24.8", "−10.0 ±2.48"} {
		if !strings.Contains(strings.Join(strings.Fields(b.String()), " "), want) {
			t.Errorf("want %q in\n%s", want, b.String())
		}
	}
}

func TestJSONGolden(t *testing.T) {
	var b bytes.Buffer
	if err := WriteJSON(&b, testResults()[2:], "c0ffee"); err != nil {
		t.Fatal(err)
	}
	golden(t, "run.json", b.String())
	var back struct{ Runs []*Result }
	if err := json.Unmarshal(b.Bytes(), &back); err != nil {
		t.Fatal(err)
	}
	var again bytes.Buffer
	if err := WriteJSON(&again, back.Runs, "c0ffee"); err != nil {
		t.Fatal(err)
	}
	if d := cmp.Diff(b.String(), again.String()); d != "" {
		t.Errorf("read back and written again:\n%s", d)
	}
}

func TestNoRunsIsAnEmptyList(t *testing.T) {
	var b bytes.Buffer
	if err := WriteJSON(&b, nil, ""); err != nil || b.String() != "{\n  \"version\": 1,\n  \"commit\": \"\",\n  \"runs\": []\n}\n" {
		t.Errorf("%q, %v", b.String(), err)
	}
}

// TestHeadingKeepsWhatIsShared: to sweep one setting takes no other out of the heading.
func TestHeadingKeepsWhatIsShared(t *testing.T) {
	heading := func(results ...*Result) string {
		return (&runtext.Writer{Set: runset.New(results), Printer: prose.Printer{Width: Width}}).Heading()
	}
	for _, c := range []struct{ from, to, want string }{
		{"", "", " · 20 clients · 3 shards × 3 replicas (raft) on 3 nodes · network lan · "},
		{`"replicas":3`, `"replicas":1`, " · 20 clients · 3 shards (raft) on 3 nodes · network lan · "},
		{`"shards":3`, `"shards":5`, " · 20 clients · 3 replicas (raft) on 3 nodes · network lan · "},
		{`"machines":3`, `"machines":5`, " · 20 clients · 3 shards × 3 replicas (raft) · network lan · "},
		{`"raft"`, `"quorum"`, " · 20 clients · 3 shards × 3 replicas on 3 nodes · network lan · "},
		{`"replicas":3,"machines":3,"replication":"raft"`, `"machines":3,"replication":"none"`, " · 20 clients · 3 shards × 3 replicas on 3 nodes · network lan · "},
		{`"shards":3,"replicas":3`, `"shards":1,"replicas":1`, " · 20 clients · replication raft on 3 nodes · network lan · "},
		{`"rate":0`, `"rate":50`, " · 20 clients · 3 shards × 3 replicas (raft) on 3 nodes · network lan · "},
	} {
		spec := testSpec("2pl", "uniform", "")
		one, other := play(spec, 1, txnproto.Deadlock), play(strings.Replace(spec, c.from, c.to, 1), 1, txnproto.Deadlock)
		got := strings.ReplaceAll(heading(one, other), "\n  ", " ")
		if !strings.Contains(got, c.want) {
			t.Errorf("%s and %s: %s\nwant %s", c.from, c.to, got, c.want)
		}
	}
	alone := strings.Replace(testSpec("2pl", "uniform", ""), `"replicas":3,"machines":3,"replication":"raft"`, `"machines":3,"replication":"none"`, 1)
	got := strings.ReplaceAll(heading(play(alone, 1, txnproto.Deadlock)), "\n  ", " ")
	if want := " · 3 shards (unreplicated) on 3 nodes · "; !strings.Contains(got, want) {
		t.Errorf("%s\nwant %s", got, want)
	}
}

func TestCSV(t *testing.T) {
	var b bytes.Buffer
	if err := WriteCSV(&b, testResults()); err != nil {
		t.Fatal(err)
	}
	golden(t, "runs.csv", b.String())
}

// TestMeansOverSeeds: three seeds under two protocols, with figures that a reader can add up.
func TestMeansOverSeeds(t *testing.T) {
	run := func(protocol, seed string, throughput float64) *Result {
		spec := `{"protocol":"` + protocol + `","param":{"` + protocol + `.victim":"oldest"},"seed":` + seed + `}`
		return &Result{Spec: json.RawMessage(spec), Verdict: VerdictOK, Committed: uint64(throughput), WindowNS: 1e9, Throughput: throughput}
	}
	results := []*Result{
		run("2pl", "1", 100), run("occ", "1", 90), run("2pl", "2", 200), run("occ", "2", 190), run("2pl", "3", 300), run("occ", "3", 260),
	}
	means := MeansOverSeeds(results)
	if len(means) != 2 || means[0].Base != "" || means[1].Base != "2pl" || len(means[1].Seeds) != 3 {
		t.Fatalf("%+v", means)
	}
	first, second := means[0].Figures[0], means[1].Figures[0]
	if first.Metric != "throughput" || first.Mean.Mean != 200 || first.Difference != nil || second.Mean.Mean != 180 || second.Difference.Mean != -20 {
		t.Errorf("%+v, %+v", first, second)
	}
	// The differences are -10, -10 and -40: a standard deviation of 17.32, and t is 4.303.
	if half := second.Difference.Half; half < 43.0 || half > 43.1 {
		t.Errorf("half width of the difference: %v", half)
	}
	var b bytes.Buffer
	if err := WriteCSV(&b, results); err != nil {
		t.Fatal(err)
	}
	for _, row := range []string{"protocol,seed,verdict,kind,class,metric,value,half_width\n", "occ,3,ok,run,all,throughput,260,\n", "occ,,,mean,all,throughput,180,", "occ,,,difference,all,throughput,-20,"} {
		if !strings.Contains(b.String(), row) {
			t.Errorf("no %q in\n%s", row, b.String())
		}
	}
}

func TestExplainNamesTheCause(t *testing.T) {
	for reason := txnproto.AbortReason(1); reason < txnproto.NumReasons; reason++ {
		want := "repeated aborts (" + reason.String() + ": " + reason.Help() + ")"
		text := strings.Join(Explain(play(testSpec("x", "uniform", ""), 12, reason)), "\n")
		if reason.Help() == "" || !strings.Contains(text, want) || !strings.Contains(text, "class long: ") {
			t.Errorf("%v: %s", reason, text)
		}
		if strings.Contains(text, "class short: ") {
			t.Errorf("%v: nobody of class short starved: %s", reason, text)
		}
	}
	if lines := Explain(play(testSpec("x", "uniform", ""), 2, txnproto.Deadlock)); lines != nil {
		t.Errorf("nobody starved, yet: %v", lines)
	}
}

// TestSettingsInStep: of settings that change at the same time one tells the runs apart, the
// number of machines if it is among them. Two values may be chance.
func TestSettingsInStep(t *testing.T) {
	at := func(machines string) *Result {
		s := strings.NewReplacer(`"clients":20`, `"clients":`+machines+"0", `"machines":3`, `"machines":`+machines).Replace(testSpec("2pl", "uniform", ""))
		return play(s, 3, txnproto.Deadlock)
	}
	three := []*Result{at("3"), at("5"), at("7")}
	if c := runset.New(three); !slices.Equal(c.Varying, []string{"machines"}) || !slices.Equal(c.Covarying, []string{"clients"}) {
		t.Errorf("%v tell the runs apart, and %v change as well", c.Varying, c.Covarying)
	}
	if c := runset.New(three[:2]); len(c.Varying) != 2 || c.Covarying != nil {
		t.Errorf("of two runs, %v tell them apart, and %v change as well", c.Varying, c.Covarying)
	}
}

func TestExplainNamesAQueuedArrival(t *testing.T) {
	c := NewCollector(Config{Classes: []string{"all"}, Clients: 1, OpenLoop: true, StarvationAttempts: 10})
	c.RequestEnded(&client.RequestRecord{Attempts: 1, End: event.Time(ms), Parts: wire.Parts{ms}})
	r := c.Finish(event.Time(100*ms), []Open{{Client: -1, Arrival: event.Time(30 * ms)}})
	if lines := Explain(r); len(lines) != 2 || !strings.Contains(lines[1], "queued arrival") {
		t.Errorf("%q", lines)
	}
}
