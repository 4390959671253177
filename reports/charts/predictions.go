package charts

import (
	"interleave/internal/analysis/runset"
	"interleave/internal/render/seriesstyle"
	"interleave/reports"
)

// predictions maps the name of each measured series to that of its prediction. A line chart draws such a pair as points
// over a curve. It is nil unless all series are in such pairs.
type predictions map[string]string

func predictionsOf(o *reports.Overview) predictions {
	var runs []*reports.Result
	names := map[*reports.Result]string{}
	for _, scene := range o.Scenes {
		for _, e := range scene.Entries {
			runs = append(runs, e.Runs...)
			for _, r := range e.Runs {
				names[r] = e.Name
			}
		}
	}
	measured, predicted := runset.Paired(runs)
	if measured == nil {
		return nil
	}
	pairs := predictions{}
	for i, r := range measured {
		pairs[names[r]] = names[predicted[i]]
	}
	return pairs
}

func (p predictions) isMeasured(name string) bool  { return p[name] != "" }
func (p predictions) isPredicted(name string) bool { return p != nil && p[name] == "" }

// styles is seriesstyle.Assign, but gives a measured series the colour and the marker of its prediction.
func (p predictions) styles(protocolOf map[string]string) map[string]int {
	simulated := map[string]string{}
	for name, protocol := range protocolOf { // order: each sets its own key
		if !p.isMeasured(name) {
			simulated[name] = protocol
		}
	}
	styles := seriesstyle.Assign(simulated)
	for measured, predicted := range p { // order: likewise
		styles[measured] = seriesstyle.WithOtherLine(styles[predicted])
	}
	return styles
}

// lineLegend is Set.legend for a line chart.
func lineLegend(s *Set, scenes []*reports.Scene) (out []Sample) {
	if s.predictions == nil {
		return s.legend(scenes)
	}
	for _, place := range s.placesIn(scenes) {
		p := &s.Protocols[place]
		style := s.styles[p.Name]
		if s.predictions.isMeasured(p.Name) {
			out = append(out, markerSample(p.Shown(), style, pointClass(p.Serializable)))
		} else {
			sample := lineSample(p.Shown()+" predicted", style, "")
			sample.side = p.Shown()
			out = append(out, sample)
		}
	}
	return out
}
