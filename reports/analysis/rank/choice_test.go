package rank

import (
	"fmt"
	"slices"
	"testing"

	"interleave/reports/analysis/dimension"
	"interleave/reports/result"
)

func TestChoiceComparesRowsAtTheirOwnBestValues(t *testing.T) {
	// Row b leads at two of three values, but a reaches the most. Its livelock does not count.
	c := compare(run("a mpl=1", 50), run("a mpl=4", 10), run("a mpl=8", 99, livelocked), run("b mpl=1", 20), run("b mpl=4", 40), run("b mpl=8", 30)).Choice()
	s := c.Conclusion().Standings[0]
	margin, _ := s.Margin()
	want(t, "1 false true a 1.25", len(c.Configurations), c.OfValues, c.Summarizes(), s.Best(), margin.Factor)
	a, b := c.OptimumOf(s.Variant("a")), c.OptimumOf(s.Variant("b"))
	want(t, "mpl 1 false mpl 4 false", a.Top.Name, a.MayLieBeyond(), b.Top.Name, b.MayLieBeyond())
	want(t, "b a", c.Under(ByP99).Conclusion().Standings[0].Best(), c.Conclusion().Standings[0].Best())
}

func TestNoLeadAtOptimalLoadsThatAreNotBracketed(t *testing.T) {
	curve := func(row string, throughputs ...float64) (runs []*result.Result) {
		for i, throughput := range throughputs {
			runs = append(runs, run(fmt.Sprintf(row, 100*(i+1)), throughput))
		}
		return runs
	}
	summarizes := func(setting string, a, b []float64) bool {
		return compare(append(curve("a "+setting+"=%d", a...), curve("b "+setting+"=%d", b...)...)...).Choice().Summarizes()
	}
	want(t, "false", summarizes("clients", []float64{480, 722}, []float64{482, 228}))
	want(t, "false", summarizes("clients", []float64{700, 700}, []float64{480, 480})) // a peak may lie between them
	want(t, "false", summarizes("clients", []float64{480, 722, 500}, []float64{482, 400, 228}))
	want(t, "true", summarizes("clients", []float64{480, 722, 723}, []float64{400, 482, 228})) // a has levelled off
	want(t, "true", summarizes("log-batch", []float64{480, 722}, []float64{482, 228}))

	c := compare(slices.Concat(curve("a ops=1 clients=%d", 10, 90, 20), curve("b ops=1 clients=%d", 10, 20, 30),
		curve("a ops=2 clients=%d", 10, 90, 20), curve("b ops=2 clients=%d", 10, 30, 20))...).Choice()
	s := c.Conclusion().Standings
	want(t, "true too-little-data a 1", c.Summarizes(), s[0].Verdict(), s[1].Best(), len(c.AtEdges()))
}

func TestChoiceOfOneRowComparesValues(t *testing.T) {
	c := compare(run("a ops=1 mpl=2", 20), run("a ops=1 mpl=4", 30), run("a ops=2 mpl=2", 10), run("a ops=2 mpl=4", 5)).Choice()
	s := c.Conclusion().Standings
	want(t, "true [ops] mpl 4 mpl 2", c.OfValues, c.Swept, s[0].Best(), s[1].Best())
	want(t, "true", compare(run("a ops=1", 30), run("a ops=2", 10)).Choice() == nil)
}

func TestChoiceKeepsARowWithoutTheParameter(t *testing.T) {
	c := compare(run(`a param={"a.timeout":"1ms"}`, 10), run(`a param={"a.timeout":"5ms"}`, 30), run("b", 50)).Choice()
	s := c.Conclusion().Standings[0]
	want(t, "b [] true", s.Best(), s.Leaders[0].Point, c.OptimumOf(&s.Leaders[0]) == nil)
}

func TestAValueThatGivesUpDoesNotStandForItsRow(t *testing.T) {
	c := compare(run("a max-attempts=1", 90, givesUp), run("a max-attempts=9", 10), run("b max-attempts=1", 20), run("b max-attempts=9", 20))
	want(t, "false", c.Choice().Summarizes())
}

func TestFocus(t *testing.T) {
	focus := func(options ...option) int {
		v, _ := NewView(By{}, []*result.Result{
			run("a ops=1", 900), run("b ops=1", 800), run("a ops=2", 90, options...), run("b ops=2", 30, options...), run("a ops=3", 9), run("b ops=3", 9),
		}, dimension.Layout{})
		return v.Focus()
	}
	want(t, "1 0 1", focus(), focus(unsteady), focus(unsteady, faulted))
}

func TestChoiceIsComputedOncePerComparison(t *testing.T) {
	c := compare(run("a mpl=2", 50), run("a mpl=4", 10))
	first := c.Choice()
	want(t, "true true", c.Choice() == first, first.Optima() == nil)
	want(t, "mpl 4 mpl 2", c.Under(ByP99).Optima()[0].Top.Name, c.Optima()[0].Top.Name)
}
