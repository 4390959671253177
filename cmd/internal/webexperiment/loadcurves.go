package webexperiment

import (
	"interleave/reports"
	"interleave/reports/render/charts"
	"interleave/reports/render/overview"
	"interleave/reports/result"
	"interleave/sim/pool/loadsearch"
)

// maxGrowingCurves limits the charts of a page that are redrawn during a search.
const maxGrowingCurves = 4

// growingCurves draws the load curves of the searches for peak load, as far as they have been measured.
type growingCurves struct {
	planned []*reports.Result // of each job, without measurements
	by      overview.Ranking
}

// draw returns a function that gives the chart of a planned run's configuration, or nil if it has no point yet.
func (g growingCurves) draw(searches []*loadsearch.Peak) func(planned *reports.Result) *charts.Chart {
	var searched []*reports.Result
	for i, s := range searches {
		if s == nil || len(s.Results()) == 0 {
			continue
		}
		r := *g.planned[i]
		r.Isolation, r.Peak = s.Results()[0].Isolation, s.SoFar()
		r.Verdict, r.Peak.Command = result.VerdictOK, r.Command
		searched = append(searched, &r)
	}
	if searched == nil {
		return func(*reports.Result) *charts.Chart { return nil }
	}
	o := g.by.ChartOverview(searched)
	set, scenes := charts.New(o), map[string]*overview.Scene{}
	for i := range o.Scenes {
		for _, e := range o.Scenes[i].Entries {
			scenes[e.Runs[0].Command] = &o.Scenes[i]
		}
	}
	return func(planned *reports.Result) *charts.Chart {
		if scene := scenes[planned.Command]; scene != nil {
			return set.PeakCurve(scene)
		}
		return nil
	}
}

// curvesOf returns the growing curves of the first configurations of a planned panel.
func curvesOf(planned *panel, curveOf func(*reports.Result) *charts.Chart) (all []chart) {
	for _, conf := range planned.configurations {
		if e := curveOf(conf.Variants[0].Runs[0]); e != nil && len(all) < maxGrowingCurves {
			curve := figure(e)
			curve.Files = nil
			all = append(all, curve)
		}
	}
	return all
}
