package webwatch

import (
	"fmt"
	"slices"

	"interleave/internal/analysis/rank"
	"interleave/internal/render/label"
	"interleave/internal/render/ranktext"
	"interleave/reports/result"
	"interleave/sim/spec"
	"interleave/txnproto/history"
)

// metrics are those of an Outcome's readings, in order.
var metrics = []rank.By{rank.ByThroughput, rank.ByAbortRate, rank.ByP99, rank.ByStarved}

func conclude(results []*result.Result) (conclusions []*rank.Conclusion) {
	for _, by := range metrics {
		conclusions = append(conclusions, rank.Conclude(by, results))
	}
	return conclusions
}

// answer returns the sentences above the cards.
func answer(runs []spec.Run, conclusions []*rank.Conclusion) (sentences []ranktext.Sentence) {
	compared := conclusions[0].Comparison
	// A run with faults has no steady state to rank.
	for _, text := range ranktext.Unavailability(compared) {
		sentences = append(sentences, ranktext.Sentence{{Text: text}})
	}
	if sentences == nil {
		sentences = ranking(runs, conclusions)
	}
	return slices.Concat(failures(compared.Results), sentences, lostUpdates(compared.Results))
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
			lost := label.AnomalyCount(&a) + " updates were lost."
			if a.Count == 1 && !a.AtLeast {
				lost = "1 update was lost."
			}
			return []ranktext.Sentence{{{Text: "Without concurrency control, " + lost}}}
		}
	}
	return nil
}

// ranking names the leaders. If there are no two protocols to compare, it names those that are left out because of their
// isolation level.
func ranking(runs []spec.Run, conclusions []*rank.Conclusion) (sentences []ranktext.Sentence) {
	var wording ranktext.Wording
	if theta, ok := commonSkew(runs); ok {
		wording.Context = "at contention " + theta
	}
	if slices.ContainsFunc(conclusions, (*rank.Conclusion).Contested) {
		return []ranktext.Sentence{append(wording.Overall(conclusions...), ranktext.Phrase{Text: "."})}
	}
	var weaker []string
	for _, s := range conclusions[0].Standings {
		for i := range s.Variants {
			v := &s.Variants[i]
			protocol := v.Runs[0].Settings().ProtocolLabel
			if (s.Mark(v) == rank.MarkWeaker || v.Exclusion() == rank.NoIsolation) && !slices.Contains(weaker, protocol) {
				weaker = append(weaker, protocol)
				text := label.ProtocolTitle(protocol) + " is not serializable, so it is not ranked."
				if v.Exclusion() == rank.NoIsolation {
					text = "A run without isolation is not ranked."
				}
				sentences = append(sentences, ranktext.Sentence{{Text: text}})
			}
		}
	}
	return sentences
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
