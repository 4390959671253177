package store

import (
	"encoding/json"

	"interleave/reports/result"
	"interleave/sim/spec"
)

// Planned returns a result without measurements for each run of s, with its settings and its named row. These can be
// arranged as the real results will be, before anything is simulated.
func Planned(s *spec.Spec, runs []spec.Run) ([]*result.Result, error) {
	results, rows := make([]*result.Result, len(runs)), s.Rows()
	origin := s.Provenance()
	for i := range runs {
		run := &runs[i]
		settings, err := json.Marshal(run)
		if err != nil {
			return nil, err
		}
		results[i] = &result.Result{
			Spec: settings, Record: new(spec.RecordOf(run)), Command: run.Command(), FixedSettings: run.Design().FixedSettings(), ConditionalSettings: origin.Conditional,
		}
		if at, ok := origin.Rows.Index(run); ok {
			results[i].Row = new(rows[at])
		}
	}
	return results, nil
}
