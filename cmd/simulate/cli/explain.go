package cli

import (
	"fmt"

	"github.com/spf13/cobra"

	"interleave/internal/base/atomicfile"
	"interleave/internal/base/exit"
	"interleave/internal/base/layout"
	"interleave/internal/render/sequence"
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
  simulate explain --protocol all --network five-regions --machines 5
  simulate explain --protocol si --read 1 --ops 4`

// maxExplained bounds a comparison.
const maxExplained = 1000

func (a *app) explainCommand() *cobra.Command {
	c := &cobra.Command{
		Use: "explain", Short: "Draw the messages and the critical path of one transaction",
		Long: explainHelp, Example: explainExamples, Args: noArgs,
	}
	settings := addSpecFlags(c)
	var svg string
	textVar(c.Flags(), &svg, "svg", "a file", "write the charts to this SVG `file`")
	details := c.Flags().Bool("details", false, "print every chart of a comparison, and every step of a long chart")
	c.RunE = func(c *cobra.Command, _ []string) error {
		runs, err := a.runsToExplain(c, settings)
		if err != nil {
			return err
		}
		if svg != "" {
			if err := atomicfile.CheckWritable("svg", svg); err != nil {
				return err
			}
		}
		charts, err := sim.ExplainAll(c.Context(), runs)
		if c.Context().Err() != nil {
			return exit.Interrupted("interrupted")
		}
		if err != nil {
			return err
		}
		if svg != "" {
			if err := atomicfile.Write(svg, atomicfile.OwnPart, sequence.File(charts, *details)); err != nil {
				return fmt.Errorf("svg: %w", err)
			}
		}
		a.showCharts(charts, *details)
		return nil
	}
	return c
}

// runsToExplain returns the runs that the settings ask for. It refuses a flag that has no effect.
func (a *app) runsToExplain(c *cobra.Command, settings *specFlags) ([]spec.Run, error) {
	for _, f := range spec.Fields() {
		if f.ShapesLoad() && c.Flags().Changed(f.Name) {
			return nil, badf("%s: has no effect on explain, which runs one transaction on an idle cluster: leave it out, or use simulate run", f.Name)
		}
	}
	_, runs, err := a.expandWith(settings, func(s *spec.Spec) ([]spec.Run, error) {
		s.MaxRuns = maxExplained
		return s.ExpandUncontended()
	})
	return runs, err
}

func (a *app) showCharts(charts []*sequence.Chart, details bool) {
	var text layout.Styled
	if len(charts) == 1 || details {
		for _, c := range charts {
			_ = c.WriteText(&text, a.screen.width, details) // it writes to memory
			if len(charts) > 1 {
				text.WriteString("\n")
			}
		}
	}
	if len(charts) > 1 {
		text.WriteString(sequence.TableText(charts, a.screen.width))
	}
	a.show(text.String())
}
