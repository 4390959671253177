package sessions

import (
	"regexp"
	"strings"

	"interleave/internal/base/input"
	"interleave/workloads/sql/sqltext"
)

var (
	labelled    = regexp.MustCompile(`:\s*` + verbPattern)
	sessionLine = regexp.MustCompile(`(?m)^\s*session\s+(?:"[^"\n]+"|[\pL\pM\w]+)\s*(#.*)?$`)
	specStart   = regexp.MustCompile(`^(?:\s|#.*\n)*(?:setup\s*\{|teardown\s*\{|session\s+\S+\s+(?:setup|step)\b)`)
	startsAsSQL = regexp.MustCompile(`(?i)^\s*(?:/\*M?!|use\s|create\s+\w|pragma\s|\\restrict\s|insert\s+into|begin\b|start\s+transaction|select\s|update\s|delete\s+from|drop\s+table|set\s+[\w@])`)

	// A recovery log can have BEGIN, UPDATE and COMMIT, but none of these words.
	onlyInSQL = regexp.MustCompile(`(?i)\b(?:select|create|set|values|from)\b`)

	scheduleComment = regexp.MustCompile(`(?m)(?:^%|(?:^|[ \t])(?:#|//))[^'\n]*$`)

	// Both notations have begin and commit, so the accesses decide.
	sqlAccess      = regexp.MustCompile(`(?im)(?:^|[:;])\s*(?:create\s|insert\s+into|select\b|update\s|delete\s+from)`)
	textbookAccess = regexp.MustCompile(`(?im)\b(?:r|w|read|write)(?:_item)?(?:[_{}\pN ]*[(\[]|[ \t]*T?\pN)|\bT?\d+:?[ \t]*(?:r|w|read|write)[ \t]+\w|\b(?:[sxl]|[sxrw]l|[sxrw]?[-_]?(?:un)?lock(?:[-_]?[sx])?)[_\pN]*[(\[]`)
)

// Recognises reports whether a text is a script of SQL sessions, as opposed to a textbook schedule.
func Recognises(text string) bool {
	code := withoutComments(text)
	return (labelled.MatchString(code) || startsAsSQL.MatchString(code)) && !isTextbook(code) || isSpecification(text)
}

// IsSQL reports whether a text begins with an SQL statement.
func IsSQL(text string) bool {
	code := withoutComments(text)
	return startsAsSQL.MatchString(code) && !isTextbook(code)
}

// UsesTables reports whether a text has a clause of SQL that defines, reads or writes a table.
func UsesTables(text string) bool { return onlyInSQL.MatchString(withoutComments(text)) }

func isTextbook(code string) bool {
	return !sqlAccess.MatchString(code) && textbookAccess.MatchString(code)
}

// isSpecification reports whether text is in the format of PostgreSQL's isolation tester.
func isSpecification(text string) bool {
	if !strings.Contains(text, "session") {
		return false
	}
	text = input.Plain(text)
	return specStart.MatchString(text) || sessionLine.MatchString(text) && sessionLine.MatchString(withoutComments(text)) && !IsSQL(text)
}

// withoutComments keeps an unclosed comment, so that its script is recognised and then refused.
func withoutComments(text string) string {
	var b strings.Builder
	for _, t := range sqltext.Tokens(sqltext.Plain(text)) {
		if t.Kind == sqltext.Comment && !t.Unclosed {
			t.Text = " "
		}
		b.WriteString(t.Text)
	}
	if !strings.ContainsAny(text, "#/%") {
		return b.String()
	}
	return scheduleComment.ReplaceAllString(b.String(), "")
}
