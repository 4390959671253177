package caveat

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"interleave/reports/finding"
	"interleave/reports/result"
	"interleave/reports/result/fake"
	"interleave/reports/result/note"
	"interleave/txnproto/engine/wire"
)

type option = func(*result.Result)

func side(settings string, options ...option) Side {
	r := fake.Point("a", settings, 1, 100, 1)
	for _, o := range options {
		o(r)
	}
	return Side{"a", []*result.Result{r}}
}

func closed(options ...option) Side { return side(`"clients":10`, options...) }

func overSeeds(seeds ...option) (s Side) {
	for _, o := range seeds {
		s.Runs = append(s.Runs, closed(o).Runs...)
	}
	return s
}

func unchanged(*result.Result) {}

// outcomes gives a run 1,000 requests, of which the rest commit.
func outcomes(givenUp, rolledBack uint64) option {
	return func(r *result.Result) {
		r.GivenUp, r.RolledBack, r.Committed = givenUp, rolledBack, 1000-givenUp-rolledBack
	}
}

// classes gives a run short commits, and a class whose requests take ten times as long.
func classes(short uint64, long result.Class) option {
	return func(r *result.Result) {
		long.Name, long.Latency.SumNS = "long", int64(10*long.Committed)
		r.Classes = []result.Class{{Name: "short", Committed: short, Latency: result.Latency{SumNS: int64(short)}}, long}
		r.Committed, r.GivenUp, r.RolledBack = short+long.Committed, long.GivenUp, long.RolledBack
	}
}

func noted(kind note.Kind) option {
	return func(r *result.Result) { r.AddNotes(finding.Note(kind, note.Args{})) }
}

func want(t *testing.T, text string, caveats finding.Caveats) {
	t.Helper()
	var got []string
	for _, c := range caveats {
		got = append(got, strings.Join(strings.Fields(fmt.Sprintf("%s %s %.3g %s", c.Kind, c.Group, c.Value, c.Advice)), " "))
	}
	if strings.Join(got, "; ") != text {
		t.Errorf("got %q, want %q", got, text)
	}
}

func TestOtherWork(t *testing.T) {
	check := func(text string, s, rival option) {
		t.Helper()
		want(t, text, Against(closed(s), closed(rival)))
	}
	// For 30% against 37.3% of 1,000 requests, three standard errors are 6.34 points, and one more point is negligible.
	check("", outcomes(373, 0), outcomes(300, 0))
	check("given-up 0.374", outcomes(374, 0), outcomes(300, 0))
	check("", outcomes(300, 0), outcomes(900, 0))
	check("", outcomes(0, 373), outcomes(0, 300))
	check("rolled-back 0.374", outcomes(0, 374), outcomes(0, 300))
	check("given-up 0.2", func(r *result.Result) { r.TurnedAway = 250 }, unchanged)
	check("", func(r *result.Result) { r.RolledBack = 250 }, unchanged)
	longer := func(r *result.Result) { r.Committed, r.RolledBack = 1500, 500 }
	want(t, "rolled-back 0.25 --requests 2000", Against(closed(longer, noted(finding.WorkloadDrifts)), closed()))
	check("rolled-back 1", outcomes(0, 1000), unchanged)
}

func TestOtherWorkInOneClass(t *testing.T) {
	whole := closed(classes(99_000, result.Class{Committed: 1000}))
	with := func(long result.Class) Side { return closed(classes(99_000, long)) }
	want(t, "given-up long 0.1", Against(with(result.Class{Committed: 900, GivenUp: 100}), whole))
	want(t, "rolled-back long 0.1", Against(with(result.Class{Committed: 900, RolledBack: 100}), whole))
	want(t, "missing-class long 0", Against(with(result.Class{RolledBack: 1000}), whole))
	// The margin of a class of 1% is 0.25 points, and three standard errors are 0.12 more.
	want(t, "", Against(with(result.Class{Committed: 650}), whole))
	want(t, "other-mix long 0.00602", Against(with(result.Class{Committed: 600}), whole))
	// Only the lighter mix has an advantage.
	even := closed(classes(50_000, result.Class{Committed: 50_000}))
	want(t, "other-mix long 0.01", Against(whole, even))
	want(t, "", Against(even, whole))
	// A class of 1% can be absent from 200 requests by chance.
	want(t, "", Against(closed(classes(200, result.Class{})), whole))
}

func TestMixOfDedicatedClients(t *testing.T) {
	with := func(short, long uint64) Side {
		return side(`"clients":10,"dedicated-clients":true`, classes(short, result.Class{Committed: long}), func(r *result.Result) { r.WindowNS = 1e9 })
	}
	rival := with(10_000, 10_000)
	want(t, "", Against(with(40_000, 20_000), rival))
	// The margin is 100 commits, and three standard errors are 419 more.
	want(t, "", Against(with(40_000, 9490), rival))
	want(t, "other-mix long 0.191", Against(with(40_000, 9470), rival))

	lighter, shortP99 := with(40_000, 5000), result.P99Metric.Metric
	want(t, "other-mix long 0.111", AgainstIn(shortP99, lighter, rival))
	shortP99.Class = "short"
	want(t, "", AgainstIn(shortP99, lighter, rival))
	want(t, "missing-class long 0", AgainstIn(shortP99, with(40_000, 0), rival))
	shared := func(short, long uint64) Side { return closed(classes(short, result.Class{Committed: long})) }
	want(t, "other-mix long 0.111", AgainstIn(shortP99, shared(40_000, 5000), shared(10_000, 10_000)))
}

func TestClassThatNeverRan(t *testing.T) {
	ran, absent := classes(8, result.Class{Committed: 1}), classes(9, result.Class{})
	want(t, "never-ran long 0.25 --dedicated-clients", Of(overSeeds(ran, absent, ran, ran)))
	want(t, "", Of(overSeeds(ran, classes(8, result.Class{Unfinished: 1}))))
	want(t, "", Of(overSeeds(absent, absent))) // its weight is 0
	inPilot := classes(9, result.Class{Starvation: &result.Starvation{Threshold: &result.Threshold{UncontendedNS: 1}}})
	want(t, "never-ran long 1 --dedicated-clients", Of(side(`"clients":2`, inPilot)))
	want(t, "never-ran long 1", Of(side(`"clients":1`, inPilot)))
	want(t, "never-ran long 1", Of(side(`"clients":2,"rate":5`, inPilot)))
}

func TestFewerWrites(t *testing.T) {
	doing := func(operations float64, entries uint64) Side {
		return closed(classes(900, result.Class{Committed: 100, OpsMean: operations}), func(r *result.Result) { r.Resources.LogEntries = entries })
	}
	want(t, "fewer-writes long 7.9", Against(doing(7.9, 899), doing(10, 1000)))
	want(t, "", Against(doing(8, 0), doing(10, 1000)))
	want(t, "", Against(doing(1, 900), doing(10, 1000)))
	repeated := doing(7.9, 899) // as in a damaged file
	r := repeated.Runs[0]
	r.Classes = []result.Class{r.Classes[0], r.Classes[0], r.Classes[1]}
	want(t, "fewer-writes long 7.9", Against(repeated, doing(10, 1000)))
}

func TestABurstOnOneSeedIsNotOtherWork(t *testing.T) {
	rival := overSeeds(unchanged, unchanged, unchanged)
	want(t, "", Against(overSeeds(outcomes(300, 0), unchanged, unchanged), rival))
	want(t, "given-up 0.1", Against(overSeeds(outcomes(90, 0), outcomes(100, 0), outcomes(110, 0)), rival))
}

func TestLosses(t *testing.T) {
	want(t, "", Of(closed(outcomes(10, 500))))
	want(t, "given-up 0.011", Of(closed(outcomes(11, 0))))
	want(t, "", Of(closed(classes(100, result.Class{RolledBack: 9}))))
	want(t, "missing-class long 0", Of(closed(classes(100, result.Class{RolledBack: 10}))))
	want(t, "missing-class long 0", Of(closed(classes(100, result.Class{Aborted: 5}))))
}

func TestGuarantees(t *testing.T) {
	at := func(level string) Side { return closed(func(r *result.Result) { r.Isolation.Promised = level }) }
	want(t, "", Against(at("serializable"), at("strict-serializable")))
	want(t, "weaker 0", Against(at("snapshot"), at("serializable")))
	want(t, "weaker 0", Against(at("read-committed"), at("snapshot")))
	want(t, "", Against(at("snapshot"), at("snapshot")))
	async := closed(func(r *result.Result) { r.RegionLoss = &result.RegionLoss{} })
	want(t, "async 0", Against(async, closed()))
	want(t, "", Against(async, async))
}

func TestClientLimit(t *testing.T) {
	const open = `"clients":10,"rate":1000`
	spent := func(admission, locks time.Duration) result.Breakdown {
		return result.Breakdown{wire.PartAdmission: admission, wire.PartLockWait: locks, wire.PartNetwork: 1000 - admission - locks}
	}
	waits := func(admission, locks time.Duration) option {
		return func(r *result.Result) { r.Breakdown = spent(admission, locks) }
	}
	want(t, "", Of(side(open, waits(19, 0))))
	want(t, "client-limit 0.02 --clients 100", Of(side(open, waits(20, 0))))
	completes := func(perSecond uint64) option {
		return func(r *result.Result) { r.Committed, r.WindowNS = perSecond, 1e9 }
	}
	// Conflicts take a fifth of the time after admission.
	want(t, "client-limit 0.5", Of(side(open, waits(500, 100), completes(1000))))
	want(t, "unstable 0", Of(side(open, waits(500, 100), completes(500), func(r *result.Result) { r.Evidence().Backlog.Grows = true })))
	want(t, "client-limit 0.5 --clients 100", Of(side(open, waits(500, 99), completes(1000))))
	// Lock waits of 5% allow twice as many requests in progress, and those of 13% too few more.
	want(t, "client-limit 0.5 --clients 100", Of(side(open, waits(500, 25), completes(501))))
	want(t, "client-limit 0.5 --clients 20", Of(side(open, waits(500, 25), completes(499))))
	want(t, "", Of(side(open, waits(500, 65), completes(499))))
	// Restarts do not thrash.
	restarts := func(r *result.Result) {
		r.Breakdown = result.Breakdown{wire.PartAdmission: 500, wire.PartBackoff: 65, wire.PartNetwork: 435}
	}
	want(t, "client-limit 0.5 --clients 100", Of(side(open, restarts, completes(499))))
	want(t, "", Of(closed(waits(500, 0))))
	want(t, "", Of(side(open+`,"mpl":4`, waits(500, 0))))
	want(t, "", Of(side(open, waits(500, 0), noted(finding.CPUSaturated))))
	want(t, "", Of(side(open, waits(500, 0), func(r *result.Result) { fake.AddFault(r, result.Availability{RecoveryNS: new(int64)}) })))
	// At 1,000 arrivals a second, a service time of 100 ms keeps 100 clients busy.
	want(t, "client-limit zone:far 0.5 --clients 1000", Of(side(open, func(r *result.Result) {
		r.Zones = &result.Zones{Clients: []result.Class{{Name: "far", Breakdown: spent(500, 0), Latency: result.Latency{MeanNS: 2e8}}, {Name: "near"}}}
	})))
}

func TestState(t *testing.T) {
	verdict := func(v result.Verdict) option { return func(r *result.Result) { r.Verdict = v } }
	want(t, "failed 0", Of(overSeeds(unchanged, verdict(result.VerdictIsolation))))
	want(t, "unstable 0", Of(overSeeds(unchanged, verdict(result.VerdictLivelocked))))
	want(t, "too-short 0", Of(closed(func(r *result.Result) { r.Evidence().Backlog.Grows, r.OldestNS = true, r.WindowNS })))
	want(t, "unsteady 0", Of(closed(func(r *result.Result) { fake.Unsteady(r) })))
	want(t, "short-window 0", Of(overSeeds(noted(finding.ShortWindow), unchanged)))
	want(t, "", Of(overSeeds(noted(finding.ShortWindow), unchanged, unchanged)))
}

func TestASymptomCountsItsSeeds(t *testing.T) {
	late := func(n uint64) option {
		return func(r *result.Result) {
			r.Committed, r.Late = 1000, new(float64(n)/1000)
			r.Starvation = &result.Starvation{Rule: result.RuleOvertaken, Late: n, OverThreshold: n}
		}
	}
	if got := Of(overSeeds(late(100), late(600), late(200))); len(got) != 1 || got[0].Affected != 1 || got[0].Seeds != 3 || got[0].Value != 0.6 {
		t.Errorf("one overloaded seed: %+v", got)
	}
	if got := Of(overSeeds(late(600), late(600))); len(got) != 1 || got[0].Affected != 0 {
		t.Errorf("two overloaded seeds: %+v", got)
	}
	unstable := func(r *result.Result) { r.Evidence().Backlog.Grows = true }
	if got := Of(overSeeds(unchanged, unstable)); len(got) != 1 || got[0].Kind != finding.Unstable || got[0].Affected != 1 {
		t.Errorf("one unstable seed: %+v", got)
	}
}

func TestPeaks(t *testing.T) {
	of := func(p result.Peak) finding.Caveats { return Of(closed(func(r *result.Result) { r.Peak = &p })) }
	want(t, "", of(result.Peak{Shape: result.PeakBounded, SubjectTo: "throughput > 99 and long.p99 > 1s"}))
	want(t, "missed-condition 100", of(result.Peak{Shape: result.PeakBounded, SubjectTo: "throughput > 101"}))
	want(t, "undefined 0", of(result.Peak{Shape: result.PeakBounded, SubjectTo: "p95 < 1s"}))
	want(t, "no-peak 0", of(result.Peak{Shape: result.PeakNone, SubjectTo: "throughput > 101"}))
	want(t, "lower-bound 0.2", of(result.Peak{Shape: result.PeakKnee, Headroom: 0.2}))
}

func TestTheWorstCaseOfEachKindComesFirst(t *testing.T) {
	all := finding.Caveats{{Kind: finding.GivenUp, Value: 0.9}, {Kind: finding.GivenUp, Rival: "b", Value: 0.2}, {Kind: finding.ClientLimit}, {Kind: finding.GivenUp, Rival: "b", Value: 0.4}}.ByKind()
	want(t, "client-limit 0", all[0])
	want(t, "given-up 0.4; given-up 0.2; given-up 0.9", all[1])
}
