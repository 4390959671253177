package sensitivity

import (
	"strings"
	"testing"

	"interleave/internal/base/layout"
	"interleave/reports"
	"interleave/reports/analysis/sensreport"
	"interleave/reports/render/senstext"
	"interleave/reports/result"
	"interleave/sim/spec"
)

// saturating gives each protocol a throughput per client, up to a capacity.
func saturating(perClient, capacity map[string]float64) model {
	return func(r *spec.Run, out *reports.Result) {
		out.Throughput = min(perClient[r.Protocol]*float64(r.Clients), capacity[r.Protocol])
	}
}

func TestLoadIsSearchedEvenIfGiven(t *testing.T) {
	// occ has half the throughput per client, and overtakes 2pl at 200 clients.
	execute := noisy(saturating(map[string]float64{"2pl": 10, "occ": 5}, map[string]float64{"2pl": 1000, "occ": 4000}))
	r := analyze(t, twoProtocols+" --clients 25", varying("fsync"), execute)
	if l := r.Questions[0].Load; reversalsOf(r) != "occ --clients 400" || l.Status != sensreport.Reverses || l.Winner != "occ" || l.At != "400" {
		t.Errorf("got %s, and %+v", reversalsOf(r), l)
	}
	wantText(t, r, senstext.Brief, "Load (6 to 400 clients): see the table", "occ overtakes 2pl --clients 400", "--clients peak")
	wantText(t, r, senstext.Detail{}, "in favour of occ at 400 clients") // The table has no room for the row.
	r = analyze(t, twoProtocols+" --clients 2000", varying("fsync"), execute)
	wantText(t, r, senstext.Brief, "Load (125 to 8000 clients): see the table", "2pl overtakes occ --clients 125")
}

func TestTheSearchOverLoadEnds(t *testing.T) {
	for _, c := range []struct {
		flags    string
		capacity float64
		want     string
	}{
		{" --clients 25", 1000, "6 to 400"},
		{" --clients 25 --network five-regions", 1000, "5 to 400"}, // one client in each zone
		{" --clients 1", 1, "1 to 4"},
		{" --clients 25", 1e9, "6 to 6400"},
		{" --clients 25 --requests 1000", 1e9, "6 to 100"},
	} {
		execute := noisy(saturating(map[string]float64{"2pl": 10, "occ": 5}, map[string]float64{"2pl": c.capacity, "occ": c.capacity / 2}))
		wantText(t, analyze(t, twoProtocols+c.flags, varying("fsync"), execute), senstext.Brief, "Load ("+c.want+" clients): the ranking holds.")
	}
}

func TestLoadOfAnOpenLoop(t *testing.T) {
	r := analyze(t, twoProtocols+" --rate 100", varying("fsync"), noisy(func(r *spec.Run, out *reports.Result) {
		capacity := map[string]float64{"2pl": 1000, "occ": 3000}[r.Protocol]
		out.Throughput, out.Evidence().Backlog.Grows = min(r.Rate, capacity), r.Rate > capacity
	}))
	wantText(t, r, senstext.Brief, "requests/s): see the table", "--clients peak in place of --rate", "occ leads --rate 1600 – 2pl unstable")
}

func TestEachPeakIsSearchedOnce(t *testing.T) {
	searches := 0
	r := analyze(t, twoProtocols+" --clients peak", varying("pipeline"), noisy(func(r *spec.Run, out *reports.Result) {
		peak := map[string]int{"2pl": 200, "occ": 100}[r.Protocol]
		if r.Pipeline && r.Protocol == "occ" {
			peak = 400
		}
		if r.Peak {
			searches++
			out.Peak = &result.Peak{Clients: peak, Shape: result.PeakPlateau}
		} else if out.Throughput = float64(r.Clients); r.Clients != peak || r.Requests < shortRequestsPerClient*peak {
			t.Errorf("%s: want %d clients, and a window for them", r.Command(), peak)
		}
	}))
	if q := r.Questions[0]; searches != 4 || reversalsOf(r) != "occ --pipeline" || q.Load != nil || !strings.Contains(q.Command, "--clients peak") {
		t.Errorf("%d searches: got %+v", searches, r)
	}
}

func TestATakeoverEndsTheSearchOverLoad(t *testing.T) {
	// At 400 clients, occ is far ahead and still gaining, and to has passed 2pl.
	r := analyze(t, "--protocol 2pl,to,occ --distribution zipfian --clients 25", varying("fsync"), noisy(saturating(
		map[string]float64{"2pl": 10, "to": 8, "occ": 6}, map[string]float64{"2pl": 1000, "to": 1200, "occ": 1e6})))
	if got := reversalsOf(r); got != "occ --clients 400; occ --clients 400" {
		t.Errorf("got %s", got)
	}
	wantText(t, r, senstext.Brief, "Load (6 to 400 clients): see the table.", "occ overtakes 2pl --clients 400 2.", "occ overtakes to --clients 400")
}

func TestPeaksAreAdvisedOnlyWherePossible(t *testing.T) {
	for flags, advised := range map[string]bool{"": true, " --per-client 50": false, " --duration 2s --fault pause:n1@500ms+50ms": false} { // order: each is checked alone
		r := analyze(t, twoProtocols+flags, varying("fsync"), noisy(func(*spec.Run, *reports.Result) {}))
		var stored strings.Builder
		if err := r.WriteJSON(&stored); err != nil {
			t.Fatal(err)
		}
		// Release 0.11 did not store the field.
		old, err := sensreport.Read([]byte(strings.NewReplacer(`"no_peak"`, `"unknown"`, `"version": "`+r.Version, `"version": "0.11.0`).Replace(stored.String())))
		if err != nil {
			t.Fatal(err)
		}
		for _, r := range []*sensreport.Report{r, old} {
			if text := senstext.Text(r, layout.Styler{}, 200, senstext.Full); !strings.Contains(text, "Load (") || strings.Contains(text, "at their peaks") != advised {
				t.Errorf("%q, version %s: %s", flags, r.Version, text)
			}
		}
	}
}
