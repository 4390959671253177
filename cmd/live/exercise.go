package live

import (
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"slices"
	"strings"

	"interleave/internal/analysis/metric"
	"interleave/internal/analysis/steady"
	"interleave/reports"
	"interleave/sim/spec"
)

// A Task is what a link asks of those who open it.
type Task struct {
	Goal  string    // conditions such as throughput>=400, separated by commas; "": no exercise
	Fixed []Setting // must stay; several values stand in lines, none is the default
	Free  []string  // only these settings may change; none: all that are not fixed
}

// An Exercise is a task, and whether its runs do it.
type Exercise struct {
	// Code is the same for the same goal and the same fixed settings. A link is text: who
	// changes in it what is asked for gets another code.
	Code    string  `json:"code"`
	Goal    string  `json:"goal"`
	Fixed   []Fixed `json:"fixed"`
	Reached []bool  `json:"reached"` // the goal, by each run
	Solved  bool    `json:"solved"`  // a run reaches the goal, and no fixed setting was changed
}

// Fixed is a setting that must stay.
type Fixed struct {
	Name    string `json:"name"`
	Value   string `json:"value"`
	Now     string `json:"now"`
	Changed bool   `json:"changed"`
}

// ask reads the parts of a link that make it an exercise. A fixed part is a setting with its
// value, or names such as theta,clients: they stay at the values that the link has for them.
// With names of free settings all others are fixed.
func (l *Link) ask(goal string, fixed, free []string) error {
	if goal == "" {
		if len(fixed) > 0 || len(free) > 0 {
			return errors.New("fixed, free: allowed only in a link with a goal")
		}
		return nil
	}
	for _, name := range free {
		if !canBeFixed(name) {
			return fmt.Errorf("free: %q is not allowed: want setting names, such as protocol,mpl", name)
		}
	}
	if _, err := metric.Goal.Parse(reports.KnownMetrics(), goal); err != nil {
		return fmt.Errorf("goal: %q is not allowed: %w", goal, err)
	}
	l.Goal, l.Free = goal, free
	s, err := l.Spec()
	if err != nil {
		return err
	}
	if len(free) > 0 && len(fixed) == 0 {
		for _, f := range spec.Fields() {
			if value := valueIn(s, f.Name); value != "" && l.stays(f.Name) {
				l.Fixed = append(l.Fixed, Setting{f.Name, value})
			}
		}
	}
	for _, part := range fixed {
		name, value, valued := strings.Cut(part, "=")
		if valued {
			pinned, err := specOf(name, value)
			if err != nil {
				return fmt.Errorf("fixed: %w", err)
			}
			l.Fixed = append(l.Fixed, Setting{name, valueIn(pinned, name)})
			continue
		}
		for _, name := range strings.Split(part, ",") {
			if _, err := specOf(name, ""); err != nil {
				return err
			}
			l.Fixed = append(l.Fixed, Setting{name, valueIn(s, name)})
		}
	}
	return nil
}

// canBeFixed reports whether a setting has a say in what the runs do.
func canBeFixed(name string) bool {
	return slices.ContainsFunc(spec.Fields(), func(f spec.Field) bool { return f.Name == name && !f.Outside })
}

// stays reports whether a setting is fixed because others are free.
func (l *Link) stays(name string) bool {
	return len(l.Free) > 0 && !slices.Contains(l.Free, name) && canBeFixed(name)
}

// specOf returns a spec that says one thing: the values of a setting, one in each line, none
// for its default.
func specOf(name, values string) (*spec.Spec, error) {
	if !canBeFixed(name) {
		return nil, fmt.Errorf("fixed: %q is not allowed: want setting names, such as theta,clients", name)
	}
	l := Link{}
	for _, value := range strings.Split(values, "\n") {
		if value != "" {
			l.Settings = append(l.Settings, Setting{name, value})
		}
	}
	return l.Spec()
}

// valueIn returns the values of a setting, one in each line, and none for its default.
func valueIn(s *spec.Spec, name string) string {
	if s.AtDefault(name) {
		return ""
	}
	return strings.Join(s.Texts(name), "\n")
}

// shownAs is a value as readers see it.
func shownAs(name, value string) string {
	if value == "" {
		value = spec.New().Get(name)
	}
	if value == "" {
		return "its default"
	}
	return strings.ReplaceAll(value, "\n", " ")
}

// costVersion returns the version that goes into an exercise's code. Other default costs make another exercise, so only
// releases with the same costs share a value.
func costVersion(release string) string {
	switch release {
	case "0.1.0":
		return release
	case "0.2.0", "0.3.0", "0.4.0", "0.5.0":
		return ""
	case "0.6.0", "0.7.0":
		return "0.6.0"
	default:
		return "0.8.0"
	}
}

// Judge says whether results, which have the settings of s, do what the link asks for. It
// returns nil when the link is no exercise.
func (l Link) Judge(s *spec.Spec, results []*reports.Result) *Exercise {
	if l.Goal == "" {
		return nil
	}
	goal, err := metric.Goal.Parse(reports.KnownMetrics(), l.Goal)
	if err != nil {
		panic("live: " + err.Error()) // ParseLink has read it
	}
	task := Link{Task: l.Task, Version: costVersion(s.Get("version"))}
	asked := sha256.Sum256([]byte(task.String()))
	e := &Exercise{Code: hex.EncodeToString(asked[:4]), Goal: l.Goal, Fixed: []Fixed{}}
	for _, r := range results {
		state := steady.Of(r)
		reached := goal.MetBy(r) && state.Failure == nil && !state.BacklogGrows()
		e.Reached, e.Solved = append(e.Reached, reached), e.Solved || reached
	}
	fixed := slices.Clone(l.Fixed)
	for _, f := range spec.Fields() { // those at their defaults stand in no link
		named := slices.ContainsFunc(fixed, func(set Setting) bool { return set.Name == f.Name })
		if !named && l.stays(f.Name) && valueIn(s, f.Name) != "" {
			fixed = append(fixed, Setting{f.Name, ""})
		}
	}
	for _, f := range fixed {
		now := valueIn(s, f.Name)
		e.Fixed = append(e.Fixed, Fixed{f.Name, shownAs(f.Name, f.Value), shownAs(f.Name, now), now != f.Value})
		e.Solved = e.Solved && now == f.Value
	}
	return e
}
