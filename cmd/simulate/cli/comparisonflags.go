package cli

import (
	"github.com/spf13/cobra"

	"interleave/internal/analysis/regress"
)

// comparisonFlags are the flags that compare and nightly share.
type comparisonFlags struct {
	tolerance      toleranceFlag
	format         string
	exact, details bool
}

// define adds the flags to c.
func (f *comparisonFlags) define(c *cobra.Command) {
	f.tolerance.Default, f.format = regress.DefaultTolerance, "text"
	c.Flags().Var(&f.tolerance, "tolerance", "allowed regression in `percent`, also by metric as in 5%,p99=15% "+
		"(percentage points for the abort rate and the starved share, and less if they are below 10%)")
	choiceVar(c, &f.format, "format", []string{"text", "markdown", "junit"}, "output `format`: text, markdown (for a pull request) or junit (for CI systems)")
	c.Flags().BoolVar(&f.exact, "exact", false, "exit 1 if any event or written value differs from the baseline's")
	c.Flags().BoolVar(&f.details, "details", false, "print every metric of every changed run as text, even if that takes more than one screen")
}

// toleranceFlag is the value of --tolerance.
type toleranceFlag struct{ regress.Tolerance }

func (f *toleranceFlag) Set(text string) (err error) {
	f.Tolerance, err = regress.ParseTolerance(text)
	return err
}

func (*toleranceFlag) allowed() string { return regress.ToleranceSyntax }

// Type implements pflag.Value.
func (*toleranceFlag) Type() string { return "percent" }
