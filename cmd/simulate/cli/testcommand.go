package cli

import (
	"cmp"
	"errors"
	"os"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"

	"interleave/experiments/prototest"
	"interleave/internal/base/userbug"
	"interleave/sim/pool"
	"interleave/sim/spec"
	"interleave/txnproto/conformance/property"
)

// testCommand implements simulate test.
type testCommand struct {
	env             *environment
	params          []string
	only            string
	format          string
	schedules, seed int
	waive           []string
	scope           property.Scope // its waivers are set from waive
	grading         gradingFlags
}

func newTestCommand(env *environment) *cobra.Command {
	cmd := &testCommand{env: env, format: "text", schedules: property.DefaultSearch.Schedules, seed: int(property.DefaultSearch.Seed)}
	c := &cobra.Command{
		Use:   "test FILE | PROTOCOL | FOLDER | ARCHIVE",
		Short: "Find the bugs of a protocol, or grade a class by an assignment",
		Long: `Test a protocol in a file, which runs with your rights, or a registered one. The
test tries every order of the steps of small cases, and random schedules with
all that the simulator may do to a protocol, including leader changes. It also
checks that the protocol is deterministic, and simulates over 10,000 requests.
It prints a line for each property, and then the shortest failure with a command
that replays it. What a file prints is shown only with --only.

If your protocol passes, and has no declaration for reads or writes, the test
is repeated to find those with which it passes too.

With --assignment, the protocol must also do what a lecturer requires. A class
is the export of Canvas or Moodle, or a folder with a file, a directory or an
archive for each student. It gets a table of grades, and an export also gets a
file to import. Each submission is confined to its own files, which needs Linux
5.13 or later.

The exit code is 1 if a property fails or the code does not load, and 2 if a
test cannot be run. A skipped property fails only if an assignment requires it.`,
		Example: `  simulate test ./my2pl.py
  simulate test ./my2pl.py --format json
  simulate test 2pl --param detect=probe
  simulate test --assignment wound-wait ./mine.py
  simulate test --assignment homework.yaml submissions.zip --out grades`,
		Args: func(_ *cobra.Command, args []string) error {
			if len(args) != 1 {
				return badf("protocol: found %s: want one file, such as ./my2pl.py, or the name of a protocol, or one folder; "+
					"an assignment follows --assignment", plural(len(args), "argument"))
			}
			if isProtocolFile(args[0]) || isFolder(args[0]) || cmd.format == testFormatGradescope {
				return nil
			}
			if strings.EqualFold(filepath.Ext(args[0]), ".zip") {
				return badf("submissions: %s does not exist: want the export of Canvas or Moodle, or a folder", args[0])
			}
			_, err := spec.ProtocolNamed(args[0])
			return cmp.Or(checkNotAFile(args[0]), err)
		},
		RunE: cmd.run,
	}
	c.Flags().StringArrayVar(&cmd.params, "param", nil, "a parameter of the protocol, as `name=value`; may be repeated")
	textVar(c, &cmd.only, "only", "the name of a property", "check only this `property`")
	countVar(c, &cmd.schedules, "schedules", 1, 100_000_000, "search this `number` of small random schedules, as many with leader changes, and longer ones and simulations in proportion")
	countVar(c, &cmd.seed, "seed", 0, 1_000_000_000, "draw the random schedules and the long simulations from this `seed`")
	countVar(c, &cmd.scope.Shards, "shards", 1, prototest.MaxShards, "test on at most this `number` of shards; 1 is a single node")
	c.Flags().StringSliceVar(&cmd.waive, "waive", nil, "do not check these `properties`, such as no-false-conflicts for locks on pages, or wakeups for delays and polling")
	cmd.grading.define(c)
	choiceVar(c, &cmd.format, "format", []string{"text", "json", testFormatCSV, testFormatGradescope},
		"output `format`: text, json, csv, or gradescope (results.json of one submission, which may be a directory or an archive)")
	return c
}

func (cmd *testCommand) search() property.Search {
	return property.Search{Schedules: cmd.schedules, Seed: uint64(cmd.seed), Scope: cmd.scope}
}

func (cmd *testCommand) run(c *cobra.Command, args []string) error {
	for _, given := range cmd.waive {
		name, err := prototest.Waiver(strings.TrimSpace(given))
		if err != nil {
			return badf("waive: %w", err)
		} else if !cmd.scope.Waives(name) {
			cmd.scope.Waived = append(cmd.scope.Waived, name)
		}
	}
	if cmd.grades(c, args[0]) {
		return cmd.gradeAndExplain(c, args[0])
	}
	if c.Flags().Changed("jobs") {
		cmd.env.note("--jobs has no effect without a folder of submissions")
	}
	report, err := cmd.test(c, args[0])
	if err != nil {
		return err
	}
	if !report.Passed {
		cmd.env.fail()
	}
	if cmd.format == "json" {
		return cmd.env.showJSON("test", report)
	}
	cmd.env.show(report.Conclusion(styler))
	return nil
}

func (cmd *testCommand) test(c *cobra.Command, name string) (*prototest.Report, error) {
	env := cmd.env
	if isProtocolFile(name) {
		var output *os.File // The suite makes many thousands of calls.
		if cmd.only != "" {
			output = os.Stderr
		}
		err := loadProtocols(env, []string{name}, output)
		if bug, ok := errors.AsType[*userbug.Error](causeOf(err)); ok {
			return prototest.NotLoaded(name, bug, env.program.invocation), nil
		} else if err != nil {
			return nil, err
		}
	} else if file := fileNamed(name); file != "" {
		env.note("this tests the registered protocol " + name + ": for your file, name " + file)
	}
	test, err := newTest(name, cmd.params)
	if err != nil {
		return nil, err
	}
	status := pool.NewStatus(env.err)
	defer status.Stop()
	test.Only, test.Search, test.SuggestsDeclarations = cmd.only, cmd.search(), cmd.only == ""
	test.Engine, test.Program = env.engine, env.program.invocation
	test.Progress = status.Show
	if cmd.grading.assignment != "" { // With --only, which earns no points.
		a, err := cmd.readAssignment()
		if err != nil {
			return nil, badf("assignment: %w", err)
		}
		a.Apply(c.Context(), test)
	}
	return test.Run(c.Context(), func(r prototest.Result) { cmd.showResult(status, r) })
}

func (cmd *testCommand) showResult(status *pool.Status, r prototest.Result) {
	if cmd.format == "text" {
		_, _ = status.Write(nil) // It erases the progress.
		cmd.env.show(r.Line(styler))
	}
}

// newTest returns the test of a loaded protocol, with the values of --param.
func newTest(name string, params []string) (*prototest.Test, error) {
	protocol, err := spec.ProtocolNamed(name)
	if err != nil {
		return nil, bad(err)
	}
	test := &prototest.Test{Protocol: protocol, Params: map[string]string{}}
	for _, text := range params {
		key, value, ok := strings.Cut(text, "=")
		if !ok {
			return nil, badf("param: %q is not allowed: want name=value", text)
		}
		test.Params[strings.TrimPrefix(key, protocol.Name+".")] = value
	}
	return test, nil
}
