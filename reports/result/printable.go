package result

import (
	"bytes"
	"encoding/json"
	"slices"

	"interleave/internal/base/input"
)

// Printable returns results that are safe to print: each result that was read by ReadJSON has its control
// characters escaped, in a copy. The originals keep the exact text, for WriteJSON.
func Printable(results []*Result) []*Result {
	results = slices.Clone(results)
	for i, r := range results {
		if !r.fromFile {
			continue
		}
		text, _ := json.Marshal(r) // cannot fail: the value was decoded from JSON
		escaped := &Result{}
		if text = rewriteStrings(text, input.Printable); text != nil && json.Unmarshal(text, escaped) == nil {
			escaped.commit, escaped.missing, escaped.alignment = r.commit, r.missing, r.alignment
			results[i] = escaped
		}
	}
	return results
}

// rewriteStrings applies convert to the keys and strings of valid JSON that are not plain ASCII, and spells them as
// package json does. It returns nil if that changes nothing.
func rewriteStrings(text []byte, convert func(string) string) []byte {
	var out []byte
	copied := 0
	for i := 0; i < len(text); i++ {
		if text[i] != '"' {
			continue
		}
		start := i
		i = closingQuote(text, i)
		quoted, s := text[start:i+1], ""
		if !bytes.ContainsFunc(quoted, func(c rune) bool { return c == '\\' || c > '~' }) || json.Unmarshal(quoted, &s) != nil {
			continue
		}
		if rewritten, _ := json.Marshal(convert(s)); !bytes.Equal(rewritten, quoted) { // cannot fail for a string
			out = append(append(out, text[copied:start]...), rewritten...)
			copied = i + 1
		}
	}
	if out == nil {
		return nil
	}
	return append(out, text[copied:]...)
}
