package calibrate

import (
	"fmt"
	"math/bits"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"interleave/internal/base/sheet"
)

var (
	// occasion matches a heading that tells runs apart, and says nothing about their settings.
	occasion = whole(`(?:run|start|end)?(?:date|time|datetime|timestamp)(?:utc|s|sec)?|id|uuid|pid|sample|\w*seed`)

	// These match one word of a heading. An outcome is always observed, and a control is always chosen. A quantity may
	// be either, as in cpu_time and sleep_time.
	outcomeWord  = whole(`throughput|tput|tps|qps|elapsed|runtime|util|utili[sz]ation|usage|errors|failed|failures|aborts|aborted|commits|deadlocks|digest|speedup|success`)
	quantityWord = whole(spreadWord + `|time|latency|lat|cpu|mem|memory|rss|abort|retry|retries|wait|waits|cnt|count|total|avg|mean|min|bytes|cycles|misses|txns`)
	controlWord  = whole(`target|offered|limit|cap|max|threshold|timeout|penalty|think|sleep|delay|injected|net|network|rtt|size|interval`)

	// probability matches the key of a heading such as abort_prob. A measured share is usually called a rate.
	probability = whole(`.*prob(?:ability)?(?:pct)?`)
	// vagueHeading matches the synonyms of protocol that may also be labels.
	vagueHeading = whole(`(?:mode|method|strategy|system|db|database)(?:name)?`)
)

// isSurelySetting reports whether the column is a setting even if its cells cannot be read. A heading such as network
// is not enough, because it may be a timer.
func (c *column) isSurelySetting() bool {
	name := c.setting.Setting
	return c.isMacro() || name == "workload" || name != "" && c.doubt != "" ||
		name == protocolName && !vagueHeading().MatchString(wordsOf(c.heading).key())
}

// isIncidental reports whether the column at position i, whose meaning is c, counts repetitions or is a measurement.
// In doubt it reports false, which costs the user a flag, whereas an average over a setting is a wrong result.
func (h *header) isIncidental(c *column, i int) bool {
	w := wordsOf(strings.TrimPrefix(h.cells.Header.Cells[i], "Unnamed: 0")) // as pandas calls a column without a heading
	anyCell := func(is func(string) bool) bool {
		return slices.ContainsFunc(h.cells.Rows, func(r sheet.Row) bool { return !sheet.IsBlank(r.Cells[i]) && is(r.Cells[i]) })
	}
	anyWord := func(is func(string) bool) bool { return slices.ContainsFunc(letterRuns(strings.Join(w, " ")), is) }
	switch key := w.key(); {
	case c.isMacro(), probability().MatchString(key):
		return false
	case c.role == settingColumn && c.setting.Param == "" && isMethod(c.setting.Setting):
		return true
	case repetition().MatchString(key), occasion().MatchString(key):
		return !anyCell(isName) // the runs "baseline" and "tuned" are not repetitions
	case c.role == metricColumn, c.role == halfWidthColumn, c.role == verdictColumn, c.spread:
		return true
	case c.role == ignoredColumn && key != "" && (key != "row" || slices.Contains(h.cells.Header.Cells, "command")):
		return true // a column of csv-wide
	case h.cells.Header.Cells[i] == "#", key == "row", key == "no", key == "index":
		return h.countsFrom(0, i) || h.countsFrom(1, i)
	case key == "":
		return h.countsFrom(0, i) // 1, 2, 3 may be threads
	case c.role == settingColumn && h.suits(c, i), anyWord(controlWord().MatchString), anyCell(isName):
		return false
	default:
		return anyWord(outcomeWord().MatchString) || anyWord(quantityWord().MatchString) && h.looksMeasured(i)
	}
}

func isName(cell string) bool { return len(cell) > 1 && !strings.ContainsFunc(cell, unicode.IsDigit) }

// countsFrom reports whether the column at position i numbers the rows.
func (h *header) countsFrom(first, i int) bool {
	for n, row := range h.cells.Rows {
		if row.Cells[i] != strconv.Itoa(first+n) {
			return false
		}
	}
	return true
}

// looksMeasured reports whether the column at position i has a number that a person would hardly choose. People choose
// up to two significant digits, or numbers such as 0.125, 0.999, 192 and 1024.
func (h *header) looksMeasured(i int) bool {
	return slices.ContainsFunc(h.cells.Rows, func(r sheet.Row) bool {
		m := numberAndUnit().FindStringSubmatch(strings.ReplaceAll(r.Cells[i], ",", ""))
		if m == nil {
			return false
		}
		mantissa, _, _ := strings.Cut(strings.ToLower(m[1]), "e")
		digits := strings.Trim(strings.Replace(mantissa, ".", "", 1), "0")
		n, _ := strconv.ParseUint(digits, 10, 64)
		_, fraction, _ := strings.Cut(strings.TrimRight(mantissa, "0"), ".")
		isShort := n < 100 && (n < 10 || n%5 == 0 || len(fraction) < 3) // unlike 0.011
		isRound := isShort || n%25 == 0 && n < 10_000 || bits.TrailingZeros64(n) >= 3 || n > 100 && strings.Trim(digits, digits[:1]) == ""
		return !isRound
	})
}

// separatesRows reports whether ignoring the column at position i would merge rows that are not repetitions. It
// judges by the cells of the columns in others, for the advice on a table that cannot be read yet.
func (h *header) separatesRows(i int, others []int) bool {
	if h.columns[i].incidental {
		return false
	}
	cellBySettings := map[string]string{}
	for _, row := range h.cells.Rows {
		var settings strings.Builder
		for _, j := range others {
			settings.WriteString(row.Cells[j] + "\n")
		}
		if cell, seen := cellBySettings[settings.String()]; seen && cell != row.Cells[i] {
			return true
		}
		cellBySettings[settings.String()] = row.Cells[i]
	}
	return false
}

// checkIgnored refuses rows whose measurements differ in an ignored column that may be a setting. Keeping them apart
// would not help: they would have one prediction, so a fit would still aim at their mean.
func (t *table) checkIgnored(rows []*row) error {
	e := &ColumnsError{header: t.header}
	for i, c := range t.columns {
		if !c.isMacro() && (c.role != ignoredColumn || c.incidental) {
			continue
		}
		at := slices.IndexFunc(rows, func(r *row) bool { return r.differsIn(i) })
		if at < 0 {
			continue
		}
		all := rows[at].measurements
		other := all[slices.IndexFunc(all, func(m *measurement) bool { return m.Cells[i] != all[0].Cells[i] })]
		err := fmt.Errorf("%s is %q, but %q in row %d, which has the same settings", c.title(i), excerpt(other.Cells[i]), excerpt(all[0].Cells[i]), all[0].Number)
		if c.isMacro() {
			err = fmt.Errorf("%w, because it is not simulated there or a flag overrides it", err)
		}
		e.problems = append(e.problems, problem{err: cellError(other.Number, i, err), varying: c.title(i)})
	}
	if e.problems == nil {
		return nil
	}
	return e
}

// noteIgnored names the ignored columns that may be settings, and those in which averaged rows differ. A column that
// --on tests is a label.
func (t *table) noteIgnored(on selection, rows []*row) {
	var averaged, varying, constant []string
	whole := row{measurements: t.measurements}
	for i, c := range t.columns {
		isLabel := slices.ContainsFunc(on, func(o condition) bool { return o.label == &t.columns[i] })
		switch {
		case !c.leftOut:
		case slices.ContainsFunc(rows, func(r *row) bool { return r.differsIn(i) }):
			averaged = append(averaged, c.title(i))
		case c.incidental, isLabel:
		case whole.differsIn(i):
			varying = append(varying, c.title(i))
		case t.measurements[0].Cells[i] != "":
			constant = append(constant, c.title(i))
		}
	}
	note := func(text string, titles []string) {
		if titles != nil {
			t.notes.add(text + strings.Join(titles, ", "))
		}
	}
	note("averaging rows that differ in these ignored columns: ", averaged)
	note("the errors include any effect of these ignored columns, which vary: ", varying)
	note("the rows are predicted without these ignored columns, which may be settings: ", constant)
}
