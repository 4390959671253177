package sensreport

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"interleave/internal/base/reportjson"
	"interleave/internal/base/semver"
	"interleave/internal/base/shell"
	"interleave/reports/analysis/metric"
	"interleave/reports/result"
)

// Read reads what Report.WriteJSON wrote, in this release or an earlier one.
func Read(text []byte) (*Report, error) {
	r := &Report{}
	if err := reportjson.Read(text, r, 0, FormatVersion); err != nil {
		return nil, err
	}
	m, err := result.KnownMetrics().ParseStored(r.Metric)
	if err != nil {
		return nil, fmt.Errorf("metric: %w", err)
	}
	r.SetMetric(m)
	r.upgrade()
	return r, cmp.Or(r.validate(), reportjson.CheckComplete(text, r))
}

// upgrade derives the fields that the report of an earlier release lacks.
func (r *Report) upgrade() {
	r.Facts = reportjson.FactsOr(r.Facts, r.Version)
	if semver.Compare(r.Version, "0.12.0") >= 0 {
		return
	}
	withoutPeak := []string{"dedicated-clients", "phases", "fault", "crash", "per-client"}
	for _, q := range r.Questions {
		if q.Load != nil && slices.ContainsFunc(withoutPeak, shell.ParseCommand(q.Command).Has) {
			q.Load.NoPeak = true
		}
	}
}

// SetMetric sets the fields that describe the ranking's metric.
func (r *Report) SetMetric(m metric.Metric) {
	r.Metric, r.Title, r.Format = m.String(), m.Title(), m.Format
}

func (r *Report) validate() error {
	if len(r.Questions) == 0 {
		return errors.New("questions is empty: want at least one")
	}
	for i := range r.Questions {
		if err := r.Questions[i].validate(); err != nil {
			return fmt.Errorf("question %d: %w", i+1, err)
		}
		if q := &r.Questions[i]; (q.Count(Reverses) == 0) != (r.ReversalsOf(q) == nil) {
			return fmt.Errorf("question %d: %d alternatives have the status %s, but reversals has %d of it: want both or neither", i+1, q.Count(Reverses), Reverses, len(r.ReversalsOf(q)))
		}
	}
	for i, x := range r.Reversals {
		if !slices.ContainsFunc(r.Questions, func(q Question) bool { return q.Scenario == x.Scenario }) {
			return fmt.Errorf("reversal %d: scenario %q is unknown: want that of a question", i+1, x.Scenario)
		}
		if err := x.Lead.validate(); err != nil {
			return fmt.Errorf("reversal %d: lead: %w", i+1, err)
		}
	}
	return nil
}

func (q *Question) validate() error {
	const largestValue = 1e30
	if len(q.Ranking) == 0 || slices.ContainsFunc(q.Ranking, func(r Row) bool { return r.Value.Mean < 0 || r.Value.Mean > largestValue }) {
		return fmt.Errorf("ranking: want at least one row, with means from 0 to %g", largestValue)
	}
	if err := q.Margin.validate(); err != nil {
		return fmt.Errorf("margin: %w", err)
	}
	if q.Tie != nil {
		if err := q.Tie.validate(); err != nil {
			return fmt.Errorf("tie: %w", err)
		}
	}
	if q.Load != nil {
		if err := q.Load.validate(); err != nil {
			return fmt.Errorf("load: %w", err)
		}
	}
	for i, a := range q.Alternatives {
		if err := a.Status.validate(); err != nil {
			return fmt.Errorf("alternative %d: %w", i+1, err)
		}
		if err := cmp.Or(a.Margin.validate(), a.ReversedMargin.validate()); err != nil {
			return fmt.Errorf("alternative %d: margin: %w", i+1, err)
		}
	}
	return nil
}

func (s Status) validate() error {
	if !slices.Contains([]Status{Holds, Reverses, Undecided, NotTried, NoLead}, s) {
		return fmt.Errorf("status %q is unknown: want %s, %s, %s, %s or %s", s, Holds, Reverses, Undecided, NotTried, NoLead)
	}
	return nil
}

func (x *Ratio) validate() error {
	if x != nil && !slices.IsSorted([]float64{1.0 / MaxRatio, x.Low, x.Value, x.High, MaxRatio}) {
		return fmt.Errorf("low %g, value %g and high %g are not allowed: want them in this order, from %g to %d", x.Low, x.Value, x.High, 1.0/MaxRatio, MaxRatio)
	}
	return nil
}
