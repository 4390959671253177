package page

import (
	"html"
	"html/template"
	"slices"
	"strings"

	"interleave/reports/render/charts"
	"interleave/reports/render/frame"
)

// grid returns charts side by side, each with its own legend and footnotes.
func grid(all ...charts.Chart) template.HTML {
	var figures []frame.Figure
	for i := range all {
		c := &all[i]
		figures = append(figures, frame.Figure{Caption: c.Caption(), SVG: template.HTML(c.SVG()), Legend: legend(c.Legend), Notes: c.Explanations()})
	}
	return frame.Grid(figures...)
}

func legend(samples []charts.Sample) template.HTML {
	var entries []template.HTML
	for _, s := range samples {
		entries = append(entries, sample(s))
	}
	return frame.Legend(entries...)
}

// sharedGrid is like grid for charts whose legend stands elsewhere. It has a common caption, and each footnote, only once.
func sharedGrid(all ...charts.Chart) template.HTML {
	var figures []frame.Figure
	var notes []string
	for i := range all {
		figures = append(figures, frame.Figure{Caption: all[i].Caption(), SVG: template.HTML(all[i].SVG())})
		for _, text := range all[i].Explanations() {
			if text = strings.TrimSuffix(text, "."); !slices.Contains(notes, text) {
				notes = append(notes, text)
			}
		}
	}
	heading := ""
	if len(all) > 0 && !slices.ContainsFunc(figures, func(f frame.Figure) bool { return f.Caption != figures[0].Caption }) {
		heading = figures[0].Caption
		for i := range figures {
			figures[i].Caption = ""
		}
	}
	return frame.Heading(heading) + frame.Grid(figures...) + frame.Note(strings.Join(notes, " · "))
}

func marker(s charts.Sample) template.HTML {
	return template.HTML(s.Canvas.SVG(s.Width, charts.SampleHeight, ""))
}

func sample(s charts.Sample) template.HTML {
	return marker(s) + template.HTML(html.EscapeString(s.Text))
}

// maps returns the maps of who wins where, with a switch between their metrics. If the first answers the page's
// question, the headline has its sentence.
func maps(all []charts.Map, isAnswer bool) template.HTML {
	var names []string
	var figures []frame.Figure
	for i, m := range all {
		svg, _ := m.Screen()
		if i == 0 && isAnswer {
			m.Sentence = ""
		}
		names = append(names, m.Metric)
		figures = append(figures, frame.Figure{SVG: template.HTML(svg), Notes: []string{m.Sentence, m.Note}})
	}
	return frame.Switch(names, figures)
}
