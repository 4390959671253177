package charts

import (
	"cmp"
	"slices"
	"strings"

	"interleave/internal/base/settingtable"
	"interleave/internal/base/shell"
	"interleave/internal/base/units"
	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/runset"
	"interleave/reports/finding"
	"interleave/reports/render/caption"
	"interleave/reports/render/findings"
	"interleave/reports/render/label"
	"interleave/reports/render/runtext"
	"interleave/reports/render/suggest"
	"interleave/reports/render/summary"
)

// Description returns the caption that goes with Figure.
func (c *Chart) Description() caption.Caption {
	caveats, _ := c.subject.caveats()
	found := c.subject.findings(caveats)
	d := caption.Caption{File: c.FileName() + ".pdf", Sentences: []string{cmp.Or(c.shows, c.Title)}, Commands: c.commands}
	if values := c.Caption(); values != "" && (values != "zipfian keys" || !strings.Contains(c.shows, "Zipfian")) {
		d.Sentences[0] = strings.TrimSuffix(d.Sentences[0], ".") + ", for " + values
	}
	d.Notes = slices.Concat(slices.Concat(found.Sentences(finding.Info)), c.captionOnly, c.remarks, c.subject.measurements().Machines())
	// The reader must learn what invalidates the figure, but has no use for the remedy.
	grave := slices.DeleteFunc(found, func(f findings.Finding) bool {
		explainsMark := slices.ContainsFunc(caveats, func(c finding.Caveat) bool { return isUnfair(c) && c.Kind == f.Kind })
		return f.Severity < finding.Critical && !explainsMark
	})
	d.Sentences = append(d.Sentences, grave.Footnotes(finding.Info)...)
	if c.facts != nil {
		d.Sentences = append(d.Sentences, "Settings: "+strings.Join(c.facts, "; "))
	}
	if s := c.subject.set; s != nil {
		setup, all := s.sharedFacts()
		d.Sentences, d.Notes = append(d.Sentences, setup), append(d.Notes, "All settings: "+strings.Join(all, "; "))
		d.Commands, d.Redraw = c.subject.commands(), s.redrawCommand(c.Kind)
	}
	d.Sentences = slices.Concat(d.Sentences, c.subject.starvation(), c.Explanations())
	if c.subject.set != nil && len(unfairSides(caveats)) > 0 && c.Kind != "map" { // Such a side wins no cell.
		d.Sentences = append(d.Sentences, unfairNote)
	}
	return d
}

// sharedFacts returns what is needed to cite the comparison, which it computes only once.
func (s *Set) sharedFacts() (setup string, all []string) {
	if s.facts == nil {
		s.setup, s.facts = summary.Facts(s.view.Results)
	}
	return s.setup, s.facts
}

// findings returns those of the runs shown, which have the given caveats, and of their comparison.
func (s *subject) findings(caveats finding.Caveats) findings.List {
	var w findings.Writer
	if s.set == nil {
		return w.OfCaveats(caveats)
	}
	view, by := s.set.view, s.metrics[0]
	if _, known := s.set.ofRanking[by]; !known {
		s.set.ofRanking[by] = w.OfRanking(view.Under(by))
	}
	return append(w.OfRuns(view.With(runset.WithoutPredictions(runsIn(s.confs...))), caveats), s.set.ofRanking[by]...)
}

// starvation defines the starved share if the chart shows it, with the range of the thresholds.
func (s *subject) starvation() []string {
	var thresholds []int64
	for _, by := range s.metrics {
		for _, v := range variantsIn(s.confs...) {
			for _, k := range v.Runs[0].Classes {
				m := by.Metric()
				shown := m.CountsStarved() && (m.Class == metric.All || m.Class == k.Name)
				if shown && k.Starvation != nil && k.Starvation.Threshold != nil {
					thresholds = append(thresholds, k.Starvation.Threshold.AfterNS)
				}
			}
		}
	}
	if thresholds == nil {
		return nil
	}
	ends := slices.Compact([]string{units.Time(slices.Min(thresholds)), units.Time(slices.Max(thresholds))})
	return []string{"A request is starved if it " + runtext.StarvationRule(s.confs[0].Variants[0].Runs[0], "the threshold of its class ("+strings.Join(ends, " to ")+")")}
}

// against returns the words that follow the name of a metric to say what the panel's x-axis is.
func (p *panel) against() string {
	if p.xs == nil {
		return ""
	}
	title, _ := p.axis.Title()
	return ", by " + label.InSentence(title)
}

// commands returns the commands that repeat the runs shown. Those that differ only in their protocol become one.
func (s *subject) commands() (all []string) {
	protocols := map[string][]string{} // by the rest of the command
	for _, v := range variantsIn(s.confs...) {
		command := suggest.CommandFor(v.Runs)
		rest := command.Without("protocol").String()
		if !slices.Contains(all, rest) {
			all = append(all, rest)
		}
		if file := v.Runs[0].ProtocolFile; file != nil {
			protocols[rest] = append(protocols[rest], "./"+file.Name)
		} else if command.Has("protocol") {
			protocols[rest] = append(protocols[rest], v.Runs[0].Protocol())
		}
	}
	for i, rest := range all {
		if names := slices.Compact(slices.Sorted(slices.Values(protocols[rest]))); names != nil {
			all[i] += " " + shell.Join("--protocol", strings.Join(names, ","))
		}
	}
	return all
}

// redrawCommand returns the command that draws the charts of a kind in the set's layout.
func (s *Set) redrawCommand(kind string) string {
	words := []string{"simulate", "report", "RESULTS", "--figures", "DIR"}
	add := func(applies bool, flag, value string) {
		if applies {
			words = append(words, flag, value)
		}
	}
	l, by := s.view.Layout, s.Overview.Ranking
	add(slices.Contains(settingtable.FigureKinds, kind), "--charts", kind)
	add(by.Metric() != s.rate().By.Metric(), "--metric", by.Metric().String())
	add(l.X != "", "--x", l.X)
	add(l.Panels != "", "--panels", l.Panels)
	add(l.RelativeTo != "", "--relative-to", l.RelativeTo)
	add(l.YScale != "", "--y-scale", string(l.YScale))
	add(l.WidthMM != 0, "--figure-width", ftoa(l.WidthMM))
	return shell.Join(words...)
}
