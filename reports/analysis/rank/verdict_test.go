package rank

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"interleave/reports/result"
)

func TestVerdicts(t *testing.T) {
	verdict := func(runs ...*result.Result) string {
		s := standing(ByThroughput, runs...)
		return fmt.Sprint(s.Verdict(), " ", names(s.Tied()))
	}
	want(t, "winner []", verdict(run("a", 100), run("b", 90)))
	want(t, "tie [a b]", verdict(run("a", 100), run("b", 99)))
	want(t, "tie [a b]", verdict(run("a", 100), run("b", 99), run("c", 50)))
	want(t, "tie [a b]", verdict(run("a", 100), run("b", 99), run("c", 90, within(20))))
	want(t, "too-little-data []", verdict(run("a", 100), run("b", 90, within(20))))
	want(t, "too-little-data []", verdict(run("a", 100), run("b", 90, within(20)), run("c", 50)))
	want(t, "too-little-data []", verdict(run("a", 100), run("b", 100, tooShort)))
	want(t, "not-comparable []", verdict(run("a", 100), run("b", 90, incorrect)))
	want(t, "not-comparable []", verdict(run("a", 100, livelocked), run("b", 90, livelocked)))
}

func TestFront(t *testing.T) {
	front := func(runs ...*result.Result) string {
		first, trailing := standing(ByThroughput, runs...).Front()
		return fmt.Sprint(names(first), names(trailing))
	}
	want(t, "[a b] []", front(run("a", 100), run("b", 99), run("c", 50)))
	want(t, "[a b] [c]", front(run("a", 100), run("b", 99), run("c", 90, within(20)), run("d", 50)))
	want(t, "[a b] []", front(run("a", 100), run("b", 90, within(20)), run("c", 50)))
	want(t, "[] []", front(run("a", 100), run("b", 99), run("c", 90, within(20))))
}

func TestShades(t *testing.T) {
	shade := func(lead float64, options ...option) int {
		return standing(ByThroughput, run("a", lead), run("b", 100, options...)).Shade()
	}
	want(t, "0 1 1 2 0", shade(129.4), shade(129.6), shade(199.4), shade(199.6), shade(110, livelocked))
}

func TestRegion(t *testing.T) {
	// region describes where the stars lie in a picture whose rows are keys, and whose columns are ops, both from 1.
	region := func(rows ...string) (text string) {
		var runs []*result.Result
		for y, row := range rows {
			for x, cell := range slices.Backward([]byte(row)) { // The order of the runs does not matter.
				runs = append(runs, run(fmt.Sprintf("a keys=%d ops=%d", y+1, x+1), float64(strings.Count(string(cell), "*"))))
			}
		}
		c := compare(runs...).Conclusion()
		r := c.Region(slices.DeleteFunc(c.Standings, func(s Standing) bool { return s.Variants[0].Value.Mean == 0 }), false)
		for _, box := range r.Boxes {
			var spans []string
			for _, values := range box {
				spans = append(spans, values[0].Setting+" "+values[0].Text+"-"+values[len(values)-1].Text)
			}
			text += fmt.Sprint(slices.Sorted(slices.Values(spans)), " ")
		}
		return fmt.Sprint(text, r.Exact, r.Most)
	}
	want(t, "[ops 2-3] true true", region(".**."))
	want(t, "[ops 3-4] false true", region("*.**"))
	want(t, "[ops 2-2] true true", region(".*", ".*"))
	want(t, "[keys 2-3 ops 1-3] true true", region("....", "***.", "***."))
	want(t, "[keys 2-4 ops 1-3] false true", region("....", "***.", "*.*.", "***."))
	want(t, "[keys 1-3 ops 4-4] [keys 4-4 ops 1-2] true true", region("...*", "...*", "...*", "**.."))
	if got := region("*...*", ".....", "..*..", ".....", "*...*"); !strings.HasSuffix(got, "false false") {
		t.Errorf("scattered cells have the region %s", got)
	}
}

// Under the variant b, the parameter does not apply. Its absence then says nothing that the variant does not.
func TestRegionLeavesOutASettingThatCannotApply(t *testing.T) {
	c := compare(
		run(`a workload-param={"variant":"a","conflicts":"rows"}`, 0), run(`a workload-param={"variant":"a","conflicts":"columns"}`, 0),
		run(`a workload-param={"variant":"b"}`, 1),
	).Conclusion()
	r := c.Region(slices.DeleteFunc(c.Standings, func(s Standing) bool { return s.Variants[0].Value.Mean == 0 }), false)
	if box := r.Boxes[0]; len(box) != 1 || box[0][0].Text != "b" || !r.Exact {
		t.Errorf("the region is %v, want exactly the variant b", r)
	}
}
