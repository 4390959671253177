package schedule

import (
	"strings"
	"testing"
)

// notations are ways to write r1(x) w2(x) c1 c2.
var notations = []string{
	"r1 (x);\nw2 (x); // second\ne1;\ne2;",
	"r1(x) e1 w2(x) c1 c2 e2",
	"r 1 (x) w 2 (x) c 1 c 2",
	"r 1 (x)           c 1\n         w 2 (x)       c 2",
	"R(T1,x)           C(T1)\n         W(T2,x)        C(T2)",
	"R 1 x\nW 2 x\nC 1\nC 2",
	"R(T1,x)\nW(T2, x)\nend(T1)\ncommit(2)",
	"T1 READ  x\nT2 WRITE x\nT1 COMMIT\nT2 COMMIT",
	"T1\tREAD\tx\r\nT2\tWRITE\tx\r\nT1\tCOMMIT\r\nT2\tCOMMIT\r\n",
	"T1 READ x T2 WRITE x T1 COMMIT T2 COMMIT",
	"T1 READ x\nT2 WRITE x\nCOMMIT T1\nCOMMIT T2",
	"T1,R,x\nT2,W,x\nT1,C\nT2,C",
	"T1: read_item(x); T2: write_item(x); T1: end; T2: end",
	"TRANS:T1,T2\nDATA:x,y\nSCHEDULE:\nT1:R(x);\nT2:W(x);\nT1:C;\nT2:C;",
	"2\nx y\nR1(x)\nW2(x)\nC1\nC2",
	"T1 T2\nx, y\nr1(x) w2(x) c1 c2",
	"Transactions = {T1, T2}\nData items: x\nSchedule 1: r1(x) → w2(x) -> c1, c2.",
	`$r_1(x)$ $w_{2}[x]$ $c_1$ $c_{2}$ % note \\ r3(y)`,
	`$$S_{1}' = \langle \text{r}_1(x)\, w_2\left(x\right) \quad c_1\ c_2 \rangle$$`,
	`\begin{tabular}{l|l} $T_1$ & $T_2$ \\ \hline r(x) & \\ & w(x) \\ c & \\ & c \end{tabular}`,
	"“r₁\u00a0(x) w\u200b2（x）； c1 c2”",
	"T1: r(x) c\nT2 = w2(x) c2\nS: r1(x) w2(x) c1 c2",
	"S1: r1(x) w2(x) c1 c2",
	"r1(x) --> w2(x) ---> c1-->c2 --> a comment",
	"r1(x) w2(x) -- w3(x)\n-- w4(x)\nc1 c2",
	"| T1 | T2 |\n|---|---|\n| r(x) | -- |\n| -- | w(x) |\n| c | -- |\n| -- | c |",
	"1. r1(x)\n2. w2(x)\n3) c1\n4) c2",
	"1. r1(x) w2(x)\n2. Com1\n3. Com2",
	"𝑟₁(𝑥) 𝑤𝟐(𝑥) 𝑐1 𝐜2",
	"| Time | T1 | T2 |\n| t1 | r(x) | |\n| t2 | | w(x) |\n| t3 | c | |\n| t4 | | c |",
	"Time  T1    T2\nt1    r(x)\nt2          w(x)\nt3    c\nt4          c",
	"T1 T2\nr1(x)\nw2(x)\nc1\nc2",
	`$R_{T_1}(x) W_{T2}(x) c_1 c_2$`,
}

func TestNotations(t *testing.T) {
	cases := map[string]string{
		"x=−5; w1(x=x–1)":             "init x=-5; w1(x=x-1)",
		"begin(T1) W(T1,x8,88)":       "b1 w1(x8=88)",
		"T1 WRITE A 5\nT2 READ A":     "w1(A=5) r2(A)",
		"r 1 (x) u 2 (x)":             "r1(x) u2(x)",
		"0s: T1: r(x) u 1s: c 2s: c2": "0s: u1(x)\n1s: c1\n2s: c2",
		"e1=4; T1: w(2,5)":            "init e1=4; w1(2=5)",
		"S1(A) U1(A) RB1(A)":          "s1(A) u1(A) rb1(A)",
		"s1(p) r1(A) u1(A)":           "s1(p) r1(A) u1(A)",
		"s1(A) w1(A) rel1(A)":         "s1(A) w1(A) rel1(A)",
		"sp1(A) r1(A) rel1(A)":        "sp1(A) r1(A) rel1(A)",
		"st1; w1(x,v)":                "b1 w1(x=v)",
		"r1(y) w1(x,y+1) w1(x=y)":     "r1(y) w1(x=y+1) w1(x=y)",
		"savepoint1(A) u1(A)":         "sp1(A) u1(A)",
	}
	for _, text := range notations {
		cases[text] = "r1(x) w2(x) c1 c2"
	}
	for text, want := range cases {
		s, err := Parse(text)
		if err != nil {
			t.Errorf("%q: %v", text, err)
		} else if s.Name = ""; s.String() != want {
			t.Errorf("%q is read as %q, want %q", text, s, want)
		}
	}
}

func TestAmbiguousNotations(t *testing.T) {
	for text, want := range map[string]string{
		"S1(A) R1(A) U1(A)":                     "a shared lock or a savepoint",
		"S1(A) R1(A) C1 U1(A)":                  "a shared lock or a savepoint",
		"T1: S(A) R(A) U(A)":                    "a shared lock or a savepoint",
		"X1(A) W1(A) U1(A)":                     "explicit lock operations",
		"T1 lock-S(A)":                          "explicit lock operations",
		"T1: read_lock(A)":                      "explicit lock operations",
		"$r_1[x] ru_1[x]$":                      "explicit lock operations",
		"w(x,1)":                                "a value or the transaction",
		"S1(A) R1(A) REL1(A)":                   "a shared lock or a savepoint",
		"r2(B) w1(A,B)":                         "write w1(A=B) or w1(A) w1(B)",
		"r1(A,B)":                               "a read takes one item",
		"T1 T2\nR(A)\nW(A)":                     "removed the indentation",
		"1. r1(x) w2(x)\n2. w2(y) r1(y)":        "may begin a second schedule",
		"H1 = w1(x)\nH2 = r2(x)":                "names a second schedule",
		"T1,T2\nx,y\nr1(x) w2(z)":               "lacks the item z",
		"1 R A":                                 "unexpected number 1",
		"x=1,000; r1(x)":                        "unexpected number 000",
		"r1 w2":                                 "is ambiguous here",
		"S1: r1(x)\nS2: r1(y)":                  "one schedule at a time",
		"read x\nw1(y)":                         "missing transaction number",
		"T1     T2\nr1(x)  w2(x)":               "ambiguous order",
		"$T_1$   $T_2$\n$r(x)$\n        $w(x)$": "LaTeX",
		"$T_1$: r(x)\n$T_2$:       w(x)":        "LaTeX",
		`$r_1(x)\quad \foo$`:                    "column 14",
	} {
		_, err := Parse(text)
		if checkSyntaxError(t, text, err); !strings.Contains(err.Error(), want) {
			t.Errorf("%q: %v, want %q", text, err, want)
		}
	}
}

func TestAmbiguousDashes(t *testing.T) {
	for _, text := range []string{
		"r1(x) -- w2(x) -- w1(x)",
		"T1    T2\nr(x)  --\n--    w(x)",
		"T1 | T2\nr(x) | --\n-- | w(x)",
		"T1: r(x)  --    w(x)\nT2: --    w(x)",
	} {
		if _, err := Parse(text); err == nil || !strings.Contains(err.Error(), "-- is ambiguous") {
			t.Errorf("%q: %v", text, err)
		}
	}
}

func TestWarnings(t *testing.T) {
	for text, want := range map[string]string{
		"R1(A) W1(A) U1(A) R2(A)":      "u1(A) is a read for update, not an unlock",
		"r1(x0) w1(x1) c1 r2(x1)":      "x0 and x1 are different items, not versions",
		"$r_1(x_0) w_2(x_2) r_1(y_0)$": "x_0 and x_2 are different items, not versions",
		"r1(x) w2(X)":                  "X and x are different items",
		"r1(x_1) w2(x1)":               "x1 and x_1 are different items",
		"r1(x) u1(x) w1(x) u2(x)":      "",
		"w1(x1) w2(x2)":                "",
		"r1(x1) w1(x1) r2(x2) w2(x2)":  "",
		"r1(x0) w1(x1) w2(x1)":         "",
	} {
		s, err := Parse(text)
		if err != nil {
			t.Fatal(err)
		}
		got := strings.Join(s.Warnings(), " ")
		if !strings.HasPrefix(got, want) || want == "" && got != "" || !strings.HasPrefix(Classify(s, Options{}).Notes[0], got) {
			t.Errorf("%q: %q, want %q, also in the notes", text, got, want)
		}
	}
}
