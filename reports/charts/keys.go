package charts

import (
	"cmp"
	"slices"
	"strconv"

	"interleave/reports"
	"interleave/reports/draw"
)

// Keys shows the most contended keys in the configuration with the most conflicts, with a chart for
// each protocol. The table covers all configurations.
func (s *Set) Keys() Group {
	const keysShown = 6
	var out Group
	worst, most := -1, uint64(0)
	for i, scene := range s.scenes() {
		sum := uint64(0)
		for j := range scene.Entries {
			for _, k := range hottest(&scene.Entries[j]) {
				sum += k.Waits + k.Aborts
			}
		}
		if sum > most {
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
	longest := uint64(0)
	for i := range scene.Entries {
		for _, k := range hottest(&scene.Entries[i]) {
			longest = max(longest, k.Waits+k.Aborts)
		}
	}
	for i := range scene.Entries {
		e := &scene.Entries[i]
		keys := hottest(e)
		if len(keys) == 0 {
			continue
		}
		c := Chart{Kind: "keys", Of: e.Name, Under: out.Title, captions: s.captions, Title: "Conflicts by key, " + displayName(e), Legend: out.Legend, Data: s.keysTable([]*reports.Scene{scene}, e)}
		c.weak = isWeak(*e)
		c.Canvas, c.Height = s.keys(e, keys[:min(keysShown, len(keys))], float64(longest))
		out.Charts = append(out.Charts, c)
	}
	out.Charts = sampleCharts(s, out.Charts)
	out.Data = s.keysTable(s.scenes(), nil)
	return out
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

func (s *Set) keys(e *reports.Entry, keys []reports.HotKey, most float64) (*draw.Canvas, float64) {
	var labels []string
	for _, k := range keys {
		labels = append(labels, "key "+strconv.FormatUint(k.Key, 10))
	}
	r := rowsOf(labels)
	c, x := &draw.Canvas{}, draw.UpTo(most, 4, r.nameWidth, draw.Width-valueWidth)
	height := r.axis(c, axis{Scale: x})
	for i, k := range keys {
		y, from := r.middle(i), x.Start
		r.write(c, i, tickLabel(float64(k.Waits+k.Aborts)))
		for j, n := range []uint64{k.Waits, k.Aborts} {
			if n == 0 {
				continue
			}
			name, f := []string{"waits", "aborts"}[j], []fill{waitFill, abortFill}[j]
			to := from + x.At(float64(n)) - x.Start
			f.draw(c, barBox(from, to, y), name[:1], displayName(e)+", "+labels[i]+": "+strconv.FormatUint(n, 10)+" "+name)
			from = to
		}
	}
	c, height = withTitle("Conflicts by key, "+displayName(e), c, height)
	tagged := &draw.Canvas{}
	tagged.Begin(Tag(s.indexOf(e)), "")
	tagged.Add(c)
	tagged.End()
	return tagged, height
}

// keysTable lists the most contended keys of one protocol or, if only is nil, of all.
func (s *Set) keysTable(scenes []*reports.Scene, only *reports.Entry) Table {
	t := s.table(nil, []column{
		{head: plain("key")}, {head: plain("waits")}, {head: Cell{"wait time", "wait_ns"}}, {head: plain("aborts")},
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
					Cell{reports.FormatTime(float64(k.WaitNS)), strconv.FormatInt(k.WaitNS, 10)}, plain(strconv.FormatUint(k.Aborts, 10))), start.Runs, start.named})
			}
		}
	}
	return t
}
