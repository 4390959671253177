package input

import (
	"math/big"
	"regexp"
	"slices"
	"strings"
)

// The functions in this file rewrite a typed value in the form that the standard library parses.
// They return anything they do not recognise unchanged, for the parser to refuse.

var (
	scaledNumber = regexp.MustCompile(`^([-+]?(?:\d{1,30}\.?\d{0,30}|\.\d{1,30}))([eE][-+]?\d{1,2})? ?([kKMG]?)$`)
	durationText = regexp.MustCompile(`^[-+]?([\d.]+ ?(ns|us|µs|μs|ms|s|sec|m|min|h))+$`)

	multipliers   = map[string]int64{"": 1, "k": 1e3, "K": 1e3, "M": 1e6, "G": 1e9}
	durationUnits = strings.NewReplacer(" ", "", "sec", "s", "min", "m")
	separators    = strings.NewReplacer("_", "-", " ", "-")
)

func trim(s string) string { return strings.TrimSpace(Plain(s)) }

// Number expands 10k, 1.5M, 1e4 and 10_000. It keeps the decimal point of 2.000, which is two
// thousand in some locales and must not become the integer 2.
func Number(s string) string {
	m := scaledNumber.FindStringSubmatch(strings.ReplaceAll(trim(s), "_", ""))
	switch {
	case m == nil:
		return s
	case m[2] == "" && m[3] == "":
		return strings.TrimPrefix(m[1], "+")
	}
	x, ok := new(big.Rat).SetString(m[1] + m[2])
	if !ok {
		return s
	}
	x.Mul(x, big.NewRat(multipliers[m[3]], 1))
	digits, _ := x.FloatPrec()
	return x.FloatString(digits)
}

// Fraction is Number that also reads percentages.
func Fraction(s string) string {
	if percent, ok := strings.CutSuffix(trim(s), "%"); ok {
		if scaled := trim(percent) + "e-2"; Number(scaled) != scaled {
			return Number(scaled)
		}
	}
	return Number(s)
}

// Duration accepts 10 ms, 10MS, 2sec and 5min. It does not add up 1s 500ms, which may be a list,
// or 1s+500ms decoded from a URL.
func Duration(s string) string {
	if lower := strings.ToLower(trim(s)); durationText.MatchString(lower) {
		return durationUnits.Replace(lower)
	}
	return s
}

// Bool accepts true, yes, on, 1 and their opposites, in any case.
func Bool(s string) string {
	switch strings.ToLower(trim(s)) {
	case "true", "yes", "on", "1":
		return "true"
	case "false", "no", "off", "0":
		return "false"
	default:
		return s
	}
}

// Unlimited has the words that tables, charts and help print for the absence of a limit.
var Unlimited = []string{"unlimited", "∞", "no limit", "no timeout"}

// IsUnlimited reports whether s spells one of Unlimited.
func IsUnlimited(s string) bool { return slices.Contains(Unlimited, Choice(s, Unlimited)) }

// Choice returns the choice that s names, ignoring case and the difference between hyphens,
// underscores and spaces.
func Choice(s string, choices []string) string {
	if slices.Contains(choices, s) {
		return s
	}
	typed := separators.Replace(trim(s))
	for _, c := range choices {
		if strings.EqualFold(typed, separators.Replace(c)) {
			return c
		}
	}
	return s
}

// Unquote removes typographic quotes around a value. Shells and YAML leave them in place.
func Unquote(s string) string {
	for _, q := range [][2]string{{"“", "”"}, {"‘", "’"}, {"„", "“"}, {"”", "”"}, {"’", "’"}} {
		if rest, ok := strings.CutPrefix(s, q[0]); ok {
			if inner, ok := strings.CutSuffix(rest, q[1]); ok && !strings.ContainsAny(inner, q[0]+q[1]) {
				return inner
			}
		}
	}
	return s
}

// Identifier is like Choice, but also finds a choice whose words are joined differently, as NewOrder
// finds new-order.
func Identifier(s string, choices []string) string {
	s = Choice(s, choices)
	if slices.Contains(choices, s) {
		return s
	}
	joined := func(name string) string { return strings.ReplaceAll(separators.Replace(trim(name)), "-", "") }
	for _, c := range choices {
		if strings.EqualFold(joined(s), joined(c)) {
			return c
		}
	}
	return s
}
