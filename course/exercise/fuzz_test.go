package exercise

import (
	"encoding/json"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"interleave/internal/base/layout"
	"interleave/txnproto/schedule"
	"interleave/txnproto/schedule/notation"
)

func FuzzExercise(f *testing.F) {
	for _, seed := range []string{
		"T1:S(P), T2:X(Q), T2:X(P), T1:X(Q)", "R1(P,Q); R2(Q,S); V1; V2; W1(Q); W2(S)", "RTM(v)=14 WTM(v)=6\nr(v,3) w(v,12)",
		"T: x = read(j); U: write(j, 44)", "T      U\nlock-S(A)\n       ul(A)\nunlock(A)", "RS(T1)={A} WS(T1)={B} start1 V1 fin1",
		"hierarchy: db(f(a, r1..r3)); f > b\nIS1(db) SIX1(f) w1(a) u1(db)", "hierarchy:\n db\n  f\n   a, b\nr1(f) w2(a) w1(b) c1",
		"TS(T2)<TS(T1) rl₁[x] wl1[x] IX2(x) c1 wu1[x] ru1[x] a2", "| time | t1 | t2 |\n| T1 | | S(A) |\n| T2 | X(A) | |\n| LM | g | b |",
	} {
		f.Add(seed)
	}
	f.Fuzz(check)
}

// TestRandomExercises checks random interleavings of random transactions.
func TestRandomExercises(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 1))
	for n := range 40 {
		var programs [][]string
		for txn := 1; txn <= 4; txn++ {
			op := func(name string) string { return fmt.Sprintf("%s%d(%c)", name, txn, 'A'+r.IntN(3)) }
			program := []string{op("r"), op("r"), fmt.Sprint("v", txn), op("w"), op("w")}
			if n%2 == 0 {
				program = nil
				for range 5 {
					program = append(program, op([]string{"sl", "sl", "xl", "xl", "lock-U", "ix", "unlock", "downgrade", "r"}[r.IntN(9)]))
				}
				program = append(program, fmt.Sprint([]string{"c", "a"}[r.IntN(2)], txn))
			}
			programs = append(programs, program)
		}
		var steps []string
		for len(programs) > 0 {
			i := r.IntN(len(programs))
			if steps, programs[i] = append(steps, programs[i][0]), programs[i][1:]; len(programs[i]) == 0 {
				programs = slices.Delete(programs, i, i+1)
			}
		}
		answerTo(t, strings.Join(steps, " "))
		check(t, strings.Join(steps, " "))
	}
}

// check runs a text under every protocol, if it is an exercise, and tests the results against the definitions.
func check(t *testing.T, text string) {
	_, e, _, err := schedule.ParseExercise(text)
	if syntax := (*schedule.SyntaxError)(nil); err != nil && (!errors.As(err, &syntax) || syntax.Error() == "") {
		t.Fatalf("%q: %v is not a syntax error", text, err)
	}
	if e == nil {
		return
	}
	a := New(e)
	for _, protocol := range Protocols(e.Kind) {
		if err := a.Run(protocol, Options{Explain: true}); err != nil && !errors.Is(err, ErrOverlap) && !e.Unordered {
			t.Fatal(err)
		}
	}
	report := a.Report(layout.Styler{})
	if _, err := json.Marshal(a); err != nil {
		t.Fatal(err)
	}
	for _, r := range a.Runs {
		problem := validationProblem(r)
		if e.Kind == notation.Locking {
			problem = lockProblem(a, r)
		}
		if problem != "" {
			t.Fatalf("%q under %s: %s\n%s", text, r.Protocol, problem, report)
		}
	}
}

// validationProblem compares the controller's decisions with the intersections that are shown.
func validationProblem(r *Run) string {
	for i, s := range r.Steps {
		conflict := slices.ContainsFunc(s.Comparisons, func(c Comparison) bool { return len(c.Common) > 0 })
		kills := i+1 < len(r.Steps) && r.Steps[i+1].Decision == Aborted && s.Decision == Valid
		if conflict != (s.Decision == Invalid || kills) {
			return fmt.Sprintf("step %d is %s", s.Number, s.Decision)
		}
	}
	return ""
}

// lockProblem tests that what a run has executed is legal, and that it interferes only with what is not.
func lockProblem(a *Answer, r *Run) string {
	executed, interferes := &notation.Exercise{Kind: notation.Locking}, false
	for _, s := range r.Steps {
		switch s.Decision {
		case Done, Granted, Released:
			executed.Steps = append(executed.Steps, s.op)
		case Aborted:
			executed.Steps, interferes = append(executed.Steps, notation.Step{Action: notation.Abort, Txn: s.op.Txn}), true
			if (s.Reason == "deadlock") != (s.Cycle != nil) {
				return "a deadlock without a cycle"
			}
			if (s.Reason == "wounded" || s.Reason == "wait-die") != (s.By != nil) {
				return "an abort by age without the older transaction"
			}
		case Blocked, Deadlock, Deferred, NotRun, Valid, Invalid:
			interferes = true
		}
	}
	switch legal := checkDiscipline(executed).Legal; {
	case r.Stuck:
		return "a deadlock remains"
	case !legal.Holds:
		return legal.Because
	case interferes == a.Discipline.Legal.Holds:
		return "the run contradicts the test for legality"
	}
	return ""
}
