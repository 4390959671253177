package sessions

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"interleave/workloads/sql"
)

// scripts maps a script to its steps, or to the start of its error.
var scripts = map[string]string{
	"create table t (); -- A table\nbegin; select '-- T3'; -- T1, waits\nselect\n1; /* t2 */\r\nend -- Either. Done": "T1<begin>T1<select '-- T3'>T2<select\n1>EITHER<end>",
	"A: begin; -- T2": "A<begin>",
	"create table t (n int); insert into t values (1); begin; end": "A<begin>A<end>",
	"begin; -- T1\ncommit;":        `f:2: "commit" names no session`,
	"begin -- T1\nbegin -- T2":     "f:1: session T1 is named inside",
	"-- Session 1\nbegin;":         "f:1: a session is named on a line of its own",
	"begin; -- ann\nbegin; -- bob": "f:2: overlapping transactions",
	"Ann: begin; José: select 1\nМария : commit\n会话1：commit；Jose\u0301:commit": "Ann<begin>José<select 1>Мария<commit>会话1<commit>José<commit>",
	"A: select 'x;\nB: y \\gset\n' /*\nC: z; /* */\nsession d\n*/":             "A<select 'x;\nB: y \\gset\n' /*\nC: z; /* */\nsession d\n*/>",
	"A: select 1 n \\gset\nselect :n,\nn::int\nlimit :start":                   "A<select 1 n \\gset>A<select :n,\nn::int\nlimit :start>",
	"/* c */ A:\u00a0select ‘a;b’\r\nB:\r\n commit":                            "A<select 'a;b'>B<commit>",
	"session José\nstep é { select '}' }\npermutation é":                       "José<select '}'>",
	"session a\nstep b {\n/* }":                                                "f:2: line 3: comment not closed",
	"A: begin;\n/* open\nA: commit":                                            "f:2: comment not closed",
	"A: begin\nSession 2: commit":                                              `f:2: "Session 2:" is not a session label`,
	"A: begin; T-2:commit":                                                     `f:1: "T-2:" is not a session label`,
	"A: begin; B> commit":                                                      `f:1: "B>" is not a session label`,
	"A: begin B: commit":                                                       `f:1: "begin B:" is not a session label`,
}

func TestParseScripts(t *testing.T) {
	for text, want := range scripts {
		s, err := Parse("f", text)
		got := ""
		for _, step := range s.Steps {
			for _, statement := range step.Text {
				got += s.Sessions[step.Session].Name + "<" + statement.Text + ">"
			}
		}
		if !Recognises(text) || err == nil && got != want || err != nil && !strings.HasPrefix(err.Error(), want) {
			t.Errorf("%q: %q, %v, want %q", text, got, err, want)
		}
	}
}

func TestTextbookSchedulesAreNotSQL(t *testing.T) {
	for _, text := range []string{"T1: R(A)\nT1: Commit", "begin(T1)\nR(T1,x)", "T1: BEGIN\nT1: READ balance", "# note: commit last\nw₁x c1", "# step: select one\nr1(x)", "i1(x) // why: update x"} {
		if Recognises(text) || IsSQL(text) {
			t.Errorf("%q is taken for SQL", text)
		}
	}
}

func TestControlCharactersAreEscaped(t *testing.T) {
	r := Result{Events: []Event{{Text: "\x1b", Error: "\x1b"}}, Final: []Table{{Rows: [][]string{{"\x1b"}}}}}
	if got := r.Text(&Script{}) + r.Summary(); strings.Count(got, `\x1b`) != 4 {
		t.Errorf("%q", got)
	}
}

// FuzzParse checks that no text causes a panic, and that every step has a session.
func FuzzParse(f *testing.F) {
	for _, text := range slices.Sorted(maps.Keys(scripts)) {
		f.Add(text)
	}
	f.Add("delimiter $$\ncreate trigger g after insert on t for each row begin x: loop leave x; end loop; end$$\ndelimiter ;\nA: commit")
	f.Fuzz(func(t *testing.T, text string) {
		Recognises(text)
		sql.Split(sql.Source{Text: text})
		s, err := Parse("f", text)
		if err == nil && slices.ContainsFunc(s.Steps, func(x Step) bool { return x.Session < 0 || x.Session >= len(s.Sessions) }) {
			t.Fatalf("%q: a step has no session", text)
		}
	})
}
