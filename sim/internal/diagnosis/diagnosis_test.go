package diagnosis

import (
	"slices"
	"strings"
	"testing"
	"time"

	"interleave/internal/base/message"
	"interleave/internal/base/registry"
	"interleave/internal/base/zones"
	"interleave/reports/analysis/steady"
	"interleave/reports/finding"
	"interleave/reports/result"
	"interleave/reports/result/note"
	"interleave/txnproto/engine/client"
	"interleave/txnproto/engine/wire"
)

const ms = time.Millisecond

// healthy returns a run without notes: 1,000 requests of 10 ms in a window of one second.
func healthy() *run {
	r := &run{
		Observations: &Observations{
			Settings: Setup{
				Protocol: "p", Shards: 3, Replicas: 3, CopiesOfShard: 3, Machines: 3, Clients: 10,
				Retry: client.RetryExponential, Backoff: ms, BackoffMax: 100 * ms, RoundTrip: ms,
				Warmup: time.Second,
			},
			Plan:      steady.Plan{StartSpread: ms, MaxVirtualTime: time.Hour},
			Snapshot:  steady.Snapshot{Elapsed: 2 * time.Second, MeanAge: 5 * ms, Window: steady.Window{Length: time.Second}},
			Window:    Window{SlowestUncontended: 10 * ms},
			Placement: Placement{Zones: zones.Layout{Names: []string{"a"}, Nodes: 3}},
			Faults:    Faults{RPCTimeout: 30 * ms, Lease: 100 * ms, ClockMargin: 50 * ms},
		},
		result: &result.Result{
			Verdict: result.VerdictOK, Committed: 1000, Operations: 4000, WarmupNS: 1e9, WindowNS: 1e9, VirtualNS: 2e9,
			Classes: []result.Class{{Name: "short", Committed: 1000, AttemptsDone: 1000, OpsMean: 4}},
		},
	}
	r.result.Latency.MeanNS, r.result.Latency.SumNS = 10e6, 10e9
	r.result.Breakdown[wire.PartNetwork] = 100
	return r
}

// spend moves a percentage of the latency from the network to another part.
func (r *run) spend(part wire.Part, percent int) {
	r.result.Breakdown[part] += time.Duration(percent)
	r.result.Breakdown[wire.PartNetwork] -= time.Duration(percent)
}

// expect diagnoses a healthy run after the changes. It must have one note, which contains want, or none if want is "".
func expect(t *testing.T, want string, changes ...func(*run)) *result.Result {
	t.Helper()
	r := healthy()
	for _, change := range changes {
		change(r)
	}
	Diagnose(r.result, r.Observations)
	if got := r.result.Notes; len(got) != min(len(want), 1) || want != "" && !strings.Contains(got[0], want) {
		t.Errorf("notes %q, want %q", got, want)
	}
	return r.result
}

// threshold expects no note with the value quiet, and the note want with the value noted. It returns the change that
// gave the note.
func threshold[T any](t *testing.T, want string, quiet, noted T, set func(*run, T)) func(*run) {
	t.Helper()
	expect(t, "", func(r *run) { set(r, quiet) })
	change := func(r *run) { set(r, noted) }
	expect(t, want, change)
	return change
}

func TestOrderOfNotes(t *testing.T) {
	r := healthy()
	r.Extensions = []registry.Extension{{Name: "new"}, {Name: "p", Replaces: true}}
	r.Used = Used{Reconnaissance: true, Priorities: true}
	r.Protocol = Protocol{Server: message.Text("MySQL"), Departures: []Departure{{Text: message.Text("differs")}}}
	r.inZones(3, 3)
	r.Placement.HasOracle, r.Placement.ServiceZones = true, []int{0, 1, 2}
	r.Settings.Loss = 0.01
	r.Used.WaitClause = "NOWAIT"
	r.Settings.Changed = []string{"latch"}
	r.Load.Link = 1
	r.Faults.FalseTimeouts = 1
	r.result.TurnedAway = 1
	r.result.FixedSettings = map[string]string{"shards": "1"}
	Diagnose(r.result, r.Observations)
	want := []note.Kind{
		finding.FalseTimeouts, finding.FixedSetting, finding.WaitClauseIgnored, finding.PrioritiesIgnored, finding.SettingIgnored,
		finding.ModelledServer, finding.ArrivalsRejected, finding.LinkSaturated, finding.NoCongestionControl, finding.PlacedByOrder,
		finding.DesignDeparture, finding.Reconnaissance, finding.ReplacesBuiltIn,
	}
	if !slices.EqualFunc(r.result.NoteDetails, want, func(n note.Note, k note.Kind) bool { return n.Kind == k }) {
		t.Errorf("notes %q, want %q", r.result.Notes, want)
	}
}
