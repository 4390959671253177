package maat_test

import (
	"slices"
	"strings"
	"testing"

	_ "interleave/internal/testutil/ballast"
	"interleave/reports"
	"interleave/sim"
	"interleave/sim/spec"
	"interleave/sim/stepwise"
	"interleave/txnproto"
	"interleave/txnproto/controltest"
	"interleave/txnproto/schedule"
)

func TestSchedules(t *testing.T) {
	const none, second = "no aborts", "T2 aborted (empty-range)"
	for _, c := range []struct{ name, schedule, aborts string }{
		{"a reader commits before the writer", "r1(x) w2(x=5) c2 w1(y=x) c1", none},
		{"a reader that validates first pushes the writer", "r1(x) w2(x=5) w1(y=x) c1 c2", none},
		{"a chain of readers and writers", "r1(x) r2(y) w2(x=y) w3(y=7) c2 c3 c1", none},
		{"blind writes", "w1(x=1) w2(x=2) w2(y=2) w1(y=1) c2 c1", none},
		{"an undone write constrains nobody", "r1(x) r2(y) s2(p) w2(x=1) rb2(p) c2 w1(y=3) c1", none},
		{"lost update", "r1(x) r2(x) w1(x=x+1) w2(x=x+1) c1 c2", second},
		{"write skew", "r1(x) r2(y) w1(y=x) w2(x=y) c1 c2", second},
		{"read skew", "r2(x) w1(x=2) w1(y=2) c1 r2(y) c2", second},
		{"an insert into a scanned range", "r1[x..z] i2(z=1) c2 c1", none},
		{"phantom", "r2[x..z] i1(z=1) c1 r2[x..z] c2", second},
	} {
		if r := play(t, "x=1 y=1; "+c.schedule); r.AbortsText() != c.aborts || r.WaitsText() != "no waits" {
			t.Errorf("%s: want %s and no waits\n%s", c.name, c.aborts, r.Report())
		}
	}
}

// TestExample has the ranges of the package comment.
func TestExample(t *testing.T) {
	r := play(t, "x=1 y=1; r1(x) w2(x=5) c2 w1(y=x) c1")
	for _, want := range []string{"T1 running, range [1, inf]", "T1 running, range [1, 1]", "x: WTS=2", "y: WTS=1"} {
		if !strings.Contains(r.Report(), want) {
			t.Errorf("no %q in\n%s", want, r.Report())
		}
	}
}

// Each shard alone accepts T1: it precedes T2 at one, and follows it at the other.
func TestCoordinatorIntersectsRanges(t *testing.T) {
	c := controltest.Config{Protocol: txnproto.MustProtocol("maat"), Shards: 2, Keys: 2, Present: []txnproto.Key{0, 1}}
	states, _ := controltest.Play(c, []string{"t1 read 0", "t2 update 0", "t2 update 1", "t2 commit", "t1 read 1", "t1 commit"})
	if want := "t1 empty-range, t2 committed"; !slices.Contains(states, want) {
		t.Errorf("states %q, want %q", states, want)
	}
}

func TestAbortsLessThanBackwardValidation(t *testing.T) {
	const contended = " theta=0.8 read=0.8 rmw=0.2 requests=600 shards="
	for _, shards := range []string{"1", "3"} {
		maat, occ := measure(t, "protocol=maat"+contended+shards), measure(t, "protocol=occ"+contended+shards)
		if maat.AbortRatio > 0.85*occ.AbortRatio {
			t.Errorf("%s shards: abort rate %.2f, and %.2f under occ", shards, maat.AbortRatio, occ.AbortRatio)
		}
	}
}

// play runs a schedule on one shard, and checks its isolation.
func play(t *testing.T, text string) *stepwise.Result {
	t.Helper()
	s, err := schedule.Parse(text)
	if err != nil {
		t.Fatal(err)
	}
	r, err := stepwise.Run("maat", nil, s, stepwise.Options{Explain: true})
	if err != nil {
		t.Fatal(err)
	}
	if !r.Kept || r.Stuck {
		t.Fatal(r.Report())
	}
	return r
}

// measure returns the result of a short run on the cluster.
func measure(t *testing.T, settings string) *reports.Result {
	t.Helper()
	s := spec.New()
	for setting := range strings.FieldsSeq("replication=quorum distribution=zipfian warmup=20ms extend=none " + settings) {
		name, value, _ := strings.Cut(setting, "=")
		if err := s.Set(name, value); err != nil {
			t.Fatal(err)
		}
	}
	runs, err := s.Expand()
	if err != nil {
		t.Fatal(err)
	}
	r, err := sim.Run(t.Context(), runs[0], sim.Options{})
	if err != nil {
		t.Fatal(err)
	}
	if r.Verdict != reports.VerdictOK || r.Committed == 0 {
		t.Fatalf("%s %s, %d commits: %s", r.Verdict, r.Why, r.Committed, r.Command)
	}
	return r
}
