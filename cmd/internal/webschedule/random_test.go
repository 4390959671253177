package webschedule

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"interleave/internal/testutil/suite"
)

// randomText interleaves three transactions, whose operations are drawn from forms.
func randomText(r *rand.Rand, forms []string) string {
	var ops []string
	for open := []int{1, 2, 3}; len(open) > 0 && len(ops) < 12; {
		at := r.IntN(len(open))
		if r.IntN(6) == 0 {
			ops, open = append(ops, fmt.Sprintf("%c%d", "cca"[r.IntN(3)], open[at])), slices.Delete(open, at, at+1)
			continue
		}
		ops = append(ops, fmt.Sprintf(forms[r.IntN(len(forms))], open[at], "xyz"[r.IntN(3)]))
	}
	return strings.Join(ops, " ")
}

// Whatever a protocol decides, every operation has a step, and every step can be drawn and linked to.
func TestRandomInputs(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 2))
	for i := range suite.Choose(t, 8, 200) {
		forms := []string{"r%d(%c)", "w%d(%c)", "w%d(%c=1)", "u%d(%c)", "i%d(%c)", "d%d(%c)", "r%d[a..%c]"}
		if i%2 == 1 {
			forms = []string{"sl%d(%c)", "xl%d(%c)", "r%d(%c)", "unlock%d(%c)"}
		}
		request := Request{Text: randomText(r, forms), Retry: i%4 == 0}
		controls := respond(request).Controls
		if controls == nil {
			t.Fatalf("%s: %v", request.Text, respond(request).Problem)
		}
		for _, p := range controls.Protocols {
			request.Protocol = p.Name
			for _, run := range mustRespond(t, request).Runs {
				if err := checkSteps(run, len(strings.Fields(request.Text))); err != nil {
					t.Errorf("%+v: %v", request, err)
				}
			}
		}
	}
}

func checkSteps(run Run, ops int) error {
	ids, reached := map[string]bool{}, 0
	for _, s := range run.Steps {
		if s.Number > reached+1 && reached < ops {
			return fmt.Errorf("step %d follows step %d", s.Number, reached)
		}
		reached = max(reached, s.Number)
		if ids[s.ID] || s.Lane < 0 || s.Outcome == "" || strings.Contains(s.Sentence, "  ") || strings.Contains(s.Sentence, "<nil>") {
			return fmt.Errorf("malformed step %+v", s)
		}
		if g := s.WaitsFor; g != nil && slices.ContainsFunc(g.Edges, func(e Edge) bool { return min(e.From, e.To) < 0 || e.From == e.To }) {
			return fmt.Errorf("malformed graph %+v", g)
		}
		ids[s.ID] = true
	}
	for number := 1; number <= ops; number++ {
		if !ids[fmt.Sprint(number)] {
			return fmt.Errorf("operation %d has no step", number)
		}
	}
	return checkVerdicts(run)
}

var soleCommit = regexp.MustCompile(`(T\d) commits`)

// checkVerdicts compares what the verdicts say with the steps.
func checkVerdicts(run Run) error {
	for _, v := range run.Verdicts {
		text := v.Headline.Text
		for _, p := range v.Detail {
			text += " " + p.Text
		}
		isEventful := slices.ContainsFunc(run.Steps, func(s Step) bool {
			return s.Outcome == "aborted" || s.Outcome == "rolled back" || strings.HasPrefix(s.Outcome, "waits")
		})
		if isEventful && strings.Contains(text, "Nothing waits") {
			return fmt.Errorf("the steps contradict %q", text)
		}
		for _, m := range soleCommit.FindAllStringSubmatch(text, -1) {
			if !slices.ContainsFunc(run.Steps, func(s Step) bool { return s.Outcome == "committed" && run.Lanes[s.Lane].Name == m[1] }) {
				return fmt.Errorf("no step supports %q", text)
			}
		}
	}
	return nil
}
