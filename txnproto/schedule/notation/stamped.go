package notation

import (
	"strings"

	"interleave/internal/base/lazyregexp"
)

var stampedAccess = lazyregexp.New(`\b((?i:r|w|read|write)) ?\( *(\w+) *, *([0-9]+) *\)`)

// StampedAccesses returns a read of x by T6 for read(x,6), and so on, if all accesses have that form.
// Exercises on timestamp ordering give the transaction's timestamp where others give a value.
func StampedAccesses(text string) []Token {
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
	var tokens []Token
	for _, m := range found {
		action, _ := validationWord(fold(text[m[2]:m[3]]))
		step := Step{Action: action, Items: []string{text[m[4]:m[5]]}, from: m[0], to: m[1]}
		tokens = append(tokens, Token{step, text[m[6]:m[7]]})
	}
	return tokens
}
