package shell

import (
	"runtime"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"interleave/internal/base/layout"
	"interleave/internal/base/lazyregexp"
)

// OnWindows says that the user has cmd.exe or PowerShell, which have no common way to continue a line.
const OnWindows = runtime.GOOS == "windows"

// Portable returns words as a user types them in sh, cmd.exe or PowerShell. Double quotes are the only ones that all
// three know. The few words that one of them would expand even so are quoted for this platform: for sh, or for PowerShell.
// Pass a flag together with its value, so that a duration is spelled in ASCII.
func Portable(words ...string) string {
	quoted := make([]string, len(words))
	previous := ""
	for i, w := range words {
		quoted[i] = typed(previous, w)
		previous = w
	}
	return strings.Join(quoted, " ")
}

// Requote converts a command, or a part of one, from the quoting of Join to that of Portable.
func Requote(command string) string {
	var b strings.Builder
	start, previous := 0, ""
	for word, end := range words(command) {
		text := command[start:end]
		// Anything else is not from Join, but a placeholder or a redirection, for example.
		if written := strings.TrimLeft(text, " "); written == Quote(word) {
			text = strings.TrimSuffix(text, written) + typed(previous, word)
		}
		b.WriteString(text)
		start, previous = end, word
	}
	return b.String() + command[start:]
}

// typed returns a word of a printed command. A batch file has a legacy encoding, so a flag's duration is spelled in ASCII.
// Any other word is kept, because it may be a directory that is named after a duration.
func typed(previous, word string) string {
	if strings.HasPrefix(previous, "--") && duration().MatchString(word) {
		word = strings.ReplaceAll(word, "µs", "us")
	}
	return portableWord(word, OnWindows)
}

// duration matches a duration or a distribution of durations, but no file name.
var duration = lazyregexp.New(`^([a-z]+:)?([\d.]+([nµm]?s)?[,*]?)+$`)

// Wrap indents a command and breaks it between its parts, with backslashes so that a shell still reads one command. If
// oneLine is set, as it must be for a reader on Windows, it only indents.
func Wrap(parts []string, width int, oneLine bool) string {
	const indent, continued = "  ", ` \`
	if oneLine {
		return indent + strings.Join(parts, " ")
	}
	return strings.Join(layout.Fill(indent, indent+indent, parts, width-len(continued)), continued+"\n")
}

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

// numericLiteral matches PowerShell's numbers, with their type suffixes and multipliers; see about_Numeric_Literals.
var numericLiteral = lazyregexp.New(`(?i)^-?(0x[\da-f]+|0b[01]+|(\d+\.?\d*|\.\d+)(e[-+]?\d+)?)(u?[ysl]|[und])?([kmgtp]b)?$`)

// isRespelled reports whether PowerShell changes an item of an unquoted list. Its legacy argument passing evaluates the
// list as an array, so that 1s,1MB becomes 1,1048576.
func isRespelled(item string) bool {
	const digits = 15 // that PowerShell prints of a real number
	x, _ := strconv.ParseFloat(item, 64)
	return numericLiteral().MatchString(item) && item != strconv.FormatFloat(x, 'G', digits, 64)
}

// isBare reports whether a word needs no quotes in any shell.
func isBare(word string) bool {
	if items := strings.Split(word, ","); len(items) > 1 && slices.ContainsFunc(items, isRespelled) {
		return false
	}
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
