package schedule

import (
	"fmt"
	"strings"
	"testing"
)

// readExercise returns the canonical form of what ParseExercise reads.
func readExercise(text string) (string, error) {
	switch s, e, _, err := ParseExercise(text); {
	case err != nil:
		return "", err
	case e != nil && e.Timestamps != nil:
		return fmt.Sprint(e.Timestamps, " ", e), nil
	case e != nil:
		return e.String(), nil
	case s.TxnNames != nil:
		return fmt.Sprint(s.TxnNames, " ", s), nil
	default:
		return s.String(), nil
	}
}

func wantExercises(t *testing.T, cases map[string]string) {
	t.Helper()
	for text, want := range cases {
		for _, text := range []string{text, strings.ReplaceAll(text, "\n", "\r\n") + "\r\n"} {
			if got, err := readExercise(text); err != nil || got != want {
				t.Errorf("%q is read as %q (%v), want %q", text, got, err, want)
			}
		}
	}
}

func TestLockNotations(t *testing.T) {
	const want = "lock-S1(A) lock-X2(B) unlock1(A)"
	cases := map[string]string{
		"l1(A) r1(A) c1 u1(A)":                      "lock-X1(A) r1(A) c1 unlock1(A)",
		"rl1[x] wl1[x] wu1[x] ru1[x]":               "lock-S1(x) lock-X1(x) unlock-X1(x) unlock-S1(x)",
		"sl1(A) upgrade1(A) downgrade1(A)":          "lock-S1(A) lock-X1(A) downgrade1(A)",
		"ul1(A) r1(A) xl1(A) u1(A)":                 "lock-U1(A) r1(A) lock-X1(A) unlock1(A)",
		"H = l1(P); P = P + 2; u1(P); u1(Q);\\\nc1": "lock-X1(P) unlock1(P) unlock1(Q) c1",
		`\begin{array}{|l|c|c|} \text{time} & t_1 & t_2 \\ T_1 & & \mathrm{~S}(\mathrm{~P}) \\ T_2 & X(P) & \\ L M & g & \end{array}`: "lock-X2(P) lock-S1(P)",
		"U1(A) X1(A)":                                                          "lock-U1(A) lock-X1(A)",
		"IS1(R) IX2(R) SIX3(R) lock-IX4(R)":                                    "lock-IS1(R) lock-IX2(R) lock-SIX3(R) lock-IX4(R)",
		"X1(A,B)":                                                              "lock-X1(A) lock-X1(B)",
		"X1(S) S1(X) X2(v1) r1(x1) T2 READ v1":                                 "lock-X1(S) lock-S1(X) lock-X2(v1) r1(x1) r2(v1)",
		"TS(T1)=5 TS(T2)=3 X1(A) X2(A)":                                        "map[1:5 2:3] lock-X1(A) lock-X2(A)",
		"T1: lock-X(B); read(B); B := B - 50; write(B)":                        "lock-X1(B) r1(B) w1(B)",
		"T1: X(A) r(A) A := A + 1 unlock(A); display(A)":                       "lock-X1(A) r1(A) unlock1(A)",
		"S1: T1:S(A), T2:X(A), T1:Commit # T3:X(A)":                            "lock-S1(A) lock-X2(A) c1",
		"| time | t1 | t2 |\n| T1 | | S(A) |\n| T2 | X(A) | |\n| LM | g | b |": "lock-X2(A) lock-S1(A)",
	}
	for _, text := range []string{
		want, "S1(A) X2(B) U1(A)", "s1(A);x2(B);u1(A);", "T1:S(A), T2:X(B), T1:U(A)", "sl1(A); xl2(B); ul1(A)", "S1(A)X2(B)U1(A)",
		"S₁(A) X₂(B) U₁(A)", `$sl_1(A)\, xl_{2}(B)\, u_1(A)$`, "rl1[A] wl2[B] ul1[A]", "LS1(A) LX2(B) REL1(A)", "Ｓ１（Ａ） X2(B) U1(A)",
		"T1: lock-S(A) T2: Lock_X(B) T1: UNLOCK(A)", "T1 read_lock(A)\nT2 write_lock(B)\nT1 unlock(A)", "S(T1,A) X(T2, B) U(T1,A)",
		"T1: RLOCK A\nT2: WLOCK B\nT1: UNLOCK A", "lock1(A,S) lock2(B, X) unlock1(A)", "slock(A,T1) xlock(B,T2) unlock(A,T1)",
		"T1: S-LOCK(A)\nT2: X-LOCK(B)\nT1: UNLOCK(A)", "1. S1(A)\n2. X2(B)\n3. U1(A)", "S 1 (A) X 2 (B) U 1 (A)", "l1-S(A) l2-X(B) u1(A)",
		"T1: shared lock(A); T2: lock X(B); T1: release(A)", "T1: lock-S(A)              unlock(A)\nT2:            lock-X(B)",
		"T1          T2\nlock-S(A)\n            lock-X(B)\nunlock(A)", "| T1 | T2 |\n|---|---|\n| S(A) | |\n| | X(B) |\n| U(A) | |",
		"T: S(A)       U(A)\nU:       X(B)", "T      U\nS(A)\n       X(B)\nU(A)", "sl_T(A) xl_U(B) u_T(A)",
	} {
		cases[text] = want
	}
	wantExercises(t, cases)
}

func TestValidationNotations(t *testing.T) {
	const want = "r1(A,B) r2(B) v1 v2 w1(A)"
	cases := map[string]string{
		"start1 r1(A) w1(A=5) V1 W1 V2":                            "b1 r1(A) w1(A) v1 w1 v2",
		"RS(T1)={A,B} WS(T1)=∅\nstart(T1) validate(T1) finish(T1)": "b1 r1(A,B) v1 finish1",
		"RS(T)={A}, WS(T)={B}; start(T); validate(T); fin(T)":      "b1 r1(A) w1(B) v1 finish1",
		"R_U(B) R_V(A,B) V_U V_V W_U(D)":                           "r1(B) r2(A,B) v1 v2 w1(D)",
	}
	for _, text := range []string{
		want, "R1(A,B); R2(B); V1; V2; W1(A);", "R₁(A, B) R₂(B) V₁ V₂ W₁(A)", `$R_1(A,B); R_2(B); V_{1}; V_2; W_1(A)$`,
		"r1({A,B})\nr2({B})\nval1\nvalidate T2\nw1({A})", "T1: read(A,B) T2: read(B) T1: validate T2: validate T1: write(A)",
		"R(T1,A,B) R(T2,B) V(T1) V(T2) W(T1,A)", "R1(A,B) -> R2(B) -> V1 -> V2 -> W1(A).",
		"T1        T2\nR(A,B)\n          R(B)\nvalidate\n          V\nW(A)", "T1: R(A,B)        V     W(A)\nT2:         R(B)     V",
	} {
		cases[text] = want
	}
	wantExercises(t, cases)
}

func TestLetterNames(t *testing.T) {
	const want = "[T U] r1(x) w2(x) c1"
	cases := map[string]string{
		"T: x = read(j); write(i, 33); U: write(j, 44)": "[T U] let1(x=r(j)) w1(i=33) w2(j=44)",
		"U: r(x) T: w(x)":                                   "[T U] r2(x) w1(x)",
		"TS(T)=9 TS(U)=4 T: r(x) U: w(x)":                   "[T U] TS(T1)=9 TS(T2)=4 r1(x) w2(x)",
		"T=9 U=4 T: r(x) U: w(x)":                           "[T U] TS(T1)=9 TS(T2)=4 r1(x) w2(x)",
		"U < T\nT: r(x) U: w(x)":                            "[T U] TS(T1)=2 TS(T2)=1 r1(x) w2(x)",
		"S: T: r(T) U: w(U)":                                "[T U] S: r1(T) w2(U)",
		"Ti: r(x) Tj: w(x)":                                 "[Ti Tj] r1(x) w2(x)",
		"T: openTransaction; write(i, 5); closeTransaction": "[T] b1 w1(i=5) c1",
		"T     U     x\n            5\nr(x)\n      w(x)":    "[T U] init x=5; r1(x) w2(x)",
		"TS1 > TS2; r1(x) w2(x)":                            "TS(T1)=2 TS(T2)=1 r1(x) w2(x)",
		"RTM(x)=7 WTM(x)=4\nread(x,6), write(x, 8)":         "TS(T6)=6 TS(T8)=8 RTS(x)=7 WTS(x)=4 r6(x) w8(x)",
	}
	for _, text := range []string{
		"T: r(x) U: w(x) T: commit", "r_T(x) w_U(x) c_T", "rT(x) wU(x) cT", "R(T,x) W(U,x) commit(T)", "T READ x\nU WRITE x\nT COMMIT",
		"T: r(x)       c\nU:       w(x)", "T     U\nr(x)\n      w(x)\nc", "| T | U |\n|---|---|\n| r(x) | |\n| | w(x) |\n| commit | |",
		`$r_{T}(x)\, w_{U}(x)\, c_T$`, "T:r(x)\nU:w(x)\nT:c", "Step  Transaction  Operation\n1     T            r(x)\n2     U            w(x)\n3     T            commit",
	} {
		cases[text] = want
	}
	wantExercises(t, cases)
}

// What Parse accepts keeps its meaning.
func TestExerciseKeepsReleasedMeanings(t *testing.T) {
	wantExercises(t, map[string]string{
		"s1(p) w1(x) rb1(p) c1": "s1(p) w1(x) rb1(p) c1", "S1(A) w1(A) rb1(A)": "s1(A) w1(A) rb1(A)", "U1(A) W1(A)": "u1(A) w1(A)",
		"T: r1(x) w2(x)": "T: r1(x) w2(x)", "x1=5 v1=2; r1(x1) w1(v1)": "init x1=5 v1=2; r1(x1) w1(v1)", "TA: r(x) TB: w(x)": "r1(x) w2(x)",
	})
	s, _, _, err := ParseExercise("S1(A) W2(A)")
	if err != nil || !strings.Contains(strings.Join(s.Warnings(), ""), "For a shared lock, write sl1(A)") {
		t.Errorf("no warning: %v, %v", s, err)
	}
}

func TestExerciseRefusals(t *testing.T) {
	for text, want := range map[string]string{
		"S1(A) R1(A) U1(A)":            "write sl1(A) for the lock, or sp1(A) for the savepoint",
		"T1:S(A), T2:S(A)":             "a shared lock or a savepoint",
		"s1(p) X1(A) rb1(p)":           "may be a savepoint or a shared lock",
		"X1(A) U1(A) U2(A) X2(A)":      "column 13: this may be an unlock or an update lock",
		"sl1(A) ul1(A) xl1(A)":         "an unlock or an update lock",
		"lock1(A,X) lock2(B)":          "two items, or an item and a lock mode",
		"X1(A) V1":                     "one kind of exercise",
		"X1(A) c1 X1(B)":               "column 10: T1 has already committed",
		"X1(A) r1[a..c]":               "do not apply",
		"X1(A) il2(A)":                 "incomplete lock operation: expected an operation such as S1(A)",
		"X1(A) X(B)":                   "missing transaction: expected",
		"X1(A) X2(5)":                  "expected an item name",
		"RTS(A)=5 X1(A)":               "apply only to timestamp ordering",
		"| T1 | S(A) |\n| T2 | X(A) |": "ambiguous order",
		"R1(A) V1 R1(B)":               "already validated",
		"R1(A,t) V1":                   "a second item or a local variable",
		"R1(A) V1(A)":                  "takes no items",
		"T1 > T2; X1(A) X2(A)":         "write TS(T1) < TS(T2) if T1 is older and so has the higher priority, or TS(T1) > TS(T2)",
		"s1 s2 lx1(X) lx2(X)":          "write b1 for the start, or s1(name)",
		"S1 R1(A) V1":                  "write b1 for the start",
		"t: x = read(i); u: w(i)":      "capital letter: write T for t",
		"T: r(x) u: w(x)":              "column 9: the name of a transaction must",
		"t: s(a) u: x(a)":              "write T for t",
		"r(t,x) w(u,x)":                "write T for t",
		"t     u\nr(x)\n      w(x)":    "write T for t",
		"start(u) validate(u)":         "write U for u",
		"w(x,y) w(y,x)":                "missing transaction",
		"r x\nw x":                     "missing transaction",
		"RS(T1)={A} V1":                "no start",
		"T: r(x) w(x)\nU: r(x) w(x)":   "ambiguous order",
		"r(x,6) w(x,8)":                "a value or the transaction",
		"r_a(x) r_b(x) r_c(x) r_d(x) r_e(x) r_f(x) r_g(x) r_h(x) r_i(x) r_j(x)": "at most 9",
		strings.Repeat("X1(A) ", MaxOps+1):                                      "too many operations",
		"X1(A)" + strings.Repeat(" ", maxExerciseText):                          "longer than 65536 bytes",
	} {
		got, err := readExercise(text)
		if err == nil {
			t.Errorf("%.80q is read as %q, want %q", text, got, want)
		} else if checkSyntaxError(t, text, err); !strings.Contains(err.Error(), want) {
			t.Errorf("%.80q: %v, want %q", text, err, want)
		}
	}
}
