package repcrec

import (
	"regexp"
	"slices"
	"strings"

	"interleave/txnproto/schedule"
)

// A Kind says whether a text is a RepCRec test. The notations overlap: begin(T1) W(T1,x2,5) end(T1)
// is also a textbook schedule, which has no sites or initial values.
type Kind int

const (
	Other     Kind = iota // not a RepCRec test
	Similar               // a textbook schedule that resembles a test, but has more than a test may
	Ambiguous             // the same operations in both notations
	Certain               // not a textbook schedule; it may have errors
)

const ownInstruction = `(?:beginRO\s*\(|(?:fail|recover)\s*\(\s*\d+\s*\)|(?:dump|querystate)\s*(?:\(\s*x?\d*\s*\)|;|(?m:$)))`

var (
	instructionStart = regexp.MustCompile(`(?i)^(?:begin|beginRO|R|W|end|fail|recover|dump)\s*\(`)
	startsWithOwn    = regexp.MustCompile(`(?i)^\s*` + ownInstruction)
	hasOwn           = regexp.MustCompile(`(?i)\b` + ownInstruction)
	hasBegin         = regexp.MustCompile(`(?im)^\s*begin(?:RO)?\s*\(\s*\w+\s*\)`)
	hasAccess        = regexp.MustCompile(`(?i)\b[RW]\s*\(\s*\w+[\s,]+x\d+\s*[,)]`)
)

// Detect returns the kind of a text.
func Detect(text string) Kind {
	_, lines := plainLines(text)
	code := strings.Join(lines, "\n")
	if !startsWithOwn.MatchString(code) && (!hasBegin.MatchString(code) || !hasOwn.MatchString(code) && !hasAccess.MatchString(code)) {
		return Other
	}
	s, textbookErr := schedule.Parse(text)
	if textbookErr != nil {
		return Certain
	}
	f, err := Parse(text)
	if err != nil || len(f.prose) > 0 || len(s.Initial) > 0 {
		return Similar
	}
	count := 0
	for _, t := range f.tests {
		if !t.beginsAll() {
			return Similar
		}
		count += len(t.instructions)
	}
	if count != len(s.Ops) { // a remark or a trailer has operations
		return Similar
	}
	return Ambiguous
}

// beginsAll reports whether every transaction has a begin, which a textbook schedule may omit.
func (t test) beginsAll() bool {
	begun := map[string]bool{"": true}
	return !slices.ContainsFunc(t.instructions, func(in instruction) bool {
		begun[in.txn] = begun[in.txn] || in.begins()
		return !begun[in.txn]
	})
}
