package main

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"runtime"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"interleave/cmd/live"
	"interleave/internal/input"
	"interleave/sim/spec"
)

// specFlags are the settings given on a command line, with the spec file they
// override.
type specFlags struct {
	file   string
	link   string    // of a page, "": none
	shared live.Link // what it says, unless flags say otherwise
	set    []setting

	defaults string // the version whose defaults apply
}

type setting struct{ name, value string }

// fieldFlag is the flag of one field. It keeps what it is given for later: the
// spec file comes first.
type fieldFlag struct {
	flags *specFlags
	field spec.Field
}

func (f *fieldFlag) String() string { return f.field.Default }

func (f *fieldFlag) Set(v string) error {
	f.flags.set = append(f.flags.set, setting{f.field.Name, v})
	return nil
}

// Type names the value in help.
func (f *fieldFlag) Type() string {
	switch f.field.Kind {
	case spec.KindWhole, spec.KindNumber:
		return "number"
	case spec.KindBool:
		return "bool"
	case spec.KindChoice:
		return "name"
	case spec.KindText:
		return "text"
	case spec.KindDuration:
		return "duration"
	case spec.KindDist:
		return "dist"
	case spec.KindBytes:
		return "bytes"
	case spec.KindMap:
		return "name=value"
	default:
		panic("simulate: unknown kind of field")
	}
}

func addSpecFlags(c *cobra.Command) *specFlags {
	s := &specFlags{}
	textVar(c.Flags(), &s.file, "spec", "a file, - for standard input, or an experiment (see: simulate list experiments)", "read settings from a YAML file, - for standard input, or those of an experiment of this program (see: simulate list experiments); flags override it, and what in it cannot stand beside them gives way to its default")
	textVar(c.Flags(), &s.link, "link", "the address of a page with its settings", "run what the page of simulate serve shows under this `address`, and say whether it is the same; flags override it")
	textVar(c.Flags(), &s.defaults, "defaults", "a version such as 0.2.0", "use the defaults of this `version`, as the version of a spec file does")
	for _, f := range spec.Fields() {
		flag := c.Flags().VarPF(&fieldFlag{s, f}, f.Name, "", f.Help)
		if f.Kind == spec.KindBool {
			flag.NoOptDefVal = "true"
		}
		if complete := s.completion(&f); complete != nil {
			_ = c.RegisterFlagCompletionFunc(f.Name, complete)
		}
	}
	return s
}

// spec returns the settings of the file and the flags together.
func (s *specFlags) spec(in io.Reader) (*spec.Spec, error) {
	all := spec.New()
	if s.file != "" && s.link != "" {
		return nil, badf("link: given together with spec: want one of them")
	}
	if s.file != "" {
		data, err := readSpec(s.file, in)
		if err != nil {
			return nil, err
		}
		if err := all.Load(s.file, data); err != nil {
			return nil, bad(err)
		}
	}
	if s.link != "" {
		if err := s.follow(all); err != nil {
			return nil, bad(err)
		}
	}
	if s.defaults != "" {
		if err := all.Set("version", s.defaults); err != nil {
			return nil, badf("defaults: %w", err)
		}
	}
	for _, v := range s.set {
		if err := all.Add(v.name, v.value); err != nil {
			return nil, bad(err)
		}
	}
	return all, nil
}

// readSpec reads a spec file, or returns that of an experiment that comes with the
// program. Where a name stands for both, none is taken: the command would do one thing
// here and another elsewhere.
func readSpec(name string, in io.Reader) ([]byte, error) {
	if text := spec.Experiment(name); text != nil {
		if at, err := os.Stat(name); err == nil && !at.IsDir() {
			return nil, badf("spec: %q is an experiment of this program, and a file here: want ./%s for the file, or another directory for the experiment", name, name)
		}
		return text, nil
	}
	var data []byte
	f, err := openInput(name, in)
	if err == nil {
		defer f.Close()
		data, err = io.ReadAll(io.LimitReader(f, spec.MaxFileBytes+1)) // Load decodes it
	}
	switch {
	case errors.Is(err, fs.ErrNotExist) && !strings.ContainsAny(name, "./"):
		return nil, badf("spec: %q is no file, and no experiment of this program%s: want one of %s, or a file",
			name, suggestion(name, spec.Experiments()), strings.Join(spec.Experiments(), ", "))
	case err != nil:
		return nil, badf("spec: %w", err)
	case len(data) > spec.MaxFileBytes:
		return nil, badf("spec: %s: %w", name, &input.TooLargeError{Limit: spec.MaxFileBytes})
	}
	return data, nil
}

// readInput returns the decoded text of a file, - for in, and refuses one of more than limit bytes.
func readInput(file string, in io.Reader, limit int64) ([]byte, error) {
	f, err := openInput(file, in)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	return input.Read(file, f, limit)
}

// openInput opens a file, - for in.
func openInput(file string, in io.Reader) (io.ReadCloser, error) {
	if file == "-" {
		return io.NopCloser(in), nil
	}
	return os.Open(file)
}

// outputFlags are how a comparison is carried out and shown.
type outputFlags struct {
	view
	jobs   int
	wall   bool
	out    string // directory of finished runs; "": none
	part   share
	spec   *spec.Spec // what is carried out
	asked  []spec.Run // by the command in all its parts; nil: any may be beside them in out
	svg    string
	trace  string
	follow request
	shared live.Link // the comparison is to be the same as this one
	linkAt string    // print a link to it instead, for the page at this address
	until  conditionFlag
	cures  bool
}

// settle makes one thing of details and the format, and refuses what does not go together.
func (o *outputFlags) settle() error {
	if err := o.part.settle(os.Getenv); err != nil {
		return err
	}
	switch {
	case o.part.n > 0 && o.out == "":
		return badf("part: %s is given without out: want --out DIR, where the parts come together", &o.part)
	case o.until.c != nil && (o.follow.String() != "" || o.svg != "" || o.trace != ""):
		return badf("until: cannot be used with follow, svg or trace, which are for a run that is known: want --details, and then the settings of one")
	case o.cures && (o.until.c != nil || o.follow.String() != "" || o.svg != "" || o.trace != "" || o.part.n > 0):
		return badf("cures: cannot be used with until, follow, svg, trace or part: it compares the scripts with changed ones, and nothing else")
	case o.until.c != nil && o.part.n > 0:
		return badf("until: cannot be used with part: a search goes from run to run")
	case o.wall && o.out != "":
		return badf("wall: cannot be used with out: a kept run would show how busy the machine was on another day")
	}
	return o.view.settle()
}

// maxProcesses keeps a typing error from asking for more than a machine holds.
const maxProcesses = 4096

func addOutputFlags(c *cobra.Command) *outputFlags {
	o := &outputFlags{jobs: min(runtime.NumCPU(), maxProcesses)}
	o.view.add(c)
	countVar(c.Flags(), &o.jobs, "jobs", 1, maxProcesses, "runs at a time, each in a process of its own")
	c.Flags().Var(&o.follow, "follow", "tell the life of one request instead: its number, or worst for the one that fared worst")
	textVar(c.Flags(), &o.svg, "svg", "a file", "also draw what the clients did, or with --follow the life of the request, into this file")
	textVar(c.Flags(), &o.trace, "trace", "a file", "also write who did what when to this file, in Chrome's trace format, which Perfetto shows")
	c.Flags().BoolVar(&o.wall, "wall", false, "add wall-clock figures to JSON, which then differs from run to run")
	textVar(c.Flags(), &o.out, "out", "a directory", "keep each finished run in this directory; the same command again, or one that asks for more, carries out only the runs that are missing")
	c.Flags().Var(&o.until, "until", "find the highest load before this holds, such as 'p99 > 50ms': more or fewer clients, in an open loop another rate")
	c.Flags().BoolVar(&o.cures, "cures", false, "with --sql, also try what usually keeps transactions from spoiling each other's work, and compare what it costs")
	c.Flags().Var(&o.part, "part", "with --out, carry out one of several shares of the runs, such as 2/4, the second of four: for several processes or machines; auto asks Slurm, Kubernetes or the CI system which")
	return o
}

// writeRunHelp lists every flag under its heading, with its default.
func writeRunHelp(w io.Writer, flags *pflag.FlagSet) {
	fmt.Fprint(w, `Compare concurrency controls: one run for every combination of values, with
protocols side by side. Every setting takes several: separated by commas, as a
range such as 1..10 or 0..1.2:0.1, or given again, as distributions of durations
and other values that may contain commas must be.

Examples:
  simulate run --protocol all --distribution zipfian --theta 0.9
  simulate run --clients 8,16,32,64 --protocol 2pl --distribution zipfian
  simulate run --param 2pl.victim=oldest --workload-param scan-length-max=10
  simulate run --rate 500 --think 0s --duration 10s --warmup 1s
`)
	group := ""
	for _, f := range spec.Fields() {
		if f.Group != group {
			group = f.Group
			fmt.Fprintf(w, "\n%s:\n", group)
		}
		help := f.Help
		if f.Default != "" {
			help += " (default " + f.Default + ")"
		}
		describe(w, "  --%-22s ", f.Name, help)
	}
	fmt.Fprint(w, "\nThis command:\n")
	flags.VisitAll(func(f *pflag.Flag) {
		if _, setting := f.Value.(*fieldFlag); setting || f.Name == "help" {
			return
		}
		help := f.Usage
		if f.DefValue != "" && f.DefValue != "false" {
			help += " (default " + f.DefValue + ")"
		}
		describe(w, "  --%-22s ", f.Name, help)
	})
	fmt.Fprint(w, `
A distribution of durations is 2ms, exp:2ms, lognormal:2ms,0.5 (median, sigma),
uniform:1ms,3ms or empirical:1ms,2ms*3. What a protocol or a workload takes as a
parameter: simulate list protocols NAME, simulate list workloads NAME.
`)
}
