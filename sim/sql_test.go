package sim_test

import (
	"os"
	"strings"
	"testing"

	"interleave/internal/testutil/suite"
	"interleave/reports"
)

// withFiles changes to a new temporary directory, and writes the given files to it.
func withFiles(t testing.TB, texts map[string]string) {
	t.Helper()
	t.Chdir(t.TempDir())
	for name, text := range texts {
		if err := os.WriteFile(name, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
}

// A transfer that reads balances and writes them back loses money under rc, but not at any stronger level.
// A transfer that computes the balance in its UPDATE, or locks the rows first, never loses money.
func TestSQLTransfers(t *testing.T) {
	const draw = "\\set a random(1, 10)\n\\set b (:a + random(0, 8)) % 10 + 1\n\\set x random(1, 100)\n"
	const write = "update accounts set balance = :balance - :x where id = :a;\nupdate accounts set balance = balance + :x where id = :b;\nend;"
	withFiles(t, map[string]string{
		"bank.sql":   "create table accounts (id int primary key, balance int);\ninsert into accounts select i, 1000 from generate_series(1, 10) i;",
		"reads.sql":  draw + "begin;\nselect balance from accounts where id = :a \\gset\n" + write,
		"locks.sql":  draw + "begin;\nselect balance from accounts where id in (:a, :b) order by id for update;\nselect balance from accounts where id = :a \\gset\n" + write,
		"report.sql": "select sum(balance) from accounts;",
	})
	for i, c := range []struct {
		script, protocol, logic string
		loses                   bool
	}{
		{"reads", "rc", "client", true},
		{"locks", "rc", "client", false},
		{"locks", "rc", "node", false},
		{"reads", "si", "node", false},
		{"reads", "2pl", "node", false},
		{"reads", "occ", "client", false},
		{"reads", "calvin", "node", false},
		{"reads", "2pl-ordered", "client", false},
		{"reads", "ssi", "node", false},
		{"reads", "to", "client", false},
	} {
		if !suite.Samples(t, 2, i) {
			continue
		}
		r := runWith(t, "sql="+c.script+".sql@3+report.sql", "schema=bank.sql", "protocol="+c.protocol, "logic="+c.logic,
			"holds=select sum(balance) = 10000 from accounts", "clients=8", "requests=200")
		if lost := r.Verdict == reports.VerdictInvariant; lost != c.loses || !lost && r.Verdict != reports.VerdictOK || r.Committed < 150 {
			t.Errorf("%s under %s at the %s: %s %s, %d committed", c.script, c.protocol, c.logic, r.Verdict, r.Why, r.Committed)
		}
	}
}

// Keys, indexes and foreign keys stay consistent under concurrent changes.
func TestSQLConstraints(t *testing.T) {
	withFiles(t, map[string]string{
		"shop.sql": `create table customers (id int primary key, email int unique, city int);
create index on customers (city);
create table orders (id serial primary key, customer int not null references customers, amount int check (amount > 0));
create index on orders (customer);
insert into customers select i, i, i % 3 from generate_series(1, 20) i;
insert into orders (customer, amount) select i, 5 from generate_series(1, 20) i;`,
		"order.sql": `\set c random(1, 25)
\set e random(30, 60)
begin;
savepoint s;
insert into customers values (:c, :c + :e, 1) on conflict do nothing;
insert into orders (customer, amount) values (:c, :c % 4 + 1);
end;`,
		"move.sql": `\set c random(1, 25)
\set e random(1, 60)
select count(*) as taken from customers where email = :e \gset
\if :taken = 0
update customers set email = :e, city = (city + 1) % 3 where id = :c;
\endif`,
		"leave.sql": `\set c random(1, 25)
begin isolation level serializable;
delete from orders where customer = :c;
delete from customers where id = :c;
commit;`,
	})
	// The invariant compares two counts of a city's customers. One count uses the index. The other uses a full scan,
	// because the expression "city + 0" cannot use the index.
	const holds = `select (select count(*) from orders o left join customers c on c.id = o.customer where c.id is null) = 0
 and (select count(*) from customers where city = 1) = (select count(*) from customers where city + 0 = 1)
 and (select count(distinct email) from customers) = (select count(*) from customers)
 and (select count(*) from customers a join customers b on a.email = b.email) = (select count(*) from customers)
 and (select count(*) from customers c join orders o on o.customer = c.id) = (select count(*) from orders)`
	const firstCommitter = " param=conflict=first-committer"
	for i, protocol := range []string{
		"2pl", "occ", "si", "rc", "ssi", "calvin", "to", "tictoc", "2pl-waitdie", "postgres", "si" + firstCommitter, "ssi" + firstCommitter,
	} {
		if !suite.Samples(t, 3, i) {
			continue
		}
		shards := "shards=3"
		// Test si, rc and postgres on one shard only. With several shards, they release the lock on a foreign key's parent
		// row before the transaction commits.
		if protocol == "si" || protocol == "rc" || protocol == "postgres" {
			shards = "shards=1"
		}
		r := runWith(t, append(strings.Fields("protocol="+protocol), shards, "sql=order.sql@2+move.sql+leave.sql", "schema=shop.sql",
			"holds="+strings.ReplaceAll(holds, "\n", " "), "clients=8", "requests=200")...)
		if r.Verdict != reports.VerdictOK || r.Committed < 100 {
			t.Errorf("%s: %s %s, %d committed, %v", protocol, r.Verdict, r.Why, r.Committed, r.Notes)
		}
	}
}
