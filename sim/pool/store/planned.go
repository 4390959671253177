package store

import (
	"encoding/json"
	"maps"
	"slices"

	"interleave/internal/base/settingtable"
	"interleave/reports/result"
	"interleave/sim/spec"
	"interleave/txnproto"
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
		defaults := maps.Clone(txnproto.MustProtocol(run.Protocol).Defaults)
		maps.DeleteFunc(defaults, func(name, value string) bool { return !run.Uses(name) || run.Get(name) != value }) // order: each entry is tested independently
		results[i] = &result.Result{
			Spec: settings, Command: run.Command(), FixedSettings: run.Design().FixedSettings(), ConditionalSettings: origin.Conditional,
			Execution: &result.Execution{Defaults: defaults, Unused: slices.DeleteFunc(slices.Clone(settingtable.ListedIfUnused), run.Uses)},
		}
		if at, ok := origin.Rows.Index(run); ok {
			results[i].Row = new(rows[at])
		}
	}
	return results, nil
}
