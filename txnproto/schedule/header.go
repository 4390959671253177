package schedule

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"interleave/internal/base/lazyregexp"
)

// Exercise files often declare their transactions and items before the operations.
var (
	labelledTxns  = lazyregexp.New(`(?i)^(?:number of )?(?:trans(?:actions?)?|txns?)\b\s*[:=]?(?:[\s,;{}]|\b(?:and|[a-z]|t_?[a-z])\b|(?:t_?|txn?)?[0-9₀-₉])*$`)
	labelledItems = lazyregexp.New(`(?i)^(?:number of )?(?:data(?:[ _]?items?)?|items?|variables?|vars|objects?|resources?)\b\s*[:=]?([\w₀-₉\s,;{}]*)$`)
	// sentenceWord matches the words that tell a sentence from a list of items.
	sentenceWord       = lazyregexp.New(`\b(?:is|are|was|were|has|have|be|the|at|by|of|to|in|with|all|not)\b`)
	txnList            = lazyregexp.New(`^(?:(?:[Tt]_?)?[0-9₀-₉]+[\s,;]*)+$`)
	itemList           = lazyregexp.New(`^[A-Za-z][\w\s,;]*$`)
	compactAccess      = lazyregexp.New(`(?i)\b[rw] ?[0-9]+ ?[a-z]`)
	narratedStep       = lazyregexp.New(`(?i)\b(?:trans\w*|txns?) +(?:T_?)?(?:[0-9₀-₉]+|[A-Z]) +(?:read|write|update|insert|delete|commit|abort|roll)`)
	aligned            = lazyregexp.New(`(?m)[|]|(?:^ |  |\t) *\S`)
	definition         = lazyregexp.New(`^[Tt]_?[0-9₀-₉]+[ \t]*[:=]`)
	followsDefinitions = lazyregexp.New(`^(?:[SH]|(?i:schedule|history) ?S?)_?[0-9₀-₉]*[ \t]*[:=]`)
	scheduleName       = lazyregexp.New(`^(?i:(?:schedule|history)[ \t]+)?([A-Za-z]+ [0-9₀-₉]+|[\w₀-₉]+)['′]*[ \t]*(:=|:|=)\s*`)
	scheduleTitle      = lazyregexp.New(`^(?i:schedule|history)[ \t]+([\w₀-₉]+)[ \t\r]*()\n`)
)

// declarations returns the offset after the leading lines that list transactions and items, and
// the words of an item list that has no label.
func (t plainText) declarations() (end int, items []string) {
	text := t.text
	at, defined, listed := 0, false, false
	for line := range strings.Lines(text) {
		start := at
		at += len(line)
		line = strings.TrimSpace(beforeComment(line))
		switch {
		case line == "":
			continue
		case definition().MatchString(line) && at <= maxHeader:
			defined = true // unless no named schedule follows: then these lines are the schedule
			continue
		case defined && followsDefinitions().MatchString(line):
			return start, items
		case defined, at > maxHeader, compactAccess().MatchString(line), len(t.tokens.within(start, at)) > 0:
			return end, items
		case mentionsStamps().MatchString(line), narratedStep().MatchString(line), comparesAges().MatchString(line), statesEvents(line):
			return end, items
		case labelledTxns().MatchString(line):
			listed = listed || strings.ContainsAny(line[:1], "Tt")
		case listsItems(line):
		case txnList().MatchString(line):
			if listed && isDigit(line[0]) && strings.ContainsAny(line, " \t,;") {
				return start, items // may be their timestamps
			}
			listed = listed || !isDigit(line[0])
			if header(line, row{to: len(line)}) != nil {
				if rest := text[at:min(len(text), at+maxHeader)]; aligned().MatchString(withoutComments(rest)) {
					return end, items // the head of a table
				}
			}
		case items == nil && itemList().MatchString(line) && !beginsOp(line):
			items = strings.FieldsFunc(line, func(c rune) bool { return !nameByte(byte(c)) })
		default:
			return end, items
		}
		end = at
	}
	return end, items
}

// listsItems reports whether a line is a list with a label, such as "Items: x, y", and not a sentence.
func listsItems(line string) bool {
	m := labelledItems().FindStringSubmatch(line)
	return m != nil && !sentenceWord().MatchString(m[1])
}

const maxHeader = 8 << 10 // bytes

// name reads a leading "S:", "S =", "S 3:" or "Schedule 1:", as exercises label their schedules.
func (p *parser) name() bool {
	p.skip()
	m := scheduleName().FindStringSubmatchIndex(p.text[p.pos:])
	if m == nil {
		if m = scheduleTitle().FindStringSubmatchIndex(p.text[p.pos:]); m == nil {
			return false
		}
	}
	rest := p.text[p.pos:]
	word, colon := ordinary(rest[m[2]:m[3]]), !strings.Contains(rest[m[4]:m[5]], "=")
	body := strings.TrimLeft(rest[m[1]:], openers+" \r\n")
	stepFollows := beginsOp(body) || p.tokens.at(len(p.text)-len(body)) != nil
	isTxn := colon && txnPrefix().FindString(word) == word
	if isDigit(rest[0]) || isTxn || p.tokens.at(p.pos) != nil || mentionsStamps().MatchString(word) || !colon && !stepFollows {
		return false
	}
	if isDigit(word[0]) {
		word = "S" + word
	}
	if word = strings.ReplaceAll(word, " ", ""); !bareStamp().MatchString(word) {
		p.out.Name = word
	}
	p.pos += m[5]
	return true
}

const openers, closers = `<⟨{(["'`, `>⟩})]"'`

// unwrap drops a final full stop, and brackets or quotes around all operations.
func (p *parser) unwrap() {
	body := strings.TrimRightFunc(p.text[p.pos:], unicode.IsSpace)
	if strings.HasSuffix(body, ".") && !strings.HasSuffix(body, "..") {
		body = body[:len(body)-1]
		p.text = p.text[:p.pos+len(body)]
	}
	end := p.pos + len(body)
	body = strings.TrimLeftFunc(body, unicode.IsSpace)
	c, n := utf8.DecodeRuneInString(body)
	if i := strings.IndexRune(openers, c); i >= 0 && strings.HasSuffix(body[n:], closers[i:i+n]) {
		p.text, p.pos = p.text[:end-n], end-len(body)+n
	}
}

// beginsOp reports whether text begins with an operation or with its transaction.
func beginsOp(text string) bool {
	_, attached := splitHead(text)
	_, detached := detachedHead(text)
	return attached || detached || namePattern().MatchString(text)
}
