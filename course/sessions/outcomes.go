package sessions

import (
	"slices"
	"strconv"
	"strings"

	"interleave/internal/base/layout"
)

// Outcome is a group of interleavings with the same result.
type Outcome struct {
	Orders int     `json:"orders"`
	First  *Result `json:"first"` // the first of these interleavings
}

// Outcomes groups results by final state, errors and anomalies, the most
// frequent first. impossible counts the infeasible interleavings.
func Outcomes(all []*Result) (outcomes []Outcome, impossible int) {
	indexOf := map[string]int{}
	for _, r := range all {
		if r.Impossible {
			impossible++
			continue
		}
		k := r.Summary()
		at, ok := indexOf[k]
		if !ok {
			at = len(outcomes)
			indexOf[k] = at
			outcomes = append(outcomes, Outcome{First: r})
		}
		outcomes[at].Orders++
	}
	slices.SortStableFunc(outcomes, func(a, b Outcome) int { return b.Orders - a.Orders })
	return outcomes, impossible
}

// OutcomesText is a table of the distinct outcomes and the number of interleavings with each.
func OutcomesText(all []*Result) string {
	t := &layout.Table{Heads: []string{"interleavings", "outcome"}, Prose: 1}
	outcomes, impossible := Outcomes(all)
	for _, o := range outcomes {
		t.Add(strconv.Itoa(o.Orders), o.First.Describe())
	}
	if impossible > 0 {
		t.Add(strconv.Itoa(impossible), infeasible)
	}
	notes := &layout.Text{}
	if len(all) > 0 && all[0].Server != "" {
		notes.Wrap("server  ", all[0].Server)
	}
	for _, n := range NotesOf(all) {
		notes.Wrap("note  ", n)
	}
	return t.Text(layout.ScreenWidth) + notes.String()
}

// OrderText lists the steps of an interleaving by name, or by session if they are unnamed.
func (s *Script) OrderText(order []int) string {
	var names []string
	for _, at := range order {
		name := s.Steps[at].Name
		if name == "" {
			name = s.Sessions[s.Steps[at].Session].Name
		}
		names = append(names, name)
	}
	return strings.Join(names, " ")
}
