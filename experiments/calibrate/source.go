package calibrate

import (
	"slices"
	"strings"

	"interleave/internal/base/names"
	"interleave/internal/base/settingtable"
	"interleave/internal/base/shell"
	"interleave/sim/spec"
	"interleave/sim/spec/testbed"
)

// The settings that hold parameters, and others that this package treats specially.
const (
	protocolParam = "param"
	workloadParam = "workload-param"
	protocolName  = "protocol"
	rowsName      = "rows"
	seedName      = "seed"
	requestsName  = "requests"
)

var (
	// lengthSettings together decide when a run ends.
	lengthSettings = append([]string{"duration", "precision"}, settingtable.RequestCount...)
	// outputSettings name files that a run writes.
	outputSettings = []string{"history", "data-dir"}
)

// Settings are assignments in the order of a command line. Several for one setting make a list.
type Settings []spec.Change

// Add appends the value of a flag.
func (s *Settings) Add(flag, value string) {
	c := spec.Change{Setting: names.Resolve(flag), Value: value}
	if name, paramValue, ok := strings.Cut(value, "="); ok && isParam(c) {
		c.Param, c.Value = name, paramValue
	}
	*s = append(*s, c)
}

// Argument returns the value of the flag that makes a change.
func Argument(c spec.Change) string {
	if c.Param == "" {
		return c.Value
	}
	return c.Param + "=" + c.Value
}

func isParam(c spec.Change) bool { return c.Setting == protocolParam || c.Setting == workloadParam }

// parseCommand returns the settings of a command as results store it, or nil if it is not one of simulate run.
func parseCommand(command string) (s Settings) {
	if c := shell.ParseCommand(spec.CurrentCommand(command)); c.Program == "simulate run" {
		for _, f := range c.Flags {
			s.Add(f.Name, f.Value)
		}
	}
	return s.without(outputSettings...)
}

func (s Settings) has(setting string) bool {
	return slices.ContainsFunc(s, func(c spec.Change) bool { return c.Setting == setting })
}

func (s Settings) without(settings ...string) Settings {
	return s.except(func(c spec.Change) bool { return slices.Contains(settings, c.Setting) })
}

func (s Settings) except(dropped func(spec.Change) bool) Settings {
	return slices.DeleteFunc(slices.Clone(s), dropped)
}

// assigns reports whether s gives a value to the setting or parameter of c. A protocol's parameter may lack the
// name of the protocol on either side.
func (s Settings) assigns(c spec.Change) bool {
	return slices.ContainsFunc(s, func(o spec.Change) bool {
		return o.Setting == c.Setting && (o.Param == c.Param || strings.HasSuffix(o.Param, "."+c.Param) || strings.HasSuffix(c.Param, "."+o.Param))
	})
}

// overriddenBy returns s with the assignments of other in place of its own.
func (s Settings) overriddenBy(other Settings) Settings {
	return append(s.except(other.assigns), other...)
}

// String returns a text that is equal for equal settings.
func (s Settings) String() string {
	var words []string
	for _, c := range s {
		words = append(words, c.Setting, Argument(c))
	}
	return shell.Join(words...)
}

// valueIn returns the value that a run has for the setting or parameter of c, or "" if it was given none.
func valueIn(r *spec.Run, c spec.Change) string {
	switch {
	case c.Setting == macroSetting, c.Setting == rowsName:
		return ""
	case c.Setting == workloadParam:
		return r.WorkloadParam[c.Param]
	case c.Setting != protocolParam:
		return r.Get(c.Setting)
	case strings.Contains(c.Param, "."):
		return r.Param[c.Param]
	default:
		return r.Param[r.Protocol+"."+c.Param]
	}
}

// Source supplies the settings that the table of measurements does not.
type Source struct {
	Flags Settings
	// Load returns the spec file, if there is one, with the given flags in place of Flags.
	Load    func(flags Settings) (*spec.Spec, error)
	HasFile bool
	// Testbed is the spec file if columns may edit it. Load then applies only the flags.
	Testbed *testbed.File
}

// NewSource returns the source of a spec in YAML, which may be empty.
func NewSource(yaml string) Source {
	return Source{HasFile: yaml != "", Load: func(flags Settings) (s *spec.Spec, err error) {
		if s = spec.New(); yaml != "" {
			err = s.Load("spec", []byte(yaml))
		}
		for i := 0; err == nil && i < len(flags); i++ {
			err = s.Add(flags[i].Setting, Argument(flags[i]))
		}
		return s, err
	}}
}

// expansion is the runs of one row.
type expansion struct {
	spec *spec.Spec
	runs []spec.Run
	// unused are the flags that were dropped because these runs have no use for them. refusal is the error that they
	// caused.
	unused  Settings
	refusal error
}

// expand returns the runs of the spec file with the given flags. The rows of a table are like the runs of a sweep,
// so a flag that has no effect in this row is dropped instead of refused: another row may use it.
func (s Source) expand(flags Settings) (e expansion, err error) {
	if e.spec, err = s.load(flags); err != nil {
		return e, err
	}
	if e.runs, e.refusal = e.spec.Expand(); e.refusal == nil {
		return e, nil
	}
	run, err := e.spec.Vary(&spec.Run{}) // unlike Expand, it ignores unused settings
	if err != nil {
		return e, e.refusal
	}
	isUsed := func(c spec.Change) bool {
		value := valueIn(&run, c)
		return c.Setting == "ycsb-file" || c.Setting == macroSetting || c.Setting == rowsName || value != "" && (isParam(c) || strings.Contains(","+e.spec.Get(c.Setting)+",", ","+value+","))
	}
	if e.unused = flags.except(isUsed); len(e.unused) == 0 {
		return e, e.refusal
	}
	if e.spec, err = s.load(flags.except(e.unused.assigns)); err == nil {
		e.runs, err = e.spec.Expand()
	}
	return e, err
}
