package reports

import (
	"cmp"
	"io"
	"math"
	"slices"
	"strings"

	"interleave/internal/layout"
	"interleave/txnproto"
	"interleave/txnproto/history"
	"interleave/txnproto/wire"
)

// answerLines is what the answer takes at most, where no run failed: one screen.
const answerLines = 24

// WriteAnswer writes what a reader wants to know first, on one screen of width columns: which
// protocol commits most, what that costs, and why the others are behind. WriteTable has the
// rest.
//
// Protocols are compared in each scene: under one combination of the settings that take
// several values. A scene has a line for each protocol. Where that is too long, one
// setting makes a table, two make a map of who is best, and more are counted.
func WriteAnswer(w io.Writer, results []*Result, width int) error {
	if len(results) == 0 {
		return nil
	}
	results = printable(results)
	a := newAnswer(results)
	a.width = max(width, Width)
	failures := a.failures()
	heading, remarks := a.heading(), a.remarks(failures == "", false)
	room := answerLines - strings.Count(heading+remarks, "\n") - 2 // blank lines
	body := a.body(room)
	all := a.words(body)
	words := a.prose(all)
	fits := func() bool { return words == "" || strings.Count(heading+words+body+remarks, "\n")+3 <= answerLines }
	if !fits() {
		full := remarks
		remarks = a.remarks(failures == "", true)
		for !fits() {
			all = all[:len(all)-1]
			words = a.prose(all)
		}
		if words == "" {
			remarks = full
		}
	}
	sections := []string{heading, failures, words, body, remarks}
	sections = slices.DeleteFunc(sections, func(s string) bool { return s == "" })
	_, err := io.WriteString(w, strings.Join(sections, "\n"))
	return err
}

// answer is a comparison by scene.
type answer struct {
	comparison
	cut    []*Result // runs that were cut short: they have no figures to compare
	heads  []string  // the settings that take several values, but for the protocol's and the seed
	scenes []scene
}

// scene is the contestants under one combination of those settings.
type scene struct {
	label       []string // their values
	contestants []contestant
}

// contestant is one protocol in a scene, over all seeds. With other parameters it is
// another one.
type contestant struct {
	name       string
	runs       []*Result
	throughput Interval
}

// tuning is the settings that are a choice like that of the protocol, not circumstances under
// which protocols are compared. Who runs with another one is another contestant.
var tuning = []string{"param", "retry"}

func newAnswer(results []*Result) *answer {
	a := &answer{comparison: *newComparison(results)}
	if finished, cut := Finished(results); len(finished) > 0 {
		a.results, a.cut = finished, cut
	} else {
		return a // there are no scenes
	}
	heads := without(a.labelHeads(), a.labelHeads(), "seed")
	groups := a.seedGroups()
	var vary []int // which cells of a group's label tell scenes apart
	for i := 1; i < len(heads); i++ {
		if !slices.Contains(tuning, heads[i]) && slices.ContainsFunc(groups, func(g seedGroup) bool { return g.label[i] != groups[0].label[i] }) {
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
		c := contestantOf(g)
		protocol := c.name
		for _, t := range tuning {
			i := slices.Index(heads, t)
			if i < 1 || g.label[i] == "" {
				continue
			}
			value := strings.ReplaceAll(g.label[i], protocol+".", "")
			if t != "param" {
				value = t + "=" + value
			}
			c.name += " " + value
		}
		s.contestants = append(s.contestants, c)
	}
	return a
}

func contestantOf(g *seedGroup) contestant {
	c := contestant{name: g.label[0]}
	for _, s := range g.seeds {
		c.runs = append(c.runs, g.runs[s])
	}
	c.throughput = c.interval(func(r *Result) float64 { return r.Throughput }, func(c *Confidence) Interval { return c.Throughput })
	return c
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
	i := Interval{Mean: of(only), Half: noInterval}
	if own != nil && only.hasInterval() {
		i.Half = own(&only.Confidence).Half
	}
	return i
}

// unsteady reports whether the figures are no sample of what would go on.
func (c *contestant) unsteady() bool { return mostlyUnsteady(c.runs) || !c.ranked() }

// ranked reports whether c can be the best: none of its runs is unstable or stopped making progress.
func (c *contestant) ranked() bool { return unranked(c.runs) == "" }

// rate is what c commits a second, marked where that is not what would go on.
func (c *contestant) rate() string { return doubted(c.unsteady(), formatRate(c.throughput.Mean)) }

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

// surelyMore is how many times as much must be committed as in a run that does not know its
// throughput, being too short or too unsteady: that may be another one, but not by so much.
const surelyMore = 2

// beats reports whether c commits more than o by more than chance explains. On the same seed,
// clients issue the same programs. So with several seeds, the differences seed by seed decide:
// they vary less than the throughputs themselves.
func (c *contestant) beats(o *contestant) bool {
	if !c.throughput.Known() || !c.ranked() {
		return false
	}
	if !o.ranked() {
		return true
	}
	if !o.throughput.Known() {
		return c.throughput.Mean > surelyMore*o.throughput.Mean
	}
	if d, ok := c.lead(o); ok {
		return d.Mean-d.Half > 0
	}
	return c.throughput.Mean-c.throughput.Half > o.throughput.Mean+o.throughput.Half
}

// lead is by how much c commits more than o on the seeds that both have, if there are several.
func (c *contestant) lead(o *contestant) (d Interval, ok bool) {
	var all []float64
	for _, r := range c.runs {
		for _, other := range o.runs {
			if r.Setting("seed") == other.Setting("seed") {
				all = append(all, r.Throughput-other.Throughput)
			}
		}
	}
	if len(all) < 2 {
		return d, false
	}
	return intervalOf(all), true
}

// mean is the mean of a figure over c's runs.
func (c *contestant) mean(of func(*Result) float64) float64 { return c.interval(of, nil).Mean }

// unsteady reports whether any of the scene's figures is no sample of what would go on.
func (s scene) unsteady() bool {
	return slices.ContainsFunc(s.contestants, func(c contestant) bool { return c.unsteady() })
}

// byRate returns the scene's contestants that promise serializable, or those that promise
// less, the one with most commits first and those that are not ranked last.
func (s *scene) byRate(serializable bool) []contestant {
	var out []contestant
	for _, c := range s.contestants {
		if c.serializable() == serializable {
			out = append(out, c)
		}
	}
	slices.SortStableFunc(out, func(x, y contestant) int {
		switch {
		case x.ranked() == y.ranked():
			return cmp.Compare(y.throughput.Mean, x.throughput.Mean)
		case x.ranked():
			return -1
		default:
			return 1
		}
	})
	return out
}

// rivals are those that are set against each other where there is no room for all: who
// promises serializable or, where nobody does, everybody.
func (s *scene) rivals() []contestant {
	if strong := s.byRate(true); len(strong) > 0 {
		return strong
	}
	return s.byRate(false)
}

// best names the one of those that promise serializable that beats all others, or "".
func (s *scene) best() string { return winner(s.byRate(true)) }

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

// heading says under what settings, and whether the promises were kept.
func (a *answer) heading() string {
	get := func(name string) string { v, _ := a.shared(name); return v }
	parts := []string{get("workload")}
	if d := distributionLabel(a.results[0]); !a.skews && d != "" {
		parts = append(parts, d+" keys")
	}
	if n := get("clients"); n != "" && (get("rate") == "0" || get("rate") == "") {
		parts = append(parts, counted(n, "client"))
	}
	network := get("network")
	if strings.ContainsAny(network, "0123456789") { // a latency
		network = "network " + network
	}
	parts = append(parts, get("replication"), network)
	parts = append(parts, a.changed("workload", "clients", "replication", "network")...)
	parts = append(parts, a.seeds(), a.missing())
	text := wrap(listed(parts), a.width, "  ")
	kept := ""
	if a.kept() {
		kept = "all runs kept what they promise"
	}
	last := text[strings.LastIndexByte(text, '\n')+1:]
	if room := a.width - layout.Width(last) - layout.Width(kept); kept != "" && room >= 3 {
		text += strings.Repeat(" ", room) + kept
	} else if kept != "" {
		text += "\n" + strings.Repeat(" ", a.width-layout.Width(kept)) + kept
	}
	return text + "\n"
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
	return c.verdicts()
}

// body is the comparison itself, in the most telling form that has room.
func (a *answer) body(room int) string {
	if text := a.bars(math.MaxInt); strings.Count(text, "\n") <= room {
		return text
	}
	switch len(a.heads) {
	case 0:
		return a.bars(room)
	case 1:
		return a.table(room)
	case 2:
		return a.crossTable(room)
	default:
		return a.count()
	}
}

// words say what a reader cannot see in the body: who leads and why, where its lines do not end
// with that, and how classes of transactions fare.
func (a *answer) words(body string) []string {
	if len(a.scenes) == 0 {
		return nil // every run was cut short
	}
	reasons := strings.Contains(body, ratioHead) && a.columns().reasons()
	if !reasons && a.alone() == "" {
		return a.sentences()
	}
	return a.fates()
}

// prose is sentences for the screen.
func (a *answer) prose(all []string) string {
	if len(all) == 0 {
		return ""
	}
	text := strings.Join(all, " ")
	return a.wrap(strings.ReplaceAll(strings.ToUpper(text[:1])+text[1:], "`", ""))
}

// remarks says who starved and why, what else there is to know, and where the rest is.
// Notes are left out where the failures have theirs. In brief, there are no reasons.
func (a *answer) remarks(notes, brief bool) string {
	var b strings.Builder
	if s := a.standard(); s != "" {
		b.WriteString(a.wrap(s))
	}
	if s := a.starvation(); s != "" && len(a.scenes) > 0 {
		if brief {
			s, _, _ = strings.Cut(s, ". ")
			s += "."
		}
		b.WriteString(a.wrap(s + " The worst: --follow" + noBreak + "worst."))
	}
	if s := a.manyAttempts(); s != "" {
		b.WriteString(a.wrap(s))
	}
	if all := a.notes(); len(all) > 0 && notes {
		text := "note: " + all[0]
		doubt := slices.ContainsFunc(a.scenes, scene.unsteady)
		if doubt {
			if slices.ContainsFunc(a.results, func(r *Result) bool { return r.Unsteady != "" && strings.HasSuffix(all[0], r.Unsteady) }) {
				text = all[0]
			} else {
				text = "see --details; " + text
			}
			text = Doubt + " not in steady state: " + text
		}
		switch {
		case brief && doubt:
			text = Doubt + " not in steady state; notes: " + itoa(int64(len(all))) + " (--details)"
		case brief:
			text = "notes: " + itoa(int64(len(all))) + " (--details)"
		case len(all) > 1:
			text += " (" + itoa(int64(len(all))) + " notes in all: --details)"
		}
		b.WriteString(a.wrap(text))
	}
	b.WriteString("more: --details    pictures: --html FILE    as data: --format json\n")
	return b.String()
}

// briefly says in a clause why an attempt is aborted.
func briefly(r txnproto.AbortReason) string {
	switch r {
	case txnproto.Validation:
		return "another transaction had changed what they had read"
	case txnproto.Pending:
		return "they met another transaction that was about to commit"
	case txnproto.ForwardValidation:
		return "a transaction that still ran had read what they were to write"
	case txnproto.TSOrder:
		return "a younger transaction had been at the row before them"
	case txnproto.Deadlock:
		return "they were the victim of a deadlock"
	case txnproto.WaitDie:
		return "an older transaction held the lock that they asked for"
	case txnproto.Wounded:
		return "an older transaction wanted a lock that they held"
	case txnproto.NoWait, txnproto.CannotLock:
		return "a lock that they needed was taken"
	case txnproto.LockTimeout:
		return "they had waited too long for a lock"
	case txnproto.WriteConflict:
		return "another transaction had changed the same row first"
	case txnproto.SSIPivot:
		return "their conflicts with two others might have made the history unserializable"
	case txnproto.Cascade:
		return "a transaction that they had read from was aborted"
	case txnproto.LeaderChange, txnproto.RPCTimeout:
		return "a machine was lost, or no longer led its shard"
	case txnproto.Constraint:
		return "a constraint of the data forbade it"
	case txnproto.Reconnaissance:
		return "the rows of a range had changed before their turn"
	case txnproto.NoReason, txnproto.NumReasons:
		panic("reports: an abort without a reason")
	default:
		panic("reports: unknown abort reason " + r.String())
	}
}

// lost returns which share of the time of requests went to waiting for others or to
// starting over: the greater of the two alone, and neither where it is not worth saying.
func (c *contestant) lost() (waiting, again float64) {
	waiting = c.mean(func(r *Result) float64 { return r.Breakdown.Share(wire.PartLockWait) })
	again = c.mean(func(r *Result) float64 {
		return r.Breakdown.Share(wire.PartBackoff) + r.Breakdown.Share(wire.PartLostAttempts)
	})
	const worthSaying = 0.2
	switch {
	case max(waiting, again) < worthSaying:
		return 0, 0
	case waiting > again:
		return waiting, 0
	default:
		return 0, again
	}
}
