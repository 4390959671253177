package spec

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"interleave/internal/base/message"
	"interleave/internal/base/settingtable"
	"interleave/internal/base/shell"
	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/peakload"
	"interleave/reports/result"
)

const subjectToName = "subject-to"

// clientsField returns the setting clients, which is a number or result.PeakLoad.
func clientsField() Field {
	f := intField(Field{
		Name: "clients", Group: groupClients, alternatives: usualValues, Min: 1, Max: maxClients, load: true,
		keyword: result.PeakLoad,
		Help:    "number of concurrent clients (threads, terminals, connections or users), each running one request at a time, or peak for the number with the highest throughput; in an open loop, the maximum number of requests in service",
	}, func(r *Run) *int { return &r.Clients })
	setNumber, getNumber := f.set, f.get
	f.set = func(r *Run, s string) error {
		peak := strings.EqualFold(s, result.PeakLoad)
		if peak {
			s = settingtable.Default(f.Name)
		}
		err := setNumber(r, s)
		if err == nil {
			r.Peak = peak
		}
		return err
	}
	f.get = func(r *Run) string {
		if r.Peak {
			return result.PeakLoad
		}
		return getNumber(r)
	}
	return f
}

func subjectToField() Field {
	f := textField(Field{
		Name: subjectToName, Group: groupClients, Want: `a condition such as "p99 < 50ms"`,
		single: true, load: true,
		Help: `a condition that the load must meet, such as "p99 < 50ms"; may be repeated`,
	}, func(r *Run) *string { return &r.SubjectTo })
	f.set = func(r *Run, s string) error {
		all, err := parseCondition(s)
		if err == nil {
			r.SubjectTo = all.String()
		}
		return err
	}
	return f
}

// parseCondition is like peakload.ParseCondition, but its error names the setting.
func parseCondition(text string) (metric.Conjunction, error) {
	all, err := peakload.ParseCondition(text)
	if err != nil {
		return nil, message.ErrorIn(subjectToName, "%q: %w", text, err)
	}
	return all, nil
}

// AtLoad returns the run that a search for peak load reports for r, given the number of clients that it found. The
// minimum warm-up and window follow the load, unless they were given.
func AtLoad(r *Run, clients int) Run {
	at := r.Clone()
	at.Clients, at.Peak, at.SubjectTo = clients, false, ""
	rescaleLength(r, &at)
	at.origin = newOrigin(&at, r.Given())
	return at
}

// AtPeak is the inverse of AtLoad: it returns the run that asks for the search which has found the load of r.
func AtPeak(r *Run, found *result.Peak) Run {
	// A minimum that was given can equal the default at the peak, so only the command of the search tells them apart.
	atLoad, search := *r, shell.ParseCommand(found.Command)
	for _, name := range []string{extendWarmup, extendRequests} {
		if search.Has(name) {
			atLoad.origin.give(name)
		}
	}
	at := atLoad.Clone()
	at.Clients, at.Peak, at.SubjectTo = baseClients, true, found.SubjectTo
	at.Shorten = at.Shorten && !search.Has(shortenName) // A run with few clients does not store that it was false.
	rescaleLength(&atLoad, &at)
	return at
}

// rescaleLength gives changed the default minimums of its warm-up and window, except those that were given for r.
func rescaleLength(r, changed *Run) {
	automatic := map[string]bool{extendWarmup: r.Length().ExtendsWarmup(), extendRequests: r.Length().ExtendsRequests()}
	for _, name := range []string{extendWarmup, extendRequests} {
		f, _ := fieldNamed(name)
		if isDefault := f.get(r) == f.minimumAtPeak(r) && !r.origin.gives(name); automatic[name] && isDefault {
			_ = f.set(changed, f.minimumAtPeak(changed)) // a default is valid
		}
	}
	setExtension(changed, r.Length().ExtendsWarmup(), r.Length().ExtendsRequests())
}

// minimumAtPeak returns the default of warmup or requests in a run that asks for its peak, or is at it.
func (f *Field) minimumAtPeak(r *Run) string {
	if f.Name != extendRequests || r.Peak {
		return f.defaultIn(r)
	}
	least := peakload.Requests
	if r.Length().PoolsSeeds() {
		least /= PooledSeeds
	}
	usual, _ := strconv.Atoi(f.defaultIn(r))
	return strconv.Itoa(max(usual, least))
}

// checkPeak rejects a search for peak load among runs that have no steady throughput in a closed loop.
func (v *validator) checkPeak() error {
	r := v.run
	switch info := workloadInfo(r.Workload); {
	case !r.Peak:
		return nil
	case r.Rate > 0:
		return conflictf([]string{"clients", "rate"}, "peak cannot be used with rate %v, which fixes the throughput: want rate 0%v",
			r.Rate, message.Either(message.Sprintf(", or %v to find the highest rate", message.Option("until")), nil))
	case r.Faults().Any():
		return conflictf([]string{"clients", "fault", "crash"}, "peak cannot be used with faults, under which throughput is not steady: want a number, such as the peak without faults")
	case r.PerClient > 0:
		return conflictf([]string{"clients", "per-client"}, "peak cannot be used with per-client %d, which ends the load before throughput is steady: want per-client 0", r.PerClient)
	case r.DedicatedClients:
		return conflictf([]string{"clients", dedicatedName}, "peak cannot be used with dedicated clients, whose mix of commits changes with the load: want a number, or a list to sweep")
	case info.Clients > 0 || info.Requests > 0:
		return inapplicablef("clients", "workload", "peak cannot be used with workload %s, which has a fixed set of requests: want a number", r.Workload)
	}
	all, err := parseCondition(r.SubjectTo)
	for _, m := range all.Metrics() {
		if err := checkConditionMetric(r, m); err != nil {
			return message.ErrorIn(subjectToName, "%w", err)
		}
	}
	return err
}

// checkConditionMetric rejects a metric that the runs of a search for peak load do not measure.
func checkConditionMetric(r *Run, m metric.Metric) error {
	switch {
	case m.Faults || m.NeedsBaseline():
		return fmt.Errorf("%s is measured only under faults: want a metric such as p99", m)
	case m.Total:
		return fmt.Errorf("%s grows with the length of a run, which varies with the load: want a metric such as p99 or %[1]s/commit", m)
	default:
		return CheckMetricScope(r, m)
	}
}

// CheckMetricScope rejects a metric of a transaction class, a zone or a finite workload that the run does not report.
func CheckMetricScope(r *Run, m metric.Metric) error {
	if m.Name == metric.Makespan && (r.Length().FiniteRequests() == 0 || r.Warmup > 0) {
		return message.Errorf("%s needs a finite workload: want %v and no warm-up", m, message.Setting("per-client"))
	}
	if m.Name == metric.Missed && r.Deadline == "" {
		return message.Errorf("%s is measured only with a deadline: want %v", m, message.Setting(deadlineName))
	}
	if m.NeedsZones() {
		return m.CheckZones(r.Geography().ReportedZones())
	}
	if m.OfPhase() {
		return m.CheckPhases(r.Timetable().Measured(r.Warmup))
	}
	w, err := r.Traffic().NewWorkload()
	if err != nil {
		return nil // Validate reports it
	}
	return m.CheckClass(slices.Concat(w.Classes(), r.Geography().ReportedLocalities()))
}
