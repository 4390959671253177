package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"strconv"

	"github.com/spf13/cobra"

	"interleave/experiments/htmlreport"
	"interleave/experiments/measure"
	"interleave/experiments/outfiles"
	"interleave/experiments/realcluster"
	"interleave/internal/base/exit"
	"interleave/internal/base/input"
	"interleave/internal/base/protofile"
	"interleave/reports"
	"interleave/sim/pool"
	"interleave/sim/pool/store"
	"interleave/sim/spec"
)

// measureCommand implements simulate measure.
type measureCommand struct {
	env      *environment
	settings settingsFlags
	output   output

	jobs, slices             int
	dataDir, listen, keyFile string

	study   *measure.Study
	store   store.Measurement
	basis   measurementBasis
	request string // the spec as YAML, before it gets the fitted settings
}

// measurementBasis is what all runs of an --out directory have in common, and a resumed command takes over.
type measurementBasis struct {
	Slices int          `json:"slices"`
	Costs  *measure.Fit `json:"costs"`
}

func newMeasureCommand(env *environment) *cobra.Command {
	cmd := &measureCommand{env: env, output: output{env: env}}
	c := &cobra.Command{
		Use:   "measure",
		Short: "Measure protocols on a real Raft cluster, beside their prediction",
		Long: `Run the protocols on real processes, with hashicorp/raft over TCP and BoltDB
logs, and check every run. Predict the same runs with costs that are fitted to
short probes, and report the errors. The nodes start on this machine, unless
--listen waits for simulate join on others.

The settings are those of simulate run, in real time. --network and --fsync are
delays that are added to the real ones. These defaults differ:
  --protocol ` + measure.DefaultProtocols + ` --duration ` + measure.DefaultDuration.String() + `, a tenth of which is the warm-up
  --network ` + measure.DefaultNetwork + ` --fsync ` + measure.DefaultFsync + ` (0s with --listen)

The exit code is 1 if a run fails a check or the cluster fails; a large error
is not a failure.`,
		Example: `  simulate measure
  simulate measure --protocol 2pl,mvto --workload bank --clients 4,16 --out real
  simulate measure --listen :7000 --key cluster.key --nodes 5`,
		Args: noArgs,
		RunE: cmd.run,
	}
	cmd.settings.define(c, "data-dir")
	cmd.output.define(c)
	jobsVar(c, &cmd.jobs, "predictions")
	outputVar(c, &cmd.store.Dir, "out", directoryOutput, "save the results, a table for simulate calibrate, the fitted spec, figures and an HTML report in this `directory`; the same command resumes it")
	cmd.slices = measure.DefaultSlices
	countVar(c, &cmd.slices, "slices", 1, measure.MaxSlices, "measure each run in this `number` of parts, each with its own warm-up, which alternate between the runs of a table")
	dataDirVar(c, &cmd.dataDir)
	textVar(c, &cmd.listen, "listen", "HOST:PORT, or :PORT for all interfaces", "start no nodes, but wait at this `address` until --nodes of them have joined")
	inputVar(c, &cmd.keyFile, "key", keyValues, "with --listen: the `file` with the secret that authenticates all connections; it is created if it does not exist")
	return c
}

func (cmd *measureCommand) run(c *cobra.Command, _ []string) error {
	defer cmd.env.claim.Release()
	var err error
	if cmd.study, err = cmd.plan(); err != nil {
		return err
	}
	if err := cmd.resume(); err != nil {
		return err
	}
	// A directory with a fit has stored runs, and no longer has a choice of slices.
	if cmd.store.Dir != "" && cmd.basis.Costs == nil && cmd.study.MayAlternate() {
		cmd.env.notef("runs alternate in groups of about a minute, or a whole table.\n" +
			"  An interruption loses the current group; --slices 1 saves each run in turn.")
	}
	ctx := c.Context()
	if cmd.store.Missing() == nil {
		cmd.env.note("nothing is left to measure: to repeat the measurement, use another directory")
		err = cmd.measure(ctx)
	} else {
		err = cmd.measureOnCluster(ctx)
	}
	published := cmd.publish()
	// Ctrl-C also reaches the nodes, whose exit may have been noticed first.
	if ctx.Err() != nil {
		runs := len(cmd.study.Runs)
		return exit.Interrupted(fmt.Sprintf("interrupted after %d of %s", runs-len(cmd.store.Missing()), plural(runs, "run")))
	}
	return errors.Join(err, published)
}

// resume claims the --out directory, and loads the runs that it already has.
func (cmd *measureCommand) resume() (err error) {
	m, study := &cmd.store, cmd.study
	if m.Build, err = buildID(); err != nil {
		return err
	}
	m.Sweep = store.Sweep{Dir: m.Dir, Spec: study.Spec, Runs: study.Runs, Claim: &cmd.env.claim, Log: cmd.env.err}
	m.Commands = study.Commands()
	cmd.request = study.Spec.YAML()
	cmd.basis.Slices = cmd.slices
	if err := m.Resume(&cmd.basis); err != nil {
		return err
	}
	if cmd.basis.Slices != cmd.slices {
		return badf("slices: %d differs from the runs in %s: want %d, or another directory", cmd.slices, m.Dir, cmd.basis.Slices)
	}
	return nil
}

// plan finds every error of the input, before anything is started.
func (cmd *measureCommand) plan() (*measure.Study, error) {
	if cmd.keyFile != "" && cmd.listen == "" {
		return nil, badf("key: nodes on this machine get a random key: want --listen too, or no --key")
	}
	if files := protofile.Loaded(); len(files) > 0 && cmd.listen != "" {
		return nil, badf("listen: %s is a protocol in a file, which other machines would not execute: want no --listen", files[0].Path)
	}
	if err := cmp.Or(cmd.output.resolve(cmd.store.Dir), checkDataDir(cmd.dataDir)); err != nil {
		return nil, err
	}
	cmd.settings.steady = true
	s, runs, err := cmd.settings.expand(cmd.env, func(s *spec.Spec) ([]spec.Run, error) { return measure.Expand(s, cmd.listen == "") })
	if err != nil {
		return nil, err
	}
	for _, text := range measure.Notes(s, runs) {
		cmd.env.note(text)
	}
	if err := cmd.output.record(s, runs); err != nil {
		return nil, err
	}
	scope := scopeOfRuns(runs)
	scope.measured = true
	if err := cmp.Or(cmd.output.metrics.check(scope), cmd.env.checkRunFiles(s, runs, "")); err != nil {
		return nil, err
	}
	cmd.output.noteUnused(cmd.store.Dir != "")
	return &measure.Study{Spec: s, Runs: runs, Slices: cmd.slices, Dir: cmd.dataDir}, cmd.output.files.prepare(cmd.env)
}

func (cmd *measureCommand) startCluster(ctx context.Context, nodes int) (*realcluster.Cluster, error) {
	options := realcluster.Options{Nodes: nodes, Build: cmd.store.Build}
	if cmd.listen != "" {
		return cmd.listenForNodes(ctx, options)
	}
	executable, err := pool.Executable()
	if err != nil {
		return nil, err
	}
	cmd.env.setGracePeriod(stopGrace)
	return realcluster.Start(ctx, options, cmd.dataDir, func(address, dir string) *exec.Cmd {
		args := []string{"simulate", joinName, address, "--key", "-", "--wait", "0", "--data-dir", dir}
		node := &exec.Cmd{Path: executable, Args: args}
		pool.Adopt(node)
		return node
	})
}

func (cmd *measureCommand) listenForNodes(ctx context.Context, options realcluster.Options) (*realcluster.Cluster, error) {
	if err := checkAddress("listen", cmd.listen); err != nil {
		return nil, err
	}
	if err := createKey(cmd.env, cmd.keyFile); err != nil {
		return nil, err
	}
	key, err := readKey(cmd.env, cmd.keyFile)
	if err != nil {
		return nil, err
	}
	cmd.env.setGracePeriod(stopGrace)
	options.Note = cmd.env.note
	cluster, err := realcluster.Listen(ctx, cmd.listen, key, options)
	if err != nil {
		return nil, badf("listen: %w: want a free port at an address of this machine", err)
	}
	address := cluster.Address()
	host := address.IP.String()
	if name, err := os.Hostname(); err == nil && address.IP.IsUnspecified() {
		host = name
	}
	join := cmd.env.program.invocation.With(joinName, net.JoinHostPort(host, strconv.Itoa(address.Port)), "--key", cmd.keyFile)
	fmt.Fprintf(cmd.env.err, "Waiting for %s. Start each with:\n  %s\n", plural(options.Nodes, "node"), input.Printable(join))
	return cluster, nil
}

// measureOnCluster calls measure while a cluster is running.
func (cmd *measureCommand) measureOnCluster(ctx context.Context) error {
	cluster, err := cmd.startCluster(ctx, measure.Nodes(cmd.study.Runs))
	if err != nil {
		return err
	}
	cmd.study.Cluster = cluster
	if err = cluster.Await(); err == nil {
		err = cmd.measure(cluster.Context())
	}
	if ctx.Err() != nil {
		err = errInterrupted
	}
	if crash := cluster.Close(err); err != nil {
		return errors.Join(err, crash)
	}
	return nil
}

// measure predicts all runs, and measures the missing ones. It saves each as its group ends, so that even a killed
// command keeps them. It needs no cluster if none is missing.
func (cmd *measureCommand) measure(ctx context.Context) error {
	study, status := cmd.study, pool.NewStatus(cmd.env.err)
	defer status.Stop()
	// The pool shows no progress, which would count the simulations as finished runs.
	simulations := pool.Pool{Engine: cmd.env.engine, Parallel: cmd.jobs, Log: io.Discard}
	study.Progress = status.ShowStage
	study.Note = func(text string) { fmt.Fprintf(status, "simulate: note: %s\n", text) }
	study.Simulate = func(_ string, jobs []pool.Job) ([]*reports.Result, error) {
		results, err := simulations.Run(ctx, jobs)
		return results, cmp.Or(context.Cause(ctx), err)
	}
	if err := cmd.fit(); err != nil {
		return err
	}
	if err := study.Predict(cmd.basis.Costs); err != nil {
		return err
	}
	for i, pair := range cmd.store.Pairs {
		study.Rename(i, pair...)
	}
	missing := cmd.store.Missing()
	if missing == nil {
		return nil
	}
	return study.Measure(missing, func(i int, measured *reports.Result) error {
		if err := cmd.store.Add(i, cmd.basis, study.Predictions[i], measured); err != nil {
			return fmt.Errorf("out: %w", err)
		}
		// Figures take too long to draw between two slices. An error would discard the slices of the unfinished runs, so
		// it is left to publish, which writes the files again.
		_, _ = cmd.save(nil)
		return nil
	})
}

// fit probes the cluster, or checks that the stored fit suits the missing runs.
func (cmd *measureCommand) fit() (err error) {
	switch {
	case cmd.basis.Costs == nil:
		cmd.basis.Costs, err = cmd.study.Probe()
	case cmd.store.Missing() != nil:
		if why := cmd.study.CheckFit(cmd.basis.Costs); why != nil {
			err = badf("out: %s cannot be resumed: %w: want another directory", cmd.store.Dir, why)
		}
	}
	return err
}

// save writes the derived files of the --out directory, with figures of the given kinds, and returns their names.
func (cmd *measureCommand) save(figures []string) ([]string, error) {
	if cmd.store.Dir == "" || !cmd.store.Whole() {
		return nil, nil
	}
	m := outfiles.Measurement{Request: cmd.request, Calibrated: cmd.study.Spec, Results: cmd.store.Results(), Commit: commit(), Figures: figures}
	return writeExperiment(cmd.env, cmd.store.Dir, m.Files)
}

// publish writes the files of the runs that have finished, and prints them. A command that ended before its predictions
// has measured nothing, and leaves the directory as it was.
func (cmd *measureCommand) publish() error {
	o, s, results := &cmd.output, cmd.study.Spec, cmd.store.Results()
	if len(results) == 0 || cmd.study.Predictions == nil {
		return nil
	}
	cmd.env.failOnVerdicts(results...)
	// The files are written first, because printing to a closed pipe kills the process.
	written, filesErr := cmd.save(s.Figures())
	filesErr = cmp.Or(filesErr, o.writeHTML(s, results, htmlreport.Pictures{}), o.writeFigures(s, results))
	cmd.env.claim.Release()
	if err := o.print(s, results); err != nil {
		return resultsWriteError(err)
	}
	o.checkThresholds(results)
	o.files.list(cmd.env, o.format)
	if o.format.isText() {
		listExperiment(cmd.env, cmd.store.Dir, written)
	}
	return filesErr
}
