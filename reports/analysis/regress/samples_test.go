package regress

import (
	"fmt"
	"math"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"interleave/reports/result"
)

// expect compares numbers to four digits, which is the precision of a table of Student's t.
func expect[T any](t *testing.T, what any, got, want T) {
	t.Helper()
	if !cmp.Equal(got, want, cmpopts.EquateApprox(2e-4, 1e-12), cmpopts.EquateEmpty()) {
		t.Errorf("%+v: got %+v, want %+v", what, got, want)
	}
}

// plainRun has 1,000 txn/s, a mean latency of 1,000 ns, a p99 of 2,000 ns, and no confidence intervals. settings
// alternates between names and values.
func plainRun(settings string) *result.Result {
	r := &result.Result{
		Command: "simulate run", Version: "0.7.0", Verdict: result.VerdictOK, ValueDigest: "values",
		Committed: 1000, Throughput: 1000, Latency: result.Latency{Count: 1000, MeanNS: 1000, P99NS: 2000}, Starvation: &result.Starvation{},
	}
	var members []string
	for words := strings.Fields(settings); len(words) > 0; words = words[2:] {
		members = append(members, fmt.Sprintf("%q:%q", words[0], words[1]))
		r.Command += " --" + words[0] + " " + words[1]
	}
	r.Spec = []byte("{" + strings.Join(members, ",") + "}")
	return r
}

type edit func(*result.Result)

func edited(edits ...edit) *result.Result { return fiveSeeds(edits...)[0] }

// fiveSeeds returns runs without any variance, so that every change is significant.
func fiveSeeds(edits ...edit) (runs []*result.Result) {
	for seed := range 5 {
		r := plainRun(fmt.Sprint("protocol 2pl seed ", seed+1))
		for _, e := range edits {
			e(r)
		}
		r.Digest = fmt.Sprint(r.Starved, r.ProtocolExtra)
		runs = append(runs, r)
	}
	return runs
}

func rate(x float64) edit { return func(r *result.Result) { r.Throughput = x } }

func p99(ns int64) edit { return func(r *result.Result) { r.Latency.P99NS = ns } }

func commits(n uint64) edit { return func(r *result.Result) { r.Committed = n } }

func starving(share float64) edit {
	return func(r *result.Result) { r.Starved, r.StarvedCount = share, uint64(math.Ceil(1000*share)) }
}

func peakAt(clients int, curve ...result.LoadPoint) edit {
	return func(r *result.Result) {
		r.Peak = &result.Peak{Clients: clients, Shape: result.PeakPlateau, Curve: curve, Command: r.Command}
	}
}

// withError gives every metric this standard error, from 20 batches.
func withError(se float64) edit {
	return func(r *result.Result) {
		i := result.Interval{Half: 2.09302 * se}
		r.Confidence = result.Confidence{Batches: 20, Throughput: i, LatencyNS: i, AbortRatio: i, P99NS: &i, Starved: &i}
	}
}

// outcomes returns the assessments of the first configuration's changed metrics.
func outcomes(rep *Report) map[string]Assessment {
	all := map[string]Assessment{}
	for _, c := range rep.Changed[0].Changes {
		if c.Assessment != NotAssessed {
			all[c.Name] = c.Assessment
		}
	}
	return all
}

func kinds(findings []Finding) (all []FindingKind) {
	for _, f := range findings {
		all = append(all, f.Kind)
	}
	return all
}

func compared(t *testing.T, old, new []*result.Result) *Report {
	t.Helper()
	rep, err := Compare(old, new, Uniform(DefaultTolerance))
	if err != nil {
		t.Fatal(err)
	}
	return rep
}
