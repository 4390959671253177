package webwatch

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"interleave/cmd/internal/live"
	"interleave/cmd/internal/timelines"
	"interleave/cmd/internal/webapi"
	"interleave/cmd/internal/weblink"
	"interleave/cmd/internal/webresult"
	"interleave/cmd/internal/webtext"
	"interleave/internal/base/shell"
	"interleave/internal/base/units"
	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/steady"
	"interleave/reports/render/plot"
	"interleave/reports/render/prose"
	"interleave/reports/render/ranktext"
	"interleave/reports/render/runtext"
	"interleave/reports/result"
	"interleave/sim"
	"interleave/sim/pool/store"
	"interleave/sim/spec"
)

type summaryParams struct {
	Link string     `json:"link"`
	Runs []Finished `json:"runs"`
}

// A Summary is what the view shows once all runs have finished.
type Summary struct {
	Link    string              `json:"link"` // with the digest of the runs
	Command string              `json:"command"`
	Answer  []ranktext.Sentence `json:"answer"`
	Caveats []string            `json:"caveats,omitempty"` // on the Answer
	Cards   []Standing          `json:"cards"`
	Metrics []Metric            `json:"metrics"` // with the exact definition of starvation in these runs
	// Provenance says whether the runs are those of the link's digest. Differs is set if they are not.
	Provenance string           `json:"provenance"`
	Differs    bool             `json:"differs"`
	Notes      webtext.NoteList `json:"notes"`
	Grade      *Grade           `json:"grade,omitempty"`
}

// Standing is the part of a card that depends on the other runs.
type Standing struct {
	Variant string `json:"variant"` // replaces that of the Card
	Axis    Axis   `json:"axis"`    // no longer than that of the Outcome
	Leads   []bool `json:"leads"`   // for each Reading
}

func summarize(_ context.Context, params summaryParams, _ webapi.Progress) (*Summary, error) {
	o, err := open(params.Link)
	if err != nil {
		return nil, err
	}
	if len(params.Runs) != len(o.runs) {
		return nil, fmt.Errorf("runs: %d results are not allowed: want one for each of the %d runs", len(params.Runs), len(o.runs))
	}
	results, spans := make([]*result.Result, len(o.runs)), make([]time.Duration, len(o.runs))
	for i, r := range params.Runs {
		if results[i], err = webresult.Decode(r.Result); err != nil {
			return nil, err
		}
		spans[i] = r.Span
	}
	results = store.NameRows(o.spec, results)
	s := &Summary{
		Link: o.canonical().Ran(results).String(), Command: weblink.Command("run", o.settings()),
		Metrics: metrics(), Notes: timelines.Notes(o.spec, results), Grade: gradeOf(o, results),
	}
	s.Metrics[slices.Index(plot.Main, plot.Starvation)].Meaning = describeStarvation(o.runs, results)
	s.Notes.FoldBackground()
	if o.isPoint {
		s.Command = shell.Requote(results[0].Command)
	}
	if slices.ContainsFunc(results, func(r *result.Result) bool { return steady.Of(r).NotSteady() }) {
		s.Notes.AddText("The sign " + prose.UnsteadyMark + " marks a run that is too short, or not in steady state.")
	}
	s.Provenance, s.Differs = describeProvenance(o.link, results)

	conclusions := conclude(results, o.class())
	s.Answer, s.Caveats = answer(timelines.RunsDuring(o.runs, o.link.During), conclusions)
	differences, own := timelines.Differences(o.runs, results), runtext.OwnSettingsAmong(results)
	for i, span := range timelines.Align(spans, results, o.link.During) {
		variant := strings.TrimSpace(describeSettings(differences[i]) + own[i].Qualifier)
		s.Cards = append(s.Cards, Standing{Variant: variant, Axis: axisOf(span), Leads: leads(results[i], conclusions)})
	}
	return s, nil
}

func describeProvenance(link live.Link, results []*result.Result) (text string, differs bool) {
	switch link.Verdict(results) {
	case live.Same:
		return "Reproduced exactly on your computer by Interleave " + sim.Version + ".", false
	case live.OtherVersion, live.Different:
		return link.Difference(results), true
	default:
		return "Simulated by Interleave " + sim.Version + ".", false
	}
}

// describeStarvation says when a transaction counts as starved.
func describeStarvation(runs []spec.Run, results []*result.Result) string {
	var thresholds []int64
	raised := false // a protocol's fixed delays can raise the threshold
	for _, r := range results {
		for _, class := range r.Classes {
			if s := class.Starvation; s != nil && s.Threshold != nil && s.Threshold.AfterNS > 0 {
				thresholds = append(thresholds, s.Threshold.AfterNS)
				raised = raised || s.Threshold.AfterNS > metric.StarvationFactor*s.Threshold.UncontendedNS
			}
		}
	}
	if thresholds == nil {
		return "share that was given up"
	}
	text := "took over " + units.Time(slices.Min(thresholds))
	if highest := units.Time(slices.Max(thresholds)); highest != units.Time(slices.Min(thresholds)) {
		text += " to " + highest
	}
	if results[0].StarvationRule() == result.RuleOvertaken {
		return text + " while many others overtook it"
	}
	if !raised && !slices.ContainsFunc(runs, func(r spec.Run) bool { return r.StarvationAfter != 0 }) {
		text += fmt.Sprintf(" (%d× the time without contention)", metric.StarvationFactor)
	}
	return text
}
