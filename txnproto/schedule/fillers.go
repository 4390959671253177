package schedule

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"interleave/internal/base/lazyregexp"
)

const anOperation = `(?i:T_?\d+:|[a-z_]+[0-9₀-₉]*[(\[]|[rw]_?[0-9₀-₉]|(?:[abce]_?[0-9₀-₉]+|commit|abort)\s*(?:[-|,;]|$)|[ac]\s*(?:[-|]|$))`

const timeLead = `(?m)^ *t(\d+)[:.)]? +`

var (
	columnHead     = lazyregexp.New(`(?mi)^[ |]*(?:\w+[ |]+)?` + txnName + `[ |]+` + txnName)
	numberColumn   = lazyregexp.New(`(?m)^ *\| *# *\||^#\t.*\n1\t`)
	stepNumber     = lazyregexp.New(`^ *\(?(\d+)[.)] `)
	innerNumber    = lazyregexp.New(`(?:\(|\b)(\d+)[.)] `)
	awaitsNumber   = lazyregexp.New(`(?:^ *|[-=+*/] *|[\w.])$`)
	awaitsStamp    = lazyregexp.New(`(?:` + txnName + `|` + stampWord + `)[-)\]:→> ]*$`)
	cellWithOp     = lazyregexp.New(`\| *` + anOperation)
	timeNumber     = lazyregexp.New(timeLead)
	timedOp        = lazyregexp.New(timeLead + `[A-Za-z]+_?(\d+)`)
	longArrow      = lazyregexp.New(`^(--+>)\s*` + anOperation)
	emptyCell      = lazyregexp.New(`^(--+) *\|[-| ]*` + anOperation)
	dashesBeforeOp = lazyregexp.New(`^--[- ]*` + anOperation)
)

// blankFillers replaces step numbers, long arrows, and the quotes and dashes of table cells with spaces,
// so that offsets and columns stay.
func blankFillers(text string) (string, error) {
	if m := numberColumn().FindStringIndex(text); m != nil {
		text = text[:m[0]] + strings.Replace(text[m[0]:], "#", "N", 1) // not a comment
	}
	text = withoutCellQuotes(text)
	f := &fillers{text: text, out: []byte(text), table: columnHead().MatchString(text), number: stepNumber()}
	if slices.ContainsFunc(timedOp().FindAllStringSubmatch(text, MaxOps), func(m []string) bool { return m[1] != m[2] }) {
		f.number = timeNumber() // t1 is not a transaction in "t1: r2(x)"
	}
	start := 0
	for line := range strings.Lines(text) {
		if err := cmp.Or(f.stepNumbers(start, beforeComment(line)), f.dashes(start, line)); err != nil {
			return "", err
		}
		start += len(line)
	}
	return string(f.out), nil
}

// fillers is the state of blankFillers.
type fillers struct {
	text        string
	out         []byte
	table       bool
	number      *regexp.Regexp // at the beginning of a line
	steps       int            // numbered so far
	interleaved bool           // a step has had several transactions
}

func (f *fillers) blank(from, to int) { copy(f.out[from:to], strings.Repeat(" ", to-from)) }

// stepNumbers blanks the next step numbers in the line at start.
func (f *fillers) stepNumbers(start int, line string) error {
	if f.table {
		return nil
	}
	var found []span
	next := func(m []int) bool { return line[m[2]:m[3]] == strconv.Itoa(f.steps+len(found)+1) }
	leading := f.number.FindStringSubmatchIndex(line)
	if leading != nil && next(leading) {
		found = append(found, span{0, leading[1]})
	}
	leads := found != nil
	for _, m := range innerNumber().FindAllStringSubmatchIndex(line, MaxOps) {
		before := line[max(0, m[0]-maxFiller):m[0]]
		inBrackets := strings.LastIndexAny(before, "([") > strings.LastIndexAny(before, ")]")
		if next(m) && !inBrackets && !awaitsNumber().MatchString(before) && (found != nil || !awaitsStamp().MatchString(before)) {
			found = append(found, span{m[0], m[1]})
		}
	}
	if !leads && len(found) < 2 {
		return nil
	}
	for i, n := range found {
		end := len(line)
		if i+1 < len(found) {
			end = found[i+1].from
		}
		f.steps++
		if code := line[n.to:end]; beginsOp(code) && severalTxns(code) {
			if f.interleaved {
				return errorAt(f.text, start+n.from, start+n.to-1, "line number %d may begin a second schedule: "+oneAtATime+", or no line numbers", f.steps)
			}
			f.interleaved = true
		}
		f.blank(start+n.from, start+n.to)
	}
	return nil
}

// dashes blanks long arrows and empty cells in the line at start. Since -- also begins a comment,
// it refuses dashes that may be hiding operations.
func (f *fillers) dashes(start int, line string) error {
	for at := len(beforeComment(line)); at < len(line); at += len(beforeComment(line[at:])) {
		code, rest := strings.TrimSpace(line[:at]), line[at:min(len(line), at+maxFiller)]
		m := longArrow().FindStringSubmatch(rest)
		if m == nil && code != "" {
			m = emptyCell().FindStringSubmatch(rest)
		}
		if m != nil {
			f.blank(start+at, start+at+len(m[1]))
			at += len(m[1])
			continue
		}
		inTable := f.table && code == "" || strings.HasSuffix(code, ":")
		repeated := code != "" && strings.Contains(strings.TrimLeft(rest, "-"), "--")
		if (inTable || repeated) && (dashesBeforeOp().MatchString(rest) || emptyCell().MatchString(rest)) {
			return errorAt(f.text, start+at, start+at+2, "-- is ambiguous here: use # for a comment, or spaces for an empty cell")
		}
		if strings.HasPrefix(code, "|") && cellWithOp().MatchString(rest) {
			return errorAt(f.text, start+at, start+at+1, "this comment hides the operation in a later cell: move it to the end of the row")
		}
		break
	}
	return nil
}

// severalTxns reports whether a line begins with operations of more than one transaction.
func severalTxns(line string) bool {
	found := numberPattern().FindAllStringSubmatch(bracketPattern().ReplaceAllString(line[:min(len(line), maxFiller)], " "), -1)
	return !namePattern().MatchString(line) && slices.ContainsFunc(found, func(m []string) bool { return m[1] != found[0][1] })
}

// maxFiller bounds the lookahead from a line number or a run of dashes, in bytes.
const maxFiller = 500
