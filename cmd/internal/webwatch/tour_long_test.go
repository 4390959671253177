//go:build long

package webwatch

import (
	"slices"
	"strconv"
	"strings"
	"testing"

	"interleave/cmd/internal/weblink"
	"interleave/cmd/internal/webresult"
	"interleave/course/conflict"
	"interleave/reports/analysis/rank"
	"interleave/reports/render/plot"
	"interleave/reports/result"
	"interleave/reports/result/note"
)

// resultsOf returns the results of a comparison, and fails the test if one has a warning.
func resultsOf(t *testing.T, c *Comparison) (results []*result.Result) {
	t.Helper()
	for _, o := range c.Outcomes {
		r, err := webresult.Decode(o.Finished.Result)
		if err != nil {
			t.Fatal(err)
		}
		for _, n := range r.NoteDetails {
			if n.Category == note.Remark || n.Category == note.Warning {
				t.Errorf("%s: %s", r.Command, n.Text)
			}
		}
		results = append(results, r)
	}
	return results
}

func TestDefaultComparison(t *testing.T) {
	t.Parallel()
	c := mustCompare(t, weblink.DefaultWatch)
	resultsOf(t, c)
	const want = "At theta 0.9, timestamp ordering has the highest throughput, but two-phase locking has the lowest abort rate, p99 latency and starved share."
	if got := answerText(c); got != want {
		t.Errorf("the answer is %q, want %q", got, want)
	}
	// The first conflict that a visitor inspects under OCC is one that has to abort.
	occ := c.Outcomes[2]
	found, err := findConflicts(t.Context(), conflictParams{runParams{weblink.DefaultWatch, 2}, occ.Timeline.From, occ.Axis.Span, nil})
	if err != nil {
		t.Fatal(err)
	}
	r, err := conflict.Reproduce(found)
	if err != nil || !strings.HasSuffix(r.Schedule, "w2(x) c2 w1(x) c1") || !strings.Contains(r.Schedule, "r1(x)") {
		t.Errorf("OCC's conflict is %+v (%v), want a lost update", r, err)
	}
	if c.Plan.Link != weblink.DefaultWatch {
		t.Errorf("the slider would not find the default among the comparisons that it has seen: its link becomes %s", c.Plan.Link)
	}
}

// The answer of each question is significantly higher than the other choices. In a tie, no choice is.
func TestTour(t *testing.T) {
	first, err := plan(t.Context(), linkParams{weblink.DefaultWatch}, nil)
	if err != nil {
		t.Fatal(err)
	}
	for i, q := range tour() {
		t.Run(strconv.Itoa(i+1), func(t *testing.T) {
			t.Parallel()
			c := mustCompare(t, q.Link)
			if len(q.Choices) != len(c.Outcomes)+1 {
				t.Fatalf("%d choices for %d runs", len(q.Choices), len(c.Outcomes))
			}
			by := plot.Main[q.Metric].By
			if q.class != "" {
				by = by.OfClass(q.class)
				if f := c.Outcomes[q.Answer].Findings[0]; !strings.HasPrefix(f.Text, q.class) || f.Example == 0 {
					t.Errorf("the card of the answer shows %+v", f)
				}
			}
			var variants []*rank.Variant
			for _, r := range resultsOf(t, c) {
				variants = append(variants, rank.NewVariant(r.Command, by, []*result.Result{r}))
			}
			isHigher := func(a, b *rank.Variant) bool {
				if !a.Value.Known() { // A run with faults has no confidence interval.
					return a.Value.Mean > 1.5*b.Value.Mean
				}
				return a.Value.Mean > b.Value.Mean && (a.Beats(b) || b.Beats(a))
			}
			for j, a := range variants {
				for k, b := range variants {
					if j == q.Answer && k != j && !isHigher(a, b) || q.Answer == len(variants) && isHigher(a, b) {
						t.Errorf("the answer is %q, but %s has %v and %s has %v", q.Choices[q.Answer], q.Choices[j], a.Value, q.Choices[k], b.Value)
					}
				}
			}
			if q.Answer < len(variants) && slices.Contains(first.Cards, c.Plan.Cards[q.Answer]) {
				t.Error("the default comparison shows the answer")
			}
		})
	}
}
