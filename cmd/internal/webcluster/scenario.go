package webcluster

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"interleave/cmd/internal/weblink"
	"interleave/internal/kernel/fault"
	"interleave/reports/analysis/replay"
	"interleave/txnproto"
)

// A scenario strikes the coordinator of one transaction at one point of its commit. It finds both in the run without
// faults, so it holds under any costs.
type scenario struct {
	name, title, question string

	kind    string // of the fault, or ""
	instant func(*history, *record) time.Duration
	// unreplicated says that the scenario has one replica of each shard. The others need enough to elect a new leader.
	unreplicated bool
}

const (
	crashQuestion   = "What happens to a transaction when its coordinator crashes?"
	defaultScenario = 2
)

var scenarios = []scenario{
	{name: "commit", title: "No fault", question: "How does a transaction commit on replicated shards?"},
	{name: "crash-before", title: "Crash before the decision is replicated", question: crashQuestion, kind: "crash", instant: (*history).beforeReplication},
	{name: "crash-after", title: "Crash after the decision is replicated", question: crashQuestion, kind: "crash", instant: (*history).afterReplication},
	{
		name: "minority", title: "Leader in a minority partition", question: "Can a leader commit when it is cut off from the majority?",
		kind: "partition", instant: (*history).beforeReplication,
	},
	{
		name: "unreplicated", title: "Coordinator without replicas", question: "What happens when a coordinator without replicas crashes?",
		kind: "crash", instant: (*history).beforeReplication, unreplicated: true,
	},
}

// scenarioSettings give a run that is slow and small enough to follow.
const scenarioSettings = "protocol=2pl&workload=bank&distribution=uniform&keys=12&clients=4&network=5ms&duration=5s"

func scenarioNamed(name string) (*scenario, error) {
	var names []string
	for i := range scenarios {
		if scenarios[i].name == name {
			return &scenarios[i], nil
		}
		names = append(names, scenarios[i].name)
	}
	return nil, fmt.Errorf("link: scenario %q is not allowed: want one of %s", name, strings.Join(names, ", "))
}

// complete adds the scenario's settings to those of a link, which take precedence.
func (s *scenario) complete(given []weblink.Field) []weblink.Field {
	own, _ := weblink.Parse(scenarioSettings) // It is a valid constant.
	if s.unreplicated {
		own = append(own, weblink.Field{Name: "replicas", Value: "1"})
	}
	if workload := weblink.Value(given, "workload"); workload != "" && workload != "bank" {
		own = slices.DeleteFunc(own, func(f weblink.Field) bool { return f.Name == "distribution" || f.Name == "keys" })
	}
	own = slices.DeleteFunc(own, func(f weblink.Field) bool { return weblink.Value(given, f.Name) != "" })
	return append(own, given...)
}

// fits reports whether the scenario's title is true of a cluster with that many replicas of each shard.
func (s *scenario) fits(replicas int) bool {
	return s.kind == "" || s.unreplicated && replicas == 1 || !s.unreplicated && replicas >= 3
}

func (r *request) question() string {
	switch {
	case r.scenario != nil && (r.scenario.kind != "" || r.run.Geography().ReplicasOfShard() > 1): // That without a fault asks about replicas.
		return r.scenario.question
	case len(r.plan) == 0:
		return "What happens to a transaction while no node fails?"
	default:
		return "What happens to a transaction when a node fails?"
	}
}

// planScenario chooses the scenario's transaction, and adds its fault.
func (r *request) planScenario(ctx context.Context) error {
	h, err := r.record(ctx)
	if err != nil {
		return err
	}
	t := h.typicalCommit()
	if t == nil {
		return errors.New("the scenario needs a transaction that writes and commits, and this run has none after its first two fifths")
	}
	s, d := r.scenario, t.decision()
	if !s.fits(len(h.Replicas[0])) {
		r.scenario = nil
	}
	if r.txn == 0 {
		r.txn = t.Txn
	}
	if s.kind == "" {
		return nil
	}
	f, err := r.newFault(s.kind, d.Node, s.instant(h, d))
	if err != nil {
		return err
	}
	return r.setLongerPlan(fault.Plan{f}, f)
}

// typicalCommit returns the first committed transaction, after two fifths of the run, that has a participant in doubt on
// another node than its coordinator. Failing that, it returns the first that logs a decision, or nil.
func (h *history) typicalCommit() (fallback *transaction) {
	for i := range h.Attempts {
		t := h.transaction(h.Attempts[i].Txn)
		d := t.decision()
		if t.Begin < h.End*2/5 || t.Outcome != txnproto.Committed || d == nil || !d.isCommitted() {
			continue
		}
		if slices.ContainsFunc(t.doubts, func(doubt *replay.Doubt) bool {
			return doubt.Holders[0].Node != d.Node && len(doubt.Holders[0].Writes) > 0
		}) {
			return t
		}
		if fallback == nil {
			fallback = t
		}
	}
	return fallback
}

// beforeReplication returns an instant at which a leader has begun to log a record, and has sent it to nobody. If there is
// no such instant, it returns the one before the record.
func (h *history) beforeReplication(r *record) time.Duration {
	end := min(r.appended, h.End)
	if sent := h.appendsOf(r); len(sent) > 0 {
		end = min(end, sent[0].Begin-sent[0].Delay)
	}
	if end-r.proposed <= time.Microsecond {
		return r.proposed.Truncate(time.Microsecond)
	}
	return roundBetween(r.proposed, end)
}

// afterReplication returns an instant at which a majority has a record, and the leader does not yet know that.
// REQUIRES: the record is committed.
func (h *history) afterReplication(r *record) time.Duration {
	followers := h.majority(r.Shard) - 1
	if followers == 0 || len(r.copies) < followers {
		return justAfter(r.committed)
	}
	return roundBetween(r.copies[followers-1].at, r.committed)
}

// roundBetween returns a time with few digits, strictly between two others if they are a microsecond apart.
func roundBetween(from, to time.Duration) time.Duration {
	for unit := time.Millisecond; unit > time.Microsecond; unit /= 10 {
		if t := ((from + to) / 2).Round(unit); from < t && t < to {
			return t
		}
	}
	return justAfter(from)
}

// justAfter returns the first whole microsecond after t. A fault precedes the other events of its own instant.
func justAfter(t time.Duration) time.Duration { return t.Truncate(time.Microsecond) + time.Microsecond }
