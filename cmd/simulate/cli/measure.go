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
	"slices"
	"strconv"

	"github.com/spf13/cobra"

	"interleave/internal/base/exit"
	"interleave/internal/base/input"
	"interleave/internal/experiment/htmlreport"
	"interleave/internal/experiment/measure"
	"interleave/internal/experiment/pool"
	"interleave/internal/realcluster"
	"interleave/reports"
	"interleave/sim/spec"
)

// measureCommand implements simulate measure.
type measureCommand struct {
	env      *environment
	settings settingsFlags
	output   output
	out      measurementDir

	jobs, slices             int
	dataDir, listen, keyFile string
}

func newMeasureCommand(env *environment) *cobra.Command {
	cmd := &measureCommand{env: env, output: output{env: env}, out: measurementDir{env: env}}
	c := &cobra.Command{
		Use:   "measure",
		Short: "Measure protocols on a real Raft cluster, beside their prediction",
		Long: `Run the protocols on real processes, with hashicorp/raft over TCP and BoltDB
logs, and check every run. Predict the same runs with costs that are fitted to
one client, and report the errors. The nodes start on this machine, unless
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
	outputVar(c, &cmd.out.path, "out", directoryOutput, "save the results, a table for simulate calibrate, the fitted spec, figures and an HTML report in this `directory`")
	cmd.slices = measure.DefaultSlices
	countVar(c, &cmd.slices, "slices", 1, measure.MaxSlices, "measure each run in this `number` of parts, each with its own warm-up, which alternate between the runs of a table")
	dataDirVar(c, &cmd.dataDir)
	textVar(c, &cmd.listen, "listen", "HOST:PORT, or :PORT for all interfaces", "start no nodes, but wait at this `address` until --nodes of them have joined")
	inputVar(c, &cmd.keyFile, "key", keyValues, "with --listen: the `file` with the secret that authenticates all connections; it is created if it does not exist")
	return c
}

func (cmd *measureCommand) run(c *cobra.Command, _ []string) error {
	defer cmd.env.claim.Release()
	study, err := cmd.plan()
	if err != nil {
		return err
	}
	ctx := c.Context()
	cluster, err := cmd.startCluster(ctx, measure.Nodes(study.Runs))
	if err != nil {
		return err
	}
	err = cmd.measure(cluster, study)
	if ctx.Err() != nil {
		err = errInterrupted
	}
	if crash := cluster.Close(err); err != nil {
		err = errors.Join(err, crash)
	}
	published := cmd.publish(study)
	// Ctrl-C also reaches the nodes, whose exit may have been noticed first.
	if ctx.Err() != nil {
		return exit.Interrupted(fmt.Sprintf("interrupted after %d of %s", len(study.Results)/2, plural(len(study.Runs), "run")))
	}
	return errors.Join(err, published)
}

// plan finds every error of the input, before anything is started.
func (cmd *measureCommand) plan() (*measure.Study, error) {
	if cmd.keyFile != "" && cmd.listen == "" {
		return nil, badf("key: nodes on this machine get a random key: want --listen too, or no --key")
	}
	if err := cmp.Or(cmd.output.resolve(), checkDataDir(cmd.dataDir)); err != nil {
		return nil, err
	}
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
	if err := cmp.Or(cmd.output.metrics.check(scope), checkOutputSettings(s), bad(s.CheckFiles(runs))); err != nil {
		return nil, err
	}
	cmd.output.noteUnused(cmd.out.path != "")
	return &measure.Study{Spec: s, Runs: runs, Slices: cmd.slices, Dir: cmd.dataDir}, cmp.Or(cmd.out.prepare(), cmd.output.files.prepare())
}

func (cmd *measureCommand) startCluster(ctx context.Context, nodes int) (*realcluster.Cluster, error) {
	build, err := buildID()
	if err != nil {
		return nil, err
	}
	options := realcluster.Options{Nodes: nodes, Build: build}
	if cmd.listen != "" {
		return cmd.listenForNodes(ctx, options)
	}
	executable, err := pool.Executable()
	if err != nil {
		return nil, err
	}
	cmd.env.setGracePeriod(stopGrace)
	return realcluster.Start(ctx, options, cmd.dataDir, func(address, dir string) *exec.Cmd {
		return &exec.Cmd{Path: executable, Args: []string{"simulate", joinName, address, "--key", "-", "--wait", "0", "--data-dir", dir}}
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
	join := cmd.env.program.commandLine(joinName, net.JoinHostPort(host, strconv.Itoa(address.Port)), "--key", cmd.keyFile)
	fmt.Fprintf(cmd.env.err, "Waiting for %s. Start each with:\n  %s\n", plural(options.Nodes, "node"), input.Printable(join))
	return cluster, nil
}

// measure predicts and measures the runs. It saves each as it finishes, so that even a killed command keeps them.
func (cmd *measureCommand) measure(cluster *realcluster.Cluster, study *measure.Study) error {
	if err := cluster.Await(); err != nil {
		return err
	}
	status := pool.NewStatus(cmd.env.err)
	defer status.Stop()
	// The pool shows no progress, which would count the simulations as finished runs.
	simulations := pool.Pool{Engine: cmd.env.engine, Parallel: cmd.jobs, Log: io.Discard}
	study.Cluster, study.Progress = cluster, status.ShowStage
	study.Note = func(text string) { fmt.Fprintf(status, "simulate: note: %s\n", text) }
	study.Simulate = func(_ string, jobs []pool.Job) ([]*reports.Result, error) {
		results, err := simulations.Run(cluster.Context(), jobs)
		return results, cmp.Or(context.Cause(cluster.Context()), err)
	}
	fit, err := study.Probe()
	if err != nil {
		return err
	}
	if err := study.Predict(fit); err != nil {
		return err
	}
	missing := make([]int, len(study.Runs))
	for i := range missing {
		missing[i] = i
	}
	pairs := make([][]*reports.Result, len(study.Runs))
	return study.Measure(missing, func(i int, measured *reports.Result) error {
		pairs[i] = []*reports.Result{study.Predictions[i], measured}
		study.Results = slices.Concat(pairs...)
		return cmd.out.saveData(study)
	})
}

// publish writes the files of the runs that have finished, and prints them.
func (cmd *measureCommand) publish(study *measure.Study) error {
	o, results := &cmd.output, study.Results
	if len(results) == 0 {
		return nil
	}
	var measured []*reports.Result
	for _, r := range results {
		r.MissOthers(len(study.Runs) - len(results)/2)
		if r.Measured != nil {
			measured = append(measured, r)
		}
	}
	cmd.env.failOnVerdicts(results...)
	// The files are written first, because printing to a closed pipe kills the process.
	files := cmp.Or(cmd.out.saveReport(study, o), o.writeHTML(study.Spec, results, htmlreport.Pictures{}), o.writeFigures(study.Spec, results))
	if err := o.print(study.Spec, results); err != nil {
		return resultsWriteError(err)
	}
	o.checkThresholds(measured)
	o.files.list(cmd.env, o.format)
	if files == nil && o.format.isText() {
		cmd.out.list()
	}
	return files
}
