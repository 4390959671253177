package cli

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"interleave/sim"
)

// MariaDB 10.11 cannot create this table. On MySQL 8.4.2 both updates succeed, and the first is lost.
const mysqlPurse = "CREATE TABLE `purse` (`id` int NOT NULL, `coins` int NOT NULL, PRIMARY KEY (`id`))" + `
  ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_ai_ci;
insert into purse values (1, 100);
`

const purseSessions = `A: begin;
B: begin;
A: select coins from purse where id = 1;
B: select coins from purse where id = 1;
A: update purse set coins = 90 where id = 1;
A: commit;
B: update purse set coins = 80 where id = 1;
B: commit;
`

func TestInnoDBResultsNameTheirServer(t *testing.T) {
	const (
		plain    = "create table purse (id int primary key, coins int); insert into purse values (1, 100);\n"
		mariadb  = "MariaDB 10.11; MySQL: --param server=mysql8"
		selected = "MySQL 8.4, as the SQL has collation utf8mb4_0900_ai_ci; MariaDB: --param server=mariadb"
		short    = " --protocol innodb --requests 20 --clients 2 --warmup 0 --replication quorum"
	)
	dir := t.TempDir()
	for name, text := range map[string]string{
		"mysql":  mysqlPurse + purseSessions,
		"dump":   "-- Server version\t9.6.0\n" + plain + purseSessions,
		"plain":  plain + purseSessions,
		"schema": mysqlPurse,
		"script": "begin;\nselect coins from purse where id = 1 \\gset\nupdate purse set coins = :coins + 1 where id = 1;\ncommit;\n",
	} {
		if err := os.WriteFile(filepath.Join(dir, name+".sql"), []byte(text), 0o666); err != nil {
			t.Fatal(err)
		}
	}
	t.Chdir(dir)
	for line, want := range map[string][]string{
		"schedule --file mysql.sql --protocol innodb":                        {"coins = 80 anomalies lost update", selected},
		"schedule --file mysql.sql --protocol innodb --format json":          {`"server": "` + selected},
		"schedule --file mysql.sql --protocol innodb --param server=mariadb": {"lost update", mariadb, "specific to MySQL"},
		"schedule --file dump.sql --protocol innodb":                         {"lost update", "MySQL 9.6, as the SQL has a MySQL 9.6 dump header"},
		"schedule --file plain.sql --protocol postgres,innodb --all-orders":  {mariadb},
		"schedule r1(x) --protocol innodb":                                   {mariadb},
		"schedule r1(x)":                                                     {"innodb models " + mariadb},
		"run --param server=mysql" + short:                                   {"innodb models MySQL 9.6; MariaDB: --param server=mariadb"},
		"run --sql script.sql --schema schema.sql --format json" + short:     {selected, `"promised": "read-committed"`},
		"run --sql script.sql --schema schema.sql --fixes" + short:           {"lost update", "innodb models " + selected},
	} {
		out, errs, _ := command(sim.Run, "", strings.Fields(line)...)
		for _, text := range want {
			if !strings.Contains(strings.Join(strings.Fields(out), " "), text) {
				t.Errorf("%s: want %q in\n%s%s", line, text, out, errs)
			}
		}
	}
}

// Neither MariaDB 10.11 nor MySQL prevents the lost update of the SQL guide by default.
func TestGuideLosesUpdatesUnderInnoDB(t *testing.T) {
	t.Chdir("../../../examples")
	for flags, want := range map[string]string{
		"":                                       "invariant violated",
		"--param server=mysql8":                  "invariant violated",
		"--param innodb_snapshot_isolation=true": "checks passed",
	} {
		args := strings.Fields("run --sql transfer.sql --schema bank.sql --protocol innodb --requests 20 --clients 4 --warmup 0 " + flags)
		out, errs, _ := command(sim.Run, "", append(args, "--invariant", "select sum(balance) = 10000 from accounts")...)
		if !strings.Contains(out, want) {
			t.Errorf("%q: want %q in\n%s%s", flags, want, out, errs)
		}
	}
}

func TestFixesKeepTheSelectedServer(t *testing.T) {
	dir := t.TempDir()
	for name, text := range map[string]string{
		"schema": "create table purse (id int primary key, coins int); insert into purse values (1, 100);",
		"script": "begin;\nselect coins from purse where id = 1 for share \\gset\nupdate purse set coins = :coins + 1 where id = 1;\ncommit;\n",
	} {
		if err := os.WriteFile(filepath.Join(dir, name+".sql"), []byte(text), 0o666); err != nil {
			t.Fatal(err)
		}
	}
	t.Chdir(dir)
	line := "run --protocol innodb --sql script.sql --schema schema.sql --fixes --requests 10 --clients 2 --replication quorum --format json"
	if out, errs, _ := command(sim.Run, "", strings.Fields(line)...); !strings.Contains(out, "innodb.server=mysql8") || strings.Contains(out, "models MariaDB") {
		t.Errorf("want MySQL 8.4 for the fixes too:\n%s%s", out, errs)
	}
}
