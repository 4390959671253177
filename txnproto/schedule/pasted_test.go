package schedule

import (
	"slices"
	"strings"
	"testing"
)

func wantRefusals(t *testing.T, want string, texts ...string) {
	t.Helper()
	for _, text := range texts {
		got, err := readExercise(text)
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q is read as %q (%v), want an error with %q", text, got, err, want)
			continue
		}
		checkSyntaxError(t, text, err)
	}
}

func TestTablesFromSpreadsheets(t *testing.T) {
	const want = "r1(x) w2(x) w1(x) c1 c2"
	cases := map[string]string{
		"x=5\t\nT1\tT2\nr(x)\t\n\tw(x)":                 "init x=5; r1(x) w2(x)",
		"T1\tT2\tx\n\t\t5\nr(x)\t\t\n\tw(x)\t7":         "init x=5; r1(x) w2(x)",
		"T1\tT2\tT3\n\t\tr(x)\n\tw(x)\t\nread(y)\t\t":   "r3(x) w2(x) r1(y)",
		"T1\tT2\nlock-S(A)\t\n\tlock-X(A)\nunlock(A)\t": "lock-S1(A) lock-X2(A) unlock1(A)",
		"T\tU\nr(x)\t\n\tw(x)":                          "[T U] r1(x) w2(x)",
		"T1\tT2\nread(A)\t\nA := A - 5\t\n\tread(A)":    "r1(A) let1(A=A-5) r2(A)",
		"r1(x)\t\tw1(x)\n\tr2(x)\t":                     "r1(x) w1(x) r2(x)", // without names, it is no table
	}
	for _, text := range []string{
		"T1\tT2\nr(x)\t\n\tw(x)\nw(x)\t\ncommit\t\n\tcommit",
		"T1\tT2\nr(x)\n\tw(x)\nw(x)\ncommit\n\tcommit",
		"T1\tT2\t\t\nr(x)\t\t\t\n\t\t\t\n\tw(x)\t\t\nw(x)\t\t\t\nc\t\t\t\n\tc\t\t",
		"\tT1\tT2\n\tr(x)\t\n\t\tw(x)\n\tw(x)\t\n\tc\t\n\t\tc",
		"\tT1\tT2\n1\tr(x)\t\n2\t\tw(x)\n3\tw(x)\t\n4\tc\t\n5\t\tc",
		"#\tT1\tT2\n1\tr(x)\t\n2\t\tw(x)\n3\tw(x)\t\n4\tc\t\n5\t\tc",
		"Time\tTransaction 1\tTransaction 2\nt1\tREAD(x)\t \nt2\t\u00a0\tWRITE(x)\nt3\tWRITE(x)\t\nt4\tCOMMIT\t\nt5\t\tCOMMIT",
		"T1\tT2\nr1(x)\t\n\tw2(x)\nw1(x)\t\nc1\t\n\tc2",
		"T1\tr(x)\t\tw(x)\tc\t\nT2\t\tw(x)\t\t\tc",
		"time\t1\t2\t3\t4\t5\nT1\tr(x)\t\tw(x)\tc\t\nT2\t\tw(x)\t\t\tc",
		"\tt1\tt2\tt3\tt4\tt5\nT1\tr(x)\t\tw(x)\tc\t\nT2\t\tw(x)\t\t\tc",
		"Step\tTransaction\tOperation\n1\tT1\tr(x)\n2\tT2\tw(x)\n3\tT1\tw(x)\n4\tT1\tcommit\n5\tT2\tcommit",
		strings.ReplaceAll("'T1'\t'T2'\n'r(x)'\t''\n''\t'w(x)'\n'w(x)'\t''\n'c'\t''\n''\t'c'", "'", `"`),
		"Homework 3\t\n\t\nT1\tT2\nr(x)\t\n\tw(x)\nw(x)\t\nc\t\n\tc",
	} {
		cases[text] = want
	}
	wantExercises(t, cases)
	wantRefusals(t, "tabs make table columns ambiguous",
		"T1\tT2\nread(x)\n\t\twrite(x)", "T1\t\tT2\nr(x)\n\t\t\tw(x)", "T1:\tr(x)\t\tw(x)\nT2:\t\tr(x)", "T1\tT2\nr(x)\t\n      w(x)")
	wantRefusals(t, "not aligned", "T1\t\tT2\nr(x)\n\tw(x)")
	wantRefusals(t, "ambiguous order", "T1\tT2\nr(x)\tw(x)")
	wantRefusals(t, "line 3, column 2", "T1\tT2\nr(x)\t\n\twirte(x)")
}

func TestTitlesAreSkipped(t *testing.T) {
	const ops = "r1(x) w2(x) c1 c2"
	for _, title := range []string{
		"Exercise 7.1.3: Is this schedule serializable?\n", "Exercise 7.1.3: ", "Problem 2 (10 points)\n", "Question 2(b).\n\n", "Q3\n",
		"(a) ", "b) ", "7.1.3 ", "Is this recoverable? ", "**Lost update**\n", "Dirty read\n", "Deadlock\n", "Timestamp ordering\n", "Let's see: is it strict?\n", "Aufgabe 3: Ist das serialisierbar?\n",
		"CS186 Homework 4\n==========\nConsider the schedule S1 of the transactions T1 and T2.\nIs it allowed by 2PL?\n",
		"Read the following schedule, and draw a precedence graph:\n", "Exercise 4: timestamp ordering\n", "练习 3：这个调度可串行化吗\n",
		"Consider the following schedule:\nS: ", "Exercise 18.2\nTransactions: T1, T2\n", "3. Consider the following schedule.\n",
		"Example 5 - a write after a read\n", "Checkpoint 2: conflict serializability\n", "Write skew\n", "Read committed\n",
	} {
		s, _, spans, err := ParseExercise(title + ops)
		if err != nil {
			t.Errorf("%q: %v", title, err)
			continue
		}
		notes := s.Warnings()
		if !strings.HasSuffix(s.String(), ops) || len(s.Ops) != 4 || spans[0].From != len(title) || len(notes) != 1 || !strings.HasPrefix(notes[0], "Skipped as a title") {
			t.Errorf("%q is read as %v at %v, with the notes %q", title, s, spans, notes)
		}
	}
	wantExercises(t, map[string]string{
		ops + "\nIs it serializable?":                       ops,
		"Exercise 3.1: two clients\nT: r(x) U: w(x)":        "[T U] r1(x) w2(x)",
		"Exercise 3.1: values\nx=5\nr1(x)":                  "init x=5; r1(x)",
		"Exercise 3.1: a table\nT1    T2\nr(x)\n      w(x)": "r1(x) w2(x)",
	})
	_, e, _, err := ParseExercise("Exercise 18.4: Which request waits?\nS1(A) X2(A)")
	if want := `Skipped as a title: "Exercise 18.4: Which request waits?".`; err != nil || !slices.Equal(e.Notes, []string{want}) {
		t.Errorf("got %v, %v, want the note %s", e, err, want)
	}
}

func TestMistakesAreNotTitles(t *testing.T) {
	for _, first := range []string{
		"q1(x)", "rr1(x)", "reed1(x)", "raed(x)", "r1(x", "r1x)", "r(x)", "rl (x)", "1(x)", "q1x", "reed1 x", "wirte x 5", "fetch z", "comit T1", "strat1",
		"Begn T1", "begn", "Tranzaction 1: read x", "T1: raed x", "T1 reads x", "first T1 reads z, and then writes y.", "Exercise 3.1: q1(x)",
		"Exercise 3.1: reed x", "Assume that x is 100.", "Assume that T2 is older than T1.", "Their timestamps are 20 and 10.", "x == 5", "inti x=5", "rbalance",
		"Transaction 1 reads x", "Transaction T1 writes x", "Initially x is 100", "Write balance",
	} {
		for _, text := range []string{first + "\nw2(x) w1(x) c1 c2", first + " w2(x) w1(x) c1 c2"} {
			if got, err := readExercise(text); err == nil {
				t.Errorf("%q is read as %q", text, got)
			}
		}
	}
	wantRefusals(t, `line 2, column 1: unknown operation "q1"`, "Exercise 7.1.3: Is this serializable?\nq1(x) w2(x)")
	wantRefusals(t, `column 14: unknown operation "q2"`, "Übung: r1(x) q2(x)")
	wantRefusals(t, "line 2", "r1(x) w2(x)\ncomit T1", "r1(x)\nand now the other one\nw2(x)")
	wantRefusals(t, "initial value: write x=100", "Initially x is 100\nr1(x)", "Exercise 2.1\nAssume that x is 100.\nr1(x)", "Exercise 2.1\nInitially x is 100\nr1(x)")
	wantRefusals(t, "line 1, column 1", "Is this serializable?")
	// These words include all items, so Parse reads them as a header.
	if s, _, _, err := ParseExercise("fetch x\nw2(x)"); err != nil || s.Title != "fetch x" {
		t.Errorf("got %+v, %v, want a note on the first line", s, err)
	}
}

func TestRecoveryLogsAreNamed(t *testing.T) {
	wantRefusals(t, "recovery logs are not supported",
		"<START T1>; <T1, P, 4, 6>; <START T2>; <T2, Q, 15, 11>; <COMMIT T1>",
		"<START T>\n<T,A,5>\n<START CKPT (T)>\n<END CKPT>",
		"<T0 start>\n<T0, A, 1000, 950>\n<T0 commit>", "⟨T₁, start⟩ ⟨T₁, B, 20, 21⟩", "<T1, A, 4, 6>", "START T1\nT1 A 4 6", "(T1, A, 4, 6)\n(T2, B, 1, 2)",
		"[start_transaction, T1]\n[write_item, T1, D, 20, 25]\n[commit, T1]", "1. <T1, BEGIN>\n2. <T1, X, old, new>",
		"B(T1) U(T1,O1,B1,A1) CK(T1) C(T1)", "10 update: T1 writes P5\n20 T1 commit", "00 begin_checkpoint\n05 end_checkpoint",
		"LSN\tprevLSN\tTxn\tType\n10\t-\tT1\tupdate", "LSN | Record\n10 | T1 commit", "w1(x) c1 checkpoint",
		"Exercise 17.2.4: What does undo recovery do?\n<START T>; <T,A,10>; <COMMIT T>", `$\langle T_1, A, 4, 6 \rangle$`,
	)
	for _, text := range []string{"r1(lsn) q2(x)", "W(T1,x,5) Q(T2,x)", "<r1(x), q2(x)>", "r1(x) q2(x) # before the checkpoint", "T1 < T2 r1(x) q2(x)"} {
		if _, err := readExercise(text); err == nil || strings.Contains(err.Error(), "recovery log") {
			t.Errorf("%q: %v", text, err)
		}
	}
}

func TestCommitOrdersOfUnfinishedSchedules(t *testing.T) {
	const none = "so far; no commit order keeps it recoverable, because "
	for text, want := range map[string]string{
		"w1(p) w2(q) r1(q) r2(p)":    none + "T2 reads from T1 and T1 reads from T2: they must abort",
		"w1(x) r2(x) a1":             none + "r2(x) at step 2 reads from w1(x) at step 1, which is undone at step 3: T2 must abort",
		"w2(x) r1(x)":                "so far; T1 reads from T2, so only the commit order T2 T1 keeps it recoverable",
		"w1(x) r2(x) r3(x) w4(y) c4": "so far; T2 reads from T1, T3 reads from T1, so only these commit orders keep it recoverable: T1 T2 T3; T1 T3 T2",
		"w1(x) r2(x) b3 b4":          "and 6 more",
		"w1(x) r2(x) c1":             "so far; it stays recoverable if T2 commits",
		"w1(x) c1 r2(x) r3(x)":       "so far; any commit order of T2, T3 keeps it recoverable",
		"w1(x) r2(x) a2 b3":          "so far; any commit order of T1, T3 keeps it recoverable",
		"r1(x) w2(x)":                "no transaction reads from another, so any commit order keeps it recoverable",
		"w1(x) r2(x) c1 c2":          "transactions commit only after those they read from",
	} {
		s, err := Parse(text)
		if err != nil {
			t.Fatal(err)
		}
		if f := Classify(s, Options{}).Finding(Recoverable); f.Holds != Yes || !strings.HasSuffix(f.Because, want) {
			t.Errorf("%s: %v: %s\nwant: %s", text, f.Holds, f.Because, want)
		}
	}
}

// TestPlacesAreThoseOfTheUsersText: neither errors nor the places of steps show how the text was read.
func TestPlacesAreThoseOfTheUsersText(t *testing.T) {
	wantExercises(t, map[string]string{"R1(A) V   1 W1(A) fin  T1": "r1(A) v1 w1(A) finish1"})
	wantRefusals(t, `found "X2"`, "r1(A X2(B) S1(A)")
	wantRefusals(t, `"V2" is ambiguous`, "R1(A) V1 r2  V2")
	wantRefusals(t, "line 2, column 15: missing transaction", "hierarchy: db(a₁)\nS₁(db) X₁(a₁) lock-X(db)")
	for text, want := range map[string][]string{
		"RTM(v)=14 WTM(v)=6\nr(v,3) write(v, 12)":                {"r(v,3)", "write(v, 12)"},
		"TS(T₁)=2 TS(T₂)=1 $sl_1(A)$ X(T2,  B) c1":               {"sl_1(A)", "X(T2,  B)", "c1"},
		"T        U\nR(A,  B)\n         R(A)\n         validate": {"R(A,  B)", "R(A)", "validate"},
	} {
		_, e, spans, err := ParseExercise(text)
		if err != nil {
			t.Errorf("%q: %v", text, err)
			continue
		}
		for i := 0; e != nil && i < len(e.Steps); i++ {
			spans = append(spans, e.Steps[i].Span())
		}
		var got []string
		for _, at := range spans {
			got = append(got, strings.TrimSuffix(text[at.From:at.To], "$"))
		}
		if !slices.Equal(got, want) {
			t.Errorf("%q has steps at %q, want %q", text, got, want)
		}
	}
}

func TestMultiversionNotationIsRefused(t *testing.T) {
	wantRefusals(t, "multiversion notation is not supported",
		"r1(p0) r1(q0) r2(p0) r2(q0) w2(q2) c2 w1(p1) c1", "w0[x0] c0 r1[x0] w1[x1]", "r₁(x₀) w₂(x₂) r₁(y)", "r1(x_init) w2(x_2)",
		"R1(X0,50) W2(X2,70)", "r1(x0) w2(x) r3(x2)", "w1(x1) w1(y1) w2(x2) w2(y2) r3(x1) r3(y2)", "r1(x0) r2(y0) w1(y1) w2(x1)")
	for _, text := range []string{
		"r1(x1) r2(x2) w1(x2) w2(x1)", "w1(x1) w2(x2) r1(x2) r2(x1)", "r1(x0) w2(x0) w1(x1)", "r1(x0) w1(y1)", "r1(x0) r1(x1) w1(x1)",
	} {
		wantExercises(t, map[string]string{text: text})
	}
	if s, _, _, err := ParseExercise("init x0=0 x1=0 r1(x0) w1(x1)"); err != nil || len(s.Warnings()) > 0 {
		t.Errorf("declared items: got %v, %v", s, err)
	}
}

func TestFactsInProseAreRefused(t *testing.T) {
	for _, ops := range []string{"\nr1(x) w2(x) c1 c2", "\nS1(x) X2(x)"} {
		for _, fact := range []string{
			"Transaction 2 is older", "Txn 1 is the youngest", "Transaction 2 has priority", "Transaction 2 starts first", "Transactions: T2 before T1",
			"Transaction 2 has timestamp 5", "Assume that T2 began earlier.", "In the end T1 is aborted. Is it strict?", "For x T2 is older",
		} {
			wantRefusals(t, "line 1", fact+ops)
		}
	}
	wantRefusals(t, "TS(T1)=3", "Transaction 2 is older\nr1(x) w2(x)", "Transaction 2 starts first\nr1(x) w2(x)")
	wantRefusals(t, "this sentence", "r1(x) w2(x)\nT2 aborts\nw1(x) c1", "w1(x) c1\nT2 aborts", "T1: r(x)   w(x)\nT2:      w(x)\nT2 aborts")
	wantRefusals(t, "same column", "T1 r(x) w(x)\nT2 abort")
	wantRefusals(t, "x=5", "x is 5\nr1(x)", "Item x has the value 5\nr1(x)")
}

func TestSkippedTextIsNamedFirst(t *testing.T) {
	for text, want := range map[string]string{
		"Transactions follow strict rules\nr1(x)":              "Transactions follow strict rules",
		"Explain why T1 aborts.\nr1(x)":                        "Explain why T1 aborts.",
		"Items: x locked\nr1(x)":                               "Items: x locked",
		"20 10\nr1(x) w2(x)":                                   "20 10",
		"T1: r(x) abort\nT2: w(x)\nS: w2(x) r1(x)":             "T1: r(x) abort",
		"T2: older\nS: r1(x) w2(x)":                            "T2: older",
		"T1 | T2 | Note\nr(x) | |\n | w(x) | T1 fails":         "T1 fails",
		"Step | Txn | Operation | Next\n1 | T1 | r(x) | w(x)":  "w(x)",
		"T1    T2 (older)\nr(x)\n      w(x)":                   "T2 (older)",
		"x c1\nw1(x)":                                          "x c1",
		"Transactions: 20, 10\nr1(x) w2(x)":                    "Transactions: 20, 10",
		"Transaction history\nr1(x)":                           "Transaction history",
		"r1(x) -- w2(x)":                                       "-- w2(x)",
		"Transactions: T1 and T2\nItems: x, y\nr1(x) w2(x)":    "",
		"T1: r(x) c\nT2 = w2(x)\nS: r1(x) w2(x) c1":            "",
		"Time | T1 | T2 | x\nt1 | r(x) | | 0\nt2 | | w(x) | 7": "",
		"T1: r(x)\nT2:      w(x=5) // the last step":           "",
	} {
		s, _, _, err := ParseExercise(text)
		if err != nil {
			t.Errorf("%q: %v", text, err)
			continue
		}
		top, _, _ := strings.Cut(Classify(s, Options{}).Report(), "Schedule")
		if want == "" && top != "" || want != "" && !strings.Contains(top, `"`+want+`"`) {
			t.Errorf("%q: the report begins with %q, want %q", text, top, want)
		}
	}
}

func TestHTML(t *testing.T) {
	wantExercises(t, map[string]string{
		"w<sub>1</sub>(A); r<sub>2</sub>(A); c<sub>2</sub>; c<sub>1</sub>":       "w1(A) r2(A) c2 c1",
		`<p class="s"><i>r</i><SUB>T1</SUB>(x)&nbsp;<b>w<sub>2</sub>[x]</b></p>`: "r1(x) w2(x)",
		"| T<sub>1</sub> | T<sub>2</sub> |\n| &nbsp; | r(x) |\n| w(x) | |":       "r2(x) w1(x)",
		"sl<sub>1</sub>(A) xl<sub>2</sub>(A)":                                    "lock-S1(A) lock-X2(A)",
	})
	wantRefusals(t, "column 7", "r1(x) <del>w2(x)</del>")
	wantRefusals(t, "in HTML", "T<sub>1</sub>: r(x)\nT<sub>2</sub>:       w(x)")
}

func TestSheetsOfSeveralSchedules(t *testing.T) {
	const first, second = "r1(p) w2(p) c1 c2\n", "r1(q) w2(q) w1(q) c1 c2\n"
	const table = "T1 | T2\nr(x) |\n | w(x)\ncommit |\n | commit\n"
	wantRefusals(t, "line 4, column 1: the input seems to hold several schedules, with the second from line 4", "FIRST\n"+first+"\nSECOND\n"+second)
	wantRefusals(t, oneAtATime,
		first+second, first+"\n"+second+"\n"+first, first+"# next\n"+second, first+"-----\n"+second, first+"=====\n"+second,
		"Exercise 1\n"+first+"Exercise 2\n"+second+"Exercise 3\n"+first,
		"Schedule A\n"+first+"\nSchedule B\n\n"+second,
		"(a) "+first+"(b) "+second, "a) "+first+"b) "+second, "1. "+first+"2. "+second,
		"Lost update: "+first+"Write skew: "+second,
		first+"Is it strict?\n\n"+second+"Is it serializable?\n",
		"x=1\n"+first+"\nx=2\n"+second,
		"FIRST\nr1(x)\nw2(x)\n\nSECOND\nr3(y)\nw4(y)\n",
		"FIRST\n"+table+"\nSECOND\n"+table, table+"\n"+table,
		"FIRST\nsl1(A) r1(A) u1(A)\n\nSECOND\nxl1(A) w1(A) u1(A)\n",
	)
	for _, slip := range []string{first + "w1(p)", first + "c1 c2", first + "SECOND", first + "q3(x) r3(x) w4(x)", first + "\nr3(x) w4(x)\nq3(x)"} {
		if _, err := readExercise(slip); err == nil || strings.Contains(err.Error(), oneAtATime) {
			t.Errorf("%q: want an error about one schedule: %v", slip, err)
		}
	}
}
