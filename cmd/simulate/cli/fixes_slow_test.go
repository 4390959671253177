//go:build slow

package cli

import (
	"os"
	"slices"
	"strings"
	"testing"

	"interleave/sim"
)

// TestFixesOfApplications checks the advice for common transactions.
func TestFixesOfApplications(t *testing.T) {
	t.Chdir(t.TempDir())
	const (
		schema = `create table accounts (id int primary key, balance int not null);
insert into accounts select i, 1000 from generate_series(1, 10) i;
create table cards (id int primary key, ticket int not null);
insert into cards select i, 0 from generate_series(1, 20) i;
create table jobs (id int primary key, runs int not null);
insert into jobs select i, 0 from generate_series(1, 30) i;`
		queue = `begin;
select id from jobs where runs = 0 order by id limit 1 \gset
\sleep 2 ms
update jobs set runs = runs + 1 where id = :id;
commit;`
		once = " --invariant 'select max(runs) = 1 from jobs'"
	)
	for _, c := range []struct {
		name, script, flags string
		code                int
		want, not           []string
	}{
		{name: "arithmetic in \\set", script: `\set a random(1, 2)
begin;
select balance as src from accounts where id = :a \gset
\set src :src - 10
update accounts set balance = :src where id = :a;
commit;`, want: []string{"+ update accounts set balance = balance - 10 where id = :a;"}},
		{name: "variables with different ranges", script: `\set p random(1, 3)
\set c random(1, 20)
begin;
select balance from accounts where id = :p for update \gset
update cards set ticket = :balance where id = :c;
commit;`, want: []string{"No fix needed"}, not: []string{"Conflicting", "ERROR"}},
		{name: "write skew", script: `\set a random(1, 2)
begin;
select sum(balance) as s from accounts where id <= 2 \gset
update accounts set balance = :s % 1000 + 1 where id = :a;
commit;`, want: []string{"anomalies write skew"}},
		{
			name: "autocommit", script: "select balance from accounts where id = 1 \\gset\nupdate accounts set balance = :balance + 1 where id = 1;",
			want: []string{"Recommended fix: atomic UPDATE", "cannot check a read of an earlier transaction"},
		},
		{name: "queue", script: queue, flags: once, code: 1, want: []string{"Recommended fix: FOR UPDATE SKIP LOCKED"}},
		{name: "queue without an invariant", script: queue, want: []string{"so it requires --invariant"}, not: []string{"may be unnecessary"}},
		{
			name: "queue that skips", script: strings.Replace(queue, "limit 1", "limit 1 for update skip locked", 1),
			want: []string{"This advice may be unnecessary"}, not: []string{"+ begin"},
		},
	} {
		for name, text := range map[string]string{"s.sql": schema, "t.sql": c.script} {
			if err := os.WriteFile(name, []byte(text), 0o600); err != nil {
				t.Fatal(err)
			}
		}
		out, errs, code := command(sim.Run, "", words(t, "run --sql t.sql --schema s.sql --protocol postgres --clients 3 --requests 24 --warmup 0s --fixes"+c.flags)...)
		shown := func(text string) bool { return strings.Contains(oneLine(out), text) }
		if code != c.code || slices.ContainsFunc(c.not, shown) || slices.ContainsFunc(c.want, func(text string) bool { return !shown(text) }) {
			t.Errorf("%s: exit %d, want %d and %q without %q:\n%s%s", c.name, code, c.code, c.want, c.not, out, errs)
		}
	}
}

func TestFixesAdvice(t *testing.T) {
	t.Chdir(t.TempDir())
	const schema = `create table polls (id int primary key, votes int check (votes >= 0));
create table ballots (id serial primary key, poll int references polls);
insert into polls values (1, 0);`
	for script, want := range map[string]string{
		// FOR UPDATE deadlocks with the foreign key's lock, as it does in PostgreSQL 15.
		"begin; insert into ballots (poll) values (1); select votes from polls where id = 1 \\gset\n" +
			"\\set n (2 * :votes + 2) / 2\nupdate polls set votes = :n where id = 1; commit;": "Recommended fix: SELECT FOR NO KEY UPDATE",
		// Only concurrent executions fail.
		"begin; select max(id) from polls \\gset\ninsert into polls values (:max + 1, 0); commit;": "Recommended fix: SERIALIZABLE",
		// Serial executions fail as often.
		"\\set n random(-1, 1)\nupdate polls set votes = :n where id = 1;": "No fix needed",
	} {
		for name, text := range map[string]string{"s.sql": schema, "t.sql": script} {
			if err := os.WriteFile(name, []byte(text), 0o600); err != nil {
				t.Fatal(err)
			}
		}
		wantOutput(t, "run --sql t.sql --schema s.sql --protocol postgres --clients 3 --requests 60 --warmup 0s --fixes", exitOK, want)
	}
}

func TestFixesRejectTheGuidesBaselineUnderInnoDB(t *testing.T) {
	t.Chdir("../../../examples")
	args := strings.Fields("run --sql transfer.sql --schema bank.sql --protocol innodb --requests 20 --clients 4 --warmup 0 --fixes")
	out, errs, _ := command(sim.Run, "", append(args, "--invariant", "select sum(balance) = 10000 from accounts")...)
	for _, want := range []string{"anomalies lost update", "baseline no"} {
		if !strings.Contains(strings.Join(strings.Fields(out), " "), want) {
			t.Errorf("want %q in\n%s%s", want, out, errs)
		}
	}
}
