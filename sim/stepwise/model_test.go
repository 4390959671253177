package stepwise

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"interleave/internal/testutil/suite"
	"interleave/sim/stepwise/trace"
	"interleave/txnproto"
	"interleave/txnproto/schedule"
)

func runWithStates(t *testing.T, protocol, text string) *Result {
	t.Helper()
	s, err := schedule.Parse(text)
	if err != nil {
		t.Fatal(err)
	}
	r, err := Run(protocol, nil, s, Options{State: true})
	if err != nil {
		t.Fatal(err)
	}
	return r
}

func wantJSON(t *testing.T, v any, want string) {
	t.Helper()
	if got, err := json.Marshal(v); err != nil || strings.ReplaceAll(string(got), `"`, "") != want {
		t.Errorf("got  %s (%v)\nwant %s", strings.ReplaceAll(string(got), `"`, ""), err, want)
	}
}

// r1(q) queues behind w3(q), which closes a cycle. The abort of T3 ends that wait within the same call.
func TestWaitThatEndsInItsOwnStep(t *testing.T) {
	r := runWithStates(t, "2pl", "w1(p) r2(q) r2(p) w3(q) r1(q) c1 c2 c3")
	at := slices.IndexFunc(r.Trace, func(s trace.Step) bool { return s.Number == 5 })
	var got []string
	for _, s := range r.Trace[at : at+3] {
		got = append(got, fmt.Sprint(s.Op.Text, " ", s.Decision, " ", s.Reason.Kind, " ", s.Reason.Cycle))
	}
	want := []string{"r1(q) blocked lock-conflict [T1 T3 T2 T1]", "w3(q) aborted deadlock [T3 T2 T1 T3]", "r1(q) granted  []"}
	if !slices.Equal(got, want) {
		t.Fatalf("%q, want %q", got, want)
	}
	abort := r.Trace[at+1]
	wantJSON(t, abort.Before.Locks[1], "{scope:item,item:q,holders:[{transaction:2,mode:S}],queue:[{transaction:3,mode:X},{transaction:1,mode:S}]}")
	wantJSON(t, abort.Before.Waits, "[{from:2,to:1,over:p},{from:3,to:2,over:q},{from:1,to:3,over:q}]")
	wantJSON(t, abort.State.Waits, "[{from:2,to:1,over:p}]")
}

// In the first schedule the lock manager answers a victim late, and in the second the system's replies overtake
// each other.
func TestVictimFollowsItsCycle(t *testing.T) {
	for protocol, text := range map[string]string{
		"mv2pl": "d6(z) r4(y) r6(x) w3(x) w1(z) r5[x..z] w4(y) w6(y) r4[x..z] w5(z)",
		"tidb":  "r2[z..z] r5(y) w6(x) r1[x..z] r6(y) w5(z) w2(x) w2(y) w6(z) d1(z) d1(x) d5(y) w5(x)",
	} {
		if r := runWithStates(t, protocol, text); checkTrace(r.Trace) != "" || strings.Count(r.AbortsText(), "deadlock") != 2 {
			t.Errorf("%s: want two victims: %s\n%s", protocol, checkTrace(r.Trace), r.Report())
		}
	}
}

func TestTypedStates(t *testing.T) {
	last := func(r *Result, number int) trace.Step {
		return r.Trace[slices.IndexFunc(r.Trace, func(s trace.Step) bool { return s.Number == number })]
	}
	rejected := last(runWithStates(t, "to", "r1(x) r2(x) w1(x)"), 3)
	wantJSON(t, rejected.Reason, "{kind:ts-order,comparisons:[{left:{kind:TS,transaction:1,value:1},right:{kind:RTS,item:x,value:2}}]}")
	wantJSON(t, rejected.Before.Items, "[{item:x,rts:2,wts:0}]")
	wantJSON(t, last(runWithStates(t, "mvto", "x=7; w1(x=8) c1 r2(x) w3(x=9)"), 4).State.Items[0].Versions,
		"[{item:x,state:known,value:7,rts:0,wts:0,committed:true},{item:x,state:known,value:8,writer:1,rts:2,wts:1,committed:true},"+
			"{item:x,state:known,value:9,writer:3,rts:0,wts:3,committed:false}]")
	wantJSON(t, last(runWithStates(t, "si", "x=7; r2(x) w1(x=8) c1"), 3).State.Items[0].Versions,
		"[{item:x,state:known,value:7,committed:true},{item:x,state:known,value:8,writer:1,committed:true}]")
	wantJSON(t, last(runWithStates(t, "occ", "r1(x) w1(y) w2(x) c2 c1"), 5).Before.Transactions[0],
		"{transaction:1,status:active,timestamp:1,read_set:[x],write_set:[y]}")
	for _, protocol := range []string{"2pl", "innodb", "postgres", "spanner", "tidb", "cockroach"} {
		locks := last(runWithStates(t, protocol, "u1(x) u2(x) w1(x) w2(x)"), 2).State.Locks
		holds := func(q trace.LockQueue) bool { return len(q.Holders) > 0 && q.Holders[0].Txn == 1 }
		if !slices.ContainsFunc(locks, holds) {
			t.Errorf("%s: T1 holds no lock in %+v", protocol, locks)
		}
	}
}

func TestTracesExplainTheirWaits(t *testing.T) { checkRandomTraces(t, suite.Choose(t, 1, 40)) }

// checkRandomTraces tests under every protocol that each wait is visible, and that each deadlock has its cycle.
func checkRandomTraces(t *testing.T, cases int) {
	protocols := []string{"spanner", "tidb", "percolator"}
	for _, p := range txnproto.Protocols() {
		if !strings.HasPrefix(p.Name, "broken") {
			protocols = append(protocols, p.Name)
		}
	}
	deadlocks := 0
	for _, protocol := range protocols {
		random := rand.New(rand.NewPCG(5, 7))
		for range cases {
			var ops []string
			for range 18 {
				form := []string{"r%d(%c)", "r%d(%c)", "r%d(%c)", "w%d(%c)", "w%d(%c)", "w%d(%c)", "u%d(%c)", "d%d(%c)", "r%d[%c..z]"}[random.IntN(9)]
				ops = append(ops, fmt.Sprintf(form, 1+random.IntN(6), "xyz"[random.IntN(3)]))
			}
			r := runWithStates(t, protocol, strings.Join(ops, " "))
			if problem := checkTrace(r.Trace); problem != "" {
				t.Fatalf("%s: %s: %s\n%s", protocol, r.Input, problem, r.Report())
			}
			if plain, _ := Run(protocol, nil, r.schedule, Options{}); plain.Report() != r.Report() {
				t.Fatalf("%s: %s: keeping the states has changed the run", protocol, r.Input)
			}
			deadlocks += strings.Count(r.AbortsText(), "deadlock")
		}
	}
	if deadlocks == 0 {
		t.Error("no schedule has a deadlock")
	}
}

func checkTrace(steps []trace.Step) (problem string) {
	blocked := map[schedule.Txn]bool{}
	for i, s := range steps {
		locked := func(q trace.LockQueue) bool {
			return slices.ContainsFunc(q.Holders, func(l trace.LockRequest) bool { return l.Txn == s.Txn })
		}
		breaks := func(later trace.Step) bool {
			return later.Decision == trace.Aborted && slices.Contains(s.Reason.Cycle, later.Txn)
		}
		switch {
		case s.State == nil:
			problem = "has no state"
		case (s.Decision == trace.Aborted || s.Decision == trace.RolledBack) && s.Before == nil:
			problem = "has no state before it"
		case s.Resumed && s.Decision != trace.Committed && !blocked[s.Txn]:
			problem = "resumes without a wait"
		case (s.Decision == trace.Blocked || s.Decision == trace.Aborted) && s.Reason.Kind == "":
			problem = "has no reason"
		case s.Reason.Kind.Is(txnproto.Deadlock) && (s.Reason.Cycle == nil || trace.CycleThrough(s.Txn, s.Before.Waits) == nil):
			problem = "is the victim of a deadlock without a cycle"
		case s.Reason.Cycle != nil && !slices.ContainsFunc(steps[i:], breaks):
			problem = "closes a cycle that is no deadlock"
		case s.Decision == trace.Aborted && slices.ContainsFunc(s.State.Locks, locked):
			problem = "keeps its locks"
		}
		if problem != "" {
			return s.Op.Text + " " + problem
		}
		blocked[s.Txn] = s.Decision == trace.Blocked
	}
	return ""
}
