package schedule

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"interleave/internal/base/lazyregexp"
	"interleave/internal/kernel/event"
	"interleave/txnproto/schedule/notation"
)

// Parse reads a schedule in the notation of docs/reference/schedules.md, which [Schedule.String] also
// produces. The error is a *SyntaxError that points at the first token that does not fit.
//
// # Alternative notations
//
// Typographic spaces, minus signs and mathematical italics are accepted, and so are these forms:
//
//	brackets, subscripts   r1[x]  r1x  r₁(x)  r_1(x)  r_{1}(x)  r 1 (x)  R 1 x
//	full words             st1  read1(x)  commit1  com1  co1  ab1  savepoint1(p)  rollback1(p)  release1(p)
//	named transaction      R(T1,x)  W(T1,x,5)  T1 READ x  T1,R,x  begin(T1)  COMMIT T1
//	transaction prefix     T1: R(A), W(A) T2: R(A)    Transaction 1: R(A)
//	named schedule         S: r1(x)    S 3: r1(x)    S = <r1(x)>    Schedule 1: r1(x)
//	steps numbered from 1  1. r1(x) 2. w2(x)    (1) r1(x)    one per line, t1: r2(x)
//	LaTeX                  $r_1(x)\, w_{2}[x]$, font commands, tabular
//	Markdown, HTML         backquotes, **, <br>, r<sub>1</sub>(x), tags for fonts
//	headers (ignored)      Transactions: T1, T2    Items: x, y    TRANS:  DATA:  bare counts and lists
//	definitions            T1: r(x) w(x) above a line S: …; only their values and computations are used
//
// # Ambiguous input
//
//   - Without brackets, the item is the longest name: r1xc1 reads xc1. r1xr2y is rejected.
//   - An initial value needs its =. "A 100" and A100 are rejected if A is an item.
//   - Explicit locks, such as X1(A), sl1(A) and lock-S(A), are read only by [ParseExercise]. A savepoint
//     s1(A) that is followed by an access to A looks like a shared lock. It is rejected if it is unused, or
//     released before any write; write sp1(A).
//   - An operation has one item. w1(A,B) is rejected if B is an item; write w1(A=B) or two writes.
//   - Numbered lines that each interleave several transactions may be separate exercises, and are rejected.
//   - --> before an operation is an arrow, and -- between bars is an empty cell. Other dashes that could hide
//     operations are rejected.
//
// # Tables
//
// These layouts and headers are recognized:
//
//	column per transaction       T1, Transaction 1, Txn T1; Transaction A and TA are T1, and B is T2
//	step numbers or times first  Time | T1 | T2 above rows 1 or t1
//	values or remarks last       T1 | T2 | A | B; numbers above the first operation are initial values,
//	                             and the rest is ignored
//	row per transaction          time | t1 | t2, or time | 1 | 2, above rows T1 and T2
//	one column of operations     Step | Transaction | Operation
//
// Step numbers must increase. Transactions may share a row only if all but one merely begin or compute.
// Tabs separate cells if the rows have as many cells as the first, as when they are copied from a spreadsheet.
// A table is rejected if the order or transaction of an operation is ambiguous: for
// example, "T1: r(x) w(x)" directly above "T2: r(x) w(x)", or a column table that has lost all its indentation.
// Lines that do not form a table are read in sequence.
//
// # Timestamps
//
// Missing, equal and contradictory timestamps are rejected. They are declared in these ways:
//
//	anywhere                        TS(T1)=3  ts(1) = 3  timestamp(T1)=3  T1 (TS=3)  Timestamps: T1=3, T2=8
//	before the first read or write  TS1=3  T1=3  T1: 3  T1(3)
//	in a table                      a row of numbers directly below the transactions' names
//	order only, numbered from 1     TS(T2) < TS(T1)    T2 < T1
//	transaction numbers             TS(Ti)=i
//
// T1=3 is an initial value after init, or if the schedule accesses items with such names. RTS(A)=7 and
// WTS(A)=5, before the first access, are the initial timestamps of an item. Unless other timestamps are
// declared, those of the transactions are then their numbers. If all initial timestamps are 0, start events
// such as b1 take precedence over the numbers.
//
// # Computations
//
// A computation belongs to its column, row, "T1:" prefix or "(T1)" suffix. In "r1(A) A := A-50 w1(A)" it
// belongs to the transaction that has its operands, uses its result and is next to it. If that is ambiguous,
// it is rejected. The canonical forms have a transaction number: let1(A=A-50), let1(t=r(A)) and display1(A).
func Parse(text string) (*Schedule, error) {
	source, err := parseSchedule(text)
	return source.schedule, err
}

func parseSchedule(text string) (parseResult, error) {
	if len(text) > MaxText {
		return parseResult{}, errorAt(text[:MaxText], MaxText, MaxText, "the schedule is longer than %d bytes", MaxText)
	}
	if !utf8.ValidString(text) {
		i := strings.IndexRune(text, utf8.RuneError)
		return parseResult{}, errorAt(text, i, i, "not valid UTF-8")
	}
	blanked, err := blankFillers(text)
	if err != nil {
		return parseResult{}, err
	}
	return withoutMarkup(blanked).parseWhole(text)
}

// parseWhole reads the plain form of text, and reports errors at their places in text.
func (t plainText) parseWhole(text string) (parseResult, error) {
	plain, err := t.withoutTimestamps()
	if err == nil {
		var p *parser
		if p, err = plain.parseWithHeader(); err == nil {
			source := parseResult{schedule: &p.out, prose: p.prose, unused: p.unused()}
			for _, at := range p.spans {
				source.spans = append(source.spans, notation.Span{From: plain.origin[at.from], To: plain.origin[at.to]})
			}
			return source, nil
		}
	}
	e := err.(*SyntaxError)
	isSentence := e.lead != "" && !stepSyntax().MatchString(e.source)
	switch what, _, _ := strings.Cut(e.Msg, ":"); {
	case !strings.Contains(strings.ToLower(e.Msg), "timestamp") && aboutAge().MatchString(e.source):
		if isSentence || e.problem == lockOutsideExercise { // the "is" of "T2 is older" is not an IS lock
			what = "a sentence cannot give the order of the transactions"
		}
		e.Msg = what + ": " + declareStamps
	case isSentence && statesEvents(e.source):
		e.Msg = "this sentence may change the result: write operations such as b2 and a1, " + declareStamps + ", or put # in front of a remark"
	}
	return parseResult{}, plain.locate(text, e.at, e.Msg)
}

// parseWithHeader reads the text, which may begin with lists of its transactions and items.
func (t plainText) parseWithHeader() (*parser, error) {
	p, err := t.parse(0, nil)
	if err == nil {
		return p, nil
	}
	if at := scheduleAfterPrograms(t.text); at > 0 {
		if programs, err := t.programs(at); err != nil {
			return nil, err
		} else if programs != nil {
			return t.parse(at, programs)
		}
	}
	// Declarations are tried second, since "Data: a1" is a schedule too.
	if end, items := t.declarations(); end > 0 {
		p, later := t.parse(end, nil)
		undeclared := func(op Op) bool { return items != nil && op.Item != "" && !slices.Contains(items, string(op.Item)) }
		switch {
		case later != nil && err.(*SyntaxError).problem != lostAlignment:
			err = later
		case later != nil || len(p.out.Ops) == 0:
		case p.out.misspellsStep(items):
		case !slices.ContainsFunc(p.out.Ops, undeclared):
			if slices.ContainsFunc(items, func(word string) bool {
				return (len(stem(word)) > 2 || sentenceWord().MatchString(word)) && !p.out.mentions(Item(word))
			}) {
				p.prose = strings.Join(items, " ")
			}
			return p, nil
		default:
			e := err.(*SyntaxError)
			e.Msg += fmt.Sprintf("; if this is a header, it lacks the item %s", p.out.Ops[slices.IndexFunc(p.out.Ops, undeclared)].Item)
		}
	}
	return nil, err
}

func (t plainText) parser(from int, programs *parser) *parser {
	p := &parser{source: t.text, text: t.text, pos: from, start: from, typeset: t.typeset, stamps: t.stamps, tokens: t.tokens, exercise: t.exercise, programs: programs}
	p.stamps.values = slices.Clip(p.stamps.values)
	return p
}

// parse reads the text from an offset on.
func (t plainText) parse(from int, programs *parser) (*parser, error) {
	p := t.parser(from, programs)
	if err := p.schedule(); err != nil {
		return nil, err
	}
	if len(p.out.Ops) > MaxOps { // the text has not been read to its end
		return nil, p.validate()
	}
	p.text = p.source
	for _, pass := range []func() error{
		p.assignOwners, p.liftInitials, p.addPrograms, p.dropEnds, p.refuseLocks, p.validate,
		p.refuseItemLists, p.refuseReadSets, p.refuseValuePairs, p.refuseItemStamps, p.declareItems, p.declare,
	} {
		if err := pass(); err != nil {
			return nil, err
		}
	}
	return p, nil
}

// validate reports an error about an operation at its token.
func (p *parser) validate() error {
	err := p.out.validate()
	if err == nil {
		return nil
	}
	e, ok := err.(*OpError)
	if !ok {
		panic("schedule: validate returned " + err.Error())
	}
	if e.Index < 0 || e.Index >= len(p.spans) {
		return errorAt(p.source, p.initAt.from, p.initAt.to, "%s", e.Msg)
	}
	at := p.spans[e.Index]
	return errorAt(p.source, at.from, at.to, "%s", e.Msg)
}

type span struct{ from, to int }

// parser reads one text from left to right, without going back beyond the
// statement it is in.
type parser struct {
	source   string
	text     string // source up to the end of the cell that is being read
	pos      int
	at       event.Time
	timed    bool   // a time has been read
	mark     span   // of the last time
	marked   int    // operations before it
	owner    string // the number in the last "T1:", for operations without their own
	out      Schedule
	spans    []span // of out.Ops
	initAt   span   // of the last initial value
	stamps   stampFacts
	tokens   tokens
	exercise notation.Kind
	// programs has read the transactions above the schedule, if they have values.
	programs *parser
	// prose is a header that lists the items, if it has other words too.
	prose string
	// start is where the schedule begins, after any header, and table has the parts from there on that are read.
	start int
	table []cell

	operands  int    // read so far
	ownerFrom int    // operations before owner was set
	typeset   string // see plainText
	numbered  bool   // the operations of the table cell name their own transaction
	lineOwner bool   // owner holds until the end of the line
}

// expected lists the operations, for errors.
const expected = "expected an operation such as r1(x), w1(x), u1(x), i1(x), d1(x), r1[a..c], b1, c1, a1, s1(name), rb1(name)"

func (p *parser) schedule() error {
	p.name()
	p.unwrap()
	table, err := cells(p.text, p.pos, p.tokens)
	if err != nil {
		return err
	}
	if p.typeset != "" && len(table) > 1 && !slices.ContainsFunc(table, func(c cell) bool { return c.bars > 0 }) {
		return p.fail(table[1].from, table[1].to, "spaces do not align columns in %s: use a tabular environment or |, or %s", p.typeset, inOrder)
	}
	p.table = table
	for _, c := range table {
		p.text, p.pos, p.owner, p.numbered = p.source[:c.to], c.from, c.txn, c.numbered
		p.ownerFrom = len(p.out.Ops)
		read := p.cell
		if c.preset {
			read = p.preset
		}
		if err := read(c); err != nil {
			return err
		}
		if len(p.out.Ops) > MaxOps {
			return nil // validate refuses it, with the operation at fault
		}
	}
	if p.idleTime() {
		return p.fail(p.mark.from, p.mark.to, "no operation follows the time %v", time.Duration(p.at))
	}
	return nil
}

// preset reads a number above the operations of a table: the timestamp of the column's
// transaction, or the initial value of its item.
func (p *parser) preset(c cell) error {
	if c.txn != "" {
		return p.stamps.add(p.source, c.txn, p.text[c.from:], span{c.from, c.to})
	}
	return p.initialNumber(c.from, c.item)
}

// cell reads the text from the cursor on: operations of c's transaction, or of any if it has none.
func (p *parser) cell(c cell) error {
	txn := c.txn
	for {
		p.skip()
		if p.pos == len(p.text) || len(p.out.Ops) > MaxOps {
			return nil
		}
		n := len(p.out.Ops)
		if err := p.statement(); err != nil {
			return err
		}
		if len(p.out.Ops) == n || txn == "" {
			continue
		}
		if of, at := strconv.Itoa(int(p.out.Ops[n].Txn)), p.spans[n]; of != txn {
			return p.fail(at.from, at.to, "operation of T%s listed under T%s", of, txn)
		}
	}
}

// timeContinues matches what follows the first digits of a time, even one that lacks its unit.
var timeContinues = lazyregexp.New(`^(?:[ \t]*(?::|[nuµμm]?s\b)|\.[0-9])`)

var initWord = lazyregexp.New(`^(?i:init(?:ially|ial(?: values?| state)?)?|and|assume|given|suppose)\b[:,]?`)

// statement reads one operation, time mark or initial value.
func (p *parser) statement() error {
	start := p.pos
	if t := p.tokens.at(start); t != nil && t.to <= len(p.text) {
		return p.token(t)
	}
	word, end := p.word(start)
	if isDigit(p.text[start]) {
		if digits(word) == len(word) && !timeContinues().MatchString(p.text[end:]) {
			return p.fail(start, end, "unexpected number %s: a transaction number follows its operation, as in r1(x), a timestamp is TS(T1)=3, and values have no separators", word)
		}
		return p.timeMark()
	}
	if word == "" {
		_, n := utf8.DecodeRuneInString(p.text[start:])
		return p.failExpecting(start, start+n, "unexpected %q", p.text[start:start+n])
	}
	if m := initWord().FindString(p.text[start:]); m != "" && !p.assigned(end) && (len(p.out.Ops) == 0 || strings.EqualFold(word, "init")) {
		p.pos += len(m)
		return p.initial()
	}
	if p.ownerPrefix() || len(p.out.Ops) == 0 && p.out.Name == "" && p.owner == "" && p.name() {
		return nil
	}
	h, isOp := p.head(start, word)
	if len(p.out.Ops) > 0 && p.labelEnds(end) {
		return p.fail(start, end, "%q names a second schedule: "+oneAtATime, word)
	}
	switch _, known := words[strings.ToLower(word)]; {
	case mentionsStamps().MatchString(p.text[start:]) && !(p.assigned(end) && strings.Contains(p.source, "("+word)):
		return p.fail(start, end, "%s", stampHint(p.text[start:]))
	case p.assigned(end) && (!isOp || h.item == "") && len(p.out.Ops) == 0 && p.owner == "" && !ownedAssignment().MatchString(p.text[end:]):
		return p.initialValue()
	case p.assigned(end) && (!isOp || h.item == ""), compoundAssignment().MatchString(p.text[end:]):
		return p.computation()
	case strings.HasPrefix(p.source[end:], "--") && p.out.mentions(Item(word)):
		return p.fail(start, end+len("--"), "-- begins a comment: write %s := %[1]s - 1", word)
	case isOp:
		return p.operation(start, h)
	case known && words[strings.ToLower(word)].kind == Compute:
		op := Op{Kind: Compute, Txn: unowned, At: p.at}
		p.pos = end
		err := p.computeOperand(start, h, &op)
		p.add(op, start)
		return err
	case known && itemFirst().MatchString(p.text[end:]):
		return p.fail(start, end, "the second argument may be a value or the transaction: write %s1(x) or %[1]s(T1,x)", word)
	default:
		return p.unknownWord(start, end, word)
	}
}

var numberedAccess = lazyregexp.New(`^[` + regexp.QuoteMeta(openers) + `\s]*(?i:` + txnName + ` *:|b\pN+\W+[a-z]\pN|` + accessWord + `[_{ ]*\pN+[} ]*[(\[a-z])`)

// labelEnds reports whether the word before i names a schedule: "S2:" or "S2 = r1(x)".
func (p *parser) labelEnds(i int) bool {
	if p.assigned(i) {
		next := p.tokens.at(p.equals(i))
		return next != nil && next.number != "" || numberedAccess().MatchString(p.text[p.equals(i):])
	}
	i = p.spaces(i)
	return p.out.Name != "" && strings.HasPrefix(p.text[p.spaces(i+digits(p.text[i:])):], ":")
}

// timeMark reads "10ms:", which holds for the operations up to the next.
func (p *parser) timeMark() error {
	d, start, err := p.duration()
	if err != nil {
		return err
	}
	stop := p.pos
	p.pos = p.spaces(p.pos)
	if p.pos == len(p.text) || p.text[p.pos] != ':' {
		return p.fail(start, stop, "expected a colon after the time: %s: r1(x)", p.text[start:stop])
	}
	p.pos++
	if p.idleTime() {
		return p.fail(start, stop, "time %v directly follows time %v: want an operation between them", d, time.Duration(p.at))
	}
	if event.Time(d) < p.at {
		return p.fail(start, stop, "time %v is earlier than the preceding %v: times must not decrease", d, p.at)
	}
	if !p.timed && len(p.out.Ops) > 0 {
		return p.fail(start, stop, "earlier operations have no time: start the schedule with one, such as 0ms:")
	}
	p.at = event.Time(d)
	p.timed, p.mark, p.marked = true, span{start, stop}, len(p.out.Ops)
	return nil
}

// idleTime reports whether no operation has come since the last time.
func (p *parser) idleTime() bool { return p.timed && p.marked == len(p.out.Ops) }

// duration reads a time with its unit at the cursor, and where it began.
func (p *parser) duration() (d time.Duration, start int, err error) {
	start = p.pos
	for p.pos < len(p.text) {
		r, n := utf8.DecodeRuneInString(p.text[p.pos:])
		if !isDigit(byte(min(r, 127))) && r != '.' && !strings.ContainsRune("nuµμmsh", r) {
			break
		}
		p.pos += n
	}
	word := p.text[start:p.pos]
	d, perr := time.ParseDuration(word)
	if perr != nil || d < 0 || d > MaxTime {
		if word == "" {
			_, p.pos = p.word(start)
		}
		what := "missing time"
		if p.pos > start {
			what = strconv.Quote(p.text[start:p.pos]) + " is not a valid time"
		}
		return 0, start, p.fail(start, p.pos, "%s: expected a number with a unit, such as 10ms, 1.5s or 200us, and at most %dh", what, MaxTime/time.Hour)
	}
	return d, start, nil
}

// number reads an unsigned number; its error points from from.
func (p *parser) number(from int) (int64, error) {
	start := p.pos
	p.pos += digits(p.text[p.pos:])
	if _, end := p.word(p.pos); end != p.pos || p.pos == start {
		if end == p.pos && end < len(p.text) {
			_, n := utf8.DecodeRuneInString(p.text[end:])
			end += n
		}
		return 0, p.fail(from, end, "expected an integer")
	}
	n, err := strconv.ParseInt(p.text[start:p.pos], 10, 64)
	if err != nil {
		return 0, p.fail(from, p.pos, "%s is too large: the largest number is 2^63 - 1", p.text[start:p.pos])
	}
	return n, nil
}

// skip passes over separators and comments: spaces, commas, semicolons, dots of
// omission, arrows, and #, --, // or % to the end of the line.
func (p *parser) skip() {
	for p.pos < len(p.text) {
		rest := p.text[p.pos:]
		r, n := utf8.DecodeRuneInString(rest)
		switch {
		case r == '\n' && p.lineOwner:
			p.owner, p.lineOwner = "", false
		case strings.HasPrefix(rest, "->"):
			p.pos += 2
		case unicode.IsSpace(r) || r == '→' || r == ',' || r == ';' || r == '…':
			p.pos += n
		case strings.HasPrefix(rest, "..."):
			p.pos += 3
		case startsComment(rest):
			if i := strings.IndexByte(rest, '\n'); i >= 0 {
				p.pos += i
			} else {
				p.pos = len(p.text)
			}
		default:
			return
		}
	}
}

// spaces returns the position after blanks at i.
func (p *parser) spaces(i int) int {
	for i < len(p.text) && (p.text[i] == ' ' || p.text[i] == '\t') {
		i++
	}
	return i
}

// word returns the letters, digits and underscores at i, subscript digits made
// ordinary ones, and where they end.
func (p *parser) word(i int) (word string, end int) {
	var b strings.Builder
	for end = i; end < len(p.text); {
		r, n := utf8.DecodeRuneInString(p.text[end:])
		switch {
		case r < utf8.RuneSelf && nameByte(byte(r)):
			b.WriteRune(r)
		case r >= '₀' && r <= '₉':
			b.WriteRune(r - '₀' + '0')
		default:
			return b.String(), end
		}
		end += n
	}
	return b.String(), end
}

// assigned reports whether "=" or ":=" follows at i.
func (p *parser) assigned(i int) bool {
	rest := p.text[p.spaces(i):]
	return strings.HasPrefix(rest, "=") || strings.HasPrefix(rest, ":=")
}

// equals returns the position after the "=" or ":=" at i and the blanks around it.
func (p *parser) equals(i int) int {
	i = p.spaces(i)
	if p.text[i] == ':' {
		i++
	}
	return p.spaces(i + 1)
}

func (p *parser) fail(from, to int, format string, args ...any) error {
	return errorAt(p.source, from, to, format, args...)
}

// failExpecting is fail for an error that ends with the list of operations.
func (p *parser) failExpecting(from, to int, format string, args ...any) *SyntaxError {
	lead := fmt.Sprintf(format, args...)
	e := errorAt(p.source, from, to, "%s: %s", lead, expected)
	e.lead = lead
	return e
}

func isDigit(c byte) bool { return c >= '0' && c <= '9' }
