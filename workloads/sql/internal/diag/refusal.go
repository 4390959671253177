package diag

import "interleave/workloads/sql/sqltext"

// RefusalSuffix follows the name of the feature in the text of a refusal.
const RefusalSuffix = " is not supported (see docs/reference/sql.md)"

// Refusal returns the refusal of a feature at an offset in the statement, or at -1 for no position.
func Refusal(at int, feature string) *Error {
	return &Error{Code: NotSupported, Text: feature + RefusalSuffix, At: at}
}

// RefusalWanting is Refusal with what to write instead, in place of the reference to the manual.
func RefusalWanting(at int, feature, want string) *Error {
	return &Error{Code: NotSupported, Text: feature + " is not supported: want " + want, At: at}
}

// IsRefusal reports whether the error comes from a limitation of the simulator, as opposed to one that a
// server would raise.
func IsRefusal(e *Error) bool {
	return e.Code == LimitExceeded || e.Code == TooLarge || e.Code == NotSupported && !sqltext.IsServerMessage(e.Text)
}

// DependsOnTyping reports whether an error follows from PostgreSQL's rules for types and names.
// MySQL and SQLite often convert the value or return null instead.
func DependsOnTyping(c Code) bool {
	return len(c) == 5 && c != UndefinedParameter && (c[:2] == "21" || c[:2] == "22" || c[:2] == "42")
}

// RefuseConversion converts an error that was raised under PostgreSQL's typing rules into a refusal, because this
// dialect's server may accept the statement.
func (d Target) RefuseConversion(err *Error) *Error {
	return Refusal(err.At, "under "+d.Name+", a statement that needs an implicit conversion or fails ("+err.Text+")")
}

// Refusals returns a refusal for each of the deviations that this dialect refuses, because the statement would be
// simulated wrongly.
func (d Target) Refusals(s *Source, deviations []Deviation) (all []*Error) {
	for _, v := range deviations {
		if v.Word != "" && v.Systems&d.System != 0 {
			all = append(all, Refusal(Find(s.Text, v.Word), "under "+d.Name+", "+v.Text))
		}
	}
	return all
}

// RefuseSyntax turns an error with the cause Unparsed into a refusal, because this dialect's grammar is
// incomplete.
func (d Target) RefuseSyntax(err *Error) *Error {
	return Refusal(err.At, "under "+d.Name+", the syntax"+err.Text[len(syntaxErrorPrefix):])
}
