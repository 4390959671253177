package main

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"interleave/course/sessions"
)

func TestGeneratedSchedules(t *testing.T) {
	var all strings.Builder
	for n := range uint64(100) {
		s := generateSchedule("postgres", 1, n)
		if k := len(s.sessions()); k < 2 || k > 4 || !s.complete() || s.String() != generateSchedule("postgres", 1, n).String() {
			t.Fatalf("want a repeatable, complete schedule of 2 to 4 sessions:\n%s", s)
		}
		all.WriteString(s.String())
	}
	for _, feature := range []string{
		"foreign key", "cascade", "create unique index", "create index", "(a, b)", "D: ",
		"read uncommitted", "read committed", "repeatable read", "serializable",
	} {
		if !strings.Contains(all.String(), feature) {
			t.Errorf("no schedule contains %q", feature)
		}
	}
}

func TestInnoDBShapes(t *testing.T) {
	generated := func(system string) string {
		var all strings.Builder
		for n := range uint64(100) {
			all.WriteString(generateSchedule(system, 1, n).String())
		}
		return all.String()
	}
	innodb, others := generated("mysql"), generated("postgres")+generated("sqlite")
	for _, shape := range []string{
		"primary key (a, id)", "select min(", "coalesce(max(", "desc limit 1", "in (select id from (select", "from (select * from",
		"on duplicate key update", "replace into", "insert ignore",
	} {
		if !strings.Contains(innodb, shape) || strings.Contains(others, shape) {
			t.Errorf("want %q in the schedules of InnoDB, and in no others", shape)
		}
	}
}

func TestFirstDifference(t *testing.T) {
	result := func() *sessions.Result {
		return &sessions.Result{
			Events: []sessions.Event{
				{Session: "B", Text: "delete from t", Waits: true},
				{Session: "A", Text: "commit"},
				{Session: "B", Text: "delete from t", Late: true, Tag: "DELETE 1"},
				{Session: "A", Text: "select k from t", Columns: []string{"k"}, Rows: [][]string{{"1"}, {"2"}}},
				{Session: "A", Text: "select k from t order by k", Columns: []string{"k"}, Rows: [][]string{{"1"}, {"2"}}},
			},
			Final: []sessions.Table{{Name: "t", Rows: [][]string{{"1"}}}},
		}
	}
	for _, c := range []struct {
		symptom string
		change  func(*sessions.Result)
	}{
		{"", func(r *sessions.Result) { slices.Reverse(r.Events[3].Rows) }},
		{"rows", func(r *sessions.Result) { slices.Reverse(r.Events[4].Rows) }},
		{"after a wait: rows", func(r *sessions.Result) { r.Events[2].Tag = "DELETE 0" }},
		{"server waits, simulator ok", func(r *sessions.Result) { r.Events[0].Waits = false }},
		{"after a wait: server ok, simulator waits", func(r *sessions.Result) { slices.Reverse(r.Events[2:4]) }},
		{"server ok, simulator error 40001", func(r *sessions.Result) { r.Events[1].Code, r.Events[1].Error = "40001", "failure" }},
		{"number of statements run", func(r *sessions.Result) { r.Events = r.Events[:4] }},
		{"final tables", func(r *sessions.Result) { r.Final[0].Rows = nil }},
	} {
		simulated, got := result(), ""
		c.change(simulated)
		if d := firstDifference(result(), simulated); d != nil {
			got = d.symptom
		}
		if got != c.symptom {
			t.Errorf("symptom %q, want %q", got, c.symptom)
		}
	}
}

// With WAL on the real side only, a reader blocks a writer only in the simulator.
func TestShrinksToReplayableFile(t *testing.T) {
	s := &survey{target: sqliteTarget(t, nil), shrinkDir: t.TempDir()}
	s.given = map[string]string{"journal_mode": "wal"}
	c := schedule{
		[]string{"create table t (id int primary key)", "create table u (id int primary key)", "insert into t values (1)"},
		[]step{
			{"A", "begin"},
			{"C", "select * from u"},
			{"A", "select * from t order by id"},
			{"B", "insert into t values (2)"},
			{"A", "commit"},
		},
	}
	if err := s.check(t.Context(), "case", c); err != nil {
		t.Fatal(err)
	}
	file := filepath.Join(s.shrinkDir, "case.sql")
	const want = "\ncreate table t (id int primary key);\nA: begin;\nA: select * from t;\nB: insert into t values (2);\nA: commit;\n"
	if text, err := os.ReadFile(file); err != nil || !strings.HasSuffix(string(text), want) {
		t.Fatalf("got %v\n%s\nwant%s", err, text, want)
	}
	shrunk, err := readSchedule(file)
	if err != nil {
		t.Fatal(err)
	}
	if replay, err := s.try(t.Context(), shrunk); err != nil || replay.difference == nil {
		t.Errorf("the replay shows no difference; error: %v", err)
	}
}

func TestRefusalsAreCountedSeparately(t *testing.T) {
	s := &survey{target: sqliteTarget(t, nil)}
	for _, query := range []string{"select * from t", "select id from t", "select rank() over () from t"} {
		c := schedule{[]string{"create table t (id int primary key)"}, []step{{"A", query}, {"B", query}}}
		if err := s.check(t.Context(), query, c); err != nil {
			t.Fatal(err)
		}
	}
	const want = `     3 compared
     2 identical in rows, waits and errors (66.6%)
     1 refused by the simulator
     0 different
`
	if got := s.tally.String(); got != want {
		t.Errorf("got\n%swant\n%s", got, want)
	}
}

func TestInnoDBWaitersIgnoreTheLatestDeadlock(t *testing.T) {
	const status = `LATEST DETECTED DEADLOCK
LOCK WAIT 3 lock struct(s)
MySQL thread id 7, OS thread handle 1
LIST OF TRANSACTIONS FOR EACH SESSION:
LOCK WAIT 2 lock struct(s)
MariaDB thread id 12, OS thread handle 2
2 lock struct(s)
MariaDB thread id 13, OS thread handle 3
`
	if got := parseInnoDBWaiters(status); !slices.Equal(got, []int64{12}) {
		t.Errorf("got %v, want [12]", got)
	}
}

func TestTableNames(t *testing.T) {
	names := tableNames([]string{"CREATE TABLE `Order Lines`(id int)", `create table if not exists public."T" (id int)`, "create index i on t (id)"})
	if want := []string{"`Order Lines`", `public."T"`}; !slices.Equal(names, want) {
		t.Fatalf("names %q, want %q", names, want)
	}
	if a, b := unquoted(names[0]), unquoted(names[1]); a != "Order Lines" || b != "T" {
		t.Errorf("unquoted names %q and %q", a, b)
	}
}
