package diagnosis

import (
	"strings"
	"testing"
	"time"

	"interleave/internal/kernel/fault"
	"interleave/nodes"
	"interleave/reports/result"
)

func plan(t *testing.T, text string) fault.Plan {
	t.Helper()
	p, err := fault.Parse(text)
	if err != nil {
		t.Fatal(err)
	}
	return p
}

func TestFaults(t *testing.T) {
	crash := plan(t, "crash:n1@3s")
	expect(t, "the run ended after 2s", func(r *run) { r.Faults.NotStarted, r.Faults.Elapsed = crash, 2*time.Second })
	early := threshold(t, "use --warmup 500ms", 1000*ms, 999*ms, func(r *run, at time.Duration) {
		r.Faults.Explicit, r.Faults.Log = true, []fault.Record{{Fault: crash[0], Start: at}}
	})
	expect(t, "had no effect", early, func(r *run) { r.Faults.Log[0].NoEffect = true })

	timeouts := threshold(t, "use --rpc-timeout 300ms", 0, 1, func(r *run, n int) { r.Faults.FalseTimeouts = n })
	expect(t, "use --rpc-timeout 1s", timeouts, func(r *run) { r.Faults.DefaultRPCTimeout = time.Second })

	jump := threshold(t, "stale reads are possible", 49*ms, 50*ms, func(r *run, back time.Duration) {
		r.Faults.Log = []fault.Record{{Fault: fault.Fault{Kind: fault.ClockJump, Value: -float64(back)}, Nodes: []int{0}}}
	})
	expect(t, "reads are safe", jump, func(r *run) { r.Settings.LeaderReads = nodes.ReadIndex })
}

func TestClockBound(t *testing.T) {
	for _, c := range []struct {
		clock     Clock
		verdict   result.Verdict
		note, why string
	}{
		{Clock{Offset: ms, Bound: ms}, result.VerdictOK, "", ""},
		{Clock{Offset: ms + 1, Bound: ms}, result.VerdictOK, "is not guaranteed", ""},
		{Clock{Offset: ms + 1, Bound: ms, OnlyFreshness: true}, result.VerdictStalled, "reads may be stale", ""},
		{Clock{Offset: ms + 1, Bound: ms}, result.VerdictStaleRead, "", "at most 1ms"},
	} {
		res := &result.Result{Verdict: c.verdict}
		ExplainClock(res, c.clock)
		endsIn := func(got, want string) bool { return strings.HasSuffix(got, want) && (got == "") == (want == "") }
		if !endsIn(strings.Join(res.Notes, ""), c.note) || !endsIn(res.Why, c.why) || res.Verdict != c.verdict {
			t.Errorf("%+v: verdict %s (%s), notes %q", c, res.Verdict, res.Why, res.Notes)
		}
	}
}
