package why

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"interleave/reports/analysis/rank"
	"interleave/reports/analysis/stats"
	"interleave/reports/result"
	"interleave/reports/result/fake"
	"interleave/txnproto/engine/wire"
)

const ycsb = `"workload":"ycsb","distribution":"zipfian","theta":0.9,"keys":1000,"clients":24`

func run(protocol string, mean, half float64) *result.Result {
	r := fake.Point(protocol, ycsb, 1, mean, half)
	r.Command = protocol
	return r
}

func controlIn(t *testing.T, results []*result.Result, kind Kind) Control {
	t.Helper()
	controls := Explain(rank.By{}, results).Explanations[0].Controls
	at := slices.IndexFunc(controls, func(c Control) bool { return c.Kind == kind })
	if at < 0 {
		t.Fatalf("no control %s", kind)
	}
	return controls[at]
}

// withControl gives the results of a leader and a rival the runs of a control.
func withControl(t *testing.T, results []*result.Result, kind Kind, made ...*result.Result) []*result.Result {
	t.Helper()
	c, followed := controlIn(t, results, kind), slices.Clone(results)
	for i := range followed {
		followed[i] = followed[i].WithFollowUp(result.FollowUp{Changes: c.Changes[i], Result: made[i]})
	}
	return followed
}

func TestEffects(t *testing.T) {
	livelocked := run("b", 1, 0)
	livelocked.Verdict = result.VerdictLivelocked
	contended := run("b", 100, 2)
	contended.Breakdown[wire.PartBackoff] = time.Second
	for name, c := range map[string]struct {
		leader, rival *result.Result
		want          Effect
	}{
		"the rival is ahead":              {run("a", 400, 4), run("b", 500, 5), Reverses},
		"a tie":                           {run("a", 505, 10), run("b", 500, 10), Removes},
		"identical runs need no interval": {run("a", 500, stats.NoInterval), run("b", 500, stats.NoInterval), Removes},
		"half of it remains":              {run("a", 300, 3), run("b", 200, 2), Reduces},
		"a change of under a tenth":       {run("a", 195, 0.1), run("b", 100, 0.1), Unchanged},
		"a change within the noise":       {run("a", 150, 50), run("b", 100, 30), Unchanged},
		"a larger lead":                   {run("a", 300, 3), run("b", 100, 1), Increases},
		"no interval":                     {run("a", 130, 1), run("b", 100, stats.NoInterval), Unclear},
		"a livelock":                      {run("a", 1, 0), livelocked, Failed},
		"conflicts remain":                {run("a", 200, 2), contended, Ineffective},
	} {
		results := withControl(t, []*result.Result{run("a", 200, 2), run("b", 100, 1)}, NoConflicts, c.leader, c.rival)
		got := controlIn(t, results, NoConflicts)
		if isCause := c.want == Reverses || c.want == Removes || c.want == Reduces; got.Effect != c.want || got.IsCause() != isCause {
			t.Errorf("%s: effect %s, cause %t, want %s", name, got.Effect, got.IsCause(), c.want)
		}
	}
}

func TestHeavyLoadNeedsASteadyState(t *testing.T) {
	for _, want := range []Effect{Reverses, TooShort} {
		results := []*result.Result{run("a", 200, 2), run("b", 100, 1)}
		for _, r := range results {
			r.Unfinished = 24
		}
		leader, rival := run("a", 100, 1), run("b", 400, 4)
		if want == TooShort {
			fake.Unsteady(rival)
		}
		if got := controlIn(t, withControl(t, results, HeavyLoad, leader, rival), HeavyLoad); got.Effect != want {
			t.Errorf("the effect is %s, want %s", got.Effect, want)
		}
	}
}

func TestShareIsNoCause(t *testing.T) {
	a, b := run("a", 200, 2), run("b", 100, 1)
	a.Breakdown[wire.PartNetwork], a.Breakdown[wire.PartLockWait] = 4*time.Second, time.Second
	b.Breakdown[wire.PartNetwork], b.Breakdown[wire.PartBackoff], b.Breakdown[wire.PartLostAttempts] = 5*time.Second, 3*time.Second, 2*time.Second
	results := withControl(t, []*result.Result{a, b}, NoConflicts, run("a", 600, 6), run("b", 200, 2))
	results = withControl(t, results, NoLog, run("a", 300, 3), run("b", 200, 2))
	results = withControl(t, results, NoCPU, run("a", 240, 2), run("b", 200, 2))
	e := Explain(rank.By{}, results).Explanations[0]
	if want := []Share{{Conflicts, 4 * time.Millisecond, 0.8}, {RoundTrips, time.Millisecond, 0.2}}; !slices.Equal(e.Gap, want) {
		t.Errorf("gap %v, want %v", e.Gap, want)
	}
	if e.Controls[0].Kind != NoCPU || e.Controls[1].Kind != NoLog || e.Controls[2].IsCause() {
		t.Errorf("want only the causes %s and %s, in this order: %v", NoCPU, NoLog, e.Controls)
	}
}

func TestGapOrdersCausesThatLeaveNoLead(t *testing.T) {
	a, b := run("a", 200, 2), run("b", 100, 1)
	a.Breakdown[wire.PartDisk], b.Breakdown[wire.PartDisk], b.Breakdown[wire.PartLockWait] = time.Second, time.Second, time.Second
	results := withControl(t, []*result.Result{a, b}, NoConflicts, run("a", 505, 9), run("b", 500, 9))
	results = withControl(t, results, NoLog, run("a", 495, 9), run("b", 500, 9))
	if c := Explain(rank.By{}, results).Explanations[0].Controls; c[0].Kind != NoConflicts || c[1].Kind != NoLog {
		t.Errorf("the causes are %s and %s, want %s first", c[0].Kind, c[1].Kind, NoConflicts)
	}
}

func TestWaitForAnEpochIsNoConflict(t *testing.T) {
	r := run("a", 100, 1)
	r.Breakdown[wire.PartLockWait] = time.Second
	r.Resources.Stations = []result.Station{{Kind: result.StationStage}}
	if got := CostsOf(rank.NewVariant("a", rank.By{}, []*result.Result{r})); len(got) != 1 || got[0].Cost != Ordering {
		t.Errorf("costs %v, want only %s", got, Ordering)
	}
}

func TestRivalIsTheBestThatIsBehind(t *testing.T) {
	results := []*result.Result{run("d", 50, 1), run("b", 199, 5), run("c", 100, 1), run("a", 200, 5)}
	if e := Explain(rank.By{}, results).Explanations[0]; e.Leader.Name != "a" || e.Rival.Name != "c" || e.Lead.Factor.Mean != 2 {
		t.Errorf("%s leads %s by %v, want a over c by 2", e.Leader.Name, e.Rival.Name, e.Lead.Factor)
	}
	// The fake p99 latency equals the throughput, and lower is better.
	if e := Explain(rank.ByP99, results).Explanations[0]; e.Leader.Name != "d" || e.Lead.Factor.Mean != 2 || e.Lead.Difference.Mean != 50 {
		t.Errorf("%s leads in p99 by %+v, want d by a factor of 2", e.Leader.Name, e.Lead)
	}
	if r := Explain(rank.By{}, []*result.Result{results[1], results[3]}); r.Leads != 0 {
		t.Errorf("a tie has %d leads", r.Leads)
	}
	if r := Stored(rank.By{}, results); r.Explanations != nil {
		t.Errorf("results without controls have %d stored explanations", len(r.Explanations))
	}
}

func TestSweepExplainsTheLargestLeadsOfEachRow(t *testing.T) {
	r := Explain(rank.By{}, fake.TwoProtocols("clients", -10, 0, 50, 80, 30, 60))
	var got []string
	for _, e := range r.Explanations {
		got = append(got, e.Leader.Name+e.Configuration.Texts()[0])
	}
	if want := []string{"a1", "b4", "b6"}; r.Leads != 5 || !slices.Equal(got, want) {
		t.Errorf("%d leads, of which %v are explained; want 5 and %v", r.Leads, got, want)
	}
}

func TestControlsThatCannotApply(t *testing.T) {
	a, b := fake.Point("a", `"workload":"queue"`, 1, 200, 2), fake.Point("b", `"workload":"queue"`, 1, 100, 1)
	b.FixedSettings = map[string]string{"logic": "client"}
	for kind, want := range map[Kind]Effect{NoConflicts: Unsupported, Procedures: Fixed} {
		if c := controlIn(t, []*result.Result{a, b}, kind); c.Effect != want || c.Wanted != nil {
			t.Errorf("%s: effect %s and %d wanted runs, want %s and none", kind, c.Effect, len(c.Wanted), want)
		}
	}
}

func TestControlsUseTheFirstSeeds(t *testing.T) {
	var results []*result.Result
	for seed := 8; seed > 0; seed-- {
		results = append(results, fake.Point("a", ycsb, seed, float64(200+seed), 2), fake.Point("b", ycsb, seed, 100, 1))
	}
	var seeds string
	for _, w := range controlIn(t, results, NoLog).Wanted {
		seeds += fmt.Sprint(w.Of.Settings().Seed)
	}
	if seeds != "1234512345" {
		t.Errorf("the wanted runs have the seeds %s, want 1 to 5 for each row", seeds)
	}
}

func TestLeadOverAValueNearZeroHasNoFactor(t *testing.T) {
	l := Explain(rank.By{}, []*result.Result{run("a", 200, 2), run("b", 1, 2)}).Explanations[0].Lead
	if l.Factor != nil || l.Difference.Mean != 199 {
		t.Errorf("lead %+v, want only a difference of 199", l)
	}
}
