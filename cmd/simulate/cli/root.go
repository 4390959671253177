package cli

import (
	"github.com/spf13/cobra"
)

// subcommand registers a command under a heading of the help.
type subcommand struct {
	group string
	new   func(*environment) *cobra.Command
}

// subcommands lists every subcommand. The help shows the groups in this order. It is a function because the man
// command refers to it, so a variable would cause an initialization cycle.
func subcommands() []subcommand {
	return []subcommand{
		{"Simulation", newRunCommand},
		{"Simulation", newExplainCommand},
		{"Simulation", newTuneCommand},
		{"Simulation", newSensitivityCommand},
		{"Simulation", newCalibrateCommand},
		{"Simulation", newFuzzCommand},
		{"Simulation", newListCommand},
		{"Simulation", newServeCommand},
		{"Simulation", newMeasureCommand},
		{"Simulation", newNewCommand},
		{"Simulation", newTestCommand},
		{"Analysis", newReportCommand},
		{"Analysis", newCompareCommand},
		{"Analysis", newNightlyCommand},
		{"Analysis", newVerifyCommand},
		{"Analysis", newCheckCommand},
		{"Teaching", newLabCommand},
		{"Teaching", newScheduleCommand},
		{"Other", newJoinCommand},
		{"Other", newSchemaCommand},
		{"Other", newManCommand},
		{"Other", newVersionCommand},
		{"Other", newWorkerCommand},
	}
}

// defaultCommand runs if the command line names no subcommand.
const defaultCommand = "run"

// newRootCommand returns the simulate command with all its subcommands.
func newRootCommand(env *environment) *cobra.Command {
	root := &cobra.Command{
		Use:           "simulate",
		Version:       version(),
		Short:         "Simulate and compare distributed concurrency control protocols",
		SilenceErrors: true,
		SilenceUsage:  true,
		Args:          rejectUnknownCommand,
		PersistentPreRunE: func(c *cobra.Command, _ []string) error {
			noteRepeatedFlags(env, c)
			applyExtensions(env, c)
			return loadProtocolFiles(env, c)
		},
	}
	root.SetOut(env.out) // The completion command captures its writer when it is created.
	for _, s := range subcommands() {
		if !root.ContainsGroup(s.group) {
			root.AddGroup(&cobra.Group{ID: s.group, Title: s.group + " commands:"})
		}
		c := s.new(env)
		c.GroupID = s.group
		if validate := c.Args; validate != nil { // Every error in the arguments is bad input.
			c.Args = func(c *cobra.Command, args []string) error { return bad(validate(c, args)) }
		}
		c.Flags().VisitAll(extendBoolFlag)
		root.AddCommand(c)
		if c.Name() == defaultCommand {
			setDefaultCommand(root, c)
		}
	}
	addCompletionCommand(root)
	configureHelp(root, env)
	root.Flags().Bool("version", false, "print the version") // Cobra's own flag would also take -v.
	root.SetVersionTemplate("{{.Name}} {{.Version}}\n")
	root.SetFlagErrorFunc(flagError)
	return root
}

// setDefaultCommand makes root accept the flags of c, and run c.
func setDefaultCommand(root, c *cobra.Command) {
	root.Flags().AddFlagSet(c.Flags())
	root.RunE = func(*cobra.Command, []string) error {
		c.SetContext(root.Context()) // Cobra passes the context only to the command that it executes.
		return c.RunE(c, nil)
	}
}
