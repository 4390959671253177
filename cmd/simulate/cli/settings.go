package cli

import (
	"errors"
	"io"
	"io/fs"
	"os"
	"runtime"
	"strings"

	"github.com/spf13/cobra"

	"interleave/cmd/live"
	"interleave/internal/base/input"
	"interleave/sim/spec"
)

// specFlags are the settings given on a command line, with the spec file they
// override.
type specFlags struct {
	file   string
	link   string    // of a page, "": none
	shared live.Link // what it says, unless flags say otherwise
	notes  []string  // on the link's settings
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

// values returns the values of a setting that takes only one, in the order given.
func (f *fieldFlag) values() []string {
	if f.field.Many || f.field.Kind == spec.KindMap {
		return nil
	}
	return f.given()
}

func (f *fieldFlag) given() []string {
	var given []string
	for _, s := range f.flags.set {
		if s.name == f.field.Name {
			given = append(given, s.value)
		}
	}
	return given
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
	textVar(c.Flags(), &s.file, "spec", "a file, - for standard input, or an experiment (see: simulate list experiments)", "read settings from a YAML `file`, standard input (-) or a built-in experiment (see: simulate list experiments); flags override the spec, and spec settings that conflict with them revert to defaults")
	textVar(c.Flags(), &s.link, "link", "a URL copied from the web UI", "run the settings in this web UI `URL` and check that the results match; flags override its settings")
	textVar(c.Flags(), &s.defaults, "defaults", "a version such as 0.2.0", "use the defaults of this `version`, like the version key of a spec file")
	for _, f := range spec.Fields() {
		flag := c.Flags().VarPF(&fieldFlag{s, f}, f.Name, "", f.Help)
		if f.Kind == spec.KindBool {
			flag.NoOptDefVal = "true"
		}
	}
	return s
}

// spec returns the settings of the file and the flags together.
func (s *specFlags) spec(in io.Reader) (*spec.Spec, error) {
	all := spec.New()
	if s.file != "" && s.link != "" {
		return nil, badf("link: cannot be used with --spec: want only one of them")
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
			return nil, badf("spec: %q is both a built-in experiment and a file: want ./%s for the file, or another working directory for the experiment", name, name)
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
		return nil, badf("spec: %q is neither a file nor a built-in experiment%s: want one of %s, or a file",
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
		return badf("part: %s needs an output directory: want --out DIR, shared by all parts", &o.part)
	case o.until.c != nil && (o.follow.String() != "" || o.svg != "" || o.trace != ""):
		return badf("until: cannot be used with --follow, --svg or --trace: run the search first, then use them with a fixed load")
	case o.cures && (o.until.c != nil || o.follow.String() != "" || o.svg != "" || o.trace != "" || o.part.n > 0):
		return badf("cures: cannot be used with --until, --follow, --svg, --trace or --part")
	case o.until.c != nil && o.part.n > 0:
		return badf("until: cannot be used with --part: each step of the search depends on the previous one")
	case o.wall && o.out != "":
		return badf("wall: cannot be used with --out: wall-clock measurements are not reproducible")
	}
	return o.view.settle()
}

// maxProcesses keeps a typing error from asking for more than a machine holds.
const maxProcesses = 4096

func addOutputFlags(c *cobra.Command) *outputFlags {
	o := &outputFlags{jobs: min(runtime.NumCPU(), maxProcesses)}
	o.view.add(c)
	countVar(c.Flags(), &o.jobs, "jobs", 1, maxProcesses, "number of runs to execute in parallel, in separate processes")
	c.Flags().Var(&o.follow, "follow", "trace one request through its attempts: a request number, or worst")
	textVar(c.Flags(), &o.svg, "svg", "a file", "write a timeline of the clients, or of the --follow request, to this SVG file")
	textVar(c.Flags(), &o.trace, "trace", "a file", "write an event trace to this file in Chrome trace format, for viewing in Perfetto")
	c.Flags().BoolVar(&o.wall, "wall", false, "add wall-clock time and memory use to JSON output; these values are not deterministic")
	textVar(c.Flags(), &o.out, "out", "a directory", "save the runs, CSV data, PDF figures and an HTML report in this directory; repeating or extending the command executes only the missing runs")
	c.Flags().Var(&o.until, "until", "find the highest load before a condition such as 'p99 > 50ms' is met; varies the number of clients, or the arrival rate in an open loop")
	c.Flags().BoolVar(&o.cures, "cures", false, "with --sql, try standard fixes for anomalies and compare their cost")
	c.Flags().Var(&o.part, "part", "with --out, execute one part of a sweep, such as 2/4 for the second of four; auto takes the part number from Slurm, Kubernetes or the CI system")
	return o
}
