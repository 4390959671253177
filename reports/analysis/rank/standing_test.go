package rank

import (
	"fmt"
	"testing"

	"interleave/reports/result"
)

func TestStandings(t *testing.T) {
	check := func(outcome Outcome, marks string, runs ...*result.Result) {
		t.Helper()
		s := standing(ByThroughput, runs...)
		got := []any{s.Outcome}
		for _, v := range s.Variants {
			got = append(got, s.Mark(&v))
		}
		want(t, fmt.Sprint(outcome, " ", marks), got...)
		want(t, fmt.Sprint(outcome == Decided), len(s.Leaders) > 0)
	}
	check(Uncontested, "level weaker", run("a", 100), run("b", 200, weak))
	check(Uncontested, "level unranked", run("a", 100), run("b", 50, incorrect))
	check(Uncontested, "unranked", run("a", 100, unisolated))
	check(Unranked, "unranked", run("a", 100, livelocked))
	check(Untested, "level level", run("a", 100), run("b", 60, unsteady))
	check(Untested, "level level", run("a", 100, unsteady), run("b", 10))
	check(Tie, "level level", run("a", 100), run("b", 99, unsteady))
	check(Undecided, "level level", run("a", 100), run("b", 90, within(20)))
	check(Undecided, "level level level", run("a", 100), run("b", 90), run("c", 80, within(30)))
	check(Decided, "behind shared shared", run("a", 50), run("b", 99), run("c", 100))
	check(Decided, "unranked best", run("a", 900, livelocked), run("b", 100))
	check(Decided, "behind best unranked", run("a", 50, weak), run("b", 100, weak), run("c", 900, unisolated))
}

func TestRankOrder(t *testing.T) {
	runs := []*result.Result{run("w", 9, weak), run("a", 1), run("x", 2, livelocked), run("b", 3), run("n", 9, unisolated, unsteady)}
	want(t, "[b a x w n] [a b x w n]", names(standing(ByThroughput, runs...).InRankOrder()), names(standing(ByP99, runs...).InRankOrder()))
	s := standing(ByThroughput, runs[0], runs[4])
	want(t, "[w] true false", names(s.Contenders()), s.Unsteady(), standing(ByThroughput, runs[0]).Unsteady())
}

func TestMargins(t *testing.T) {
	of := func(x, y float64, options ...option) Standing {
		return standing(ByThroughput, run("a", x), run("b", y, options...))
	}
	margin := func(all ...Standing) string { return fmt.Sprint(Lead{Standings: all}.Margin()) }
	want(t, "{50 1.5} true", margin(standing(ByP99, run("a", 100), run("b", 150), run("c", 900))))
	want(t, "{100 10} true", margin(of(200, 100), of(10, 1), of(30, 10)))
	want(t, "{100 0} true", margin(of(200, 100), of(10, 0), of(30, 10)))
	want(t, "{0 0} false {0 0} false", margin(of(200, 100), of(9, 9)), margin(of(200, 100, livelocked)))
}

func TestConclusionGroupsTheStandings(t *testing.T) {
	c := Conclude(ByThroughput, []*result.Result{
		run("a ops=5", 10), run("b ops=5", 20), run("c ops=5", 10),
		run("a ops=1", 20), run("b ops=1", 20, livelocked), run("c ops=1", 19, livelocked),
		run("a ops=2", 20), run("b ops=2", 21), run("c ops=2", 10),
		run("a ops=3", 20), run("b ops=3", 10, livelocked), run("c ops=3", 10, livelocked),
		run("a ops=4", 90, livelocked), run("b ops=4", 10), run("c ops=4", 10),
		run("a ops=6", 90, incorrect), run("b ops=6", 10), run("c ops=6", 10),
	})
	describe := func(leads []Lead) (all []any) {
		for _, l := range leads {
			all = append(all, names(l.Leaders), places(l.Standings))
		}
		return all
	}
	want(t, "[a] [1 3] [b] [5]", describe(c.SoleLeads())...)
	want(t, "[a b] [2] [b c] [4]", describe(c.SharedLeads())...)
	want(t, "[b a] [6] true", names(c.PassedOver()), places(c.Having(Tie)), c.Contested())
	want(t, "false", compare(run("a ops=1", 1), run("a ops=2", 1, livelocked)).Conclusion().Contested())
	c = Conclude(ByP99, []*result.Result{run("a", 20), run("b", 10, livelocked), run("c", 30, livelocked), run("d", 0, noCommits)})
	want(t, "[b]", names(c.PassedOver()))
}

func TestContrastWithWeakerIsolation(t *testing.T) {
	c := compare(run("a ops=1", 10), run("w ops=1", 20, weak), run("none ops=1", 90, unisolated),
		run("a ops=2", 20), run("w ops=2", 10, weak), run("a ops=3", 10), run("w ops=3", 10, weak)).Conclusion()
	x := c.Contrast(c.Weaker())
	want(t, "[w] true", names(c.Weaker()), x.Tested)
	want(t, "[w] [1] [a] [2]", names(x.Better.Leaders), places(x.Better.Standings), names(x.Worse.Leaders), places(x.Worse.Standings))
	tested := func(runs ...*result.Result) bool {
		s := standing(ByThroughput, runs...)
		return (&Conclusion{Standings: []Standing{s}}).Contrast(c.Weaker()).Tested
	}
	knee := peak(result.PeakKnee, 1)
	for _, o := range []option{unsteady, livelocked, knee} {
		want(t, "false false", tested(run("a", 10, o), run("w", 15, weak)), tested(run("a", 15), run("w", 10, weak, o)))
	}
	want(t, "false false true", tested(run("a", 1)), tested(run("w", 1, weak)), tested(run("a", 10), run("w", 15, weak, knee)))
	want(t, "[]", names(compare(run("w", 1, weak)).Conclusion().Weaker()))
}
