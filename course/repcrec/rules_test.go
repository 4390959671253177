package repcrec

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"interleave/sim/stepwise/trace"
)

func mustRun(t *testing.T, text string, protocols ...string) []*Result {
	t.Helper()
	f, err := Parse(text)
	if err != nil {
		t.Fatal(err)
	}
	results, err := f.Run(protocols, Options{})
	if err != nil {
		t.Fatal(err)
	}
	return results
}

// events abbreviates the reads (T1:x2=20@1), waits (T1?lock-conflict[T2]), commits (T1+) and aborts (T1-reason).
func events(r *Result) string {
	var out []string
	for _, s := range r.Trace {
		name, why := r.Names[s.Txn], string(s.Reason.Kind)
		others := s.Reason.Txns(false)
		if s.Reason.By != nil {
			others = append(others, *s.Reason.By)
		}
		if cycle := s.Reason.Cycle; cycle != nil {
			others = cycle[:len(cycle)-1]
		}
		if others != nil {
			why += "[" + strings.Join(r.Names.Of(others), ",") + "]"
		}
		switch {
		case s.Reads != nil:
			text := fmt.Sprintf("%s:%s=%d", name, s.Reads[0].Item, s.Reads[0].Value)
			if s.Sites != nil {
				text += fmt.Sprint("@", s.Sites[0])
			}
			out = append(out, text)
		case s.Decision == trace.Blocked:
			out = append(out, name+"?"+why)
		case s.Decision == trace.Committed:
			out = append(out, name+"+")
		case s.Decision == trace.Aborted:
			out = append(out, name+"-"+why)
		}
	}
	return strings.Join(out, " ")
}

// The expected events follow from the rules in docs/reference/schedules.md.
func TestRules(t *testing.T) {
	const (
		two     = "begin(T1) begin(T2) "
		three   = two + "begin(T3) "
		only1Up = "fail(2) fail(3) fail(4) fail(5) fail(6) fail(7) fail(8) fail(9) fail(10) "
		both    = "2pl ssi"
	)
	for _, c := range []struct{ name, protocols, text, want string }{
		{"placement", both, "begin(T1) R(T1,x9) R(T1,x17) R(T1,x20)", "T1:x9=90@10 T1:x17=170@8 T1:x20=200@1"},
		{"own write", both, "begin(T1) W(T1,x6,1) W(T1,x6,2) R(T1,x6)", "T1:x6=2"},
		{"recovered copy is unreadable", both, "fail(1) recover(1) begin(T1) R(T1,x6)", "T1:x6=60@2"},
		{"until a write commits", both, "fail(1) recover(1) begin(T1) W(T1,x6,7) end(T1) begin(T2) R(T2,x6) R(T2,x8)", "T1+ T2:x6=7@1 T2:x8=80@2"},
		{"no retroactive write", both, "fail(1) begin(T1) W(T1,x6,7) recover(1) end(T1) begin(T2) R(T2,x6)", "T1+ T2:x6=7@2"},
		{"only copy is readable at once", both, "fail(8) begin(T1) R(T1,x7) end(T1) recover(8)", "T1?unavailable T1:x7=70@8 T1+"},
		{"write waits for its site", both, "fail(8) begin(T1) W(T1,x7,1) recover(8) end(T1)", "T1?unavailable T1+"},
		{"written site fails", both, "begin(T1) W(T1,x6,7) fail(9) recover(9) W(T1,x6,8) end(T1)", "T1-site-failure"},
		{"unused site fails", both, "begin(T1) R(T1,x6) fail(9) end(T1)", "T1:x6=60@1 T1+"},
		{"read site fails", "2pl", "begin(T1) R(T1,x7) fail(8) end(T1)", "T1:x7=70@8 T1-site-failure"},
		{"read site fails", "ssi", "begin(T1) R(T1,x7) fail(8) end(T1)", "T1:x7=70@8 T1+"},
		{"read site fails, read-only", both, "beginRO(T1) R(T1,x7) fail(8) end(T1)", "T1:x7=70@8 T1+"},
		{"snapshot is taken at begin", both, "beginRO(T1) begin(T2) W(T2,x6,7) end(T2) R(T1,x6)", "T2+ T1:x6=60@1"},
		{"no site stayed up", both, only1Up + "fail(1) recover(1) beginRO(T1) R(T1,x6)", "T1-no-snapshot"},
		{"later write does not help", both, only1Up + "fail(1) recover(1) beginRO(T1) begin(T2) W(T2,x6,7) end(T2) R(T1,x6)", "T2+ T1-no-snapshot"},
		{"snapshot waits for its site", both, only1Up + "beginRO(T1) fail(1) R(T1,x6) recover(5) recover(1)", "T1?unavailable T1:x6=60@1"},

		{"read waits for a write, outside the queue", "2pl", only1Up + "fail(1) recover(5) " + two + "R(T1,x6) W(T2,x6,7) end(T2)", "T1?unavailable T2+ T1:x6=7@5"},
		{"failure erases locks", "2pl", two + "R(T1,x6) W(T2,x6,7) fail(1) end(T2)", "T1:x6=60@1 T2?lock-conflict[T1] T2+"},
		{"other locks stay until end", "2pl", two + "W(T1,x6,7) fail(1) R(T2,x6) end(T1)", "T2?lock-conflict[T1] T1-site-failure T2:x6=60@2"},
		{"reader does not pass a writer", "2pl", three + "R(T1,x7) W(T2,x7,1) R(T3,x7) end(T1) end(T2)", "T1:x7=70@8 T2?lock-conflict[T1] T3?lock-conflict[T2] T1+ T2+ T3:x7=1@8"},
		{"readers resume together", "2pl", three + "W(T1,x7,1) R(T3,x7) R(T2,x7) end(T1)", "T3?lock-conflict[T1] T2?lock-conflict[T1] T1+ T3:x7=1@8 T2:x7=1@8"},
		{"holder does not queue", "2pl", two + "R(T1,x7) W(T2,x7,1) R(T1,x7)", "T1:x7=70@8 T2?lock-conflict[T1] T1:x7=70@8"},
		{"writer extends its lock", "2pl", two + "fail(3) W(T1,x6,1) W(T2,x6,2) recover(3) W(T1,x6,3) end(T1)", "T2?lock-conflict[T1] T1+"},
		{"upgrade queues", "2pl", two + "R(T1,x7) W(T2,x7,1) W(T1,x7,2) end(T1)", "T1:x7=70@8 T2?lock-conflict[T1] T1?lock-conflict[T2] T2-deadlock[T1,T2] T1+"},
		{"age is begin order", "2pl", "begin(T2) begin(T1) W(T1,x5,1) W(T2,x7,1) R(T1,x7) R(T2,x5)", "T1?lock-conflict[T2] T2?lock-conflict[T1] T1-deadlock[T2,T1] T2:x5=50@6"},
		{"bystander survives", "2pl", three + "W(T1,x5,1) W(T2,x7,1) W(T3,x5,1) W(T2,x5,1) W(T1,x7,1)", "T3?lock-conflict[T1] T2?lock-conflict[T1,T3] T1?lock-conflict[T2] T2-deadlock[T1,T2]"},
		{
			"two cycles at once", "2pl", three + "W(T1,x5,1) R(T2,x7) R(T3,x7) R(T2,x5) R(T3,x5) W(T1,x7,1)",
			"T2:x7=70@8 T3:x7=70@8 T2?lock-conflict[T1] T3?lock-conflict[T1] T1?lock-conflict[T2,T3] T2-deadlock[T1,T2] T3-deadlock[T1,T3]",
		},
		{
			"deadlock after recovery", "2pl", two + "W(T2,x5,1) fail(8) W(T1,x7,1) W(T2,x7,1) R(T1,x5) recover(8)",
			"T1?unavailable T2?unavailable T2?lock-conflict[T1] T1?lock-conflict[T2] T2-deadlock[T1,T2] T1:x5=50@6",
		},
		{
			"deferred instruction passes no waiter", "2pl", two + "fail(8) R(T1,x7) R(T2,x17) W(T1,x17,1) recover(8)",
			"T1?unavailable T2?unavailable T1:x7=70@8 T2:x17=170@8 T1?lock-conflict[T2]",
		},

		{"older waits, younger dies", "2pl-waitdie", three + "W(T2,x7,1) R(T1,x7) R(T3,x7) end(T2)", "T1?lock-conflict[T2] T3-wait-die[T2] T2+ T1:x7=1@8"},
		{"dies behind an older waiter", "2pl-waitdie", three + "W(T3,x7,1) W(T1,x7,1) W(T2,x7,1)", "T1?lock-conflict[T3] T2-wait-die[T3,T1]"},

		{"first committer, not first updater", "ssi", two + "W(T1,x7,1) W(T2,x7,2) end(T2) end(T1)", "T2+ T1-first-committer-wins[T2]"},
		{"aborted writer does not count", "ssi", two + "W(T1,x6,1) fail(3) W(T2,x6,2) end(T1) end(T2)", "T1-site-failure T2+"},
		{"write skew", "ssi", two + "R(T1,x5) R(T2,x7) W(T1,x7,1) W(T2,x5,1) end(T2) end(T1)", "T1:x5=50@6 T2:x7=70@8 T2+ T1-rw-cycle[T1,T2]"},
		{"two rw edges without a cycle", "ssi", three + "R(T1,x5) W(T2,x5,1) R(T2,x7) W(T3,x7,1) end(T3) end(T2) end(T1)", "T1:x5=50@6 T2:x7=70@8 T3+ T2+ T1+"},
		{
			"read-only anomaly", "ssi", two + "R(T1,x5) W(T2,x5,1) end(T2) begin(T3) W(T1,x7,1) end(T1) R(T3,x5) R(T3,x7) end(T3)",
			"T1:x5=50@6 T2+ T1+ T3:x5=1@6 T3:x7=70@8 T3-rw-cycle[T3,T1,T2]",
		},
		{
			"cycle with a ww edge", "ssi", two + "R(T1,x5) W(T2,x5,1) end(T2) begin(T3) R(T3,x7) W(T3,x5,2) end(T3) W(T1,x7,1) end(T1)",
			"T1:x5=50@6 T2+ T3:x7=70@8 T3+ T1-rw-cycle[T1,T2,T3]",
		},
	} {
		for _, r := range mustRun(t, c.text, strings.Fields(c.protocols)...) {
			if got := events(r); got != c.want || !r.Serializable {
				t.Errorf("%s, %s: serializable %t\n got %s\nwant %s", c.name, r.Protocol, r.Serializable, got, c.want)
			}
		}
	}
}

func randomTest(rnd *rand.Rand, failures bool) string {
	var b strings.Builder
	open, next := []int{}, 1
	for step := range 40 {
		i, x := rnd.IntN(max(1, len(open))), 1+rnd.IntN(4)
		switch k := rnd.IntN(12); {
		case len(open) < 2 || k == 0:
			fmt.Fprintf(&b, "%s(T%d)\n", []verb{begin, begin, begin, beginRO}[rnd.IntN(4)], next)
			open, next = append(open, next), next+1
		case k < 5:
			fmt.Fprintf(&b, "R(T%d,x%d)\n", open[i], x)
		case k < 8:
			fmt.Fprintf(&b, "W(T%d,x%d,%d)\n", open[i], x, 1000+step)
		case k < 10:
			fmt.Fprintf(&b, "end(T%d)\n", open[i])
			open = slices.Delete(open, i, i+1)
		case failures:
			for s := x; s <= numSites; s += 1 + rnd.IntN(2) {
				fmt.Fprintf(&b, "%s(%d)\n", []verb{failSite, recoverSite}[k-10], s)
			}
		}
	}
	for _, n := range open {
		fmt.Fprintf(&b, "end(T%d)\n", n)
	}
	return b.String()
}

// Every run is serializable and, unless a site is missing, ends every transaction.
func TestRandomTests(t *testing.T) {
	rnd := rand.New(rand.NewPCG(1, 2))
	seen := map[trace.Cause]bool{}
	for i := range 100 {
		text := randomTest(rnd, i%2 == 0)
		for _, r := range mustRun(t, text, Protocols()...) {
			open := map[trace.Cause]bool{}
			for _, x := range r.Transactions {
				seen[x.Cause] = true
				open[x.Cause] = open[x.Cause] || x.Status == trace.StatusBlocked
			}
			if !r.Serializable || open[trace.LockConflict] && !open[trace.SiteUnavailable] {
				t.Fatalf("%s: %v %v\n%s", r.Protocol, r.Anomalies, r.Transactions, text)
			}
		}
	}
	for _, reason := range []trace.Cause{"deadlock", "wait-die", trace.SiteFailure, trace.NoSnapshot, trace.FirstCommitterWins, trace.RWCycle} {
		if !seen[reason] {
			t.Errorf("no transaction aborted with reason %s", reason)
		}
	}
}

func TestCheckFindsWriteSkew(t *testing.T) {
	var txns []*txn
	for i, name := range []string{"T1", "T2"} {
		x := &txn{name: name, ended: moment{tick: 1 + i}, outcome: Outcome{Status: trace.StatusCommitted}}
		x.reads[1+i], x.writes[2-i] = &version{}, &pendingWrite{version: &version{number: 1}}
		txns = append(txns, x)
	}
	if ok, anomalies := check(txns); ok || len(anomalies) != 1 || !strings.Contains(anomalies[0], "write skew") {
		t.Errorf("serializable %t, anomalies %q", ok, anomalies)
	}
}
