package textbook

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"interleave/internal/base/layout"
	"interleave/sim/stepwise/trace"
	"interleave/txnproto/schedule"
)

func run(t *testing.T, name, text string) *Result {
	t.Helper()
	s, _, _, err := schedule.ParseExercise(text)
	if err != nil {
		t.Fatal(err)
	}
	return Run(name, s, Options{State: true})
}

type ruleCase struct{ text, summary, items string }

func wantRuns(t *testing.T, name string, cases []ruleCase) {
	t.Helper()
	for _, c := range cases {
		r := run(t, name, c.text)
		if r.Summary() != c.summary || c.items != "" && trace.List(r.Final.Items) != c.items {
			t.Errorf("%s: %s\nwant %s, and %s\n%s", c.text, r.Summary(), c.summary, c.items, r.Report(layout.Styler{}))
		}
	}
}

func TestCommitBits(t *testing.T) {
	wantRuns(t, CommitBit, []ruleCase{
		// The five situations of the University of Washington's CSE 444 (spring 2012, section 6), with its answers.
		{text: "b1 b2 r1(k) w1(k) r2(k)", summary: "delays r2(k)"},
		{text: "b1 b2 r2(k) c2 r1(k) w1(k)", summary: "rolls back T1 at w1(k)"},
		{text: "b1 b2 b3 w2(k) w3(k) r2(k)", summary: "rolls back T2 at r2(k)"},
		{text: "b1 b2 w1(k) w2(k)", summary: "accepts every operation"},
		{text: "b1 b2 b3 r1(k) w3(k) c3 w2(k)", summary: "ignores w2(k)"},

		{"b1 b2 b3 b4 w1(m) r4(m) w2(n) w3(n) r2(n)", "delays r4(m), rolls back T2 at r2(n)", "RTS(m)=0 WTS(m)=1 C(m)=false, RTS(n)=0 WTS(n)=3 C(n)=false"},
		{"st2; st1; r1(k); w2(k)", "rolls back T2 at w2(k)", "RTS(k)=2 WTS(k)=0 C(k)=true"},
		{"w1(k) r1(k)", "accepts every operation", "RTS(k)=1 WTS(k)=1 C(k)=false"},
		// An obsolete write is ignored if the younger one commits, and performed if that is undone.
		{"b1 w2(k) w1(k) c2", "delays w1(k), ignores w1(k)", "RTS(k)=0 WTS(k)=2 C(k)=true"},
		{"b1 w2(k) w1(k) a2", "delays w1(k)", "RTS(k)=0 WTS(k)=1 C(k)=false"},
		// The commit of an overwritten write does not set the bit, and a rollback restores the bit of the write before.
		{"w1(k) w2(k) c1 r3(k)", "delays r3(k)", "RTS(k)=0 WTS(k)=2 C(k)=false"},
		{"w1(k) w2(k) r3(k) a2", "delays r3(k), delays r3(k)", "RTS(k)=0 WTS(k)=1 C(k)=false"},
		{"w1(k) w2(k) a1 a2 r3(k)", "accepts every operation", "RTS(k)=3 WTS(k)=0 C(k)=true"},
		// A delayed read is decided anew.
		{"w1(k) r2(k) w3(k) c3", "delays r2(k), rolls back T2 at r2(k)", ""},
		// The write and the commit of T2 wait behind its read, and then wake T3.
		{"w1(k) w2(j) r2(k) w2(k) c2 r3(j) c1", "delays r2(k), delays r3(j)", "RTS(j)=3 WTS(j)=2 C(j)=true, RTS(k)=2 WTS(k)=2 C(k)=true"},
		{"w1(j) w2(k) w1(k) r2(j)", "delays w1(k), delays r2(j) in a deadlock", ""},
		{"b1 b2 sp1(p) w1(k) r2(k) rb1(p)", "delays r2(k)", "RTS(k)=2 WTS(k)=0 C(k)=true"},
	})
	if r := run(t, CommitBit, "w1(j) w2(k) w1(k) r2(j)"); !r.Stuck || len(r.Waits.Cycle) != 3 {
		t.Errorf("want a deadlock:\n%s", r.Report(layout.Styler{}))
	}
}

func TestMultiversion(t *testing.T) {
	wantRuns(t, "mvto", []ruleCase{
		{"TS(Ti)=i w1(m) r2(m) w1(m) c1 c2", "rolls back T1 at w1(m), rolls back T2 with T1", "m@0 (WTS=0 RTS=0)"},
		// As in the published "Multi-version Timestamp example" (scribd.com/document/601008772): an old read succeeds,
		// a second write aborts and cascades, and the next transaction finds the initial version.
		{"r1(k) w1(k) r2(k) w2(k) r1(k) w1(k) r3(k) w3(k) c3", "rolls back T1 at w1(k), rolls back T2 with T1", "k@0 (WTS=0 RTS=3), k@3 (WTS=3 RTS=3)"},
		// The first steps of schedule F in Elmasri and Navathe's exercise on these rules, with its solution's timestamps.
		{
			"TS(T1)=3 TS(T2)=7 TS(T3)=1 r3(y) r3(z) w3(y) w3(z) r2(z) r1(y)", "accepts every operation",
			"y@0 (WTS=0 RTS=1), y@1 (WTS=1 RTS=3), z@0 (WTS=0 RTS=1), z@1 (WTS=1 RTS=7)",
		},
		{"k=1; w1(k=2) w1(k=3) r2(k) w2(k=k*2)", "accepts every operation", "k@0=1 (WTS=0 RTS=0), k@1=3 (WTS=1 RTS=2), k@2=6 (WTS=2 RTS=2)"},
		{"TS(Ti)=i w3(k) r4(k) w1(k) r2(k)", "accepts every operation", "k@0 (WTS=0 RTS=0), k@1 (WTS=1 RTS=2), k@3 (WTS=3 RTS=4)"},
		{"w1(j) r2(j) w2(k) r3(k) r4(k) a1", "rolls back T2 with T1, rolls back T3 with T2, rolls back T4 with T2", ""},
		// T2 has committed, so its version stays and T3 is safe.
		{"w1(j) r2(j) w2(k) r3(k) c2 a1", "cannot roll back the committed reader T2", "j@0 (WTS=0 RTS=0), k@0 (WTS=0 RTS=0), k@2 (WTS=2 RTS=3)"},
		{"RTS(k)=9 WTS(k)=4 r(k,2) w(k,6) w(k,11)", "rolls back T2 at r2(k), rolls back T6 at w6(k)", "k@4 (WTS=4 RTS=9), k@11 (WTS=11 RTS=11)"},
		{"w1(k=1) sp1(p) w1(k=2) r2(k) rb1(p)", "rolls back T2 with T1", "k@0 (WTS=0 RTS=0), k@1=1 (WTS=1 RTS=1)"},
	})
}

// randomSchedule has four transactions that all end. Each write has a value of its own.
func randomSchedule(random *rand.Rand) string {
	ops, open := []string{"TS(Ti)=i x=0 y=0;"}, []int{1, 2, 3, 4}
	for n := 1; len(open) > 0; n++ {
		at, item := random.IntN(len(open)), "xy"[random.IntN(2)]
		switch choice := random.IntN(10); {
		case choice < 4:
			ops = append(ops, fmt.Sprintf("r%d(%c)", open[at], item))
		case choice < 7:
			ops = append(ops, fmt.Sprintf("w%d(%c=%d)", open[at], item, n))
		default:
			ops, open = append(ops, fmt.Sprintf("%c%d", "acc"[choice-7], open[at])), slices.Delete(open, at, at+1)
		}
	}
	return strings.Join(ops, " ")
}

// The committed transactions must read what they would read if they ran alone in timestamp order.
func TestCommittedTransactionsAreSerialByTimestamp(t *testing.T) {
	random, checked := rand.New(rand.NewPCG(18, 8)), 0
	for range 300 {
		s, err := schedule.Parse(randomSchedule(random))
		if err != nil {
			t.Fatal(err)
		}
		for _, name := range []string{"mvto", CommitBit, "to-strict"} {
			r := Run(name, s, Options{})
			if slices.ContainsFunc(r.Trace, func(s trace.Step) bool { return s.Decision == trace.Unrecoverable }) {
				continue
			}
			values := map[schedule.Item]int64{}
			for _, txn := range r.Final.Transactions {
				if !r.Stuck && (txn.Status == trace.StatusActive || txn.Status == trace.StatusBlocked) {
					t.Fatalf("%v never ends:\n%s", txn.Txn, r.Report(layout.Styler{}))
				}
				for _, step := range r.Trace {
					switch op := s.Ops[max(step.Number, 1)-1]; {
					case step.Txn != txn.Txn || txn.Status != trace.StatusCommitted:
					case op.Kind == schedule.Write && (step.Decision == trace.Granted || step.Decision == trace.Ignored):
						values[op.Item] = op.Value[0].Number
					case step.Reads != nil && step.Reads[0].Value != values[op.Item]:
						t.Fatalf("step %d should read %d:\n%s", step.Number, values[op.Item], r.Report(layout.Styler{}))
					case step.Reads != nil:
						checked++
					}
				}
			}
		}
	}
	if checked < 500 {
		t.Errorf("only %d reads were checked", checked)
	}
}

// The classification has its own implementation of the two variants that never wait.
func TestBasicRulesAgreeWithClassification(t *testing.T) {
	random := rand.New(rand.NewPCG(4, 2))
	for range 200 {
		s, err := schedule.Parse(strings.ReplaceAll(randomSchedule(random), "r2(y)", "r2[x..y]"))
		if err != nil {
			t.Fatal(err)
		}
		for i, name := range []string{"to", "to-thomas"} {
			r, want := Run(name, s, Options{}), schedule.TraceTimestampOrder(s, i == 1)
			for n, step := range r.Trace {
				if trace.List(step.Reason.Comparisons) != want.Steps[n].Comparison || trace.List(r.Final.Items) != want.FinalText() {
					t.Fatalf("want %+v:\n%s", want, r.Report(layout.Styler{}))
				}
			}
		}
	}
}
