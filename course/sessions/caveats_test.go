package sessions

import (
	"strings"
	"testing"
)

// Each statement of a kind on which a server is known to differ has a note. The similar statement
// beside it has none.
func TestNotesWhereServersDiffer(t *testing.T) {
	const (
		jobs = "create table jobs (id int primary key, state int, n int); create index by_state on jobs (state);" +
			"insert into jobs select i, i / 190, 0 from generate_series(1, 200) i; A: "
		serializable = "A: begin isolation level serializable; "
	)
	for _, c := range []struct{ protocol, noted, note, plain string }{
		{"innodb", jobs + "update jobs set n = 1 where state = 0", "over a sixth of table jobs", jobs + "update jobs set n = 1 where state = 1"},
		{
			"innodb", jobs + "select n from jobs where state = 0 for update", "over a sixth of table jobs",
			jobs + "select n from jobs where state = 0 limit 1 for update",
		},
		{
			"postgres", "A: select n from t where id in (select id from t for update) limit 1", "outer LIMIT",
			"A: select n from t where id in (select id from t limit 1 for update)",
		},
		{
			"postgres", "A: select id from t where n in (select n from t for update) limit 1", "outer LIMIT",
			"A: select id from t where n in (select n from t) limit 1",
		},
		{"2pl", "A: select n from t limit 1 for update skip locked", "without locks", "A: select n from t for update skip locked"},
		{
			"2pl", "A: select n from t where id between 1 and 1 limit 1 for update skip locked", "without locks",
			"A: select n from t where id = 1 limit 1 for update skip locked",
		},
		{"postgres", serializable + "select max(id) from t", "one end of the index", "A: select max(id) from t"},
	} {
		if got := outcomeOf(t, c.protocol, c.noted); !strings.Contains(got, c.note) {
			t.Errorf("%s: got %q, want a note with %q", c.noted, got, c.note)
		}
		if got := outcomeOf(t, c.protocol, c.plain); !strings.HasPrefix(got, "[") || strings.Contains(got, c.note) {
			t.Errorf("%s: got %q, want success without %q", c.plain, got, c.note)
		}
	}
}

// No serial order lets both transactions find the range empty, so one must not insert into it.
func TestSkipLockedProtectsAnEmptyRangeUnder2PL(t *testing.T) {
	const poll = "begin; select id from t where id > 100 limit 1 for update skip locked\n"
	script := "A: " + poll + "B: " + poll + "A: insert into t values (101, 0)\nB: insert into t values (102, 0)\n" +
		"A: commit\nB: commit\nA: select count(*) from t where id > 100"
	if got := outcomeOf(t, "2pl", script); got != "[[1]] " {
		t.Errorf("got %q, want one row and no note", got)
	}
}

// A search through a secondary index reads each row by its key. It must not lock those that it rejects.
func TestSkipLockedLocksOnlyTheRowsThatItReturnsUnder2PL(t *testing.T) {
	const script = "create index i on t (n); insert into t values (2, 10, 'b', null);\n" +
		"A: begin; select id from t where n = 10 and s = 'b' limit 1 for update skip locked\n" +
		"B: select id from t where id = 1 for update skip locked"
	if got := outcomeOf(t, "2pl", script); !strings.HasPrefix(got, "[[1]] ") {
		t.Errorf("got %q, want row 1, which A has not returned", got)
	}
}
