package reports

import (
	"cmp"
	"fmt"
	"maps"
	"math"
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	_ "interleave/internal/testutil/ballast"
	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/rank"
	"interleave/reports/analysis/stats"
	"interleave/reports/finding"
	"interleave/reports/render/answer"
	"interleave/reports/render/findings"
	"interleave/reports/render/overview"
	"interleave/reports/render/summary"
	"interleave/reports/result/fake"
)

// wide is a width at which no table omits a column.
const wide = 200

// cell is a configuration of a random sweep: its values of ops and keys.
type cell [2]int

// randomSweep has leads of all sizes, and runs that are unstable, failed, missing or without confidence intervals.
func randomSweep(random *rand.Rand) (all []*Result, cells []cell) {
	protocols := []string{"2pl", "to", "occ", "mvto", "si", "rc", "none"}
	random.Shuffle(len(protocols), func(i, j int) { protocols[i], protocols[j] = protocols[j], protocols[i] })
	protocols = protocols[:1+random.IntN(5)]
	seeds, keys := 1+2*random.IntN(2), []int{1, 1, 1, 1, 2, 3}[random.IntN(6)]
	for i := range keys * []int{1, 1, 2, 2, 4, 6}[random.IntN(6)] {
		cells = append(cells, cell{1 + i/keys, 1 + i%keys})
	}
	for _, at := range cells {
		spread, noise, rarity := math.Pow(10, -3*random.Float64()), math.Pow(10, -1-3*random.Float64()), math.Pow(10, -3*random.Float64())
		for _, protocol := range protocols {
			means := [4]float64{1000, 0.3 * rarity, 1e7, 0.2 * rarity}
			for m := range means {
				means[m] *= 1 + spread*float64(random.IntN(3))
			}
			for seed := range seeds {
				values := means
				for m := range values {
					values[m] *= 1 + noise*random.Float64()
				}
				r := fake.WithMetrics(protocol, fmt.Sprintf(`"ops":%d,"keys":%d`, at[0], at[1]), seed, values, noise)
				switch random.IntN(40 * seeds) {
				case 0:
					r.Evidence().Backlog.Grows = true
				case 1:
					r.Verdict = VerdictIsolation
				case 2:
					r.Confidence.P99NS.Half, r.Confidence.Throughput.Half = stats.NoInterval, stats.NoInterval
				case 3:
					if protocol != protocols[0] {
						continue
					}
				}
				all = append(all, r)
			}
		}
	}
	return all, cells
}

var (
	columnGap  = regexp.MustCompile(`\s\s+`)
	barsTitle  = regexp.MustCompile(`^(?:ops (\d))?(?:, )?(?:keys (\d))?$`)
	clauseGap  = regexp.MustCompile(`, and |; `)
	noLeader   = regexp.MustCompile(` tie\b|share the lead|is significant|negligible|too little data|No two|ranges from`)
	layoutSign = regexp.MustCompile(`vs best|\nprotocol | \\ `)
	restricted = regexp.MustCompile(`^Among [^,]* that (sustain the load|can be ranked),`)
	quoted     = regexp.MustCompile("`(\\w+)`")
	counted    = regexp.MustCompile(`(?i)in (\d+) of \d+ configurations`)
	ranges     = regexp.MustCompile(`(ops|keys) (\d)(?: to (\d))?`)
	margin     = regexp.MustCompile(`(,| \()\s?by .*|: .*`)
)

// marksIn reads the protocols that the bars, the table or the grid of a summary mark as best.
func marksIn(summary string) map[cell]string {
	marks, at := map[cell]string{}, cell{1, 1}
	var heads []string
	byKeys := false
	number := func(text string) int { n, _ := strconv.Atoi(text); return max(n, 1) }
	for line := range strings.Lines(summary) {
		columns := columnGap.Split(strings.TrimSpace(line), -1)
		name, _, _ := strings.Cut(line, " ")
		switch title := barsTitle.FindStringSubmatch(strings.TrimSpace(line)); {
		case title != nil:
			if at = (cell{number(title[1]), number(title[2])}); title[0] == "" { // a subheading does not end a table
				heads = nil
			}
		case strings.Contains(line, " by keys"):
			byKeys = true // the columns are values of keys
		case columns[0] == "protocol" || strings.Contains(columns[0], `\`):
			heads = columns
		case heads == nil && strings.Contains(line, "  best "):
			marks[at] = name
		case len(heads) == len(columns):
			for i, text := range columns[1:] {
				row, column := number(columns[0]), number(heads[1+i])
				leader, rest, _ := strings.Cut(strings.ToLower(text), " ")
				if strings.HasPrefix(rest, "or ") { // The cell names candidates, and no winner.
					continue
				}
				switch isName := slices.Contains([]string{"2pl", "to", "occ", "mvto", "si", "rc"}, leader); {
				case isName && heads[0] == `ops \ keys`:
					marks[cell{row, column}] = leader
				case isName:
					marks[cell{column, row}] = leader
				case strings.HasPrefix(text, "best ") && byKeys:
					marks[cell{at[0], column}] = name
				case strings.HasPrefix(text, "best "):
					marks[cell{column, at[1]}] = name
				}
			}
		}
	}
	return marks
}

// placesIn reads the configurations that a clause is about. If it only counts them, it returns nil and that count.
func placesIn(clause string, cells []cell) (places []cell, count int) {
	if m := counted.FindStringSubmatch(clause); m != nil {
		count, _ = strconv.Atoi(m[1])
		return nil, count
	}
	for box := range strings.SplitSeq(margin.ReplaceAllString(clause, ""), " and for ") {
		inside := slices.DeleteFunc(slices.Clone(cells), func(c cell) bool { return slices.Contains(places, c) })
		for _, m := range ranges.FindAllStringSubmatch(box, -1) {
			axis, first, last := map[string]int{"keys": 1}[m[1]], m[2], cmp.Or(m[3], m[2])
			inside = slices.DeleteFunc(inside, func(c cell) bool { return strconv.Itoa(c[axis]) < first || strconv.Itoa(c[axis]) > last })
		}
		places = append(places, inside...)
	}
	return places, len(places)
}

// contradicts reports whether any place of a clause fails a condition or, if it says "mainly", at least half of them.
func contradicts(clause string, cells []cell, holds func(cell) bool) bool {
	places, _ := placesIn(clause, cells)
	failing := len(slices.DeleteFunc(slices.Clone(places), holds))
	return failing > 0 && (!strings.Contains(clause, "mainly for") || 2*failing >= len(places))
}

// disagreement returns how the sentences of a conclusion contradict or omit the marks of a table, or "".
func disagreement(sentences []string, marks map[cell]string, cells []cell) string {
	stated, unmarked := 0, func(at cell) bool { return marks[at] == "" }
	for _, s := range sentences {
		s, shared, found := strings.Cut(s, "; others share the lead")
		if found && contradicts(shared, cells, unmarked) {
			return "a mark contradicts a shared lead"
		}
		s, _, _ = strings.Cut(s, "; each ")
		if len(marks) == 0 {
			s, _, _ = strings.Cut(s, "; ") // The rest is about another metric.
		}
		if strings.Contains(s, "depends on the settings") && len(slices.Compact(slices.Sorted(maps.Values(marks)))) > 3 {
			return ""
		}
		if strings.Contains(s, " has the highest ") || strings.Contains(s, " has the lowest ") {
			for _, clause := range clauseGap.Split(s, -1) {
				name, marked := quoted.FindStringSubmatch(clause)[1], 0
				for _, at := range cells {
					if marks[at] == name {
						marked++
					}
				}
				places, count := placesIn(clause, cells)
				isMarked := func(at cell) bool { return marks[at] == name }
				if outside := marked - count + len(slices.DeleteFunc(places, isMarked)); strings.Contains(clause, "mainly for") && 2*outside < marked {
					count = marked
				}
				if stated += count; count != marked || contradicts(clause, cells, isMarked) {
					return "the table does not mark exactly this: " + clause
				}
			}
		} else if noLeader.MatchString(s) {
			if contradicts(s, cells, unmarked) {
				return "a mark contradicts this: " + s
			}
		}
	}
	if stated != len(marks) {
		return fmt.Sprintf("%d of %d marks are stated", stated, len(marks))
	}
	return ""
}

func TestConclusionsAgreeWithMarks(t *testing.T) { checkConclusions(t, 15, 1) }

// checkConclusions reads both the marks and the conclusion from the text that a user sees. The random sweeps must have
// leastMarks in each layout.
func checkConclusions(t *testing.T, sweeps, leastMarks int) {
	random, layouts := rand.New(rand.NewPCG(1, 2)), map[string]int{}
	for sweep := range sweeps {
		results, cells := randomSweep(random)
		for _, name := range fake.MainMetrics {
			by := rankedBy(t, name)
			var b strings.Builder
			if err := by.WriteAnswer(&b, results, wide); err != nil {
				t.Fatal(err)
			}
			summary, overview := b.String(), by.NewOverview(results)
			sentences := pageSentences(overview)
			marks, layout := marksIn(summary), layoutSign.FindString(summary)
			layouts[layout] += len(marks)
			problem := cmp.Or(
				disagreement(sentences, marks, cells), pageDisagreement(by, results, marks),
				missingCrossover(by.NewOverview(results).View.Comparison.Applicable().Crossovers(), marks, overview), undeservedMark(marks, overview),
				unqualifiedLead(sentences[0], marks, overview), unnamedWeaker(overview, cells),
			)
			first := oneLine(strings.ReplaceAll(sentences[0], "`", ""))
			if layout != "vs best" && len(marks) > 0 && !strings.Contains(oneLine(summary), first) {
				problem = "the summary lacks the conclusion"
			}
			if problem != "" {
				t.Fatalf("sweep %d by %s: %s\nmarks: %v\n%s\n%s", sweep, name, problem, marks, strings.Join(sentences, "\n"), summary)
			}
		}
	}
	for _, layout := range []string{"vs best", "\nprotocol ", ` \ `} {
		if layouts[layout] < leastMarks {
			t.Errorf("too few marks in the layout with %q: %v", layout, layouts)
		}
	}
}

// pageSentences returns all sentences of a page's first screen, with the quoted names in the lower case of the terminal.
func pageSentences(o *overview.Overview) []string {
	d := summary.Build(o.View, summary.Page(nil))
	all := slices.Concat(d.Critical, []string{d.Sentence}, d.Caveats)
	for i := range all {
		all[i] = regexp.MustCompile("`[^`]*`").ReplaceAllStringFunc(all[i], strings.ToLower)
	}
	return all
}

// pageDisagreement compares the leaders in the map and the table of the HTML report with those that the terminal marks.
func pageDisagreement(by overview.Ranking, results []*Result, marks map[cell]string) string {
	view := by.ChartOverview(results).View
	a := summary.Build(view, summary.Page(nil))
	var shown [][]string
	if a.Mapped {
		var leaders []string
		for _, s := range slices.Concat(summary.Maps(view)[0].Cells...) {
			if s.Verdict() == rank.Won {
				leaders = append(leaders, s.Leaders[0].ID)
			}
		}
		shown = append(shown, leaders)
	}
	for _, table := range a.Tables {
		var leaders []string
		for _, row := range table.Rows {
			for i, c := range row.Cells {
				if isRanked := table.Title != "" || i == 1; c.Mark == answer.Best && isRanked {
					leaders = append(leaders, row.Series)
				}
			}
		}
		shown = append(shown, leaders)
	}
	for _, leaders := range shown {
		if slices.Sort(leaders); !slices.Equal(leaders, slices.Sorted(maps.Values(marks))) {
			return fmt.Sprint("the page marks ", leaders)
		}
	}
	return ""
}

// validEntries returns the entries of a configuration whose runs have not failed.
func validEntries(o *overview.Overview, at cell) (all []overview.Entry) {
	for _, s := range o.Scenes {
		if r := s.Entries[0].Runs[0]; r.Setting("ops") == strconv.Itoa(at[0]) && r.Setting("keys") == strconv.Itoa(at[1]) {
			all = slices.Clone(s.Entries)
		}
	}
	return slices.DeleteFunc(all, func(e overview.Entry) bool {
		return slices.ContainsFunc(e.Runs, func(r *Result) bool { return r.Verdict.Failed() })
	})
}

// undeservedMark looks for a marked protocol that is invalid, or not clearly better than a stable one at its level.
func undeservedMark(marks map[cell]string, o *overview.Overview) string {
	m := o.Ranking.Metric()
	for at, name := range marks { // order: any such mark fails the test
		stable := slices.DeleteFunc(validEntries(o, at), func(e overview.Entry) bool {
			return slices.ContainsFunc(e.Runs, func(r *Result) bool { return r.Unstable() || r.UpperBound() })
		})
		if len(stable) == 0 || stable[0].Name != name {
			return fmt.Sprintf("%s is not first at %v", name, at)
		}
		for _, e := range stable[1:] {
			lead := float64(m.Better) * (stable[0].Value.Mean - e.Value.Mean)
			if e.Serializable == stable[0].Serializable && (lead < 0.0198*e.Value.Mean || m.Unit == metric.Share && lead < 0.005) {
				return fmt.Sprintf("the lead of %s over %s at %v is negligible", name, e.Name, at)
			}
		}
	}
	return ""
}

// unqualifiedLead looks for a marked protocol with a worse value than another at its level, in a conclusion that does not
// say who competes.
func unqualifiedLead(sentence string, marks map[cell]string, o *overview.Overview) string {
	if restricted.MatchString(sentence) {
		return ""
	}
	better := float64(o.Ranking.Metric().Better)
	for at, name := range marks { // order: any such mark fails the test
		entries := validEntries(o, at)
		if !slices.ContainsFunc(entries, func(e overview.Entry) bool { return e.Name == name }) {
			return name + " is marked, but has no valid runs"
		}
		leader := entries[slices.IndexFunc(entries, func(e overview.Entry) bool { return e.Name == name })]
		for _, e := range entries {
			if e.Serializable == leader.Serializable && !e.Runs[0].UpperBound() && better*e.Value.Mean > better*leader.Value.Mean {
				return fmt.Sprintf("%s has a better value than %s at %v", e.Name, name, at)
			}
		}
	}
	return ""
}

// unnamedWeaker looks for a weaker protocol that ran beside a serializable one, and that no sentence names.
func unnamedWeaker(o *overview.Overview, cells []cell) string {
	critical, others := findings.Writer{}.Of(o.View.Comparison).Sentences(finding.Warning)
	sentences := slices.Concat(pageSentences(o), critical, others)
	for _, at := range cells {
		entries := validEntries(o, at)
		if !slices.ContainsFunc(entries, func(e overview.Entry) bool { return e.Serializable }) {
			continue
		}
		for _, e := range entries {
			if !e.Serializable && !e.Runs[0].UpperBound() && !strings.Contains(strings.Join(sentences, " "), "`"+e.Name+"`") {
				return e.Name + " is not named"
			}
		}
	}
	return ""
}

// missingCrossover looks for adjacent values of ops at which different protocols are marked, but no crossover is reported.
func missingCrossover(crossovers []rank.Crossover, marks map[cell]string, o *overview.Overview) string {
	passed := func(name string, at cell) bool {
		return slices.ContainsFunc(validEntries(o, at), func(e overview.Entry) bool { return e.Name == name })
	}
	for from, before := range marks { // order: any omission fails the test
		to := cell{from[0] + 1, from[1]}
		after := marks[to]
		reported := func(x rank.Crossover) bool {
			setting, low, high := x.Range()
			return setting == "ops" && x.Overtaken == before && x.Winner == after && low == strconv.Itoa(from[0]) && high == strconv.Itoa(to[0])
		}
		if after != "" && after != before && passed(after, from) && passed(before, to) && !slices.ContainsFunc(crossovers, reported) {
			return fmt.Sprintf("no crossover between %v and %v", from, to)
		}
	}
	return ""
}
