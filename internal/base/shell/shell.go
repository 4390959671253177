// Package shell writes commands that can be pasted into a POSIX shell, and reads them back.
package shell

import (
	"iter"
	"strings"
)

const plain = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789._-=:,/+@%"

// Join separates words by spaces, and quotes those that need it.
func Join(words ...string) string {
	quoted := make([]string, len(words))
	for i, w := range words {
		quoted[i] = Quote(w)
	}
	return strings.Join(quoted, " ")
}

// Quote returns s as one word.
func Quote(s string) string {
	if s != "" && strings.Trim(s, plain) == "" {
		return s
	}
	return "'" + strings.ReplaceAll(s, "'", `'\''`) + "'"
}

// Split is the inverse of Join. It knows only single quotes and backslashes, and expands nothing.
func Split(command string) (all []string) {
	for word := range words(command) {
		all = append(all, word)
	}
	return all
}

// words yields each word without its quotes, and the offset at which it ends.
func words(command string) iter.Seq2[string, int] {
	return func(yield func(string, int) bool) {
		var word strings.Builder
		inWord, quoted, escaped := false, false, false
		for i, c := range command + " " {
			switch {
			case c == '\'' && !escaped:
				inWord, quoted = true, !quoted
			case c == '\\' && !quoted && !escaped:
				escaped = true
			case c == ' ' && !quoted && !escaped:
				if inWord && !yield(word.String(), i) {
					return
				}
				word.Reset()
				inWord = false
			default:
				word.WriteRune(c)
				inWord, escaped = true, false
			}
		}
	}
}
