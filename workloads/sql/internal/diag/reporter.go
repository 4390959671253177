package diag

import (
	"slices"

	"interleave/internal/base/message"
)

// Reporter raises the errors and records the caveats of one statement while it is compiled.
type Reporter struct {
	*Source
	Log     *Log
	Dialect Target // the dialect of the schema
}

// Find returns the offset of a word in the statement, or -1.
func (c *Reporter) Find(word string) int { return Find(c.Text, word) }

// WordAt returns the token at an offset of the statement in lower case, or "".
func (c *Reporter) WordAt(at int) string { return WordAt(c.Text, at) }

// Fail raises an error that points at a word of the statement.
func (c *Reporter) Fail(code Code, word, format string, args ...any) {
	c.FailBecause(Unspecified, code, word, format, args...)
}

// FailBecause is Fail for an error that has a Cause.
func (c *Reporter) FailBecause(cause Cause, code Code, word, format string, args ...any) {
	e := Errorf(code, format, args...)
	e.cause = cause
	if word != "" {
		e.At = c.Find(word)
	}
	panic(e)
}

// Unsupported raises a refusal of the feature what, which points at a word of the statement.
func (c *Reporter) Unsupported(word, what string) {
	c.Fail(NotSupported, word, "%s", Refusal(-1, what).Text)
}

// RefuseIf calls Unsupported if found is true.
func (c *Reporter) RefuseIf(found bool, word, feature string) {
	if found {
		c.Unsupported(word, feature)
	}
}

// RefuseUnder raises a refusal if the schema's dialect is one of the given systems. Unlike RefuseOn, it raises the
// refusal immediately, before the feature can cause a misleading error.
func (c *Reporter) RefuseUnder(on Systems, word, feature string) {
	if c.Dialect.System&on != 0 {
		c.Unsupported(word, "under "+c.Dialect.Name+", "+feature)
	}
}

// ReportIf records a refusal if found is true. Unlike RefuseIf, it lets the caller continue.
func (c *Reporter) ReportIf(found bool, word, feature string) {
	if found {
		c.Try(func() { c.Unsupported(word, feature) })
	}
}

// Try runs a step that later steps do not depend on. It records a refusal instead of raising it, and discards
// an error that an earlier refusal may have caused.
func (c *Reporter) Try(step func()) {
	var err *Error
	defer func() {
		switch d := c.Log; {
		case err == nil:
		case err.Code == NotSupported:
			d.Refuse(err)
		case !d.Incomplete && len(d.Refused) == 0:
			panic(err)
		}
	}()
	defer Catch(&err)
	step()
}

func (c *Reporter) addDeviation(v Deviation) {
	if !slices.ContainsFunc(c.Log.Deviations, v.equal) {
		c.Log.Deviations = append(c.Log.Deviations, v)
	}
}

// Caveat records a caveat of the statement for the given systems.
func (c *Reporter) Caveat(on Systems, text string) {
	c.addDeviation(Deviation{Systems: on, Text: text})
}

// SchemaCaveat is Caveat, except that a caveat of the schema also applies to all later statements.
func (c *Reporter) SchemaCaveat(on Systems, text string) {
	c.addDeviation(Deviation{Systems: on, Text: text, persistent: true})
}

// SettingCaveat is Caveat for a message that refers to a setting. If persistent is set, it is SchemaCaveat.
func (c *Reporter) SettingCaveat(on Systems, m message.Message, persistent bool) {
	c.addDeviation(Deviation{Systems: on, Text: m.String(), Message: m, persistent: persistent})
}

// RefuseOn records a feature that is refused if the statement runs in a session of one of the given systems.
func (c *Reporter) RefuseOn(on Systems, word, feature string) {
	c.addDeviation(Deviation{Systems: on, Text: feature, Word: word})
}

// CountExpression enforces a limit on the size of a plan. The planner compiles the subqueries of a condition
// repeatedly, so nesting them takes exponential time.
func (c *Reporter) CountExpression() {
	const maxExpressions = 200_000 // expressions in a query plan, plus four for each byte of SQL
	limit := maxExpressions + 4*len(c.Text)
	if c.Log.compiled++; c.Log.compiled > limit {
		Raise(LimitExceeded, "subqueries nested too deeply: the plan exceeds the limit of %d expressions", limit)
	}
}
