package webwatch

import (
	"fmt"
	"slices"

	"interleave/cmd/internal/timelines"
	"interleave/reports/analysis/rank"
	"interleave/reports/render/plot"
	"interleave/reports/render/ranktext"
	"interleave/reports/result"
	"interleave/sim/spec"
	"interleave/txnproto/history"
)

func conclude(results []*result.Result, class string) (conclusions []*rank.Conclusion) {
	for _, m := range plot.Main {
		conclusions = append(conclusions, rank.Conclude(m.By.OfClass(class), results))
	}
	return conclusions
}

// answer returns the sentences above the cards, and the caveats that follow them.
func answer(runs []spec.Run, conclusions []*rank.Conclusion) (sentences []ranktext.Sentence, caveats []string) {
	compared := conclusions[0].Comparison
	// A run with faults has no steady state to rank.
	sentences = plain(ranktext.Unavailability(compared))
	if sentences == nil {
		sentences = ranking(runs, conclusions)
	}
	critical, caveats := timelines.Caveats(conclusions...)
	return slices.Concat(failures(compared.Results), plain(critical), sentences, lostUpdates(compared.Results)), caveats
}

func plain(texts []string) (sentences []ranktext.Sentence) {
	for _, text := range texts {
		sentences = append(sentences, ranktext.Sentence{{Text: text}})
	}
	return sentences
}

// failures says how many runs failed, if any did. Their cards say why.
func failures(results []*result.Result) []ranktext.Sentence {
	failed := len(slices.DeleteFunc(slices.Clone(results), func(r *result.Result) bool { return !r.Verdict.Failed() }))
	switch {
	case failed == 0:
		return nil
	case len(results) == 1:
		return []ranktext.Sentence{{{Text: "The run failed."}}}
	default:
		return []ranktext.Sentence{{{Text: fmt.Sprintf("%d of %d runs failed.", failed, len(results))}}}
	}
}

// lostUpdates says what the speed of a protocol without isolation has cost, if exactly one run has such a protocol.
func lostUpdates(results []*result.Result) []ranktext.Sentence {
	unisolated := slices.DeleteFunc(slices.Clone(results), func(r *result.Result) bool { return !r.UpperBound() })
	if len(unisolated) != 1 {
		return nil
	}
	for _, a := range unisolated[0].Isolation.Anomalies {
		if a.Name == history.LostUpdate.String() {
			return []ranktext.Sentence{{{Text: "Without concurrency control, updates were lost."}}}
		}
	}
	return nil
}

// ranking names the leaders, if there are two protocols to compare.
func ranking(runs []spec.Run, conclusions []*rank.Conclusion) []ranktext.Sentence {
	var wording ranktext.Wording
	if theta, ok := commonSkew(runs); ok {
		wording.Context = "at theta " + theta
	}
	if slices.ContainsFunc(conclusions, (*rank.Conclusion).Contested) {
		return []ranktext.Sentence{append(wording.Overall(conclusions...), ranktext.Phrase{Text: "."})}
	}
	return nil
}

// leads reports, for each metric, whether a run is significantly better than all that it is compared with.
func leads(r *result.Result, conclusions []*rank.Conclusion) (best []bool) {
	for _, c := range conclusions {
		best = append(best, slices.ContainsFunc(c.Standings, func(s rank.Standing) bool {
			return s.Best() != "" && slices.ContainsFunc(s.Leaders[0].Runs, func(leader *result.Result) bool { return leader.Command == r.Command })
		}))
	}
	return best
}
