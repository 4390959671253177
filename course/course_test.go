package course

import (
	"strings"
	"testing"

	"interleave/course/sessions"
	"interleave/sim/stepwise/trace"
	"interleave/txnproto/history"
	_ "interleave/txnproto/protocols"
)

// In each kind of input, the second transaction's write blocks on the first one's lock.
func TestEveryKindHasTheSameStep(t *testing.T) {
	for text, stepsOf := range map[string]func(Execution) []trace.Step{ // order: the cases are independent
		"w1(x2) w2(x2) c1 c2": func(x Execution) []trace.Step { return x.Simulated.Trace },
		"X1(x2) X2(x2)":       func(x Execution) []trace.Step { return x.Exercise.Runs[len(x.Exercise.Runs)-1].Trace },
		"begin(T1) begin(T2) W(T1,x2,1) W(T2,x2,2) dump()": func(x Execution) []trace.Step { return x.Tests[0].Trace },
		"create table t (n int primary key); A: begin; A: insert into t values (1); B: insert into t values (1); A: commit": func(x Execution) []trace.Step {
			return x.Interleavings[0].Trace
		},
	} {
		in, err := Read("test", text, Detect(text, Hints{}).Kind)
		if err != nil {
			t.Fatal(err)
		}
		x, err := in.Run("2pl", Options{})
		if err != nil {
			t.Fatal(err)
		}
		steps, waits := stepsOf(x), 0
		for _, s := range steps {
			if s.Decision != trace.Blocked {
				continue
			}
			waits++
			first := steps[0].Txn
			if blockers := s.Reason.Txns(false); s.Txn == first || s.Reason.Kind != trace.LockConflict || len(blockers) != 1 || blockers[0] != first {
				t.Errorf("%s: %v is blocked for the reason %+v", text, s.Txn, s.Reason)
			}
		}
		if waits != 1 {
			t.Errorf("%s: %d waits, want 1", text, waits)
		}
	}
}

func TestTitleIsNotSQL(t *testing.T) {
	for text, want := range map[string]Kind{ // order: the cases are independent
		"Exercise 4: Select the serial order\nr1(x) w2(x)": Textbook,
		"Update anomaly\nS1(x) X2(x)":                      Textbook,
		"select current_date\nT1: begin; T1: commit":       Sessions,
		"create table t (n int); A: select n from t":       Sessions,
		"T1: begin; T1: lock t; T2: begin; T2: lock t":     Sessions,
	} {
		if got := Detect(text, Hints{}).Kind; got != want {
			t.Errorf("%q is of kind %d, want %d", text, got, want)
		}
	}
}

func TestRecoveryLogIsNotSQL(t *testing.T) {
	for _, text := range []string{
		"BEGIN T1\nT1, A, 10, 20\nCOMMIT T1", "BEGIN T1\n<T1, A, 10, 20>\nCOMMIT T1", "BEGIN T1\nT1 A 5", "BEGIN T1\nWRITE T1 A 10 20",
		"BEGIN T1;\nUPDATE T1 A 10 20;\nCOMMIT T1;", "START TRANSACTION T1\nCOMMIT T1\nCHECKPOINT", "T1: BEGIN\nT1: UPDATE P1 (old: 1 new: 2)",
	} {
		if _, err := Read("test", text, Detect(text, Hints{}).Kind); err == nil || !strings.Contains(err.Error(), "recovery logs are not supported") {
			t.Errorf("%q: %v", text, err)
		}
	}
	for _, text := range []string{
		"create table log (id int, lsn int); A: select lsn from log", "T1: begin; T1: update p1 set n = 1", "begin; select 1; checkpoint;",
		"begin; insert into t values (t1, a, 4)", "begin; delete from t where lsn = 1",
	} {
		if got := Detect(text, Hints{}).Kind; got != Sessions {
			t.Errorf("%q is of kind %d, want SQL", text, got)
		}
	}
}

func TestRunLeavesTheInputUnchanged(t *testing.T) {
	in, err := Read("test", "X1(A) X2(A)", Textbook)
	if err != nil {
		t.Fatal(err)
	}
	for _, protocol := range in.Protocols() {
		x, err := in.Run(protocol, Options{})
		if err != nil {
			t.Fatal(err)
		}
		if runs := x.Exercise.Runs; len(runs) != 1 || runs[0].Protocol != protocol || len(in.Exercise.Runs) != 0 {
			t.Errorf("%s: the execution has %d runs and the input %d, want 1 and 0", protocol, len(runs), len(in.Exercise.Runs))
		}
	}
}

func TestViolationFailsOnlyUnderIsolation(t *testing.T) {
	const violation = "duplicate key"
	if !sessionsFailed(&sessions.Result{Kept: true, Promised: "snapshot", Violation: violation}) {
		t.Error("a violation under snapshot isolation does not fail")
	}
	if sessionsFailed(&sessions.Result{Kept: true, Promised: history.NoLevel.String(), Violation: violation}) {
		t.Error("a violation without isolation fails")
	}
}

func TestOnlyADeadlockFailsAScriptThatEndsBlocked(t *testing.T) {
	const start = `create table t (id int primary key, n int); insert into t values (1, 0), (2, 0);
		A: begin; A: update t set n = 1 where id = 1; B: begin; B: update t set n = 1 where id = 2; A: update t set n = 2 where id = 2;`
	const cycle = "B: update t set n = 2 where id = 1;"
	for rest, want := range map[string]string{ // order: the cases are independent
		"": "", "C: update t set n = 3 where id = 1;": "", cycle: "A B", cycle + "C: begin; A: commit; B: commit;": "A B",
	} {
		a, err := Solve(&Request{Text: start + rest, Selection: Selection{Protocols: "2pl", Params: []string{"detect=off"}}})
		if err != nil {
			t.Fatal(err)
		}
		if got := strings.Join(a.Interleavings[0][0].Deadlocked, " "); got != want || a.Failed != (want != "") {
			t.Errorf("%q: deadlocked %q, failed %t: want %q", rest, got, a.Failed, want)
		}
	}
}
