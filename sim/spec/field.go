package spec

import (
	"errors"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"interleave/internal/base/units"
	"interleave/sim/rng"
)

// FieldKind is the type of a setting's value.
type FieldKind uint8

// The kinds.
const (
	KindWhole    FieldKind = iota // a whole number
	KindNumber                    // a number
	KindBool                      // true or false
	KindChoice                    // one of Choices
	KindText                      // anything
	KindDuration                  // a Go duration: 10ms
	KindDist                      // a distribution of durations: exp:2ms
	KindBytes                     // bytes per second: 125MB
	KindMap                       // name=value, any number of them
)

// Field is one setting: the single source of its flag, help, schema, check and
// place in a spec file.
type Field struct {
	Name    string // of the flag, and in a spec file
	Group   string // heading in the help
	Help    string // one line, without a full stop
	Default string // as text; "" when unset, or when another registry has it
	Kind    FieldKind
	Min     float64 // KindWhole, KindNumber; KindDuration: in nanoseconds
	Max     float64
	Choices func() []string // KindChoice: what is allowed
	Times   bool            // KindChoice: a distribution of durations is allowed, too
	Want    string          // what is allowed, in words, where the kind does not say it
	Many    bool            // several values make several runs
	Outside bool            // where files are: no part of what the run is
	About   bool            // of the comparison as a whole: no run has it, and several values make no runs

	single      bool   // it takes one value for all runs
	carried     bool   // it comes along with others: it has no flag, and commands leave it out
	shorthand   bool   // for the workload's parameter of the same name
	omitDefault bool   // a run's JSON has only other values, so that of older runs stays the same
	commaFree   bool   // KindText: commas separate values, as in other kinds
	needs       []need // without which it has no effect; each may have needs of its own before it
	idle        string // what holds without them, where that is not the default
	set         func(*Run, string) error
	get         func(*Run) string
}

// Allowed says in words what values the setting takes.
func (f *Field) Allowed() string {
	if f.Want != "" {
		return f.Want
	}
	switch f.Kind {
	case KindWhole, KindNumber:
		what := "an integer"
		if f.Kind == KindNumber {
			what = "a number"
		}
		if math.IsInf(f.Max, 1) {
			return what + " of at least " + number(f.Min)
		}
		return what + " from " + number(f.Min) + " to " + number(f.Max)
	case KindBool:
		return "true or false"
	case KindChoice:
		names := "one of " + strings.Join(f.Choices(), ", ")
		if f.Times {
			names += orATime + orAMatrix
		}
		return names
	case KindText:
		return "text"
	case KindDuration:
		return "a duration such as 10ms or 1.5s, from " + units.Duration(time.Duration(f.Min)) + " to " + units.Duration(rng.LongestParam)
	case KindDist:
		return "a distribution such as 2ms, exp:2ms, lognormal:2ms,0.5 or uniform:1ms,3ms"
	case KindBytes:
		return "bytes per second as an integer, such as 125MB, or 0 for unlimited"
	case KindMap:
		return "name=value"
	default:
		panic("spec: unknown kind of field")
	}
}

// orATime ends what is allowed where there is a choice, or a distribution of durations.
const orATime = ", or a latency such as 0s, 2ms or exp:2ms"

// number writes bounds without an exponent while they are readable.
func number(x float64) string {
	if x == math.MaxUint64 {
		return strconv.FormatUint(math.MaxUint64, 10)
	}
	if math.Abs(x) < 1e15 {
		return strconv.FormatFloat(x, 'f', -1, 64)
	}
	return strconv.FormatFloat(x, 'g', -1, 64)
}

// first is the default, the first where the default is several.
func (f *Field) first() string { return f.list(f.Default)[0] }

// list divides a default into its values. One that can contain commas is a single value.
func (f *Field) list(text string) []string {
	if !f.Many || f.hasCommas() {
		return []string{text}
	}
	return strings.Split(text, ",")
}

// hasCommas reports whether one value of the field can have commas.
func (f *Field) hasCommas() bool { return f.Kind == KindDist || f.isFreeText() }

// isFreeText reports whether a text is one value of the field, whatever it contains.
func (f *Field) isFreeText() bool { return f.Kind == KindText && !f.commaFree }

// takesDists reports whether a value of the field can be a distribution of durations.
func (f *Field) takesDists() bool { return f.Kind == KindDist || f.Times }

func (f *Field) bad(value string) error {
	return fmt.Errorf("%s: %q is not allowed: want %s", f.Name, value, f.Allowed())
}

// The functions below complete a field's description by the way to its value.

func whole[T ~int | ~int64 | ~uint64](f Field, p func(*Run) *T) Field {
	f.Kind = KindWhole
	f.set = func(r *Run, s string) error {
		n, err := parseWhole(s)
		if err != nil || float64(n) < f.Min || float64(n) > f.Max {
			return f.bad(s)
		}
		*p(r) = T(n)
		return nil
	}
	f.get = func(r *Run) string { return strconv.FormatUint(uint64(*p(r)), 10) }
	return f
}

// parseWhole reads a whole number >= 0; underscores may group its digits.
func parseWhole(s string) (uint64, error) {
	return strconv.ParseUint(strings.ReplaceAll(s, "_", ""), 10, 64)
}

func parseNumber(s string) (float64, error) {
	x, err := strconv.ParseFloat(s, 64)
	if err == nil && (math.IsNaN(x) || math.IsInf(x, 0)) {
		err = errors.New("not finite")
	}
	return x, err
}

func decimal(f Field, p func(*Run) *float64) Field {
	f.Kind = KindNumber
	f.set = func(r *Run, s string) error {
		x, err := parseNumber(s)
		if err != nil || x < f.Min || x > f.Max {
			return f.bad(s)
		}
		*p(r) = x
		return nil
	}
	f.get = func(r *Run) string { return strconv.FormatFloat(*p(r), 'g', -1, 64) }
	return f
}

func boolean(f Field, p func(*Run) *bool) Field {
	f.Kind = KindBool
	f.set = func(r *Run, s string) error {
		if s != "true" && s != "false" {
			return f.bad(s)
		}
		*p(r) = s == "true"
		return nil
	}
	f.get = func(r *Run) string { return strconv.FormatBool(*p(r)) }
	return f
}

func text(f Field, p func(*Run) *string) Field {
	f.Kind = KindText
	f.set = func(r *Run, s string) error {
		*p(r) = s
		return nil
	}
	f.get = func(r *Run) string { return *p(r) }
	return f
}

func choice(f Field, p func(*Run) *string) Field {
	f.Kind = KindChoice
	f.set = func(r *Run, s string) error {
		if !slices.Contains(f.Choices(), s) {
			d, err := rng.ParseDist(s)
			switch {
			case !f.Times:
				return unknownName(f.Name, s, f.Choices())
			case err != nil:
				return fmt.Errorf("%w%s", unknownName(f.Name, s, f.Choices()), orATime)
			}
			s = d.String()
		}
		*p(r) = s
		return nil
	}
	f.get = func(r *Run) string { return *p(r) }
	return f
}

func duration(f Field, p func(*Run) *time.Duration) Field {
	f.Kind = KindDuration
	f.set = func(r *Run, s string) error {
		d, err := time.ParseDuration(s)
		if err != nil || float64(d) < f.Min || d > rng.LongestParam {
			return f.bad(s)
		}
		*p(r) = d
		return nil
	}
	f.get = func(r *Run) string { return units.Duration(*p(r)) }
	return f
}

func dist(f Field, p func(*Run) *rng.Dist) Field {
	f.Kind = KindDist
	f.set = func(r *Run, s string) error {
		d, err := rng.ParseDist(s)
		if err != nil {
			return fmt.Errorf("%s: %w", f.Name, err)
		}
		*p(r) = d
		return nil
	}
	f.get = func(r *Run) string { return p(r).String() }
	return f
}

// Unset is a number of bytes per second that was not given.
const Unset = -1

// byteUnits are the suffixes of KindBytes, the longest that divides first.
var byteUnits = []struct {
	suffix string
	size   int64
}{{"GB", 1e9}, {"MB", 1e6}, {"kB", 1e3}, {"KB", 1e3}, {"B", 1}}

func perSecond(f Field, p func(*Run) *int64) Field {
	f.Kind = KindBytes
	f.set = func(r *Run, s string) error {
		digits, size := s, int64(1)
		for _, u := range byteUnits {
			if d, ok := strings.CutSuffix(s, u.suffix); ok {
				digits, size = d, u.size
				break
			}
		}
		n, err := parseWhole(digits)
		if err != nil || n > uint64(math.MaxInt64/size) {
			return f.bad(s)
		}
		*p(r) = int64(n) * size
		return nil
	}
	f.get = func(r *Run) string {
		n := *p(r)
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
	return f
}

func pairs(f Field, p func(*Run) *map[string]string, hide map[string]bool) Field {
	f.Kind = KindMap
	f.set = func(r *Run, s string) error {
		name, value, ok := strings.Cut(s, "=")
		if !ok || name == "" || strings.Contains(s, "\n") {
			return f.bad(s)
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

// ofWorkload makes a field that is a parameter of the workload with a flag of
// its own. What the workload allows is checked with its other parameters; check
// looks at what holds for every workload.
func ofWorkload(f Field, kind FieldKind, check func(string) bool) Field {
	f.Kind, f.shorthand = kind, true
	shorthands[f.Name] = true
	f.set = func(r *Run, s string) error {
		switch {
		case s == "":
			delete(r.WorkloadParam, f.Name)
			return nil
		case f.Choices != nil && !slices.Contains(f.Choices(), s):
			return unknownName(f.Name, s, f.Choices())
		case check != nil && !check(s):
			return f.bad(s)
		}
		s = canonical(kind, s)
		if r.WorkloadParam == nil {
			r.WorkloadParam = map[string]string{}
		}
		r.WorkloadParam[f.Name] = s
		return nil
	}
	f.get = func(r *Run) string { return r.WorkloadParam[f.Name] }
	return f
}

// carried makes a field one that others bring along.
func carried(f Field) Field {
	f.carried = true
	return f
}

// canonical writes a checked number as JSON has it.
func canonical(kind FieldKind, s string) string {
	switch kind {
	case KindWhole:
		n, err := parseWhole(s)
		if err == nil {
			return strconv.FormatUint(n, 10)
		}
	case KindNumber:
		x, err := parseNumber(s)
		if err == nil {
			return strconv.FormatFloat(x, 'g', -1, 64)
		}
	default:
	}
	return s
}

func wholeShort(f Field) Field {
	return ofWorkload(f, KindWhole, func(s string) bool {
		n, err := parseWhole(s)
		return err == nil && float64(n) >= f.Min && float64(n) <= f.Max
	})
}

func realShort(f Field) Field {
	return ofWorkload(f, KindNumber, func(s string) bool {
		x, err := parseNumber(s)
		return err == nil && x >= f.Min && x <= f.Max
	})
}
