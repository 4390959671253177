package notation

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"interleave/internal/base/lazyregexp"
)

// MaxLetters limits the transactions that are named by letters. Each then gets a number of one digit, which keeps
// the rows of a table aligned.
const MaxLetters = 9

const (
	letterName = `(T_?[a-zA-Z]|[A-Z])` // T, Ti or T_i
	verb       = `(?i:read|write|commit|abort|begin|start|validate|finish|open|close|\w*lock)`
	shortVerb  = `(?:[rwcabvulsxf]|[sxrwu]l|[rw]u)`
	unnumbered = `(?:[A-Za-z]+(?:[-_][A-Za-z]+)? ?[(\[]|` + verb + `|[A-Za-z]\w* *:?=|[cCaAbBvV]\b *(?:[^: ]|$))`
	prefix     = `(?i:transaction|trans|txn|tx)[ _]`
)

// In each pattern, group 1 is the name.
var (
	labelled   = lazyregexp.New(`\b` + letterName + ` *:[ \t\r\n|]*` + unnumbered)
	leadsRow   = lazyregexp.New(`(?m)^[ |]*(?:t?[0-9]+[.):]?[ |]+)?` + letterName + `[ |,]+(?:[A-Za-z]+(?:[-_][A-Za-z]+)? ?[(\[]|` + verb + `|[RWrw][ ,]+\w|[CAca] *\|? *\r?$)`)
	spelledOut = lazyregexp.New(`\b` + prefix + letterName + `\b`)
	subscript  = lazyregexp.New(`\b(?:(?i:[rwsx]|[sxrw]l|read|write)_([A-Za-z])|[rw]([A-KM-Z])) ?[(\[]`)
	firstArg   = lazyregexp.New(`\b(?i:[rw]|read|write|[sxu]|[sxrw]l|[a-z]*[-_]?lock[-_]?[sx]?) ?\( *` + letterName + ` *,`)
	onlyArg    = lazyregexp.New(`\b(?i:begin|start|commit|abort|end|v|val|validate|fin|finish|ts|timestamp|[rw]s) ?[(\[] *` + letterName + ` *[)\]]`)

	anySubscript = lazyregexp.New(`\b(?:(?i:` + shortVerb + `|` + verb + `(?:-[sx])?|ts|[rw]s)_([A-Za-z])|` + shortVerb + `([A-Z]))\b`)
	afterVerb    = lazyregexp.New(`\b(?i:begin|start|commit|abort|validate|finish) ` + letterName + `(?: *[;,|\r\n]| *$| +[a-z])`)
	compared     = lazyregexp.New(`\b` + letterName + `\b`)
	nextToOrder  = lazyregexp.New(`^ *(?:[<>]|= *[0-9])`)

	header     = lazyregexp.New(`(?m)^[ \t|]*(?:[A-Za-z#]{2,}[ \t|]+)?((?:` + letterName + `:?(?:[ \t|]+|\r?$)){2,})(?:(?:[a-z]|[A-Z]\w)[\w \t|-]*)?\r?$`)
	numbered   = lazyregexp.New(`\b(?:[A-Za-z]+_?` + number + ` ?[(\[]|T_?` + number + `)`)
	accessArgs = lazyregexp.New(`\b(?i:[rw]|read|write|[sxu]|[sxrw]l|[a-z]*[-_]?lock[-_]?[sx]?)(?:_?[A-Za-z])? ?[(\[]([^()\[\]\n]*)`)
)

// mention is a letter that may name a transaction.
type mention struct {
	from, to int
	widens   bool // the name stands alone, so T becomes T1 and not 1
}

// Letters are the transactions of a text that names them by letters.
type Letters struct {
	// Names are as written, in alphabetical order. The first is T1.
	Names []string
	// The places that name a transaction: the heads of columns, the labels of rows, and all others.
	Heads, Rows, Others []Mention
}

// Mention is a place where a text names a transaction. Its last byte is the letter.
type Mention struct {
	Span
	Txn int
	// Bare is set if the letter is the whole name, and not a subscript or the end of a name such as Ti.
	Bare bool
}

// FindLetters numbers the transactions that are named by letters. It returns nil if there are none, or if the text
// has numbered transactions.
func FindLetters(text string) (*Letters, *Error) {
	if numbered().MatchString(text) {
		return nil, nil
	}
	heads, rows, inner := definingMentions(text)
	var letters []string
	spelling := map[string]string{}
	for _, m := range slices.Concat(heads, rows, inner) {
		if l := text[m.to-1 : m.to]; spelling[l] == "" {
			letters, spelling[l] = append(letters, l), text[m.from:m.to]
			if len(letters) > MaxLetters {
				return nil, &Error{m.from, m.to, "too many transactions are named by letters: want at most " + strconv.Itoa(MaxLetters) + ", or T1, T2 and so on"}
			}
		}
	}
	if letters == nil {
		return nil, nil
	}
	slices.Sort(letters)
	number := func(mentions []mention) (numbered []Mention) {
		for _, m := range mentions {
			if n := slices.Index(letters, text[m.to-1:m.to]); n >= 0 {
				numbered = append(numbered, Mention{Span{m.from, m.to}, n + 1, m.widens && m.to-m.from == 1})
			}
		}
		return numbered
	}
	found := &Letters{Heads: number(heads), Rows: number(rows), Others: number(slices.Concat(inner, otherMentions(text)))}
	for _, l := range letters {
		found.Names = append(found.Names, spelling[l])
	}
	return found, nil
}

var lowerName = lazyregexp.New(`\b(?:t_?)?[a-z]\b`)

// Capitalize returns the text with capitals for its single letters, and an error for the first of them that then
// names a transaction, or nil. A lower-case letter is not accepted as a name, since it may be an operation or an item.
func Capitalize(text string) (string, *Error) {
	if numbered().MatchString(text) {
		return text, nil
	}
	capitals := lowerName().ReplaceAllStringFunc(text, func(name string) string { return strings.ToUpper(name[:1]) + name[1:] })
	heads, rows, inner := definingMentions(capitals)
	names := slices.DeleteFunc(slices.Concat(heads, rows, inner, find(capitals, onlyArg(), false)), func(m mention) bool {
		letter := text[m.from]
		item := strings.HasPrefix(text[m.to:], ",") && letter != 't' && letter != 'u' // as in w(x,5)
		return letter == capitals[m.from] || item
	})
	if len(names) == 0 {
		return text, nil
	}
	m := slices.MinFunc(names, func(a, b mention) int { return cmp.Compare(a.from, b.from) })
	if text[m.from] == 'r' || text[m.from] == 'w' { // the line "r x" is not the header of a table
		return text, nil
	}
	return capitals, &Error{m.from, m.to, "the name of a transaction must begin with a capital letter: write " + capitals[m.from:m.to] + " for " + text[m.from:m.to]}
}

// find returns the first group that matched, for each match of a pattern.
func find(text string, pattern *regexp.Regexp, widens bool) []mention {
	var found []mention
	for _, m := range pattern.FindAllStringSubmatchIndex(text, -1) {
		if m[2] < 0 {
			m = m[2:]
		}
		found = append(found, mention{m[2], m[3], widens})
	}
	return found
}

// definingMentions returns the places where a letter can only be a transaction: in the header of a
// table, before an operation, and inside one.
func definingMentions(text string) (heads, rows, inner []mention) {
	inner = slices.Concat(find(text, spelledOut(), false), find(text, subscript(), false))
	if m := header().FindStringSubmatchIndex(text); m != nil {
		items := itemsOf(text)
		for _, h := range find(text[m[2]:m[3]], compared(), true) {
			if h.from, h.to = h.from+m[2], h.to+m[2]; !items[text[h.from:h.to]] { // otherwise a column of values
				heads = append(heads, h)
			}
		}
	}
	rows = find(text, labelled(), true)
	if len(heads)+len(inner) == 0 {
		rows = append(rows, find(text, leadsRow(), true)...)
	}
	rows = slices.DeleteFunc(rows, func(m mention) bool {
		name := text[m.from:m.to]
		namesSchedule := (name == "S" || name == "H") && strings.TrimSpace(text[:m.from]) == "" && strings.Count(text, name+":") == 1
		return namesSchedule || name == "TS" || slices.ContainsFunc(inner, func(o mention) bool { return o.from == m.from })
	})
	if len(heads)+len(rows)+len(inner) == 0 {
		inner = slices.Concat(find(text, firstArg(), false), find(text, onlyArg(), false))
	}
	return heads, rows, inner
}

// otherMentions returns the places where a letter is a transaction if one has that name.
func otherMentions(text string) []mention {
	found := slices.Concat(find(text, onlyArg(), false), find(text, afterVerb(), true))
	items := itemsOf(text)
	for _, m := range find(text, anySubscript(), false) {
		start := strings.LastIndexAny(text[:m.from], " \t\n;,|([:") + 1
		if _, _, isLock := lockWord(fold(text[start:m.to])); !items[text[start:m.to]] && !(isLock && m.to-start > 3) {
			found = append(found, m)
		}
	}
	for _, m := range find(text, compared(), true) { // T < U, and T=5
		before := strings.TrimRight(text[max(0, m.from-4):m.from], " ")
		if !items[text[m.from:m.to]] && (nextToOrder().MatchString(text[m.to:]) || strings.HasSuffix(before, "<") || strings.HasSuffix(before, ">")) {
			found = append(found, m)
		}
	}
	return found
}

// itemsOf returns the arguments of the accesses and lock requests in a text.
func itemsOf(text string) map[string]bool {
	items := map[string]bool{}
	for _, m := range accessArgs().FindAllStringSubmatch(text, -1) {
		for _, arg := range arguments(m[1]) {
			name, _, _ := strings.Cut(arg, "=")
			items[strings.TrimSpace(name)] = true
		}
	}
	return items
}
