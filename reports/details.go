package reports

import (
	"cmp"
	"slices"
	"strings"

	"interleave/internal/analysis/stats"
	"interleave/internal/base/note"
	"interleave/reports/internal/label"
	"interleave/txnproto/wire"
)

// The tables of a comparison, each with a row for each run.

// ciHead labels the half-width of the confidence interval of the column to its left.
const ciHead = "95%" + noBreak + "CI"

func (c *comparison) summary() string {
	g := c.grid("throughput (txn/s)", ciHead, "abort rate", "p50 latency", "p99 latency", "max attempts", "starved", "fairness", "observed isolation", "digest")
	for _, r := range c.results {
		fair := "–"
		if r.Fairness.Clients != nil {
			fair = formatRatio(*r.Fairness.Clients)
		}
		half := "–"
		if r.hasInterval() {
			half = "±" + formatRate(r.Confidence.Throughput.Half)
		}
		cells := append(c.qualifiedLabel(r), doubted(r.Unsteady != "", formatRate(r.Throughput)), half, formatPercent(r.AbortRatio),
			ofCommits(r.Committed, formatTime(r.Latency.P50NS)), ofCommits(r.Committed, formatTime(r.Latency.P99NS)),
			ofCommits(r.Committed, formatCount(uint64(r.Attempts.Max))), formatShare(r.Starved), fair, r.Isolation.Found, shortDigest(r.Digest))
		g.Add(cells...)
	}
	return c.titled("Summary", g)
}

// counted writes a whole number with what it counts, one thing or many (by default
// with an s), and nothing for "".
func counted(number, one string, many ...string) string {
	switch {
	case number == "":
		return ""
	case number == "1":
		return "1 " + one
	case len(many) == 0:
		return groupDigits(number) + " " + one + "s"
	default:
		return groupDigits(number) + " " + many[0]
	}
}

// ofCommits returns text, a figure of the committed requests, if there are any.
func ofCommits(committed uint64, text string) string {
	if committed == 0 {
		return "–"
	}
	return text
}

func shortDigest(d string) string { return d[:min(len(d), 8)] }

// verdicts explains every run that is not ok, and notes of the checker.
func (c *comparison) verdicts() string {
	return c.failedRuns() + c.prose(c.uncommitted()) + c.upperBoundExamples() + c.noteLines(c.notes())
}

func (c *comparison) failedRuns() string {
	var b strings.Builder
	for _, r := range c.results {
		if r.Verdict == VerdictOK {
			continue
		}
		text := c.style.Bad("FAILED") + "  " + c.name(r) + ": " + r.failure()
		if r.Verdict == VerdictCutShort {
			text = c.style.Bad("INCOMPLETE") + "  " + c.name(r) + ": " + r.Why
		}
		b.WriteString(c.wrap(strings.TrimRight(text, " ")))
		b.WriteString(c.anomalyExamples(r))
		for _, l := range r.Laws {
			if !l.OK {
				b.WriteString("  " + wrap("failed check: "+l.Label()+": "+digits(l.Expected)+" expected, "+digits(l.Measured)+" measured", c.width-2, "    ") + "\n")
			}
		}
		b.WriteString("  reproduce: " + r.Command + "\n")
	}
	return b.String()
}

func (c *comparison) anomalyExamples(r *Result) string {
	var b strings.Builder
	for _, a := range r.Isolation.Anomalies {
		b.WriteString("  " + a.Name + " × " + a.count() + ", smallest example:\n")
		for _, edge := range a.Cycle {
			b.WriteString("    " + wrap(edge, c.width-4, "      ") + "\n")
		}
	}
	return b.String()
}

func (c *comparison) noteLines(notes []Note) string {
	var b strings.Builder
	for _, n := range notes {
		if !isDecisive(n) { // it has its own label
			n.Text = "note: " + n.Text
		}
		b.WriteString(c.wrap(n.Text))
	}
	return b.String()
}

func (a *Anomaly) count() string {
	if a.AtLeast {
		return formatCount(a.Count) + " or more"
	}
	return formatCount(a.Count)
}

// harmed says what somebody's own transactions do to each other that the protocol allows.
func (r *Result) harmed() string {
	if r.Verdict != VerdictOK || r.Setting("sql") == "" || r.UpperBound() {
		return ""
	}
	for _, a := range r.Isolation.Anomalies {
		if a.Name == "lost-update" || a.Name == "G2-item" {
			return a.Name + " × " + a.count() + ", which " + r.Isolation.Promised + " allows; --cures shows an example and compares fixes"
		}
	}
	return ""
}

// doubt is how far a run is from telling what would go on, 0 where it may tell: the share of
// its requests that had not ended.
func (r *Result) doubt() float64 {
	if r.Unsteady == "" {
		return 0
	}
	return stats.Ratio(r.Unfinished, r.Unfinished+r.Committed)
}

// notes returns all notes. Those that make figures wrong come first.
func (c *comparison) notes() []Note {
	serious, others := c.runNotes()
	return slices.Concat(serious, c.decisiveNotes(), others)
}

// caveats returns what the workload accepts but does not model. A summary shows them all.
func (c *comparison) caveats() []string {
	_, others := c.runNotes()
	return note.Texts(slices.DeleteFunc(others, func(n Note) bool { return n.Category != note.Caveat }))
}

// optionalNotes returns the notes that a summary may leave out: neither caveats nor decisive ones.
func (c *comparison) optionalNotes() []Note {
	return slices.DeleteFunc(slices.Concat(c.runNotes()), func(n Note) bool { return n.Category == note.Caveat })
}

// runNotes returns the notes that are not decisive, each once. Those about one run begin with its name.
func (c *comparison) runNotes() (serious, others []Note) {
	seen := map[string]bool{}
	add := func(list *[]Note, n Note) {
		if !seen[n.Text] {
			seen[n.Text], *list = true, append(*list, n)
		}
	}
	remark := func(text string) Note { return note.Other.With(note.Args{Detail: text}) }
	results, _ := Finished(c.results)
	slices.SortStableFunc(results, func(x, y *Result) int { return cmp.Compare(y.doubt(), x.doubt()) })
	for _, r := range results {
		if n := r.Isolation.Note; n != "" {
			add(&others, remark(n))
		}
		if r.Verdict == VerdictOK && r.Committed == 0 && r.Uncommitted() == "" {
			why := "no request committed in the window, so latency is not reported"
			if total(r.Aborts) > 0 {
				why += "; " + r.mainReason(r.Aborts)
			}
			if r.WindowNS == 0 {
				why = "the workload finished during the warm-up, so nothing was measured"
			} else if r.RolledBack+r.GivenUp == 0 {
				why += "; increase --duration"
			}
			others = append(others, remark(c.name(r)+": "+why))
		}
		if n := r.harmed(); n != "" {
			serious = append(serious, remark(c.name(r)+": "+n))
		}
		for _, n := range slices.DeleteFunc(r.TypedNotes(), isDecisive) {
			if n.Category != note.Caveat && n.Category != note.ProtocolRemark {
				n.Text = c.name(r) + ": " + n.Text
			}
			if n.Kind == note.Unsteady {
				add(&serious, n)
			} else {
				add(&others, n)
			}
		}
	}
	return serious, others
}

// endings shows how the requests ended, and those that did not.
func (c *comparison) endings() string {
	type column struct {
		head string
		of   func(r *Result) string
		seen bool // shown though it is 0 everywhere
	}
	columns := []column{
		{"committed", func(r *Result) string { return formatCount(r.Committed) }, true},
		{"rolled back", func(r *Result) string { return formatCount(r.RolledBack) }, false},
		{"given up", func(r *Result) string { return formatCount(r.GivenUp) }, false},
		{"rejected", func(r *Result) string { return formatCount(r.TurnedAway) }, false},
		{"unfinished", func(r *Result) string { return formatCount(r.Unfinished) }, true},
		{"oldest unfinished", func(r *Result) string { return formatTime(r.OldestNS) }, true},
		{"longest commit gap", func(r *Result) string { return formatTime(r.LongestWaitNS) }, true},
		{"p99/p50", func(r *Result) string { return ofCommits(r.Committed, digits(r.AgeRatio)) }, true},
		{"warm-up", func(r *Result) string { return formatTime(r.WarmupNS) }, false},
		{"window", func(r *Result) string { return formatTime(r.WindowNS) }, true},
	}
	columns = slices.DeleteFunc(columns, func(k column) bool {
		return !k.seen && !slices.ContainsFunc(c.results, func(r *Result) bool { return k.of(r) != "0" })
	})
	var heads []string
	for _, k := range columns {
		heads = append(heads, k.head)
	}
	g := c.grid(heads...)
	for _, r := range c.results {
		cells := c.label(r)
		for _, k := range columns {
			cells = append(cells, k.of(r))
		}
		g.Add(cells...)
	}
	return c.titled("Request outcomes", g, "longest commit gap: longest time a client waited without a commit")
}

func (c *comparison) breakdown() string {
	var parts []wire.Part
	for p := range wire.NumParts {
		if slices.ContainsFunc(c.results, func(r *Result) bool { return r.Breakdown[p] > 0 }) {
			parts = append(parts, p)
		}
	}
	if len(parts) == 0 {
		return ""
	}
	var heads, notes []string
	for _, p := range parts {
		heads = append(heads, label.Part(p))
		if partNotes[p] != "" {
			notes = append(notes, label.Part(p)+": "+partNotes[p])
		}
	}
	g := c.grid(append([]string{"mean latency"}, heads...)...)
	for _, r := range c.simulated() {
		cells := append(c.label(r), ofCommits(r.Committed, formatTime(r.Latency.MeanNS)))
		for _, p := range parts {
			cells = append(cells, ofCommits(r.Committed, formatShare(r.Breakdown.Share(p))))
		}
		g.Add(cells...)
	}
	return c.titled("Latency breakdown of committed requests", g, notes...)
}

var partNotes = [wire.NumParts]string{
	wire.PartLockWait:     "in the attempt that committed",
	wire.PartCommit:       "two-phase commit, or a system's own",
	wire.PartLostAttempts: "their whole duration, including their lock waits",
	wire.PartTimestamp:    "waiting for the timestamp oracle or a clock, as in commit wait",
}

func (c *comparison) aborts() string {
	if !slices.ContainsFunc(c.results, func(r *Result) bool { return r.AbortedAttempts > 0 }) {
		return "No attempt was aborted.\n"
	}
	g := c.grid("aborts", "attempts", "aborts per commit", "wasted work", "lock waits", "reasons")
	g.Prose = 1
	for _, r := range c.results {
		var reasons []string
		for _, name := range reasonsOf(r.Aborts) {
			reasons = append(reasons, name+noBreak+formatCount(r.Aborts[name]))
		}
		g.Add(append(c.label(r), formatCount(r.AbortedAttempts), formatCount(r.FinishedAttempts()-r.RolledBack),
			ofCommits(r.Committed, formatRatio2(r.AbortsPerCommit)), r.serverSide(formatShare(r.WastedWork)), r.serverSide(formatCount(r.LockWaits)), strings.Join(reasons, ", "))...)
	}
	return c.titled("Aborts", g, c.reasonLegend()...)
}

// formatRatio2 writes a ratio that may exceed 1.
func formatRatio2(x float64) string {
	if x >= 1 {
		return digits(x)
	}
	return formatRatio(x)
}

const opsNote = "ops per txn: reads and writes; a read-modify-write counts as two"

func (c *comparison) classes() string {
	if !slices.ContainsFunc(c.results, func(r *Result) bool { return len(r.Classes) > 1 }) {
		return ""
	}
	g := c.grid("class", "committed", "ops per txn", "abort rate", "max attempts", "starved", "p50 latency", "p99 latency")
	g.Names++
	for _, r := range c.results {
		for i := range r.Classes {
			k := &r.Classes[i]
			g.Add(append(c.label(r), k.Name, formatCount(k.Committed), ofCommits(k.Committed, digits(k.OpsMean)), formatPercent(k.AbortRatio),
				ofCommits(k.Committed, formatCount(uint64(k.Attempts.Max))), formatCount(k.Starved),
				ofCommits(k.Committed, formatTime(k.Latency.P50NS)), ofCommits(k.Committed, formatTime(k.Latency.P99NS)))...)
		}
	}
	return c.titled("By transaction class", g, opsNote)
}

// clientGroups shows who suffers where clients are not equal.
func (c *comparison) clientGroups() string {
	if !slices.ContainsFunc(c.results, func(r *Result) bool { return len(r.ClientGroups) > 0 }) {
		return ""
	}
	g := c.grid("clock offset", "committed", "abort rate", "max attempts", "starved", "p50 latency", "p99 latency")
	g.Names++
	for _, r := range c.results {
		for i := range r.ClientGroups {
			k := &r.ClientGroups[i]
			g.Add(append(c.label(r), k.Name, formatCount(k.Committed), formatPercent(k.AbortRatio),
				ofCommits(k.Committed, formatCount(uint64(k.Attempts.Max))), formatCount(k.Starved),
				ofCommits(k.Committed, formatTime(k.Latency.P50NS)), ofCommits(k.Committed, formatTime(k.Latency.P99NS)))...)
		}
	}
	notes := []string{"clock offset: from true time; negative is behind"}
	if slices.ContainsFunc(c.results, (*Result).clocksMove) {
		notes = append(notes, "Offsets are initial values and change during the run.")
	}
	if slices.ContainsFunc(c.results, func(r *Result) bool { return len(r.ClientGroups) == ClientQuarters }) {
		return c.titled("By client clock (quartiles)", g, notes...)
	}
	return c.titled("By client clock (one client per row)", g, notes...)
}

// clocksMove reports whether the clients' clocks do not stay as far from time as they
// were at the start.
func (r *Result) clocksMove() bool {
	return r.Setting("clock-catch-up") == "true" || r.Setting("clock-drift") != "0" && r.Setting("clock-drift") != ""
}

// leaders shows what came of faults, where leaders were lost.
func (c *comparison) leaders() string {
	if !slices.ContainsFunc(c.results, func(r *Result) bool { return r.Resources.Elections > 0 || r.Resources.LeaderlessNS > 0 }) {
		return ""
	}
	g := c.grid("elections", "leaderless time")
	for _, r := range c.results {
		g.Add(append(c.label(r), formatCount(r.Resources.Elections), formatTime(r.Resources.LeaderlessNS))...)
	}
	return c.titled("Leader elections", g, "leaderless time: summed over all shards")
}

// limits names the processors that limit the run, none when they do not. A disk may be busy all
// the time and limit nothing: one sync covers all that wait, so more clients get more done.
func (r *Result) limits() string {
	var names []string
	for i := range r.Resources.Stations {
		if s := &r.Resources.Stations[i]; s.Utilisation >= note.Saturated && s.Device() != StationLogDisk {
			names = append(names, s.Name)
		}
	}
	return strings.Join(names, ", ")
}

// resources shows the busiest station, what limits a run, and what a commit costs.
func (c *comparison) resources() string {
	if !slices.ContainsFunc(c.results, func(r *Result) bool { return len(r.Resources.Stations) > 0 }) {
		return ""
	}
	busiest, costs := c.grid("resource", "utilization", "useful work", "mean queue"), c.grid("messages", "kB sent", "log entries", "log batches", "fsyncs")
	busiest.Names++
	limits := ""
	for _, r := range c.simulated() {
		cells := []string{"–", "", "", ""}
		if len(r.Resources.Stations) > 0 {
			s := slices.MaxFunc(r.Resources.Stations, func(a, b Station) int { return cmp.Compare(a.Utilisation, b.Utilisation) })
			cells = []string{s.Name, formatShare(s.Utilisation), formatShare(s.Useful), digits(s.QueueMean)}
			if s.Service {
				cells[2] = "–"
			}
		}
		busiest.Add(append(c.label(r), cells...)...)
		res := &r.Resources
		cells = c.label(r)
		for _, n := range []uint64{res.MessageCount, res.MessageBytes / 1000, res.LogEntries, res.LogBatches, res.Fsyncs} {
			cells = append(cells, ofCommits(r.Committed, digits(stats.Ratio(n, r.Committed))))
		}
		costs.Add(cells...)
		if l := r.limits(); l != "" {
			limits += c.wrap("CPU bottleneck for " + c.name(r) + ": " + l)
		}
	}
	return c.titled("Busiest CPU or disk", busiest, "useful work: utilization by committed attempts, excluding follower writes") +
		limits + "\n" + c.titled("Cost per commit, including aborted attempts and background traffic", costs)
}

// oracles shows how far timestamp oracles are used.
func (c *comparison) oracles() string {
	g := c.grid("utilization", "mean queue", "max queue", "requests", "requests per commit")
	for _, r := range c.results {
		for _, s := range r.Resources.Stations {
			if s.Device() != StationOracle {
				continue
			}
			var asked uint64
			for _, m := range r.Resources.Messages {
				if m.Kind == wire.MsgTimestamp.String() {
					asked = m.Count
				}
			}
			g.Add(append(c.label(r), formatShare(s.Utilisation), digits(s.QueueMean), formatCount(uint64(s.QueueMax)),
				formatCount(asked), ofCommits(r.Committed, digits(stats.Ratio(asked, r.Committed))))...)
		}
	}
	if len(g.Rows) == 0 {
		return ""
	}
	return c.titled("Timestamp oracle", g)
}

func (c *comparison) hottest() string {
	const shown = 5
	g := c.grid("key: lock waits + aborts")
	g.Prose = 1
	for _, r := range c.results {
		var keys []string
		for _, k := range r.HottestKeys[:min(shown, len(r.HottestKeys))] {
			text := cmp.Or(k.Name, "key "+itoa(int64(k.Key))) + ": " + itoa(int64(k.Waits)) + " + " + itoa(int64(k.Aborts))
			keys = append(keys, strings.ReplaceAll(text, " ", noBreak))
		}
		if len(keys) > 0 {
			g.Add(append(c.label(r), strings.Join(keys, ", "))...)
		}
	}
	if len(g.Rows) == 0 {
		return ""
	}
	return c.titled("Most contended keys", g)
}
