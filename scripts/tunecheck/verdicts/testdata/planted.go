package cli

import (
	"context"
	"os"
	"strings"

	"interleave/reports"
	"interleave/sim"
	"interleave/sim/spec"
)

// runWithPlantedLoss executes a run with the setting in the variable PLANTED_LOSS, such as fsync=1ms. Its result names
// the unchanged settings, as that of a slower version of the program would.
func runWithPlantedLoss(ctx context.Context, r spec.Run, o sim.Options) (*reports.Result, error) {
	name, value, _ := strings.Cut(os.Getenv("PLANTED_LOSS"), "=")
	changed := r.Clone()
	if err := changed.Set(name, value); err != nil {
		return nil, err
	}
	result, err := sim.Run(ctx, changed, o)
	if err != nil {
		return nil, err
	}
	result.Command = r.Command()
	result.Record = new(spec.RecordOf(&r))
	result.Spec, err = r.MarshalJSON()
	return result, err
}
