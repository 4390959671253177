package exercise

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"interleave/internal/base/layout"
	_ "interleave/txnproto/protocols"
	"interleave/txnproto/schedule"
)

func answerTo(t *testing.T, text string) *Answer {
	t.Helper()
	_, e, _, err := schedule.ParseExercise(text)
	if e == nil {
		t.Fatalf("%q is not an exercise: %v", text, err)
	}
	return New(e)
}

// decisions lists the events of a run, without the steps that need no decision: 3:blocked.
func decisions(r *Run) string {
	var out []string
	for _, s := range r.Steps {
		if s.Decision != Done {
			out = append(out, fmt.Sprintf("%d:%s", s.Number, s.Decision))
		}
	}
	return strings.Join(out, " ")
}

func TestDecisions(t *testing.T) {
	const cross = "S1(P) X2(Q) X2(P) X1(Q)"
	const overlap = "R1(A) R2(B) V1 V2 W1(C) W2(C)"
	for _, c := range []struct{ protocol, param, text, want, says string }{
		{"2pl", "", cross, "1:granted 2:granted 3:blocked 4:deadlock 3:aborted 4:granted", "DEADLOCK T1 → T2 → T1"},
		{"2pl", "victim=oldest", cross, "1:granted 2:granted 3:blocked 4:deadlock 4:aborted 3:granted", "victim (oldest)"},
		{"2pl", "detect=off", cross + " c1", "1:granted 2:granted 3:blocked 4:deadlock 5:deferred", "T1 blocked, T2 blocked"},
		{"2pl-waitdie", "", cross, "1:granted 2:granted 3:aborted 4:granted", "dies, because T1 is older"},
		{"2pl-waitdie", "", "TS(T1)=9 TS(T2)=4 " + cross, "1:granted 2:granted 3:blocked 4:aborted 3:granted", "T2 is older"},
		{"2pl-woundwait", "", cross, "1:granted 2:granted 3:blocked 4:blocked 3:aborted 4:granted", "deadlock no"},
		{"2pl-woundwait", "", "b1 X2(A) X1(A) X2(B)", "2:granted 3:blocked 0:aborted 3:granted 4:not run", "wounds T2 (holds X)"},
		{"2pl-nowait", "", cross, "1:granted 2:granted 3:aborted 4:granted", "conflicts with T1 (holds S)"},
		{"2pl", "", "S1(A) S2(A) X1(A) X2(A)", "1:granted 2:granted 3:blocked 4:deadlock 4:aborted 3:granted", "deadlock yes"},
		{"2pl", "", "S1(A) X2(A) S3(A)", "1:granted 2:blocked 3:blocked", "can finish in the order T1 T2 T3"},
		{"2pl", "", "S1(A) X2(A) X1(A)", "1:granted 2:blocked 3:granted", "upgrade from S"},
		{"2pl", "", "X1(A) S2(A) X2(B) downgrade1(A)", "1:granted 2:blocked 3:deferred 4:released 2:granted 3:granted", "resumes: granted"},
		{"2pl", "", "X1(A) c1 S2(A) u1(A)", "1:granted 3:blocked 4:released 3:granted", "also strict and rigorous"},
		{"2pl", "", "rl1(x) wl1(x) wu1(x) rl2(x) wl2(x) ru1(x)", "1:granted 2:granted 3:released 4:granted 5:blocked 6:released 5:granted", ""},
		{"2pl", "", "IX1(R) IS2(R) S3(R)", "1:granted 2:granted 3:blocked", "intention rules: not checked"},
		{"2pl", "", "ul1(A) sl2(A) ul3(A) xl1(A)", "1:granted 2:blocked 3:blocked 4:granted", "A: T1 U | waiting: T2 S, T3 U"},
		{"2pl", "", "sl2(A) ul1(A) sl2(A) xl1(A) u2(A)", "1:granted 2:granted 3:granted 4:blocked 5:released 4:granted", ""},
		{"2pl", "", "X1(A) sl2(A) lock-U3(A) sl4(A) c1", "1:granted 2:blocked 3:blocked 4:blocked 2:granted 3:granted", "T4 waits for T3"},

		{"occ-parallel", "", "R1(P,Q); R2(Q,S); V1; V2; W1(Q); W2(S)", "3:valid 4:invalid 6:not run", "RS(T2) ∩ WS(T1) = {Q,S} ∩ {Q} = {Q}"},
		{"occ-parallel", "", overlap, "3:valid 4:invalid 6:not run", "WS(T2) ∩ WS(T1) = {C} ∩ {C} = {C}"},
		{"occ", "", overlap, "3:valid 4:valid", "does not compare write sets"},
		{"occ-parallel", "", "R1(A) V1 W1(A) R2(A) V2", "2:valid 5:valid", "serial order T1 T2"},
		{"occ-parallel", "", "R1(A) b2 V1 W1(A) R2(A) V2", "3:valid 6:invalid", "T1 finished after T2 started"},
		{"occ-parallel", "", "R1(A) W1(A) V1 R2(A) V2", "3:valid 5:valid", "shows no write phases"},
		{"occ-forward", "", "R1(A) R2(A) V1 W1(A) V2", "3:valid 0:aborted 5:not run", "WS(T1) ∩ RS(T2)"},
		{"occ-forward", "policy=abort", "R1(A) R2(A) V1 W1(A) V2", "3:invalid 4:not run 5:valid", ""},
	} {
		a, opt := answerTo(t, c.text), Options{Explain: true}
		if name, value, ok := strings.Cut(c.param, "="); ok {
			opt.Param = map[string]string{name: value}
		}
		if err := a.Run(c.protocol, opt); err != nil {
			t.Fatal(err)
		}
		report := a.Report(layout.Styler{})
		if got := decisions(a.Runs[0]); got != c.want || !strings.Contains(strings.Join(strings.Fields(report), " "), c.says) {
			t.Errorf("%s under %s: %s, want %s and %q:\n%s", c.text, c.protocol, got, c.want, c.says, report)
		}
	}
}

func TestDiscipline(t *testing.T) {
	// The letters are the properties of T1: well formed, two-phase, strict and rigorous. Then legal and serializable.
	for text, want := range map[string]string{
		"sl1(A) r1(A) xl1(B) w1(B) c1":                    "WTSR LC",
		"sl1(A) r1(A) xl1(B) u1(A) w1(B) c1":              "WTS- LC",
		"xl1(A) w1(A) u1(A) c1":                           "WT-- LC",
		"sl1(A) sl1(B) u1(B) xl1(A) w1(A) c1":             "W--- LC",
		"xl1(A) downgrade1(A) sl1(B) r1(B) c1":            "W--- LC",
		"l2(A) u2(A) l1(A) r1(A)":                         "-TSR LC",
		"sl1(A) w1(A) c1":                                 "-TSR LC",
		"l1(A) l1(B) u1(A)":                               "-T-- LC",
		"l1(A) r1(A) l2(A) w2(A) w1(A)":                   "WTSR --",
		"l1(A) u1(A) l2(A) l2(B) u2(A) u2(B) l1(B) u1(B)": "W--- L-",
	} {
		d := answerTo(t, text).Discipline
		x, got := d.Transactions[0], []byte("WTSR LC")
		for i, v := range []Verdict{x.WellFormed, x.TwoPhase, x.Strict, x.Rigorous, {Holds: true}, *d.Legal, *d.Serializable} {
			if !v.Holds {
				got[i] = '-'
			}
		}
		if string(got) != want {
			t.Errorf("%s: %s, want %s", text, got, want)
		}
	}
}

func TestUnordered(t *testing.T) {
	a := answerTo(t, "T1: X(P); w(P); X(Q); unlock(P); unlock(Q).\nT2: S(P); unlock(P); X(Q); unlock(Q).")
	d := a.Discipline
	if err := a.Run("2pl", Options{}); err == nil || d.Legal != nil || !d.Transactions[0].TwoPhase.Holds || d.Transactions[1].TwoPhase.Holds {
		t.Errorf("want only T1 two-phase, and no run: %v\n%s", err, a.Report(layout.Styler{}))
	}
}

func TestRefusals(t *testing.T) {
	locks := answerTo(t, "X1(A)")
	for want, err := range map[string]error{
		"want one of 2pl, 2pl-waitdie": locks.Run("occ", Options{}),
		"has no time":                  locks.Run("2pl", Options{Param: map[string]string{"detect": "interval"}}),
		"2pl.granularity does not":     locks.Run("2pl", Options{Param: map[string]string{"granularity": "table"}}),
	} {
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%v, want %q", err, want)
		}
	}
	if err := answerTo(t, "R1(A) V1 R2(A) W1(A) V2").Run("occ-forward", Options{}); !errors.Is(err, ErrOverlap) {
		t.Errorf("%v, want ErrOverlap", err)
	}
}
