// Package shell writes commands, and reads them back.
//
// Results store their commands with the quoting of Join, which is that of a POSIX shell on every platform. It cannot
// change, because stored keys are derived from it. A command for the user to paste goes through Portable or Requote.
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

// Split is the inverse of Join. It also knows the double quotes that Portable puts around a word, and expands nothing.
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
		inWord, quoted, doubleQuoted, escaped := false, false, false, false
		for i, c := range command + " " {
			switch {
			case c == '"' && (doubleQuoted || !inWord && !escaped):
				inWord, doubleQuoted = true, !doubleQuoted
			case doubleQuoted:
				word.WriteRune(c)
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

// BeforeFlags divides a command at the spaces before its flags, where a line can be continued.
func BeforeFlags(command string) (parts []string) {
	start := 0
	for _, end := range words(command) {
		if strings.HasPrefix(command[end:], " --") {
			parts, start = append(parts, command[start:end]), end+1
		}
	}
	return append(parts, command[start:])
}
