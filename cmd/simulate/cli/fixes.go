package cli

import (
	"context"
	"slices"

	"interleave/cmd/internal/sqlfix"
	"interleave/reports"
	"interleave/sim/spec"
)

// compareFixes implements --fixes. It executes each run unchanged and with each applicable fix.
func compareFixes(ctx context.Context, sw *sweep, runs []spec.Run) error {
	var variants []spec.Run
	var trials []*sqlfix.Trial
	for _, r := range runs {
		t, err := sqlfix.NewTrial(r)
		if err != nil {
			return err
		}
		variants = append(variants, t.Runs()...)
		trials = append(trials, t)
	}
	results, err := sw.executor.run(ctx, variants)
	if results == nil { // No run was started.
		return err
	}
	var baselines []*reports.Result
	rest := results
	for _, t := range trials {
		if rest[0] != nil {
			baselines = append(baselines, rest[0])
		}
		count := len(t.Runs())
		t.SetResults(rest[:count])
		rest = rest[count:]
	}
	return sw.publish(ctx, baselines, err, "the runs were interrupted", func() error {
		if sw.output.format == formatAnswer {
			showTrials(sw.env, trials)
			return nil
		}
		done := slices.DeleteFunc(results, func(r *reports.Result) bool { return r == nil })
		if sw.output.format == formatTable {
			var err error
			if done, err = sqlfix.LabelScripts(done); err != nil {
				return err
			}
		}
		return sw.output.print(sw.spec, done)
	})
}

// showTrials prints the trials whose runs have all finished.
func showTrials(env *environment, trials []*sqlfix.Trial) {
	for i, t := range trials {
		if !t.Finished() {
			continue
		}
		if i > 0 {
			env.show("\n")
		}
		env.show(t.Text(env.terminal.width))
	}
}
