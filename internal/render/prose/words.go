package prose

import (
	"cmp"
	"strconv"
	"strings"

	"interleave/internal/base/units"
)

// MaxListed is how many protocols a list in the headline names.
const MaxListed = 4

func Quoted(name string) string { return "`" + name + "`" }

// QuotedList lists names: a, b and c.
func QuotedList(names []string) string {
	var all []string
	for _, n := range names {
		all = append(all, Quoted(n))
	}
	return JoinAnd(all)
}

func JoinAnd(all []string) string {
	if len(all) < 2 {
		return strings.Join(all, "")
	}
	return strings.Join(all[:len(all)-1], ", ") + " and " + all[len(all)-1]
}

func Capitalized(text string) string { return strings.ToUpper(text[:1]) + text[1:] }

// OfAll says how many are shown, and "" where all are.
func OfAll(shown, all int, what string) string {
	if shown >= all {
		return ""
	}
	return strconv.Itoa(shown) + " of " + strconv.Itoa(all) + " " + what
}

func OrNone(value string) string { return cmp.Or(value, "–") }

// Counted writes a whole number with what it counts, one thing or many (by default
// with an s), and nothing for "".
func Counted(number, one string, many ...string) string {
	switch {
	case number == "":
		return ""
	case number == "1":
		return "1 " + one
	case len(many) == 0:
		return groupDigits(number) + " " + one + "s"
	default:
		return groupDigits(number) + " " + many[0]
	}
}

func groupDigits(s string) string {
	var n uint64
	for _, d := range s {
		if d < '0' || d > '9' || n > 1e17 {
			return s
		}
		n = n*10 + uint64(d-'0')
	}
	if s == "" {
		return s
	}
	return units.Count(n)
}
