package schedule

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"interleave/internal/base/lazyregexp"
	"interleave/txnproto/schedule/notation"
)

// Timestamps are declared above, below and inside schedules and tables. So the declarations are
// taken out first, and leave blanks that keep the columns.
const (
	stampWord = `(?i:ts|time[-_ ]?stamp)`
	// TS(T1), TS(1), timestamp of T1
	txnStamp = stampWord + `(?: *[(\[] *(?:` + txnName + `|` + anyDigits + `) *[)\]]| of ` + txnName + `)`
	// RTS(A), W-timestamp(A), read_TS(A), RT(A), WTM(A), TSr(A)
	itemStampWord = `(?i:(?:[rw]|read|write)[-_ ]?(?:` + stampWord + `|tm|t)|ts_?[rw])`
	// WTS-c(A), the timestamp of the last committed write. Without brackets, c would be the item.
	committedStampWord = `(?i:wts[-_–]?c)`
	itemStamp          = `(?:` + itemStampWord + `|` + committedStampWord + `) *[(\[] *[\w₀-₉]+ *[)\]]`
	// TS1, T1, RTS and RTS_A, which could also be items.
	bareTxnStamp  = stampWord + `[_ ]?(?:` + txnName + `|` + anyDigits + `)|` + txnName
	bareItemStamp = itemStampWord + `(?:_\w+)?|(?i:[rw]ts)[A-Za-z]\b`
	stampNumber   = `-?[0-9]+(?:[.:][0-9]+)*`
	stampOperand  = txnStamp + `|` + itemStamp + `|` + bareTxnStamp + `|` + bareItemStamp + `|` + stampNumber
	stampRelation = `:=|->|→|[=:<>]`
	// Words that introduce or join declarations.
	stampLead = `\b(?i:(?:and|assume|given|initially|let|suppose|that|where|with|the|initial|(?:time[- ]?stamps?|ts)(?: order| are)?\s*:|time[- ]?stamps?)[\s,:]*)*`

	declareStamps = "declare timestamps as TS(T1)=3 TS(T2)=8"
)

var (
	// Group 1 of these is the declaration proper.
	stampChain    = lazyregexp.New(stampLead + `\b((?:` + stampOperand + `)(?:[ \t]*(?:` + stampRelation + `)[ \t]*(?:` + stampOperand + `))+|` + txnName + ` [0-9]+)\.?`)
	stampByNumber = lazyregexp.New(stampLead + `\b(` + stampWord + ` *\( *(?:[Tt]_?)?([ijkn]) *\) *= *([ijkn]))\b\.?`)
	stampSuffix   = lazyregexp.New(stampLead + `\b(` + txnName + `)(?:( *[(\[] *(?:` + stampWord + ` *[=:]? *)?(` + stampNumber + `) *[)\]])|[:,]? +` + stampWord + ` *[=:]? *(` + stampNumber + `))`)
	commitBit     = lazyregexp.New(stampLead + `\b((?:(?i:cb?) *\( *[\w₀-₉]+ *\) *= *)+((?i:true|false)|[01]))\b\.?`)

	// Every declaration contains this, which is much faster to search for.
	stampInitial   = lazyregexp.New(`(?i)\b(?:(?:[rw]|read|write)?_?t|cb? *\()`)
	stampToken     = lazyregexp.New(stampOperand + `|` + stampRelation)
	stampedTxn     = lazyregexp.New(`(?:` + txnName + `|` + anyDigits + `)[ )\]]*$`)
	anItemStamp    = lazyregexp.New(`^(?:` + itemStamp + `|` + bareItemStamp + `)$`)
	bareStamp      = lazyregexp.New(`^(?:` + bareTxnStamp + `|` + bareItemStamp + `)$`)
	mentionsStamps = lazyregexp.New(`^(?:` + stampWord + `(?:[sS]|_?[Tt]?[0-9]+|_T?[A-Za-z])?\b|(?i:[a-z]\w*_[rw]ts)\b|` + itemStamp + `)`)
	firstAccess    = lazyregexp.New(`(?i)\b(?:` + accessWord + `(?:[_{}\pN ]*[(\[]|[ _]?T?\pN)|(?:[rw]|read|write)[ ,]+\w+\s*(?:[^(\w]|$))`)
	accessedItem   = lazyregexp.New(`(?i)\b` + accessWord + `(?:[_{ ]*\pN+[} ]*[(\[] *(\w+)| *[(\[] *(\w+) *[)\]=.])`)
	aboutAge       = lazyregexp.New(`(?i)\b(?:time[- ]?stamps?|older|younger|oldest|youngest)\b`)
	afterHeader    = lazyregexp.New(`(?i)\b(?:time[- ]?stamps?|ts) *:[^(]*$`)
	afterPriority  = lazyregexp.New(`(?i)\bpriorit\w*[ :]*\s*$`)
	afterInit      = lazyregexp.New(`(?i)\binit\b[^;\n]*$`)
)

const accessWord = `(?:[rwuid]|read|write|insert|delete|scan)(?:_item)?`

// stampScanner finds the timestamp declarations of a text.
type stampScanner struct {
	text  string
	code  []byte   // text with comments and the declarations found so far as spaces
	ops   int      // where the first read or write is
	stems []string // of the items, without their numbers
	facts stampFacts
	taken []span
}

// withoutTimestamps moves the declarations from the text to t.stamps.
func (t plainText) withoutTimestamps() (plainText, error) {
	if !stampInitial().MatchString(t.text) {
		return t, nil
	}
	sc := &stampScanner{text: t.text, ops: len(t.text), facts: stampFacts{lettered: t.stamps.lettered}}
	for line := range strings.Lines(t.text) {
		code := beforeComment(line)
		sc.code = append(sc.code, code+strings.Repeat(" ", len(line)-len(code))...)
		sc.code[len(sc.code)-1] = line[len(line)-1]
	}
	for _, token := range t.tokens {
		if token.step.Action != notation.Validate && token.step.Action != notation.Finish {
			sc.ops = min(sc.ops, token.from)
		}
		copy(sc.code[token.from:], strings.Repeat("?", token.to-token.from)) // no declaration lies in or across it
		if t.exercise == notation.Ordinary {
			sc.stems = append(sc.stems, stem(token.step.Items[0]))
		}
	}
	if m := firstAccess().FindIndex(sc.code); m != nil {
		sc.ops = min(sc.ops, m[0])
	}
	for _, m := range accessedItem().FindAllSubmatch(sc.code, MaxOps) {
		sc.stems = append(sc.stems, stem(string(m[1])+string(m[2])))
	}
	for _, form := range []struct {
		pattern *regexp.Regexp
		read    func(m []int) error
	}{{stampByNumber(), sc.byNumber}, {stampSuffix(), sc.suffix}, {stampChain(), sc.chain}, {commitBit(), sc.commitBit}} {
		for _, m := range form.pattern.FindAllSubmatchIndex(sc.code, MaxTouches) {
			if err := form.read(m); err != nil {
				return t, err
			}
		}
	}
	t.stamps = sc.facts
	return t.blanked(sc.taken), nil
}

// places returns the spans of the declarations, for the caller to move.
func (f *stampFacts) places() []*span {
	places := []*span{&f.last}
	for i := range f.values {
		places = append(places, &f.values[i].at)
	}
	for i := range f.orders {
		places = append(places, &f.orders[i].at)
	}
	for i := range f.items {
		places = append(places, &f.items[i].at)
	}
	return places
}

// stampHint explains why text, which mentions a timestamp, is not a declaration.
func stampHint(text string) string {
	if strings.ContainsAny(text[:1], "rRwW") {
		return declareItemStamps
	}
	return "unrecognized timestamp declaration: " + declareStamps
}

func stem(name string) string { return strings.TrimRight(ordinary(name), "0123456789") }

func (sc *stampScanner) take(from, to int) {
	sc.taken = append(sc.taken, span{from, to})
	copy(sc.code[from:to], strings.Repeat(" ", to-from))
}

// byNumber reads TS(Ti) = i.
func (sc *stampScanner) byNumber(m []int) error {
	if sc.text[m[4]] == sc.text[m[6]] {
		sc.facts.byNumber, sc.facts.last = true, span{m[2], m[3]}
		sc.take(m[0], m[1])
	}
	return nil
}

// suffix reads T1: TS=3, and T1 (TS=3), whose name stays because it may head a column or a row.
func (sc *stampScanner) suffix(m []int) error {
	number := m[8:10]
	if m[4] < 0 {
		sc.take(m[0], m[1])
	} else if number = m[6:8]; m[0] < sc.ops || strings.ContainsAny(sc.text[m[4]:m[5]], "sS") {
		sc.take(m[0], m[2])
		sc.take(m[4], m[5])
	} else {
		return nil // READ T1 (5)
	}
	return sc.facts.add(sc.text, txnNumber(sc.text[m[2]:m[3]]), sc.text[number[0]:number[1]], span{m[2], m[1]})
}

// add records the timestamp of a transaction.
func (f *stampFacts) add(text, txn, number string, at span) error {
	value, err := strconv.ParseUint(number, 10, 64)
	if err != nil {
		return errorAt(text, at.from, at.to, "timestamp %s: want an integer from 1 to 10^15", number)
	}
	t, ok := parseTxn(txn)
	if !ok {
		return errorAt(text, at.from, at.to, badTxnNumber, txn, MaxTxn)
	}
	f.values, f.last = append(f.values, stampValue{Timestamp{t, value}, at}), at
	return nil
}

// chain reads TS(T1)=3, T1: 3, TS(T1) < TS(T2) < TS(T3) and RTS(A)=WTS(A)=0.
func (sc *stampScanner) chain(m []int) error {
	at := span{m[2], m[3]}
	tokens := stampToken().FindAllString(sc.text[at.from:at.to], -1)
	if !sc.declares(tokens, at) {
		return nil
	}
	if anItemStamp().MatchString(tokens[0]) {
		zero := !slices.ContainsFunc(tokens, func(t string) bool { return t != "0" && !anItemStamp().MatchString(t) && !strings.Contains(":=", t) })
		if zero || at.from < sc.ops { // later ones are the solution, in a column of its own
			sc.take(m[0], m[1])
		}
		if at.from < sc.ops && (!zero || tokens[len(tokens)-1] == "0") {
			return sc.itemChain(tokens, at)
		}
		return nil
	}
	if afterPriority().MatchString(sc.text[max(0, m[0]-maxFiller):m[0]]) {
		return errorAt(sc.text, at.from, at.to, "a higher priority may be a lower timestamp: %s", declareStamps)
	}
	sc.take(m[0], m[1])
	return sc.txnChain(tokens, at)
}

// txnChain records the values and the order in a chain of transactions' timestamps.
func (sc *stampScanner) txnChain(tokens []string, at span) error {
	txn, relation := "", ""
	for _, token := range tokens {
		name := stampedTxn().FindString(token)
		switch {
		case token[0] == '-' && token != "->" || isDigit(token[0]):
			if relation == "<" || relation == ">" {
				return errorAt(sc.text, at.from, at.to, "a bound is not a timestamp: %s", declareStamps)
			}
			if err := sc.facts.add(sc.text, txn, token, at); err != nil {
				return err
			}
		case len(token) <= len("→") && name == "":
			relation = token
		default:
			previous := txn
			if txn = txnNumber(strings.TrimRight(name, " )]")); previous == "" {
				continue
			}
			a, okA := parseTxn(previous)
			b, okB := parseTxn(txn)
			if relation == ">" && okA && okB {
				if bareStamp().MatchString(token) && !mentionsStamps().MatchString(token) {
					return errorAt(sc.text, at.from, at.to, "%v > %v may compare priorities or timestamps: write TS(%[1]v) < TS(%[2]v) "+
						"if %[1]v is older and so has the higher priority, or TS(%[1]v) > TS(%[2]v) if it is younger", a, b)
				}
				a, b, relation = b, a, "<"
			}
			if !okA || !okB || relation != "<" || len(sc.facts.orders) == MaxOps {
				return errorAt(sc.text, at.from, at.to, "expected a different timestamp for each transaction: %s, or as TS(T1) < TS(T2)", declareStamps)
			}
			sc.facts.orders, sc.facts.last = append(sc.facts.orders, stampOrder{a, b, at}), at
		}
	}
	return nil
}

// declares reports whether a chain is about timestamps. T1=20 is, unless it follows init or an
// access, or the items have such names.
func (sc *stampScanner) declares(tokens []string, at span) bool {
	first, last := tokens[0], tokens[len(tokens)-1]
	before := sc.text[max(0, at.from-maxFiller):at.from]
	switch attached, _ := (&parser{text: sc.text}).word(at.to); {
	case first[0] == '-' || isDigit(first[0]) || attached != "" && isDigit(last[len(last)-1]):
		return false
	case !bareStamp().MatchString(first):
		return true
	case at.from > sc.ops && !afterHeader().MatchString(before), slices.Contains(sc.stems, stem(first)), afterInit().MatchString(before):
		return false
	case !isDigit(last[0]) && last[0] != '-':
		return slices.Contains(tokens, "<") || slices.Contains(tokens, ">")
	}
	return !timeContinues().MatchString(sc.text[at.to:]) && tokens[1] != ":="
}
