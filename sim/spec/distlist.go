package spec

import (
	"fmt"
	"regexp"
	"strings"

	"interleave/internal/base/input"
)

// splitDists divides a comma-separated list of distributions, whose arguments are separated by
// commas too. Each family takes its arguments first, so a valid distribution is never divided:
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

// startsWithName matches a family or a network, as opposed to a plain duration.
var startsWithName = regexp.MustCompile(`^[\s'"]*[a-zA-Z]`)

// warnOfConstants notes a list such as exp:1ms,2ms, whose 2ms may be meant as a second mean or as
// another argument. values are those of text.
func (s *Spec) warnOfConstants(f *Field, text string, values []string) {
	parts := splitDists(text)
	for i := 1; i < len(parts); i++ {
		if strings.Contains(parts[i-1], ":") && !strings.HasPrefix(parts[i], " ") && !startsWithName.MatchString(parts[i]) {
			s.note(fmt.Sprintf("%s: %s is read as %d values (%s), where %s is a constant; a space after each comma confirms a sweep",
				f.Name, text, len(values), strings.Join(values, " and "), input.Unquote(parts[i])))
			return
		}
	}
}
