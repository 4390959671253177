package cli

import (
	"errors"
	"io"
	"io/fs"
	"os"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"interleave/cmd/internal/live"
	"interleave/internal/base/input"
	"interleave/internal/base/names"
	"interleave/internal/base/protofile"
	"interleave/reports/analysis/metric"
	"interleave/sim"
	"interleave/sim/spec"
	"interleave/sim/spec/testbed"
)

// settingsFlags are the flags that describe a sweep: a spec file or a link, and the settings that
// override it.
type settingsFlags struct {
	addsSeeds bool // the command accepts --seed auto

	file     string
	link     string // a URL of the web UI
	defaults string // the version whose defaults apply
	given    []setting
	command  *cobra.Command
	text     []byte // the contents of file, which load reads only once because it may be a pipe
	steady   bool   // the command cannot run the phases of a testbed's configuration

	inputs *inputFiles // If it is set, the files that flags name are read through it.

	// These are set by expand if there is a link.
	parsedLink live.Link // the parsed --link; only its exercise is kept if flags override its settings
	linkNotes  []string
}

// setting is one occurrence of a setting's flag on the command line.
type setting struct{ name, value string }

// specValues describes the allowed values of --spec.
const specValues = "a file, - for standard input, or an experiment (see: simulate list experiments)"

// define adds the flags to c, except those of the settings for which c has a flag of its own.
func (s *settingsFlags) define(c *cobra.Command, own ...string) {
	s.command = c
	inputVar(c, &s.file, "spec", specValues, "read settings from a `file` (YAML, the config.h of DBx1000 or Deneva, or BenchBase XML), standard input (-) or a built-in experiment (see: simulate list experiments); flags override the file, and a setting that then conflicts, such as theta with --distribution uniform, is ignored with a note")
	textVar(c, &s.link, "link", "a URL copied from the web UI", "run the settings in this web UI `URL`, or in a file that contains one, and check that the results match; flags override its settings")
	textVar(c, &s.defaults, "defaults", "a version such as 0.2.0", "use the defaults of this `version`, like the version key of a spec file")
	for i := range settingFields {
		f := &settingFields[i]
		if slices.Contains(own, f.Name) {
			continue
		}
		flag := c.Flags().VarPF(&fieldFlag{s, f}, names.Shown(f.Name), "", f.Help)
		if f.Kind == spec.KindBool {
			flag.NoOptDefVal = "true"
		}
	}
	protocolFileVar(c)
	markMetricFlags(c, "subject-to")
}

// recordFiles makes load keep the contents of the files that flags name, for the request of a search.
func (s *settingsFlags) recordFiles() { s.inputs = &inputFiles{contents: map[string][]byte{}} }

// expand returns the spec and its runs, and prints the notes on the settings. runsOf turns the spec
// into runs, and is usually (*spec.Spec).Expand.
func (s *settingsFlags) expand(env *environment, runsOf func(*spec.Spec) ([]spec.Run, error)) (*spec.Spec, []spec.Run, error) {
	merged, err := s.load(env.in)
	if err != nil {
		return nil, nil, err
	}
	if merged.HasAutoSeeds() && !s.addsSeeds {
		return nil, nil, badf("seed: auto is only for a comparison by simulate run, without --until, --fixes or --follow: want a number, or numbers such as 1..5")
	}
	runs, err := runsOf(merged)
	for i := 0; i < len(runs) && err == nil; i++ {
		err = sim.CheckTimestamps(&runs[i])
	}
	if err != nil {
		return nil, nil, bad(err)
	}
	for _, n := range slices.Concat(s.linkNotes, merged.Notes()) {
		env.note(n)
	}
	if s.command != nil {
		if name := s.command.Name(); name != "run" && name != "measure" && merged.Get("metric") != "" {
			env.notef("the spec's metric has no effect on %s, only on run, report, compare and nightly", name)
		}
		noteOtherReadings(env, s.command, merged.Provenance().Ambiguities)
		noteLostPercent(env, metric.Threshold, merged.Texts("subject-to")...)
		if s.command.Flags().Changed(protofile.Flag) {
			noteUnusedFiles(env, runs)
		}
	}
	return merged, runs, nil
}

// load merges the spec file or the link with the flags, which take precedence.
func (s *settingsFlags) load(stdin io.Reader) (*spec.Spec, error) {
	merged := spec.New()
	if s.file != "" && s.link != "" {
		return nil, badf("link: cannot be used with --spec: want only one of them")
	}
	if s.file != "" && s.text == nil {
		var err error
		if s.text, err = readSpec(s.file, stdin); err != nil {
			return nil, err
		}
	}
	if data := s.text; s.file != "" {
		if testbed.Detect(data) != testbed.None {
			// The flags come first, because they select the parts of the configuration that apply.
			if err := s.applyFlags(merged); err != nil {
				return nil, err
			}
			file, err := testbed.Open(s.file, data)
			if err != nil {
				return nil, bad(err)
			}
			file.Steady = s.steady
			if err := merged.LoadTestbed(file); err != nil {
				return nil, bad(err)
			}
			return merged, nil
		}
		if err := merged.Load(s.file, data); err != nil {
			return nil, bad(err)
		}
	}
	if s.link != "" {
		if err := s.loadLink(merged); err != nil {
			return nil, bad(err)
		}
	}
	return merged, s.applyFlags(merged)
}

// applyFlags sets the settings that the command line gives.
func (s *settingsFlags) applyFlags(merged *spec.Spec) error {
	if s.inputs != nil {
		merged.Files = s.inputs
	}
	if s.defaults != "" {
		if err := merged.Set("version", s.defaults); err != nil {
			return badf("defaults: %w", err)
		}
	}
	for _, v := range s.given {
		if err := merged.Add(v.name, v.value); err != nil {
			return bad(err)
		}
	}
	return nil
}

// loadLink loads the settings of --link into merged.
func (s *settingsFlags) loadLink(merged *spec.Spec) (err error) {
	var ambiguity []string
	if s.link, ambiguity, err = resolveLink(s.link); err != nil {
		return err
	}
	link, err := live.ParseLink(s.link)
	if err != nil {
		return err
	}
	linked, err := link.Spec()
	if err != nil {
		return err
	}
	otherCommand, err := applyLinkFlags(s.command, s.link)
	if err != nil {
		return err
	}
	if len(s.given) > 0 || s.defaults != "" || otherCommand != nil {
		// The runs differ from those of the link, but may still solve its exercise.
		link = live.Link{Task: link.Task}
	}
	s.parsedLink, s.linkNotes = link, slices.Concat(ambiguity, otherCommand, linked.Notes())
	return merged.Load("link", []byte(linked.YAML()))
}

// valuesOf returns the values given for a setting, in order.
func (s *settingsFlags) valuesOf(name string) []string {
	var values []string
	for _, v := range s.given {
		if v.name == name {
			values = append(values, v.value)
		}
	}
	return values
}

// last returns the last value given for a setting, or "".
func (s *settingsFlags) last(name string) string {
	values := s.valuesOf(name)
	if values == nil {
		return ""
	}
	return values[len(values)-1]
}

// readSpec returns the text of a spec file or of a built-in experiment. A name that could mean
// either is an error, because the command would otherwise depend on the working directory.
func readSpec(name string, stdin io.Reader) ([]byte, error) {
	if text := spec.Experiment(name); text != nil {
		if info, err := os.Stat(name); err == nil && !info.IsDir() {
			return nil, badf("spec: %q is both a built-in experiment and a file: want ./%s for the file, or another working directory for the experiment", name, name)
		}
		return text, nil
	}
	var data []byte
	f, err := openInput(name, stdin)
	if err == nil {
		defer f.Close()
		data, err = io.ReadAll(io.LimitReader(f, spec.MaxFileBytes+1)) // Spec.Load decodes the text.
	}
	switch {
	case errors.Is(err, fs.ErrNotExist) && !strings.ContainsAny(name, "./"):
		return nil, badf("spec: %q is neither a file nor a built-in experiment%s: want one of %s, or a file",
			name, names.Suggestion(name, spec.Experiments()), strings.Join(spec.Experiments(), ", "))
	case err != nil:
		return nil, badf("spec: %w", err)
	case len(data) > spec.MaxFileBytes:
		return nil, badf("spec: %s: %w", name, &input.TooLargeError{Limit: spec.MaxFileBytes})
	}
	return data, nil
}

// fieldFlag is the flag of one setting. It only records its values, which are applied after the
// spec file has been loaded.
type fieldFlag struct {
	flags *settingsFlags
	field *spec.Field
}

// settingFields is shared by the flags of all commands.
var settingFields = spec.Fields()

// isSetting reports whether f is the flag of a setting.
func isSetting(f *pflag.Flag) bool {
	_, ok := f.Value.(*fieldFlag)
	return ok
}

func (f *fieldFlag) String() string { return f.field.Default }

func (f *fieldFlag) Set(v string) error {
	f.flags.given = append(f.flags.given, setting{f.field.Name, v})
	return nil
}

func (f *fieldFlag) allowed() string { return f.field.Allowed() }

// values implements singleValued. It returns nil for a setting that uses all the given values, not just the
// last.
func (f *fieldFlag) values() []string {
	if f.field.Many || f.field.Kind == spec.KindMap || f.field.Name == "subject-to" {
		return nil
	}
	return f.flags.valuesOf(f.field.Name)
}

// Type returns the placeholder for the value in the help.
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
