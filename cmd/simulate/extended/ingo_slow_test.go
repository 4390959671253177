//go:build slow

package extended_test

import (
	"strings"
	"testing"
	"testing/synctest"

	"interleave/experiments/prototest"
	"interleave/txnproto"
	"interleave/txnproto/conformance"
	"interleave/txnproto/conformance/property"
)

const small = " --protocol turns --replication quorum --distribution uniform --shards 2 --clients 3 --requests 200 --warmup 50ms --jobs 1"

func TestOutputDoesNotDependOnWhatIsLinked(t *testing.T) {
	for _, line := range []string{"run --format json" + small, "run --details" + small, "run --format csv" + small} {
		alone := program{t, t.TempDir(), "turns"}.run(0, words(line), "shard-busy")
		if beside := (program{t, t.TempDir(), "other turns"}).run(0, words(line)); beside != alone {
			t.Errorf("%s:\n%s\nwith another package:\n%s", line, alone, beside)
		}
	}
}

func TestReasonsAndCountersEverywhere(t *testing.T) {
	own := program{t, t.TempDir(), "turns"}
	plain := program{t, own.dir, ""}
	own.run(0, words("list metrics"), "aborts_shard_busy", "counter_turns turns taken")
	own.run(0, words("run --follow worst"+small), "shard-busy")
	own.run(0, words("schedule --protocol turns", "w1(x) w2(y) c1 c2"), "shard-busy")
	own.write("sessions.sql", "create table t (id int primary key, n int);\ninsert into t values (1, 0);\nA: begin\nA: update t set n = 1\nB: update t set n = 2\nA: commit\n")
	own.run(0, words("schedule --file sessions.sql --protocol turns"), "40001", "(shard-busy): another transaction had the turn")

	own.write("old.json", own.run(0, words("run --format json --seed 1..4"+small)))
	own.write("new.json", own.run(0, words("run --format json --seed 1..4 --param turns.weight=4 --fsync 1001us"+small)))
	own.write("tune.json", own.run(0, words("tune --format json --minimize turns/commit --budget 60"+small, "--subject-to", "aborts_shard_busy/commit < 100")))
	own.wantFile("tune.json", `"objective": "counter_turns/commit"`)

	for _, p := range []program{own, plain} {
		p.run(0, words("report old.json --details"), "shard-busy: another transaction had the turn", "turns: turns taken")
		p.run(0, words("report old.json --format csv"), "mean,all,aborts_shard-busy,", "mean,all,counter_turns,")
		p.run(1, words("report old.json --metric counter_turns/commit --figures figures", "--require", "aborts_shard_busy = 0"),
			"Ranked by turns per commit", "MISSED aborts_shard_busy = 0 in 4 of 4 runs")
		p.wantFile("figures/reasons.csv", "aborts_shard-busy")
		p.wantFile("figures/metric-counter-turns-commit.csv", "counter_turns/commit")
		p.run(2, words("report old.json --metric counter_tunrs"), `did you mean "counter_turns"`)
		// A transaction takes a turn on both shards, which counts 2 in old.json and 4 in new.json. The window
		// ends within a few transactions.
		p.run(1, words("compare old.json new.json --details"), "turns per commit 4.00 7.97 +99%", "REGRESSION", ", turns per commit")
		p.run(0, words("report tune.json"), "Minimize counter_turns/commit")
	}
}

func TestConformance(t *testing.T) {
	registerTurns()
	conformance.Run(t, "turns")
}

func TestNightlyTracksCounters(t *testing.T) {
	own := program{t, t.TempDir(), "turns"}
	own.write("spec.yaml", "{protocol: turns, distribution: uniform, replication: quorum, shards: 2, clients: 3, requests: 200, warmup: 50ms}\n")
	own.run(0, words("nightly --spec spec.yaml --dir nights --jobs 1"))
	own.wantFile("nights/history.jsonl", `"counter_turns/commit":`)
	own.wantFile("nights/trend.html", "Turns per commit")
	own.wantFile("nights/trend.html", "Shard-busy aborts per commit")
}

func TestBugsInGo(t *testing.T) {
	p := program{t, t.TempDir(), "buggy"}
	const run = "run --protocol buggy --distribution uniform --requests 200 --warmup 10ms --param bug="
	place := []string{"(*buggy).Access (buggy_test.go:", "index out of range"}
	p.blames(1, run+"panics --jobs 1", place...)
	p.blames(1, run+"panics --replication quorum --seed 1,2 --jobs 2", append(place, "simulate run --protocol buggy --param buggy.bug=panics")...)
	p.blames(1, "schedule --protocol buggy --param bug=panics w1(x)", place...)
	p.blames(1, "test buggy --param bug=panics --schedules 100", append(place, "simulate schedule --protocol buggy --param bug=panics")...)
	p.blames(1, run+"resolves", "buggy, on shard", "which is not waiting")
	p.blames(1, run+"timer", "has no method Timer")
	p.blames(1, run+"random --seed 1..9", "buggy is not deterministic", "simulate test buggy")
	p.blames(1, "test buggy --param bug=random --only determinism", "two identical runs differ")
}

// The test runs in this process, on the virtual clock of package synctest.
func TestEndlessLoopInGo(t *testing.T) {
	registerBuggy()
	synctest.Test(t, func(t *testing.T) {
		endOfLoop = t.Context().Done()
		test := prototest.Test{
			Protocol: txnproto.MustProtocol("buggy"), Params: map[string]string{"bug": "loops"},
			Search: property.DefaultSearch, Progress: func(string) {},
		}
		report, err := test.Run(t.Context(), func(prototest.Result) {})
		if err != nil || report.Passed {
			t.Fatalf("got %+v (%v), want a failure", report, err)
		}
		first, last := report.Properties[0].Detail, report.Properties[len(report.Properties)-1].Detail
		if !strings.Contains(first, "(*buggy).Access (buggy_test.go:") || !strings.Contains(first, "has not returned for 10s") {
			t.Errorf("got %q, want the method that hangs", first)
		}
		if !strings.Contains(last, "the protocol hangs") {
			t.Errorf("got %q, want the later properties to be skipped", last)
		}
	})
}

func TestTestOfRegisteredProtocols(t *testing.T) {
	p := program{t, t.TempDir(), ""}
	p.run(0, words("test 2pl-nowait --schedules 100"), "skipped starvation it can abort the oldest request", "skipped wakeups no transaction waits", "2pl-nowait passes 17 properties")
	p.run(0, words("test spanner --schedules 100"), "skipped wakeups a system needs the whole cluster", "spanner passes 2 properties")
	p.run(2, words("test 2pl --only speed"), `only: "speed" is not a property: want one of single-transaction,`)
	p.run(2, words("test 2pl --param victim=me"), "victim")
}
