package cli

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"interleave/reports"
	"interleave/reports/analysis/percentile"
	"interleave/reports/finding"
	"interleave/reports/result"
	"interleave/reports/result/fake"
	"interleave/reports/result/note"
	"interleave/sim"
	"interleave/sim/spec"
	"interleave/txnproto/engine/wire"
)

// A caveatExample compares 2pl with occ, which seems to be better but has a flaw.
type caveatExample struct {
	flaw        func(*reports.Result)
	rate        int
	metric      string // one for which lower is better, or "" for throughput
	classes     string // the setting, if the metric is that of a class; it then needs several seeds
	deadline    string // the setting, by which a search chooses its metric
	peak        bool
	freshKeys   bool
	both        bool   // the rival has the flaw too
	oneProtocol bool   // the rival is occ too, with another commit protocol
	tuned       string // takes the place of occ in tune, which has the isolation level from the settings
}

func endsIn(state result.Recovery) func(*reports.Result) {
	return func(r *reports.Result) {
		fake.AddFault(r, result.Availability{Backlog: &result.Backlog{Verdict: state}})
	}
}

var caveatExamples = map[note.Kind]caveatExample{
	finding.ClientLimit:     {rate: 500, flaw: func(r *reports.Result) { r.Breakdown[wire.PartAdmission] = r.Breakdown[wire.PartNetwork] }},
	finding.Failed:          {flaw: func(r *reports.Result) { r.Verdict, r.Why = reports.VerdictIsolation, "a lost update" }},
	finding.Unstable:        {flaw: func(r *reports.Result) { transient(r); r.Evidence().Backlog.Grows = true }},
	finding.ShutOut:         {flaw: shutsOut},
	finding.Collapsed:       {flaw: endsIn(result.Collapsed)},
	finding.NotRecovered:    {flaw: endsIn(result.Draining)},
	finding.NoPeak:          {peak: true, flaw: func(r *reports.Result) { r.Peak.Shape = result.PeakNone }},
	finding.MissingClass:    {flaw: longRequests(0, 0, 5000)},
	finding.GivenUp:         {flaw: longRequests(3000, 2000, 0)},
	finding.RolledBack:      {flaw: longRequests(3000, 0, 2000)},
	finding.OtherMix:        {flaw: longRequests(1000, 0, 0)},
	finding.FewerWrites:     {oneProtocol: true, flaw: func(r *reports.Result) { r.Classes[1].OpsMean, r.Resources.LogEntries = 1, 0 }},
	finding.Weaker:          {tuned: "si", flaw: func(r *reports.Result) { r.Isolation.Promised = "snapshot" }},
	finding.Unlogged:        {flaw: func(r *reports.Result) { r.Execution = &result.Execution{Unlogged: true} }},
	finding.Async:           {flaw: func(r *reports.Result) { r.RegionLoss = &result.RegionLoss{Transactions: 5} }},
	finding.HiddenGroup:     {flaw: func(r *reports.Result) { r.Zones.Clients[0].Committed, r.Zones.Clients[1].Committed = 9500, 500 }},
	finding.UnequalSettings: {flaw: func(r *reports.Result) { r.Execution.Commit = "coordinator-log" }},
	finding.TradeOff:        {metric: "short.p99", classes: "short:1;long:1:ops=9", flaw: func(r *reports.Result) { r.Classes[1].Latency.P99NS *= 10 }},
	finding.OneSeed: {both: true, flaw: func(r *reports.Result) {
		fake.AddFault(r, result.Availability{Backlog: &result.Backlog{Verdict: result.Draining}})
	}},
	finding.TooShort: {flaw: func(r *reports.Result) {
		transient(r)
		r.Evidence().Backlog.Grows, r.Starvation, r.Classes[1].Starvation = true, &result.Starvation{Unfinished: 1, LateUnfinished: 1}, &result.Starvation{Unfinished: 1, LateUnfinished: 1}
	}},
	finding.LongerDeadline: {both: true, deadline: "50ms", flaw: func(r *reports.Result) {
		r.Misses = &result.Misses{}
		for _, k := range []*result.Class{&r.Classes[0], &r.Classes[1], &r.Zones.Clients[0], &r.Zones.Clients[1]} {
			k.Latency.MaxNS = 1e8
			k.LatencyHistogram = percentile.Of(slices.Repeat([]int64{1e8}, 5000)...).Encode()
		}
		if r.Protocol() == "2pl" {
			r.Classes[1].Misses = &result.Misses{DeadlineNS: 5e7}
		}
	}},
	finding.KeyHints:      {flaw: func(r *reports.Result) { r.AddNotes(finding.Note(finding.KeyHints, note.Args{Subject: "mine"})) }},
	finding.FreeDecisions: {flaw: func(r *reports.Result) { r.AddNotes(finding.Note(finding.FreeDecisions, note.Args{Subject: "mine"})) }},
	finding.FewerLatches: {both: true, flaw: func(r *reports.Result) {
		if r.Protocol() == "2pl" {
			r.Resources.LatchedSteps, r.Resources.LatchWaitNS = []string{"releases"}, r.WindowNS
		}
	}},
	finding.NoFault: {flaw: func(r *reports.Result) { r.AddNotes(finding.Note(finding.NoFault, note.Args{Duration: time.Minute})) }},
	finding.Errors: {both: true, flaw: func(r *reports.Result) {
		r.RolledBack, r.Errors, r.Classes[1].RolledBack, r.Classes[1].Errors = 900, 900, 900, 900
	}},
	finding.Overloaded: {flaw: func(r *reports.Result) {
		r.Classes[1].Starvation = lateRequests(4000)
		r.Starvation = lateRequests(4000)
	}},
	finding.FreshKeys: {freshKeys: true, flaw: func(r *reports.Result) { r.AbortRatio = max(r.AbortRatio, 0.4) }},
	finding.LastingLoss: {flaw: func(r *reports.Result) {
		fake.AddFault(r, result.Availability{Verdict: result.Recovered, RecoveryNS: new(int64(1e9)), LastingLoss: &result.LastingLoss{Before: 10, After: 8}})
	}},
	finding.NeverRan: {flaw: func(r *reports.Result) {
		inPilot := &result.Starvation{Threshold: &result.Threshold{UncontendedNS: 1e6}}
		r.Classes = append(r.Classes, result.Class{Name: "rare", Starvation: inPilot})
	}},
	finding.PhaseBacklog: {flaw: func(r *reports.Result) {
		r.Phases = []result.Phase{{Class: result.Class{Name: "sale"}, ToNS: r.WindowNS, Backlog: &result.PhaseBacklog{After: 900, LastsNS: 1e9, Drained: true}}}
	}},
	finding.PhaseChange: {flaw: func(r *reports.Result) {
		endsIn(result.Draining)(r)
		r.Phases = []result.Phase{{Class: result.Class{Name: "calm"}, ToNS: 1e9}, {Class: result.Class{Name: "sale"}, FromNS: 1e9, ToNS: 2e9}}
	}},
	finding.OwnHotSets: {flaw: func(r *reports.Result) {
		r.Phases = []result.Phase{{Class: result.Class{Name: "moving"}, ToNS: r.WindowNS, Settings: map[string]string{"distribution": "moving-hotspot"}}}
		fake.StoreAs(r, "0.10.0")
	}},
	finding.Unsteady:        {flaw: transient},
	finding.ShortWindow:     {flaw: func(r *reports.Result) { r.AddNotes(finding.Note(finding.ShortWindow, note.Args{})) }},
	finding.LowerBound:      {peak: true, flaw: func(r *reports.Result) { r.Peak.Shape = result.PeakRising }},
	finding.MissedCondition: {peak: true, flaw: func(r *reports.Result) { r.AbortRatio = 0.6 }},
	finding.Undefined:       {metric: "p99", flaw: func(r *reports.Result) { r.Latency, r.Committed = result.Latency{}, 0 }},
	finding.UnequalLength: {metric: "deadlocks", flaw: func(r *reports.Result) {
		r.Committed, r.Classes[0].Committed, r.Classes[1].Committed, r.WindowNS = 5000, 2500, 2500, r.WindowNS/2
	}},
}

func lateRequests(n uint64) *result.Starvation {
	return &result.Starvation{Rule: result.RuleOvertaken, Late: n, OverThreshold: n}
}

// keys returns the value of distribution, and any further setting in the given format.
func (e caveatExample) keys(format string) string {
	if e.freshKeys {
		return "zipfian" + fmt.Sprintf(format, "fresh-keys", true)
	}
	return "uniform"
}

// shutsOut makes one client wait throughout the window of a long run.
func shutsOut(r *reports.Result) {
	r.Unfinished, r.OldestNS, r.Starvation = 1, r.WindowNS, &result.Starvation{Rule: result.RuleOvertaken, Unfinished: 1}
	r.Classes[1].Unfinished, r.Classes[1].UnfinishedHistogram = 1, percentile.Of(r.WindowNS).Encode()
	for _, k := range []*result.Class{&r.Classes[0], &r.Classes[1], &r.Zones.Clients[0], &r.Zones.Clients[1]} {
		k.LatencyHistogram = percentile.Of(slices.Repeat([]int64{k.Latency.MaxNS}, int(k.Committed))...).Encode()
	}
}

func transient(r *reports.Result) {
	fake.Unsteady(r)
	r.AddNotes(finding.Note(finding.Unsteady, note.Args{Detail: "throughput declines"}))
}

func longRequests(committed, givenUp, rolledBack uint64) func(*reports.Result) {
	return func(r *reports.Result) {
		long := &r.Classes[1]
		long.Committed, long.GivenUp, long.RolledBack = committed, givenUp, rolledBack
		r.Committed, r.GivenUp, r.RolledBack = r.Classes[0].Committed+committed, givenUp, rolledBack
	}
}

func (e caveatExample) flawless() caveatExample {
	e.flaw, e.tuned = nil, ""
	return e
}

func (e caveatExample) ranking() string {
	if e.deadline != "" {
		return "goodput"
	}
	return cmp.Or(e.metric, "throughput")
}

// sides returns the value of protocol, and any further setting after a separator.
func (e caveatExample) sides(subcommand, separator string) string {
	if e.oneProtocol {
		return "occ" + separator + "commit=parallel,two-phase"
	}
	if strings.HasPrefix(subcommand, "tune") {
		return "2pl," + cmp.Or(e.tuned, "occ")
	}
	return "2pl,occ"
}

// engine fabricates 10,000 commits in two classes and two zones. The abort rate jumps above 24 clients.
func (e caveatExample) engine(_ context.Context, run spec.Run, _ sim.Options) (*reports.Result, error) {
	r := fakeResult(run, reports.VerdictOK)
	rival := run.Protocol == "2pl" || run.Commit == "parallel"
	r.Throughput = map[bool]float64{true: 1000, false: 1500}[rival] + float64(run.Seed%7)
	r.Version, r.Committed, r.WindowNS, r.Deadlocks = sim.Version, 10_000, int64(1e13/r.Throughput), uint64(1e6/r.Throughput)
	r.Isolation = result.Isolation{Promised: "serializable", Found: "serializable"}
	if run.Clients > 24 {
		r.AbortRatio = 1
	}
	group := func(name string, length int64) result.Class {
		ns := length * r.WindowNS / 1000
		return result.Class{Name: name, Committed: 5000, OpsMean: 10, Latency: result.Latency{Count: 5000, MeanNS: ns, P99NS: 2 * ns, SumNS: 5000 * ns}}
	}
	r.Classes = []result.Class{group("short", 1), group("long", 5)}
	r.Zones = &result.Zones{Clients: []result.Class{group("hub", 3), group("far", 3)}}
	r.Latency, r.Breakdown[wire.PartNetwork] = group("", 3).Latency, 1e9
	r.Resources.LogEntries = r.Committed
	r.Execution = &result.Execution{Commit: "two-phase"}
	r.Confidence = result.Confidence{Batches: 20, Throughput: result.Interval{Mean: r.Throughput, Half: 10}}
	if e.peak {
		r = r.AtPeak(result.Peak{Clients: run.Clients, Shape: result.PeakPlateau, SubjectTo: "abort_ratio < 0.5", Command: r.Command})
	}
	if run.Fault != "" && run.Fault != "none" {
		fake.AddFault(r, result.Availability{RecoveryNS: new(int64(1e9))})
	}
	flawed := e.flaw != nil && (!rival || e.both)
	if r.Digest = fmt.Sprint(flawed, rival, run.Seed); flawed {
		e.flaw(r)
	}
	return r, nil
}
