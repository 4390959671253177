package history

import (
	"encoding/json"
	"fmt"
	"math"
	"strconv"
	"unicode/utf8"
)

// lineParser parses a line of JSON made of objects, arrays, integers, strings and literals. It builds no
// intermediate values, because a history file has millions of lines.
type lineParser struct {
	b   []byte
	off int
}

func (p *lineParser) reset(b []byte) { p.b, p.off = b, 0 }

// peek returns the next character after white space, or 0 at the end of the line.
func (p *lineParser) peek() byte {
	for p.off < len(p.b) {
		switch p.b[p.off] {
		case ' ', '\t', '\r':
			p.off++
		default:
			return p.b[p.off]
		}
	}
	return 0
}

// got returns a description of the next character, for use in error messages.
func (p *lineParser) got() string {
	if p.peek() == 0 && p.off == len(p.b) {
		return "the end of the line"
	}
	r, n := utf8.DecodeRune(p.b[p.off:])
	if r == utf8.RuneError && n == 1 {
		return fmt.Sprintf(`'\x%02x'`, p.b[p.off])
	}
	return strconv.QuoteRune(r)
}

func (p *lineParser) want(c byte) error {
	if p.peek() != c {
		return fmt.Errorf("column %d: want %q, got %s", p.off+1, c, p.got())
	}
	p.off++
	return nil
}

// end returns an error unless the rest of the line is white space.
func (p *lineParser) end() error {
	if p.peek() != 0 || p.off < len(p.b) {
		return fmt.Errorf("column %d: want the end of the line, got %s", p.off+1, p.got())
	}
	return nil
}

// word consumes the literal w, such as null, if it comes next in the line, and reports whether it did.
func (p *lineParser) word(w string) bool {
	p.peek()
	if len(p.b)-p.off < len(w) || string(p.b[p.off:p.off+len(w)]) != w {
		return false
	}
	p.off += len(w)
	return true
}

// number consumes and returns an integer in the range from 0 to limit.
func (p *lineParser) number(limit uint64) (uint64, error) {
	p.peek()
	start := p.off
	var v uint64
	for p.off < len(p.b) && '0' <= p.b[p.off] && p.b[p.off] <= '9' {
		d := uint64(p.b[p.off] - '0')
		if v > (limit-d)/10 {
			return 0, fmt.Errorf("column %d: number above %d", start+1, limit)
		}
		v = v*10 + d
		p.off++
	}
	switch {
	case p.off == start:
		return 0, fmt.Errorf("column %d: want an integer from 0 to %d, got %s", start+1, limit, p.got())
	case p.b[start] == '0' && p.off > start+1:
		return 0, fmt.Errorf("column %d: number with a leading zero", start+1)
	case p.off < len(p.b) && (p.b[p.off] == '.' || p.b[p.off]|0x20 == 'e'):
		return 0, fmt.Errorf("column %d: want an integer, without fraction or exponent", start+1)
	}
	return v, nil
}

// signed consumes and returns a signed 64-bit integer.
func (p *lineParser) signed() (int64, error) {
	if p.peek() != '-' {
		v, err := p.number(math.MaxInt64)
		return int64(v), err
	}
	p.off++
	if p.off < len(p.b) && (p.b[p.off] < '0' || p.b[p.off] > '9') {
		return 0, fmt.Errorf("column %d: want a digit after the minus, got %s", p.off+1, p.got())
	}
	v, err := p.number(1 << 63)
	return -int64(v), err
}

// time consumes a number of nanoseconds, and returns it as a Time.
func (p *lineParser) time() (Time, error) {
	v, err := p.signed()
	return Time(v), err
}

// object consumes a JSON object. It calls the function field to parse the value of each member.
func (p *lineParser) object(field func(name string) error) error {
	if err := p.want('{'); err != nil {
		return err
	}
	if p.peek() == '}' {
		p.off++
		return nil
	}
	for {
		name, err := p.name()
		if err != nil {
			return err
		}
		if err := field(name); err != nil {
			return err
		}
		if p.peek() == '}' {
			p.off++
			return nil
		}
		if err := p.want(','); err != nil {
			return err
		}
	}
}

// name consumes the name of an object member and the colon after the name. It does not decode escape sequences.
func (p *lineParser) name() (string, error) {
	if err := p.want('"'); err != nil {
		return "", err
	}
	start := p.off
	for p.off < len(p.b) && p.b[p.off] != '"' {
		p.off++
	}
	name := string(p.b[start:p.off])
	if err := p.want('"'); err != nil {
		return "", err
	}
	return name, p.want(':')
}

// text consumes a JSON string, and returns it with its escape sequences decoded.
func (p *lineParser) text() (string, error) {
	p.peek()
	start := p.off
	if err := p.want('"'); err != nil {
		return "", err
	}
	for p.off < len(p.b) && p.b[p.off] != '"' {
		if p.b[p.off] == '\\' {
			p.off++
		}
		p.off++
	}
	p.off = min(p.off, len(p.b))
	if err := p.want('"'); err != nil {
		return "", err
	}
	var s string
	if json.Unmarshal(p.b[start:p.off], &s) != nil {
		return "", fmt.Errorf("column %d: invalid character or escape in a JSON string", start+1)
	}
	return s, nil
}

// array consumes a JSON array. It calls the function item to parse each element.
func (p *lineParser) array(item func() error) error {
	if err := p.want('['); err != nil {
		return err
	}
	if p.peek() == ']' {
		p.off++
		return nil
	}
	for {
		if err := item(); err != nil {
			return err
		}
		if p.peek() == ']' {
			p.off++
			return nil
		}
		if err := p.want(','); err != nil {
			return err
		}
	}
}

// readPair consumes a JSON array of the form [key, version], and appends the pair to *out.
func (p *lineParser) readPair(out *[]Read) error {
	if err := p.want('['); err != nil {
		return err
	}
	k, err := p.number(math.MaxUint64)
	if err != nil {
		return err
	}
	if err := p.want(','); err != nil {
		return err
	}
	v, err := p.number(math.MaxInt64)
	if err != nil {
		return err
	}
	*out = append(*out, Read{Key(k), Version(v)})
	return p.want(']')
}
