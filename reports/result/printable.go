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
		escaped := &Result{commit: r.commit, missing: r.missing, alignment: r.alignment}
		if text = escapeStrings(text); text != nil && json.Unmarshal(text, escaped) == nil {
			results[i] = escaped
		}
	}
	return results
}

// escapeStrings applies input.Printable to every key and string of valid JSON. It returns nil if
// that changes nothing.
func escapeStrings(text []byte) []byte {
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
		if escaped := input.Printable(s); escaped != s {
			quoted, _ = json.Marshal(escaped) // cannot fail for a string
			out = append(append(out, text[copied:start]...), quoted...)
			copied = i + 1
		}
	}
	if out == nil {
		return nil
	}
	return append(out, text[copied:]...)
}
