package schedule

import (
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"interleave/internal/base/lazyregexp"
)

// head is the part of an operation before its parentheses.
type head struct {
	kind   Kind
	lock   LockClause
	txn    string
	item   string // of the compact form r1x
	width  int    // bytes of the text that word, subscript and compact item take
	bare   int    // bytes of word and subscript alone
	inCall bool   // R(T1,x): the bracket is open already
}

// words are the operations' names, in lower case. The long ones are spelled out
// so that read1(x) and commit1 can be written too.
var words = map[string]struct {
	kind Kind
	lock LockClause
}{
	"b": {kind: Begin}, "begin": {kind: Begin}, "start": {kind: Begin}, "st": {kind: Begin}, "bot": {kind: Begin},
	"r": {kind: Read}, "read": {kind: Read}, "scan": {kind: Scan},
	"u": {Read, ForUpdate},
	"w": {kind: Write}, "write": {kind: Write},
	"i": {kind: Insert}, "ins": {kind: Insert}, "insert": {kind: Insert},
	"d": {kind: Delete}, "del": {kind: Delete}, "delete": {kind: Delete},
	"s": {kind: Savepoint}, "sp": {kind: Savepoint}, "save": {kind: Savepoint}, "savepoint": {kind: Savepoint},
	"rb": {kind: RollbackTo}, "rollback": {kind: RollbackTo},
	"rel": {kind: Release}, "release": {kind: Release},
	"c": {kind: Commit}, "co": {kind: Commit}, "com": {kind: Commit}, "commit": {kind: Commit},
	"e": {kind: Commit}, "end": {kind: Commit}, "eot": {kind: Commit},
	"read_item": {kind: Read}, "write_item": {kind: Write},
	"a": {kind: Abort}, "ab": {kind: Abort}, "abort": {kind: Abort},
	"opentransaction": {kind: Begin}, "closetransaction": {kind: Commit}, "aborttransaction": {kind: Abort},
	"begin_transaction": {kind: Begin}, "end_transaction": {kind: Commit},
	"let": {kind: Compute}, "display": {kind: Compute}, "print": {kind: Compute},
}

var clauseWords = map[string]bool{"nowait": true, "skip": true, "for": true, "wait": true, "share": true}

var (
	// ownerPattern is the transaction of T1: R(x), with the colon cut off.
	ownerPattern = lazyregexp.New(`^[Tt]_?[0-9]+$`)
	headPattern  = lazyregexp.New(`^([A-Za-z]+)(_?(?:\{([0-9₀-₉]+)\}|([0-9₀-₉]+)))([A-Za-z0-9_₀-₉]*)`)
	// glued finds an operation that has grown onto a compact item: x w2y in r1xw2y.
	glued = lazyregexp.New(`^[A-Za-z0-9_]+?[rwiduRWIDU][0-9]+[A-Za-z_]`)
)

// splitHead reads an operation's word and subscript from the front of text, and
// reports whether they are one.
func splitHead(text string) (head, bool) {
	m := headPattern().FindStringSubmatch(text)
	if m == nil {
		return head{}, false
	}
	w, ok := words[strings.ToLower(m[1])]
	if !ok {
		return head{}, false
	}
	h := head{
		kind: w.kind, lock: w.lock,
		txn: ordinary(m[3] + m[4]), item: ordinary(m[5]),
		width: len(m[0]), bare: len(m[1]) + len(m[2]),
	}
	switch h.kind {
	case Begin, Commit, Abort:
		// They take no item: in c1c2 a new operation begins.
		h.item, h.width = "", h.bare
	case RollbackTo, Savepoint, Release, Read, Scan, Write, Insert, Delete, Compute:
	default:
		panic("schedule: unknown kind")
	}
	return h, true
}

// ownedHead reads a word without a number as an operation of the owner: T1: R(x).
func ownedHead(word, owner string) (head, bool) {
	w, ok := words[strings.ToLower(word)]
	return head{kind: w.kind, lock: w.lock, txn: owner, width: len(word), bare: len(word)}, ok
}

// ordinary turns subscript digits into ordinary ones.
func ordinary(s string) string {
	return strings.Map(func(r rune) rune {
		if r >= '₀' && r <= '₉' {
			return r - '₀' + '0'
		}
		return r
	}, s)
}

func (p *parser) unknownWord(from, to int, word string) error {
	letters := strings.TrimRight(strings.ToLower(word), "0123456789_")
	if i := strings.IndexAny(strings.ToLower(word), "0123456789_"); i > 0 {
		letters = strings.ToLower(word[:i])
	}
	switch _, known := words[letters]; {
	case lockWord().MatchString(word):
		return p.failExpecting(from, to, "explicit lock operations belong in a lock exercise, such as sl1(A) r1(A) u1(A)").as(lockOutsideExercise)
	case known:
		return p.failExpecting(from, to, "missing transaction number after %q", word)
	case clauseWords[letters]:
		return p.failExpecting(from, to, "the clause %q must follow a read or a write", word)
	default:
		return p.failExpecting(from, to, "unknown operation %q", word)
	}
}

const badTxnNumber = "transaction number %q: expected 0 to %d"

// operation reads one operation whose head is h; the cursor is at start.
func (p *parser) operation(start int, h head) error {
	txn, ok := parseTxn(h.txn)
	if !ok {
		return p.fail(start, start+h.bare, badTxnNumber, h.txn, MaxTxn)
	}
	op := Op{Kind: h.kind, Txn: txn, Lock: h.lock, At: p.at}
	var err error
	p.pos = start + h.width
	switch h.kind {
	case Begin, Commit, Abort:
	case RollbackTo:
		if h.item == "" && !p.opens() {
			op.Kind = Abort // rollback1, rb1
			break
		}
		op.Savepoint, err = p.savepoint(start, h)
	case Savepoint, Release:
		op.Savepoint, err = p.savepoint(start, h)
	case Read, Scan, Write, Insert, Delete:
		if err = p.operand(start, h, &op); err == nil {
			err = p.afterOperand(&op)
		}
	case Compute:
		err = p.computeOperand(start, h, &op)
	default:
		panic("schedule: unknown kind")
	}
	if err != nil {
		return err
	}
	p.add(op, start)
	return nil
}

// afterOperand reads what may follow the item of an access.
func (p *parser) afterOperand(op *Op) error {
	if err := p.annotation(op); err != nil {
		return err
	}
	return p.clauses(op)
}

// add appends the operation that lies between start and the cursor.
func (p *parser) add(op Op, start int) {
	p.out.Ops = append(p.out.Ops, op)
	p.out.Timed = p.timed
	p.spans = append(p.spans, span{start, p.pos})
}

// opens reports whether a bracket follows, and moves to it if so.
func (p *parser) opens() bool {
	if p.bracketAt(p.pos) {
		p.pos = p.spaces(p.pos)
		return true
	}
	return false
}

func (p *parser) savepoint(start int, h head) (string, error) {
	if h.item != "" {
		return h.item, nil
	}
	if !h.inCall && !p.opens() {
		op := p.text[start:p.pos]
		if strings.EqualFold(strings.TrimRightFunc(op, func(c rune) bool { return !unicode.IsLetter(c) }), "s") {
			return "", p.fail(start, p.pos, "%s may be a start or a savepoint: write b%s for the start, or %[1]s(name) for a savepoint", op, op[1:])
		}
		return "", p.fail(start, p.pos, "expected a savepoint name: %s(name)", op)
	}
	closer := p.open()
	name, end := p.word(p.pos)
	if name == "" {
		return "", p.failHere("expected a savepoint name")
	}
	p.pos = end
	return name, p.close(closer)
}

// open takes the bracket at the cursor and returns the one that closes it.
func (p *parser) open() byte {
	closer := byte(')')
	if p.text[p.pos] == '[' {
		closer = ']'
	}
	p.pos = p.spaces(p.pos + 1)
	return closer
}

func (p *parser) close(closer byte) error {
	p.pos = p.spaces(p.pos)
	if p.pos < len(p.text) && p.text[p.pos] == closer {
		p.pos++
		return nil
	}
	return p.failHere("expected %q", string(closer))
}

// failHere makes an error for the word or character at the cursor.
func (p *parser) failHere(format string, args ...any) error {
	_, end := p.word(p.pos)
	if end == p.pos && end < len(p.text) && p.text[end] != '\n' {
		_, n := utf8.DecodeRuneInString(p.text[end:])
		end += n
	}
	found := "the end of the input"
	if end > p.pos {
		found = strconv.Quote(p.text[p.pos:end])
	} else if p.pos < len(p.text) {
		found = "the end of the line"
	}
	return p.fail(p.pos, end, format+", found %s", append(args, found)...)
}

// operand reads the item, range or item and value that op works on.
func (p *parser) operand(start int, h head, op *Op) error {
	if h.item != "" {
		if glued().MatchString(h.item) {
			return p.fail(start, p.pos, "%s may be one operation or two: write the item in parentheses, or separate them", p.text[start:p.pos])
		}
		op.Item = Item(h.item)
		if p.assigned(p.pos) {
			p.pos = p.equals(p.pos)
			return p.value(op)
		}
		return p.scanOnly(start, op)
	}
	if !h.inCall && !p.opens() {
		return p.bareOperand(start, op)
	}
	closer := p.open()
	name, end := p.word(p.pos)
	if name == "" {
		return p.failHere("expected an item name: ASCII letters, digits and underscores")
	}
	op.Item, p.pos = Item(name), p.spaces(end)
	rest := p.text[p.pos:]
	switch {
	case strings.HasPrefix(rest, ".."), strings.HasPrefix(rest, "…"):
		if err := p.rangeEnd(op); err != nil {
			return err
		}
	case p.assigned(p.pos):
		p.pos = p.equals(p.pos)
		if err := p.value(op); err != nil {
			return err
		}
	case strings.HasPrefix(rest, ","):
		p.pos = p.spaces(p.pos + 1)
		if err := p.value(op); err != nil {
			return err
		}
		if op.Kind == Read && op.Value.isAtom() && !op.Value.isConstant() { // READ(A,t)
			op.Variable, op.Value = op.Value[0].Item, nil
		}
	}
	if err := p.close(closer); err != nil {
		return err
	}
	return p.scanOnly(start, op)
}

var (
	readResult  = lazyregexp.New(`^[ \t]*(?:→|->|=>|⇒|=)[ \t]*(-?[0-9]+)`)
	timeFollows = lazyregexp.New(`^[0-9.]*[ \t]*(?:[:nuµμmsh][:s0-9]|:)`)
)

// annotation reads the value that follows a read: r1(x) → 50.
func (p *parser) annotation(op *Op) error {
	m := readResult().FindStringSubmatchIndex(p.text[p.pos:])
	if m == nil || op.Kind != Read || op.Value != nil || op.Variable != "" || timeFollows().MatchString(p.text[p.pos+m[3]:]) {
		return nil
	}
	p.pos += m[2]
	return p.value(op)
}

// scanOnly refuses a scan without a range.
func (p *parser) scanOnly(start int, op *Op) error {
	if op.Kind == Scan && op.End == "" {
		return p.fail(start, p.pos, "expected a range: scan%d[a..c]", op.Txn)
	}
	return nil
}

func (p *parser) rangeEnd(op *Op) error {
	if !op.Kind.Reads() {
		return p.failHere("only reads take a range, and %s takes one item: expected a closing bracket", op.Kind)
	}
	if strings.HasPrefix(p.text[p.pos:], "…") {
		p.pos += len("…")
	} else {
		for p.pos < len(p.text) && p.text[p.pos] == '.' {
			p.pos++
		}
	}
	p.pos = p.spaces(p.pos)
	name, end := p.word(p.pos)
	if name == "" {
		return p.failHere("expected the last item of the range")
	}
	op.Kind, op.End, p.pos = Scan, Item(name), end
	return nil
}

// value reads the expression that op writes or computes.
func (p *parser) value(op *Op) (err error) {
	op.Value, err = p.sum(0)
	return err
}

// clauses reads what may follow an operation: u, for update, share, nowait, skip
// locked, wait 50ms.
func (p *parser) clauses(op *Op) error {
	for {
		at := p.spaces(p.pos)
		word, end := p.word(at)
		if p.assigned(end) || p.tokens.at(at) != nil {
			return nil // a variable, or the next step
		}
		switch strings.ToLower(word) {
		case "u":
			if _, next := detachedHead(p.text[at:]); p.bracketAt(end) || next && p.owner == "" && !namePattern().MatchString(p.text[end:]) {
				return nil // another operation
			}
			op.Lock = ForUpdate
		case "share":
			op.Lock = ForShare
		case "for":
			second, stop := p.word(p.spaces(end))
			switch strings.ToLower(second) {
			case "update":
				op.Lock = ForUpdate
			case "share":
				op.Lock = ForShare
			default:
				return p.fail(at, stop, "expected for update or for share")
			}
			end = stop
		case "nowait":
			op.Wait, op.Timeout = NoWait, 0
		case "skip":
			op.Wait, op.Timeout = SkipLocked, 0
			if second, stop := p.word(p.spaces(end)); strings.EqualFold(second, "locked") {
				end = stop
			}
		case "wait":
			p.pos = p.spaces(end)
			d, _, err := p.duration()
			if err != nil {
				return err
			}
			op.Wait, op.Timeout, end = WaitFor, d, p.pos
		default:
			return nil
		}
		p.pos = end
	}
}
