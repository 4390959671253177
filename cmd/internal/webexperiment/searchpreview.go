package webexperiment

import (
	"slices"

	"interleave/experiments/search"
	"interleave/internal/base/units"
	"interleave/reports"
	"interleave/reports/analysis/metric"
	"interleave/reports/render/answer"
	"interleave/reports/render/plot"
	"interleave/reports/result"
	"interleave/sim/pool"
	"interleave/sim/spec"
)

// searchPreview is the preview of a tuning or of a sensitivity analysis. Neither concludes anything before its end, so
// it shows how far the settings that have been tried move the metric of each protocol.
type searchPreview struct {
	heading string
	steps   []string // explain the search
	metric  metric.Metric
	earlier []observation // of the finished batches
}

type observation struct {
	protocol string
	value    float64
}

// newSearchPreview charts throughput or goodput if the name is "", or that of a protocol's own counter.
func newSearchPreview(s *spec.Spec, metricName, heading string, steps ...string) *searchPreview {
	m, err := result.KnownMetrics().Parse(metricName)
	if err != nil {
		m = measuresFor(!s.AtDefault("deadline"))[0].By.Metric()
	}
	return &searchPreview{heading: heading, steps: steps, metric: m}
}

// observing returns an executor whose results the preview includes.
func (p *searchPreview) observing(execute search.Executor) search.Executor {
	return func(stage string, jobs []pool.Job) ([]*reports.Result, error) {
		results, err := execute(stage, jobs)
		p.earlier = append(p.earlier, p.observe(results)...)
		return results, err
	}
}

func (p *searchPreview) observe(results []*reports.Result) (all []observation) {
	for _, r := range results {
		if r == nil || r.Verdict.Failed() {
			continue
		}
		if value, defined := p.metric.Of(r); defined {
			all = append(all, observation{r.Protocol(), value})
		}
	}
	return all
}

// view implements plan.preview.
func (p *searchPreview) view(now progress) *view {
	shown := page{Blocks: blocks("text", p.steps...)}
	if all := slices.Concat(p.earlier, p.observe(now.results)); all != nil {
		shown.Charts = []chart{p.ranges(all)}
	}
	return &view{Answer: answer.Answer{Sentence: p.heading}, Pages: []page{shown}}
}

func (p *searchPreview) ranges(all []observation) chart {
	var extent plot.Extent
	var names []seriesName
	values := map[string][]float64{}
	for _, o := range all {
		extent.Add(result.Interval{Mean: o.value})
		names, values[o.protocol] = append(names, nameOf(o.protocol)), append(values[o.protocol], o.value)
	}
	series, scale := newSeriesSet(names), newValueScale(extent, p.metric.Unit, p.metric.Format, false)
	c := chart{
		Title: sentenceCase(p.metric.Title()), Unit: "range of the runs so far", Ticks: scale.ticks(),
		Footnotes: []string{"These are single runs under different settings, so their range includes noise."},
	}
	for _, id := range series.ids {
		s := series.byID[id]
		group := barGroup{Label: s.Title + ", " + units.Plural(len(values[id]), "run")}
		add := func(name string, value float64, pale bool) {
			s.Title, s.Short = name, name
			group.Bars = append(group.Bars, bar{Series: s, Value: scale.estimate(plot.Symmetric(result.Interval{Mean: value})), Pale: pale})
		}
		add("Lowest", slices.Min(values[id]), true)
		add("Highest", slices.Max(values[id]), false)
		c.Groups = append(c.Groups, group)
	}
	return c
}
