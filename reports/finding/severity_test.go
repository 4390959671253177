package finding

import (
	"strings"
	"testing"

	"interleave/reports/analysis/outcome"
	"interleave/reports/result"
	"interleave/reports/result/note"
)

func TestWhatAlwaysInvalidatesAnAnswer(t *testing.T) {
	want := map[note.Kind]Answers{
		Unstable:        HighRate,
		UnequalSettings: Lead, PhaseChange: Lead,
		ShutOut: Lead | HighRate, Collapsed: Lead | HighRate, NotRecovered: Lead | HighRate,
		Failed: ownAnswers, Incomplete: ownAnswers, PooledClasses: ownAnswers, NothingCommitted: ownAnswers, Undercharged: ownAnswers,
		WaitClauseIgnored: ownAnswers, PrioritiesIgnored: ownAnswers,
		NoFault: allAnswers, NeverRan: allAnswers, OwnHotSets: allAnswers, HotSetStatic: allAnswers,
	}
	for _, kind := range Kinds() {
		got := InvalidatedBy(note.Note{Kind: kind})
		if HasCaveats(kind) {
			got = Caveat{Kind: kind, Group: "long"}.Invalidates()
		}
		if got != want[kind] {
			t.Errorf("%s invalidates %04b, want %04b", kind, got, want[kind])
		}
	}
}

func TestSevereCaveats(t *testing.T) {
	plain := Context{Runs: []*result.Result{{}}}
	withDeadlines := Context{Runs: []*result.Result{{Misses: &result.Misses{}}}}
	for _, c := range []struct {
		caveat Caveat
		in     Context
		want   Answers
	}{
		{Caveat{Kind: ClientLimit}, plain, Lead | Defeat},
		{Caveat{Kind: Unstable}, Context{NoneRanked: true}, Lead | HighRate},
		{Caveat{Kind: MissingClass}, plain, ownAnswers},
		{Caveat{Kind: Errors, Value: 0.5}, plain, 0},
		{Caveat{Kind: Errors, Value: 0.51}, plain, Lead | HighRate},
		{Caveat{Kind: GivenUp, Value: 0.5}, plain, 0},
		{Caveat{Kind: GivenUp, Value: 0.51}, plain, Lead | HighRate},
		{Caveat{Kind: GivenUp, Value: 0.51, Group: "long"}, plain, 0},
		{Caveat{Kind: GivenUp, Value: 0.51}, withDeadlines, 0},
		{Caveat{Kind: GivenUp}, Context{Bias: outcome.FailedRequests}, Lead | HighRate},
		{Caveat{Kind: Overloaded}, Context{Bias: outcome.FailedRequests}, 0},
		{Caveat{Kind: Overloaded}, Context{Bias: outcome.LateClass}, Lead | HighRate},
		{Caveat{Kind: Overloaded, Ending: Ending{Verdict: result.Overloaded}}, plain, Lead | HighRate},
		{Caveat{Kind: ShortWindow, Critical: true}, Context{}, Lead | HighRate}, // as read from the report of a search
	} {
		judged := Caveats{c.caveat}.Judged(c.in)[0]
		if got := judged.Invalidates(); got != c.want || (judged.Severity() == Critical) != (c.want != 0) {
			t.Errorf("%+v invalidates %04b, want %04b", c.caveat, got, c.want)
		}
	}
}

func TestCollect(t *testing.T) {
	ranked := func(peak *result.Peak, changesWinner bool, swept ...string) Context {
		return Context{
			Runs: []*result.Result{{Peak: peak}}, Metric: result.ThroughputMetric.Metric, Swept: swept,
			ChangesWinner: func(note.Note) bool { return changesWinner },
		}
	}
	for _, c := range []struct {
		caveats Caveats
		notes   []note.Kind
		in      Context
		want    string
	}{
		{caveats: Caveats{{Kind: Unstable}, {Kind: ShutOut}}, want: "shut-out=critical"},
		{caveats: Caveats{{Kind: Unstable, Side: "other"}, {Kind: ShutOut}}, want: "shut-out=critical unstable=warning"},
		{caveats: Caveats{{Kind: Async}}, notes: []note.Kind{RegionLoss}, want: "region-loss=warning"},
		{caveats: Caveats{{Kind: NoFault}}, notes: []note.Kind{NoFault}, want: "no-fault=critical no-fault=detail"},
		{caveats: Caveats{{Kind: GivenUp}}, notes: []note.Kind{ArrivalsRejected}, want: "given-up=warning arrivals-rejected=warning"},
		{caveats: Caveats{{Kind: GivenUp, Rejected: 1}}, notes: []note.Kind{ArrivalsRejected}, want: "given-up=warning arrivals-rejected=detail"},
		{notes: []note.Kind{NoFault, ShortWindow, HotSetStatic}, want: "no-fault=warning short-window=detail hot-set-static=critical"},
		{notes: []note.Kind{JobsPending, JobsPending, Unmodelled, Unmodelled}, want: "jobs-pending=warning jobs-pending=detail unmodelled=warning unmodelled=warning"},
		{notes: []note.Kind{DesignDeparture, CPUSaturated}, want: "design-departure=info cpu-saturated=warning"},
		{notes: []note.Kind{DesignDeparture, AdmissionSaturated}, in: ranked(nil, true), want: "design-departure=warning admission-saturated=warning"},
		{notes: []note.Kind{DesignDeparture, AdmissionSaturated}, in: ranked(nil, false, "mpl"), want: "design-departure=info admission-saturated=info"},
		{notes: []note.Kind{CPUSaturated, ClientLimit}, in: ranked(&result.Peak{}, false), want: "cpu-saturated=info client-limit=detail"},
	} {
		var notes []note.Note
		for _, kind := range c.notes {
			notes = append(notes, Note(kind, note.Args{}))
		}
		var got []string
		for _, f := range Collect(c.caveats, notes, c.in) {
			got = append(got, string(f.Kind)+"="+f.Severity.String())
		}
		if strings.Join(got, " ") != c.want {
			t.Errorf("got %s, want %s", got, c.want)
		}
	}
}
