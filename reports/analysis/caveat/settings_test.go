package caveat

import (
	"testing"

	"interleave/reports/finding"
	"interleave/reports/result"
	"interleave/reports/result/fake"
	"interleave/reports/result/note"
)

func TestLeadsThatRestOnSettings(t *testing.T) {
	// The defaults are those that are in effect, as pairs of a name and a value.
	protocol := func(name, commit string, defaults ...string) Side {
		e := result.Execution{Commit: commit, Defaults: map[string]string{}}
		settings := map[string]string{"logic": "client", "commit": "default", "log-writes": "blocking"}
		for i := 0; i < len(defaults); i += 2 {
			e.Defaults[defaults[i]], settings[defaults[i]] = defaults[i+1], defaults[i+1]
		}
		r := fake.Executed(name, 100, e, "logic", settings["logic"], "commit", settings["commit"], "log-writes", settings["log-writes"])
		return Side{name, []*result.Result{r}}
	}
	locking, aria := protocol("2pl", "two-phase"), protocol("aria", "coordinator-log", "logic", "node")
	calvin := protocol("calvin", result.NoCommitProtocol, "logic", "node", "log-writes", "async")
	system := protocol("system", "", "log-writes", "async")
	system.Runs[0].FixedSettings = map[string]string{"logic": "client"}
	lead := func(sides ...Side) finding.Caveats { return OfLead(sides[0], sides[1:], sides) }

	want(t, "unequal-settings 0 --logic node --commit coordinator-log", lead(aria, locking))
	want(t, "unequal-settings 0 --logic node --commit coordinator-log --log-writes blocking", lead(aria, calvin, locking))
	want(t, "unequal-settings 0 --logic client --commit two-phase --log-writes async", lead(calvin, locking))
	want(t, "unequal-settings 0 --log-writes async", lead(system, locking))
	want(t, "", lead(locking, aria, calvin))                                               // it leads despite their settings
	want(t, "", lead(system, calvin))                                                      // being interactive is no advantage
	want(t, "unequal-settings 0 --logic client --log-writes blocking", lead(aria, system)) // the system's design fixes its logic
	want(t, "", lead(aria, locking, protocol("2pl", "coordinator-log", "logic", "node")))  // an equal row is shown
	want(t, "unequal-settings 0 --log-writes async", lead(calvin, protocol("2pl", "two-phase", "logic", "node")))
	want(t, "", lead(calvin, protocol("2pl", "two-phase", "logic", "node", "log-writes", "async")))

	buffering := protocol("system", "")
	buffering.Runs[0].FixedSettings = map[string]string{"write-path": "buffered"}
	immediate := protocol("other", "")
	immediate.Runs[0].FixedSettings = map[string]string{"write-path": "immediate"}
	want(t, "unequal-settings 0 --write-path buffered", lead(buffering, locking))
	want(t, "unequal-settings 0", lead(buffering, immediate, locking)) // no value suits all three
	want(t, "", lead(buffering, immediate))
	want(t, "", lead(immediate, locking))
}

func TestLeadsThatRestOnLatches(t *testing.T) {
	side := func(latch string, waitNS int64, steps ...string) Side {
		r := fake.Executed("a", 100, result.Execution{}, "latch", latch)
		r.WindowNS = 1000
		r.Resources = result.Resources{LatchedSteps: steps, LatchWaitNS: waitNS}
		return Side{"a", []*result.Result{r}}
	}
	lead := func(sides ...Side) finding.Caveats { return OfLatches(sides[0], sides[1:]) }
	optimistic, locking := side("1µs", 10, "installs"), side("1µs", 10, "installs", "releases")

	want(t, "fewer-latches 0 --latch 0s", lead(optimistic, optimistic, locking))
	want(t, "", lead(optimistic, side("1µs", 9, "installs", "releases")))
	want(t, "", lead(locking, locking, optimistic))
	want(t, "", lead(side("0s", 0), locking))
}

func TestLeadsThatRestOnPolicies(t *testing.T) {
	side := func(kinds ...note.Kind) Side {
		r := fake.Executed("a", 100, result.Execution{})
		for _, k := range kinds {
			r.AddNotes(finding.Note(k, note.Args{Subject: "mine"}))
		}
		return Side{"a", []*result.Result{r}}
	}
	lead := func(sides ...Side) finding.Caveats { return OfPolicies(sides[0], sides[1:]) }
	hinted, own, builtin := side(finding.KeyHints), side(finding.FreeDecisions), side()

	want(t, "key-hints 0", lead(hinted, hinted, own))
	want(t, "free-decisions 0", lead(own, builtin))
	want(t, "", lead(own, own, hinted))
	want(t, "", lead(builtin, hinted))
}
