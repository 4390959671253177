package cli

import (
	"os"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"interleave/experiments/outfiles"
	"interleave/experiments/verify"
	"interleave/internal/base/protofile"
	"interleave/reports"
	"interleave/sim/spec"
)

// maxRepetitions limits the repetitions of a run by verify (--runs). Each repetition may need a directory of its
// own.
const maxRepetitions = 100_000

// verifyCommand implements simulate verify.
type verifyCommand struct {
	env         *environment
	settings    settingsFlags
	repetitions int
	parallel    int
}

func newVerifyCommand(env *environment) *cobra.Command {
	cmd := &verifyCommand{env: env, repetitions: 5, parallel: 2}
	c := &cobra.Command{
		Use:   "verify [DIR | FILE]",
		Short: "Check that runs are deterministic, or reproduce saved results",
		Long: `Check determinism: repeat each run in separate processes and compare events,
written values and metrics. If all are identical, print the combined digests.
Otherwise print the first difference and exit 1. The settings are those of
"simulate run --help", except --history.

With DIR, reproduce the results that simulate run --out saved there: repeat each
run once, regenerate the files and compare them with the stored ones. Exit 1 if
results differ or a file was modified. Files that another build only rendered
differently are listed, but do not fail the check. Of another release's results,
only the checksums and the digests are compared. If they are intact but not
reproduced, say that they need that release, and exit 1.

For a DIR of --until, tune, sensitivity or calibrate, also derive the report
again from the repeated runs. If DIR only contains such directories, verify
them all. With a FILE of JSON results, repeat its runs. Of a measurement, only
the files and the predictions can be verified.`,
		Example: `  simulate verify --runs 20 --parallel 8
  simulate verify --protocol 2pl --distribution zipfian --requests 500
  simulate run --out results
  simulate verify results`,
		Args: func(_ *cobra.Command, args []string) error {
			if len(args) > 1 {
				return badf("argument: %q is not expected: verify takes one directory or file, or settings as flags", args[1])
			}
			return nil
		},
		RunE: cmd.run,
	}
	cmd.settings.define(c)
	_ = c.Flags().MarkHidden("history") // Verifier.Determinism rejects it.
	countVar(c, &cmd.repetitions, "runs", 2, maxRepetitions, "number of repetitions of each run; the runs of a directory are repeated once")
	countVar(c, &cmd.parallel, "parallel", 1, maxProcesses, "number of parallel processes")
	return c
}

func (cmd *verifyCommand) run(c *cobra.Command, args []string) error {
	if len(args) == 1 {
		// With stored results, --protocol can only supply files.
		isOther := func(s setting) bool { return s.name != "protocol" }
		isName := func(item string) bool { return !protofile.IsPath(item) }
		hasSettings := slices.ContainsFunc(cmd.settings.given, isOther) || slices.ContainsFunc(protocolsGiven(c), isName)
		if cmd.settings.file != "" || hasSettings || c.Flags().Changed("runs") {
			return badf("verify: %s is verified once with its stored settings: want no settings, --spec or --runs with stored results", args[0])
		}
		if info, err := os.Stat(args[0]); err == nil && !info.IsDir() && strings.HasSuffix(args[0], ".zip") {
			return badf("verify: %s is an archive: want the directory in it, so unpack it first", args[0])
		}
		return cmd.verifier().Stored(c.Context(), args[0])
	}
	_, runs, err := cmd.settings.expand(cmd.env, (*spec.Spec).Expand)
	if err != nil {
		return err
	}
	return cmd.verifier().Determinism(c.Context(), runs, cmd.repetitions)
}

func (cmd *verifyCommand) verifier() *verify.Verifier {
	env := cmd.env
	shared := &executor{env: env, parallel: cmd.parallel}
	isolated := &executor{env: env, parallel: cmd.parallel, isolate: true}
	dirKinds := map[*fileKind]verify.DirKind{
		sweepDir: verify.SweepDir, measuredDir: verify.SweepDir, searchDir: verify.SearchDir, nightlyDir: verify.NightlyDir, labDir: verify.LabDir,
	}
	return &verify.Verifier{
		Runner: verify.Runner{
			Parallel: cmd.parallel, BuildID: buildID, Execute: shared.runJobs, ExecuteIsolated: isolated.runJobs, Replay: shared.replay,
		},
		Formats: verify.Formats{
			KindOf:      func(dir string) verify.DirKind { return dirKinds[kindOfDir(dir)] },
			ReadResults: func(file string) ([]*reports.Result, error) { return readResults(env, file) },
			SweepFiles:  outfiles.Sweep,
			SearchFiles: searchFiles,
		},
		Output: verify.Output{
			Out: env.out, Show: env.show, Note: func(text string) { env.notef("%s", text) }, Fail: env.fail, Program: env.program.invocation,
		},
	}
}
