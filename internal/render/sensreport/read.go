package sensreport

import (
	"encoding/json"
	"errors"
	"fmt"
	"slices"

	"interleave/internal/analysis/metric"
	"interleave/reports/result"
)

// Read reads what Report.WriteJSON wrote.
func Read(text []byte) (*Report, error) {
	// The version is read alone, since a newer format may change the type of any other field.
	var version struct {
		Format int `json:"format_version"`
	}
	if err := decode(text, &version); err != nil {
		return nil, err
	}
	if version.Format < 1 || version.Format > FormatVersion {
		return nil, fmt.Errorf("unsupported format_version %d: want 1 to %d; upgrade Interleave to read a newer format", version.Format, FormatVersion)
	}
	r := &Report{}
	if err := decode(text, r); err != nil {
		return nil, err
	}
	m, err := result.KnownMetrics().ParseStored(r.Metric)
	if err != nil {
		return nil, fmt.Errorf("metric: %w", err)
	}
	r.SetMetric(m)
	return r, r.validate()
}

// SetMetric sets the fields that describe the ranking's metric.
func (r *Report) SetMetric(m metric.Metric) {
	r.Metric, r.Title, r.Format = m.String(), m.Title(), m.Format
}

func decode(text []byte, into any) error {
	err := json.Unmarshal(text, into)
	if mismatch, ok := errors.AsType[*json.UnmarshalTypeError](err); ok {
		return fmt.Errorf("%s: unexpected %s", mismatch.Field, mismatch.Value)
	} else if err != nil {
		return fmt.Errorf("invalid JSON: %w", err)
	}
	return nil
}

func (r *Report) validate() error {
	if len(r.Questions) == 0 {
		return errors.New("questions is empty: want at least one")
	}
	for i := range r.Questions {
		if err := r.Questions[i].validate(); err != nil {
			return fmt.Errorf("question %d: %w", i+1, err)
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
	for i, a := range q.Alternatives {
		if !slices.Contains([]Status{Holds, Reverses, Undecided, NotTried}, a.Status) {
			return fmt.Errorf("alternative %d: status %q is unknown: want %s, %s, %s or %s", i+1, a.Status, Holds, Reverses, Undecided, NotTried)
		}
		if a.Margin == nil {
			continue
		}
		if err := a.Margin.validate(); err != nil {
			return fmt.Errorf("alternative %d: margin: %w", i+1, err)
		}
	}
	return nil
}

func (x *Ratio) validate() error {
	if !slices.IsSorted([]float64{1.0 / MaxRatio, x.Low, x.Value, x.High, MaxRatio}) {
		return fmt.Errorf("low %g, value %g and high %g are not allowed: want them in this order, from %g to %d", x.Low, x.Value, x.High, 1.0/MaxRatio, MaxRatio)
	}
	return nil
}
