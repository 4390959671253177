package timelines

import (
	"context"

	"interleave/reports/render/sequence"
	"interleave/sim"
	"interleave/sim/spec"
)

// Sequences has the sequence chart of one transaction under each configuration, and a table that compares them.
type Sequences struct {
	Headings []string   `json:"headings"`
	Rows     [][]string `json:"rows"`
	Note     string     `json:"note"`     // explains the columns
	Pictures []string   `json:"pictures"` // SVG
}

// Follow simulates one transaction on an idle cluster, under each configuration of the runs.
func Follow(ctx context.Context, runs []spec.Run) (*Sequences, error) {
	charts, err := sim.ExplainAll(ctx, spec.Examples(runs))
	if err != nil {
		return nil, err
	}
	s := &Sequences{Note: sequence.TableNote}
	s.Headings, s.Rows = sequence.Table(charts)
	for _, c := range charts {
		s.Pictures = append(s.Pictures, c.SVG())
	}
	return s, nil
}
