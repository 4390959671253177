package webprotocol

import (
	"context"
	"fmt"
	"slices"

	"interleave/cmd/internal/webapi"
	"interleave/cmd/internal/webschedule"
	"interleave/course/assignment"
	"interleave/experiments/prototest"
)

// Assignment is what a student reads.
type Assignment struct {
	Name         string        `json:"name"`
	Text         string        `json:"text"` // of its file
	Title        string        `json:"title"`
	Description  string        `json:"description"`
	Requirements []Requirement `json:"requirements"`
}

// Requirement is a part of an assignment that has points of its own.
type Requirement struct {
	Name     string  `json:"name"`
	Title    string  `json:"title"`    // may be ""
	Schedule string  `json:"schedule"` // may be ""
	Text     string  `json:"text"`
	Worth    float64 `json:"worth"`
}

// Mark is the state of a Requirement in a test.
type Mark struct {
	Status prototest.Status `json:"status"` // "" while it is open
	// Failure is the name of the property that shows why it has failed, or "".
	Failure string `json:"failure"`
	// Points are those that it has earned, once the whole test has ended.
	Points *float64 `json:"points,omitempty"`
}

type assignmentParams struct {
	Assignment string `json:"assignment"` // as in a TestRequest, but not ""
}

func describeAssignment(_ context.Context, params assignmentParams, _ webapi.Progress) (*Assignment, error) {
	a, err := readAssignment(params.Assignment)
	if err != nil {
		return nil, err
	}
	page := &Assignment{Name: a.Source.Name, Text: string(a.Source.Text), Title: a.Title, Description: a.Description}
	for _, r := range a.Requirements() {
		page.Requirements = append(page.Requirements, Requirement{r.Name, r.Title, r.Schedule, r.Text, assignment.Rounded(r.Worth)})
	}
	return page, nil
}

func readAssignment(nameOrText string) (*assignment.Assignment, error) {
	if slices.Contains(assignment.Names(), nameOrText) {
		return assignment.Shipped(nameOrText).Parse()
	}
	return assignment.Source{Name: "assignment.yaml", Text: []byte(nameOrText)}.Parse()
}

// addPoints makes the points the verdict. Until the whole test has ended, they are an upper bound.
func (r *Report) addPoints(a *assignment.Assignment, results []prototest.Result, isWhole bool) {
	items := a.Items(results)
	for i, item := range items {
		var m Mark
		isFailure := func(r prototest.Result) bool { return r.Status == prototest.Failed }
		switch {
		case slices.ContainsFunc(item.Results, isFailure):
			m.Status, m.Failure = prototest.Failed, (&prototest.Report{Properties: item.Results}).FirstFailure().Name
		case item.Passed && (isWhole || i > 0): // The first item has all the general properties.
			m.Status = prototest.Passed
		case isWhole:
			m.Status = prototest.Skipped
		}
		if isWhole {
			m.Points = new(assignment.Rounded(item.Points()))
		}
		r.Marks = append(r.Marks, m)
	}
	if !isWhole {
		items = a.BestCase(results)
	}
	earned, worth := assignment.Score(items)
	r.Verdict = webschedule.Phrase{Text: fmt.Sprintf("%v of %v points", earned, worth)}
	switch {
	case !isWhole && earned > 0:
		r.Verdict.Text = "At most " + r.Verdict.Text
	case r.Passed:
		r.Verdict.Tone = webschedule.Good
	}
	if note := assignment.CreditNote(items); note != "" && r.Complete {
		r.Detail = append(r.Detail, note)
	}
}
