package cli

import (
	"encoding/json"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"interleave/sim"
	"interleave/sim/stepwise/trace"
)

const (
	commitBitExercise = "b1 b2 b3 b4 w1(m) r4(m) w2(n) w3(n) r2(n)"
	hiddenWait        = "w1(p) r2(q) r2(p) w3(q) r1(q) c1 c2 c3"
	implicitLock      = "T1: IS(shop) S(orders) r(row7) unlock(orders) unlock(shop)"
)

func TestTextbookAnswerComesFirst(t *testing.T) {
	for _, c := range []struct {
		text, flags string
		code        int
		inOrder     []string
	}{
		{"TS(Ti)=i w1(m) r2(m) w1(m) c1 c2", "--protocol mvto", 0, []string{
			"2 r(m) accepted; reads m@1 from T1", "3 w(m) REJECTED", "T1 rolled back, T2 rolled back", "The simulator differs", "5 commit committed",
		}},
		{commitBitExercise, "", 0, []string{"to-commit-bit delays r4(m), rolls back T2 at r2(n)", "Outcome by protocol"}},
		{commitBitExercise, "--protocol TO-COMMIT-BIT", 0, []string{"6 r(m) delayed", "9 r(n) REJECTED: TS(T2)=2 < WTS(n)=3"}},
		{commitBitExercise, "--protocol commit_bits", 2, []string{"--protocol to-commit-bit"}},
		{implicitLock, "", 0, []string{"T1 is well formed: not checked", "hierarchy: db("}},
		{"hierarchy: shop(orders(row7))\n" + implicitLock, "", 0, []string{"yes T1 is well formed"}},
		{hiddenWait, "--protocol 2pl", 0, []string{"5 r(q) blocks on q, waiting for T3", "w(q) ABORTED: deadlock", "r(q) resumes"}},
		{"RTS(x)=0 WTS(x)=0; w(x,8) r(x,6)", "--protocol to", 0, []string{"2 r(x) REJECTED: TS(T6)=6 < WTS(x)=8"}},
		{"r1(x) r2(x) w1(x)", "--protocol to", 0, []string{"3 w(x) REJECTED", "The simulator makes the same decisions. executed", "end of the schedule: T2."}},
		{"r1(y) r2(z) r3(x) w2(x) w1(x) w2(y) c1 c2", "--protocol to", 0, []string{"not run c1, w2(y) c2 executed"}},
		{"r1(x) w2(x) c2 w1(y)", "--protocol occ", 0, []string{"commit ABORTED", "end of the schedule: T1."}},
		{"w1(x) w2(x) c2 c1", "--protocol to-commit-bit", 0, []string{"2 w(x) accepted", "Some courses delay w2(x) until T1 ends, as to-strict does."}},
		{"w1(x) w2(x) c2 c1", "--protocol to-strict", 0, []string{"2 w(x) delayed"}},
		{"r6(A) w11(A) r10(A)", "--protocol to-commit-bit", 0, []string{"start with TS(Ti)=i"}},
		{"sl1(A) xl0(A)", "--protocol 2pl-waitdie", 0, []string{"with TS(T0)=1 TS(T1)=2"}},
		{"sl1(A) xl2(A)", "--explain", 0, []string{"| A: T1 S | waiting: T2 X"}},
		{"sl1(A) xl2(A)", "--explain --classify", 2, []string{"classify: cannot be combined with --explain"}},
		{validationSteps, "--explain", 0, []string{"occ-parallel", " | "}},
		{"begin(T1) fail(2) W(T1,x2,5)", "--explain", 0, []string{"| down: site 2"}},
		{"sl1(A) xl2(A)", "--waits " + filepath.Join(t.TempDir(), "waits.dot"), 0, []string{"T2 waits for T1 on A"}},
		{"r1(A) w2(A)", "--explain", 2, []string{"explain: requires --protocol"}},
		{"w1(j) w2(k) w1(k) r2(j)", "--protocol to-commit-bit", 1, []string{"DEADLOCK T2 → T1 → T2"}},
		{"w1(j) w2(k) w1(k) r2(j)", "", 0, []string{"delays r2(j) in a deadlock"}},
		{commitBitExercise, "--protocol to-commit-bit --retry", 2, []string{"retry: does not apply to to-commit-bit"}},
		{commitBitExercise, "--protocol to-commit-bit --param to-commit-bit.victim=oldest", 2, []string{"has no parameters"}},
	} {
		out, errs, code := command(sim.Run, c.text, append([]string{"schedule", "--file", "-"}, strings.Fields(c.flags)...)...)
		rest := strings.Join(strings.Fields(errs+out), " ")
		for _, want := range c.inOrder {
			var found bool
			if _, rest, found = strings.Cut(rest, want); !found || code != c.code {
				t.Fatalf("%s %s: exit %d, want %d and %q in order:\n%s%s", c.text, c.flags, code, c.code, c.inOrder, errs, out)
			}
		}
	}
	if _, errs, code := command(sim.Run, "", "run", "--protocol", "to-commit-bit"); code != 2 || !strings.Contains(errs, "simulate schedule") {
		t.Errorf("run: exit %d: %s", code, errs)
	}
}

// firstTrace returns the trace of the first run in the JSON output.
func firstTrace(t *testing.T, text, protocol string, flags ...string) []trace.Step {
	t.Helper()
	type run struct{ Trace []trace.Step }
	var doc struct {
		Textbook, Runs []run
		Exercise       struct{ Runs []run }
	}
	out, errs, _ := command(sim.Run, "", append([]string{"schedule", text, "--protocol", protocol, "--format", "json"}, flags...)...)
	if err := json.Unmarshal([]byte(out), &doc); err != nil {
		t.Fatal(err, errs)
	}
	return slices.Concat(doc.Textbook, doc.Runs, doc.Exercise.Runs)[0].Trace
}

func aborts(s trace.Step) bool {
	return s.Decision == trace.Aborted || s.Decision == trace.RolledBack || s.Decision == trace.Unrecoverable
}

func TestAbortByAgeHasItsOperands(t *testing.T) {
	const cycle = "xl1(A) xl2(B) xl3(C) xl1(B) xl2(C) xl3(A)"
	for _, c := range []struct{ text, flags, want string }{
		{"sl1(A) sl2(A) xl1(A)", "2pl-woundwait", "wounded T1 TS(T2)=2 > TS(T1)=1"},
		{"b1 b2 xl3(A) xl2(A) xl1(A)", "2pl-woundwait", "wounded T2 TS(T3)=3 > TS(T2)=2"},
		{"sl1(A) xl2(A)", "2pl-waitdie", "wait-die T1 TS(T2)=2 > TS(T1)=1"},
		{cycle, "2pl", "deadlock <nil> TS(T3)=3 > TS(T1)=1, TS(T3)=3 > TS(T2)=2"},
		{cycle, "2pl --param victim=oldest", "deadlock <nil> TS(T1)=1 < TS(T2)=2, TS(T1)=1 < TS(T3)=3"},
		{"w1(A) w2(A)", "2pl-waitdie", "wait-die T1 TS(T2)=2 > TS(T1)=1"},
		{"r1(A) r2(A) w1(A) w2(A) c1", "spanner", "wounded T1 TS(T2)=2 > TS(T1)=1"},
	} {
		flags := strings.Fields(c.flags)
		steps := firstTrace(t, c.text, flags[0], flags[1:]...)
		r := steps[slices.IndexFunc(steps, aborts)].Reason
		if got := fmt.Sprintf("%s %v %s", r.Kind, r.By, trace.List(r.Comparisons)); got != c.want {
			t.Errorf("%s under %s: %s, want %s", c.text, c.flags, got, c.want)
		}
	}
}

func TestStateBeforeEveryAbort(t *testing.T) {
	const holds = `"holders":[{"transaction":1,"mode":"X"}]`
	for _, c := range []struct{ text, protocol, want string }{
		{"b1 b2 b3 w2(x) w1(x) r3(x) a2 r1(y) w3(y) c1", "to-commit-bit", `"wts":2,"commit_bit":false`},
		{"RTS(x)=5 w1(x)", "to", `"rts":5`},
		{"w1(x) r2(x) c2 a1", "mvto", `"transaction":2,"status":"committed"`},
		{"w1(x) w2(x) a1", "2pl", holds},
		{"w2(x) w1(x) a1 c2", "2pl", holds},
		{"u1(x) u2(x) a1", "spanner", holds},
		{"xl1(x) xl2(x) a1", "2pl", holds},
		{"R1(A) R2(A) V2 a1", "occ", `"read_set":["A"]`},
	} {
		steps := slices.DeleteFunc(firstTrace(t, c.text, c.protocol), func(s trace.Step) bool { return !aborts(s) })
		if len(steps) == 0 {
			t.Errorf("%s under %s: no abort", c.text, c.protocol)
		}
		for _, s := range steps {
			if before, _ := json.Marshal(s.Before); !strings.Contains(string(before), c.want) {
				t.Errorf("%s under %s: %s before %s, want %s", c.text, c.protocol, before, s.Op.Text, c.want)
			}
		}
	}
}

// One type decodes the trace of every kind of run.
func TestEveryRunHasATypedTrace(t *testing.T) {
	for _, c := range []struct{ text, protocol, reason string }{
		{commitBitExercise, "to-commit-bit", "ts-order"},
		{hiddenWait, "2pl", "deadlock"},
		{lockRequests, "2pl", "deadlock"},
		{validationSteps, "occ-parallel", "validation"},
	} {
		victims := 0
		for _, s := range firstTrace(t, c.text, c.protocol) {
			if s.State == nil || (s.Before != nil) != aborts(s) {
				t.Fatalf("%s: %s lacks a state", c.text, s.Op.Text)
			}
			if s.Decision != trace.Aborted {
				continue
			}
			if victims++; string(s.Reason.Kind) != c.reason || (trace.CycleThrough(s.Txn, s.Before.Waits) != nil) != (c.reason == "deadlock") {
				t.Errorf("%s: %+v after %+v", c.text, s.Reason, s.Before)
			}
		}
		if victims != 1 {
			t.Errorf("%s: %d aborts, want 1", c.text, victims)
		}
	}
}
