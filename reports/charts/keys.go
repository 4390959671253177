package charts

import (
	"cmp"
	"slices"
	"strconv"

	"interleave/internal/analysis/rank"
	"interleave/internal/analysis/stats"
	"interleave/internal/render/prose"
	"interleave/reports"
	"interleave/reports/draw"
)

// Keys shows the most contended keys in the configuration with the most conflicts per commit, with a chart for
// each protocol. The table covers all configurations.
func (s *Set) Keys() Group {
	const keysShown = 6
	var out Group
	worst, most := -1, -1.0
	for i, scene := range s.scenes() {
		sum, contended := 0.0, false
		for j := range scene.Entries {
			for _, k := range hottest(&scene.Entries[j]) {
				sum += perCommit(k.Waits+k.Aborts, &scene.Entries[j])
				contended = true
			}
		}
		if contended && sum > most {
			worst, most = i, sum
		}
	}
	if worst < 0 {
		return out
	}
	scene := &s.Overview.Scenes[worst]
	if len(s.Overview.Scenes) > 1 {
		out.Title = scene.Title
	}
	out.Legend = []Sample{waitFill.sample("waits", "w"), abortFill.sample("aborts", "a")}
	longest := 0.0
	for i := range scene.Entries {
		for _, k := range hottest(&scene.Entries[i]) {
			longest = max(longest, perCommit(k.Waits+k.Aborts, &scene.Entries[i]))
		}
	}
	for i := range scene.Entries {
		e := &scene.Entries[i]
		keys := hottest(e)
		if len(keys) == 0 {
			continue
		}
		c := Chart{Kind: "keys", Of: e.Name, Under: out.Title, Title: keysTitle(e), Legend: out.Legend, Data: s.keysTable([]*reports.Scene{scene}, e)}
		own := &reports.Scene{Entries: scene.Entries[i : i+1]}
		name := marked(displayName(e), s.unfairIn(own, rank.ByThroughput)[displayName(e)])
		c.Canvas, c.Height = s.keys(e, name, keys[:min(keysShown, len(keys))], longest)
		c.addHeading(c.Title)
		c.Canvas = tagged(Tag(s.indexOf(e)), c.Canvas)
		out.Charts = append(out.Charts, s.showing(c, rank.ByThroughput, own))
	}
	out.Charts = sampleCharts(s, out.Charts)
	out.Data = s.keysTable(s.scenes(), nil)
	return out
}

func keysTitle(e *reports.Entry) string { return "Conflicts per commit by key, " + displayName(e) }

// perCommit makes a count comparable between entries, whose runs differ in length. It is 0 if nothing committed.
func perCommit(n uint64, e *reports.Entry) float64 { return stats.Ratio(n, e.Committed()) }

func perCommitCell(n uint64, e *reports.Entry) Cell {
	if e.Committed() == 0 {
		return Cell{"–", ""}
	}
	return Cell{prose.Ratio(perCommit(n, e)), ftoa(perCommit(n, e))}
}

// hottest returns the entry's most contended keys, with their waits and aborts summed over the seeds. The key with
// the most waits and aborts is first.
func hottest(e *reports.Entry) []reports.HotKey {
	var all []reports.HotKey
	for _, r := range e.Runs {
		for _, k := range r.HottestKeys {
			at := slices.IndexFunc(all, func(o reports.HotKey) bool { return o.Key == k.Key })
			if at < 0 {
				all = append(all, k)
				continue
			}
			all[at].Waits, all[at].WaitNS, all[at].Aborts = all[at].Waits+k.Waits, all[at].WaitNS+k.WaitNS, all[at].Aborts+k.Aborts
		}
	}
	slices.SortStableFunc(all, func(a, b reports.HotKey) int { return cmp.Compare(b.Waits+b.Aborts, a.Waits+a.Aborts) })
	return all
}

func (s *Set) keys(e *reports.Entry, protocol string, keys []reports.HotKey, most float64) (*draw.Canvas, float64) {
	var labels []string
	for _, k := range keys {
		labels = append(labels, "key "+strconv.FormatUint(k.Key, 10))
	}
	r := rowsOf(labels, s.width)
	c, x := &draw.Canvas{}, draw.UpTo(most, 4, r.nameWidth, s.width-valueWidth)
	height := r.axis(c, axis{Scale: x, name: "Conflicts per commit under " + protocol})
	for i, k := range keys {
		y, from := r.middle(i), x.Start
		r.write(c, i, perCommitCell(k.Waits+k.Aborts, e).Shown)
		for j, n := range []uint64{k.Waits, k.Aborts} {
			if perCommit(n, e) == 0 {
				continue
			}
			name, f := []string{"waits", "aborts"}[j], []fill{waitFill, abortFill}[j]
			to := from + x.At(perCommit(n, e)) - x.Start
			f.draw(c, barBox(from, to, y), name[:1], displayName(e)+", "+labels[i]+": "+perCommitCell(n, e).Shown+" "+name+" per commit")
			from = to
		}
	}
	return c, height
}

// tagged returns a picture as one group of a class.
func tagged(class string, picture *draw.Canvas) *draw.Canvas {
	c := &draw.Canvas{}
	c.Begin(class, "")
	c.Add(picture)
	c.End()
	return c
}

// keysTable lists the most contended keys of one protocol or, if only is nil, of all.
func (s *Set) keysTable(scenes []*reports.Scene, only *reports.Entry) Table {
	t := s.table(nil, []column{
		{head: plain("key")},
		{head: Cell{"total waits", "waits"}},
		{head: Cell{"total wait time", "wait_ns"}},
		{head: Cell{"total aborts", "aborts"}},
		{head: Cell{"waits per commit", "waits_per_commit"}},
		{head: Cell{"aborts per commit", "aborts_per_commit"}},
	})
	for _, scene := range scenes {
		for i := range scene.Entries {
			e := &scene.Entries[i]
			if only != nil && e != only {
				continue
			}
			start := s.row(scene, e)
			for _, k := range hottest(e) {
				t.Rows = append(t.Rows, Row{start.Class, append(slices.Clone(start.Cells),
					plain(strconv.FormatUint(k.Key, 10)), plain(strconv.FormatUint(k.Waits, 10)),
					Cell{reports.FormatTime(float64(k.WaitNS)), strconv.FormatInt(k.WaitNS, 10)}, plain(strconv.FormatUint(k.Aborts, 10)),
					perCommitCell(k.Waits, e), perCommitCell(k.Aborts, e)), start.Runs, start.named})
			}
		}
	}
	return t
}
