package notation

import (
	"cmp"
	"slices"
	"strings"
	"unicode"

	"interleave/internal/base/lazyregexp"
)

const (
	number   = `[0-9₀-₉]+`
	itemName = `[\w₀-₉]+`
	// The name of an operation may have two parts: lock-S, read_lock, and "lock S" before a bracket.
	twoParts = `(?i:(?:read|write|shared?|exclusive|update) (?:un)?lock|(?:un)?lock [sx]\b)`
)

var (
	// The groups are the name, the number, the mode after the number, and the arguments.
	call     = lazyregexp.New(`^(` + twoParts + `|[A-Za-z]+(?:[-_][A-Za-z]+)?)(?:[_ ]?\{?(` + number + `)\}?(?:[-_]([A-Za-z]+))?)? ?[(\[]([^()\[\]\n]*)[)\]]`)
	bareLock = lazyregexp.New(`^(?i:([a-z]*[-_]?(?:un)?lock(?:[-_]?[a-z]+)?))(?:_?(` + number + `)| T(` + number + `))?(?: on)? ([A-Za-z]` + itemName + `|[A-Za-z])`)
	// A step without arguments. In "validate T2:", T2 is not its transaction.
	bareStep   = lazyregexp.New(`^([A-Za-z]+)(?:_?\{?(` + number + `)\}?| T?(` + number + `)(?: *[^ :\w]| *$))?`)
	word       = lazyregexp.New(`^[A-Za-z][\w₀-₉]*(?:-[A-Za-z]\w*)*`)
	bareAccess = lazyregexp.New(`^(?i:r|w|read|write)(?:[_ ]?T?` + number + `)?[ ,](?:[A-Za-z]|[A-Za-z]` + itemName + `)(?:[ \t\r\n;,|]|$)`)
	assignment = lazyregexp.New(`^[ \t]*[-+*/:]?=[^\n;,|]*?(?:[\w)] +[A-Za-z]|[\n;,|]|$)`)
	namesSteps = lazyregexp.New(`^[ \t]*:?=[\s<⟨{(\[]*(?:[A-Za-z][-A-Za-z_]*\{?` + number + `\}? ?[(\[]|T_?` + number + `)`) // H = sl1(A)
	fullStop   = lazyregexp.New(`(?m)[)\]](\.)[ \r]*$`)
	stepEnds   = lazyregexp.New(`^(?:[ \t\r]*(?:[\n;,|.>)}\]→]|->|$)|[ \t]+[A-Za-z]|[ \t]{2})`)
	txnArg     = lazyregexp.New(`^[Tt]_?(` + number + `)$`)
	plainItem  = lazyregexp.New(`^[A-Za-z_][\w]*$`)
	setOf      = lazyregexp.New(`^(?i:([rw])(?:ead|rite)?[-_ ]?s(?:et)?) ?(?:[(\[] *[Tt]?_?(` + number + `) *[)\]]|_?(` + number + `)) *[=:] *(?:\{([^{}\n]*)\}|∅)`)
	// The row in which a solution gives the lock manager's decisions.
	decisionRow = lazyregexp.New(`(?mi)^[ |]*(?:L ?M|lock manager)\b(?:[ \t|:]|\b(?:g|b|a|w|grant(?:ed)?|block(?:ed)?|wait|abort(?:ed)?)\b|-)*\r?$`)
)

// Token is a step that is not written as an operation of ordinary schedules.
type Token struct {
	Step // without its transaction
	// Number is the number of its transaction as it was written, or "" if the layout gives the transaction.
	Number string
}

// Text is what Scan has found in a text.
type Text struct {
	Kind   Kind
	Tokens []Token // in the order of the text
	// Sets are the read and write sets that are declared as RS(T1)={A,B}.
	Sets []Step
	// Ignored are the parts of the text that the parser must skip: the declarations of Sets, and the remarks of a solution.
	Ignored []Span

	hierarchy *Hierarchy
}

// operation is a name with a transaction number, arguments or both.
type operation struct {
	word, number string
	args         []string
	brackets     bool
	from, to     int
}

// Scan finds the lock requests or validation steps in a text that has no comments or markup. A text that has
// declared a hierarchy is a lock exercise, even without requests.
func Scan(text string, hierarchy *Hierarchy) (*Text, *Error) {
	ops, sets := operations(text)
	var lock, validate *operation
	for i := range ops {
		op := &ops[i]
		if _, _, ok := lockWord(op.word); ok && !inSchedules(op.word) && len(op.args) > 0 {
			lock = cmp.Or(lock, op)
		}
		if action, ok := validationWord(op.word); ok && action == Validate {
			validate = cmp.Or(validate, op)
		}
	}
	t := &Text{hierarchy: hierarchy}
	var err *Error
	switch {
	case (lock != nil || hierarchy != nil) && validate != nil:
		return nil, &Error{validate.from, validate.to, "a validation step cannot be combined with lock requests: want one kind of exercise"}
	case lock != nil || hierarchy != nil:
		t.Kind = Locking
		err = t.addLocks(ops)
		for _, m := range decisionRow().FindAllStringIndex(text, -1) {
			t.Ignored = append(t.Ignored, Span{m[0], m[1]})
		}
		for _, m := range fullStop().FindAllStringSubmatchIndex(text, -1) {
			t.Ignored = append(t.Ignored, Span{m[2], m[3]})
		}
	case validate != nil:
		t.Kind = Validation
		err = t.addValidation(ops, sets)
	}
	return t, err
}

// operations lists what looks like an operation, and the declarations of sets. It passes over
// arguments and expressions, since the item v1 in r2(v1) is not a validation step.
func operations(text string) (ops, sets []operation) {
	for at := 0; at < len(text); {
		name := word().FindString(text[at:])
		if name == "" {
			at++
			continue
		}
		rest := text[at:]
		op, width := operation{from: at}, len(name)
		if m := setOf().FindStringSubmatch(rest); m != nil {
			sets = append(sets, operation{fold(m[1]), digits(m[2] + m[3]), arguments(m[4]), true, at, at + len(m[0])})
			width = len(m[0])
		} else if m := call().FindStringSubmatch(rest); m != nil {
			op.word, op.number, op.args, op.brackets, width = fold(strings.TrimSuffix(m[1], "_T")+m[3]), digits(m[2]), arguments(m[4]), true, len(m[0])
			op.takeTxn()
		} else if m := assignment().FindString(rest[width:]); m != "" && !namesSteps().MatchString(rest[width:]) {
			width += max(1, len(m)-1)
		} else if m := bareLock().FindStringSubmatch(rest); m != nil {
			op.word, op.number, op.args, width = fold(m[1]), digits(m[2]+m[3]), arguments(m[4]), len(m[0])
		} else if m := bareAccess().FindString(rest); m != "" && !followedByStep(m) {
			width = len(m)
		} else if m := bareStep().FindStringSubmatchIndex(rest); m != nil {
			if end := max(m[3], m[5], m[7]); stepEnds().MatchString(rest[end:]) && end >= width {
				op.word, op.number, width = fold(rest[:m[3]]), digits(strings.TrimLeft(rest[m[3]:end], "_{ T")), end
				if m[4] >= 0 {
					width = m[1] // with its closing brace
				}
			}
		}
		if at += width; op.word != "" {
			op.to = at
			ops = append(ops, op)
		}
	}
	return ops, sets
}

var writeThenStep = lazyregexp.New(`^(?i:w_?` + number + `[ ,][a-z]+_?` + number + `)`)

// followedByStep reports whether an access without brackets is really two steps, as W1 V2 is.
func followedByStep(access string) bool { return writeThenStep().MatchString(access) }

// takeTxn moves the transaction in S(T1,A), lock(A,T1), S(1,A) or V(1) from the arguments to the number.
func (op *operation) takeTxn() {
	if op.number != "" || len(op.args) == 0 {
		return
	}
	action, _ := validationWord(op.word)
	itemless := action == Validate || action == Finish
	if len(op.args) == 1 && !itemless {
		return
	}
	for _, i := range []int{0, len(op.args) - 1} {
		m := txnArg().FindStringSubmatch(op.args[i])
		if i == 0 && m == nil {
			m = txnArg().FindStringSubmatch("T" + op.args[0])
		}
		if m != nil {
			op.number, op.args = m[1], slices.Delete(op.args, i, i+1)
			return
		}
	}
}

func fold(name string) string {
	return strings.Map(func(c rune) rune {
		if c == '-' || c == '_' || c == ' ' {
			return -1
		}
		return unicode.ToLower(c)
	}, name)
}

// digits turns subscript digits into ordinary ones.
func digits(s string) string {
	return strings.Map(func(c rune) rune {
		if c >= '₀' && c <= '₉' {
			return c - '₀' + '0'
		}
		return c
	}, s)
}

// arguments splits "A, B" or "{A, B}".
func arguments(list string) []string {
	list = strings.Trim(digits(list), " {}∅")
	if list == "" {
		return nil
	}
	args := strings.Split(list, ",")
	for i := range args {
		args[i] = strings.TrimSpace(args[i])
	}
	return args
}

func (op *operation) step(action Action, mode Mode) Step {
	return Step{Action: action, Mode: mode, Items: op.args, word: op.word, from: op.from, to: op.to}
}

func (op *operation) hasOnlyItems() bool {
	return !slices.ContainsFunc(op.args, func(arg string) bool { return !plainItem().MatchString(arg) })
}

func (t *Text) addLocks(ops []operation) *Error {
	// The second argument of lock(A,X) is a mode if that of every such request can be one.
	hasMode := func(op operation) bool { return len(op.args) == 2 && modeNamed(fold(op.args[1])) != "" }
	modesAreArguments := !slices.ContainsFunc(ops, func(op operation) bool {
		action, mode, ok := lockWord(op.word)
		return ok && action == Lock && mode == "" && len(op.args) > 0 && !hasMode(op)
	})
	for i := range ops {
		op := &ops[i]
		action, mode, ok := lockWord(op.word)
		s := op.step(action, mode)
		switch {
		case !ok || len(op.args) == 0 && !op.brackets:
			continue
		case len(op.args) == 1 && word().MatchString(op.args[0]) && respell(op.args[0]) != "":
			return s.errorf("%s", respell(op.args[0]))
		case len(op.args) == 0 || !op.hasOnlyItems():
			return s.errorf("expected an item name that begins with a letter, and has only ASCII letters, digits and underscores")
		case mode != "" || action == Downgrade:
		case hasMode(*op) && modesAreArguments:
			s.Mode, s.Items = modeNamed(fold(op.args[1])), op.args[:1]
			if action == Unlock && slices.ContainsFunc(ops, func(o operation) bool { return len(o.args) > 0 && o.args[0] == op.args[1] }) {
				return s.errorf("%s may be a lock mode or a second item: write one unlock for each item, without a mode", op.args[1])
			}
		case action == Lock && len(op.args) == 2 && (hasMode(*op) || modeNamed(fold(op.args[0])) != ""):
			return s.errorf("these may be two items, or an item and a lock mode: write one request for each item, as in lock-X1(A)")
		case action == Lock:
			s.Mode = Exclusive
		}
		t.Tokens = append(t.Tokens, Token{s, op.number})
	}
	return nil
}

func (t *Text) addValidation(ops, sets []operation) *Error {
	for i := range ops {
		op := &ops[i]
		action, ok := validationWord(op.word)
		s := op.step(action, "")
		switch {
		case !ok, action == Read && !op.brackets:
			continue
		case (action == Validate || action == Finish) && len(op.args) > 0:
			return s.errorf("this step takes no items: list them in the read and the write, as in R1(A,B) V1 W1(A)")
		case !op.hasOnlyItems():
			continue // it has a value, which the schedule parser reads
		case len(op.args) == 2 && unicode.IsUpper(rune(op.args[0][0])) && unicode.IsLower(rune(op.args[1][0])):
			return s.errorf("%s may be a second item or a local variable: write the items in the same case, and omit variables", op.args[1])
		}
		t.Tokens = append(t.Tokens, Token{s, op.number})
	}
	for _, op := range sets {
		action, _ := validationWord(op.word)
		s := op.step(action, "")
		if s.Txn = txnNumber(op.number); s.Txn < 0 || !op.hasOnlyItems() {
			return s.errorf("expected a transaction and a set of items, as in RS(T1)={A,B}")
		}
		t.Sets = append(t.Sets, s)
		t.Ignored = append(t.Ignored, s.Span())
	}
	return nil
}
