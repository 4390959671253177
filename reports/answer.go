package reports

import (
	"cmp"
	"io"
	"math"
	"slices"
	"strings"

	"interleave/internal/analysis/stats"
	"interleave/internal/base/layout"
	"interleave/internal/base/note"
	"interleave/internal/base/parts"
	"interleave/txnproto/history"
)

// answerLines is what the answer takes at most, unless runs fail, protocols have settings of their own or
// many notes must be shown: one screen.
const answerLines = 24

// leastBodyLines is the room that the comparison keeps however many remarks there are: eight rows.
const leastBodyLines = 12

// WriteAnswer writes what a reader wants to know first, on one screen of width columns: which
// protocol commits most, what that costs, and why the others are behind. WriteTable has the
// rest.
//
// Protocols are compared in each scene: under one combination of the settings that take
// several values. A scene has a line for each protocol. Where that is too long, one
// setting makes a table, two make a map of who is best, and more are counted.
func WriteAnswer(w io.Writer, results []*Result, width int) error {
	return Ranking{}.WriteAnswer(w, results, width)
}

// WriteAnswer is the function WriteAnswer with this ranking.
func (by Ranking) WriteAnswer(w io.Writer, results []*Result, width int) error {
	if len(results) == 0 {
		return nil
	}
	all := by.newAnswer(printable(results))
	all.width, all.style = max(width, Width), layout.StylerFor(w)
	if all.faulted() && by.Default() {
		_, err := io.WriteString(w, all.faultSummary())
		return err
	}
	a := all.applicable()
	a.crossings = a.crossovers()
	heading, failures := all.heading()+all.rankingHeading(a), all.failures()
	findings := a.prose(append(crossoverSentences(a.crossings), a.rankingCaveats()...))
	remarks := func(level detail) string { return sections(findings, a.remarks(failures == "", level)) }
	body := a.body(max(leastBodyLines, answerLines-strings.Count(heading+remarks(briefAll), "\n")-2)) // blank lines
	headline := a.classStarvation()
	if !body.hasRanking && a.unrivalled() == "" {
		headline = append(headline, a.ranking()...)
	}
	if !body.hasOverhead {
		headline = append(headline, a.overheads()...)
	}
	// To fit the screen, shorten the remarks first, then the headline.
	level := fullDetail
	for strings.Count(sections(heading, a.prose(headline), body.text, remarks(level)), "\n") > answerLines {
		if level < briefAll {
			level++
			continue
		}
		if len(headline) == 0 {
			break
		}
		headline, level = headline[:len(headline)-1], fullDetail
	}
	_, err := io.WriteString(w, sections(heading, failures, a.prose(headline), body.text, a.ownSettingLines(), remarks(level)))
	return err
}

// detail is how much the remarks below the comparison say.
type detail int

const (
	fullDetail  detail = iota
	briefChecks        // the heading names them
	briefStarvation
	briefAll
)

// answer is a comparison by scene.
type answer struct {
	comparison
	cut    []*Result // runs that were cut short: they have no figures to compare
	heads  []string  // the settings that take several values, but for the protocol's and the seed
	scenes []scene

	by        Ranking
	bounds    bounds
	crossings []crossover // whose columns the summary keeps
}

// scene is the contestants under one combination of those settings.
type scene struct {
	label       []string // their values
	contestants []contestant
}

// contestant is one protocol in a scene, over all seeds. With other parts or parameters it is
// another one.
type contestant struct {
	id    string // its name in JSON, CSV and stored series, which stays the same between releases
	plain string // its protocol, parts and parameters
	name  string // plain with its qualifiers, for display
	runs  []*Result

	by        Ranking
	value     Interval   // of the ranking's metric
	samples   []Interval // of the metric, by run
	otherWork bool       // it guarantees no isolation, and did less or different work than another in its scene
	undefined bool       // in at least one run
}

// tuning is the settings that are a choice like that of the protocol, not circumstances under
// which protocols are compared. Like the parts, each of their values makes another contestant.
var tuning = []string{"param", "retry"}

func (by Ranking) newAnswer(results []*Result) *answer { return by.group(withLosses(results)) }

// group divides results into scenes and contestants.
func (by Ranking) group(results []*Result) *answer {
	a := &answer{comparison: *newComparison(results), by: by}
	if finished, cut := Finished(results); len(finished) > 0 {
		a.results, a.cut = finished, cut
	} else {
		return a // there are no scenes
	}
	heads := without(a.labelHeads(), a.labelHeads(), "seed")
	groups := a.seedGroups()
	var vary []int // which cells of a group's label tell scenes apart
	for i := 1; i < len(heads); i++ {
		if !slices.Contains(tuning, heads[i]) && !parts.Is(heads[i]) && slices.ContainsFunc(groups, func(g seedGroup) bool { return g.label[i] != groups[0].label[i] }) {
			vary, a.heads = append(vary, i), append(a.heads, heads[i])
		}
	}
	at := map[string]int{}
	for i := range groups {
		g := &groups[i]
		var label []string
		for _, j := range vary {
			label = append(label, g.label[j])
		}
		key := strings.Join(label, "\x00")
		if _, ok := at[key]; !ok {
			at[key] = len(a.scenes)
			a.scenes = append(a.scenes, scene{label: label})
		}
		s := &a.scenes[at[key]]
		c, protocol := contestant{runs: g.results()}, g.label[0]
		c.id = protocol + parts.Label(a.varies, c.runs[0].Setting)
		if c.name = c.id; c.upperBound() {
			c.id += upperBoundLabel
		}
		c.evaluate(by)
		for _, t := range tuning {
			i := slices.Index(heads, t)
			if i < 1 || g.label[i] == "" {
				continue
			}
			value := strings.ReplaceAll(g.label[i], protocol+".", "")
			if t != "param" {
				value = t + "=" + value
			}
			c.id, c.name = c.id+" "+value, c.name+" "+value
		}
		c.plain, c.name = c.name, c.name+a.qualifier(c.runs[0])
		s.contestants = append(s.contestants, c)
	}
	a.shareBaselines()
	a.judgeBounds()
	return a
}

// interval is the mean of a figure over c's runs, with what may be chance. A single run may
// have judged that itself: own is its judgement, nil where there is none of the figure.
func (c *contestant) interval(of func(*Result) float64, own func(*Confidence) Interval) Interval {
	if len(c.runs) > 1 {
		values := make([]float64, len(c.runs))
		for i, r := range c.runs {
			values[i] = of(r)
		}
		return intervalOver(c.runs, values)
	}
	only := c.runs[0]
	i := Interval{Mean: of(only), Half: stats.NoInterval}
	if own != nil && only.hasInterval() {
		i.Half = own(&only.Confidence).Half
	}
	return i
}

// unsteady reports whether the figures are no sample of what would go on.
func (c *contestant) unsteady() bool { return mostlyUnsteady(c.runs) || unranked(c.runs) != "" }

// Doubt marks a figure of runs that are too short, or too unsteady, to know it.
const Doubt = "~"

// doubted marks a figure if it is to be.
func doubted(is bool, text string) string {
	if is {
		return Doubt + text
	}
	return text
}

// serializable reports whether the protocol promises no less.
func (c *contestant) serializable() bool {
	switch c.runs[0].Isolation.Promised {
	case history.Serializable.String(), history.StrictSerializable.String():
		return true
	default:
		return false
	}
}

// mean is the mean of a figure over c's runs.
func (c *contestant) mean(of func(*Result) float64) float64 { return c.interval(of, nil).Mean }

// unsteady reports whether any of the scene's figures is no sample of what would go on.
func (s scene) unsteady() bool {
	return slices.ContainsFunc(s.contestants, func(c contestant) bool { return c.unsteady() })
}

// byRank returns the scene's contestants that promise serializable, or those that promise
// less, the best first and those that are not ranked last.
func (s *scene) byRank(serializable bool) []contestant {
	var out []contestant
	for _, c := range s.contestants {
		if c.serializable() == serializable {
			out = append(out, c)
		}
	}
	slices.SortStableFunc(out, func(x, y contestant) int {
		switch {
		case x.ranked() == y.ranked():
			return cmp.Compare(x.by.sign()*y.value.Mean, x.by.sign()*x.value.Mean)
		case x.ranked():
			return -1
		default:
			return 1
		}
	})
	return out
}

// rivals are those that are set against each other where there is no room for all: who
// promises serializable or, where nobody does, everybody but the upper bound.
func (s *scene) rivals() []contestant {
	if strong := s.byRank(true); len(strong) > 0 {
		return strong
	}
	weak := s.byRank(false)
	if others := slices.DeleteFunc(slices.Clone(weak), func(c contestant) bool { return c.upperBound() }); len(others) > 0 {
		return others
	}
	return weak
}

// best names the one of those that promise serializable that beats all others, or "".
func (s *scene) best() string { return winner(s.byRank(true)) }

// winner names the first, if there are others and it beats them all.
func winner(all []contestant) string {
	if len(all) < 2 {
		return ""
	}
	for i := range all[1:] {
		if !all[0].beats(&all[1+i]) {
			return ""
		}
	}
	return all[0].name
}

// heading says which settings the runs share, and whether their checks passed. It
// leaves out the settings that are shown elsewhere.
func (a *answer) heading(elsewhere ...string) string {
	get := func(name string) string { v, _ := a.shared(name); return v }
	parts := []string{get("workload")}
	if d := distributionLabel(a.results[0]); !a.skews && d != "" {
		parts = append(parts, keysLabel(d))
	}
	if n := get("clients"); n != "" && (get("rate") == "0" || get("rate") == "") {
		parts = append(parts, counted(n, "client"))
	}
	network := get("network")
	if strings.ContainsAny(network, "0123456789") { // a latency
		network = "network " + network
	}
	replication := get("replication")
	if replication == "none" {
		replication = "unreplicated"
	}
	parts = append(parts, a.sharedLogic(), replication, network)
	parts = append(parts, a.changed(append(elsewhere, "workload", "clients", "replication", "network")...)...)
	parts = append(parts, a.seeds(), a.missing())
	text := wrap(listed(parts), a.width, "  ")
	if !a.kept() {
		return text + "\n"
	}
	passed := a.style.Good(a.passed())
	last := text[strings.LastIndexByte(text, '\n')+1:]
	if room := a.width - layout.Width(last) - layout.Width(passed); room >= 3 {
		return text + strings.Repeat(" ", room) + passed + "\n"
	}
	return text + "\n" + passed + "\n"
}

// rankingHeading names a ranking that is not the default, and a fault plan that all ranked runs share.
func (a *answer) rankingHeading(ranked *answer) string {
	if a.by.Default() {
		return ""
	}
	text := a.wrap(a.by.title())
	if plan, one := ranked.shared("fault"); one && plan != "" && slices.Contains(a.heads, "fault") {
		text += a.wrap("Fault plan: " + breakable(plan))
	}
	return text
}

// seeds says over how many seeds the figures are means, "" for one. Where runs are missing,
// some have fewer.
func (a *answer) seeds() string {
	least, most := len(a.results), 0
	for _, g := range a.seedGroups() {
		least, most = min(least, len(g.seeds)), max(most, len(g.seeds))
	}
	switch {
	case most < 2:
		return ""
	case least < most:
		return "mean of " + itoa(int64(least)) + " to " + itoa(int64(most)) + " seeds"
	default:
		return "mean of " + itoa(int64(most)) + " seeds"
	}
}

// missing says how many runs of the comparison are not there, "" for none.
func (a *answer) missing() string {
	n := a.results[0].missing
	if n == 0 {
		return ""
	}
	return itoa(int64(n)) + " of " + itoa(int64(n+len(a.results)+len(a.cut))) + " runs missing"
}

// kept reports whether every run was checked, and kept what it promises.
func (a *answer) kept() bool {
	return a.cut == nil && !slices.ContainsFunc(a.results, func(r *Result) bool { return r.missing > 0 || r.Verdict != VerdictOK || r.Isolation.Found == Unchecked })
}

// failures has every run that failed, in full: nothing else matters then.
func (a *answer) failures() string {
	var failed []*Result
	for _, r := range a.results {
		if r.Verdict != VerdictOK {
			failed = append(failed, r)
		}
	}
	failed = append(failed, a.cut...)
	if failed == nil {
		return ""
	}
	c := a.comparison
	c.results = failed
	return c.failedRuns() + c.noteLines(c.optionalNotes())
}

// summaryBody is the comparison itself. What it does not show goes in the headline.
type summaryBody struct {
	text                    string
	hasRanking, hasOverhead bool
}

// body chooses the most detailed form that fits in room lines.
func (a *answer) body(room int) summaryBody {
	bars := summaryBody{a.bars(math.MaxInt), true, a.columns().overhead > 0}
	switch {
	case strings.Count(bars.text, "\n") <= room || len(a.scenes) == 0:
		return bars
	case len(a.heads) == 0:
		bars.text = a.bars(room)
		return bars
	case len(a.heads) == 1:
		return a.table(room)
	case len(a.heads) == 2:
		return summaryBody{text: a.crossTable(room)}
	default:
		return summaryBody{text: a.count(), hasRanking: a.peaks() == nil}
	}
}

// prose wraps each sentence separately.
func (c *comparison) prose(sentences []string) string {
	var b strings.Builder
	for _, s := range sentences {
		if s != "" {
			b.WriteString(c.wrap(strings.ReplaceAll(s, "`", "")))
		}
	}
	return b.String()
}

// remarks are the lines below the comparison. Other notes are left out if the failures include theirs.
func (a *answer) remarks(notes bool, level detail) string {
	var b strings.Builder
	b.WriteString(a.prose(a.uncommitted()))
	if s := a.standard(); s != "" {
		b.WriteString(a.wrap(s))
	}
	b.WriteString(a.starvation(level >= briefStarvation))
	if s := a.manyAttempts(); s != "" {
		b.WriteString(a.wrap(s))
	}
	if level < briefChecks || a.faulted() {
		b.WriteString(a.checkLines())
	}
	return b.String() + a.closingRemarks(notes, level)
}

// closingRemarks are the caveats, the decisive notes, the first other note and the ways to see more.
func (a *answer) closingRemarks(notes bool, level detail) string {
	var b strings.Builder
	b.WriteString(a.prose(slices.Concat(a.upperBoundAnomalies(a.bounds.sentence()), a.caveats(), note.Texts(a.decisiveNotes()), followerReadsNote(a.results))))
	if all := a.optionalNotes(); len(all) > 0 && notes {
		b.WriteString(a.wrap(a.firstNote(all, level == briefAll)))
	}
	b.WriteString(a.style.Faint("All tables: --details    HTML report: --html FILE    JSON: --format json") + "\n")
	return b.String()
}

// firstNote shows the most important note, and explains the Doubt mark if any value has it.
func (a *answer) firstNote(all []Note, brief bool) string {
	const unsteady = Doubt + " not in steady state"
	lead, text := "note: ", all[0].Text
	switch {
	case brief:
		lead, text = "", plural(uint64(len(all)), "note", "notes")+" on these results: see --details"
	case len(all) > 1:
		text += " " + unbroken("("+itoa(int64(len(all)-1))+" more in --details)")
	}
	switch {
	case !slices.ContainsFunc(a.scenes, scene.unsteady):
		return lead + text
	case !brief && all[0].Kind == note.Unsteady:
		return unsteady + ": " + text
	default:
		return unsteady + "; " + lead + text
	}
}
