//go:build long

package cli

import (
	"os"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"interleave/sim"
)

// The rates were measured with pgbench -c 8 on PostgreSQL 15, with its default planner.
func TestFixesHoldUnderAnyPlan(t *testing.T) {
	t.Chdir(t.TempDir())
	const tanks = `create table tanks (id int primary key, site int not null, litres int not null);
create index on tanks (site); insert into tanks select g, g / 3, 100 from generate_series(0, 2999) g;
create index on tanks (litres); analyze tanks;`
	const site = "\\set s random(0, 3)\n\\set t 3 * :s + random(0, 2)\nbegin;\n"
	const refill = ` \gset
\sleep 5 ms
\if :total >= 300
update tanks set litres = litres - 50 where id = :t;
\else
update tanks set litres = litres + 50 where id = :t;
\endif
commit;`
	for _, c := range []struct {
		schema, script string
		rates          map[string]float64
		want           []string
	}{
		{
			tanks, site + "select sum(litres) as total from tanks where site = :s" + refill,
			map[string]float64{"SELECT FOR NO KEY UPDATE": 537, "SERIALIZABLE with retry": 178},
			[]string{"+ select 1 from tanks where site = :s order by id for no key update;"},
		},
		{
			// The script's own lock has no order, and deadlocks.
			tanks, site + "select 1 from tanks where site = :s for no key update;\nselect sum(litres) as total from tanks where site = :s" + refill,
			map[string]float64{"ORDER BY on multi-row locks": 537, "lock rows in key order": 537},
			[]string{"+ select 1 from tanks where site = :s order by id for no key update;", "caveat (baseline)", "Recommended fix: ORDER BY on multi-row locks"},
		},
		{
			`create table wallets (id int primary key, cash int not null);
insert into wallets select g, 1000 from generate_series(1, 200) g; analyze wallets;`,
			`\set a random(1, 100)
\set me 2 * :a - random(0, 1)
begin;
select sum(cash) as total from wallets where id in (2 * :a - 1, 2 * :a) \gset
\sleep 5 ms
\if :total >= 1500
update wallets set cash = cash - 1500 where id = :me;
\else
update wallets set cash = cash + 1500 where id = :me;
\endif
commit;`,
			map[string]float64{"SELECT FOR NO KEY UPDATE": 1195, "SERIALIZABLE with retry": 219},
			[]string{"caveat (SERIALIZABLE with retry): small tables (wallets)"},
		},
	} {
		for name, text := range map[string]string{"s.sql": c.schema, "t.sql": c.script} {
			if err := os.WriteFile(name, []byte(text), 0o600); err != nil {
				t.Fatal(err)
			}
		}
		out, stderr, _ := command(sim.Run, "", strings.Fields("run --sql t.sql --schema s.sql --protocol postgres --clients 8 --requests 500 --fixes")...)
		for _, want := range c.want {
			if !strings.Contains(out, want) {
				t.Errorf("want %q in:\n%s%s", want, out, stderr)
			}
		}
		for fix, measured := range c.rates {
			row := regexp.MustCompile(`(?m)^` + fix + ` +yes +~?([0-9,.]+)`).FindStringSubmatch(out)
			if row == nil {
				t.Fatalf("want %s as a correct fix in:\n%s", fix, out)
			}
			if rate, _ := strconv.ParseFloat(strings.ReplaceAll(row[1], ",", ""), 64); rate < measured/1.5 || rate > measured*1.5 {
				t.Errorf("%s: predicted %v/s, measured %v/s", fix, rate, measured)
			}
		}
	}
}
