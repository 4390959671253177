package schedule

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"interleave/internal/base/lazyregexp"
)

// unused returns the parts of a valid text that have no effect, although its author may expect one.
func (p *parser) unused() []string {
	return slices.Concat(p.unusedHeader(), p.unusedCells(), doubtfulComments(p.source))
}

func unusedNote(parts []string) string {
	const mostParts, longest = 5, 60
	if len(parts) == 0 {
		return ""
	}
	var quoted []string
	for _, part := range parts[:min(len(parts), mostParts)] {
		quoted = append(quoted, quoteStart(part, longest))
	}
	if len(parts) > mostParts {
		quoted = append(quoted, fmt.Sprintf("and %d more", len(parts)-mostParts))
	}
	return "This text has no effect on the result: " + strings.Join(quoted, ", ") + "."
}

// quoteStart quotes at most n characters of a text.
func quoteStart(text string, n int) string {
	if chars := []rune(text); len(chars) > n {
		text = string(chars[:n]) + "…"
	}
	return strconv.Quote(text)
}

// unusedHeader returns the lines above the schedule that say more than the schedule does.
func (p *parser) unusedHeader() (lines []string) {
	// A number that is too large for a count may be a timestamp or a value, and c1 in a list may be a commit.
	isForeign := func(word string) bool {
		if n, err := strconv.Atoi(word); err == nil {
			return n > len(p.out.Ops) && len(p.out.Of(Txn(n))) == 0
		}
		h, isOp := splitHead(word)
		return isOp && h.kind.Ends() && !p.out.mentions(Item(word))
	}
	isProse := func(word string) bool { return len(stem(word)) > len("and") && !p.out.mentions(Item(word)) }
	has := func(list string, is func(string) bool) bool {
		return slices.ContainsFunc(titleToken().FindAllString(list, -1), is)
	}
	at := 0
	for line := range strings.Lines(p.source[:p.start]) {
		code := beforeComment(line)
		text := strings.TrimSpace(code)
		saysMore := false
		switch label := definition().FindString(text); {
		case label != "":
			body := span{at + strings.Index(code, label) + len(label), at + len(code)}
			saysMore = !p.agreesWith(txnNumber(strings.TrimRight(label, " \t:=")), body)
		case listsItems(text):
			saysMore = has(text, isForeign) || has(labelledItems().FindStringSubmatch(text)[1], isProse)
		case p.programs == nil: // otherwise the line has been read with the programs
			saysMore = has(text, isForeign)
		}
		if saysMore {
			lines = append(lines, text)
		}
		at += len(line)
	}
	return lines
}

// agreesWith reports whether the schedule has the operations of a transaction's definition, in their order.
func (p *parser) agreesWith(txn string, body span) bool {
	d := &parser{source: p.source, text: p.source[:body.to], pos: body.from, owner: txn, tokens: p.tokens, exercise: p.exercise}
	d.unwrap()
	if d.cell(cell{}) != nil {
		return false
	}
	next := map[Txn]int{} // in the schedule
	for _, op := range d.out.Ops {
		if op.Kind == Compute || op.Kind == Begin {
			continue
		}
		i := slices.IndexFunc(p.out.Ops[next[op.Txn]:], func(o Op) bool { return o.Txn == op.Txn && o.Kind == op.Kind && o.Item == op.Item })
		if i < 0 {
			return false
		}
		next[op.Txn] += i + 1
	}
	return true
}

// unusedCells returns what remains of a table's rows without their operations, labels and numbers. It looks at the
// text and not at the layout, so that no kind of table can lose a remark.
func (p *parser) unusedCells() (remarks []string) {
	if len(p.table) < 2 {
		return nil
	}
	rest := []byte(plainText{text: p.source}.code())
	first := len(rest)
	for _, c := range p.table[1:] { // the first has the text above the table
		copy(rest[c.from:c.to], strings.Repeat("|", c.to-c.from))
		if !c.preset {
			first = min(first, c.from)
		}
	}
	// The heads of the columns are labels, unless they say something about a transaction.
	for _, head := range cellPattern().FindAllString(string(rest[p.table[0].to:first]), -1) {
		if comparesAges().MatchString(head) || statesEvents(head) || strings.Contains(" "+head, " (") {
			remarks = append(remarks, head)
		}
	}
	for _, text := range cellPattern().FindAllString(string(rest[first:]), -1) {
		isLabel := stepLabel().MatchString(text) || columnName().MatchString(strings.TrimRight(text, " :"))
		if !isLabel && strings.Map(onlyLetters, text) != "" {
			remarks = append(remarks, text)
		}
	}
	return remarks
}

// markAsSeparator matches a comment whose mark may be meant as a separator, as in r1(x) -- w2(x).
var markAsSeparator = lazyregexp.New(`^(?:--|//)[- ]*` + anOperation)

// doubtfulComments returns the comments after operations that may not be meant as comments.
func doubtfulComments(text string) (comments []string) {
	for line := range strings.Lines(text) {
		code := beforeComment(line)
		comment := strings.TrimSpace(line[len(code):])
		if strings.TrimSpace(code) != "" && markAsSeparator().MatchString(comment) {
			comments = append(comments, comment)
		}
	}
	return comments
}
