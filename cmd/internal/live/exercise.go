package live

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"interleave/cmd/internal/weblink"
	"interleave/cmd/internal/webtext"
	"interleave/internal/base/semver"
	"interleave/reports"
	"interleave/reports/analysis/gate"
	"interleave/reports/analysis/metric"
	"interleave/reports/render/summary"
	"interleave/reports/result"
	"interleave/sim/spec"
	"interleave/txnproto/history"
)

// A Task is what a link asks of those who open it.
type Task struct {
	Goal  string    // conditions such as throughput>=400, separated by commas; "": no exercise
	Fixed []Setting // must stay; several values stand in lines, none is the default
	Free  []string  // only these settings may change; none: all that are not fixed
	Text  string    // the author's instructions, as plain text
	// Isolation is the name of the weakest isolation level that can solve the exercise. A link without one
	// means serializable. It is "" only for a link of an earlier version, which any level solves.
	Isolation string
}

// lastWithoutIsolation is the last release in which an exercise required no isolation by default.
const lastWithoutIsolation = "0.11.0"

// requiredLevel returns NoLevel if the task requires none. Strict serializability cannot be required, because most runs
// are not checked for it.
func (t Task) requiredLevel() (history.Level, error) {
	level, err := history.ParseLevel(cmp.Or(t.Isolation, history.NoLevel.String()))
	if err != nil || level > history.Serializable {
		return history.NoLevel, fmt.Errorf("isolation: %.60q is not allowed: want serializable, repeatable-read, snapshot, read-committed, read-uncommitted or none", t.Isolation)
	}
	return level, nil
}

// An Exercise is a task, and whether its runs do it.
type Exercise struct {
	// Code is a hash of the Task. Anyone can edit a link, but an edit of what it asks for changes the code.
	Code   string               `json:"code"`
	Goal   string               `json:"goal"`
	Fixed  []Fixed              `json:"fixed"`
	Runs   []summary.RunVerdict `json:"runs"`   // whether each run reaches the goal, as --require would say
	Solved bool                 `json:"solved"` // a run with allowed isolation reaches the goal, and no fixed setting was changed
	// Undecided is set if the exercise is not solved, but only because the verdict on a run is inconclusive.
	Undecided bool `json:"undecided,omitempty"`

	Requires  string         `json:"requires,omitempty"` // such as "serializability"; "" if any isolation is allowed
	Isolation []RunIsolation `json:"isolation"`          // of each run
	// Weakened is set if the exercise is solved, but only by runs that are weaker than serializable.
	Weakened bool `json:"weakened,omitempty"`
	// Verdict is "not solved" or "solved". If Undecided or Weakened is set, a clause that says so follows.
	Verdict string `json:"verdict"`
}

// Fixed is a setting that must stay.
type Fixed struct {
	Name    string `json:"name"`
	Value   string `json:"value"`
	Now     string `json:"now"`
	Changed bool   `json:"changed"`
}

// ask validates the parts of a link that make it an exercise. A fixed part is a setting with its
// value, or names such as theta,clients: they stay at the values that the link has for them.
// With names of free settings all others are fixed.
func (l *Link) ask(fixed []string) error {
	if l.Goal == "" {
		if len(fixed) > 0 || len(l.Free) > 0 {
			return errors.New("fixed, free: allowed only in a link with a goal")
		}
		if l.Text != "" || l.Isolation != "" {
			return errors.New("task, isolation: allowed only in a link with a goal")
		}
		return nil
	}
	for _, name := range l.Free {
		if !canBeFixed(name) {
			return fmt.Errorf("free: %q is not allowed: want setting names, such as protocol,mpl", name)
		}
	}
	if _, err := metric.Goal.Parse(result.KnownMetrics(), l.Goal); err != nil {
		return fmt.Errorf("goal: %q is not allowed: %w", l.Goal, err)
	}
	if n := utf8.RuneCountInString(l.Text); n > weblink.MaxTaskLength {
		return fmt.Errorf("task: a text of %d characters is not allowed: want at most %d", n, weblink.MaxTaskLength)
	}
	if _, err := l.requiredLevel(); err != nil {
		return err
	}
	s, err := l.Spec()
	if err != nil {
		return err
	}
	if l.Isolation == "" && semver.Compare(s.Get("version"), lastWithoutIsolation) > 0 {
		l.Isolation = history.Serializable.String()
	}
	if len(l.Free) > 0 && len(fixed) == 0 {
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

// Bounds returns the conditions of the goal, or nil if the task has none. REQUIRES: ParseLink has accepted the task.
func (t Task) Bounds() metric.Conjunction {
	if t.Goal == "" {
		return nil
	}
	goal, err := metric.Goal.Parse(result.KnownMetrics(), t.Goal)
	if err != nil {
		panic("live: " + err.Error())
	}
	return goal
}

// mayChange reports whether the exercise leaves a setting to the student.
func (l *Link) mayChange(name string) bool {
	return !l.stays(name) && !slices.ContainsFunc(l.Fixed, func(s Setting) bool { return s.Name == name })
}

// Judge says whether results, which have the settings of s, do what the link asks for. It
// returns nil when the link is no exercise.
func (l Link) Judge(s *spec.Spec, results []*reports.Result) *Exercise {
	if l.Goal == "" {
		return nil
	}
	required, err := l.requiredLevel()
	if err != nil {
		panic("live: " + err.Error()) // ParseLink has read it.
	}
	// A link omits empty fields, so a task without a text or a level has the code that earlier releases gave it.
	task := Link{Task: l.Task, Version: costVersion(s.Get("version"))}
	asked := sha256.Sum256([]byte(task.String()))
	e := &Exercise{Code: hex.EncodeToString(asked[:4]), Goal: l.Goal, Fixed: []Fixed{}, Runs: summary.JudgeRuns(l.Bounds(), results, l.mayChange)}
	if required != history.NoLevel {
		e.Requires = webtext.Guarantee(required)
	}
	reachedSerializably := false
	for i, r := range results {
		reached := e.Runs[i].Verdict == gate.Met
		isolation := judgeIsolation(r.Isolation, required)
		e.Isolation = append(e.Isolation, isolation)
		e.Undecided = e.Undecided || e.Runs[i].Verdict == gate.Inconclusive && isolation.Allowed
		e.Solved = e.Solved || reached && isolation.Allowed
		reachedSerializably = reachedSerializably || reached && isolation.Weakness == ""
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
		e.Undecided = e.Undecided && now == f.Value
	}
	e.Undecided = e.Undecided && !e.Solved
	e.Weakened = e.Solved && !reachedSerializably
	switch {
	case e.Undecided:
		e.Verdict = "not solved, since the result is inconclusive"
	case !e.Solved:
		e.Verdict = "not solved"
	case !e.Weakened:
		e.Verdict = "solved"
	case l.Isolation == "":
		e.Verdict = "solved, but isolation was given up"
	default:
		e.Verdict = "solved with weaker isolation, which the exercise allows"
	}
	return e
}
