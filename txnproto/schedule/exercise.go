package schedule

import (
	"slices"
	"strings"
	"unicode/utf8"

	"interleave/internal/base/lazyregexp"
	"interleave/txnproto/schedule/notation"
)

// maxExerciseText limits the bytes of an exercise with lock requests, validation steps or letters as names.
const maxExerciseText = 64 << 10

// ParseExercise is [Parse] with the further notations of docs/reference/schedules.md:
// transactions that are named by letters, lock requests and validation steps. It also skips a title, with a note.
// A text that Parse accepts has the same meaning here, or is refused because it probably has another, as
// multiversion notation has.
//
// A lock or validation exercise is not a Schedule. For one, only the second result is set, in the
// internal form that simulate schedule runs. Otherwise that result is nil, and the third has the place of each
// operation in the text.
func ParseExercise(text string) (*Schedule, *notation.Exercise, []notation.Span, error) {
	source, err := parseSingle(text)
	if s := source.schedule; s != nil {
		s.Unused = source.unused
		if v := s.versions(); v.certain {
			at := source.spans[v.op]
			return nil, nil, nil, errorAt(text, at.From, at.To, "%s", v.refusal())
		}
	}
	return source.schedule, source.exercise, source.spans, err
}

// parseResult has either a schedule or an exercise.
type parseResult struct {
	schedule *Schedule
	exercise *notation.Exercise // its steps have their own places in the text
	spans    []notation.Span    // the place of each of schedule.Ops
	unused   []string           // see parser.unused
	prose    string             // see parser.prose
}

// parseUntitled reads a schedule or an exercise that has no title.
func parseUntitled(text string) (parseResult, error) {
	source, err := parseExercise(text)
	if err == nil || len(text) > maxExerciseText {
		return source, err
	}
	// The letter is the mistake if it labels a step, or if the text is valid with capitals.
	if capitals, name := notation.Capitalize(plainText{text: text}.code()); name != nil {
		if _, still := parseExercise(capitals); still == nil || strings.HasPrefix(text[name.To:], ":") {
			err = errorAt(text, name.From, name.To, "%s", name.Msg)
		}
	}
	return parseResult{}, err
}

func parseExercise(text string) (parseResult, error) {
	tooLong := len(text) > maxExerciseText
	start := text
	if tooLong { // its start shows whether it is an exercise, which is then refused without reading the rest
		start = text[:max(0, strings.LastIndexAny(text[:maxExerciseText], " \n,;"))]
	}
	source, refusal := parseSchedule(start)
	ordinary := func() (parseResult, error) {
		if tooLong {
			return parseSchedule(text)
		}
		return source, refusal
	}
	if refusal == nil || !utf8.ValidString(start) {
		return ordinary()
	}
	blanked, err := blankFillers(start)
	if err != nil {
		return ordinary()
	}
	plain, found, names, mistake := withoutMarkup(blanked).scan()
	switch {
	case mistake != nil:
		return parseResult{}, plain.locate(text, span{mistake.From, mistake.To}, mistake.Msg)
	case found.Kind == notation.Ordinary && names == nil && len(plain.tokens) == 0:
		return ordinary()
	case tooLong:
		return parseResult{}, errorAt(text, maxExerciseText, maxExerciseText, "the exercise is longer than %d bytes", maxExerciseText)
	case found.Kind == notation.Ordinary:
		plain.stamps.lettered = names != nil
		source, err := plain.parseWhole(text)
		if err == nil {
			source.schedule.TxnNames = names
		} else if names != nil {
			err.(*SyntaxError).Msg += ". " + namesNote(names)
		}
		return source, err
	}
	e, err := plain.readExercise(text, found)
	if err == nil && names != nil {
		e.Notes = slices.Insert(e.Notes, 0, namesNote(names))
	}
	return parseResult{exercise: e}, err
}

// scan finds what exercises add to the notation. It returns the text with its tokens and without its declarations,
// and the letters that name transactions. The offsets of a mistake are those of the returned text.
func (t plainText) scan() (_ plainText, found *notation.Text, names []string, mistake *notation.Error) {
	hierarchy, declarations, mistake := notation.ReadHierarchy(t.code())
	if mistake != nil {
		return t, nil, nil, mistake
	}
	t = t.without(declarations)
	letters, mistake := notation.FindLetters(t.code())
	if mistake != nil {
		return t, nil, nil, mistake
	}
	if letters != nil {
		t, names = t.withNumbers(letters), letters.Names
	}
	code := t.code()
	if found, mistake = notation.Scan(code, hierarchy); mistake != nil {
		return t, nil, nil, mistake
	}
	if letters == nil && declaresItemStamps().MatchString(code) {
		found.Tokens = append(found.Tokens, notation.StampedAccesses(code)...)
	}
	for i, set := range found.Sets {
		found.Sets[i] = set.At(t.origin[set.Span().From], t.origin[set.Span().To])
	}
	t.tokens, t.exercise = newTokens(found.Tokens), found.Kind
	return t.without(found.Ignored), found, names, nil
}

var declaresItemStamps = lazyregexp.New(itemStamp + `|\b(?:` + bareItemStamp + `) *[:=]`)

// without is blanked for the spans of package notation.
func (t plainText) without(parts []notation.Span) plainText {
	spans := make([]span, len(parts))
	for i, part := range parts {
		spans[i] = span{part.From, part.To}
	}
	return t.blanked(spans)
}

// readExercise puts the steps of an exercise in order. Their places, and that of an error, are in the original text.
func (t plainText) readExercise(original string, found *notation.Text) (*notation.Exercise, error) {
	t, err := t.withoutTimestamps()
	r := &exerciseReader{text: t}
	if err == nil {
		err = r.read()
	}
	if err != nil {
		e := err.(*SyntaxError)
		if e.problem == lockOutsideExercise {
			e.lead = "unknown or incomplete lock operation"
		}
		if e.lead != "" {
			e.Msg = e.lead + ": " + expectedStep[found.Kind]
		}
		if token := t.tokens.at(e.at.from); token != nil {
			e.at = token.span // and not the rest of its cell
		}
		return nil, t.locate(original, e.at, e.Msg)
	}
	e, mistake := found.Resolve(r.steps)
	if mistake != nil {
		return nil, errorAt(original, mistake.From, mistake.To, "%s", mistake.Msg)
	}
	if len(e.Steps) > MaxOps {
		return nil, errorAt(original, len(original), len(original), tooManyOps, MaxOps)
	}
	e.Unordered = r.unordered
	if note := unusedNote(r.p.unused()); note != "" {
		e.Notes = append(e.Notes, note)
	}
	if r.values {
		e.Notes = append(e.Notes, "Values and computations are ignored, and do not count as steps.")
	}
	if stamps := r.p.out.Timestamps; stamps != nil {
		e.Timestamps = map[int32]uint64{}
		for _, ts := range stamps {
			e.Timestamps[int32(ts.Txn)] = ts.Value
		}
	}
	return e, nil
}

var expectedStep = [...]string{
	notation.Locking:    "expected an operation such as S1(A), X1(A), unlock1(A), r1(A), w1(A), c1, a1",
	notation.Validation: "expected a step such as start1, R1(A,B), V1, W1(A), finish1",
}

// exerciseReader parses a text, and turns its operations and tokens into steps.
type exerciseReader struct {
	text      plainText
	p         *parser
	steps     []notation.Step
	values    bool // the text has values or computations
	unordered bool
}

func (r *exerciseReader) read() error {
	if err := r.order(); err != nil {
		return err
	}
	p := r.p
	if len(p.out.Ops) > MaxOps {
		return p.fail(p.spans[MaxOps].from, p.spans[MaxOps].to, tooManyOps, MaxOps)
	}
	p.text = p.source
	for _, pass := range []func() error{p.refuseItemLists, p.refuseReadSets, r.dropComputations, p.dropEnds, r.convert, p.declare} {
		if err := pass(); err != nil {
			return err
		}
	}
	return nil
}

// order reads the operations in the order of time, after a header if there is one.
func (r *exerciseReader) order() error {
	r.p = r.text.parser(0, nil)
	err := r.p.schedule()
	if err != nil && r.text.exercise == notation.Locking && err.(*SyntaxError).problem == sameColumn && !strings.Contains(r.text.text, "|") {
		r.p, r.unordered = r.text.parser(0, nil), true
		return r.p.cell(cell{})
	}
	if end, items := r.text.declarations(); err != nil && end > 0 && items == nil && err.(*SyntaxError).problem != lostAlignment {
		r.p = r.text.parser(end, nil)
		return r.p.schedule()
	}
	return err
}

func (r *exerciseReader) dropComputations() error {
	p := r.p
	r.values = p.out.Initial != nil || slices.ContainsFunc(p.out.Ops, func(op Op) bool { return op.Value != nil })
	for i, op := range slices.Backward(p.out.Ops) {
		if op.Kind != Compute {
			continue
		}
		if bareStamp().MatchString(string(op.Variable)) {
			return p.lateInitial(i)
		}
		p.out.Ops, p.spans = slices.Delete(p.out.Ops, i, i+1), slices.Delete(p.spans, i, i+1)
	}
	return nil
}

var actions = map[Kind]notation.Action{Begin: notation.Begin, Read: notation.Read, Write: notation.Write, Commit: notation.Commit, Abort: notation.Abort}

func (r *exerciseReader) convert() error {
	p := r.p
	if i := slices.IndexFunc(p.stamps.items, func(d itemStampValue) bool { return d.value != 0 }); i >= 0 {
		return p.fail(p.stamps.items[i].at.from, p.stamps.items[i].at.to, "timestamps of items apply only to timestamp ordering: omit them here")
	}
	txns := map[Txn]bool{}
	for i, op := range p.out.Ops {
		at, token := p.spans[i], p.tokens.at(p.spans[i].from)
		action, known := actions[op.Kind]
		step := notation.Step{Action: action}
		txns[op.Txn] = true
		switch {
		case len(txns) > MaxTxns:
			return p.fail(at.from, at.to, tooManyTxns, MaxTxns)
		case op.Kind == RollbackTo && r.text.exercise == notation.Locking:
			return p.fail(at.from, at.to, "s%d(%s) may be a savepoint or a shared lock: want either savepoints or lock requests, not both", op.Txn, op.Savepoint)
		case !known || op.Lock != Plain || op.Wait != Wait || p.timed:
			return p.failExpecting(at.from, at.to, "ranges, inserts, deletes, savepoints, clauses and times do not apply to this kind of exercise")
		case token != nil:
			step, at = token.step, token.span
		case op.Item != "":
			step.Items = []string{string(op.Item)}
		}
		step.Txn = int32(op.Txn)
		r.steps = append(r.steps, step.At(r.text.origin[at.from], r.text.origin[at.to]))
	}
	if len(r.steps) == 0 {
		return p.failExpecting(len(p.source), len(p.source), "no operations")
	}
	return nil
}
