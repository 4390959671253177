package cli

import (
	"strings"

	"github.com/spf13/cobra"
)

// runMode is one of the things that simulate run can do.
type runMode struct {
	flag      string // the flag that selects it
	run       func(*cobra.Command) error
	ranks     bool // It accepts rankingFlags.
	addsSeeds bool // It accepts --seed auto.
	conflicts []flagConflict
}

// flagConflict lists flags that a mode refuses for the same reason.
type flagConflict struct {
	flags  []string
	ending string // the rest of the error, after the flags
}

// rankingFlags say how a comparison is ranked, judged, explained and laid out.
var rankingFlags = append([]string{"metric", "require", "why"}, layoutNames...)

// modes returns the alternatives to the usual comparison. If the flags select several, the first one applies, and so
// it must refuse the later ones or say that it ignores them.
func (cmd *runCommand) modes() []runMode {
	const notInLink = ", which a link cannot express: want only one of them"
	return []runMode{
		{flag: "print-link", run: cmd.printLink, addsSeeds: true, conflicts: []flagConflict{
			{[]string{"until"}, notInLink},
			{[]string{"fixes"}, notInLink},
			{[]string{"follow"}, notInLink},
			{[]string{"part"}, notInLink},
			{[]string{"print-spec"}, notInLink},
		}},
		{flag: "print-spec", run: cmd.printSpec, ranks: true, addsSeeds: true},
		{flag: "fixes", run: cmd.compareFixes, conflicts: []flagConflict{
			{[]string{"until", "follow", "svg", "trace", "part"}, ""},
		}},
		{flag: "until", run: cmd.findLimits, conflicts: []flagConflict{
			{[]string{"follow", "svg", "trace"}, ": run the search first, then use them with a fixed load"},
		}},
		cmd.followMode(),
	}
}

func (cmd *runCommand) followMode() runMode {
	return runMode{flag: "follow", run: cmd.followRequest, conflicts: []flagConflict{
		{[]string{"html", "figures", "trace"}, ": want --svg for a diagram"},
	}}
}

// chooseMode returns the mode that the flags of c select.
func (cmd *runCommand) chooseMode(c *cobra.Command) runMode {
	for _, mode := range cmd.modes() {
		if anyEnabled(c, mode.flag) {
			return mode
		}
	}
	return runMode{run: cmd.compare, ranks: true, addsSeeds: true}
}

// checkFlags returns an error if c has a flag that the mode refuses.
func (m runMode) checkFlags(c *cobra.Command) error {
	for _, conflict := range m.conflicts {
		if anyEnabled(c, conflict.flags...) {
			return badf("%s: cannot be used with %s%s", m.flag, conflict.names(), conflict.ending)
		}
	}
	if given := givenFlags(c, rankingFlags...); len(given) > 0 && !m.ranks {
		return badf("%s: cannot be used with --%s: want only one of them", given[0], m.flag)
	}
	return nil
}

// names returns the flags as in "--html, --figures or --trace".
func (f flagConflict) names() string {
	last := len(f.flags) - 1
	if last == 0 {
		return "--" + f.flags[0]
	}
	return "--" + strings.Join(f.flags[:last], ", --") + " or --" + f.flags[last]
}
