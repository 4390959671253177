package cli

import (
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"interleave/internal/analysis/regress"
	"interleave/internal/base/input"
	"interleave/internal/render/changes"
)

// comparisonFlags are the flags that compare and nightly share.
type comparisonFlags struct {
	tolerance      percentage
	format         string
	exact, details bool
}

// define adds the flags to c.
func (f *comparisonFlags) define(c *cobra.Command) {
	f.tolerance, f.format = 100*regress.DefaultTolerance, "text"
	c.Flags().Var(&scalarFlag[percentage]{&f.tolerance, "percent", "a percentage from 0 to 1000, such as 2% or 0.5%", parseTolerance},
		"tolerance", "allowed regression in `percent` (percentage points for the abort rate and the starved share, and less if they are below 10%)")
	choiceVar(c, &f.format, "format", []string{"text", "markdown", "junit"}, "output `format`: text, markdown (for a pull request) or junit (for CI systems)")
	c.Flags().BoolVar(&f.exact, "exact", false, "exit 1 if any event or written value differs from the baseline's")
	c.Flags().BoolVar(&f.details, "details", false, "print every metric of every changed run as text, even if that takes more than one screen")
}

// percentage is a number of percent.
type percentage float64

func (p percentage) share() float64 { return float64(p) / 100 }

func (p percentage) String() string { return changes.Tolerance(p.share()) }

// parseTolerance parses a percentage. Between 0 and 1 it requires the percent sign, because 0.05 may mean 5%.
func parseTolerance(text string) (percentage, bool) {
	number, hasSign := strings.CutSuffix(text, "%")
	x, err := strconv.ParseFloat(input.Number(number), 64)
	return percentage(x), err == nil && x >= 0 && x <= 1000 && (hasSign || x == 0 || x >= 1)
}
