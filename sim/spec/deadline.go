package spec

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"interleave/internal/base/input"
	"interleave/internal/base/message"
	"interleave/internal/base/param"
	"interleave/internal/base/units"
	"interleave/txnproto"
)

const (
	deadlineName = "deadline"
	noDeadline   = "none"
	otherClasses = "others"
	deadlineForm = "a duration such as 200ms, " + noDeadline + ", or CLASS=DURATION,… in which " + otherClasses + " stands for the remaining classes"
)

func deadlineField() Field {
	return Field{
		Name: deadlineName, Group: groupRetry, Kind: KindText, Want: deadlineForm, byClass: true,
		Help: "age at which a request is abandoned, such as 200ms, or long=1s,others=100ms by class; such runs are ranked by goodput",
		get:  func(r *Run) string { return cmp.Or(r.Deadline, noDeadline) },
		set: func(r *Run, s string) error {
			given, err := parseDeadlines(s)
			if err == nil {
				r.Deadline = formatDeadlines(given)
			}
			return err
		},
	}
}

func parseDeadlines(s string) ([]classValue[time.Duration], error) {
	if strings.Contains(s, "=") {
		return parseClassValues(deadlineName, deadlineForm, s, parseDeadline)
	}
	d, err := parseDeadline(s)
	if err != nil {
		return nil, message.ErrorIn(deadlineName, "%q is not allowed: want %s", s, deadlineForm)
	}
	return []classValue[time.Duration]{{otherClasses, d}}, nil
}

func parseDeadline(s string) (time.Duration, error) {
	if strings.EqualFold(s, noDeadline) || input.IsUnlimited(s) {
		return 0, nil
	}
	duration := (&Field{Kind: KindDuration}).declaration()
	v, err := param.Parse(duration, param.Normalize(duration, s))
	return v.Duration, err
}

// formatDeadlines returns the canonical text, which is "" if no class has a deadline.
func formatDeadlines(given []classValue[time.Duration]) string {
	if !slices.ContainsFunc(given, func(v classValue[time.Duration]) bool { return v.value > 0 }) {
		return ""
	}
	if len(given) == 1 && given[0].class == otherClasses {
		return units.Duration(given[0].value)
	}
	var terms []string
	for _, v := range given {
		terms = append(terms, v.class+"="+units.Duration(v.value))
	}
	return strings.Join(terms, ",")
}

// checkDeadlines also refuses a closed loop that abandons requests faster than the nodes can discard them. Its clients
// wait for nothing, so their messages would pile up without bound.
func checkDeadlines(r *Run, w txnproto.Workload) error {
	deadlines, err := r.Traffic().Deadlines(w)
	if err != nil || deadlines == nil || slices.Contains(deadlines, 0) || r.Rate > 0 || r.CPUs == 0 {
		return err
	}
	const messages = 3 // an operation, its abort and the reply
	cpus := max(1, r.CPUs*min(r.Machines, r.Shards))
	// The estimate ignores admission and the workload's own pauses, so it must not refuse a plausible deadline.
	least := min(messages*r.CPUMessage*time.Duration(r.Clients)/time.Duration(cpus), time.Millisecond) - r.Think.Mean()
	if slices.Max(deadlines) >= least {
		return nil
	}
	return deadlineTooShort(r, least)
}

// warnOfShortDeadlines adds a note on the first run that fails checkDeadlineFloor. Releases have accepted such runs, and one
// that piles up too many events ends as livelocked.
func (n *notes) warnOfShortDeadlines(runs []Run) {
	for i := range runs {
		if err := checkDeadlineFloor(&runs[i]); err != nil {
			n.addf("%v", err)
			return
		}
	}
}

// checkDeadlineFloor is like checkDeadlines for nodes that could discard any number of requests, which the simulator cannot.
func checkDeadlineFloor(r *Run) error {
	if r.Deadline == "" || r.Rate > 0 {
		return nil
	}
	const (
		// Below this, a run has so many requests that it is worthwhile only if an operation can finish in time.
		affordable = 10 * time.Microsecond
		// A shard searches the abandoned requests of one client linearly.
		maxPerRoundTrip = 5000
	)
	roundTrip := delaysOf(r).roundTrip
	least := max(minAttemptTimeout, min(roundTrip+r.CPUOp.Mean(), affordable), roundTrip/maxPerRoundTrip) - r.Think.Mean()
	hasty := func(d time.Duration) bool { return d > 0 && d < least }
	given, err := parseDeadlines(r.Deadline)
	if !slices.ContainsFunc(given, func(v classValue[time.Duration]) bool { return hasty(v.value) }) {
		return err // A workload can be slow to build.
	}
	w, err := r.Traffic().NewWorkload()
	if err != nil {
		return err
	}
	deadlines, err := r.Traffic().Deadlines(w)
	slowedByOtherClass := !r.DedicatedClients && slices.ContainsFunc(deadlines, func(d time.Duration) bool { return !hasty(d) })
	if slowedByOtherClass || !slices.ContainsFunc(deadlines, hasty) {
		return err
	}
	return deadlineTooShort(r, least)
}

func deadlineTooShort(r *Run, least time.Duration) error {
	return conflictf([]string{deadlineName, "clients", "think", "cpu-message"},
		"%s lets %s abandon requests faster than the nodes can discard them: want at least %s, or a think time",
		r.Deadline, units.Plural(r.Clients, "client"), units.Duration(least))
}

// Deadlines returns the deadline of each of w's classes, which is 0 if it has none. It returns nil if no class has one.
func (t Traffic) Deadlines(w txnproto.Workload) ([]time.Duration, error) {
	given, err := parseDeadlines(cmp.Or(t.run.Deadline, noDeadline))
	if err != nil {
		return nil, err
	}
	var others time.Duration
	if at := slices.IndexFunc(given, func(v classValue[time.Duration]) bool { return v.class == otherClasses }); at >= 0 {
		others = given[at].value
		given = slices.Delete(given, at, at+1)
	}
	table := slices.Repeat([]time.Duration{others}, len(w.Classes()))
	if err := assignByClass(deadlineName, table, w.Classes(), given); err != nil {
		return nil, err
	}
	if !slices.ContainsFunc(table, func(d time.Duration) bool { return d > 0 }) {
		return nil, nil
	}
	return table, nil
}
