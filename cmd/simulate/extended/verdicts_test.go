//go:build slow

package extended_test

import (
	"strings"
	"testing"

	"interleave/experiments/prototest"
	"interleave/internal/base/shell"
)

// Each of these bugs needs a freedom of the engine that no textbook schedule has.
func TestWrongProtocolsFail(t *testing.T) {
	const earlyRelease = `    def prepare(self, tx):
        for key in tx.reads - tx.writes:
            self.queues[key] = [r for r in self.queues[key] if r[0] is not tx]
        return GRANTED
    def finish`
	const endlessTimer = "    def beat(self): self.after(0.01, self.beat)\n"
	for _, c := range []struct {
		name, example, property, message string
		mostSteps                        int
		edits                            []string
	}{
		{"early release", "", "larger-schedules", "write skew", 9, []string{"    def finish", earlyRelease, "pop(key)", "pop(key, [])"}},
		{"empty recover", "", "recovery", "a new leader creates", 9, []string{"    def finish", "    def recover(self, tx): pass\n    def finish", "pop(key)", "pop(key, [])"}},
		{"converging waits", "deadlock_detection", "larger-schedules", "false deadlock", 12, []string{"if blocker not in seen", "if blocker in seen: return [start]\n                if blocker not in seen"}},
		{"sixteen versions", "multiversion", "larger-schedules", "ValueError", 40, []string{"oldest = self.oldest_ts()", "del versions[:-16]; return"}},
		{"no cycle", "", "larger-schedules", "false deadlock", 4, []string{`abort("wait-die")`, `abort("deadlock")`}},
		{"endless timer", "", "release", "a timer is set again for ever", 3, []string{"    def finish", endlessTimer + "    def finish", "        for key in tx.keys", "        self.beat()\n        for key in tx.keys"}},
		{"pages", "", "no-false-conflicts", "no other transaction uses its keys", 4, []string{"(op.key, [])", "(op.key // 8, [])", "pop(key)", "pop(key // 8, [])", "queues[key]", "queues[key // 8]"}},
		{"delete as a read", "", "larger-schedules", "^^ wrong: T", 8, []string{"op.exclusive or", `op.exclusive and op.kind != "delete" or`}},
		{"retries before the horizon", "timestamp_ordering", "recovery", "is aborted (leader-change)", 9, []string{"tx.ts <= self.horizon", "tx.first_ts <= self.horizon"}},
		{"one queue for all keys", "deadlock_detection", "no-false-conflicts", "no other transaction uses its keys", 4, []string{"lock.conflicts(wanted) and not any", "not any"}},
		{"waits for those behind", "deadlock_detection", "larger-schedules", "whose members hold nothing", 12, []string{"                break\n", "                pass\n"}},
		{"waits for its own lock", "deadlock_detection", "no-false-conflicts", "in the order of keys", 7, []string{"not any(wanted", "not all(wanted"}},
		{"local detector", "deadlock_detection", "larger-schedules", "a deadlock across the shards", 6, []string{"self.tell(DETECTOR", "self.tell(self.shard"}},
	} {
		t.Run(c.name, func(t *testing.T) {
			p := withExample(t, c.example, c.edits...)
			got := p.testReport(1, "mine.py --only "+c.property).Properties[0]
			if steps := len(strings.Fields(got.Schedule)) - 1; steps > c.mostSteps || !strings.Contains(got.Detail, c.message) {
				t.Errorf("got %+v, want %q in at most %d steps", got, c.message, c.mostSteps)
			}
			p.run(1, shell.Split(got.Replay)[1:], c.message)
			p.run(0, words("schedule --protocol 2pl", got.Schedule), "PASSED")
		})
	}
}

func TestNothingIsClaimedWithoutCommits(t *testing.T) {
	p := withStarter(t, "return GRANTED", `return abort("no-wait")`)
	for _, got := range p.testReport(1, "mine.py").Properties {
		if got.Status == prototest.Passed && got.Name != "determinism" {
			t.Errorf("%s has passed: %s", got.Name, got.Detail)
		}
	}
}

func TestLateOperationAfterGarbageCollection(t *testing.T) {
	withExample(t, "multiversion").run(0, words("run --protocol ./mine.py --distribution uniform --keys 2 --ops 1 --read 0.2 --update 0.8 --clients 8"+
		" --attempt-timeout 5ms --shards 1 --replication none --loss 0.02 --loss-recovery timeout --warmup 0s --requests 2000"), "checks passed")
}

func TestUncountedFalseDeadlocksAreUndefined(t *testing.T) {
	out := withExample(t, "deadlock_detection").run(0, words("run --protocol ./mine.py,2pl --keys 20 --format csv"+brief))
	if all, unknown := strings.Count(out, ",deadlocks,"), strings.Count(out, ",false_deadlocks,"); all != 2 || unknown != 1 {
		t.Errorf("%d runs have deadlocks and %d have false_deadlocks, want 2 and 1", all, unknown)
	}
}

func TestDivergedReplicasAreNoFaultOfTheModel(t *testing.T) {
	p := withStarter(t, "if not blockers:", "if True:", starterDeclarations, `isolation="read-uncommitted", reads="final", writes="at-prepare"`)
	// With automatic seeds, the first run is executed on both the model and the library, and the others only on the model.
	out := p.run(1, words("run --protocol mine.py --distribution uniform --keys 4 --ops 2 --rmw 1 --workload-param undo=0.5 --cpu-message 2ms"+
		" --clients 8 --shards 2 --requests 30 --warmup 0s --check=false --seed auto --format json"), `"verdict": "replicas-differ"`)
	if strings.Contains(out, "model-differs") {
		t.Error("the model is blamed")
	}
}

func TestFlagsOfClusterSchedules(t *testing.T) {
	p := program{t, t.TempDir(), ""}
	const schedule = "cluster(2): w1(k0) w2(k0) c2"
	p.run(2, words("schedule", schedule), "want one protocol")
	p.run(2, words("schedule --protocol 2pl --retry", schedule), "retry: does not apply")
	p.run(2, words("schedule --protocol spanner", schedule), "is a system")
	if out := p.run(0, words("schedule --protocol 2pl", schedule), "Not possible at their place: c2"); !strings.Contains(out, "\nw1(k0)          s1 T1 Access") {
		t.Errorf("the calls are not aligned:\n%s", out)
	}
	p.run(0, words("schedule --protocol 2pl-nowait --format json", schedule), `"s1 T2 Access(update 0) = abort: no-wait"`)
	p.run(0, words("test 2pl --only recovery --schedules 50 --seed 3"), "not a proof: it tried all orders of 2 small cases, and 51 random schedules")
}

func TestLargeRunsHaveTenThousandAttempts(t *testing.T) {
	p := program{t, t.TempDir(), ""}
	small, all := p.testReport(0, "2pl-waitdie --only fuzz --schedules 1").Attempts, p.testReport(0, "2pl-waitdie --only fuzz").Attempts
	if all < small+10_000 {
		t.Errorf("%d attempts, of which %d are in small runs", all, small)
	}
}

func TestReplaysShowTheTimeThatPasses(t *testing.T) {
	p := withCorrect(t, "timeout")
	if out := p.run(0, words("schedule --protocol mine.py", "w1(x) w2(x) a1 c2")); strings.Contains(out, "  time  ") {
		t.Errorf("no timer has expired, but the replay has times:\n%s", out)
	}
	p.edit("mine.py", "self.wake(other)", "pass")
	p.run(0, words("schedule --protocol mine.py", "w1(x) w2(x) a1 c2"), "2.001s")
	p.run(1, words("schedule --protocol mine.py", "cluster(1): w1(k0) w2(k0) a1 c2"), "tick +2s")
}
