package schedule

import (
	"strings"
	"testing"
)

// timestampNotations are ways to declare TS(T1)=8 and TS(T2)=3.
var timestampNotations = []string{
	"TS(T1) = 8, TS(T2) = 3", "TS1=8 TS2=3", "T1=8 T2=3", "t1 = 8\nt2 = 3", "ts(T1) = 8; ts(T2) = 3.", "TS(1)=8 TS(2)=3",
	"TS(T_1)=8 and TS(T₂)=3", "T1: 8, T2: 3", "T1: 8\nT2: 3", "Timestamps: T1=8, T2=3", "Timestamps:\nT1 8\nT2 3",
	"TS_1=8 ts_T2=3", "TS[T1]=8 TS[T2]:=3", "timestamp(T1)=8 Timestamp of T2 = 3", "T1: TS=8\nT2: TS=3", "T1 (TS=8), T2 (TS=3)",
	"T1(8) T2(3)", "Transactions: T1 (8), T2 (3)", "T1 → 8, T2 -> 3", "Transaction 1: 8\nTransaction 2: 3", "TS: T1=8 T2=3",
	"TS(T2)=3 < TS(T1)=8", "TS(T1)=8 TS(T2)=3 TS(T3)=5 TS(T1)=8", "Assume that TS(T1)=8 and TS(T2)=3.", "TS(T1)=8 # TS(T2)=9\nTS(T2)=3",
	"T1=8 T2=3 RTS(x)=0 WTS(x)=0", "T1=8 T2=3\nInitially R-TS(x) = W-TS(x) = 0.", "T1=8 T2=3 read_TS(x)=0 RT=0 WTS_x=0",
}

func wantParsed(t *testing.T, cases map[string]string) {
	t.Helper()
	for text, want := range cases {
		s, err := Parse(text)
		if err != nil {
			t.Errorf("%q: %v", text, err)
			continue
		}
		if back, err := Parse(s.String()); s.String() != want || err != nil || back.String() != want {
			t.Errorf("%q is read as %q and then as %q (%v), want %q", text, s, back, err, want)
		}
	}
}

func wantRefused(t *testing.T, cases map[string]string) {
	t.Helper()
	for text, want := range cases {
		s, err := Parse(text)
		if err == nil {
			t.Errorf("%q is read as %q, want %q", text, s, want)
		} else if checkSyntaxError(t, text, err); !strings.Contains(err.Error(), want) {
			t.Errorf("%q: %v, want %q", text, err, want)
		}
	}
}

func TestDeclaredTimestamps(t *testing.T) {
	const want = "TS(T1)=8 TS(T2)=3 r1(x) w2(x)"
	cases := map[string]string{
		"r1(x) w2(x) with TS(T1)=8, TS(T2)=3":                                             want,
		`$TS(T_{1}) = 8$, $\text{TS}(T_2) = 3$, $r_1(x) w_2(x)$`:                          want,
		"T1 = 8\nT2 = 3\nT1: r(x)\nT2:       w(x)":                                        want,
		"T1 (TS=8)   T2 (TS=3)\nr(x)\n            w(x)":                                   want,
		"| T1(8) | T2(3) |\n| r(x) | |\n| | w(x) |":                                       want,
		"T1 (TS=8): r(x)\nT2 (TS=3):       w(x)":                                          want,
		"T1    T2    x\n8     3     RT=0\n            WT=0\nr(x)        RT=8\n      w(x)": want,
		"| | T1 | T2 |\n| TS | 8 | 3 |\n| 1 | r(x) | |\n| 2 | | w(x) |":                   want,
		"| T1 | T2 |\n| TS=8 | TS=3 |\n| r(x) | |\n| | w(x) |":                            want,
		"T1: 8\nT2: 3\nS: r1(x) w2(x)":                                                    "S: " + want,
		"T1=8 T2=3 x=5\nS 1: r1(x) w2(x)":                                                 "S1: TS(T1)=8 TS(T2)=3 init x=5; r1(x) w2(x)",
		"TS(T1)=8 TS(T2)=3 1ms: r1(x) w2(x)":                                              "TS(T1)=8 TS(T2)=3\n1ms: r1(x) w2(x)",
		"TS(T2) < TS(T1) r1(x) w2(x)":                                                     "TS(T1)=2 TS(T2)=1 r1(x) w2(x)",
		"TS(T3) > TS(T1), T2 < T1; r1(x) w2(x) c3":                                        "TS(T1)=2 TS(T2)=1 TS(T3)=3 r1(x) w2(x) c3",
		"ts(Ti) = i\nr7(x) w2(x)":                                                         "TS(T2)=2 TS(T7)=7 r7(x) w2(x)",
		"r1(x) w2(x)\nTimestamps: T1=8, T2=3":                                             want,
		// These are items.
		"t1=8 t2=3; r1(t1) r2[t1..t2]":   "init t1=8 t2=3; r1(t1) r2[t1..t2]",
		"T1=8 T2=3 t1=5; r1(t1) w2(t1)":  "TS(T1)=8 TS(T2)=3 init t1=5; r1(t1) w2(t1)",
		"init T1=8 T2=3; r1(x) w2(x)":    "init T1=8 T2=3; r1(x) w2(x)",
		"wt=5 total=7; r1(wt) w1(T1=20)": "init wt=5 total=7; r1(wt) w1(T1=20)",
		"T1: 5ms: r(x)":                  "5ms: r1(x)",
	}
	for _, d := range timestampNotations {
		cases[d+"\nr1(x) w2(x)"] = want
	}
	wantParsed(t, cases)

	refused := map[string]string{
		"r1(x) w2(x)\nT1=8 T2=3":                        "must precede the first operation",
		"r1(x) w2(x) RTS(x)=5":                          "before the first operation",
		"T1    T2\n8\nr(x)\n      w(x)":                 "no timestamp for T2",
		"| T1 | T2 | WTS(x) |\n| | | 5 |\n| r(x) | | |": "before the first operation",
		"| Txn | TS | Operation |\n| T1 | 8 | r(x) |":   "a column of timestamps",
		"8     3\nT1: r(x)\nT2:       w(x)":             "a timestamp is TS(T1)=3",
		"TS   3     8\nT1:  r(x)\nT2:        w(x)":      "times or timestamps",
		"TS(T1)<TS(T2) TS(T1)<TS(T3) r1(x) r2(x) r3(x)": "whether T2 or T3 is older",
	}
	for d, want := range map[string]string{
		"TS(T1)=8": "no timestamp for T2", "T1=8 T3=5": "no timestamp for T2",
		"T1=8 T2=8": "the same timestamp 8", "TS(T1)=TS(T2)=8": "a different timestamp",
		"T1=8 T2=3 TS(T1)=9": "T1 has two timestamps", "TS(Ti)=i TS(T1)=5": "T1 has two timestamps",
		"T1=8 T2=3 TS(T1)<TS(T2)": "contradicts", "TS(T1)<TS(T2)<TS(T1)": "older than itself",
		"T1=0 T2=3": "want 1 to 10^15", "TS(T1)=-1 TS(T2)=3": "want an integer", "TS(T1)=1.5 TS(T2)=3": "want an integer",
		"T1=9:05 T2=9:10": "want an integer", "TS(T1)<5 TS(T2)=7": "a bound", "T1 > T2": "priorities or timestamps",
		"RTS(x)=4 RTS(x)=5": "two such timestamps", "RTM(x)<7": "declare initial", "WTS(x)=-5": "from 0 to", "T1<T2 RTS_x=5": "an order cannot",
		"Timestamps: 8, 3": "declare timestamps as", "TS(A)=8": "declare timestamps as", "TS = (8, 3)": "declare timestamps as",
		"TS(T1)=1e2 TS(T2)=5": "declare timestamps as", "TS_A=8 TS_B=3": "declare timestamps as", "x_wts=5": "declare timestamps as",
		"RTS(x)=5=WTS(x)=0":   "declare initial",
		"T2 is older than T1": "declare timestamps as", "| Transaction | Timestamp |\n| T1 | 8 |": "declare timestamps as",
		"T1 T2\n8 3": "first column", "Transactions: T1, T2\n8, 3": "a timestamp is TS(T1)=3",
	} {
		refused[d+"\nr1(x) w2(x)"] = want
	}
	wantRefused(t, refused)

	s, err := Parse("p1=8 p2=3; r1(x) w2(x)")
	if err != nil || !strings.Contains(strings.Join(s.Warnings(), ""), "p1=8 is the initial value of an item, not a timestamp") {
		t.Errorf("no warning: %v, %v", s, err)
	}
}

func TestComputationSyntax(t *testing.T) {
	const want = "r1(A) let1(A=A-50) w1(A)"
	wantParsed(t, map[string]string{
		"T1            T2\nread(P)\nP := P - 7\n              read(P)\nwrite(P)": "r1(P) let1(P=P-7) r2(P) w1(P)",

		"r1(A); A := A – 50; w1(A)":                      want,
		"T1: read_item(A); A ← A − 50; write_item(A).":   want,
		"T1 read A\nT1 A = A - 50\nT1 write A":           want,
		"T1: R(A), A -= 50, W(A)":                        want,
		"r1(A) -> A <- A - 50 -> w1(A) # half":           want,
		`$r_1(A)\ A \gets A - 50\ w_1(A)$`:               want,
		"T1 | T2\n`r(A)`<br>A  :=  A  -  50<br>w(A) | -": want,

		"r1(A) A:=A-5 r2(A)\nA:=A*2 w2(A) w1(A)":                                 "r1(A) let1(A=A-5) r2(A) let2(A=A*2) w2(A) w1(A)",
		"r1(A,t) r2(A,s) s:=1 w2(A,s) t:=2 w1(A,t)":                              "let1(t=r(A)) let2(s=r(A)) let2(s=1) w2(A=s) let1(t=2) w1(A=t)",
		"T1: r(A) r2(B) B := B+1 w2(B)":                                          "r1(A) r2(B) let2(B=B+1) w2(B)",
		"T1: t := read(A); share := t × .5; A /= 2+t; print(A)":                  "let1(t=r(A)) let1(share=t*0.5) let1(A=A/(2+t)) display1(A)",
		"r1(A) r1(B) display(A+B) r2(A)":                                         "r1(A) r1(B) display1(A+B) r2(A)",
		"r1(x) w1(x=-(x+1)*-2/3.50)":                                             "r1(x) w1(x=-(x+1)*(-2)/3.50)",
		"T1      T2\nA = 9\nr(A)\n        s = 0\n        w(A=s)":                 "init A=9; r1(A) let2(s=0) w2(A=s)",
		"T1: r(A); A := A-5;\n  w(A); c\nT2: s := 0; r(A)\nS: r1(A) r2(A) w1(A)": "S: r1(A) let1(A=A-5) let2(s=0) r2(A) w1(A)",
		"Given A = 1 and B = 2.\nT1: r(A) w(A=A+1)\nS = r1(A) r2(B) w1(A)":       "S: init A=1 B=2; r1(A) r2(B) w1(A=A+1)",
		"T1     T2     A\nbegin  begin  5\nr(A)\nA=A+1  r(A)":                    "init A=5; b1 b2 r1(A) let1(A=A+1) r2(A)",
		"Initially A = B = 25\nr1(A)":                                            "init A=25 B=25; r1(A)",
	})
	wantRefused(t, map[string]string{
		"r1(A) r2(A) A := A-50 w1(A) w2(A)":         "ambiguous transaction of this computation",
		"r1(A) A := A * 10% w1(A)":                  "an operator or a comment",
		"T1: r(A); A := A // 2; w(A)":               "an operator or a comment",
		"T1: r(A); A := f(A); w(A)":                 "f(…) is not supported",
		"T1: r(A); A := 2A; w(A)":                   "expected an integer",
		"T1: r(A); A := A - 1,000; w(A)":            "unexpected number",
		"T1: r(A) w(A)\nA = 100":                    "initial values must precede",
		"T1: r(A); A := A-5; w(A)\nS: r1(A) w1(B)":  "not the next operation in the program of T1",
		"T1: r(A); A := f(A); w(A)\nS: r1(A) w1(A)": "f(…) is not supported",
		"r1(A) w1(A) and r2(A) w2(A)":               "unknown operation",
		"r1(x)\nS2 = r2(x) w2(x)":                   "names a second schedule",
		"r1x\nS2 = r2x":                             "names a second schedule",
		"r1(x) S = none":                            "initial values must precede",
		"r1(A) r2(A) A := A+4 w1(A) a2":             "ambiguous transaction of this computation",
		"r1(A,B) A := A+B w1(A)":                    "a read takes one item",
		"r1(x,y) w1(x,y)":                           "a read takes one item",
		"A=1.5; r1(A)":                              "expected an integer",
		"w1(x=" + strings.Repeat("(", 99):           "too many nested",
	})
}

func TestComputedValues(t *testing.T) {
	const (
		transfer = "T1: r(A); A := A - 50; "
		tithe    = "T2: r(A); temp := A * 0.1; A := A - temp; w(A); "
	)
	for text, want := range map[string]string{
		"A=1 r1(A) A := A - M w1(A)": "A:=A-M (T1) at step 2 is unknown",
		// Silberschatz, Korth and Sudarshan: the serial schedule, and the one that creates 50.
		"A=1000 B=2000 " + transfer + "w(A); r(B); B := B + 50; w(B) " + tithe + "r(B); B := B + temp; w(B)":   "A=855, B=2145",
		"A=1000 B=2000 " + transfer + tithe + "r(B) T1: w(A); r(B); B := B + 50; w(B) T2: B := B + temp; w(B)": "A=950, B=2100",
		// Elmasri and Navathe: the lost update.
		"X=80 N=5 M=4 T1: read_item(X); X := X - N T2: read_item(X); X := X + M T1: write_item(X) T2: write_item(X)": "X=84",
		// Garcia-Molina, Ullman and Widom: a schedule that is not serializable.
		"T1           T2           A     B\n                          25    25\nREAD(A,t)\nt := t+100\nWRITE(A,t)                125\n" +
			"             READ(A,s); s := s*2; WRITE(A,s)\n             READ(B,s)\n             s := s*2\n             WRITE(B,s)         50\n" +
			"READ(B,t)\nt := t+100\nWRITE(B,t)": "A=250, B=150",

		"A=25 B=100 r1(A) w1(A=A*1.1) r1(B) w1(B=B/3)":      "A=27.5, B=100/3",
		"A=1 B=2 r1(A) r1(B) display(A+B)":                  "display1(A+B) at step 3 displays 3",
		"A=1 r1(A) A := A - N w1(A)":                        "T1 has not read or computed N",
		"A=1 r1(A) w1(A=A/0)":                               "A unknown",
		"A=1 r1(A) w1(A)":                                   "A unknown",
		"A=1 T1: r(A) A := A+1 r(A) w(A)":                   "A=1",
		"A=1 B=2 T1: r(A) A := A+1 w(A) T2: r(A) w(A) w(B)": "A=2, B unknown",
		"A0=1 r1(A)":                   "write A=1",
		"A=4294967296 r1(A) w1(A=A*A)": "A unknown",
		"A=1 T1: r(A) s(p) w(A=7) t := A rb(p) w(A=A*100+t)": "A=107",
	} {
		s, err := Parse(text)
		if err != nil {
			t.Errorf("%q: %v", text, err)
			continue
		}
		if _, got, _ := strings.Cut(Classify(s, Options{}).Report(), "Final values"); !strings.Contains(got+strings.Join(s.Warnings(), " "), want) {
			t.Errorf("%q: %s, want %s", text, got, want)
		}
	}
}

func TestTableHeaders(t *testing.T) {
	const want = "r1(P) r2(P) w2(P) w1(P)"
	const rows = "\n| 1 | R(P) | |\n| 2 | | R(P) |\n| 3 | | W(P) |\n| 4 | W(P) | |"
	wantParsed(t, map[string]string{
		"| time | t1 | t2 | t3 | t4 |\n|---|---|---|---|---|\n| T1 | R(P) | | | W(P) |\n| T2 | | R(P) | W(P) | |": want,
		"| Transaction 1 | Transaction 2 |\n|---|---|\n| READ(P) | |\n| | WRITE(P) |\n| WRITE(P) | |":             "r1(P) w2(P) w1(P)",
		"S 3: r 1 (P); w 2 (P); w 1 (P);":                      "S3: r1(P) w2(P) w1(P)",
		"Schedule 4\n```text\nT1    T2\nr(P)\n      w(P)\n```": "S4: r1(P) w2(P)",
		"T1 = r1(P)":           "r1(P)",
		"Schedule S 3 = r1(P)": "S3: r1(P)",

		"| | 1 | 2 | 3 | 4 |\n| T1 | R(P) | | | W(P) |\n| T2 | | R(P) | W(P) | |":                           want,
		"| time | T1 | T2 | T3 | T4 |\n| Txn A | R(P) | | | W(P) |\n| Txn B | | R(P) | W(P) | |":            want,
		"| time | t1 | t2 | t3 | t4 |\n| t1 | R(P) | | | W(P) |\n| t2 | | R(P) | W(P) | |":                  want,
		"Time  10    20    30    40\nT1:   R(P)              W(P)\nT2:         R(P)  W(P)":                  want,
		"      t1    t2    t3    t4\nT1: R(P)                W(P)\nT2:         R(P)  W(P)":                  want,
		"| Time step | **Transaction A** | **Transaction B** |" + rows:                                      want,
		"| Time | Transaction T1 | Transaction T2 |" + strings.ReplaceAll(rows, "\n| ", "\n| T"):            want,
		"| Time | T1 | T2 |" + strings.ReplaceAll(rows, "\n| ", "\n| T"):                                    want,
		"| Step | Tx1 | Tx2 | Value of P |" + strings.ReplaceAll(rows, " |\n", " | 5 |\n"):                  want,
		"Transaction 1   Transaction 2\n  R(P)\n                  R(P)\n                  W(P)\n  W(P)":     want,
		"Transaction 1: R(P)\nTransaction 2: R(P), W(P)\nTransaction 1: W(P)":                               want,
		"| Time | Transaction | Operation |\n| 1 | T1 | R(P) |\n| 2 | T2 | R(P), W(P) |\n| 3 | T1 | W(P) |": want,
		"t1: r1(P)\nt2: r2(P)\nt3: T2 W(P)\nt4: w1(P)":                                                      want,
		"| Operation | Result |\n| T1: R(P) | ok |\n| r2(P) w2(P) | ok |\n| w1(P) | abort |":                want,
		"| # | T1 | T2 |" + rows:    want,
		"| Step | TA | TB |" + rows: want,
		"Step  Action  Result\n1     r1(P)   ok\n2     r2(P)\n3     w2(P)\n4     w1(P)   waits": want,

		"      T₁           T₂\n──────────   ──────────\nr(P)\nP := P + 1\n             w(P = 100)\n             c": "r1(P) let1(P=P+1) w2(P=100) c2",
	})
	wantRefused(t, map[string]string{
		"| time | T1 | T2 |\n| T1 | | R(P) |\n| T2 | W(P) | |":      "the rows or the columns",
		"| time | t2 | t1 |\n| T1 | R(P) | |\n| T2 | | W(P) |":      "want increasing numbers",
		"| time | t1 | t2 |\n| T1 | R(P) | |\n| T2 | W(P) | |":      "ambiguous order",
		"| time | T1 | T2 |\n| 2 | R(P) | |\n| 1 | | W(P) |":        "want increasing numbers",
		"| T1 | T2 | Other |\n| R(P) | | |\n| | | W(P) |":           "not aligned",
		"| Transaction 1 | Transaction A |\n| R(P) | |\n| | W(P) |": "two columns",
		"| Txn | t1 | t2 |\n| 1 | | R(P) |\n| 2 | W(P) | |":         "the rows or the columns",
		"| time | t1 | t2 |\n| T1 | R(P) | |\n| | | C |":            "one row per transaction",
		"| Operation | Txn |\n| R(P) | T1 |":                        "in this order",
		"S 1: r1(P)\nS 2: r1(Q)":                                    "one schedule at a time",
	})
}

func TestStepNumbersAndAnnotations(t *testing.T) {
	const want = "r2(P) w1(P) c1"
	wantParsed(t, map[string]string{
		"1. R2(P)   2. W1(P)   3. C1":               want,
		"1) r2(P), 2) w1(P), 3) co1":                want,
		"(1) r2(P) (2) w1(P)\n(3) c1":               want,
		"1. r2(P) → 2. w1(P) -> 3. commit T1":       want,
		"1. T2: r(P) 2. T1: w(P) 3. T1: commit":     want,
		"S: 1. r2(P) 2. w1(P) 3. ab1":               "S: r2(P) w1(P) a1",
		"TS(T1) = 2. TS(T2) = 1. 1. r2(P) 2. w1(P)": "TS(T1)=2 TS(T2)=1 r2(P) w1(P)",
		"T1 (1) T2 (2)\nr2(P) w1(P)":                "TS(T1)=1 TS(T2)=2 r2(P) w1(P)",
		"1. w1(P, 2) r1(P) 2. w2(P,3) c2":           "w1(P=2) r1(P) w2(P=3) c2",
		"1. r1(P) 2. w1(P)\n3. r2(P) 4. w2(P)":      "r1(P) w1(P) r2(P) w2(P)",

		"r1(P) r2(P) P := P*2 (T2) P -= P [T1] w1(P) w2(P)": "r1(P) r2(P) let2(P=P*2) let1(P=P-P) w1(P) w2(P)",
		"Q=1\nP := 7 (T2)\nw2(P)":                           "init Q=1; let2(P=7) w2(P)",

		"r1(P) → 70 r2(P) = -3, r3(P) -> 1.5": "r1(P=70) r2(P=-3) r3(P=1.5)",
		"1ms: r1(P) → 2.5ms: c1 -> 1s: c2":    "1ms: r1(P)\n2.5ms: c1\n1s: c2",
		"| T1 | T2 | P |\n| read(P) → 70 | | 70 |\n| P = 70 × 2 | | |\n| write(P) | | **140**, as expected |": "r1(P=70) let1(P=70*2) w1(P)",
	})
	wantRefused(t, map[string]string{
		"1. r1(P) 3. c1\n2. w2(P) 4. c2":             "unexpected number 3",
		"1. r1(P) r2(P) 2. r2(P) r1(P)":              "a second schedule",
		"r1(P) w1(P) → 70":                           "unexpected number",
		"| T1 | T2 |\n| r(P) | |\n| P := 1 (T2) | |": "listed under T1",
	})
}

func TestMisreadings(t *testing.T) {
	refused := map[string]string{
		"T1: r(A); A--; w(A)":                               "write A := A - 1",
		"| T1 | T2 |\n| r(A) -- first | r(B) |\n| w(A) | |": "hides the operation",
	}
	for header, want := range map[string]string{
		"Items: A 100, B 200": "write A=100", "A100 B200": "write A=100", "Data: X 2": "write X=2", "X 5, B 6": "write X=5",
		"Initial values: B 7": "write B=7", "R_A=5": "declare initial", "RA=0 WA=3": "declare initial", "X_w=5": "declare initial",
		"maxR_B=5": "declare initial", "Priority: T1=2, T2=1": "a higher priority",
	} {
		refused[header+"\nr1(A) w2(B) r2(X)"] = want
	}
	wantRefused(t, refused)
	wantParsed(t, map[string]string{
		"R_A=0 W_A=0 r1(A)":    "r1(A)",
		"init R_A=5; r1(A)":    "init R_A=5; r1(A)",
		"RA=5 r1(A) r1(RA)":    "init RA=5; r1(A) r1(RA)",
		"B 1, B2, R1(B) W2(B)": "b1 b2 r1(B) w2(B)",
	})
}
