//go:build slow

package extended_test

import (
	"testing"

	"interleave/reports/finding"
	"interleave/reports/result/note"
)

func TestUsedTimestampsArePaidFor(t *testing.T) {
	const run = "run --protocol ./mine.py --replication quorum --timestamps oracle --network 1ms" + brief
	byAttempt := []string{"other.first_ts < tx.first_ts", "other.ts < tx.ts"}
	for name, c := range map[string]struct {
		edits           []string
		given, deserved string
	}{
		"omitted":  {nil, "", `timestamps="per-request", `},
		"denied":   {nil, `timestamps="none", `, `timestamps="per-request", `},
		"too weak": {byAttempt, `timestamps="per-request", `, `timestamps="per-attempt", `},
		"by id":    {[]string{"other.first_ts < tx.first_ts", "other.id < tx.id"}, "", `timestamps="per-attempt", `},
	} {
		t.Run(name, func(t *testing.T) {
			cheap := withStarter(t, append(c.edits, `timestamps="per-request", `, c.given)...)
			honest := withStarter(t, append(c.edits, `timestamps="per-request", `, c.deserved)...)
			if got, want := cheap.results(run)[0], honest.results(run)[0]; got.Digest != want.Digest {
				t.Errorf("%.0f commits per second, want %.0f as with %s", got.Throughput, want.Throughput, c.deserved)
			}
			cheap.run(0, words("list protocol ./mine.py"), "as if it declared "+c.deserved[:len(c.deserved)-2])
		})
	}
	noWait := withStarter(t, `timestamps="per-request", `, "", "any(other.first_ts < tx.first_ts for other in blockers)", "True")
	noWait.run(0, words(run), "no timestamps are needed")
	withExample(t, "deadlock_detection").run(0, words(run), "no timestamps are needed") // Like 2pl, it only chooses victims by age.
}

func TestOmittedReadsAreNoted(t *testing.T) {
	const run = "run --protocol ./mine.py --replication quorum --ops 2" + brief
	declared, omitted := withStarter(t), withStarter(t, `reads="locked", `, "")
	for _, c := range []struct {
		p     program
		read  string
		noted bool
	}{{omitted, "0.95", true}, {omitted, "0.1", false}, {declared, "0.95", false}} {
		if _, noted := note.Find(c.p.results(run + " --read " + c.read)[0].NoteDetails, finding.UndeclaredReads); noted != c.noted {
			t.Errorf("read %s: noted is %v, want %v", c.read, noted, c.noted)
		}
	}
}
