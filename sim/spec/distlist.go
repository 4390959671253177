package spec

import (
	"fmt"
	"regexp"
	"strings"

	"interleave/internal/base/input"
)

// splitDists splits a comma-separated list of distributions, whose arguments are separated by
// commas too. Each family consumes its arguments first, so a valid distribution is never split:
//
//	1ms,lognormal:2ms,0.3,4ms     1ms | lognormal:2ms,0.3 | 4ms
//	empirical:1ms,2ms,exp:3ms     empirical:1ms,2ms | exp:3ms
func splitDists(text string) []string {
	var values []string
	parts := strings.Split(text, ",")
	for len(parts) > 0 {
		n := 1
		switch family, _, _ := strings.Cut(strings.ToLower(parts[0]), ":"); strings.Trim(family, " \t'\"") {
		case "lognormal", "uniform":
			if len(parts) > 1 && !strings.Contains(parts[1], ":") {
				n = 2
			}
		case "empirical":
			for n < len(parts) && !startsWithName.MatchString(parts[n]) {
				n++
			}
		}
		values, parts = append(values, strings.Join(parts[:n], ",")), parts[n:]
	}
	return values
}

// startsWithName matches the name of a distribution family or a network, as opposed to a plain
// duration.
var startsWithName = regexp.MustCompile(`^[\s'"]*[a-zA-Z]`)

// warnOfConstants adds a note for a list such as exp:1ms,2ms. Its 2ms is parsed as a constant, but the user may
// have meant exp:2ms, or a second argument of the distribution. values is the result of parsing text.
func (n *notes) warnOfConstants(f *Field, text string, values []string) {
	parts := splitDists(text)
	for i := 1; i < len(parts); i++ {
		if strings.Contains(parts[i-1], ":") && !strings.HasPrefix(parts[i], " ") && !startsWithName.MatchString(parts[i]) {
			n.addAmbiguous(f, fmt.Sprintf("%s is read as %d values (%s), where %s is a constant",
				text, len(values), strings.Join(values, " and "), input.Unquote(parts[i])))
			return
		}
	}
}
