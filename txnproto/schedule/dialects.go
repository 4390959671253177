package schedule

import (
	"slices"
	"strconv"
	"strings"
	"unicode"

	"interleave/internal/base/lazyregexp"
)

const (
	anyDigits = `[0-9₀-₉]+`
	// txnName matches T1, Transaction 1, Txn T1, Transaction A and TA.
	txnName = `(?:(?i:transaction|trans|txn|tx)(?:[ _]?(?:[Tt]_?)?` + anyDigits + `|[ _]T?[A-Z]\b)|(?:[Tt]_?|T )` + anyDigits + `|T_?[A-D]\b)`
)

var txnPrefix = lazyregexp.New(`^` + txnName)

// txnNumber returns the number in a transaction's name. Letters count from A as 1.
func txnNumber(name string) string {
	name = ordinary(name)
	if n := len(name) - 1; n >= 0 && !isDigit(name[n]) {
		return strconv.Itoa(int(name[n]) - 'A' + 1)
	}
	return name[len(stem(name)):]
}

// Notations in which the transaction's number is apart from the operation's name.
var (
	spacedHead     = lazyregexp.New(`^([A-Za-z_]+)[ \t]+(?:[Tt]_?)?([0-9₀-₉]+)(?:[\s,;(\[]|$)`)      // r 1 (x), READ T1 A
	callHead       = lazyregexp.New(`^([A-Za-z_]+)[ \t]*\([ \t]*(?:[Tt]_?)?([0-9₀-₉]+)[ \t]*([,)])`) // R(T1,x), end(T1)
	detachedNumber = lazyregexp.New(`\b([A-Za-z]+)(?: [Tt]?([0-9]+)\b|\([Tt]?([0-9]+)(?:,[^()]*)?\))`)
	itemFirst      = lazyregexp.New(`^[ \t]*\([ \t]*\w+[ \t]*,[ \t]*[Tt]?[0-9]+[ \t]*\)`)
	bareValue      = lazyregexp.New(`^[ \t]+-?[0-9]+[ \t\r]*(?:[\n;,#/]|$)`)
)

// detachedHead is splitHead for those notations.
func detachedHead(text string) (head, bool) {
	m := spacedHead().FindStringSubmatchIndex(text)
	call := m == nil
	if call {
		if m = callHead().FindStringSubmatchIndex(text); m == nil {
			return head{}, false
		}
	}
	h, ok := ownedHead(text[:m[3]], ordinary(text[m[4]:m[5]]))
	h.width, h.bare = m[5], m[5]
	if call {
		if h.width, h.inCall = m[1], text[m[6]] == ','; h.inCall {
			h.width-- // the comma stands for the opening bracket
		}
		ok = ok && h.inCall == (h.kind.Reads() || h.kind.Writes() || h.kind == Savepoint)
	}
	return h, ok
}

// head reads the name and the transaction of the operation that begins with word at start.
func (p *parser) head(start int, word string) (head, bool) {
	if h, ok := splitHead(p.text[start:]); ok {
		return h, true
	}
	h, ok := detachedHead(p.text[start:])
	// After T1, "commit T2" ends T1 and names the next transaction, and w(2,5) writes item 2.
	if p.owner == "" || ok && p.numbered || ok && !h.inCall && p.bracketAt(start+h.width) {
		return h, ok
	}
	return ownedHead(word, p.owner)
}

func (p *parser) bracketAt(i int) bool {
	i = p.spaces(i)
	return i < len(p.text) && (p.text[i] == '(' || p.text[i] == '[')
}

// ownerPrefix reads "T1:", which holds until the next, or "T1" before an operation, which holds
// for its line.
func (p *parser) ownerPrefix() bool {
	name := txnPrefix().FindString(p.text[p.pos:])
	end := p.pos + len(name)
	if rest, _ := p.word(end); name == "" || rest != "" || p.assigned(end) {
		return false
	}
	next := p.spaces(end)
	colon := strings.HasPrefix(p.text[next:], ":")
	if colon || strings.HasPrefix(p.text[next:], ",") {
		next++
	}
	verb, stop := p.word(p.spaces(next))
	_, known := words[strings.ToLower(verb)]
	beginsStep := known || lockWord().MatchString(verb) || p.assigned(stop)
	if token := p.tokens.at(p.spaces(next)); token != nil {
		beginsStep = token.number == "" // otherwise the step names its own transaction
	}
	if !colon && !beginsStep {
		return false
	}
	p.owner, p.ownerFrom, p.lineOwner, p.pos = txnNumber(name), len(p.out.Ops), !colon, next
	return true
}

// bareOperand reads an item without brackets: T1 READ A, W 1 A 5.
func (p *parser) bareOperand(start int, op *Op) error {
	at := p.spaces(p.pos)
	if p.lineOwner && strings.HasPrefix(p.text[at:], ",") { // T1,R,A
		at = p.spaces(at + 1)
	}
	item, end := p.word(at)
	if item == "" || isDigit(item[0]) || op.Kind == Scan || op.Lock != Plain || p.bracketAt(end) {
		return p.fail(start, p.pos, "expected an item: %s(x)", p.text[start:p.pos])
	}
	_, numbered := splitHead(item)
	_, named := words[strings.ToLower(item)]
	if numbered || p.tokens.at(at) != nil || named && len(item) > 1 || ownerPattern().MatchString(item) || clauseWords[strings.ToLower(item)] {
		return p.fail(start, end, "%q is ambiguous here: write the item in parentheses", item)
	}
	op.Item, p.pos = Item(item), end
	if p.assigned(end) {
		p.pos = p.equals(end)
	} else if !bareValue().MatchString(p.text[end:]) {
		return nil
	}
	return p.value(op)
}

// letters returns the name with which operation i was written, in lower case.
func (p *parser) letters(i int) string {
	text := p.source[p.spans[i].from:p.spans[i].to]
	return strings.ToLower(strings.TrimSuffix(text, strings.TrimLeftFunc(text, unicode.IsLetter)))
}

// dropEnds removes e1 next to an explicit c1 or a1. On its own, it is the commit.
func (p *parser) dropEnds() error {
	isEnd := func(i int) bool { return p.letters(i)[0] == 'e' }
	finishes := func(i int) bool { return p.out.Ops[i].Kind == Commit || p.out.Ops[i].Kind == Abort }
	previous, drop := map[Txn]int{}, map[int]bool{}
	for i, op := range p.out.Ops {
		if j, ok := previous[op.Txn]; ok && finishes(i) && finishes(j) && isEnd(i) != isEnd(j) {
			drop[i], drop[j] = isEnd(i), isEnd(j)
		}
		previous[op.Txn] = i
	}
	for i := len(p.out.Ops) - 1; i >= 0; i-- {
		if drop[i] {
			p.out.Ops, p.spans = slices.Delete(p.out.Ops, i, i+1), slices.Delete(p.spans, i, i+1)
		}
	}
	return nil
}
