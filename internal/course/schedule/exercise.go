package schedule

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"interleave/internal/course/schedule/notation"
)

// maxExerciseText limits the bytes of an exercise with lock requests, validation steps or letters as names.
const maxExerciseText = 64 << 10

// ParseExercise is [Parse] with the further notations of docs/reference/schedules.md and lock-exercises.md:
// transactions that are named by letters, lock requests and validation steps. It also skips a title, with a note.
// A text that Parse accepts has the same meaning here.
//
// A lock or validation exercise is not a Schedule. For one, only the second result is set, in the
// internal form that simulate schedule runs. Otherwise that result is nil.
func ParseExercise(text string) (*Schedule, *notation.Exercise, error) {
	s, exercise, _, err := ParseSource(text)
	return s, exercise, err
}

// parseResult has either a schedule or an exercise.
type parseResult struct {
	schedule *Schedule
	exercise *notation.Exercise // its steps have their own places in the text
	spans    []notation.Span    // the place of each of schedule.Ops
	prose    string             // see parser.prose
}

// ParseSource is like [ParseExercise], and also returns the place of each of the schedule's operations in the text.
// It is part of the simulator's implementation.
func ParseSource(text string) (*Schedule, *notation.Exercise, []notation.Span, error) {
	source, err := parseTitled(text)
	return source.schedule, source.exercise, source.spans, err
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
	plain := withoutMarkup(blanked)
	// failure returns an error at offsets in the current plain text.
	failure := func(from, to int, msg string) error {
		return errorAt(text, plain.origin[from], plain.origin[to], "%s", msg)
	}
	hierarchy, edits, mistake := notation.ReadHierarchy(plain.code())
	if mistake != nil {
		return parseResult{}, failure(mistake.From, mistake.To, mistake.Msg)
	}
	plain = plain.edited(edits)
	edits, names, mistake := notation.Number(plain.code())
	if code := plain.code(); mistake == nil && edits == nil && regexp.MustCompile(itemStamp+`|\b(?:`+bareItemStamp+`) *[:=]`).MatchString(code) {
		edits = notation.MoveTimestamps(code)
	}
	var found *notation.Text
	if mistake == nil {
		plain = plain.edited(edits)
		found, mistake = notation.Scan(plain.code(), hierarchy)
	}
	switch {
	case mistake != nil:
		return parseResult{}, failure(mistake.From, mistake.To, mistake.Msg)
	case found.Kind == notation.Ordinary && edits == nil:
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
	e, mistake := plainText{text: plain.text, origin: offsets(len(plain.text)), latex: plain.latex}.exercise(found)
	if mistake != nil {
		return parseResult{}, failure(mistake.From, mistake.To, mistake.Msg)
	}
	if names != nil {
		e.Notes = slices.Insert(e.Notes, 0, namesNote(names))
	}
	for i, step := range e.Steps {
		at := step.Span()
		e.Steps[i] = step.At(plain.origin[at.From], plain.origin[at.To])
	}
	return parseResult{exercise: e}, nil
}

// offsets returns the origins of a text that has not been changed.
func offsets(length int) []int {
	origin := make([]int, length+1)
	for i := range origin {
		origin[i] = i
	}
	return origin
}

// code returns the text with spaces for its comments.
func (t plainText) code() string {
	var b strings.Builder
	for line := range strings.Lines(t.text) {
		code := beforeComment(strings.TrimSuffix(line, "\n"))
		b.WriteString(code + strings.Repeat(" ", len(strings.TrimSuffix(line, "\n"))-len(code)))
		if strings.HasSuffix(line, "\n") {
			b.WriteByte('\n')
		}
	}
	return b.String()
}

// edited applies edits. All bytes of a replacement have the origin of the first one that it replaces.
func (t plainText) edited(edits []notation.Edit) plainText {
	out, at := plainText{latex: t.latex}, 0
	var text strings.Builder
	for _, e := range edits {
		if e.From < at {
			continue
		}
		text.WriteString(t.text[at:e.From] + e.Text)
		out.origin = slices.Grow(append(out.origin, t.origin[at:e.From]...), len(e.Text))
		for range len(e.Text) {
			out.origin = append(out.origin, t.origin[e.From])
		}
		at = e.To
	}
	out.text, out.origin = text.String()+t.text[at:], append(out.origin, t.origin[at:]...)
	return out
}

// exercise puts the steps of an exercise in order. The offsets in the error are those of t.
func (t plainText) exercise(found *notation.Text) (*notation.Exercise, *notation.Error) {
	masked, err := t.edited(found.Edits).withoutTimestamps()
	r := &exerciseReader{found: found, masked: masked}
	if err == nil {
		err = r.read()
	}
	if err != nil {
		e := err.(*SyntaxError)
		from, to := masked.origin[e.at.from], masked.origin[e.at.to]
		if token := r.tokenAt(e.at.from); token != nil {
			if to = token.To; e.problem == missingTxn {
				e.lead = "missing transaction"
			}
		} else if e.problem == lockOutsideExercise {
			e.lead = "unknown or incomplete lock operation"
		}
		if e.lead != "" {
			e.Msg = e.lead + ": " + expectedStep[found.Kind]
		}
		return nil, &notation.Error{From: from, To: to, Msg: e.Msg}
	}
	e, mistake := found.Resolve(r.steps)
	if mistake != nil {
		return nil, mistake
	}
	if len(e.Steps) > MaxOps {
		return nil, &notation.Error{From: len(t.text), To: len(t.text), Msg: fmt.Sprintf(tooManyOps, MaxOps)}
	}
	if e.Unordered = r.unordered; r.values {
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

// exerciseReader parses a text with placeholders, and turns its operations into steps.
type exerciseReader struct {
	found     *notation.Text
	masked    plainText
	p         *parser
	steps     []notation.Step
	values    bool // the text has values or computations
	unordered bool
}

// tokenAt returns the token whose placeholder is at an offset of the masked text, or nil.
func (r *exerciseReader) tokenAt(offset int) *notation.Token {
	i, ok := slices.BinarySearchFunc(r.found.Tokens, r.masked.origin[offset], func(t notation.Token, at int) int { return t.From - at })
	if !ok {
		return nil
	}
	return &r.found.Tokens[i]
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
	for i := range p.out.Ops {
		if op := &p.out.Ops[i]; r.tokenAt(p.spans[i].from) != nil {
			op.Kind, op.Item = Begin, "" // the passes must not take it for a read or a commit
		}
	}
	for _, pass := range []func() error{p.refuseItemLists, p.refuseReadSets, r.dropComputations, p.dropEnds, r.convert, p.declare} {
		if err := pass(); err != nil {
			return err
		}
	}
	return nil
}

// order reads the operations in the order of time, after a header if there is one.
func (r *exerciseReader) order() error {
	r.p = r.masked.parser(0, nil)
	err := r.p.schedule()
	if err != nil && r.found.Kind == notation.Locking && err.(*SyntaxError).problem == sameColumn && !strings.Contains(r.masked.text, "|") {
		r.p, r.unordered = r.masked.parser(0, nil), true
		return r.p.cell(cell{})
	}
	if end, items := declarations(r.masked.text); err != nil && end > 0 && items == nil && err.(*SyntaxError).problem != lostAlignment {
		r.p = r.masked.parser(end, nil)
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
		at, token := p.spans[i], r.tokenAt(p.spans[i].from)
		action, known := actions[op.Kind]
		step := notation.Step{Action: action}.At(r.masked.origin[at.from], r.masked.origin[at.to])
		txns[op.Txn] = true
		switch {
		case len(txns) > MaxTxns:
			return p.fail(at.from, at.to, tooManyTxns, MaxTxns)
		case op.Kind == RollbackTo && r.found.Kind == notation.Locking:
			return p.fail(at.from, at.to, "s%d(%s) may be a savepoint or a shared lock: want either savepoints or lock requests, not both", op.Txn, op.Savepoint)
		case !known || op.Lock != Plain || op.Wait != Wait || p.timed:
			return p.failExpecting(at.from, at.to, "ranges, inserts, deletes, savepoints, clauses and times do not apply to this kind of exercise")
		case token != nil:
			step = token.Step
		case op.Item != "":
			step.Items = []string{string(op.Item)}
		}
		step.Txn = int32(op.Txn)
		r.steps = append(r.steps, step)
	}
	if len(r.steps) == 0 {
		return p.failExpecting(len(p.source), len(p.source), "no operations")
	}
	return nil
}
