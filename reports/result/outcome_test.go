package result

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/outcome"
	"interleave/reports/result/note"
)

func TestFailedRequestsHideLatencies(t *testing.T) {
	for _, c := range []struct {
		run    Result
		failed float64
		hidden string
	}{
		{Result{Committed: 400, RolledBack: 600}, 0, ""},
		{Result{Committed: 990, GivenUp: 10}, 0.01, "p99.9"},
		{Result{Committed: 988, GivenUp: 4, TurnedAway: 4, RolledBack: 4, Errors: 4}, 0.012, "p99 p99.9 max"},
		{Result{Committed: 400, RolledBack: 600, Errors: 600}, 0.6, "mean p50 p99 p99.9 max"},
	} {
		r := &c.run
		r.Verdict = VerdictOK
		hidden := slices.DeleteFunc(strings.Fields("mean p50 p99 p99.9 max"), func(name string) bool { return r.CensoredBy(metric.Latency(name)) == 0 })
		if failed, _ := r.Measure(metric.All, metric.Failed); failed != c.failed || strings.Join(hidden, " ") != c.hidden {
			t.Errorf("a failed share of %v hides %v, want %v and %s", failed, hidden, c.failed, c.hidden)
		}
	}
}

func TestStuckRequestsHideLatencies(t *testing.T) {
	for _, c := range []struct {
		verdict Recovery
		stuck   uint64 // of 1,000 requests
		hidden  string
	}{
		{Recovered, 600, ""},
		{StillDegraded, 0, ""},
		{StillDegraded, 1, "max"},
		{Draining, 10, "p99.9 max"},
		{Draining, 11, "p99 p99.9 max"},
		{StillDegraded, 600, "mean p50 p99 p99.9 max"},
	} {
		r := &Result{Verdict: VerdictOK, Committed: 1000 - c.stuck, Unfinished: c.stuck}
		r.Starvation = &Starvation{Rule: RuleOvertaken, Late: c.stuck, LateUnfinished: c.stuck}
		r.SetAvailability(&Availability{Faults: []Fault{{}}, Verdict: c.verdict})
		hidden := slices.DeleteFunc(strings.Fields("mean p50 p99 p99.9 max"), func(name string) bool { return r.CensoredBy(metric.Latency(name)) == 0 })
		if strings.Join(hidden, " ") != c.hidden {
			t.Errorf("%s with %d stuck requests hides %v, want %q", c.verdict, c.stuck, hidden, c.hidden)
		}
	}
}

func TestFlagsFollowTheRecovery(t *testing.T) {
	for verdict, want := range map[Recovery]string{
		Recovered: "ok false false", Draining: "not-recovered false false", Collapsed: "collapsed true false", Overloaded: "overloaded true true",
	} {
		r := &Result{Verdict: VerdictOK, Committed: 100}
		r.Evidence().Backlog.Grows = true
		r.SetAvailability(&Availability{Faults: []Fault{{}}, Verdict: verdict})
		if got := fmt.Sprintf("%s %v %v", r.Outcome().Kind(), r.Unstable(), r.Overloaded()); got != want || (r.Unsteady() != "") != r.Unstable() {
			t.Errorf("%s: got %s and %q, want %s", verdict, got, r.Unsteady(), want)
		}
	}
}

func TestFlagsFollowTheEvidence(t *testing.T) {
	r := &Result{Verdict: VerdictOK, Committed: 100}
	r.Evidence().Drifts = true
	if r.Outcome() != outcome.Trend || r.Unsteady() != note.DriftingLatency || r.Unstable() {
		t.Errorf("a drift gives %s, %q and %v", r.Outcome().Kind(), r.Unsteady(), r.Unstable())
	}
	r.Evidence().Disturbed = true
	if r.Outcome() != 0 || r.Unsteady() != "" || !r.Evidence().Drifts {
		t.Errorf("a disturbed run gives %s and %q, from %+v", r.Outcome().Kind(), r.Unsteady(), r.Evidence())
	}
}
