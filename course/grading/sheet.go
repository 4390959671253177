package grading

import (
	"cmp"
	"slices"
	"sort"

	"interleave/course/assignment"
	"interleave/experiments/prototest"
	"interleave/reports"
	"interleave/reports/analysis/rank"
	"interleave/sim"
	"interleave/txnproto/conformance/property"
)

// Status is the result of a submission.
type Status string

// The statuses.
const (
	Passed Status = "passed"
	Failed Status = "failed"
	// NotGraded is the status of a submission that could not be executed, as without its compiler, or has no clear protocol.
	NotGraded Status = "not-graded"
)

// Grade is one row of a Sheet. Its JSON extends that of simulate test.
type Grade struct {
	Submission string `json:"submission"`
	Path       string `json:"path"`
	// StudentID and Late are what the export of a platform says.
	StudentID string `json:"student_id,omitempty"`
	Late      bool   `json:"late,omitempty"`
	Status    Status `json:"status"`
	// Reason names the failure to look at first.
	Reason    string  `json:"reason,omitempty"`
	Points    float64 `json:"points"`
	MaxPoints float64 `json:"max_points"`
	// Entry is set if the submission is on the leaderboard.
	Entry *Entry `json:"leaderboard,omitempty"`
	*prototest.Report

	student student
	items   []assignment.Item
	outcome *outcome
}

// Entry is a submission's part of the leaderboard.
type Entry struct {
	// Place counts from 1, and may be shared. It is 0 if the runs cannot be ranked, as after a collapse.
	Place  int      `json:"place,omitempty"`
	Metric string   `json:"metric"`
	Value  float64  `json:"value"`          // the mean over the seeds, in the unit of the metric
	CI95   *float64 `json:"ci95,omitempty"` // the half-width of its confidence interval

	variant *rank.Variant
}

func newGrade(a *assignment.Assignment, s *Submission, o *outcome) *Grade {
	g := &Grade{Submission: s.Name, Path: s.Path, Status: Failed, Reason: o.Reason, Report: o.Report, items: a.Items(o.Report.Properties), outcome: o}
	g.student, g.StudentID, g.Late = s.student, s.student.id, s.isLate
	if g.Points, g.MaxPoints = assignment.Score(g.items); g.Passed {
		g.Status = Passed
	}
	return g
}

// Sheet has the grades of a class, in the order of the submissions.
type Sheet struct {
	FormatVersion int    `json:"format_version"`
	Version       string `json:"version"`
	Assignment    string `json:"assignment,omitempty"` // its title
	Isolation     string `json:"isolation"`            // the required level
	property.Scope
	Grades []*Grade `json:"submissions"`

	// comparison is that of the submissions that have passed, or nil if there are none or no runs.
	comparison *rank.Comparison
	leaders    []*Grade // those with an Entry, from the best
}

func newSheet(a *assignment.Assignment, grades []*Grade) *Sheet {
	s := &Sheet{FormatVersion: 1, Version: sim.Version, Assignment: a.Title, Isolation: a.Isolation.String(), Scope: a.Scope, Grades: grades}
	var runs []*reports.Result
	for _, g := range grades {
		if g.Passed && g.outcome.Runs != nil {
			runs, s.leaders = append(runs, g.outcome.Runs...), append(s.leaders, g)
		}
	}
	if runs == nil {
		return s
	}
	s.comparison = rank.Compare(a.RankedBy, runs)
	for _, g := range s.leaders {
		v := rank.NewVariant(g.Submission, s.comparison.By, g.outcome.Runs)
		g.Entry = &Entry{Metric: v.By.Metric().String(), Value: v.Value.Mean, variant: v}
		if v.Value.Known() {
			g.Entry.CI95 = &v.Value.Half
		}
	}
	assignPlaces(s.leaders)
	return s
}

func hasPlace(v *rank.Variant) bool { return v.Valid() && v.Supported() }

// assignPlaces sorts the grades from the best. Each shares the place of the one before, unless it is beaten by one with that place.
func assignPlaces(leaders []*Grade) {
	slices.SortStableFunc(leaders, func(a, b *Grade) int {
		v, o := a.Entry.variant, b.Entry.variant
		switch {
		case hasPlace(v) == hasPlace(o):
			return int(v.By.Sign()) * cmp.Compare(o.Value.Mean, v.Value.Mean)
		case hasPlace(v):
			return -1
		default:
			return 1
		}
	})
	first := 0 // of the current place
	for i, g := range leaders {
		if !hasPlace(g.Entry.variant) {
			return
		}
		// Only those at the front of a place can be ahead by more than a negligible amount.
		distant := sort.Search(i-first, func(j int) bool { return !leaders[first+j].Entry.variant.Differs(g.Entry.variant) })
		if slices.ContainsFunc(leaders[first:first+distant], func(ahead *Grade) bool { return ahead.Entry.variant.Beats(g.Entry.variant) }) {
			first = i
		}
		g.Entry.Place = first + 1
	}
}

// Count returns the number of submissions with a status.
func (s *Sheet) Count(status Status) (n int) {
	for _, g := range s.Grades {
		if g.Status == status {
			n++
		}
	}
	return n
}
