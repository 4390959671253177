package cli

import (
	"os"
	"strings"
	"testing"

	"interleave/sim"
)

// comparisonCase runs commands in a directory of its own.
type comparisonCase struct{ *testing.T }

func newComparisonCase(t *testing.T) comparisonCase {
	t.Chdir(t.TempDir())
	return comparisonCase{t}
}

func (c comparisonCase) write(name, text string) {
	if err := os.WriteFile(name, []byte(text), 0o600); err != nil {
		c.Fatal(err)
	}
}

// run expects an exit code and a text, and that no improvement is claimed.
func (c comparisonCase) run(line string, wantCode int, want string) string {
	c.Helper()
	out, errs, code := command(sim.Run, "", strings.Fields(line)...)
	text := strings.Join(strings.Fields(out+errs), " ")
	if code != wantCode || !strings.Contains(text, want) || strings.Contains(strings.ToLower(text), "improve") {
		c.Errorf("%s: exit %d, want %d, %q and no improvement:\n%s%s", line, code, wantCode, want, out, errs)
	}
	return out
}

func (c comparisonCase) wantInFile(name, want string) {
	c.Helper()
	if text, err := os.ReadFile(name); !strings.Contains(string(text), want) {
		c.Errorf("%s: %v: want %q in:\n%s", name, err, want, text)
	}
}

func TestNightlyFailsABrokenTransactionAndPassesItsRepair(t *testing.T) {
	c := newComparisonCase(t)
	const pick, night, finding = "\\set i random(1, 200)\n", "nightly --spec shop.yaml ", "committed no request of class buy"
	buy := func(n string) { c.write("buy.sql", pick+"update item set stock = stock - "+n+" where id = :i;") }
	c.write("schema.sql", "create table item (id int primary key, stock int check (stock >= 0));\ninsert into item select i, 1000 from generate_series(1, 200) i;")
	c.write("browse.sql", pick+"select stock from item where id = :i;")
	c.write("shop.yaml", "protocol: postgres\nsql: browse.sql@9+buy.sql@1\nschema: schema.sql\nclients: 2\nrequests: 600\nwarmup: 10ms\nseed: 1..3\n")
	buy("1")
	c.run(night+"--tolerance sell.p99=15%", exitBadInput, "want one of all, browse, buy")
	c.run(night+"--tolerance 4%,buy.p99=15%", exitOK, "The tolerance is 4%,buy.p99=15%.")
	c.wantInFile("nightly/history.jsonl", `"tolerances":{"buy.p99":0.15}`)
	buy("2000")
	c.run(night, exitFailed, finding)
	c.run(night+"--format junit", exitFailed, `type="DIFFERENT WORK"`)
	for _, name := range []string{"report.txt", "report.md", "trend.html", "history.jsonl"} {
		c.wantInFile("nightly/"+name, finding)
	}
	c.wantInFile("nightly/report.txt", "--accept")
	buy("1")
	c.run(night, exitOK, "No regressions.")
}

func TestCompareNamesTheZoneThatLoses(t *testing.T) {
	c := newComparisonCase(t)
	for name, rtt := range map[string]string{"old": "60", "new": "180"} {
		c.write("zones.csv", "from,to,rtt\nhub,near,2\nhub,far,"+rtt+"\nnear,far,"+rtt+"\n")
		c.write(name, c.run("run --replication quorum --distribution uniform --protocol 2pl --ops 1 --leaders hub --client-zones hub:1+far:1 "+
			"--clients 2 --seed 1..4 --requests 1000 --network zones.csv --format json", exitOK, ""))
	}
	for _, format := range []string{"text", "markdown", "junit"} {
		c.run("compare old new --tolerance 1000,zone:far.p99=15 --format "+format, exitFailed, ": p99 latency of zone:far")
	}
	c.run("compare old new --tolerance 1000,throughput=30", exitFailed, ": throughput of zone:far")
	c.run("compare old new --tolerance p99=300,zone:far.throughput=80,20", exitOK, "BELOW TOLERANCE")
	c.run("compare old new --tolerance zone:near.p99=5", exitBadInput, "want one of all, zone:far, zone:hub")
	c.run("compare old new --tolerance 1000,zone:far.p50=5", exitFailed, ": p50 latency of zone:far")
	c.run("compare old new --tolerance window=5", exitBadInput, `tolerance: metric "window" only describes a run`)
}

func TestTheNamedMetricIsTested(t *testing.T) {
	c := newComparisonCase(t)
	// One request of each run stalls, which no usual metric shows.
	record := func(out, stall string) {
		c.write("s.sql", "\\set a random(1, 9)\nselect sold from seat where id = :a;\n\\sleep 20 ms\n"+
			"update visits set n = n + 1 where id = 1 returning n \\gset\n\\if :n = 50\n\\sleep "+stall+" ms\n\\endif\n")
		c.write(out+".json", c.run("run --spec tail.yaml --format json --charts throughput --out "+out, exitOK, ""))
	}
	c.write("schema.sql", "create table seat (id int primary key, sold int); create table visits (id int primary key, n int);\n"+
		"insert into visits values (1, 0);")
	c.write("tail.yaml", "sql: s.sql\nworkload: sql\nschema: schema.sql\nprotocol: 2pl\nclients: 1\nseed: 1..4\nrequests: 300\nwarmup: 0s\nmetric: p99.9\n")
	record("old", "0")
	c.run("nightly --spec tail.yaml", exitOK, "")
	record("new", "100")
	const finding = "REGRESSION 2pl: p99.9 latency"
	c.run("nightly --spec tail.yaml", exitFailed, finding)
	c.run("nightly --spec tail.yaml --metric p50 --tolerance p99.9=1000%", exitOK, "Added metrics: p50, p99.9.")
	c.run("compare old new", exitFailed, finding)
	c.run("compare old.json new.json", exitOK, "No statistically significant regression")
	c.run("compare old.json new.json --metric p50,p99.9", exitFailed, finding)
	c.run("compare old.json new.json --tolerance p99.9=50%", exitFailed, finding)
	c.run("compare old.json new.json --metric p99.9 --tolerance p99.9=1000%", exitOK, "BELOW TOLERANCE")
	c.run("compare old.json new.json --tolerance recovery=1%", exitOK, "Not tested, because no run has a value: recovery.")
	for name, want := range map[string]string{
		"p99,9": `metric: `, "window": "only describes a run", "long.p50": "names no class or zone", "recovery": "only in runs with faults",
	} {
		c.run("compare old new --metric "+name, exitBadInput, want)
	}
}

func TestLostUpdatesAreCountedAsCycles(t *testing.T) {
	c := newComparisonCase(t)
	c.write("schema.sql", "create table purse (id int primary key, coins int); insert into purse values (0, 100);")
	c.write("s.sql", "begin;\nselect coins from purse where id = 0 \\gset\nupdate purse set coins = :coins - 1 where id = 0;\ncommit;\n")
	// Both clients read 100, so one update is lost, and the two transactions form one cycle.
	c.run("run --protocol postgres --sql s.sql --schema schema.sql --clients 2 --per-client 1", exitOK, "lost-update (1 dependency cycle), which")
}

func TestCompareStatesTheClientLimitFirst(t *testing.T) {
	c := newComparisonCase(t)
	for name, rate := range map[string]string{"old": "2000", "new": "2001"} {
		c.write(name, c.run("run --replication quorum --distribution uniform --protocol 2pl --add-clients=false --requests 2000 --format json --rate "+rate, exitOK, ""))
	}
	for format, before := range map[string]string{"text": "^", "markdown": "^", "junit": "<system-out>"} {
		if out := c.run("compare old new --format "+format, exitOK, ""); !strings.Contains("^"+out, before+"Client limit:") {
			t.Errorf("the client limit is not first:\n%s", out)
		}
	}
}
