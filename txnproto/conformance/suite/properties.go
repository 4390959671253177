package suite

import (
	"errors"
	"slices"
	"strings"

	"interleave/internal/base/userbug"
	"interleave/txnproto"
	"interleave/txnproto/conformance/property"
	"interleave/txnproto/history"
)

// The properties other than the anomalies. Grading scripts use their names.
const (
	propertyAlone       = "single-transaction"
	propertyRelease     = "release"
	propertySchedules   = "larger-schedules"
	propertyConflicts   = property.Conflicts
	propertyWakeups     = "wakeups"
	propertyStarvation  = "starvation"
	propertyRandom      = "random-runs"
	propertyRecovery    = property.Recovery
	propertyCosts       = "costs"
	propertyDeterminism = "determinism"
)

func (a *Anomaly) property() string { return strings.ReplaceAll(a.Name, " ", "-") }

// New returns the checks of [Hold], and one of determinism, in groups for the command simulate test. The simple ones
// come first. search sets the effort of the random schedules.
func New(p *txnproto.Protocol, search property.Search) (property.Suite, error) {
	x, err := newExplorer(p, search)
	if err != nil {
		return property.Suite{}, err
	}
	all := []property.Property{
		{Name: propertyAlone, Help: "a transaction by itself commits", IsQuick: true},
		{Name: propertyRelease, Help: "a finished transaction blocks nobody", IsQuick: true},
	}
	for _, a := range Anomalies() {
		help := "every interleaving ends, and has no such anomaly"
		if x.level == history.NoLevel {
			help = "every interleaving ends"
		} else if x.level < history.Serializable {
			help = "every interleaving ends, and is " + x.level.String()
		}
		all = append(all, property.Property{Name: a.property(), Help: help, IsAnomaly: true, IsQuick: true})
	}
	all = append(all, []property.Property{
		{Name: propertySchedules, Help: "no violation, endless wait or false deadlock"},
		{Name: propertyConflicts, Help: "no conflict on other keys, no needless deadlock"},
		{Name: propertyWakeups, Help: "a wait ends as soon as its cause does", IsQuick: true},
		{Name: propertyStarvation, Help: "the oldest request survives its conflicts", IsQuick: true},
		{Name: propertyRandom, Help: "long schedules end, and keep the isolation"},
		{Name: propertyRecovery, Help: "schedules with leader changes keep the isolation"},
		{Name: propertyCosts, Help: "it pays for its writes and its timestamps"},
		{Name: propertyDeterminism, Help: "the same calls get the same answers"},
	}...)
	available := append(x.checks(), check{"repeated runs", propertyDeterminism, x.repeats})
	for i := range all {
		own := slices.DeleteFunc(slices.Clone(available), func(c check) bool { return c.property != all[i].Name })
		if all[i].Skipped = x.whySkipped(all[i].Name, own); all[i].Skipped == "" {
			all[i].Check = func() *property.Failure { return firstFailure(own) }
		}
	}
	return property.Suite{Properties: all, Searched: x.searched, Declarations: x.declarations}, nil
}

// whySkipped returns the reason why a property with the given checks does not apply, or "".
func (x explorer) whySkipped(name string, own []check) string {
	switch {
	case x.search.Waives(name):
		return property.Waived
	case x.p.System != nil:
		return "a system needs the whole cluster"
	case len(own) > 0:
		return ""
	case x.search.OnlyRandom && name != propertyRecovery:
		return "it has nothing random"
	case name != propertyRecovery:
		return "it has no method scan"
	default:
		return "it has no method recover"
	}
}

func firstFailure(checks []check) *property.Failure {
	for _, c := range checks {
		userbug.Beat()
		if err := c.runGuarded(); err != nil {
			return describeFailure(c, err)
		}
	}
	return nil
}

// describeFailure returns the failure of a check.
func describeFailure(c check, err error) *property.Failure {
	f := &property.Failure{Check: c.name, Random: c.property == propertyDeterminism, NotExercised: errors.As(err, new(notExercised))}
	if bug, ok := errors.AsType[*userbug.Error](err); ok {
		f.Summary, f.Hang, f.Unrepeatable = bug.Summary, bug.Hang, bug.Unrepeatable
	}
	if anomaly, ok := errors.AsType[anomalyError](err); ok {
		f.Summary = "anomaly: " + anomaly.title
	}
	if failed, ok := errors.AsType[*replayError](err); ok {
		f.Schedule, f.Retry = failed.replay.steps, failed.replay.retry
		f.Steps = failed.replay.onCluster
		f.OnCluster = f.Steps != "" && f.Steps == f.Schedule
	}
	f.Text = strings.Join(wrap(err.Error()), "\n")
	if f.Size = len(strings.Fields(f.Schedule)); f.Size == 0 {
		f.Size = 1 + strings.Count(f.Text, "\n")
	}
	return f
}
