package calibrate

import (
	"fmt"
	"strings"

	"interleave/internal/base/lazyregexp"
)

const (
	excerptRunes    = 50
	maxMessageBytes = 800 // enough for an error that lists every protocol
)

// excerpt returns the beginning of a long cell.
func excerpt(cell string) string {
	if start := fmt.Sprintf("%.*s", excerptRunes, cell); start != cell {
		return start + "…"
	}
	return cell
}

// quoteOrWord matches the forms in which a message can repeat a cell.
var quoteOrWord = lazyregexp.New(`"(?:\\.|[^"\\])*"|\S+`)

// shorten bounds a message from any of the parsers that see a cell. It keeps the beginning, which has the position,
// and the end, which says what is allowed.
func shorten(message string) string {
	if len(message) <= maxMessageBytes {
		return message
	}
	const head, tail = maxMessageBytes / 4, maxMessageBytes * 3 / 4
	message = strings.ToValidUTF8(message[:head]+"…"+message[len(message)-tail:], "")
	return quoteOrWord().ReplaceAllStringFunc(message, func(part string) string {
		short := excerpt(part)
		if short != part && part[0] == '"' {
			return short + `"`
		}
		return short
	})
}
