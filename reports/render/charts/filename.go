package charts

import (
	"crypto/sha256"
	"fmt"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"
)

// maxNameBytes is the maximum length of a file's base name, in bytes. File systems allow 255, including
// suffixes.
const maxNameBytes = 120

// FileName returns the chart's file name, without an extension. The name is unique among the charts that Set.All
// returns, even on file systems that ignore case or Unicode normalization.
func (c *Chart) FileName() string {
	if c.duplicates == 0 {
		return c.baseName()
	}
	return fmt.Sprintf("%s_%d", c.baseName(), c.duplicates+1) // no base name has an underscore
}

func countDuplicates(all []Chart) {
	seen := map[string]int{}
	for i := range all {
		key := folded(all[i].baseName())
		all[i].duplicates = seen[key]
		seen[key]++
	}
}

// folded returns a text that is equal for the names that a file system may treat as one. The decomposition covers ligatures, so
// only ß needs the full case folding of Unicode, whose tables would enlarge the web UI's download.
func folded(name string) string {
	return strings.ReplaceAll(strings.ToLower(strings.ToUpper(norm.NFKD.String(name))), "ß", "ss")
}

// baseName joins the words of Kind, Of and Under with hyphens. Kind and Of may name a transaction class, so they
// keep letters of any script; Under keeps only ASCII. A name that is too long is truncated and ends in a hash.
func (c *Chart) baseName() string {
	words := func(text string, anyScript bool) []string {
		return strings.FieldsFunc(strings.ToLower(text), func(r rune) bool {
			if r > unicode.MaxASCII && (!anyScript || r == 'µ') { // µ comes from a duration in a protocol's name
				return true
			}
			return r != '.' && !unicode.In(r, unicode.Letter, unicode.Mark, unicode.Digit)
		})
	}
	name := strings.Join(append(words(c.Kind+" "+norm.NFC.String(c.Of), true), words(c.Under, false)...), "-")
	if len(name) > maxNameBytes {
		sum := sha256.Sum256([]byte(name))
		name = fmt.Sprintf("%s-%x", strings.ToValidUTF8(name[:maxNameBytes], ""), sum[:6])
	}
	return name
}
