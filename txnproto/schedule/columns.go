package schedule

import (
	"slices"
	"strconv"
	"strings"

	"interleave/internal/base/lazyregexp"
)

// Tables with a header: a column for each transaction, for each point in time, or for the
// operations of all.
var (
	headerWord = lazyregexp.New(txnName + `:?(?:[\s|]|$)|[^\s|]+`)
	columnName = lazyregexp.New(`^(` + txnName + `):?$`)
	stepLabel  = lazyregexp.New(`^(?i:t_?|step |time )?(` + anyDigits + `)[.):]?$`)
	txnLabel   = lazyregexp.New(`(?i)^(?:transaction|trans|txn|tx)s?$`)
	// A begin or a computation has the same effect before and after other transactions' operations.
	localOnly     = lazyregexp.New(`^(?i:begin(?:_transaction)?|start|bot|\w+ *:?=[^;,(]*);?$`)
	timeLabel     = lazyregexp.New(`(?i)time\b|step|clock`)
	listHeader    = lazyregexp.New(`(?i)^(?: *\| *|[ \t|]*(?:[a-z.]+[ \t|]+){1,4})` + operationWord + `(?:[\s|]|$)`)
	operationName = lazyregexp.New(`(?i)^` + operationWord + `$`)
	presetNumber  = lazyregexp.New(`^\(?(?:` + stampWord + ` *[=:]? *)?(-?[0-9]+)\)?$`)
	resemblesOp   = lazyregexp.New(`(?i)^(?:` + accessWord + `[_\pN ]*[(\[]|(?:commit|abort|[ca]\pN+);?$|\w+ *:=)`)
)

const ambiguousAxes = "the rows or the columns may be the transactions: name transactions T1, T2 and times t1, t2"

const operationWord = `(?:op|operation|action|request|instruction)s?`

// header returns the column heads of a row that names two or more transactions or times, or nil.
// One column may precede them, for step numbers, and any may follow.
func header(text string, r row) []cell {
	var head []cell
	first, count, label := -1, 0, false
	for _, c := range r.split(text, r.from, headerWord()) {
		word := text[c.from:c.to]
		if m := columnName().FindStringSubmatch(word); m != nil {
			c.txn = txnNumber(m[1])
		} else if digits(word) == len(word) && (first < 0 || isDigit(text[head[first].from])) {
			c.txn = word
		} else if _, verb := words[strings.ToLower(word)]; verb && len(word) > 3 && first >= 0 && c.bars == 0 || c.token || resemblesOp().MatchString(word) {
			return nil
		}
		switch n := len(head); {
		case c.txn == "" && label && text[head[n-1].to:c.from] == " ":
			head[n-1].to, head[n-1].right = c.to, c.right
			continue
		case c.txn != "" && first < 0:
			first = n
		case c.txn != "" && label:
			return nil
		}
		if label = c.txn == ""; !label {
			count++
		}
		head = append(head, c)
	}
	if count < 2 || first > 1 || len(head) > MaxOps+1 {
		return nil
	}
	return head
}

// nameRank is higher the more a label looks like a transaction and the less like a time: 1, t1,
// T1, Transaction 1.
func nameRank(label string) int {
	switch {
	case isDigit(label[0]):
		return 0
	case !stepLabel().MatchString(label) && !strings.HasPrefix(label, "T "):
		return 3
	case label[0] == 't':
		return 1
	default:
		return 2
	}
}

// underHeader returns the cells of a table whose header has transactions or times, or nil if it
// is no table. It has times if the rows have names that look more like transactions.
func underHeader(text string, head []cell, rows []row) ([]cell, error) {
	names := slices.DeleteFunc(slices.Clone(head), func(h cell) bool { return h.txn == "" })
	top, side := nameRank(text[names[0].from:names[0].to]), -1
	if r := rows[0]; r.named {
		label := r.split(text, r.from, headerWord())[0]
		if h := above(head, label, strings.Contains(text[r.from:r.to], "|")); h == nil || h.txn == "" {
			side = nameRank(text[label.from:label.to])
		}
	}
	if corner := head[0]; side < top && top < 2 && txnLabel().MatchString(text[corner.from:corner.to]) {
		return nil, errorAt(text, corner.from, corner.to, ambiguousAxes)
	}
	if side < top {
		if top == 0 {
			return nil, nil
		}
		return byColumns(text, head, rows)
	}
	timed, err := byTimes(text, head, names, rows)
	if side > top {
		return timed, err
	}
	columns, columnsErr := byColumns(text, head, rows)
	switch {
	case err != nil:
		return columns, columnsErr
	case columnsErr != nil || slices.EqualFunc(timed, columns, func(a, b cell) bool { return a.from == b.from && a.txn == b.txn }):
		return timed, nil
	}
	return nil, errorAt(text, names[0].from, names[0].to, ambiguousAxes)
}

// byTimes returns the cells of a table with a row for each transaction and times as its header.
func byTimes(text string, head, times []cell, rows []row) ([]cell, error) {
	label := text[head[0].from:head[0].to]
	var steps stepCounter
	for i, c := range times {
		if err := steps.next(text, c); err != nil {
			return nil, err
		}
		if i > 0 && isDigit(text[c.from]) && c.txn != strconv.Itoa(i+1) && c.txn != strconv.Itoa(i) && !timeLabel().MatchString(label) || mentionsStamps().MatchString(label) {
			return nil, errorAt(text, c.from, c.to, "these numbers may be times or timestamps: begin the row with \"time\", or %s", declareStamps)
		}
	}
	table, err := byRows(text, rows)
	if table == nil && err == nil {
		err = errorAt(text, rows[0].from, rows[0].to, "expected one row per transaction, and one operation per time; or %s", inOrder)
	}
	return table, err
}

// stepCounter checks that the step numbers or times of a table increase.
type stepCounter struct{ after int }

func (s *stepCounter) next(text string, c cell) error {
	m := stepLabel().FindStringSubmatch(text[c.from:c.to])
	if m == nil {
		return errorAt(text, c.from, c.to, "expected a step number, such as 1 or t1")
	}
	n, _ := strconv.Atoi(ordinary(m[1]))
	if n < s.after {
		return errorAt(text, c.from, c.to, "step %d follows step %d: want increasing numbers", n, s.after-1)
	}
	s.after = n + 1
	return nil
}

// columnTable is a table with a column for each transaction and a row for each step.
type columnTable struct {
	text    string
	head    []cell
	steps   stepCounter
	cells   []cell
	started bool // a row has had an operation other than a begin
}

func byColumns(text string, head []cell, rows []row) ([]cell, error) {
	if err := refuseStampColumn(text, head); err != nil {
		return nil, err
	}
	for i, h := range head {
		if h.txn != "" && slices.ContainsFunc(head[:min(i, MaxTxns)], func(o cell) bool { return o.txn == h.txn }) {
			return nil, errorAt(text, h.from, h.to, "T%s has two columns: want one", h.txn)
		}
	}
	// Under a centred head, a short cell belongs where a longer one with the same indentation does.
	indented := map[int]*cell{}
	for _, r := range rows {
		for _, c := range r.split(text, r.from, cellPattern()) {
			if h := above(head, c, false); h != nil && indented[c.left] == nil {
				indented[c.left] = h
			}
		}
	}
	t := &columnTable{text: text, head: head, cells: []cell{}}
	for _, r := range rows {
		if err := noTabs(text, r); err != nil {
			return nil, err
		}
		if err := t.addRow(r, indented); err != nil {
			return nil, err
		}
	}
	ops := slices.DeleteFunc(slices.Clone(t.cells), func(c cell) bool { return c.preset })
	if len(ops) > 1 && head[len(head)-1].bars == 0 && !slices.ContainsFunc(ops, func(c cell) bool { return c.left > 0 }) {
		return nil, errorAt(text, ops[0].from, ops[0].to,
			"every operation is in the first column, as if pasting removed the indentation: restore it, or %s", inOrder).as(lostAlignment)
	}
	return t.cells, nil
}

func (t *columnTable) addRow(r row, indented map[int]*cell) error {
	text, bars := t.text, strings.Contains(t.text[r.from:r.to], "|")
	txn, stamps, before := "", false, len(t.cells)
	for i, c := range r.split(text, r.from, cellPattern()) {
		h, word := above(t.head, c, bars), text[c.from:c.to]
		if h == nil && !bars {
			h = indented[c.left]
		}
		number := presetNumber().FindStringSubmatchIndex(word)
		switch leading := i == 0 && (h == nil || h == &t.head[0] && h.txn == ""); {
		case leading && mentionsStamps().MatchString(word) && !t.started:
			stamps = true
		case leading && stepLabel().MatchString(word):
			if err := t.steps.next(text, c); err != nil {
				return err
			}
		case h == nil || leading || h.txn == "" && (c.token || resemblesOp().MatchString(word)):
			return errorAt(text, c.from, c.to, "this operation is not aligned with one transaction's column: %s", inOrder)
		case number != nil && !t.started:
			c.from, c.to = c.from+number[2], c.from+number[3]
			if err := t.addPreset(c, h, stamps); err != nil {
				return err
			}
		case h.txn == "" && !t.started:
			return errorAt(text, c.from, c.to, "expected an initial value: an integer")
		case h.txn == "": // a value or a remark
		case txn == h.txn:
			t.cells[len(t.cells)-1].to = c.to
		default:
			txn, c.txn = h.txn, h.txn
			t.cells = append(t.cells, c)
			t.started = t.started || !localOnly().MatchString(word) || strings.Contains(word, "=")
		}
	}
	accessing := slices.DeleteFunc(slices.Clone(t.cells[before:]), func(c cell) bool { return c.preset || localOnly().MatchString(text[c.from:c.to]) })
	if len(accessing) > 1 {
		c := accessing[1]
		return errorAt(text, c.from, c.to, "ambiguous order of this operation and T%s's in the same row: %s", accessing[0].txn, inOrder)
	}
	return nil
}

// addPreset adds a number that precedes all operations, in the column h and perhaps in a row of timestamps.
func (t *columnTable) addPreset(c cell, h *cell, stamps bool) error {
	c.preset, c.txn, c.item = true, h.txn, t.text[h.from:h.to]
	switch {
	case c.txn != "":
	case stamps || anItemStamp().MatchString(c.item):
		if t.text[c.from:c.to] != "0" {
			return errorAt(t.text, c.from, c.to, declareItemStamps)
		}
		return nil
	case !validName(c.item):
		return errorAt(t.text, h.from, h.to, "expected an item's name above its initial value")
	}
	t.cells = append(t.cells, c)
	return nil
}

func refuseStampColumn(text string, head []cell) error {
	for _, h := range head {
		if word := text[h.from:h.to]; mentionsStamps().MatchString(word) && !anItemStamp().MatchString(word) {
			return errorAt(text, h.from, h.to, "a column of timestamps is not supported: %s", declareStamps)
		}
	}
	return nil
}

// bySteps returns the cells of a table with one column of operations. The columns before it have
// step numbers and transactions, and those after it results.
func bySteps(text string, head []cell, rows []row) ([]cell, error) {
	column := slices.IndexFunc(head, func(h cell) bool { return operationName().MatchString(text[h.from:h.to]) })
	if err := refuseStampColumn(text, head); err != nil || column < 0 {
		return nil, err
	}
	all := []cell{}
	var steps stepCounter
	for _, r := range rows {
		txn := ""
		for _, c := range r.split(text, r.from, cellPattern()) {
			h, word := above(head, c, strings.Contains(text[r.from:r.to], "|")), text[c.from:c.to]
			switch name := columnName().FindStringSubmatch(word); {
			case h == nil:
				return nil, errorAt(text, c.from, c.to, "this is not aligned with one column: %s", inOrder)
			case h == &head[column]:
				c.txn = txn
				all = append(all, c)
			case h.from > head[column].from && name == nil:
			case name != nil && h.from < head[column].from && !timeLabel().MatchString(text[h.from:h.to]):
				txn = txnNumber(name[1])
			case h == &head[0]:
				if err := steps.next(text, c); err != nil {
					return nil, err
				}
			default:
				return nil, errorAt(text, c.from, c.to, "expected the columns step, transaction and operation, in this order; or %s", inOrder)
			}
		}
	}
	return all, nil
}

// above returns the head of the column in which c stands, nil if that is not plain: by the
// bars before it if there are any, else by where it begins, else by the name that it stands
// under, beginning there or reaching beyond it on both sides.
func above(head []cell, c cell, bars bool) *cell {
	var under *cell
	several := false
	for i := range head {
		h := &head[i]
		if bars && head[len(head)-1].bars > 0 {
			if h.bars == c.bars {
				return h
			}
			continue
		}
		if h.left == c.left {
			return h
		}
		if h.left <= c.left && c.left < h.right || c.left <= h.left && h.right <= c.right {
			under, several = h, under != nil
		}
	}
	if several {
		return nil
	}
	return under
}
