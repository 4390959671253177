package outfiles

import (
	"errors"
	"math"
	"unicode/utf8"

	"golang.org/x/text/encoding/charmap"

	"interleave/internal/base/input"
	"interleave/internal/base/reportjson"
)

// ReadRequest decodes the file of a request, which any release may have written.
func ReadRequest(text string) (Request, error) {
	var r Request
	if err := reportjson.Read([]byte(text), &r, 0, RequestVersion); err != nil {
		return r, err
	}
	// A request has the bytes of its input files, and releases up to 0.11.0 accepted Windows-1252. The runs of those
	// searches embed the decoded text.
	for name, data := range r.Files { // order: each is converted alone
		if _, err := input.Decode(name, data, math.MaxInt32); !errors.Is(err, input.ErrEncoding) {
			continue
		}
		if decoded, err := input.Decode(name, fromWindows1252(data), math.MaxInt32); err == nil {
			r.Files[name] = decoded
		}
	}
	return r, nil
}

// fromWindows1252 converts the bytes that are not valid UTF-8. An unassigned byte becomes the code point of its value.
func fromWindows1252(data []byte) (text []byte) {
	for len(data) > 0 {
		c, size := utf8.DecodeRune(data)
		if c == utf8.RuneError && size == 1 {
			if c = charmap.Windows1252.DecodeByte(data[0]); c == utf8.RuneError {
				c = rune(data[0])
			}
		}
		text = utf8.AppendRune(text, c)
		data = data[size:]
	}
	return text
}
