package regress

import (
	"fmt"
	"testing"

	"interleave/reports/analysis/percentile"
	"interleave/reports/finding"
	"interleave/reports/result"
	"interleave/reports/result/note"
)

// group has a median latency of half its p99.
func group(name string, committed uint64, p99 int64) result.Class {
	return result.Class{Name: name, Committed: committed, Latency: result.Latency{P50NS: p99 / 2, P99NS: p99, SumNS: int64(committed) * p99 / 2}}
}

// shop is a run of 1 s, with a class of 900 commits and these others.
func shop(others ...result.Class) edit {
	return func(r *result.Result) {
		r.Classes = append([]result.Class{group("browse", 900, 1000)}, others...)
		r.Committed, r.WindowNS = 0, 1e9
		for i := range r.Classes {
			r.Committed += r.Classes[i].Committed
		}
	}
}

func TestLikeIsComparedWithLike(t *testing.T) {
	whole, light := shop(group("buy", 100, 2000)), shop(group("buy", 100, 10))
	broken, failing := shop(result.Class{Name: "buy", RolledBack: 100}), shop(result.Class{Name: "buy", Committed: 70, RolledBack: 30})
	givingUp, rarer := shop(result.Class{Name: "buy", Committed: 70, GivenUp: 30}), shop(group("buy", 40, 2000))
	different := []FindingKind{DifferentWork}
	plain := func(r *result.Result) { r.Isolation.Promised = "serializable" }
	unstable := func(r *result.Result) { r.Evidence().Backlog.Grows = true }
	for name, c := range map[string]struct {
		old, new edit
		rate     float64
		want     Assessment
		findings []FindingKind
		why      note.Kind
	}{
		"the same work":          {whole, whole, 1200, Improvement, nil, ""},
		"broken":                 {whole, broken, 1200, NotComparable, different, finding.MissingClass},
		"removed":                {whole, shop(), 1200, NotComparable, different, finding.MissingClass},
		"added":                  {shop(), whole, 1200, NotComparable, different, finding.MissingClass},
		"rollbacks":              {whole, failing, 1200, NotComparable, different, finding.RolledBack},
		"given up":               {whole, givingUp, 1200, NotComparable, []FindingKind{Regressed, DifferentWork}, finding.GivenUp},
		"given up, and slower":   {whole, givingUp, 800, Regression, []FindingKind{Regressed, DifferentWork}, finding.GivenUp},
		"lighter mix":            {whole, rarer, 1200, NotComparable, different, finding.OtherMix},
		"heavier mix":            {rarer, whole, 800, NotComparable, different, finding.OtherMix},
		"repaired":               {broken, whole, 1200, Improvement, nil, ""},
		"a light class repaired": {broken, light, 1200, Improvement, nil, ""},
		"repaired, and slower":   {broken, whole, 500, NotComparable, different, finding.MissingClass},
		"weaker":                 {plain, func(r *result.Result) { r.Isolation.Promised = "snapshot" }, 1200, NotComparable, []FindingKind{Weakened}, finding.Weaker},
		"asynchronous":           {plain, func(r *result.Result) { r.RegionLoss = &result.RegionLoss{} }, 1200, NotComparable, []FindingKind{Weakened}, finding.Async},
		"unstable":               {plain, unstable, 1200, NotComparable, []FindingKind{BecameUnstable}, finding.Unstable},
		"still unstable":         {unstable, unstable, 1200, NotComparable, nil, ""},
		"stable again":           {unstable, plain, 1200, Improvement, nil, ""},
	} {
		rep := compared(t, fiveSeeds(plain, c.old), fiveSeeds(plain, c.new, rate(c.rate)))
		var why note.Kind
		for _, f := range rep.Findings {
			why = f.Caveat.Kind
		}
		expect(t, name, []any{outcomes(rep)["throughput"], kinds(rep.Findings), why, rep.Inconclusive()}, []any{c.want, c.findings, c.why, false})
	}
	old := fiveSeeds(whole, func(r *result.Result) { r.Version = "0.6.0" })
	expect(t, "broken in another version", kinds(compared(t, old, fiveSeeds(broken)).Findings), different)
	expect(t, "the mix of another version", kinds(compared(t, old, fiveSeeds(rarer)).Unconfirmed), different)
}

func TestMixOfDedicatedClientsIsLeftToEachClass(t *testing.T) {
	dedicated := func(r *result.Result) { r.Spec = append([]byte(`{"dedicated-clients":true,`), r.Spec[1:]...) }
	fast, slow := fiveSeeds(dedicated, shop(group("buy", 100, 2000))), fiveSeeds(dedicated, shop(group("buy", 40, 2000)))
	for _, r := range slow {
		r.Digest = "slow"
	}
	expect(t, "a slower class", kinds(compared(t, fast, slow).Findings), []FindingKind{Regressed})
	expect(t, "a faster class", len(compared(t, slow, fast).Findings), 0)
}

func farZone(committed uint64, p99 int64, starved uint64) edit {
	return func(r *result.Result) {
		far := group("far", committed, p99)
		far.Starved = starved
		r.WindowNS, r.Zones = 1e9, &result.Zones{Clients: []result.Class{group("hub", 900, 1000), far}}
	}
}

func TestTheTotalHidesNoGroup(t *testing.T) {
	for name, new := range map[string]edit{"throughput": farZone(50, 1000, 0), "p99 latency": farZone(100, 1200, 0), "starved share": farZone(100, 1000, 10)} {
		rep := compared(t, fiveSeeds(farZone(100, 1000, 0)), fiveSeeds(new, rate(1200)))
		want := map[string]Assessment{"throughput": GroupLoses, name + " of zone:far": Regression}
		if name == "p99 latency" {
			want["p50 latency of zone:far"] = Regression
		}
		expect(t, name, outcomes(rep), want)
	}
}

func TestLossesOfSmallGroups(t *testing.T) {
	for i, c := range []struct {
		old, new edit
		worse    bool // on five seeds
	}{
		{farZone(18, 100, 0), farZone(9, 100, 0), false},
		{farZone(22, 100, 0), farZone(11, 100, 0), true},
		{farZone(4, 100, 0), farZone(4, 210, 0), true},
		{farZone(10, 100, 0), farZone(10, 100, 1), false},
		{farZone(100, 100, 0), farZone(100, 100, 30), true},
	} {
		old, new := fiveSeeds(c.old), fiveSeeds(c.new, rate(1001))
		rep := compared(t, old, new)
		expect(t, i, []bool{rep.Worse(), rep.Inconclusive(), compared(t, old[:1], new[:1]).Inconclusive()}, []bool{c.worse, false, true})
	}
	stalled := fiveSeeds(farZone(1000, 100, 0), rate(1001))
	farZone(1000, 10_000, 0)(stalled[0])
	expect(t, "a stall on one seed", compared(t, fiveSeeds(farZone(1000, 100, 0)), stalled).Inconclusive(), false)
}

// The latencies are those of a zone whose round trip has grown from 60 ms to 150 ms.
func TestASlowerSmallZoneRegresses(t *testing.T) {
	const ms = 1_000_000
	seeds := func(groups ...result.Class) []*result.Result {
		runs := fiveSeeds()
		for i, r := range runs {
			r.WindowNS, r.Zones = 1500*ms, &result.Zones{Clients: []result.Class{group("hub", 900, 1000), groups[i]}}
			r.Digest = fmt.Sprint(groups[i])
		}
		return runs
	}
	commits := func(n uint64, median, slowest int64) result.Class {
		return result.Class{Name: "far", Committed: n, Latency: result.Latency{P50NS: median * ms, P99NS: slowest * ms}}
	}
	one := func(latency int64) result.Class { return commits(1, latency, latency) }
	unfinished := func(age int64) result.Class {
		return result.Class{Name: "far", Unfinished: 1, UnfinishedHistogram: percentile.Of(age * ms).Encode()}
	}
	regressed := func(old, new []*result.Result) (names []string) {
		for _, f := range compared(t, old, new).Findings {
			for _, c := range f.Changes {
				names = append(names, c.Name)
			}
		}
		return names
	}
	const tail, median = "p99 latency of zone:far", "p50 latency of zone:far"

	old := seeds(one(1035), one(912), one(790), one(931), one(975))
	expect(t, "censored", regressed(old, seeds(one(2568), unfinished(1800), one(1963), unfinished(1900), unfinished(1700))), []string{tail})
	expect(t, "too young to count", regressed(old, seeds(one(2568), unfinished(1400), one(1963), unfinished(1400), unfinished(1400))), nil)

	old = seeds(commits(4, 560, 628), commits(3, 628, 1500), commits(4, 494, 563), commits(3, 567, 985), commits(4, 503, 566))
	expect(t, "a noisy tail", regressed(old, seeds(commits(2, 1107, 1310), commits(2, 964, 1119), commits(2, 797, 1125), one(952), commits(2, 993, 1140))), []string{median})
}

func TestShortWindowsExcuseNoRiseInStarvation(t *testing.T) {
	short := func(r *result.Result) { r.WindowNS, r.Starvation.Unfinished = 1e9, 30 }
	long := func(r *result.Result) { r.WindowNS, r.Committed = 1e10, 10_000 }
	for name, c := range map[string]struct {
		old      edit
		from, to float64
		want     Assessment
	}{
		"rise":                       {short, 0.01, 0.03, Regression},
		"rise in shorter runs":       {long, 0.01, 0.03, NotSignificant},
		"large rise in shorter runs": {long, 0.01, 0.05, Regression},
		"fall":                       {short, 0.03, 0.01, NotSignificant},
		"large fall":                 {short, 0.05, 0.01, Improvement},
	} {
		got := compared(t, fiveSeeds(c.old, starving(c.from)), fiveSeeds(short, starving(c.to))).Changed[0].Changes[4]
		expect(t, name, []any{got.Assessment, got.HalfWidth()}, []any{c.want, 0.03})
	}
}

func TestToleranceOfEachMetric(t *testing.T) {
	tolerance, err := ParseTolerance("NewOrder.p99=30, latency_p99_ns = 15%,2%")
	expect(t, "text", fmt.Sprint(tolerance, err), "2%,NewOrder.p99=30%,p99=15% <nil>")
	for m, want := range map[*Metric]float64{Throughput: 0.02, tailLatency: 0.15, groupTail("zone:far"): 0.15, groupTail("new-order"): 0.3} {
		expect(t, m.Name, tolerance.Of(m), want)
	}
	expect(t, "advice", tolerance.With(groupTail("long"), 0.1).String(), "2%,NewOrder.p99=30%,p99=10%")
	for _, text := range []string{"", "5%,", "p99", "p99=0.1", "=5", "NaN", "5,6", "p99=5,P99=6", "window=5", "long.rolled_back=5"} {
		if _, err := ParseTolerance(text); err == nil {
			t.Errorf("%q is accepted", text)
		}
	}
}
