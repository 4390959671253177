package pgbench

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"interleave/txnproto"
	"interleave/workloads"
)

const counting = "\\set scale :scale + 1\ninsert into t (v) values (:scale);\n"

func mustDrive(t *testing.T, script string) *driver {
	d, err := newDriver(t, script)
	if err != nil {
		t.Fatal(err)
	}
	return d
}

// pgbench does not undo assignments when it restarts a script.
func TestVariablesOnRetry(t *testing.T) {
	for abort, want := range []string{"2 3", "3 4", "2 3"} {
		d := mustDrive(t, counting+counting)
		d.abort = abort
		if d.request(nil); d.values() != want {
			t.Errorf("attempt %d aborted: %s, want %s", abort, d.values(), want)
		}
	}
}

func TestClientsOfAnOpenLoopAreSeparate(t *testing.T) {
	d := mustDrive(t, "\\set scale :scale + 1\ninsert into t (v) values (':client_id/:scale/:random_seed')")
	first := d.request(nil)
	d.request(nil)
	if d.request(first); d.values() != "0/2/7 1/2/7 0/3/7" {
		t.Error(d.values())
	}
}

func TestSettingsPersist(t *testing.T) {
	d := mustDrive(t, "\\if :scale = 1\nset default_transaction_isolation = 'serializable';\n\\endif\n"+counting)
	d.request(d.request(nil))
	if !slices.Equal(d.levels, []txnproto.Level{txnproto.Serializable, txnproto.Serializable}) || d.values() != "2 3" {
		t.Error(d.levels, d.values())
	}
}

func TestJoinedStatementsShareOneRoundTrip(t *testing.T) {
	d := mustDrive(t, `set transaction isolation level serializable \; select 1 \; select 2`)
	if d.request(nil); d.talks != 0 || !slices.Equal(d.levels, []txnproto.Level{txnproto.Serializable}) {
		t.Error(d.talks, d.levels)
	}
}

func TestRefusedCommands(t *testing.T) {
	for script, want := range map[string]string{
		`select 1 \; begin; end`:                `f:1: begin: BEGIN after \; is not supported`,
		`select 1 as a \; select :a as b \aset`: ":a is set and used in the same command",
		`select v from t:scale`:                 ":scale is part of a name or number",
		`\set a abs(,1)`:                        "syntax error",
		`\set a 5 -- five`:                      "an expression cannot contain a comment",
		`set local synchronous_commit = off`:    "synchronous_commit = off is not supported: want on",
	} {
		if _, err := newDriver(t, script); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v, want %s", script, err, want)
		}
	}
}

func TestUnloggedTableCanOnlyBeRead(t *testing.T) {
	const schema = "set synchronous_commit = off; set statement_timeout = '1min'; create unlogged table u (n int); create table t (n int)"
	for script, refused := range map[string]bool{
		"table u": false,
		"set synchronous_commit = on; update t set n = 1":       false,
		"update u set n = 1":                                    true,
		"with d as (delete from u returning n) select n from d": true,
	} {
		_, err := New(Options{Schema: File{Text: schema}, Scripts: []File{{"f", script, 1}}})
		if (err != nil) != refused || refused && !strings.Contains(err.Error(), "the unlogged table u") {
			t.Errorf("%s: got %v, want refused = %v", script, err, refused)
		}
	}
}

func TestScriptsThatMostlyFailByTheirOwnFault(t *testing.T) {
	const lookup = "\\set a random(1, %d)\nselect i from generate_series(1, 10) i where i = :a \\gset"
	for _, c := range []struct {
		keys       int
		lockErrors int // which a serial run does not have
		fails      bool
	}{{keys: 100, fails: true}, {keys: 12}, {keys: 10, lockErrors: 1000}} {
		d := mustDrive(t, fmt.Sprintf(lookup, c.keys))
		var p txnproto.Program
		for range 100 {
			p = d.request(p)
		}
		d.w.failed += c.lockErrors
		if err := d.w.checkFailures(); errors.Is(err, workloads.ErrProgram) != c.fails {
			t.Errorf("%+v: got %v", c, err)
		}
	}
}

func TestOnlySQLiteKeepsDatesAsWritten(t *testing.T) {
	for protocol, want := range map[string]string{"postgres": "2024-01-05", "sqlite": "2024-1-5"} {
		w, err := New(Options{
			Schema:  File{Text: "create table t (d date primary key); insert into t values ('2024-1-5')"},
			Scripts: []File{{Text: "table t", Weight: 1}},
			Holds:   "select d::text = '" + want + "' from t where d = '2024-1-5'",
		})
		if err != nil {
			t.Fatal(err)
		}
		w.RunOn(protocol)
		if a := w.db.AskStart(w.holds, nil); w.oversized != nil || len(a.Rows) != 1 || !a.Rows[0][0].IsTrue() {
			t.Errorf("%s: got %v, %v, want the date %s", protocol, a, w.oversized, want)
		}
	}
}

// pgbench substitutes a variable before the server converts the literal.
func TestQuotedVariableInTypedLiteral(t *testing.T) {
	d := mustDrive(t, "\\set n 5\ninsert into t (v) select interval ':n min' where 5 = ':n' and 5 = any('{1,:n}')")
	if d.request(nil); d.values() != "00:05:00" {
		t.Error(d.values())
	}
}
