package rank

import (
	"fmt"
	"testing"

	"interleave/reports/finding"
	"interleave/reports/result"
)

func givesUp(r *result.Result) { r.GivenUp = r.Committed }

func TestASideThatDidLessWorkCannotWin(t *testing.T) {
	s := standing(ByThroughput, run("a", 200, givesUp), run("b", 100))
	want(t, "true  true", s.Outcome == Unlike, s.Best(), s.Caveats(1).Has(finding.GivenUp))
	want(t, "a", standing(ByThroughput, run("a", 200), run("b", 100, givesUp)).Best())
	want(t, "a", standing(ByThroughput, run("a", 200, givesUp), run("b", 100, givesUp)).Best())
	want(t, "", standing(ByThroughput, run("a", 200, givesUp), run("b", 100, livelocked)).Best())
}

func TestTotalsOfUnequalRunsAreUnlike(t *testing.T) {
	lasting := func(n uint64) option {
		return func(r *result.Result) { r.Committed, r.WindowNS, r.Deadlocks = n, int64(n), n/10 }
	}
	runs := []*result.Result{run("a", 1, lasting(1000)), run("b", 1, lasting(2000))}
	want(t, "true false", standing(by(t, "deadlocks"), runs...).Outcome == Unlike, standing(by(t, "deadlocks/commit"), runs...).Outcome == Unlike)
}

func TestVersusAtACorrectedErrorRate(t *testing.T) {
	// The differences have a mean of 10 and a standard error of 2/√3. With two degrees of freedom, t is 4.303 or 9.925.
	a, b := variant(ByThroughput, seeds("a", 1, []float64{108, 210, 312})...), variant(ByThroughput, seeds("b", 1, []float64{100, 200, 300})...)
	p := b.Versus(a, Alpha)
	want(t, "{-10.0 5.0} true true", fmt.Sprintf("%.1f", p.Difference), p.Outcome == Decided, p.Winner == a)
	p = b.Versus(a, 0.01)
	want(t, "{-10.0 11.5} true true", fmt.Sprintf("%.1f", p.Difference), p.Outcome == Undecided, p.Winner == nil)
}

func TestADifferenceOfSharesAllowsForShortWindows(t *testing.T) {
	starving := func(unfinished uint64, shares ...float64) *Variant {
		return variant(ByStarved, seeds(fmt.Sprint("p", shares[0]), 1, shares, func(r *result.Result) {
			r.Committed, r.Unfinished, r.Starved = 1000-unfinished, unfinished, r.Throughput
			r.Starvation = &result.Starvation{Unfinished: unfinished, LateUnfinished: unfinished}
		})...)
	}
	best := starving(0, 0.01, 0.01, 0.01)
	want(t, "true false", best.Beats(starving(0, 0.029, 0.03, 0.031)), best.Beats(starving(20, 0.029, 0.03, 0.031)))
	want(t, "{0.0200 0.0225}", fmt.Sprintf("%.4f", starving(20, 0.029, 0.03, 0.031).Minus(best, Alpha)))
}

func TestAZoneIsNotHiddenByTheTotal(t *testing.T) {
	far := func(commits uint64) option {
		return func(r *result.Result) {
			r.WindowNS, r.Zones = 1e9, &result.Zones{Clients: []result.Class{{Name: "hub", Committed: 1000}, {Name: "far", Committed: commits}}}
		}
	}
	hidden := func(own, rival uint64) (groups []string) {
		for _, c := range standing(ByThroughput, run("a", 200, far(own)), run("b", 100, far(rival))).Caveats(1) {
			groups = append(groups, c.Side, c.Group)
		}
		return groups
	}
	// For 96 and 200 commits, six Poisson deviations are 103.2.
	want(t, "[a zone:far] [] []", hidden(96, 200), hidden(97, 200), hidden(0, 36))
	// b has half of the total throughput, so only a far larger loss is news.
	want(t, "[] [b zone:far]", hidden(1000, 250), hidden(1000, 200))
}

func TestNoRatioToASideThatIsUnstable(t *testing.T) {
	_, toUnstable := variant(ByP99, run("a", 1)).RatioTo(variant(ByP99, run("b", 20, livelocked)))
	_, toUpperBound := variant(ByP99, run("a", 1)).RatioTo(variant(ByP99, run("b", 20, unisolated)))
	want(t, "false true", toUnstable, toUpperBound)
}

func TestTheWinnerOfAClassWithDedicatedClients(t *testing.T) {
	sample := func(protocol string, shortP99 int64, longCommits uint64) (runs []*result.Result) {
		for seed := range int64(3) {
			runs = append(runs, run(fmt.Sprint(protocol, " dedicated-clients=true seed=", seed+1), 100, func(r *result.Result) {
				r.WindowNS, r.Committed = 1e9, 4000+longCommits
				r.Classes = []result.Class{
					{Name: "short", Committed: 4000, Latency: result.Latency{P99NS: shortP99 + seed*shortP99/100, SumNS: 4000}},
					{Name: "long", Committed: longCommits, Latency: result.Latency{P99NS: 5000, SumNS: 10 * int64(longCommits)}},
				}
			}))
		}
		return runs
	}
	outcome := func(longCommits uint64) string {
		s := Conclude(by(t, "short.p99"), append(sample("occ", 1600, longCommits), sample("2pl", 2450, 1000)...)).Standings[0]
		text := s.Best()
		for _, c := range s.Caveats(1) {
			text += fmt.Sprint(" ", []any{c.Kind, c.Group, c.Metric, c.Value, c.RivalValue})
		}
		return text
	}
	want(t, "occ [trade-off long throughput 500 1000]", outcome(500))
	want(t, "occ", outcome(950))
}

func TestRecoveryOfOneSeedIsNotComparable(t *testing.T) {
	openLoop := func(r *result.Result) {
		faulted(r)
		r.Availability.Backlog = &result.Backlog{}
	}
	warned := func(runs ...*result.Result) bool {
		c := Conclude(ByThroughput, runs)
		return c.Standings[0].Caveats(len(c.Standings)).Has(finding.OneSeed)
	}
	want(t, "true", warned(run("a", 100, openLoop), run("b", 100, openLoop)))
	want(t, "true", warned(run("a ops=1", 100, openLoop), run("a ops=2", 100, openLoop)))
	want(t, "false", warned(run("a", 100, faulted), run("b", 100, faulted)))
	want(t, "false", warned(run("a", 100, openLoop)))
	want(t, "false", warned(run("a", 100), run("b", 100)))
	want(t, "false", warned(append(seeds("a", 1, []float64{1, 2}, openLoop), seeds("b", 1, []float64{1, 2}, openLoop)...)...))
}

func TestARareClassThatStarvesIsNotHidden(t *testing.T) {
	long := func(starved, requests uint64) option {
		return func(r *result.Result) {
			r.Committed = 500 * requests
			r.Classes = []result.Class{{Name: "short", Committed: 499 * requests}, {Name: "long", Committed: requests, Starved: starved}}
		}
	}
	hidden := func(by By, own, rival option) bool {
		return standing(by, run("a", 22, own), run("b", 62, rival)).Caveats(1).Has(finding.HiddenGroup)
	}
	want(t, "true true", hidden(ByP99, long(160, 382), long(0, 17)), hidden(ByThroughput, long(0, 17), long(160, 382)))
	want(t, "false", hidden(ByThroughput, long(160, 382), long(0, 17)))                                          // it loses anyway
	want(t, "false false", hidden(ByP99, long(160, 382), long(3, 17)), hidden(ByP99, long(2, 10), long(4, 400))) // chance
}

func TestFewerVictimsThatWaitLongerAreATradeOff(t *testing.T) {
	victims := func(n, wait int64) option {
		return func(r *result.Result) {
			r.Starved, r.StarvedCount = float64(n)/1000, uint64(n)
			r.Starvation = &result.Starvation{RestartsNS: n * wait, SlowestNS: wait}
		}
	}
	tradeOff := func(by By, wait int64) bool {
		return standing(by, run("a", 10, victims(18, wait)), run("b", 20, victims(65, 100))).Caveats(1).Has(finding.TradeOff)
	}
	want(t, "true false false", tradeOff(ByStarved, 500), tradeOff(ByStarved, 150), tradeOff(ByP99, 500))
}
