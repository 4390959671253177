package webschedule

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"unicode/utf16"

	"interleave/internal/base/shell"
)

const lostUpdate = "x=100; r1(x) r2(x) w1(x=x+10) w2(x=x-5) c1 c2"

func mustRespond(t *testing.T, r Request) *Result {
	t.Helper()
	response := respond(r)
	if response.Problem != nil {
		t.Fatalf("%+v: %s", r, response.Problem.Message)
	}
	return response.Result
}

// cut returns what the editor highlights.
func cut(text string, span *Span) string {
	if span == nil {
		return ""
	}
	return string(utf16.Decode(utf16.Encode([]rune(text))[span.From:span.To]))
}

// headlines joins the verdicts of a result's first run.
func headlines(r *Result) string {
	var all []string
	for _, v := range r.Written {
		all = append(all, v.Headline.Text)
	}
	if len(r.Runs) > 0 {
		for _, v := range r.Runs[0].Verdicts {
			all = append(all, v.Headline.Text)
		}
	}
	return strings.Join(all, " | ")
}

func tableText(t Table) string {
	var rows []string
	for _, cells := range t.Rows {
		var texts []string
		for _, c := range cells {
			text := c.Text
			for _, chip := range c.Chips {
				text += fmt.Sprintf("[%s %s]", chip.Name, chip.Text)
			}
			texts = append(texts, text)
		}
		rows = append(rows, strings.Join(texts, "|"))
	}
	return strings.Join(rows, "; ")
}

func TestExamplesShowWhatTheyAreNamedFor(t *testing.T) {
	want := map[string]string{
		"Lost update":         "Not serializable | Lost update, dirty write | T2 aborts in a deadlock",
		"Dirty read":          "Serializable, not recoverable | Dirty read of an undone write | T2 waits, T1 rolls back",
		"Non-repeatable read": "Not serializable | Non-repeatable read | Not serializable: non-repeatable read",
		"Write skew":          "Not serializable | Write skew | Not serializable: write skew",
		"Phantom":             "Not serializable | Phantom | Not serializable: phantom",
		"Deadlock":            "Not serializable | Dirty write | T2 aborts in a deadlock",
		"Timestamps":          "Not serializable | Lost update, dirty write | T1 aborts: write too late",
		"Multiversion":        "Not serializable | Dirty read | T1 and T2 abort",
		"Commit bits":         "Serializable | Dirty read, dirty write | T1 aborts: read too late",
		"Lock requests":       "Illegal, not serializable | T1 is not two-phase | T1 and T2 wait",
		"Granularity":         "Legal and serializable | Well formed and two-phase | Nothing waits or aborts",
		"Validation":          "T1 | T2 aborts: validation",
		"Letters":             "Not serializable | Lost update, dirty write | T2 waits, both commit",
		"SQL sessions":        "Not serializable | Lost update | B waits",
		"RepCRec test":        "T2 aborts: serialization cycle",
	}
	for _, e := range examples {
		if got := headlines(mustRespond(t, e.request())); got != want[e.Title] {
			t.Errorf("%s: got %q, want %q", e.Title, got, want[e.Title])
		}
	}
}

func TestDeadlockStepByStep(t *testing.T) {
	run := mustRespond(t, Request{Text: lostUpdate}).Runs[0]
	var got []string
	for _, s := range run.Steps {
		got = append(got, fmt.Sprintf("%s %s %s %v", s.ID, cut(lostUpdate, s.Span), s.Outcome, s.Waiting))
	}
	want := []string{
		"1 r1(x) reads 100 []", "2 r2(x) reads 100 []", "3 w1(x=x+10) waits for T2 []", "4 w2(x=x-5) aborted [0]",
		"4.1 w1(x=x+10) writes 110 []", "5 c1 committed []", "6 c2 not run []",
	}
	if !slices.Equal(got, want) {
		t.Fatalf("got %q, want %q", got, want)
	}
	deadlock := run.Steps[3]
	if got := tableText(deadlock.State[0]); got != "x|[T1 shared][T2 shared]|[T1 exclusive][T2 exclusive]" {
		t.Errorf("lock table: %s", got)
	}
	if g := deadlock.WaitsFor; len(g.Edges) != 2 || g.Edges[0].Tone != Bad || g.Nodes[0].Victim || !g.Nodes[1].Victim {
		t.Errorf("waits-for graph: %+v", g)
	}
	if after := run.Steps[4]; tableText(after.State[0]) != "x|[T1 exclusive]|" || after.WaitsFor.Edges != nil {
		t.Errorf("after the abort: %+v", after)
	}
}

func TestWriteSkewHasNoGreenCommit(t *testing.T) {
	steps := mustRespond(t, Request{Text: "r1(x) r2(y) w1(y) w2(x) c1 c2", Protocol: "si"}).Runs[0].Steps
	if slices.ContainsFunc(steps, func(s Step) bool { return s.Tone == Good }) || steps[len(steps)-1].Lead != "Write skew" {
		t.Errorf("steps: %+v", steps)
	}
}

const (
	crossedWrites = "w1(x=1) w2(y=2) w1(y=1) w2(x=2) c1 c2"
	abortedRead   = "x=100; w1(x=200) r2(x) a1 c2"
)

func TestVerdictsTellTheRunFromTheWrittenSchedule(t *testing.T) {
	const differs = "The protocol did not execute the schedule as written"
	for _, c := range []struct{ text, protocol, headline, detail string }{
		{crossedWrites, "none", "Not serializable: write cycle", "leaving x=2, y=1. "},
		{abortedRead, "none", "Not recoverable: aborted read", "leaving x=100. "},
		{"w1(x) w2(x) c1 c2", "none", "Nothing waits or aborts", "The schedule ran as written"},
		{"w1(x) w2(x) c1 c2", "to", "Nothing waits or aborts", "The schedule ran as written"},
		{crossedWrites, "occ", "Writes stay private, and nothing waits", differs + ", but in effect w1(x=1) w1(y=1) c1 w2(y=2) w2(x=2) c2. "},
		{crossedWrites, "mvto", "Nothing waits or aborts", differs},
		{abortedRead, "si", "Writes stay private, and nothing waits", differs + ", but in effect r2(x) a1 c2. "},
		{"r1(x) w2(x) c2 r1(x) c1", "si", "T1 reads another version, and nothing waits", differs + ". "},
		{lostUpdate, "2pl", "T2 aborts in a deadlock", differs},
		{lostUpdate, "to", "T1 aborts: write too late", differs},
		{"w1(x) c1 r2(x) c2", "occ", "Nothing waits or aborts", "Both commit. This run is "},
	} {
		v := mustRespond(t, Request{Text: c.text, Protocol: c.protocol}).Runs[0].Verdicts[0]
		if v.Headline.Text != c.headline || !strings.Contains(v.Detail[0].Text, c.detail) {
			t.Errorf("%s under %s: %+v, want %q and %q", c.text, c.protocol, v, c.headline, c.detail)
		}
	}
}

func TestSentences(t *testing.T) {
	for _, c := range []struct{ text, protocol, step, want string }{
		{abortedRead, "none", "2", "T2 reads x=200 from T1."},
		{abortedRead, "occ", "1", "T1 writes x=200 in its private copy, which others cannot see until it commits."},
		{abortedRead, "occ", "2", "T2 reads x=100; T1's write of x is still private."},
		{lostUpdate, "2pl", "3", "T1 must wait to write x, because T2 holds a shared lock on x."},
		{lostUpdate, "2pl", "4", "T1 and T2 now wait for each other, so the younger one, T2, is aborted."},
		{lostUpdate, "to", "3", "T1 is too late to write x, because TS(T1)=1 < RTS(x)=2, so it is aborted."},
		{lostUpdate, "occ", "6", "T2 is aborted, because it fails validation: T1 has committed a write of x since T2 read it."},
		{"r1(x) r2(x) w1(x) r3(x)", "2pl", "4", "T3 must wait to read x, because T1 is ahead in the queue."},
		{"a=1 c=3; r1[a..c] i2(b)", "2pl", "2", "T2 must wait to insert b, because T1 has locked the gap before c."},
		{"R1(P,Q); R2(Q); V1; V2; W1(Q)", "", "4", "T2 is aborted, because RS(T2) and WS(T1) share Q."},
		{repCRecExample, "ssi", "4", "T1 reads x3: 30 (site 4, initial value)."},
	} {
		steps := mustRespond(t, Request{Text: c.text, Protocol: c.protocol}).Runs[0].Steps
		if got := steps[slices.IndexFunc(steps, func(s Step) bool { return s.ID == c.step })].Sentence; got != c.want {
			t.Errorf("%s under %s: got %q, want %q", c.text, c.protocol, got, c.want)
		}
	}
}

func TestTextbookComesFirst(t *testing.T) {
	runs := mustRespond(t, Request{Text: "w1(m) r2(m) w1(m) c1 c2", Protocol: "mvto"}).Runs
	if len(runs) != 2 || runs[0].Name != "Textbook" || runs[0].Steps[2].Outcome != "aborted" || runs[1].Steps[1].Outcome != "waits for T1" {
		t.Errorf("runs: %+v", runs)
	}
	if runs := mustRespond(t, Request{Text: lostUpdate, Protocol: "to"}).Runs; len(runs) != 1 {
		t.Errorf("got %d runs, although the simulator makes the textbook's decisions", len(runs))
	}
}

func TestHighlights(t *testing.T) {
	for text, want := range map[string]string{
		"# 𝑇 über\nr₁(x) $w_{2}[x]$ c1":              "r₁(x)|w_{2}[x]|c1",
		"TS(T1)=5 TS(T2)=3 r1(x) r2(y) c1 c2":        "r1(x)|r2(y)|c1|c2",
		"| T | U |\n| r(x) | |\n| | r(y) |":          "r(x)|r(y)",
		"T: lock-S(A) U: lock-S(A) T: unlock(A)":     "lock-S(A)|lock-S(A)|unlock(A)",
		"begin(T1); R(T1, x2); dump()":               "begin(T1)|R(T1, x2)|dump()",
		"A: select 1; B: select 1;\nA: select\n  2;": "select 1|select 1|select\n  2",
	} {
		var got []string
		end := 0
		for _, s := range mustRespond(t, Request{Text: text}).Runs[0].Steps {
			if s.Span != nil && s.Span.From >= end {
				got, end = append(got, cut(text, s.Span)), s.Span.To
			}
		}
		if strings.Join(got, "|") != want {
			t.Errorf("%q: got %q, want %q", text, got, want)
		}
	}
}

func TestProblems(t *testing.T) {
	for _, c := range []struct {
		Request
		message, place string
	}{
		{Request{Text: "# 𝑇\nr₁(x) q2(y)"}, "Line 2, column 7: unknown operation", "q2"},
		{Request{Text: "begin(T1)\nW(T1,x99,1)\ndump()"}, "line 2: variable", "W(T1,x99,1)"},
		{Request{Text: "r1("}, "Line 1, column 4", ""},
		{Request{Text: "begin(T1)"}, "reads or writes", ""},
		{Request{}, "no operations", ""},
		{Request{Text: lostUpdate, Params: []string{"victim=nobody"}}, "youngest", ""},
	} {
		p := respond(c.Request).Problem
		if p == nil || !strings.Contains(p.Message, c.message) || cut(c.Text, p.Span) != c.place {
			t.Errorf("%q: got %+v, want %q at %q", c.Text, p, c.message, c.place)
		}
	}
}

func TestWarnings(t *testing.T) {
	for _, c := range []struct {
		Request
		protocol, warning string
	}{
		{Request{Text: "R1(P); V1", Protocol: "2pl"}, "occ-parallel", "Two-phase locking cannot run a validation exercise"},
		{Request{Text: sessionsExample, Protocol: "calvin"}, "postgres", "Calvin cannot run SQL sessions"},
		{Request{Text: lostUpdate, Protocol: "slog"}, "2pl", "SLOG cannot run a schedule"},
		{Request{Text: "sp1(p) w1(x) rb1(p)", Protocol: "spanner"}, "2pl", "savepoint"},
		{Request{Text: lostUpdate, Protocol: "occ", Params: []string{"victim=oldest"}}, "occ", "victim=oldest does not apply"},
		{Request{Text: "r1(x) w2(X)"}, "2pl", "case"},
		{Request{Text: "r2(x) w1(x)", Protocol: "to"}, "to", "TS(T2)=1 < TS(T1)=2"},
		{Request{Text: "begin(T1) W(T1,x2,5) end(T1)", Protocol: "ssi"}, "ssi", "Read as a RepCRec test"},
		{Request{Text: "begin(T1) W(T1,x2,5) end(T1)", Protocol: "occ"}, "occ", "Read as a textbook schedule"},
	} {
		r := respond(c.Request)
		if r.Result == nil || r.Controls.Protocol != c.protocol || !strings.Contains(strings.Join(r.Result.Warnings, " "), c.warning) {
			t.Errorf("%+v: got %+v and %+v", c.Request, r.Result, r.Problem)
		}
	}
}

func TestParameters(t *testing.T) {
	r := mustRespond(t, Request{Text: lostUpdate, Protocol: "2pl", Params: []string{"2pl.victim=oldest"}, Retry: true})
	if got := r.Runs[0].outcome; got.Headline != "T1 aborts, then both commit" || got.Values != "x=105" {
		t.Errorf("outcome: %+v", got)
	}
	if want := "simulate schedule " + shell.Portable(lostUpdate) + " --protocol 2pl --param victim=oldest --retry --explain"; r.Command != want {
		t.Errorf("got %s, want %s", r.Command, want)
	}
}

const sqlDeadlock = `create table t (id int primary key, n int); insert into t values (1, 0), (2, 0);
A: begin; B: begin;
A: update t set n = 1 where id = 1; B: update t set n = 2 where id = 2;
A: update t set n = 1 where id = 2; B: update t set n = 2 where id = 1;
A: commit; B: commit;`

func TestSQLDeadlock(t *testing.T) {
	r := mustRespond(t, Request{Text: sqlDeadlock})
	steps := r.Runs[0].Steps
	at := slices.IndexFunc(steps, func(s Step) bool { return s.Lead == "Error 40P01" })
	if at < 0 || headlines(r) != "Serializable | None | A fails in a deadlock" {
		t.Fatalf("%s: %+v", headlines(r), steps)
	}
	if g := steps[at].WaitsFor; len(g.Edges) != 2 || !g.Nodes[0].Victim || steps[at+1].WaitsFor.Edges != nil {
		t.Errorf("waits-for graphs: %+v, then %+v", g, steps[at+1].WaitsFor)
	}
}

func TestSQLInterleavings(t *testing.T) {
	const spec = `setup { create table t (id int primary key, n int); insert into t values (1, 0); }
session a
setup { begin; }
step a1 { select n from t; }
step a2 { update t set n = 1; commit; }
session b
step b1 { update t set n = 2; }`
	// Of the three interleavings, only a1 b1 a2 loses an update.
	runs := mustRespond(t, Request{Text: spec}).Runs
	if len(runs) != 3 || runs[0].Verdicts[0].Headline.Text != "Serializable" || runs[0].outcome.Isolation != (Phrase{"lost update in 1 of 3", Bad}) {
		t.Errorf("%d runs, of which the first has %+v and %+v", len(runs), runs[0].Verdicts, runs[0].outcome)
	}
}

func TestPositionNeverGoesBack(t *testing.T) {
	var got []string
	for _, s := range mustRespond(t, Request{Text: lostUpdate}).Runs[0].Steps[3:6] {
		got = append(got, s.Position+" | "+s.Moment)
	}
	want := []string{"Step 4 of 6 | at step 4", "After step 4: step 3 resumes | after step 4", "Step 5 of 6 | at step 5"}
	if !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestReadSkewKeepsItsName(t *testing.T) {
	run := mustRespond(t, Request{Text: "r1(x) w2(x) w2(y) c2 r1(y) c1", Protocol: "rc"}).Runs[0]
	if got := run.outcome.Isolation.Text; got != "read skew" {
		t.Errorf("got %q, want read skew", got)
	}
}

func TestCompareWriteSkew(t *testing.T) {
	request := examples[slices.IndexFunc(examples, func(e Example) bool { return e.Title == "Write skew" })].request()
	cards, err := compare(t.Context(), CompareRequest{Request: request, Shown: "si"}, func(float64) {})
	if err != nil || cards.Outcomes[0].Protocol != "ssi" {
		t.Fatalf("cards: %+v, %v", cards, err)
	}
	seen := map[string]bool{}
	for _, o := range cards.Outcomes {
		if o.Style == nil {
			continue
		}
		if seen[o.Style.Colour] || seen[o.Style.Marker] {
			t.Errorf("%s repeats a colour or a marker", o.Protocol)
		}
		seen[o.Style.Colour], seen[o.Style.Marker] = true, true
	}
	all, err := compare(t.Context(), CompareRequest{Request: request, All: true}, func(float64) {})
	if err != nil {
		t.Fatal(err)
	}
	for _, o := range all.Outcomes {
		if swapped := o.Values == "x=2, y=1"; swapped != (o.Isolation.Tone == Bad) {
			t.Errorf("the values do not show whether there is write skew: %+v", o)
		}
		if o.Protocol == "innodb" && o.Title != "InnoDB (default: repeatable read)" {
			t.Errorf("the title %q lacks the isolation level", o.Title)
		}
	}
}

func TestCompare(t *testing.T) {
	start, err := Start(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	var got []string
	for _, o := range start.Comparison.Outcomes {
		got = append(got, strings.Join([]string{o.Protocol, o.Values, o.Isolation.Text}, " "))
	}
	want := []string{
		"to x=95 serializable", "occ x=110 serializable", "si x=110 serializable", "2pl-ordered x=105 serializable",
		"rc x=95 lost update",
	}
	if !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
	all, err := compare(t.Context(), CompareRequest{Request: Request{Text: lostUpdate}, All: true}, func(float64) {})
	if err != nil || len(all.Outcomes) != start.Comparison.Total || slices.ContainsFunc(all.Outcomes, func(o Outcome) bool { return isSystem(o.Protocol) }) {
		t.Errorf("all protocols: %+v, %v", all, err)
	}
}

func TestEdgesAppearWithTheirFirstConflict(t *testing.T) {
	g := mustRespond(t, Request{Text: "r1(x) r1(y) r3(z) w2(x) w2(y) w3(y) c1 c2 c3", Protocol: "2pl"}).Precedence
	want := FirstConflict{Number: 4, Label: "x", Description: "T1 precedes T2: r1(x) before w2(x)"}
	if e := g.Edges[0]; *e.First != want || e.Label != "x, y" || !g.GrowsWithSteps {
		t.Errorf("the edge %q begins as %+v, want %+v", e.Label, *e.First, want)
	}
}

func TestWaitsForGraphRevealsNoLaterWait(t *testing.T) {
	const table = "create table t (id int primary key, n int);\ninsert into t values (1, 0);\n"
	for _, c := range []struct {
		request Request
		want    []int // the number of nodes at each of the first steps
	}{
		{Request{Text: "r1(y) w2(x) w3(x) c1 c2 c3", Protocol: "2pl"}, []int{3, 3, 3}},
		{Request{Text: "r1(y) w2(x) r3(x) c1 c2 c3", Protocol: "to-commit-bit"}, []int{0, 0, 2, 2}},
		{Request{Text: table + "A: begin;\nA: update t set n = 1;\nB: update t set n = 2;\nA: commit;", Protocol: "postgres"}, []int{0, 0, 2, 2}},
	} {
		got := make([]int, len(c.want))
		for i, s := range mustRespond(t, c.request).Runs[0].Steps[:len(got)] {
			if s.WaitsFor != nil {
				got[i] = len(s.WaitsFor.Nodes)
			}
		}
		if !slices.Equal(got, c.want) {
			t.Errorf("%s: the graphs have %v nodes, want %v", c.request.Protocol, got, c.want)
		}
	}
}

func TestVerdictAgreesWithTheSteps(t *testing.T) {
	for _, c := range []struct{ text, protocol, headline, detail string }{
		{"x=100; w1(x=0) r2(x) a1 c2", "to", "T1 rolls back, and nothing waits", "The scheduler "},
		{"x=100; w1(x=0) r2(x) a1 c2", "2pl", "T2 waits, T1 rolls back", "T2 commits, leaving x=100. "},
		{"r1(Y) r2(X) w1(X) w2(Y)", "to", "T1 aborts: write too late", "T2 remains active. The check adds implicit commits. "},
	} {
		v := mustRespond(t, Request{Text: c.text, Protocol: c.protocol}).Runs[0].Verdicts[0]
		if v.Headline.Text != c.headline || !strings.HasPrefix(v.Detail[0].Text, c.detail) {
			t.Errorf("%+v: got %+v", c, v)
		}
	}
}

func TestOperationOfAWaitingTransactionIsDeferred(t *testing.T) {
	var got []string
	for _, s := range mustRespond(t, Request{Text: "r1(A) r2(B) r3(C) w1(B) w2(C) w3(A) c1 c2 c3", Protocol: "2pl"}).Runs[0].Steps {
		if s.Number == 7 {
			got = append(got, s.ID+" "+s.Outcome+" "+s.Again)
		}
	}
	if want := []string{"7 deferred ", "8.2 committed resumed"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
