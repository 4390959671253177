package charts

import (
	"cmp"
	"slices"
	"strconv"

	"interleave/reports/analysis/rank"
	"interleave/reports/analysis/runset"
	"interleave/reports/analysis/stats"
	"interleave/reports/render/draw"
	"interleave/reports/render/overview"
	"interleave/reports/render/prose"
	"interleave/reports/result"
)

// Keys shows the most contended keys in the configuration with the most conflicts per commit, with a chart for
// each protocol. The table covers all configurations.
func (s *Set) Keys() Group {
	const keysShown = 6
	var out Group
	worst, most := -1, -1.0
	for i, conf := range s.confs {
		sum, contended := 0.0, false
		for _, v := range variantsIn(conf) {
			for _, k := range hottest(v) {
				sum += perCommit(k.Waits+k.Aborts, v)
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
	conf := s.confs[worst]
	if len(s.confs) > 1 {
		out.Title = conf.title
	}
	out.Legend = []Sample{waitFill.sample("waits", "w"), abortFill.sample("aborts", "a")}
	longest := 0.0
	for _, v := range variantsIn(conf) {
		for _, k := range hottest(v) {
			longest = max(longest, perCommit(k.Waits+k.Aborts, v))
		}
	}
	for _, v := range s.inOrder(conf) {
		keys := hottest(v)
		if len(keys) == 0 {
			continue
		}
		i := slices.Index(variantsIn(conf), v)
		own := conf.only(conf.Variants[i : i+1])
		c := Chart{Kind: "keys", Of: v.Name, Under: out.Title, Title: keysTitle(v), Legend: out.Legend, Data: s.keysTable(own)}
		name := marked(displayName(v), s.unfairIn(own, rank.ByThroughput)[displayName(v)])
		c.Canvas, c.Height = s.keys(v, name, keys[:min(keysShown, len(keys))], longest)
		c.addHeading(c.Title)
		c.Canvas = tagged(Tag(s.indexOf(v)), c.Canvas)
		out.Charts = append(out.Charts, s.showing(c, rank.ByThroughput, own))
	}
	out.Charts = sampleCharts(s, out.Charts)
	out.Data = s.keysTable(s.confs...)
	return out
}

func keysTitle(v *overview.Entry) string { return "Conflicts per commit by key, " + displayName(v) }

// perCommit makes a count comparable between variants, whose runs differ in length. It is 0 if nothing committed.
func perCommit(n uint64, v *overview.Entry) float64 { return stats.Ratio(n, runset.Committed(v.Runs)) }

func perCommitCell(n uint64, v *overview.Entry) Cell {
	if runset.Committed(v.Runs) == 0 {
		return Cell{"–", ""}
	}
	return Cell{prose.Ratio(perCommit(n, v)), ftoa(perCommit(n, v))}
}

// hottest returns the variant's most contended keys, with their waits and aborts summed over the seeds. The key with
// the most waits and aborts is first.
func hottest(v *overview.Entry) []result.HotKey {
	var all []result.HotKey
	for _, r := range v.Runs {
		for _, k := range r.HottestKeys {
			at := slices.IndexFunc(all, func(o result.HotKey) bool { return o.Key == k.Key })
			if at < 0 {
				all = append(all, k)
				continue
			}
			all[at].Waits, all[at].WaitNS, all[at].Aborts = all[at].Waits+k.Waits, all[at].WaitNS+k.WaitNS, all[at].Aborts+k.Aborts
		}
	}
	slices.SortStableFunc(all, func(a, b result.HotKey) int { return cmp.Compare(b.Waits+b.Aborts, a.Waits+a.Aborts) })
	return all
}

func (s *Set) keys(v *overview.Entry, protocol string, keys []result.HotKey, most float64) (*draw.Canvas, float64) {
	var labels []string
	for _, k := range keys {
		labels = append(labels, "key "+strconv.FormatUint(k.Key, 10))
	}
	r := rowsOf(labels, s.width)
	c, x := &draw.Canvas{}, draw.UpTo(most, 4, r.nameWidth, s.width-valueWidth)
	height := r.axis(c, axis{Scale: x, name: "Conflicts per commit under " + protocol})
	for i, k := range keys {
		y, from := r.middle(i), x.Start
		r.write(c, i, perCommitCell(k.Waits+k.Aborts, v).Shown)
		for j, n := range []uint64{k.Waits, k.Aborts} {
			if perCommit(n, v) == 0 {
				continue
			}
			name, f := []string{"waits", "aborts"}[j], []fill{waitFill, abortFill}[j]
			to := from + x.At(perCommit(n, v)) - x.Start
			f.draw(c, barBox(from, to, y), name[:1], displayName(v)+", "+labels[i]+": "+perCommitCell(n, v).Shown+" "+name+" per commit")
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

// keysTable lists the most contended keys of each variant.
func (s *Set) keysTable(confs ...*configuration) Table {
	t := s.table(nil, []column{
		{head: plain("key")},
		{head: Cell{"total waits", "waits"}},
		{head: Cell{"total wait time", "wait_ns"}},
		{head: Cell{"total aborts", "aborts"}},
		{head: Cell{"waits per commit", "waits_per_commit"}},
		{head: Cell{"aborts per commit", "aborts_per_commit"}},
	})
	for _, conf := range confs {
		for _, v := range conf.inTableOrder() {
			for _, k := range hottest(v) {
				r := s.row(conf, v)
				r.Cells = append(r.Cells,
					plain(strconv.FormatUint(k.Key, 10)), plain(strconv.FormatUint(k.Waits, 10)),
					timeCell(k.WaitNS), plain(strconv.FormatUint(k.Aborts, 10)),
					perCommitCell(k.Waits, v), perCommitCell(k.Aborts, v))
				t.Rows = append(t.Rows, r)
			}
		}
	}
	return t
}
