package weblink

import (
	"fmt"
	"slices"
	"strings"

	"interleave/internal/base/input"
	"interleave/internal/base/lazyregexp"
)

var (
	firstField  = lazyregexp.New(`#&?[\w-]+=`)
	wholeDigest = lazyregexp.New(`&digest=[0-9a-f]{16}`)
	cutDigest   = lazyregexp.New(`&digest=[0-9a-f]{0,15}$`)
	// An angle bracket ends a link, unless it is the operator of a goal.
	closingAngle = lazyregexp.New(`^(<[/a-zA-Z]|>\.*($|[^-+=%.\d]))`)
)

// Find returns the one link in a text such as a message, without the quotes, markup and punctuation around it. A link
// that is broken across lines is an error, because its first part would be valid, and give other runs.
func Find(text string) (string, error) {
	// HTML, JSON, Markdown and LaTeX escape some characters. Markdown and HTML may repeat a link as its own label.
	text = strings.NewReplacer("&amp;", "&", `\u0026`, "&", `\&`, "&", `\_`, "_", `\%`, "%", "](", "] (", `">`, `"> `).Replace(text)
	var links []string
	var opened string // the characters of openers that have occurred outside links
	for word := range strings.FieldsSeq(text) {
		start := startOfLink(word)
		for _, c := range input.Plain(word[:start]) {
			if strings.ContainsRune(openers, c) && !strings.ContainsRune(opened, c) {
				opened += string(c)
			}
		}
		if start < len(word) {
			link, rest := cutLink(word[start:], opened)
			links = append(links, link)
			if at := firstField().FindStringIndex(rest); at != nil {
				link, _ = cutLink(rest[at[0]:], opened)
				links = append(links, link)
			}
		}
	}
	// Beside a link with both of its ends, a word such as theta=0.9 is only prose.
	if slices.ContainsFunc(links, func(l string) bool { return strings.HasPrefix(l, "#") && wholeDigest().MatchString(l) }) {
		links = slices.DeleteFunc(links, func(l string) bool { return !strings.ContainsAny(l, "#&") })
	}
	slices.Sort(links)
	if links = slices.Compact(links); len(links) != 1 {
		return "", fmt.Errorf("contains %d links or parts of links", len(links))
	}
	if cut := cutDigest().FindString(links[0]); cut != "" {
		return "", fmt.Errorf("contains a link that is cut off at %s", cut[1:])
	}
	return links[0], nil
}

// Unwrap is like Find for a typed link, whose values may have spaces. It leaves any error to Parse.
func Unwrap(typed string) string {
	link, err := Find(typed)
	_, values, _ := strings.Cut(typed, "=")
	digest := wholeDigest().FindString(link)
	endsAtDigest := digest != "" && strings.HasSuffix(link, digest) && strings.HasPrefix(link, "#")
	if err != nil || len(strings.Fields(values)) > 1 && !endsAtDigest {
		return typed
	}
	return link
}

// openers are the characters that can begin the wrapping of a link.
const openers = "([{\"'`|<*_~"

// closes has the openers that each character can close. A bar ends a table's cell, or the address in <address|label>.
var closes = map[rune]string{')': "(", ']': "[", '}': "{", '"': `"`, '\'': "'", '`': "`", '|': "|<"}

// startOfLink returns the offset of the fields in a word, or its length if it has none.
func startOfLink(word string) int {
	if at := firstField().FindStringIndex(word); at != nil {
		return at[0]
	}
	if !strings.Contains(word, "=") || strings.Contains(word, "://") || strings.Trim(word, "=") == "" {
		return len(word)
	}
	return len(word) - len(strings.TrimLeft(word, openers+"“‘„"))
}

// cutLink divides a word that begins with a link at the link's end. A value may have brackets and quotes too, so these
// end the link only if they match one of opened.
func cutLink(word, opened string) (link, rest string) {
	from := 0
	if at := wholeDigest().FindStringIndex(word); at != nil && !strings.Contains(word[1:at[1]], "#") {
		from = at[1]
		// Further digits are left for the comparison of digests to reject.
		if from == len(word) || !strings.ContainsRune("&0123456789abcdef", rune(word[from])) {
			return word[:from], word[from:]
		}
	}
	link = word
	depth := 0 // of the link's own brackets
	for i, c := range word[from:] {
		if strings.ContainsRune("([{", c) {
			depth++
		} else if strings.ContainsRune(")]}", c) && depth > 0 {
			depth--
		} else if strings.ContainsAny(opened, closes[input.PlainRune(c)]) || closingAngle().MatchString(word[from+i:]) {
			link = word[:from+i]
			break
		}
	}
	return strings.TrimRight(link, ".,;:!?"+opened), word[len(link):]
}
