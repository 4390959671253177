package notation

import (
	"strings"
	"unicode/utf8"

	"interleave/internal/base/lazyregexp"
)

var stampedAccess = lazyregexp.New(`\b((?i:r|w|read|write)) ?\( *(\w+) *, *([0-9]+) *\)`)

// MoveTimestamps returns the edits that turn read(x,6) into read6(x), if all accesses have that form.
// Exercises on timestamp ordering give the transaction's timestamp where others give a value.
func MoveTimestamps(text string) []Edit {
	found := stampedAccess().FindAllStringSubmatchIndex(text, -1)
	accesses := 0
	for _, m := range accessArgs().FindAllString(text, -1) {
		if name, _, _ := strings.Cut(m, "("); !strings.EqualFold(strings.TrimSpace(name), "rt") && !strings.EqualFold(strings.TrimSpace(name), "wt") {
			accesses++
		}
	}
	if len(found) != accesses || numbered().MatchString(text) {
		return nil
	}
	var edits []Edit
	for _, m := range found {
		op := text[m[2]:m[3]] + text[m[6]:m[7]] + "(" + text[m[4]:m[5]] + ")"
		edits = append(edits, Edit{m[0], m[1], op + strings.Repeat(" ", utf8.RuneCountInString(text[m[0]:m[1]])-len(op))})
	}
	return edits
}
