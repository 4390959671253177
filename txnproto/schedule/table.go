package schedule

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"interleave/internal/base/lazyregexp"
)

// Books print schedules as tables too: with a row for each transaction, and time running
// to the right,
//
//	T1: r(x)        w(x)
//	T2:       r(x)        w(x)
//
// or with a column for each, and time running down. Read line by line, the first would be a
// serial schedule. So the cells of a table are put in order of time before they are read, and
// a table that does not show the order of two operations is refused.

// cell is a part of the text that is read as a whole.
type cell struct {
	from, to    int    // its place in the text
	left, right int    // its first column as printed, and the one after its last
	bars        int    // how many | stand before it in its line
	txn         string // whose operations these are; "": they say it themselves
	numbered    bool   // txn was taken from the operations
	preset      bool   // a number above the operations: txn's timestamp, or item's initial value
	item        string
	token       bool // it begins with a token
}

// row is a line of the text that is not empty.
type row struct {
	from, to int // without a comment
	lead     int // columns before from: the first row may begin after other text
	begin    int // what follows the transaction's name
	txn      string
	named    bool // txn is a name at the front, not the number of all operations
	cells    []cell
	tokens   tokens
}

var (
	namePattern    = lazyregexp.New(`^[ \t]*(?:\|[ \t]*)?(` + txnName + `)(?:[ \t]*[:|]|[ \t])`)
	ownerInside    = lazyregexp.New(`\b` + txnName + `[ \t]*:(?:[^=]|$)`)
	cellPattern    = lazyregexp.New(`[^\s|]+(?: [^\s|]+)*`)
	rulePattern    = lazyregexp.New(`^[-+=:_.…,;]+$`) // a line between rows, or dots of omission
	bracketPattern = lazyregexp.New(`\([^)]*\)|\[[^\]]*\]`)
	numberPattern  = lazyregexp.New(`[A-Za-z]_?\{?([0-9₀-₉]+)`)
	oneOperation   = lazyregexp.New(`^([ \t]*)[A-Za-z_]+(?:\s*\([^()]*\)|\s+\w+(?:[\s=]+-?[0-9]+)?|\s*:?=[^;,]+)?[\s;,]*$`)
)

const inOrder = "list the operations in order, such as r1(x) r2(x) w1(x)"

const maxRows = MaxTouches + 2*MaxOps

// cells returns text from at on in order of time: in one piece, unless it is a table.
func cells(text string, at int, ts tokens) ([]cell, error) {
	table, err := alignedCells(text, at, ts)
	if err == nil || !strings.Contains(text[at:], "\t") || strings.Contains(withoutComments(text[at:]), "|") {
		return table, err
	}
	return tabSeparatedCells(text, at, ts, err)
}

// alignedCells is like cells, for a table that is aligned with spaces or divided by bars.
func alignedCells(text string, at int, ts tokens) ([]cell, error) {
	plain := []cell{{from: at, to: len(text)}}
	if !strings.Contains(strings.TrimSpace(text[at:]), "\n") {
		return plain, nil
	}
	rows := splitRows(text, at, ts)
	if len(rows) > maxRows {
		return nil, errorAt(text, rows[maxRows].from, rows[maxRows].to, "too many lines: want at most %d operations", MaxOps)
	}
	for i, r := range rows {
		var table []cell
		var err error
		head := header(text, r)
		switch {
		case head != nil && i+1 < len(rows) && (rows[i+1].named || !isDigit(text[head[1].from])):
			table, err = underHeader(text, head, rows[i+1:])
		case i+1 < len(rows) && listHeader().MatchString(text[r.from:r.to]):
			if heading := text[r.from:r.to]; strings.Contains(strings.TrimSpace(heading), "\t") && !strings.Contains(heading, "|") {
				return plain, noTabs(text, r)
			}
			table, err = bySteps(text, r.split(text, r.from, cellPattern()), rows[i+1:])
		case r.txn != "":
			table, err = byRows(text, rows[i:])
			if err != nil && slices.ContainsFunc(rows[i:], func(r row) bool { return r.isSentence(text) }) {
				return plain, nil // The parser refuses the sentence.
			}
		default:
			continue // what stands before a table, as initial values do
		}
		if table == nil || err != nil {
			return plain, err
		}
		return append([]cell{{from: at, to: r.from}}, table...), nil
	}
	return plain, nil
}

// splitRows returns the rows of text from at on.
func splitRows(text string, at int, ts tokens) []row {
	var rows []row
	lead := utf8.RuneCountInString(text[strings.LastIndexByte(text[:at], '\n')+1 : at])
	for at < len(text) && len(rows) <= maxRows {
		end := len(text)
		if i := strings.IndexByte(text[at:], '\n'); i >= 0 {
			end = at + i
		}
		r := row{from: at, to: at + len(beforeComment(text[at:end])), lead: lead, begin: at}
		r.tokens = ts.within(r.from, r.to)
		if m := namePattern().FindStringSubmatchIndex(text[at:r.to]); m != nil {
			r.txn, r.named, r.begin = txnNumber(text[at+m[2]:at+m[3]]), true, at+m[1]
		} else {
			r.txn = r.onlyNumber(text)
		}
		r.cells = r.split(text, r.begin, cellPattern())
		if r.named || len(r.cells) > 0 {
			rows = append(rows, r)
		}
		at, lead = end+1, 0
	}
	return rows
}

// split returns what in the row, from begin on, fits the pattern.
func (r *row) split(text string, begin int, pattern *regexp.Regexp) []cell {
	var found []cell
	c := cell{to: begin, right: r.lead + utf8.RuneCountInString(text[r.from:begin])}
	for _, m := range r.matches(text, begin, pattern) {
		gap := text[c.to : begin+m[0]]
		c.from = begin + m[0]
		c.to = c.from + len(strings.TrimRight(text[c.from:begin+m[1]], " \t\r\f|"))
		c.token = r.tokens.at(c.from) != nil
		c.left = c.right + utf8.RuneCountInString(gap)
		c.right = c.left + utf8.RuneCountInString(text[c.from:c.to])
		c.bars += strings.Count(gap, "|")
		if !rulePattern().MatchString(text[c.from:c.to]) {
			found = append(found, c)
		}
	}
	return found
}

// matches returns the places of a pattern in the row, as offsets from begin. The blanks in a token divide nothing.
func (r *row) matches(text string, begin int, pattern *regexp.Regexp) [][]int {
	var found [][]int
	tokenEnd := 0
	for _, m := range pattern.FindAllStringIndex(text[begin:r.to], -1) {
		if begin+m[0] < tokenEnd {
			found[len(found)-1][1] = m[1]
		} else {
			found = append(found, m)
		}
		for _, t := range r.tokens.within(begin+m[0], begin+m[1]) {
			tokenEnd = t.to
		}
	}
	return found
}

// onlyNumber returns the number of the transaction whose operations the row holds; "" if
// they are several ones', or it begins with something else.
func (r *row) onlyNumber(text string) string {
	const enough = 64 * MaxOps // bytes: a longer line is refused without waiting for the patterns
	at := r.to - len(strings.TrimLeft(text[r.from:r.to], " \t|"))
	end := min(r.to, at+enough)
	first, detached := "", false
	if t := r.tokens.at(at); t != nil {
		first = t.number
	} else if h, ok := splitHead(text[at:end]); ok {
		first = h.txn
	} else if h, ok := detachedHead(text[at:end]); ok {
		first, detached = h.txn, true
	}
	if first == "" {
		return ""
	}
	// onlyFirst reports whether the operations between two tokens are all those of the first transaction.
	onlyFirst := func(ops string) bool {
		if detached {
			ops = detachedNumber().ReplaceAllString(ops, "$1$2$3 ")
		}
		numbers := numberPattern().FindAllStringSubmatch(bracketPattern().ReplaceAllString(ops, " "), -1)
		return !slices.ContainsFunc(numbers, func(m []string) bool { return ordinary(m[1]) != first })
	}
	for _, t := range r.tokens.within(at, end) {
		if t.number != "" && t.number != first || !onlyFirst(text[at:t.from]) {
			return ""
		}
		at = min(t.to, end)
	}
	if !onlyFirst(text[at:end]) {
		return ""
	}
	return first
}

// byRows returns the cells of a table with a row for each transaction, in order of time. It
// returns nil when the rows are to be read one after another: then they are no table.
func byRows(text string, rows []row) ([]cell, error) {
	named, apart, bars := false, false, false
	odd := -1 // a row that no such table has
	for i, r := range rows {
		if ownerInside().MatchString(text[r.begin:r.to]) {
			return nil, nil
		}
		named = named || r.named
		apart = apart || len(r.cells) > 1
		again := i >= MaxTxns || slices.ContainsFunc(rows[:i], func(o row) bool { return o.txn == r.txn })
		if odd < 0 && (again || r.txn == "") {
			odd = i
		}
	}
	if len(rows) < 2 || isList(text, rows) || !apart && !named || odd >= 0 && !(named && apart) {
		return nil, nil
	}
	if odd >= 0 {
		r := rows[odd]
		return nil, errorAt(text, r.from, r.to, "expected one row per transaction, starting with its name; or %s", inOrder)
	}
	var all []cell
	for _, r := range rows {
		if err := noTabs(text, r); err != nil && named {
			return nil, err
		} else if err != nil {
			return nil, nil
		}
		for _, c := range r.cells {
			c.txn, c.numbered = r.txn, !r.named
			bars = bars || c.bars > 0
			all = append(all, c)
		}
	}
	slices.SortStableFunc(all, func(a, b cell) int {
		if bars && a.bars != b.bars {
			return cmp.Compare(a.bars, b.bars)
		}
		return cmp.Compare(a.left, b.left)
	})
	for i := 1; i < len(all); i++ {
		a, b := all[i-1], all[i]
		if a.txn == b.txn || bars && a.bars < b.bars || !bars && a.right <= b.left {
			continue
		}
		if !named {
			return nil, nil
		}
		return nil, errorAt(text, b.from, b.to, "ambiguous order of this operation and the one in the same column of T%s: %s", a.txn, inOrder).as(sameColumn)
	}
	return all, nil
}

// isSentence reports whether the row's name is the subject of a sentence, as in "T2 aborts".
func (r *row) isSentence(text string) bool {
	line, words := text[r.from:r.to], strings.Fields(text[r.begin:r.to])
	if !r.named || len(words) == 0 || len(r.tokens) > 0 || strings.ContainsAny(line, ":|(=") {
		return false
	}
	_, isOperation := ownedHead(strings.TrimRight(words[0], ",;."), r.txn)
	return !isOperation && statesEvents(line)
}

// isList reports whether each row is a transaction and one operation, all equally indented.
func isList(text string, rows []row) bool {
	indent := ""
	for i, r := range rows {
		gap, single := r.singleOperation(text)
		margin, _, _ := strings.Cut(strings.ToUpper(text[r.from:r.begin]), "T")
		if !r.named || !single || i > 0 && margin+"T"+gap != indent || strings.Contains(text[r.from:r.begin], "|") {
			return false
		}
		indent = margin + "T" + gap
	}
	return true
}

// singleOperation reports whether one operation without a number follows the row's name, and returns the blanks
// between them.
func (r *row) singleOperation(text string) (gap string, ok bool) {
	if len(r.tokens) > 0 {
		t := r.tokens[0]
		gap = text[r.begin:max(r.begin, t.from)]
		return gap, t.number == "" && strings.Trim(gap, " \t") == "" && strings.Trim(text[min(t.to, r.to):r.to], " \t\r;,") == ""
	}
	m := oneOperation().FindStringSubmatch(text[r.begin:r.to])
	if m == nil {
		return "", false
	}
	words := strings.Fields(m[0])
	h, _ := ownedHead(words[0], r.txn)
	two := len(words) > 1 && !strings.ContainsAny(m[0], "(=") && !h.kind.Reads() && !h.kind.Writes() // as b and c are
	return m[1], !two
}

// noTabs refuses a row with a tab, which may stand for any number of columns.
func noTabs(text string, r row) error {
	if i := strings.IndexByte(text[r.from:r.to], '\t'); i >= 0 {
		return errorAt(text, r.from+i, r.from+i+1, "tabs make table columns ambiguous: use spaces or |, or %s", inOrder)
	}
	return nil
}
