package sqltext

import "strings"

// These are the messages with SQLSTATE 0A000 that PostgreSQL itself raises. Any other error with that
// code is a refusal by the simulator.
const (
	LockWithAggregate = "FOR UPDATE is not allowed with aggregate functions, GROUP BY or DISTINCT"
	LockWithUnion     = "FOR UPDATE is not allowed with UNION/INTERSECT/EXCEPT"
	UnionOrder        = "invalid UNION/INTERSECT/EXCEPT ORDER BY clause: want the names or positions of result columns"
)

// IsServerMessage reports whether text is one of the 0A000 messages that PostgreSQL itself raises.
func IsServerMessage(text string) bool {
	return text == LockWithAggregate || text == LockWithUnion || text == UnionOrder
}

// Outline is a statement's tokens in lower case, with a space around each. Comments are dropped,
// quotations are reduced to their first character, and ^ marks the start.
type Outline struct {
	text    string
	offsets []int
}

// OutlineOf returns the outline of a statement.
func OutlineOf(statement string) Outline {
	words, offsets := []string{"", "^"}, []int{0}
	for at, t := range Tokens(statement) {
		if t.Kind == Quoted {
			t.Text = t.Text[:1]
		}
		if !t.Blank() && !t.Executable() {
			words, offsets = append(words, strings.ToLower(t.Text)), append(offsets, at)
		}
	}
	return Outline{strings.Join(words, " ") + " ", offsets}
}

// Find returns the first of the phrases that occurs, in upper case and without ^ or a trailing
// parenthesis, and its offset in the statement. The offset is -1 if none occurs.
func (o Outline) Find(phrases ...string) (name string, at int) {
	for _, p := range phrases {
		if before, _, ok := strings.Cut(o.text, " "+p+" "); ok {
			return strings.ToUpper(strings.Trim(p, "^( ")), o.offsets[strings.Count(before, " ")]
		}
	}
	return "", -1
}

// Has reports whether any of the phrases occurs.
func (o Outline) Has(phrases ...string) bool {
	_, at := o.Find(phrases...)
	return at >= 0
}

// Count returns how often a word occurs.
func (o Outline) Count(word string) int { return strings.Count(o.text, " "+word+" ") }

// Suffix returns the offset in the statement of a phrase that ends it, or -1.
func (o Outline) Suffix(phrase string) int {
	before, ok := strings.CutSuffix(o.text, " "+phrase+" ")
	if !ok {
		return -1
	}
	return o.offsets[strings.Count(before, " ")]
}
