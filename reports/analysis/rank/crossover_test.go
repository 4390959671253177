package rank

import (
	"fmt"
	"math"
	"slices"
	"testing"

	"interleave/internal/testutil/oracle"
	"interleave/reports/analysis/stats"
	"interleave/reports/result"
)

// sweep has b at 100, and a ahead of it by each of the leads, at ops 1, 2 and so on.
func sweep(half float64, leads ...float64) (all []*result.Result) {
	for i, lead := range leads {
		all = append(all, run(fmt.Sprint("a ops=", i+1), 100+lead, within(half)), run(fmt.Sprint("b ops=", i+1), 100, within(0)))
	}
	return all
}

func crossovers(runs ...*result.Result) (all []string) {
	for _, c := range compare(runs...).Crossovers() {
		setting, from, to := c.Range()
		all = append(all, fmt.Sprintf("%s>%s %s %s..%s", c.Winner, c.Overtaken, setting, from, to))
	}
	return all
}

func TestCrossovers(t *testing.T) {
	want(t, "[]", crossovers(sweep(1, 20, -1, 20)...))
	want(t, "[b>a ops 2..4 a>b ops 4..5]", crossovers(sweep(1, 20, 20, 0, -20, 20)...))
	// A change of first place is listed first.
	want(t, "[a>b ops 2..3 b>a ops 1..2]", crossovers(append(sweep(1, 20, -20, 20), run("c ops=1", 900))...))
	want(t, "[b>a ops 3..4 a>b ops 2..3 b>a ops 1..2]", crossovers(append(sweep(1, 20, -20, 20, -20), run("c ops=1", 900), run("c ops=2", 900))...))
	reversal := func(x, y string, options ...option) []string {
		return crossovers(run("a "+x, 20), run("b "+x, 10, options...), run("a "+y, 10), run("b "+y, 20, options...))
	}
	want(t, "[a>b mpl 8..0] [b>a think 900ms..1s]", reversal("mpl=0", "mpl=8"), reversal("think=900ms", "think=1s"))
	want(t, "[] [b>a rate 1..8] []", reversal("rate=0", "rate=8"), reversal("rate=1", "rate=8"), reversal("network=lan", "network=wan"))
	want(t, "[] []", reversal("ops=1", "ops=2", weak), reversal("ops=1 keys=5", "ops=2 keys=6"))
	want(t, "[]", reversal("distribution=zipfian theta=0.5", "distribution=latest theta=0.9"))
}

// An interval of ±20.93 from 20 batches is a standard error of 10. For 19 degrees of freedom, t is 2.539 at 0.05/5.
func TestCrossoverIsConfirmedWithBonferroniCorrection(t *testing.T) {
	confirmed := func(leads ...float64) int { return len(ConfirmedCrossovers(ByThroughput, sweep(20.93, leads...))) }
	want(t, "1 0 0", confirmed(25.5, 22, 0, -22, -25.5), confirmed(25.3, 22, 0, -22, -25.5), confirmed(25.5, 22, 0, -22, -25.3))
	want(t, "1", confirmed(22, -22))
	runs := sweep(1, 50, -50)
	livelocked(runs[1])
	want(t, "[]", ConfirmedCrossovers(ByThroughput, runs))
}

func TestStoredCrossovers(t *testing.T) {
	var runs []*result.Result
	for i, place := range []string{"theta=0 ops=1", "theta=0.9 ops=1", "theta=0 ops=2"} {
		place = " distribution=zipfian " + place
		runs = append(runs, run("a"+place, float64(50+100*i)), run("b"+place, 100))
	}
	var got []string
	for _, c := range ConfirmedCrossovers(ByThroughput, runs) {
		got = append(got, fmt.Sprint(c))
	}
	slices.Sort(got)
	want(t, "[{a b all throughput ops 1 2 map[distribution:zipfian theta:0]} {a b all throughput theta 0 0.9 map[distribution:zipfian ops:1]}]", got)
}

func TestPValues(t *testing.T) {
	student := func(df float64) oracle.StudentsT { return oracle.StudentsT{Sigma: 1, Nu: df} }
	stdErr := func(e float64) option { return within(e * student(19).Quantile(0.975)) }
	none := within(stats.NoInterval)
	high, low := []float64{120, 140, 160}, []float64{100, 110, 120} // deviations of 20 and 10, and of 10 in the differences
	paired := student(2).Survival(30 / math.Sqrt(100.0/3))
	for _, c := range []struct {
		name      string
		high, low []*result.Result
		want      float64
	}{
		{"single runs", seeds("a", 1, high[:1], stdErr(6)), seeds("b", 1, low[:1], stdErr(8)), student(19).Survival(2)},
		{"paired", seeds("a", 1, high, none), seeds("b", 1, low), paired},
		{"two pairs", seeds("a", 1, high[:2], none), seeds("b", 1, low[:2]), student(1).Survival(5)},
		{"exact runs", seeds("a", 1, high, within(0)), seeds("b", 1, low, within(0)), paired},
		{"pairs are stronger", seeds("a", 1, high, stdErr(90)), seeds("b", 1, low), 2 * paired},
		{"batches are stronger", seeds("a", 1, high, stdErr(12)), seeds("b", 1, low, stdErr(16)), 2 * student(57).Survival(30/math.Sqrt(400.0/3))},
		{"unpaired", seeds("a", 1, high, none), seeds("b", 7, low[:2]), student(1).Survival(35 / math.Sqrt(400.0/3+25))},
		{"seeds and a run", seeds("a", 1, high, none), seeds("b", 1, low[:1], stdErr(30)), student(2).Survival(40 / math.Sqrt(400.0/3+900))},
		{"no variance", seeds("a", 1, high[:1], within(0)), seeds("b", 1, low[:1], within(0)), 0},
	} {
		for _, got := range []float64{
			variant(ByThroughput, c.high...).pValue(variant(ByThroughput, c.low...)), variant(ByP99, c.low...).pValue(variant(ByP99, c.high...)),
		} {
			if !(math.Abs(got-c.want) <= 0.002*c.want) {
				t.Errorf("%s: p is %v, want %v", c.name, got, c.want)
			}
		}
	}
	want(t, "0", variant(ByThroughput, run("a", 3)).pValue(variant(ByThroughput, run("b", 1, none))))
}
