package reports

import (
	"io"
	"slices"
	"strings"

	"interleave/internal/base/layout"
	"interleave/internal/base/parts"
)

// Width is the number of columns that text is made for where nobody asks for more. Nothing is
// made for fewer.
const Width = layout.ScreenWidth

// WriteTable writes the comparison of results for reading: first one row a run
// with what matters most, then where time went, why attempts aborted, which
// keys were hot and who starved. Tables that are wider than width columns are divided.
func WriteTable(w io.Writer, results []*Result, width int) error {
	return Ranking{}.WriteTable(w, results, width)
}

// WriteTable is the function WriteTable with this ranking.
func (by Ranking) WriteTable(w io.Writer, results []*Result, width int) error {
	if len(results) == 0 {
		return nil
	}
	results = withLosses(printable(results))
	c := newComparison(results)
	c.width, c.style = max(width, Width), layout.StylerFor(w)
	heading, verdicts := c.heading(), c.verdicts()
	if c.results, _ = Finished(results); len(c.results) == 0 {
		_, err := io.WriteString(w, heading+"\n"+verdicts)
		return err
	}
	all := by.group(results)
	all.width, all.style = c.width, c.style
	a := all.applicable()
	_, err := io.WriteString(w, sections(
		heading, a.rankingTable(), c.summary(), all.ownSettingLines(), c.prose([]string{all.bounds.footnote()})+verdicts, a.crossoverTable(), c.availability(), c.faultEvents(), c.checkTable(), c.overSeeds(), c.intervals(), c.endings(), c.breakdown(), c.aborts(),
		c.classes(), c.standards(), c.clientGroups(), c.followerReads(), c.placementLines(), c.clientZones(), c.leaders(), c.resources(), c.zoneTraffic(), c.oracles(), c.counters(),
		c.accessPaths(), c.hottest(), c.starvationTable(), c.starvedAborts(), c.slowestStarved(),
	))
	return err
}

// Finished divides runs into those that came to an end, whatever it was, and those that were
// cut short. What the latter have counted is no result.
func Finished(results []*Result) (finished, cut []*Result) {
	for _, r := range results {
		if r.Verdict == VerdictCutShort {
			cut = append(cut, r)
		} else {
			finished = append(finished, r)
		}
	}
	return finished, cut
}

// comparison is a set of results with the settings in which they differ.
type comparison struct {
	results []*Result
	names   []string // settings, in order
	vary    []string // those that differ, without protocol, distribution and theta
	along   []string // those that change whenever one of vary does
	skews   bool     // keys are chosen by several distributions, or it is not known whether they are
	width   int      // columns of the lines that are written
	style   layout.Styler

	mixesLogic bool // some protocols run stored procedures, by their own default, and others do not
}

func newComparison(results []*Result) *comparison {
	c := &comparison{results: results, names: settingsOf(results), width: Width}
	c.skews = slices.ContainsFunc(results, func(r *Result) bool { return distributionLabel(r) != distributionLabel(results[0]) })
	for _, n := range c.names {
		switch n {
		case "protocol", "distribution", "theta":
			continue
		case "param": // each protocol has its own; they tell runs apart where one has several
			if !c.tunes() {
				continue
			}
		}
		if _, one := c.shared(n); !one && !c.follows(n) && !c.followsProtocol(n) {
			c.vary = append(c.vary, n)
		}
	}
	c.together()
	c.mixesLogic = c.followsProtocol("logic")
	return c
}

// together moves settings from vary to along that change whenever another one does, as the
// clients of each machine do with the machines. One of them is enough to tell runs apart.
func (c *comparison) together() {
	var groups [][]string
	for _, n := range c.vary {
		i := slices.IndexFunc(groups, func(g []string) bool { return c.inStep(g[0], n) })
		if i < 0 {
			groups = append(groups, []string{n})
			continue
		}
		groups[i] = append(groups[i], n)
	}
	c.vary = nil
	for _, g := range groups {
		if i := slices.Index(g, "machines"); i > 0 { // which say more than what there is on each
			g[0], g[i] = g[i], g[0]
		}
		c.vary = append(c.vary, g[0])
		c.along = append(c.along, g[1:]...)
	}
}

// inStep reports whether each value of a setting comes with one of another, and the other way
// round. Of two values that may be chance, and both are named.
func (c *comparison) inStep(a, b string) bool {
	to, from := map[string]string{}, map[string]string{}
	for _, r := range c.results {
		x, y := r.Setting(a), r.Setting(b)
		if old, ok := to[x]; ok && old != y {
			return false
		}
		if old, ok := from[y]; ok && old != x {
			return false
		}
		to[x], from[y] = y, x
	}
	return len(to) > 2 && a != "seed" && b != "seed" && !parts.Is(a) && !parts.Is(b)
}

// varies reports whether a setting tells the runs apart.
func (c *comparison) varies(setting string) bool { return slices.Contains(c.vary, setting) }

// follows reports whether a setting differs between the runs only because its default depends
// on others, as the length of a run does on its clients.
func (c *comparison) follows(name string) bool {
	return (name == "requests" || name == "warmup" || name == "extend") &&
		!slices.ContainsFunc(c.results, func(r *Result) bool { return r.Command == "" || strings.Contains(r.Command, " --"+name+" ") })
}

// tunes reports whether a protocol runs with different parameters.
func (c *comparison) tunes() bool {
	params := map[string]string{}
	for _, r := range c.results {
		p := r.Setting("protocol")
		if old, ok := params[p]; ok && old != r.Setting("param") {
			return true
		}
		params[p] = r.Setting("param")
	}
	return false
}

// shared returns what the setting is in all runs that have it, and whether it is one
// thing. Those that have no use for a setting do not have it, and differ from the others
// in another one, which tells them apart.
func (c *comparison) shared(name string) (value string, one bool) {
	for _, r := range c.results {
		switch v := r.Setting(name); {
		case v == "" || v == value:
		case value == "":
			value = v
		default:
			return "", false
		}
	}
	return value, true
}

// settingsOf returns the names of the settings that any of the results has, in order.
func settingsOf(results []*Result) []string {
	var names []string
	seen := map[string]bool{}
	for _, r := range results {
		r.readSettings()
		for i, n := range r.settingOrder {
			switch {
			case seen[n]:
			case (parts.Is(n) || slices.Contains(parts.Conditional, n) || n == "leaders" || n == "client-zones" || n == "admission") && i > 0: // earlier results may omit it, yet it precedes the seed
				names = slices.Insert(names, slices.Index(names, r.settingOrder[i-1])+1, n)
			default:
				names = append(names, n)
			}
			seen[n] = true
		}
	}
	return names
}

// heading says what all the runs have in common.
func (c *comparison) heading() string {
	get := func(name string) string {
		value, _ := c.shared(name)
		return value
	}
	var parts []string
	add := func(format ...string) {
		text := strings.Join(format, "")
		if !slices.Contains(format, "") {
			parts = append(parts, text)
		}
	}
	add("workload ", get("workload"))
	if m := get("mix"); m != "custom" {
		add("mix ", m)
	}
	add("classes ", get("classes"))
	if !c.skews {
		add("distribution ", c.results[0].Setting("distribution"))
		add("theta ", c.results[0].Setting("theta"))
	}
	add(counted(get("keys"), "key"))
	// Classes have numbers of their own, which the table of classes shows.
	if !slices.ContainsFunc(c.results, func(r *Result) bool { return r.Setting("classes") != "" }) {
		add(counted(get("ops"), "operation per transaction", "operations per transaction"))
	}
	if rate := get("rate"); rate == "0" || rate == "" {
		add(counted(get("clients"), "client"))
		if t := get("think"); t != "0s" {
			add("think time ", t)
		}
	} else {
		add("open loop at ", rate, "/s")
	}
	if m := get("mpl"); m != "0" {
		add("multiprogramming level ", m)
	}
	add(c.sharedLogic())
	add(copies(get))
	add("network ", get("network"))
	if t := get("timestamps"); t != "counter" {
		add("timestamps ", t)
		add("clock skew ", get("clock-skew"))
		if d := get("clock-drift"); d != "0" {
			add("drift ", d, " ppm")
		}
		if get("clock-catch-up") == "true" {
			add("clock catch-up")
		}
	}
	add("seed ", get("seed"))
	parts = append(parts, c.changed("workload", "mix", "classes", "keys", "ops", "clients", "think", "rate", "mpl", "shards", "replicas",
		"replication", "machines", "network", "timestamps", "clock-skew", "clock-drift", "clock-catch-up", "seed")...)
	return c.wrap(listed(parts))
}

// listed joins those of the parts that are not empty. Lines break between them, not within one
// that has room in a line.
func listed(parts []string) string {
	var out []string
	for _, p := range parts {
		if layout.Width(p) < Width-2 {
			p = strings.ReplaceAll(p, " ", noBreak)
		}
		if p != "" {
			out = append(out, p)
		}
	}
	return strings.Join(out, " · ")
}

// changed returns the settings that are not at their default, as the runs' commands have them,
// without those that are shown already or tell runs apart. Parameters of one protocol are among
// them though the other runs have none.
func (c *comparison) changed(shown ...string) []string {
	shown = append(shown, "protocol", "distribution", "theta")
	shown = slices.Concat(shown, c.vary, c.along)
	var out []string
	if len(c.along) > 0 {
		out = append(out, "also varied: "+strings.Join(c.along, ", "))
	}
	for _, r := range c.results {
		for _, f := range strings.Split(r.Command, " --")[1:] {
			at := strings.IndexAny(f+" ", " =")
			name, value := f[:at], strings.Trim(f[min(at+1, len(f)):], "'")
			text := strings.TrimRight(name+" "+value, " ")
			switch name {
			case "param":
				text = value
			case "check":
				text = "isolation not checked"
			case "machines":
				text = counted(value, "node")
			case "requests", "keys", "shards", "replicas":
				text = counted(value, strings.TrimSuffix(name, "s"))
			}
			if !slices.Contains(shown, name) && !slices.Contains(r.execution().Unused, name) && !slices.Contains(out, text) {
				out = append(out, text)
			}
		}
	}
	return out
}

// copies says how many there are of the data, and where: what all runs have in common of
// 3 shards × 3 replicas (raft) on 3 nodes.
func copies(get func(string) string) string {
	text, kind := counted(get("shards"), "shard"), get("replication")
	if n := counted(get("replicas"), "replica"); n != "" {
		text = strings.TrimPrefix(text+" × "+n, " × ")
	}
	switch {
	case kind == "none" && text != "":
		text += " (unreplicated)"
	case kind != "" && text != "":
		text += " (" + kind + ")"
	case kind != "":
		text = "replication " + kind
	}
	if n := counted(get("machines"), "node"); n != "" {
		text = strings.TrimPrefix(text+" on "+n, " on ")
	}
	return text
}

func groupDigits(s string) string {
	var n uint64
	for _, d := range s {
		if d < '0' || d > '9' || n > 1e17 {
			return s
		}
		n = n*10 + uint64(d-'0')
	}
	if s == "" {
		return s
	}
	return formatCount(n)
}

// label is what tells the run from the others, as cells.
func (c *comparison) label(r *Result) []string {
	cells := []string{r.Setting("protocol")}
	if c.skews {
		cells = append(cells, distributionLabel(r))
	}
	for _, n := range c.vary {
		cells = append(cells, r.Setting(n))
	}
	return cells
}

func (c *comparison) labelHeads() []string {
	heads := []string{"protocol"}
	if c.skews {
		heads = append(heads, "distribution")
	}
	return append(heads, c.vary...)
}

func distributionLabel(r *Result) string {
	if t := r.Setting("theta"); t != "" {
		return r.Setting("distribution") + " " + t
	}
	return r.Setting("distribution")
}

// Name is the protocol of a run and under which keys it ran, as in a sentence.
func Name(r *Result) string {
	if keys := Keys(r); keys != "" {
		return r.Setting("protocol") + " under " + keys
	}
	return r.Setting("protocol")
}

// NameAmong is Name, with the other settings that tell the run from those that it is compared with.
func NameAmong(results []*Result, r *Result) string {
	name := Name(r)
	if len(results) > 1 {
		for _, n := range newComparison(results).vary {
			if v := r.Setting(n); v != "" {
				name += ", " + strings.TrimPrefix(n+" ", "param ") + v
			}
		}
	}
	return name
}

// Keys says how the run chose its keys, "" where its workload has no choice.
func Keys(r *Result) string {
	if r.Setting("distribution") == "" {
		return ""
	}
	return keysLabel(distributionLabel(r))
}

// name is what tells the run from the others, in a sentence.
func (c *comparison) name(r *Result) string {
	name := r.protocolInText()
	if c.skews {
		name += " under " + keysLabel(distributionLabel(r))
	}
	for _, n := range c.vary {
		if v := r.Setting(n); v != "" {
			name += ", " + n + " " + v
		}
	}
	return name
}

// grid starts a table whose first columns tell the runs apart.
func (c *comparison) grid(heads ...string) *layout.Table {
	return labelledTable(c.labelHeads(), heads...)
}

// labelledTable starts a table whose rows are named by the values of settings.
func labelledTable(settings []string, heads ...string) *layout.Table {
	g := &layout.Table{Heads: slices.Concat(settings, heads), Names: len(settings)}
	for _, name := range settings {
		if slices.Contains([]string{"protocol", "distribution", "param", "workload-param"}, name) {
			name = "" // the value explains itself
		}
		g.Labels = append(g.Labels, name)
	}
	return g
}

// mostProse is how wide lines of prose are at most: longer ones are hard to read.
const mostProse = 120

// wrap breaks prose into lines that fit, each with its end.
func (c *comparison) wrap(text string) string {
	return wrap(text, min(c.width, mostProse), "  ") + "\n"
}

// titled is a table with a title above it and footnotes below.
func (c *comparison) titled(title string, g *layout.Table, footnotes ...string) string {
	text := c.wrap(title) + g.Text(c.width)
	for _, note := range footnotes {
		text += c.style.Faint(wrap("  "+note, min(c.width, mostProse), "    ")) + "\n"
	}
	return text
}
