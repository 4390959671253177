package conformance

import (
	"errors"
	"slices"
	"strings"

	"interleave/internal/base/protofile"
	"interleave/internal/base/userbug"
	"interleave/internal/check/property"
	"interleave/sim/rng"
	"interleave/txnproto"
	"interleave/txnproto/history"
	"interleave/txnproto/internal/mockhost"
)

// The properties other than the anomalies. Grading scripts use their names.
const (
	propertyAlone       = "single-transaction"
	propertyRelease     = "release"
	propertySchedules   = "larger-schedules"
	propertyConflicts   = "no-false-conflicts"
	propertyWakeups     = "wakeups"
	propertyStarvation  = "starvation"
	propertyRandom      = "random-runs"
	propertyRecovery    = "recovery"
	propertyCosts       = "costs"
	propertyDeterminism = "determinism"
)

func (a *Anomaly) property() string { return strings.ReplaceAll(a.Name, " ", "-") }

// Properties returns the checks of [Run], and one of determinism, in groups for the command simulate test. The simple
// ones come first. It is part of the simulator's implementation.
func Properties(p *txnproto.Protocol) ([]property.Property, error) {
	return SearchedProperties(p, property.DefaultSearch)
}

// SearchedProperties is Properties with another search of random schedules. It is part of the simulator's implementation.
func SearchedProperties(p *txnproto.Protocol, search property.Search) ([]property.Property, error) {
	e := defaultEffort
	e.search = search
	level, err := history.ParseLevel(p.Promise)
	if err != nil {
		return nil, err
	}
	all := []property.Property{
		{Name: propertyAlone, Help: "a transaction by itself commits"},
		{Name: propertyRelease, Help: "a finished transaction blocks nobody"},
	}
	for _, a := range Anomalies() {
		help := "every interleaving ends, and has no such anomaly"
		if level < history.Serializable {
			help = "every interleaving ends, and is " + level.String()
		}
		all = append(all, property.Property{Name: a.property(), Help: help})
	}
	all = append(all, []property.Property{
		{Name: propertySchedules, Help: "no anomaly, endless wait or false deadlock", Schedules: search.Schedules},
		{Name: propertyConflicts, Help: "transactions on different keys do not conflict"},
		{Name: propertyWakeups, Help: "a waiter that gives up blocks nobody"},
		{Name: propertyStarvation, Help: "the oldest request neither dies nor is wounded"},
		{Name: propertyRandom, Help: "random transactions end, and keep the isolation"},
		{Name: propertyRecovery, Help: "a new leader protects prepared transactions", Schedules: search.Schedules},
		{Name: propertyCosts, Help: "each write costs at least one check"},
		{Name: propertyDeterminism, Help: "the same calls get the same answers"},
	}...)
	available := append(checks(p, level, e), check{
		name: "repeated runs", property: propertyDeterminism, random: true, run: func() error { return repeats(p) },
	})
	for i := range all {
		own := slices.DeleteFunc(slices.Clone(available), func(c check) bool { return c.property != all[i].Name })
		if all[i].Skipped = whySkipped(p, all[i].Name, own); all[i].Skipped == "" {
			all[i].Check = func() *property.Failure { return firstFailure(own) }
		}
	}
	return all, nil
}

// whySkipped returns the reason why a property with the given checks does not apply, or "".
func whySkipped(p *txnproto.Protocol, name string, own []check) string {
	switch {
	case p.System != nil:
		return "a system needs the whole cluster"
	case len(own) > 0:
		return ""
	case name != propertyRecovery:
		return "it has no method scan"
	case p.Sequenced:
		return "no sequenced transaction is in doubt"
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

// supported returns a program for p. If p cannot scan, it reads the first key of each range instead.
func supported(p *txnproto.Protocol, program ops) ops {
	if protofile.Scans(p.Name) {
		return program
	}
	program = slices.Clone(program)
	for i := range program {
		if op := &program[i]; op.Kind == txnproto.Scan {
			op.Kind, op.End = txnproto.Read, 0
		}
	}
	return program
}

// repeats runs random transactions twice, and compares the calls. Their other failures are left to the other checks.
func repeats(p *txnproto.Protocol) error {
	for mix := range mixes {
		for seed := range rng.Seed(2) {
			if mixes[mix].needsSQL && !protofile.Scans(p.Name) {
				continue
			}
			first, _ := runMix(p, 2, mix, seed, 0)
			second, _ := runMix(p, 2, mix, seed, 0)
			if difference := mockhost.Difference(first.Driver, second.Driver); difference != "" {
				return userbug.Nondeterministic(difference)
			}
		}
	}
	return nil
}

// describeFailure returns the failure of a check.
func describeFailure(c check, err error) *property.Failure {
	f := &property.Failure{Check: c.name, Random: c.random, Warning: errors.As(err, new(warning)), NotExercised: errors.As(err, new(notExercised))}
	if bug, ok := errors.AsType[*userbug.Error](err); ok {
		f.Summary, f.Hang, f.Unrepeatable = bug.Summary, bug.Hang, bug.Unrepeatable
	}
	if anomaly, ok := errors.AsType[anomalyError](err); ok {
		f.Summary = "anomaly: " + anomaly.title
	}
	if failed, ok := errors.AsType[*mockhost.RunError](err); ok {
		f.Schedule = failed.Run.Notation()
		err = failed.Err // its calls show the steps
	} else if failed, ok := errors.AsType[*replayError](err); ok {
		f.Schedule, f.Retry = failed.replay.steps, failed.replay.retry
		f.OnCluster = failed.replay.onCluster
	}
	f.Text = strings.Join(wrap(err.Error()), "\n")
	if f.Size = len(strings.Fields(f.Schedule)); f.Size == 0 {
		f.Size = 1 + strings.Count(f.Text, "\n")
	}
	return f
}
