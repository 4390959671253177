// Command measure runs one spec twice, on real servers and in the simulator, and compares the results.
// scripts/measure builds and starts it, and docs/guides/measure.md describes its use. It needs Linux.
//
//	calibrate          one client, two delays: message, CPU and fsync costs       calibrate.go
//	count round trips  refuse a workload whose critical path is not the model's   roundtrips.go
//	predict            simulate the spec with those costs                         study.go
//	measure            the workload's generator and retry policy on a cluster     trial.go, terminal.go
//	check              isolation, values read, final rows                         audit.go
//
// A system (system.go) supplies the cluster and its clients. Every link passes a proxy (network.go).
// With --saturate, it only counts round trips, measures and checks (saturation.go).
package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/signal"
	"path/filepath"
	"runtime"
	"runtime/debug"
	"slices"
	"strings"
	"syscall"

	"github.com/spf13/pflag"

	"interleave/internal/base/atomicfile"
	"interleave/internal/base/exit"
	"interleave/internal/base/input"
	"interleave/internal/base/layout"
	"interleave/reports"
	"interleave/sim/spec"
)

func main() {
	// The clients and proxies share the machine with the servers. On one thread and with fewer collections,
	// they leave more of it to these.
	runtime.GOMAXPROCS(1)
	debug.SetGCPercent(400)
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM, syscall.SIGHUP)
	signal.Ignore(syscall.SIGPIPE) // a closed output must not prevent the cleanup
	code := command(ctx, os.Args[1:], os.Stdout, os.Stderr)
	stop()
	os.Exit(code)
}

// command returns an exit code with the meaning that it has for simulate.
func command(ctx context.Context, args []string, stdout, stderr io.Writer) int {
	o, err := parseArgs(args)
	if errors.Is(err, pflag.ErrHelp) {
		fmt.Fprint(stdout, usage())
		return exit.OK
	}
	var s *study
	if err == nil {
		s, err = newStudy(o.system, o.settings, o.jobs, stderr)
	}
	var claim atomicfile.Claim
	defer claim.Release()
	if err == nil {
		err = o.prepareOutput(&claim)
	}
	if err != nil {
		report(stderr, err.Error())
		return exit.BadInput
	}
	for _, note := range o.settings.Notes() {
		report(stderr, "note: "+note)
	}
	if o.saturate {
		err = s.saturate(ctx, stdout)
	} else if err = s.run(ctx); err == nil {
		fmt.Fprint(stdout, s.text())
	}
	if s.hasResults() {
		err = errors.Join(err, o.save(s))
	}
	switch {
	case ctx.Err() != nil:
		report(stderr, "interrupted; all servers are stopped")
		return exit.Interrupt
	case err != nil:
		report(stderr, err.Error())
		return exit.Failed
	case !o.saturate && s.failed():
		return exit.Failed
	default:
		return exit.OK
	}
}

// report prints a message within the width of a terminal. It keeps the lines of a server's log.
func report(stderr io.Writer, message string) {
	first, rest, more := strings.Cut(message, "\n")
	fmt.Fprintln(stderr, strings.Join(layout.Fill("measure: ", "  ", strings.Fields(first), layout.ScreenWidth), "\n"))
	if more {
		fmt.Fprintln(stderr, rest)
	}
}

// options are the command line.
type options struct {
	system   *system
	settings *spec.Spec
	out      string
	jobs     int
	saturate bool
}

const maxJobs = 64

func parseArgs(args []string) (*options, error) {
	o := &options{settings: spec.New()}
	flags := pflag.NewFlagSet("measure", pflag.ContinueOnError)
	flags.Usage = func() {}
	file := flags.String("spec", "", "")
	flags.StringVar(&o.out, "out", "", "")
	flags.IntVar(&o.jobs, "jobs", 1, "")
	flags.BoolVar(&o.saturate, "saturate", false, "")
	var given [][2]string // they override the file
	for _, f := range spec.Fields() {
		flags.Func(f.Name, "", func(value string) error { given = append(given, [2]string{f.Name, value}); return nil })
		if f.Kind == spec.KindBool {
			flags.Lookup(f.Name).NoOptDefVal = "true"
		}
	}
	if err := flags.Parse(args); err != nil {
		return nil, err
	}
	if flags.NArg() == 0 {
		return nil, errors.New("system: missing: want etcd or postgres (see --help)")
	}
	i := slices.IndexFunc(systems, func(s *system) bool { return s.name == flags.Arg(0) })
	if i < 0 || flags.NArg() > 1 {
		return nil, fmt.Errorf("system: %q is not allowed: want etcd or postgres, and flags (see --help)", strings.Join(flags.Args(), " "))
	}
	if o.system = systems[i]; o.jobs < 1 || o.jobs > maxJobs {
		return nil, fmt.Errorf("jobs: %d is not allowed: want 1 to %d", o.jobs, maxJobs)
	}
	if flags.Changed("out") && o.out == "" {
		return nil, errors.New(`out: "" is not allowed: want a directory`)
	}
	if o.saturate {
		o.system = o.system.saturated()
		for _, name := range []string{"out", "jobs"} {
			if flags.Changed(name) {
				return nil, fmt.Errorf("%s: not allowed with --saturate: leave it out", name)
			}
		}
	}
	if flags.Changed("spec") {
		text, err := input.ReadFile(*file, spec.MaxSpecBytes)
		if err != nil {
			return nil, fmt.Errorf("spec: %w", err)
		}
		if err := o.settings.Load(*file, text); err != nil {
			return nil, err
		}
	}
	for _, g := range given {
		if err := o.settings.Add(g[0], g[1]); err != nil && g[0] == "network" {
			return nil, networkError(g[1]) // simulate would suggest networks that are refused here
		} else if err != nil {
			return nil, err
		}
	}
	var err error
	if o.system == &postgresSystem {
		o.system, err = postgresFor(o.settings)
	}
	return o, err
}

// The files of --out.
const resultsFile, calibratedFile = "results.json", "calibrated.yaml"

// prepareOutput fails before the measurement if its results could not be saved, or would replace others.
func (o *options) prepareOutput(claim *atomicfile.Claim) error {
	if o.out == "" {
		return nil
	}
	if err := os.MkdirAll(o.out, 0o777); err != nil {
		return fmt.Errorf("out: %w", err)
	}
	// No two measurements have the same results, even with the same settings.
	if err := claim.Acquire(o.out, atomicfile.OwnPart, "measurement"); err != nil {
		return err
	}
	for _, name := range []string{resultsFile, calibratedFile} {
		if _, err := os.Lstat(filepath.Join(o.out, name)); err == nil {
			return fmt.Errorf("out: %s already has %s: want another directory", o.out, name)
		}
	}
	return atomicfile.CheckWritable("out", filepath.Join(o.out, resultsFile))
}

// save writes the runs that have been measured, each after its prediction.
func (o *options) save(s *study) error {
	if o.out == "" {
		return nil
	}
	var results []*reports.Result
	for _, p := range s.pairs {
		if p.measured != nil {
			results = append(results, p.predicted, p.measured)
		}
	}
	var text bytes.Buffer
	if err := reports.WriteJSON(&text, results, ""); err != nil {
		return err
	}
	if err := errors.Join(
		atomicfile.Write(filepath.Join(o.out, resultsFile), atomicfile.OwnPart, text.String()),
		atomicfile.Write(filepath.Join(o.out, calibratedFile), atomicfile.OwnPart, s.settings.YAML()),
	); err != nil {
		return err
	}
	fmt.Fprintf(s.progress, "saved %d of %d runs in %s\n", len(results)/2, len(s.pairs), o.out)
	return nil
}

func usage() string {
	list := func(words []string) string {
		return strings.Join(layout.Fill("  ", "  ", words, layout.ScreenWidth), "\n")
	}
	var changed []string
	for _, name := range supported {
		if value := defaults[name]; value != "" {
			changed = append(changed, "--"+name+layout.NoBreak+value)
		}
	}
	return `Usage: scripts/measure etcd|postgres [flags]

Runs a spec on a private cluster and in the simulator, and compares the results.

  --spec FILE  read settings from a YAML file; flags override it
  --out DIR    write results.json, for simulate report, and calibrated.yaml,
               for simulate run --spec
  --jobs N     measure N runs at a time, each on its own cluster (default 1)
  --shards 1   run one postgres server instead of three; the protocol postgres
               then needs no lock_timeout, and can run at repeatable read
  --saturate   pin one server to one CPU and its clients to another, without
               delays, and print a table for simulate calibrate instead of a
               comparison; postgres then accepts --pipeline and --write-path

These flags of simulate run can be measured. --network is the one-way delay that
proxies add to every link, and --duration is real time.
` + list(supported) + `

Defaults that differ from those of simulate run:
` + strings.ReplaceAll(list(changed), layout.NoBreak, " ") + `

Protocols:
  etcd      ` + strings.Join(etcdSystem.protocols, ", ") + `
  postgres  ` + strings.Join(postgresSystem.protocols, ", ") + "\n"
}
