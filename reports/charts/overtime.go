package charts

import (
	"slices"
	"strconv"

	"interleave/internal/analysis/rank"
	"interleave/reports"
	"interleave/reports/draw"
)

// OverTime draws time series of throughput and aborts over the measurement window. Both drop to zero while a shard
// has no leader. It returns a group for each of up to four configurations. A group shows the runs of the eight
// best protocols with the first seed.
func (s *Set) OverTime() []Group {
	const most, protocols = 4, 8
	var groups []Group
	for _, whole := range s.timeScenes(most) {
		scene := &reports.Scene{Title: whole.Title, Values: whole.Values, Entries: whole.Entries[:min(protocols, len(whole.Entries))]}
		g := Group{Data: s.timeTable([]*reports.Scene{scene})}
		if len(g.Data.Rows) == 0 { // older results, and runs without a commit, have no time series
			continue
		}
		if len(s.Overview.Scenes) > 1 {
			g.Title = scene.Title
		}
		seed := ""
		if e := &scene.Entries[0]; len(e.Runs) > 1 {
			seed = ", seed " + e.Runs[0].Settings().Seed.String()
		}
		commits := s.overTime(scene, rank.ByThroughput, "Throughput (txn/s)", seed, func(o *reports.OverTime) []uint64 { return o.Commits })
		aborts := s.overTime(scene, rank.ByAbortRate, "Aborts (attempts/s)", seed, func(o *reports.OverTime) []uint64 { return o.Aborts })
		commits.Of, aborts.Of = "commits", "aborts"
		for _, c := range []Chart{commits, aborts} {
			c.Kind, c.Under, c.Legend, c.Data = "over-time", g.Title, s.legend([]*reports.Scene{scene}), g.Data
			g.Charts = append(g.Charts, c)
		}
		groups = append(groups, g)
	}
	return groups
}

func (s *Set) overTime(scene *reports.Scene, by rank.By, title, seed string, counts func(*reports.OverTime) []uint64) Chart {
	p := linePlot{width: s.width}
	last, most := 0.0, 0.0
	for i := range scene.Entries {
		e := &scene.Entries[i]
		o := &e.Runs[0].OverTime
		l := line{entry: e, noMarkers: true}
		step, origin := float64(o.StepNS), float64(timeOrigin(e.Runs[0]))
		for j, n := range counts(o) {
			rate := float64(n) / (step / 1e9)
			l.points = append(l.points, point{x: origin + float64((float64(j)+0.5)*step), y: rate, startsSegment: j == 0})
			last, most = max(last, origin+float64(float64(j+1)*step)), max(most, rate)
		}
		p.lines = append(p.lines, l)
	}
	name, faults := "Time after warm-up", faultsOf(scene)
	if scene.Entries[0].Runs[0].Availability != nil {
		name = "Time since clients started"
	}
	for _, f := range faults {
		last = max(last, float64(f.ToNS))
	}
	p.x = timeAxis(name, draw.UpTo(last, 6, plotLeft, s.width-rightMargin))
	p.y = axis{Scale: draw.UpTo(most, 6, plotBottom, top), name: title}
	c := s.showing(Chart{Title: title + seed, shows: title + " over time" + seed}, by, scene)
	c.Canvas, c.Height = p.draw(s)
	if faults != nil {
		c.Canvas, c.Height = shadeFaults(c.Canvas, c.Height, p.x.Scale, faults)
	}
	c.addHeading(c.Title)
	return c
}

// timeTable has a row for each step of the time series, and columns for each protocol. It shows rates. Its CSV form has
// the counts, and the length of the step.
func (s *Set) timeTable(scenes []*reports.Scene) Table {
	t := Table{Left: len(s.Overview.Heads)}
	for _, h := range s.Overview.Heads {
		t.Heads = append(t.Heads, plain(h))
	}
	t.Heads = append(t.Heads, Cell{"interval start", "from_ns"})
	var protocols []Protocol
	for _, p := range s.Protocols {
		if slices.ContainsFunc(scenes, func(scene *reports.Scene) bool {
			return slices.ContainsFunc(scene.Entries, func(e reports.Entry) bool { return e.Name == p.Name && e.Committed() > 0 })
		}) {
			protocols = append(protocols, p)
		}
	}
	for i := range protocols {
		p := &protocols[i]
		t.Heads = append(t.Heads, Cell{p.Shown() + " commits/s", p.Name + " commits"}, Cell{"aborts/s", p.Name + " aborted_attempts"})
	}
	t.Heads = append(t.Heads, Cell{"interval length", "step_ns"})
	for _, scene := range scenes {
		// Runs of different lengths have steps of different lengths.
		var steps []int64
		for i := range scene.Entries {
			if o := &scene.Entries[i].Runs[0].OverTime; o.StepNS > 0 && !slices.Contains(steps, o.StepNS) {
				steps = append(steps, o.StepNS)
			}
		}
		for _, step := range steps {
			t.Rows = append(t.Rows, timeRows(scene, protocols, step)...)
		}
	}
	return t
}

// timeRows returns the rows for the protocols whose time series has the given step.
func timeRows(scene *reports.Scene, protocols []Protocol, step int64) []Row {
	var rows []Row
	rate := func(n uint64) Cell {
		return Cell{reports.FormatRate(float64(n) / (float64(step) / 1e9)), strconv.FormatUint(n, 10)}
	}
	for j := 0; ; j++ {
		r := Row{}
		for _, v := range scene.Values {
			r.Cells = append(r.Cells, plain(v))
		}
		from := timeOrigin(scene.Entries[0].Runs[0]) + int64(j)*step
		r.Cells = append(r.Cells, Cell{reports.FormatTime(float64(from)), strconv.FormatInt(from, 10)})
		for _, p := range protocols {
			at := slices.IndexFunc(scene.Entries, func(e reports.Entry) bool { return e.Name == p.Name })
			commits, aborts := Cell{}, Cell{}
			if at >= 0 {
				run := scene.Entries[at].Runs[0]
				if o := &run.OverTime; o.StepNS == step && j < len(o.Commits) {
					commits, aborts = rate(o.Commits[j]), rate(o.Aborts[j])
					r.Runs = append(r.Runs, run)
				}
			}
			r.Cells = append(r.Cells, commits, aborts)
		}
		if r.Runs == nil {
			return rows
		}
		r.Cells = append(r.Cells, Cell{reports.FormatTime(float64(step)), strconv.FormatInt(step, 10)})
		rows = append(rows, r)
	}
}
