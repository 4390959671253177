package input

import (
	"bytes"
	"errors"
	"fmt"
	"io"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
)

// ErrEncoding is wrapped by the error for a file that is binary, or has an encoding that NewReader does not accept.
var ErrEncoding = errors.New("want a plain text file, saved as UTF-8")

// NewReader returns the text of r as UTF-8 with LF line endings. r must be UTF-8, or UTF-16 with a byte order mark.
// Anything else ends the text with an error that names the line and wraps [ErrEncoding].
func NewReader(r io.Reader) io.Reader {
	decoded := transform.NewReader(r, transform.Chain(unicode.BOMOverride(transform.Nop), encoding.UTF8Validator))
	lines := &normalizer{}
	return &reader{transform.NewReader(decoded, lines), lines}
}

// reader adds the line to the error of the decoder.
type reader struct {
	text  io.Reader
	lines *normalizer
}

func (r *reader) Read(p []byte) (int, error) {
	n, err := r.text.Read(p)
	if errors.Is(err, encoding.ErrInvalidUTF8) {
		err = fmt.Errorf("line %d is not valid UTF-8: %w", r.lines.completed+1, ErrEncoding)
	}
	return n, err
}

// normalizer applies the replacements to valid UTF-8, and counts the lines. It refuses NUL bytes, which UTF-16 without a
// byte order mark has.
type normalizer struct {
	transform.NopResetter
	completed int  // lines
	midLine   bool // the current line has text
	afterCR   bool
}

// replacements must not make the text longer.
var replacements = []struct {
	old, new    []byte
	atLineStart bool
}{
	{old: []byte("\r"), new: []byte("\n")},
	// Concatenating files leaves their byte order marks.
	{old: []byte("\ufeff"), atLineStart: true},
	// Windows PowerShell's redirection makes these of µs, under the code pages 437 and 850. CSV has that unit, as have
	// the specs and results of releases up to 0.8.
	{old: []byte("┬╡s"), new: []byte("µs")},
	{old: []byte("┬Ás"), new: []byte("µs")},
}

func (n *normalizer) Transform(dst, src []byte, atEOF bool) (written, read int, err error) {
	for read < len(src) {
		text, size, err := n.next(src[read:], atEOF)
		if err != nil {
			return written, read, err
		}
		if len(text) > len(dst)-written {
			return written, read, transform.ErrShortDst
		}
		written += copy(dst[written:], text)
		read += size
		n.afterCR = src[read-1] == '\r'
		if len(text) > 0 {
			n.completed += bytes.Count(text, []byte("\n"))
			n.midLine = text[len(text)-1] != '\n'
		}
	}
	return written, read, nil
}

// next returns the text that stands for the first size bytes of src.
func (n *normalizer) next(src []byte, atEOF bool) (text []byte, size int, err error) {
	if src[0] == 0 {
		return nil, 0, fmt.Errorf("line %d has a NUL byte: %w", n.completed+1, ErrEncoding)
	}
	if n.afterCR && src[0] == '\n' {
		return nil, 1, nil // The CR has ended this line.
	}
	for _, r := range replacements {
		switch {
		case r.atLineStart && n.midLine:
		case bytes.HasPrefix(src, r.old):
			return r.new, len(r.old), nil
		case !atEOF && bytes.HasPrefix(r.old, src):
			return nil, 0, transform.ErrShortSrc
		}
	}
	// The text stays as it is up to the next byte that may need attention.
	size = len(src)
	stopAt := func(c byte) {
		if i := bytes.IndexByte(src[1:size], c); i >= 0 {
			size = 1 + i
		}
	}
	for _, r := range replacements {
		stopAt(r.old[0])
	}
	stopAt(0)
	return src[:size], size, nil
}
