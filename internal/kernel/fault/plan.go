package fault

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"interleave/internal/base/message"
	"interleave/internal/base/names"
	"interleave/internal/base/surge"
	"interleave/internal/base/units"
	"interleave/internal/kernel/rng"
)

// None is the text of the empty plan.
const None = "none"

// Form describes the syntax of a plan.
const Form = "KIND[=VALUE]:TARGET@TIME[+DURATION], such as partition:leader0@1s+2s"

// maxTerms limits the faults in a fault plan, and the targets on one side of a fault.
const maxTerms = 1000

// Fault is one planned fault.
type Fault struct {
	Kind     *Kind
	Value    float64       // durations are in nanoseconds; 0 if the kind takes none
	A, B     Side          // B is nil unless the target is A/B
	At       time.Duration // after the clients start
	Duration time.Duration // 0: until the end of the run
}

// String returns the fault as it is parsed. It spells out a default value.
func (f Fault) String() string {
	text := f.Kind.Name
	if v := f.Kind.Value; v != nil {
		text += "=" + v.format(f.Value)
	}
	text += ":" + f.A.String()
	if f.B != nil {
		text += "/" + f.B.String()
	}
	text += "@" + units.Duration(f.At)
	if f.Duration > 0 {
		text += "+" + units.Duration(f.Duration)
	}
	return text
}

// Plan is the faults of one run, in any order. They may overlap.
type Plan []Fault

// String returns the plan as it is parsed.
func (p Plan) String() string {
	if len(p) == 0 {
		return None
	}
	return join(p, ",")
}

// Sort orders the faults by start time, keeping the order of simultaneous ones.
func (p Plan) Sort() {
	slices.SortStableFunc(p, func(f, g Fault) int { return cmp.Compare(f.At, g.At) })
}

// End returns the time of the plan's last event: a fault that heals, or one without a duration
// that starts.
func (p Plan) End() time.Duration {
	var end time.Duration
	for _, f := range p {
		end = max(end, f.At+f.Duration)
	}
	return end
}

// HasFailures reports whether the plan has any fault other than a surge.
func (p Plan) HasFailures() bool {
	return slices.ContainsFunc(p, func(f Fault) bool { return f.Kind != Surge })
}

// Surges returns how the plan changes the arrival rate.
func (p Plan) Surges() (all surge.Schedule) {
	for _, f := range p {
		if f.Kind != Surge {
			continue
		}
		end := f.At + f.Duration
		if f.Duration == 0 {
			end = surge.Forever
		}
		all = append(all, surge.Surge{From: f.At, To: end, Factor: f.Value})
	}
	return all
}

// HealsIn returns how long after now the last fault in effect heals. It ignores faults without
// a duration.
func (p Plan) HealsIn(now time.Duration) time.Duration {
	var longest time.Duration
	for _, f := range p {
		if f.At <= now {
			longest = max(longest, f.At+f.Duration-now)
		}
	}
	return longest
}

// Disrupts reports whether now lies between a fault's start and recovery after its end. A fault
// without a duration counts only for recovery after its start: the cluster has to live with it.
func (p Plan) Disrupts(now, recovery time.Duration) bool {
	return slices.ContainsFunc(p, func(f Fault) bool { return f.At <= now && now < f.At+f.Duration+recovery })
}

// Lag bounds how long delayed messages and clock jumps can hold up work after healing.
func (p Plan) Lag() time.Duration {
	var sum time.Duration
	for _, f := range p {
		sum += f.Kind.Value.span(f.Value)
	}
	return sum
}

// Parse reads a plan: faults separated by commas, or None. See Plan.Check for what depends on
// the cluster.
func Parse(text string) (Plan, error) {
	if isNone(text) {
		return nil, nil
	}
	var plan Plan
	for part := range strings.SplitSeq(text, ",") {
		part = strings.TrimSpace(part)
		switch {
		case part == "":
			return nil, fmt.Errorf("%q has an empty fault: want %s, or %s", text, Form, None)
		case isNone(part):
			return nil, message.Errorf("%q: a comma joins faults into one plan, which cannot include %s: to compare plans, repeat %v", text, None, message.Setting("fault"))
		case len(plan) == maxTerms:
			return nil, fmt.Errorf("the plan has too many faults: want at most %d", maxTerms)
		}
		f, err := parseFault(part)
		if err != nil {
			return nil, fmt.Errorf("%q: %w", part, err)
		}
		plan = append(plan, f)
	}
	return plan, nil
}

func isNone(text string) bool { return strings.EqualFold(strings.TrimSpace(text), None) }

func parseFault(text string) (Fault, error) {
	var f Fault
	what, when, timed := strings.Cut(text, "@")
	kind, target, targeted := strings.Cut(what, ":")
	if err := f.parseKind(kind); err != nil {
		return f, err
	}
	switch {
	case !targeted || strings.TrimSpace(target) == "":
		return f, fmt.Errorf("the target is missing: want %s, such as %s", f.Kind.Form(), f.Kind.Example)
	case !timed:
		return f, fmt.Errorf("the start time is missing: want %s, such as %s", f.Kind.Form(), f.Kind.Example)
	}
	err := f.parseSides(target)
	if err == nil {
		err = f.parseTimes(when)
	}
	if err != nil && strings.Contains(text, " ") && !strings.Contains(text, "+") {
		err = fmt.Errorf("%w; in a link, write + as %%2B", err)
	}
	return f, err
}

func (f *Fault) parseKind(text string) error {
	name, value, given := strings.Cut(text, "=")
	name, value = strings.TrimSpace(name), strings.TrimSpace(value)
	known := make([]string, len(kinds))
	for i, k := range kinds {
		known[i] = k.Name
	}
	i := slices.Index(known, strings.ToLower(name))
	if i < 0 {
		return fmt.Errorf("kind %q is unknown%s: want %s, where KIND is one of %s",
			name, names.Suggestion(name, append(known, None)), Form, strings.Join(known, ", "))
	}
	f.Kind = kinds[i]
	switch v := f.Kind.Value; {
	case v == nil && given:
		return fmt.Errorf("%s takes no value: want %s", f.Kind.Name, f.Kind.Form())
	case given:
		var ok bool
		if f.Value, ok = v.parse(value); !ok {
			return fmt.Errorf("value %q is not allowed: want %s", value, v.Allowed())
		}
	case v != nil:
		f.Value = v.byDefault
	}
	return nil
}

func (f *Fault) parseSides(text string) (err error) {
	scope := f.Kind.Scope
	a, b, two := strings.Cut(text, "/")
	if two && !scope.hasSides() || strings.Contains(b, "/") || scope == ScopeBridge && strings.Contains(a, "+") {
		return fmt.Errorf("%s cannot target %s: want %s", f.Kind.Name, text, scope.Allowed())
	}
	if f.A, err = parseSide(a, f.Kind); err == nil && two {
		f.B, err = parseSide(b, f.Kind)
	}
	return err
}

func (f *Fault) parseTimes(text string) (err error) {
	at, duration, ends := strings.Cut(text, "+")
	longest := units.Duration(rng.LongestParam)
	if f.At, err = parseDuration(at); err != nil || f.At < 0 || f.At > rng.LongestParam {
		return fmt.Errorf("start time %q is not allowed: want a duration such as 300ms or 1s, from 0s to %s", at, longest)
	}
	if !ends {
		return nil
	}
	if f.Duration, err = parseDuration(duration); err != nil || f.Duration <= 0 || f.Duration > rng.LongestParam {
		return fmt.Errorf("duration %q is not allowed: want one such as 300ms or 2s, above 0s and at most %s", duration, longest)
	}
	return nil
}
