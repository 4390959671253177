package shell

import (
	"runtime"
	"strings"
	"unicode"

	"interleave/internal/base/lazyregexp"
)

// OnWindows says that the user has cmd.exe or PowerShell, which have no common way to continue a line.
const OnWindows = runtime.GOOS == "windows"

// Portable returns words as a user types them in sh, cmd.exe or PowerShell. Double quotes are the only ones that all
// three know. The few words that one of them would expand even so are quoted for this platform: for sh, or for PowerShell.
func Portable(words ...string) string {
	quoted := make([]string, len(words))
	for i, w := range words {
		quoted[i] = portableWord(w, OnWindows)
	}
	return strings.Join(quoted, " ")
}

// Requote converts a command, or a part of one, from the quoting of Join to that of Portable. It spells
// durations in ASCII.
func Requote(command string) string {
	var b strings.Builder
	start := 0
	for word, end := range words(command) {
		text := command[start:end]
		// Anything else is not from Join, but a placeholder or a redirection, for example.
		if written := strings.TrimLeft(text, " "); written == Quote(word) {
			if duration().MatchString(word) { // A batch file has a legacy encoding.
				word = strings.ReplaceAll(word, "µs", "us")
			}
			text = strings.TrimSuffix(text, written) + Portable(word)
		}
		b.WriteString(text)
		start = end
	}
	return b.String() + command[start:]
}

// duration matches a duration or a distribution of durations, but no file name.
var duration = lazyregexp.New(`^([a-z]+:)?([\d.]+([nµm]?s)?[,*]?)+$`)

// Executable is Portable for the first word of a command.
func Executable(path string) string { return executable(path, OnWindows) }

func executable(path string, windows bool) string {
	if windows && isBare(strings.ReplaceAll(path, `\`, "/")) {
		return path
	}
	// PowerShell takes a line that begins with a quote for a string.
	if root, rest, ok := strings.Cut(path, `\`); windows && ok && isBare(root) {
		return root + `\` + portableWord(rest, windows)
	}
	return portableWord(path, windows)
}

var (
	// PowerShell reads these as a splatted variable, an incomplete array, or a parameter that ends at the dot.
	// zsh looks up a command after a leading equals sign.
	specialIfBare = lazyregexp.New(`(^|,)[@,]|,$|,-|^-[^-].*[.:,]|^--%$|^=`)
	// These are special within double quotes. An interactive bash expands its history at an exclamation mark.
	specialInSh      = lazyregexp.New("[\"`$]|![^= ]|!$|\\\\([\\\\\n]|$)")
	specialOnWindows = lazyregexp.New("[\"“”„`]|\\$[\\pL\\d_{(?^$:]")
	singleQuote      = lazyregexp.New(`['‘’‚‛]`)
)

// isBare reports whether a word needs no quotes in any shell.
func isBare(word string) bool {
	return word != "" && !specialIfBare().MatchString(word) &&
		!strings.ContainsFunc(word, func(c rune) bool { return !unicode.IsLetter(c) && !strings.ContainsRune(plain, c) })
}

func portableWord(word string, windows bool) string {
	switch {
	case isBare(word):
		return word
	case !windows && specialInSh().MatchString(word):
		return Quote(word)
	case windows && specialOnWindows().MatchString(word):
		return "'" + singleQuote().ReplaceAllString(word, "$0$0") + "'"
	}
	// A Windows program halves the backslashes before a quote.
	trailing := word[len(strings.TrimRight(word, `\`)):]
	return `"` + word + trailing + `"`
}
