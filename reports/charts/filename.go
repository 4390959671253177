package charts

import (
	"crypto/sha256"
	"fmt"
	"strings"
	"unicode"

	"golang.org/x/text/cases"
	"golang.org/x/text/unicode/norm"
)

// longestName is how many bytes of a chart's name go into that of its file. File systems allow
// 255, including suffixes.
const longestName = 120

// FileName is unique among the charts that Set.All returns, also on file systems that ignore case
// or Unicode normalization.
func (c *Chart) FileName() string {
	if c.namesakes == 0 {
		return c.baseName()
	}
	return fmt.Sprintf("%s_%d", c.baseName(), c.namesakes+1) // no base name has an underscore
}

func countNamesakes(all []Chart) {
	seen := map[string]int{}
	for i := range all {
		key := norm.NFD.String(cases.Fold().String(strings.ToUpper(all[i].baseName())))
		all[i].namesakes = seen[key]
		seen[key]++
	}
}

// baseName keeps the letters of any script in the name of a class, and ASCII elsewhere.
func (c *Chart) baseName() string {
	words := func(text string, anyScript bool) []string {
		return strings.FieldsFunc(strings.ToLower(text), func(r rune) bool {
			if r > unicode.MaxASCII && (!anyScript || r == 'µ') { // of a duration in a protocol's name
				return true
			}
			return r != '.' && !unicode.In(r, unicode.Letter, unicode.Mark, unicode.Digit)
		})
	}
	name := strings.Join(append(words(c.Kind+" "+norm.NFC.String(c.Of), true), words(c.Under, false)...), "-")
	if len(name) > longestName {
		sum := sha256.Sum256([]byte(name))
		name = fmt.Sprintf("%s-%x", strings.ToValidUTF8(name[:longestName], ""), sum[:6])
	}
	return name
}
