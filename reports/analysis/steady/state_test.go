package steady

import (
	"slices"
	"testing"

	"interleave/reports/analysis/outcome"
	"interleave/reports/finding"
	"interleave/reports/result"
	"interleave/reports/result/note"
)

// runOf returns a run in the state that a letter stands for.
func runOf(letter rune) *result.Result {
	r := &result.Result{Spec: []byte(`{"clients":10}`), Verdict: result.VerdictOK, Committed: 400, WindowNS: 100}
	switch letter {
	case 'w':
		r.AddNotes(finding.Note(finding.ShortWindow, note.Args{}))
	case 'u':
		r.Evidence().Drifts = true
	case 't':
		r.Evidence().Backlog.Grows, r.OldestNS = true, 100
	case 'X':
		r.Evidence().Backlog.Grows = true
	case 'S':
		r.Verdict = result.VerdictStalled
	case 'F':
		r.Verdict = result.VerdictIsolation
	}
	return r
}

func TestStateOfSeeds(t *testing.T) {
	for _, c := range []struct {
		seeds     string
		kind      outcome.Outcome
		evidence  int
		sustained bool
	}{
		{"", 0, -1, true},
		{".", 0, -1, true},
		{".w.", 0, -1, true},
		{".w", outcome.ShortWindow, 1, true},
		{"u..", 0, -1, true},
		{"uw.", outcome.ShortWindow, 1, true},
		{"wuu.", outcome.Trend, 1, true},
		{"uu.t.", outcome.TooShort, 3, false},
		{"t..XX", outcome.GrowingBacklog, 3, false},
		{"..S", outcome.NoProgress, 2, false},
		{".F", 0, -1, false},
	} {
		var runs []*result.Result
		for _, letter := range c.seeds {
			runs = append(runs, runOf(letter))
		}
		s := Of(runs...)
		if s.Outcome&Steadiness != c.kind || s.Sustained() != c.sustained || slices.Index(runs, s.Evidence) != c.evidence {
			t.Errorf("%q: got %+v", c.seeds, s)
		}
	}
}

func TestSaturation(t *testing.T) {
	for _, c := range []struct {
		seconds                           int64
		committed, unfinished, turnedAway uint64
		saturated                         bool
	}{
		{1, 85, 1, 0, false}, // only 86 of the expected 100 requests arrived
		{1, 85, 15, 0, true},
		{1, 85, 1, 14, true},
		{1, 0, 0, 0, true},
		{100, 8500, 1, 0, true},
		{100, 9000, 1000, 0, false},
		{100, 8999, 1001, 0, true},
		{1, 81, 9, 0, false},
		{1, 81, 10, 0, true},
		{1, 60, 1, 0, false}, // four standard deviations
		{1, 59, 1, 0, true},
	} {
		r := &result.Result{
			Spec: []byte(`{"rate":100}`), Verdict: result.VerdictOK, WindowNS: c.seconds * 1e9,
			Committed: c.committed, Unfinished: c.unfinished, TurnedAway: c.turnedAway,
		}
		if s := Of(r); (s.Saturated == r) != c.saturated || s.Sustained() == c.saturated {
			t.Errorf("%+v: got %+v", c, s)
		}
	}
}

func TestTooShortToBeCalledUnstable(t *testing.T) {
	openLoop := func(unfinished, turnedAway uint64) func(*result.Result) {
		return func(r *result.Result) {
			r.Spec = []byte(`{"clients":10,"rate":1}`)
			r.Unfinished, r.TurnedAway = unfinished, turnedAway
		}
	}
	slowClass := func(meanNS int64, starving uint64) func(*result.Result) {
		return func(r *result.Result) {
			r.Committed, r.WindowNS, r.OldestNS = 4000, 4000, 5000
			r.Classes = []result.Class{{}, {Latency: result.Latency{MeanNS: meanNS}, Starvation: &result.Starvation{LateUnfinished: starving}}}
		}
	}
	for _, c := range []struct {
		name   string
		change func(*result.Result)
		want   bool
	}{
		{"under 400 requests per client", func(r *result.Result) { r.Committed = 3999 }, true},
		{"400 requests per client", func(r *result.Result) { r.Committed = 4000 }, false},
		{"under 400 latencies of the starving class", slowClass(11, 1), true},
		{"400 latencies of the starving class", slowClass(10, 1), false},
		{"a slow class that does not starve", slowClass(11, 0), false},
		{"a class that never commits", slowClass(0, 1), false},
		{"at its peak", func(r *result.Result) { r.Peak = &result.Peak{Clients: 2} }, true},
		{"livelocked", func(r *result.Result) { r.Verdict = result.VerdictLivelocked }, false},
		{"background writes", func(r *result.Result) { r.OldestNS = 25 }, false},
		{"young but starved", func(r *result.Result) { r.OldestNS, r.Starvation.LateUnfinished = 25, 1 }, true},
		{"retry buffers", func(r *result.Result) { r.Unfinished = 100 }, true},
		{"queue of three deviations", openLoop(60, 0), true},
		{"longer queue", openLoop(61, 0), false},
		{"full queue", openLoop(10, 1), false},
	} {
		r := &result.Result{
			Spec: []byte(`{"clients":10}`), Verdict: result.VerdictOK, Starvation: &result.Starvation{},
			Committed: 400, Unfinished: 10, WindowNS: 100, OldestNS: 26,
		}
		r.Evidence().Backlog.Grows = true
		c.change(r)
		if s := Of(&result.Result{}, r, &result.Result{}); s.Has(outcome.TooShort) != c.want || !s.BacklogGrows() || s.Evidence != r {
			t.Errorf("%s: got %+v", c.name, s)
		}
		if r.Evidence().Backlog.Grows = false; Of(r).Has(outcome.TooShort) {
			t.Errorf("%s: a stable run is too short", c.name)
		}
	}
}
