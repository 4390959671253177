package assignment

import (
	"fmt"
	"slices"
	"strings"

	"github.com/goccy/go-yaml/ast"

	"interleave/experiments/prototest"
	"interleave/internal/base/input"
)

// Requirement is an Item in words, for a student who has yet to test anything.
type Requirement struct {
	Item
	Schedule string // may be ""
	Text     string // what must hold
}

// Requirements returns one for each of Items.
func (a *Assignment) Requirements() (all []Requirement) {
	for i, item := range a.Items(nil) {
		r := Requirement{Item: item}
		switch {
		case i == 0:
			r.Title = "The protocol is correct."
			r.Text = fmt.Sprintf("It passes all properties, at the isolation level %v or a stronger one%s.", a.Isolation, prototest.Limits(a.Scope))
			if a.Required != nil {
				r.Text += " These may not be skipped: " + strings.Join(a.Required, ", ") + "."
			}
		case i <= len(a.Cases):
			c := a.Cases[i-1]
			r.Schedule, r.Text = strings.ReplaceAll(c.Schedule.String(), "\n", " "), strings.Join(c.written, ", ")
		default:
			r.Title, r.Text = "Its simulations pass their checks.", "They run once everything else passes"+a.settingsClause()+"."
			if a.Goal != nil {
				r.Title = fmt.Sprintf("Each simulation has %v.", a.Goal)
			}
		}
		all = append(all, r)
	}
	return all
}

// settingsClause returns the settings of the simulations as the file gives them, after a comma.
func (a *Assignment) settingsClause() string {
	var settings []string
	for _, entry := range a.run.(*ast.MappingNode).Values {
		settings = append(settings, input.Printable(strings.Join(strings.Fields(entry.String()), " ")))
	}
	if settings == nil {
		return ""
	}
	return ", with " + strings.Join(settings, ", ")
}

// BestCase is Items for a part of a test. It assumes that whatever can still pass does.
func (a *Assignment) BestCase(results []prototest.Result) []Item {
	hasFailed := slices.ContainsFunc(results, func(r prototest.Result) bool { return r.Status == prototest.Failed })
	results = slices.Clone(results)
	for _, item := range a.Items(results) {
		if needsPass := item.Name == propertyGoal; item.Results == nil && !(needsPass && hasFailed) {
			results = append(results, prototest.Result{Name: item.Name, Status: prototest.Passed})
		}
	}
	return a.Items(results)
}
