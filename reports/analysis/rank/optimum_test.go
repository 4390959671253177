package rank

import (
	"fmt"
	"testing"

	"interleave/reports/result"
)

func optima(by By, runs ...*result.Result) (all []any) {
	for _, o := range Compare(by, runs).Optima() {
		all = append(all, fmt.Sprintf("%s%s: %s %v %v;", o.Row.Name, o.Texts(), o.Top.Name, names(o.Tied), o.AtEdge))
	}
	return all
}

func TestOptima(t *testing.T) {
	// Each value is known to ±1.
	runs := []*result.Result{
		run("a mpl=2", 10), run("a mpl=4", 30), run("a mpl=8", 29), run("a mpl=16", 90, livelocked),
		run("b mpl=2", 10), run("b mpl=4", 20), run("b mpl=8", 30), run("b mpl=16", 40),
	}
	want(t, "a[]: mpl 4 [mpl 8] false; b[]: mpl 16 [] false;", optima(ByThroughput, runs...)...) // there are 10 clients
	want(t, "a[]: mpl 2 [] true; b[]: mpl 2 [] true;", optima(ByP99, runs...)...)
}

func TestNoiseIsNotATie(t *testing.T) {
	isTie := func(second float64) bool {
		return compare(run("a mpl=2", 100, within(50)), run("a mpl=4", second)).Optima()[0].IsTie()
	}
	want(t, "true false", isTie(99), isTie(60))
}

func TestNothingLiesBeyondOneOrUnlimited(t *testing.T) {
	runs := []*result.Result{run("a mpl=0", 30), run("a mpl=1", 10), run("a mpl=8", 20)}
	want(t, "a[]: mpl unlimited [] false;", optima(ByThroughput, runs...)...)
	want(t, "a[]: mpl 1 [] false;", optima(ByP99, runs...)...)
}

func TestAConditionHasNoBestValue(t *testing.T) {
	want(t, "", optima(ByThroughput, run("a ops=1", 30), run("a ops=2", 10))...)
	want(t, "", optima(ByThroughput, run("a clients=2 keys=20", 10), run("a clients=4 keys=40", 20), run("a clients=8 keys=80", 40))...)
	want(t, "a[1]: mpl 4 [] true; a[2]: mpl 2 [] true;",
		optima(ByThroughput, run("a ops=1 mpl=2", 20), run("a ops=1 mpl=4", 30), run("a ops=2 mpl=2", 10), run("a ops=2 mpl=4", 5))...)
}

func TestOptimumOfAParameterThatOneProtocolHas(t *testing.T) {
	with := func(timeout string, value float64) *result.Result {
		return run(`a param={"a.timeout":"`+timeout+`"}`, value)
	}
	want(t, "a[]: timeout 5ms [] false;", optima(ByThroughput, with("1ms", 10), with("5ms", 30), with("1s", 20), run("b", 50))...)
}

func TestAValueCannotBeBestByGivingUp(t *testing.T) {
	want(t, "true", compare(run("a max-attempts=1", 90, givesUp), run("a max-attempts=9", 10)).Optima()[0].Outcome == Unlike)
}

func TestOptimumHasTheBestMeanWhateverTheOtherMetrics(t *testing.T) {
	limited := run("a mpl=8", 96, within(9))
	limited.Latency.P99NS = 50
	want(t, "a[]: mpl 9 [mpl 8] true;", optima(ByThroughput, run("a mpl=2", 10), limited, run("a mpl=9", 100))...)
}
