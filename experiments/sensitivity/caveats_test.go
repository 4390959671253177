package sensitivity

import (
	"math"
	"slices"
	"strings"
	"testing"

	"interleave/reports"
	"interleave/reports/analysis/rank"
	"interleave/reports/analysis/sensreport"
	"interleave/reports/finding"
	"interleave/reports/render/charts"
	"interleave/reports/render/page"
	"interleave/reports/render/senstext"
	"interleave/reports/result"
	"interleave/reports/result/note"
	"interleave/sim/spec"
)

// pipelined gives occ half the throughput of 2pl, or a multiple of it with --pipeline. It passes those runs to alter.
func pipelined(factor float64, alter model) model {
	return func(r *spec.Run, out *reports.Result) {
		switch {
		case r.Protocol == "occ" && r.Pipeline:
			out.Throughput *= factor
			alter(r, out)
		case r.Protocol == "occ":
			out.Throughput /= 2
		}
	}
}

func unsteady(_ *spec.Run, out *reports.Result) { out.Evidence().Drifts = true }

func shortWindow(_ *spec.Run, out *reports.Result) {
	n := result.Note{Kind: finding.ShortWindow, Text: "the window is too short"}
	n.Args.Changes = note.Changes{}.Set("requests", "9000")
	out.Notes, out.NoteDetails = []string{n.Text}, []result.Note{n}
}

func TestAReversalHasTheRatioAndTheCaveatsOfItsRuns(t *testing.T) {
	runs := map[string][]*reports.Result{}
	r := analyze(t, twoProtocols+" --requests 1500", varying("pipeline"), noisy(func(r *spec.Run, out *reports.Result) {
		pipelined(1.7, shortWindow)(r, out)
		if r.Pipeline && r.Seed <= seedsPerBlock+freshSeeds {
			runs[r.Protocol] = append(runs[r.Protocol], out)
		}
	}))
	want, _ := rank.NewVariant("", rank.By{}, runs["occ"]).RatioTo(rank.NewVariant("", rank.By{}, runs["2pl"]))
	if len(r.Reversals) != 1 || r.Reversals[0].Lead != (sensreport.Ratio{Value: want.Mean, Low: want.Mean - want.Half, High: want.Mean + want.Half, Seeds: len(runs["occ"])}) {
		t.Errorf("got %+v, want a lead of %+v", r.Reversals, want)
	}
	wantText(t, r, senstext.Brief, "Short window: the runs of occ (--pipeline) are so brief", "use --requests 9000")

	var stored, html strings.Builder
	if err := r.WriteJSON(&stored); err != nil {
		t.Fatal(err)
	}
	r, err := sensreport.Read([]byte(stored.String()))
	if err != nil {
		t.Fatal(err)
	}
	if err := page.WriteSensitivity(&html, r); err != nil || !strings.Contains(html.String(), "use <code>--requests</code> 9000") {
		t.Errorf("the page lacks the caveat; error: %v", err)
	}
	if notes := charts.Tornadoes(r)[0].Description().Notes; !slices.Contains(notes, "Short window: occ (under some alternatives)") {
		t.Errorf("the chart has the caveats %q", notes)
	}
}

func TestABiasedShortWindowIsReplaced(t *testing.T) {
	r := analyze(t, twoProtocols, varying("pipeline"), noisy(pipelined(2, func(r *spec.Run, out *reports.Result) {
		if !r.Length().ExtendsRequests() {
			out.Throughput *= 1.5
			shortWindow(r, out)
		}
	})))
	if len(r.Reversals) != 1 || math.Abs(r.Reversals[0].Lead.Value-2) > 0.1 || len(r.Questions[0].Caveats) > 0 {
		t.Errorf("got %+v with the caveats %+v, want a lead of 2 and none", r.Reversals, r.Questions[0].Caveats)
	}
}

func TestAnUnsteadyScreeningIsRetested(t *testing.T) {
	r := analyze(t, twoProtocols, varying("pipeline"), noisy(pipelined(0.7, func(r *spec.Run, out *reports.Result) {
		if !r.Length().ExtendsRequests() {
			unsteady(r, out)
		}
	})))
	if got := r.Questions[0].Outcome(); got != sensreport.Robust {
		t.Errorf("got the outcome %v, want %v", got, sensreport.Robust)
	}
}

// As in simulate run, only a lead of more than a factor of two needs no confidence interval for the loser.
func TestUnsteadyRunsLeaveAnAlternativeUntested(t *testing.T) {
	for factor, want := range map[float64]sensreport.Outcome{0.4: sensreport.Robust, 0.6: sensreport.Untested, 1.5: sensreport.Untested, 3: sensreport.Untested} {
		r := analyze(t, twoProtocols, varying("pipeline"), noisy(pipelined(factor, unsteady)))
		if q := r.Questions[0]; q.Outcome() != want || q.Alternatives[0].Margin.High != sensreport.MaxRatio {
			t.Errorf("factor %v: got %+v, want the outcome %v and no interval", factor, q, want)
		}
		if want == sensreport.Untested {
			wantText(t, r, senstext.Brief, "could not be tested", "Not in steady state: the values of occ (--pipeline)", "Untested --pipeline")
		}
	}
	r := analyze(t, "--protocol occ --distribution zipfian", varying("pipeline"), noisy(pipelined(1, unsteady)))
	wantText(t, r, senstext.Brief, "No effect is confirmed", "Not in steady state")
}

func TestAnUntestedRankingIsNoTie(t *testing.T) {
	r := analyze(t, twoProtocols+" --pipeline", varying("fsync"), noisy(pipelined(1.5, unsteady)))
	wantText(t, r, senstext.Brief, "untested 2pl", "These runs cannot rank occ and 2pl", "the values of occ depend")
}

func TestALeadDoesNotHoldByGivingUp(t *testing.T) {
	r := analyze(t, twoProtocols, varying("pipeline"), noisy(func(r *spec.Run, out *reports.Result) {
		if r.Protocol == "occ" {
			out.Throughput /= 2
		} else if r.Pipeline {
			out.GivenUp, out.Classes[0].GivenUp = 1000, 1000
		}
	}))
	wantText(t, r, senstext.Brief, "Untested --pipeline", "Gave up: 2pl (--pipeline) abandoned 50")
}
