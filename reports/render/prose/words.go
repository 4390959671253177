package prose

import (
	"cmp"
	"strconv"
	"strings"
)

// MaxListed is the maximum number of protocols that a sentence names.
const MaxListed = 4

// Quoted puts a name in backquotes, which the HTML report shows as code.
func Quoted(name string) string { return "`" + name + "`" }

// QuotedList is JoinAnd with each name quoted.
func QuotedList(names []string) string {
	var all []string
	for _, n := range names {
		all = append(all, Quoted(n))
	}
	return JoinAnd(all)
}

// JoinAnd joins items as in "a, b and c".
func JoinAnd(all []string) string {
	if len(all) < 2 {
		return strings.Join(all, "")
	}
	return strings.Join(all[:len(all)-1], ", ") + " and " + all[len(all)-1]
}

// Capitalized returns a text with its first letter, which must be ASCII, in upper case.
func Capitalized(text string) string {
	first := min(1, len(text))
	return strings.ToUpper(text[:first]) + text[first:]
}

// OfAll returns a phrase such as "3 of 8 columns", or "" if all are shown.
func OfAll(shown, all int, what string) string {
	if shown >= all {
		return ""
	}
	return strconv.Itoa(shown) + " of " + strconv.Itoa(all) + " " + what
}

// OrNone returns the value of a setting, or a dash if it is empty.
func OrNone(value string) string { return cmp.Or(value, "–") }

// Counted formats the value of a numeric setting with a noun, as in "3 clients". one is the singular; the plural
// is many[0] or, by default, the singular with an s. It returns "" for an empty value. The number has no thousands
// separators, because it would be a list if it were typed back.
func Counted(number, one string, many ...string) string {
	switch {
	case number == "":
		return ""
	case number == "1":
		return "1 " + one
	case len(many) == 0:
		return number + " " + one + "s"
	default:
		return number + " " + many[0]
	}
}
