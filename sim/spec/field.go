package spec

import (
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"interleave/internal/base/message"
	"interleave/internal/base/param"
	"interleave/internal/base/settingtable"
	"interleave/internal/base/units"
	"interleave/internal/kernel/rng"
)

// FieldKind is the type of a setting's value.
type FieldKind uint8

// These are the kinds of settings.
const (
	KindWhole    FieldKind = iota // a non-negative integer
	KindNumber                    // a number
	KindBool                      // true or false
	KindChoice                    // one of Choices
	KindText                      // any text
	KindDuration                  // a Go duration: 10ms
	KindDist                      // a distribution of durations: exp:2ms
	KindBytes                     // bytes per second: 125MB
	KindMap                       // any number of name=value pairs
)

// Field declares one setting. It is the single source of the setting's flag, help, schema, validation
// and position in a spec file.
type Field struct {
	Name    string // name of the flag, and key in a spec file
	Group   string // heading in the help
	Help    string // one line, without a full stop
	Default string // "" if there is none, or if the workload declares it
	Kind    FieldKind
	Min     float64 // lower bound of a KindWhole, a KindNumber or a KindDuration (in nanoseconds)
	Max     float64
	Choices func() []string // returns the allowed values of a KindChoice
	Times   bool            // the KindChoice also accepts a distribution of durations
	Want    string          // describes the allowed values, if the kind and bounds do not
	Many    bool            // the setting accepts several values, which are swept unless About is set
	Outside bool            // the setting is excluded from a run's identity; file paths are an example
	About   bool            // the setting is metadata of the whole comparison, which a Run does not store

	// help is Help with its references to other settings. A field sets one of the two, and newTable derives the other.
	help message.Message

	// newTable sets these, and Default, from the table of settings. They are zero if Outside is set.
	row      settingtable.Row
	requires []requirement

	neutral   string // the effective value when a requirement is unmet; "" means the default
	single    bool   // the setting cannot be swept
	embedded  bool   // the setting holds the files that others name; it has no flag, and commands omit it
	shorthand bool   // the setting is a shorthand for the workload parameter of the same name
	load      bool   // the setting has no effect on one transaction in an idle cluster; see ShapesLoad
	assumed   bool   // a value from a testbed's configuration is the converter's estimate, so its alternatives are tried
	design    bool   // the value is part of a protocol's design; see Design.IsAlteredBy
	enabledBy Change // accompanies an alternative in a run that does not otherwise use the setting
	commaFree bool   // a single KindText value never contains a comma, so commas separate values
	byClass   bool   // a KindText value contains commas only between terms CLASS=VALUE, so other commas separate values
	keyword   string // a word that a numeric setting accepts as well
	param     string // the name of the parameter, in a field made by paramAsField
	// alternatives gives the plausible other values, if the default is an assumption that a ranking may depend on.
	alternatives alternativesFunc
	set          func(*Run, string) error
	get          func(*Run) string
}

// declaration converts the setting to a param.Param, which implements parsing, bounds and the description of the
// allowed values. A FieldKind without a counterpart in package param becomes param.String.
func (f *Field) declaration() param.Param {
	d := param.Param{Name: f.Name, Kind: param.String, Min: f.Min, Max: f.Max, MaxOpen: math.IsInf(f.Max, 1)}
	switch f.Kind {
	case KindWhole:
		d.Kind = param.Unsigned
	case KindNumber:
		d.Kind = param.Float
	case KindBool:
		d.Kind = param.Bool
	case KindDuration:
		d.Kind, d.Max = param.Duration, float64(param.MaxDuration)
	case KindChoice:
		d.Kind, d.Choices = param.Choice, f.Choices()
	default:
	}
	return d
}

// parse returns the value of a numeric or Boolean setting, or of a duration.
func (f *Field) parse(text string) (param.Value, error) {
	v, err := param.Parse(f.declaration(), text)
	if err != nil || f.Kind == KindBool && text != strconv.FormatBool(v.Bool) {
		return v, f.invalid(text)
	}
	return v, nil
}

// HelpMessage returns Help with its references to other settings, for the web UI.
func (f *Field) HelpMessage() message.Message { return f.help }

// Allowed describes the valid values, for help and error messages.
func (f *Field) Allowed() string {
	switch {
	case f.Want != "":
		return f.Want
	case f.keyword != "":
		return f.declaration().Allowed() + ", or " + f.keyword
	case f.Times:
		return f.declaration().Allowed() + orLatency + orMatrixFile
	case f.Kind == KindDuration:
		return "a duration such as 10ms or 1.5s, from " + units.Duration(time.Duration(f.Min)) + " to " + units.Duration(param.MaxDuration)
	case f.Kind == KindDist:
		return "a distribution such as 2ms, exp:2ms, lognormal:2ms,0.5 or uniform:1ms,3ms"
	case f.Kind == KindBytes:
		return "bytes per second as an integer, such as 125MB, or 0 for unlimited"
	case f.Kind == KindMap:
		return "name=value"
	default:
		return f.declaration().Allowed()
	}
}

// orLatency is appended, in messages, to the choices of a setting that also accepts a distribution of durations.
const orLatency = ", or a latency such as 0s, 2ms or exp:2ms"

// firstDefault returns the default, or its first value if it has several.
func (f *Field) firstDefault() string { return f.splitDefault(f.Default)[0] }

// splitDefault splits a default into its values. If values can contain commas, it is a single value.
func (f *Field) splitDefault(text string) []string {
	if !f.Many || f.hasCommas() {
		return []string{text}
	}
	return strings.Split(text, ",")
}

// hasCommas reports whether a single value of the field can contain commas.
func (f *Field) hasCommas() bool { return f.Kind == KindDist || f.isFreeText() }

// isFreeText reports whether the field takes arbitrary text as a single value, which is never split at commas.
func (f *Field) isFreeText() bool { return f.Kind == KindText && !f.commaFree }

// takesDists reports whether a value of the field can be a distribution of durations.
func (f *Field) takesDists() bool { return f.Kind == KindDist || f.Times }

func (f *Field) invalid(value string) error {
	return message.ErrorIn(f.Name, "%q is not allowed: want %s", value, f.Allowed())
}

// Each function below completes a Field with its kind, and with accessors for the Run field that p returns.

// scalarField completes a field whose text is parsed by Field.parse. from converts the parsed value to the type
// of the Run field, and to converts it back.
func scalarField[T any](f Field, kind FieldKind, p func(*Run) *T, from func(param.Value) T, to func(T) param.Value) Field {
	f.Kind = kind
	f.set = func(r *Run, s string) error {
		v, err := f.parse(s)
		if err == nil {
			*p(r) = from(v)
		}
		return err
	}
	paramKind := f.declaration().Kind
	f.get = func(r *Run) string { return to(*p(r)).Format(paramKind) }
	return f
}

func intField[T ~int | ~int64 | ~uint64](f Field, p func(*Run) *T) Field {
	return scalarField(f, KindWhole, p,
		func(v param.Value) T { return T(v.Unsigned) },
		func(n T) param.Value { return param.Value{Unsigned: uint64(n)} })
}

func floatField(f Field, p func(*Run) *float64) Field {
	return scalarField(f, KindNumber, p,
		func(v param.Value) float64 { return v.Float },
		func(x float64) param.Value { return param.Value{Float: x} })
}

func boolField(f Field, p func(*Run) *bool) Field {
	return scalarField(f, KindBool, p,
		func(v param.Value) bool { return v.Bool },
		func(b bool) param.Value { return param.Value{Bool: b} })
}

func durationField(f Field, p func(*Run) *time.Duration) Field {
	return scalarField(f, KindDuration, p,
		func(v param.Value) time.Duration { return v.Duration },
		func(d time.Duration) param.Value { return param.Value{Duration: d} })
}

// enumField completes a choice whose value in a Run is its index in names.
func enumField[T ~uint8](f Field, names []string, p func(*Run) *T) Field {
	f.Kind, f.Choices = KindChoice, oneOf(names...)
	f.set = func(r *Run, s string) error {
		i := slices.Index(names, s)
		if i < 0 {
			return unknownName(f.Name, s, names)
		}
		*p(r) = T(i)
		return nil
	}
	f.get = func(r *Run) string { return names[*p(r)] }
	return f
}

// oneOf returns the value of Field.Choices for a fixed list.
func oneOf(choices ...string) func() []string {
	return func() []string { return slices.Clone(choices) }
}

func textField(f Field, p func(*Run) *string) Field {
	f.Kind = KindText
	f.set = func(r *Run, s string) error {
		*p(r) = s
		return nil
	}
	f.get = func(r *Run) string { return *p(r) }
	return f
}

func choiceField(f Field, p func(*Run) *string) Field {
	f.Kind = KindChoice
	f.set = func(r *Run, s string) error {
		if !slices.Contains(f.Choices(), s) {
			d, err := rng.ParseDist(s)
			switch {
			case !f.Times:
				return unknownName(f.Name, s, f.Choices())
			case err != nil:
				return fmt.Errorf("%w%s", unknownName(f.Name, s, f.Choices()), orLatency)
			}
			s = d.String()
		}
		*p(r) = s
		return nil
	}
	f.get = func(r *Run) string { return *p(r) }
	return f
}

func distField(f Field, p func(*Run) *rng.Dist) Field {
	f.Kind = KindDist
	// Parsing a distribution tabulates its quantiles, which would dominate the expansion of a sweep.
	defaultText := settingtable.Default(f.Name)
	byDefault, errDefault := rng.ParseDist(defaultText)
	f.set = func(r *Run, s string) error {
		if s == defaultText && errDefault == nil {
			*p(r) = byDefault
			return nil
		}
		d, err := rng.ParseDist(s)
		if err != nil {
			return message.ErrorIn(f.Name, "%w", err)
		}
		*p(r) = d
		return nil
	}
	f.get = func(r *Run) string { return p(r).String() }
	return f
}

// Unset is the value of a bandwidth, or of Run.RPCsInFlight, that was not given.
const Unset = -1

// byteUnits lists the suffixes of KindBytes, largest first. A value is printed in the first unit that
// divides it.
var byteUnits = []struct {
	suffix string
	size   int64
}{{"GB", 1e9}, {"MB", 1e6}, {"kB", 1e3}, {"KB", 1e3}, {"B", 1}}

func bandwidthField(f Field, p func(*Run) *int64) Field {
	f.Kind = KindBytes
	f.set = func(r *Run, s string) error {
		digits, size := s, int64(1)
		for _, u := range byteUnits {
			if d, ok := strings.CutSuffix(s, u.suffix); ok {
				digits, size = d, u.size
				break
			}
		}
		v, err := param.Parse(param.Param{Kind: param.Unsigned}, digits)
		if err != nil || v.Unsigned > uint64(math.MaxInt64/size) {
			return f.invalid(s)
		}
		*p(r) = int64(v.Unsigned) * size
		return nil
	}
	f.get = func(r *Run) string { return formatBytes(*p(r)) }
	return f
}

func formatBytes(n int64) string {
	if n == Unset {
		return ""
	}
	for _, u := range byteUnits {
		if n > 0 && n%u.size == 0 && u.size > 1 {
			return strconv.FormatInt(n/u.size, 10) + u.suffix
		}
	}
	return strconv.FormatInt(n, 10)
}

// mapField completes a field of name=value pairs. Its getter omits the pairs whose names are in hide.
func mapField(f Field, p func(*Run) *map[string]string, hide map[string]bool) Field {
	f.Kind = KindMap
	f.set = func(r *Run, s string) error {
		name, value, ok := strings.Cut(s, "=")
		if !ok || name == "" || strings.Contains(s, "\n") {
			return f.invalid(s)
		}
		if *p(r) == nil {
			*p(r) = map[string]string{}
		}
		(*p(r))[name] = value
		return nil
	}
	f.get = func(r *Run) string {
		var lines []string
		for _, k := range sortedKeys(*p(r)) {
			if !hide[k] {
				lines = append(lines, k+"="+(*p(r))[k])
			}
		}
		return strings.Join(lines, "\n")
	}
	return f
}

// shorthandField completes a field that stands for the workload parameter of the same name. It checks
// only the constraints that hold for every workload; the workload checks its own.
func shorthandField(kind FieldKind, f Field) Field {
	f.Kind, f.shorthand = kind, true
	shorthands[f.Name] = true
	f.set = func(r *Run, s string) error {
		switch {
		case s == "":
			delete(r.WorkloadParam, f.Name)
			return nil
		case kind == KindChoice && !slices.Contains(f.Choices(), s):
			return unknownName(f.Name, s, f.Choices())
		case kind == KindWhole || kind == KindNumber:
			v, err := f.parse(s)
			if err != nil {
				return err
			}
			s = v.Format(f.declaration().Kind)
		}
		if r.WorkloadParam == nil {
			r.WorkloadParam = map[string]string{}
		}
		r.WorkloadParam[f.Name] = s
		return nil
	}
	f.get = func(r *Run) string { return r.WorkloadParam[f.Name] }
	return f
}
