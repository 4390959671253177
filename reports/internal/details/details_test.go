package details

import (
	"bytes"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"interleave/internal/base/layout"
	"interleave/internal/base/shell"
	"interleave/internal/kernel/event"
	"interleave/internal/testutil/golden"
	"interleave/reports/analysis/collect"
	"interleave/reports/analysis/rank"
	"interleave/reports/analysis/runset"
	"interleave/reports/render/prose"
	"interleave/reports/render/runtext"
	"interleave/reports/result"
	"interleave/reports/result/fake"
	"interleave/txnproto"
	"interleave/txnproto/engine/client"
	"interleave/txnproto/engine/wire"
)

// What a protocol counts for itself is in the table, in order of name, and
// protocols that count nothing have no line there.
func TestCountersAreShown(t *testing.T) {
	plain := fake.Collected(fake.Spec("x", "uniform", ""), 2, txnproto.TSOrder)
	var b strings.Builder
	if err := Write(&b, rank.ByThroughput, []*result.Result{plain}, layout.ScreenWidth); err != nil || strings.Contains(b.String(), "counters") {
		t.Errorf("nothing is counted, yet: %v, %s", err, &b)
	}
	counted := fake.Collected(fake.Spec("y", "uniform", ""), 2, txnproto.TSOrder)
	counted.ProtocolExtra = map[string]uint64{"skipped-writes": 1234, "old-versions": 5}
	b.Reset()
	if err := Write(&b, rank.ByThroughput, []*result.Result{plain, counted}, layout.ScreenWidth); err != nil {
		t.Fatal(err)
	}
	if !strings.Contains(b.String(), "old versions 5, skipped writes 1,234") {
		t.Errorf("the counters are not there:\n%s", b.String())
	}
}

func TestRowsNameTheirSettings(t *testing.T) {
	g := runtext.LabelledTable([]string{"protocol", "clients", "backoff"}, "throughput")
	g.Add("to", "4", "1ms", "100")
	if got := g.Text(30); !strings.Contains(got, "\nto, clients 4, backoff 1ms\n") {
		t.Error(got)
	}
}

func TestTableGolden(t *testing.T) {
	var b bytes.Buffer
	if err := Write(&b, rank.ByThroughput, fake.ThreeRuns(), layout.ScreenWidth); err != nil {
		t.Fatal(err)
	}
	golden.Check(t, "table.txt", b.String())
	for line := range strings.Lines(b.String()) {
		if n := layout.Width(strings.TrimSuffix(line, "\n")); n > layout.ScreenWidth && !strings.Contains(line, "trace: ") {
			t.Errorf("%d columns: %s", n, line)
		}
		if strings.ContainsRune(line, '\x1b') {
			t.Errorf("an escape sequence: %q", line)
		}
	}
}

func TestTableShowsWhatVaries(t *testing.T) {
	a := fake.Collected(fake.Spec("2pl", "uniform", ""), 1, txnproto.Deadlock)
	b := fake.Collected(strings.Replace(fake.Spec("2pl", "uniform", ""), `"clients":20`, `"clients":40`, 1), 1, txnproto.Deadlock)
	var out bytes.Buffer
	if err := Write(&out, rank.ByThroughput, []*result.Result{a, b}, layout.ScreenWidth); err != nil {
		t.Fatal(err)
	}
	heading, _, _ := strings.Cut(out.String(), "\n\n")
	if strings.Contains(heading, "clients") || !strings.Contains(out.String(), "protocol  clients") {
		t.Errorf("got\n%s", out.String())
	}
}

// TestManyReasons: each row names its own, in several lines where room is short.
func TestManyReasons(t *testing.T) {
	var rs []*result.Result
	for i := txnproto.Deadlock; i <= txnproto.SSIPivot; i++ {
		rs = append(rs, fake.Collected(fake.Spec(fmt.Sprintf("protocol-%d", int(i)), "zipfian", "0.99"), 2, i))
	}
	last := rs[len(rs)-1]
	last.Aborts[txnproto.Validation.String()], last.Aborts[txnproto.TSOrder.String()] = 70, 800
	var out bytes.Buffer
	if err := Write(&out, rank.ByThroughput, rs, layout.ScreenWidth); err != nil {
		t.Fatal(err)
	}
	_, table, ok := strings.Cut(out.String(), "Aborts\n")
	table, _, _ = strings.Cut(table, "\n  deadlock: ")
	if !ok {
		t.Fatalf("got\n%s", out.String())
	}
	for i, line := range strings.Split(table, "\n") {
		if n := layout.Width(line); n > layout.ScreenWidth && !strings.Contains(line, "trace: ") {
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
	spec := strings.Replace(fake.Spec("2pl", "uniform", ""), `"ops":10`, `"ops":10,"classes":"short:9:ops=4;long:1:ops=40"`, 1)
	var out bytes.Buffer
	if err := Write(&out, rank.ByThroughput, []*result.Result{fake.Collected(spec, 1, txnproto.Deadlock)}, layout.ScreenWidth); err != nil {
		t.Fatal(err)
	}
	heading, _, _ := strings.Cut(out.String(), "\n\n")
	if !strings.Contains(heading, "classes short:9:ops=4;long:1:ops=40") || strings.Contains(heading, "operations per transaction") {
		t.Errorf("got %s", heading)
	}
}

func TestLostLeadersAreShown(t *testing.T) {
	results := fake.ThreeRuns()
	var without, with strings.Builder
	if err := Write(&without, rank.ByThroughput, results, layout.ScreenWidth); err != nil {
		t.Fatal(err)
	}
	results[1].Resources.Elections, results[1].Resources.LeaderlessNS = 3, int64(40*time.Millisecond)
	if err := Write(&with, rank.ByThroughput, results, layout.ScreenWidth); err != nil {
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
	var results []*result.Result
	throughput := map[string][]float64{"2pl": {100, 110, 120}, "occ": {90, 101, 109}}
	for seed := range 3 {
		for _, protocol := range []string{"2pl", "occ"} {
			r := fake.Collected(strings.Replace(fake.Spec(protocol, "uniform", ""), `"seed":1`, fmt.Sprintf(`"seed":%d`, seed), 1), 1, txnproto.Deadlock)
			r.Throughput = throughput[protocol][seed]
			results = append(results, r)
		}
	}
	var b bytes.Buffer
	if err := Write(&b, rank.ByThroughput, results, layout.ScreenWidth); err != nil {
		t.Fatal(err)
	}
	// Mean 110, deviation 10, 4.303·10/√3; differences −10, −9, −11: 4.303/√3.
	for _, want := range []string{"3 110 ±24.8", "−10.0 ±2.48"} {
		if !strings.Contains(strings.Join(strings.Fields(b.String()), " "), want) {
			t.Errorf("want %q in\n%s", want, b.String())
		}
	}
}

// TestHeadingKeepsWhatIsShared: to sweep one setting takes no other out of the heading.
func TestHeadingKeepsWhatIsShared(t *testing.T) {
	heading := func(results ...*result.Result) string {
		return (&runtext.Writer{Set: runset.New(results), Printer: prose.Printer{Width: layout.ScreenWidth}}).Heading()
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
		spec := fake.Spec("2pl", "uniform", "")
		one, other := fake.Collected(spec, 1, txnproto.Deadlock), fake.Collected(strings.Replace(spec, c.from, c.to, 1), 1, txnproto.Deadlock)
		got := strings.ReplaceAll(heading(one, other), "\n  ", " ")
		if !strings.Contains(got, c.want) {
			t.Errorf("%s and %s: %s\nwant %s", c.from, c.to, got, c.want)
		}
	}
	alone := strings.Replace(fake.Spec("2pl", "uniform", ""), `"replicas":3,"machines":3,"replication":"raft"`, `"machines":3,"replication":"none"`, 1)
	got := strings.ReplaceAll(heading(fake.Collected(alone, 1, txnproto.Deadlock)), "\n  ", " ")
	if want := " · 3 shards (unreplicated) on 3 nodes · "; !strings.Contains(got, want) {
		t.Errorf("%s\nwant %s", got, want)
	}
}

func TestExplainNamesTheCause(t *testing.T) {
	for reason := txnproto.AbortReason(1); reason < txnproto.NumReasons; reason++ {
		want := "repeated aborts (" + reason.String() + ": " + reason.Help() + ")"
		text := strings.Join(runtext.Explain(fake.Collected(fake.Spec("x", "uniform", ""), 12, reason)), "\n")
		if reason.Help() == "" || !strings.Contains(text, want) || !strings.Contains(text, "class long: ") {
			t.Errorf("%v: %s", reason, text)
		}
		if strings.Contains(text, "class short: ") {
			t.Errorf("%v: nobody of class short starved: %s", reason, text)
		}
	}
	if lines := runtext.Explain(fake.Collected(fake.Spec("x", "uniform", ""), 2, txnproto.Deadlock)); lines != nil {
		t.Errorf("nobody starved, yet: %v", lines)
	}
}

func TestExplainNamesAQueuedArrival(t *testing.T) {
	c := collect.New(collect.Config{Classes: []string{"all"}, Clients: 1, OpenLoop: true, StarvationAttempts: 10})
	c.RequestEnded(&client.RequestRecord{Attempts: 1, End: event.Time(time.Millisecond), Parts: wire.Parts{time.Millisecond}})
	r := c.Finish(event.Time(100*time.Millisecond), []collect.Open{{Client: -1, Arrival: event.Time(30 * time.Millisecond)}})
	if lines := runtext.Explain(r); len(lines) != 2 || !strings.Contains(lines[1], "queued arrival") {
		t.Errorf("%q", lines)
	}
}

func TestHeadingShowsValuesThatResembleFlags(t *testing.T) {
	for _, query := range []string{
		"select sum(balance) = 10000 from accounts --check the total",
		"select true --seed 1",
		"select min(name) = 'a --nodes 2'",
		"--check",
	} {
		r := fake.Run("a", 100, 1, "holds", query)
		r.Command = shell.Join("simulate", "run", "--invariant", query, "--requests", "100")
		w := runtext.Writer{Set: runset.New([]*result.Result{r})}
		if got, want := w.NonDefaultSettings(), []string{"invariant " + query, "100 requests"}; !slices.Equal(got, want) {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
