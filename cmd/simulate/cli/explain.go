package cli

import (
	"github.com/spf13/cobra"

	"interleave/internal/base/layout"
	"interleave/reports/render/sequence"
	"interleave/sim"
	"interleave/sim/spec"
)

const explainHelp = `Run one transaction on an idle cluster, and draw its message sequence chart with
the critical path marked. Several protocols or values give a comparison table.

It takes the settings of "simulate run", except those of load, faults and
measurement. The default transaction reads and writes one row on each of two
shards; workload settings override that. The network, CPUs and disks take their
mean times.`

const explainExamples = `  simulate explain --protocol 2pl
  simulate explain --protocol occ --commit two-phase,parallel --svg commit.svg
  simulate explain --protocol all --network five-regions
  simulate explain --protocol si --read 1 --ops 4`

// maxExplained is the upper limit on the number of runs that explain compares.
const maxExplained = 1000

// explainCommand implements simulate explain.
type explainCommand struct {
	env      *environment
	settings settingsFlags
	svg      string
	details  bool
}

func newExplainCommand(env *environment) *cobra.Command {
	cmd := &explainCommand{env: env}
	c := &cobra.Command{
		Use: "explain", Short: "Draw the messages and the critical path of one transaction",
		Long: explainHelp, Example: explainExamples, Args: noArgs, RunE: cmd.run,
	}
	cmd.settings.define(c)
	outputVar(c, &cmd.svg, "svg", svgOutput, "write the charts to this SVG `file`")
	c.Flags().BoolVar(&cmd.details, "details", false, "print every chart of a comparison, and every step of a long chart")
	return c
}

func (cmd *explainCommand) run(c *cobra.Command, _ []string) error {
	for _, f := range spec.Fields() {
		if f.ShapesLoad() && c.Flags().Changed(f.Name) {
			return badf("%s: has no effect on explain, which runs one transaction on an idle cluster: leave it out, or use simulate run", f.Name)
		}
	}
	_, runs, err := cmd.settings.expand(cmd.env, func(s *spec.Spec) ([]spec.Run, error) {
		s.MaxRuns = maxExplained
		return s.ExpandUncontended()
	})
	if err != nil {
		return err
	}
	if err := cmd.env.checkWritable("svg", cmd.svg); err != nil {
		return err
	}
	charts, err := sim.ExplainAll(c.Context(), runs)
	if c.Context().Err() != nil {
		return errInterrupted
	}
	if err != nil {
		return err
	}
	if cmd.svg != "" {
		if err := cmd.env.writeFile("svg", cmd.svg, sequence.File(charts, cmd.details)); err != nil {
			return err
		}
	}
	cmd.showCharts(charts)
	return nil
}

// showCharts prints a single chart, or a table that compares several.
func (cmd *explainCommand) showCharts(charts []*sequence.Chart) {
	var text layout.Styled
	if len(charts) == 1 || cmd.details {
		for _, c := range charts {
			_ = c.WriteText(&text, cmd.env.terminal.width, cmd.details) // Writing to memory cannot fail.
			if len(charts) > 1 {
				text.WriteString("\n")
			}
		}
	}
	if len(charts) > 1 {
		text.WriteString(sequence.TableText(charts, cmd.env.terminal.width))
		if !cmd.details {
			text.WriteString("--details draws the sequence chart of each row.\n")
		}
	}
	cmd.env.show(text.String())
}
