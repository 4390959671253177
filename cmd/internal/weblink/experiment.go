package weblink

import (
	"fmt"
	"slices"
	"strings"
)

const (
	commandField = "command"
	chartField   = "chart" // links of earlier releases have it; the web UI ignores it
)

// Flags lists, for each subcommand, the flags other than settings that a link may have.
var Flags = map[string][]string{
	"run":         {"metric"},
	"tune":        {"vary", "budget", "maximize", "minimize", "subject-to"},
	"sensitivity": {"vary", "metric"},
}

func isFlag(name string) bool {
	return slices.Contains(Flags["tune"], name) || slices.Contains(Flags["sensitivity"], name)
}

// Experiment says what to do with the settings of a link.
type Experiment struct {
	Command string  // the subcommand of simulate: run, tune or sensitivity
	Flags   []Field // the flags of that subcommand, other than settings
}

// IsSetting reports whether a field is a setting, and so describes neither the experiment nor its display. The field
// subject-to is a flag of tune, and otherwise the condition of a search for peak load.
func (e Experiment) IsSetting(name string) bool {
	if name == "subject-to" {
		return e.Command != "tune"
	}
	return name != commandField && name != chartField && !isFlag(name)
}

// ExperimentOf returns the experiment of a link. Without the field command, it is a sweep.
func ExperimentOf(fields []Field) (Experiment, error) {
	e := Experiment{Command: "run"}
	for _, f := range fields {
		if f.Name == commandField {
			e.Command = f.Value
		}
	}
	for _, f := range fields {
		if isFlag(f.Name) && !e.IsSetting(f.Name) {
			e.Flags = append(e.Flags, f)
		}
	}
	allowed, ok := Flags[e.Command]
	if !ok {
		return e, fmt.Errorf("link: command %q is not allowed: want run, tune or sensitivity", e.Command)
	}
	for _, f := range e.Flags {
		if !slices.Contains(allowed, f.Name) {
			return e, fmt.Errorf("link: %s is not allowed with command=%s: want %s", f.Name, e.Command,
				strings.Join(append([]string{"settings"}, allowed...), ", "))
		}
	}
	return e, nil
}

// Fields returns the fields that ExperimentOf reads.
func (e Experiment) Fields() []Field { return append([]Field{{commandField, e.Command}}, e.Flags...) }

// Values returns the values of a flag, in order.
func (e Experiment) Values(flag string) (values []string) {
	for _, f := range e.Flags {
		if f.Name == flag {
			values = append(values, f.Value)
		}
	}
	return values
}

// Value returns the last value of a flag, or "".
func (e Experiment) Value(flag string) string {
	values := e.Values(flag)
	if values == nil {
		return ""
	}
	return values[len(values)-1]
}

// DefaultExperiment is what the Experiment view runs first. Its runs have their automatic length.
const DefaultExperiment = "command=run&protocol=2pl,to,occ&distribution=zipfian&theta=0,0.3,0.6,0.9,1.2&seed=1..3"
