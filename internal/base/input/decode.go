package input

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/encoding/unicode/utf32"
	"golang.org/x/text/transform"
)

// NewReader decodes r as a stream of UTF-8 text with LF line endings.
//
// It reads UTF-8, UTF-16 and UTF-32, converts CRLF and CR, and drops byte order marks at the start
// of a line, where concatenating files leaves them. Bytes that are not valid UTF-8 are read as
// Windows-1252. Binary files fail with an error that names their format, if it is a common one.
func NewReader(r io.Reader) io.Reader {
	buffered := bufio.NewReader(r)
	head, err := buffered.Peek(8)
	if err != nil && !errors.Is(err, io.EOF) {
		return failedReader{err}
	}
	for _, f := range otherFormats {
		if bytes.HasPrefix(head, []byte(f.magic)) {
			return failedReader{fmt.Errorf("%s: want plain text", f.name)}
		}
	}
	r = buffered
	if err != nil {
		r = bytes.NewReader(head) // a terminal would wait for a second end of file
	}
	if e := wideEncoding(head); e != nil {
		r = e.NewDecoder().Reader(r)
	}
	return transform.NewReader(r, &normalizer{})
}

type failedReader struct{ err error }

func (r failedReader) Read([]byte) (int, error) { return 0, r.err }

var otherFormats = []struct{ magic, name string }{
	{"\x1f\x8b", "compressed with gzip"},
	{"\x28\xb5\x2f\xfd", "compressed with zstd"},
	{"\xfd7zXZ", "compressed with xz"},
	{"PK\x03\x04", "a ZIP archive or an office document"},
	{"%PDF-", "a PDF document"},
	{`{\rtf`, "an RTF document"},
	{"PGDMP", "a pg_dump archive"},
	{"SQLite f", "a SQLite database"},
}

// wideEncoding recognises UTF-16 and UTF-32 by the byte order mark, and UTF-16 also by two
// leading Latin characters. It returns nil for anything else.
func wideEncoding(head []byte) encoding.Encoding {
	has := func(mark string) bool { return bytes.HasPrefix(head, []byte(mark)) }
	zerosAt := func(i int) bool {
		return len(head) >= 4 && head[i] == 0 && head[i+2] == 0 && head[1-i] != 0 && head[3-i] != 0
	}
	switch {
	case has("\xff\xfe\x00\x00"):
		return utf32.UTF32(utf32.LittleEndian, utf32.IgnoreBOM)
	case has("\x00\x00\xfe\xff"):
		return utf32.UTF32(utf32.BigEndian, utf32.IgnoreBOM)
	case has("\xff\xfe") || zerosAt(1):
		return unicode.UTF16(unicode.LittleEndian, unicode.IgnoreBOM)
	case has("\xfe\xff") || zerosAt(0):
		return unicode.UTF16(unicode.BigEndian, unicode.IgnoreBOM)
	default:
		return nil
	}
}

// normalizer is the part of NewReader that works on single-byte encodings and UTF-8.
type normalizer struct {
	lines   int  // completed so far
	midLine bool // the current line has text
	afterCR bool
}

// damagedMicro is what Windows PowerShell's redirection makes of µs, under the code pages 437 and 850. CSV has that
// unit, as have the specs and results of releases up to 0.8.
var damagedMicro = [...]string{"┬╡s", "┬Ás"}

func (n *normalizer) Reset() { *n = normalizer{} }

func (n *normalizer) Transform(dst, src []byte, atEOF bool) (written, read int, err error) {
	for read < len(src) {
		if len(dst)-written < utf8.UTFMax {
			return written, read, transform.ErrShortDst
		}
		if k := copy(dst[written:], asciiPrefix(src[read:])); k > 0 {
			written, read, n.midLine, n.afterCR = written+k, read+k, true, false
			continue
		}
		c, size := utf8.DecodeRune(src[read:])
		if c == utf8.RuneError && size == 1 {
			if !atEOF && !utf8.FullRune(src[read:]) {
				return written, read, transform.ErrShortSrc
			}
			c = fromWindows1252(src[read])
		}
		for _, damaged := range damagedMicro {
			if rest := string(src[read:min(len(src), read+len(damaged))]); rest == damaged {
				c, size = 'µ', len(damaged)-len("s")
			} else if !atEOF && strings.HasPrefix(damaged, rest) {
				return written, read, transform.ErrShortSrc
			}
		}
		switch {
		case c == 0:
			return written, read, fmt.Errorf("line %d has a NUL byte (binary file or mixed encodings): want UTF-8 or UTF-16 text", n.lines+1)
		case c == '\n' && n.afterCR, c == '\ufeff' && !n.midLine:
		case c == '\n' || c == '\r':
			dst[written] = '\n'
			written++
			n.lines++
			n.midLine = false
		default:
			written += utf8.EncodeRune(dst[written:], c)
			n.midLine = true
		}
		n.afterCR = c == '\r'
		read += size
	}
	return written, read, nil
}

// asciiPrefix returns the leading bytes that need no conversion.
func asciiPrefix(b []byte) []byte {
	for i, c := range b {
		if c < ' ' || c >= utf8.RuneSelf {
			return b[:i]
		}
	}
	return b
}

// fromWindows1252 keeps the five unassigned bytes distinct, so that different names and values
// in any single-byte encoding remain different.
func fromWindows1252(b byte) rune {
	if c := charmap.Windows1252.DecodeByte(b); c != utf8.RuneError {
		return c
	}
	return rune(b)
}
