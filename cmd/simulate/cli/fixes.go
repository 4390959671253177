package cli

import (
	"context"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"interleave/cmd/internal/sqlfix"
	"interleave/reports"
	"interleave/sim/spec"
)

// compareFixes implements --fixes.
func (cmd *runCommand) compareFixes(c *cobra.Command) error {
	s, all, err := cmd.settings.expand(cmd.env, expandUnpooled)
	if err != nil {
		return err
	}
	if hasPeaks(all) {
		return peakConflict("fixes")
	}
	sw, err := cmd.newSweep(c, s, all, variantSweep)
	if err != nil {
		return err
	}
	defer sw.close()
	return tryFixes(c.Context(), sw)
}

// expandUnpooled returns the runs of s without pooling their seeds, because --fixes shows each seed on its own.
func expandUnpooled(s *spec.Spec) ([]spec.Run, error) {
	if s.Texts("run-length") == nil && strings.Count(s.Get("seed"), ",")+1 >= spec.PooledSeeds {
		if err := s.Set("run-length", "single"); err != nil {
			return nil, err
		}
	}
	return s.Expand()
}

// tryFixes executes each run unchanged and with each applicable fix.
func tryFixes(ctx context.Context, sw *sweep) error {
	var variants []spec.Run
	var trials []*sqlfix.Trial
	for _, r := range sw.runs {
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
