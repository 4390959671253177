package webexperiment

import (
	"interleave/experiments/followup"
	"interleave/experiments/search"
	"interleave/reports"
	"interleave/reports/analysis/rank"
	"interleave/reports/analysis/why"
	"interleave/reports/render/charts"
	"interleave/reports/render/whytext"
	"interleave/sim/pool"
	"interleave/sim/spec"
)

// runControls returns the results of a sweep with the follow-up runs of --why.
func runControls(s *spec.Spec, runs []spec.Run, results []*reports.Result, execute search.Executor) ([]*reports.Result, error) {
	return followup.ForControls(s, rank.By{}, runs, results, func(jobs []pool.Job) ([]*reports.Result, error) {
		return execute("removing one cost at a time", jobs)
	})
}

// explanationOf returns the section that explains the leads among the results. exported has their figures.
func explanationOf(results []*reports.Result, exported []charts.Chart) *section {
	s := &section{Title: "Causes", Blocks: partBlocks("heading", whytext.Parts(why.Explain(rank.By{}, results)))}
	for i := range exported {
		if exported[i].Kind == charts.WhyKind {
			s.Charts = append(s.Charts, figure(&exported[i]))
		}
	}
	return s
}
