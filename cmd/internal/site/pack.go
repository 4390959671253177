package site

import (
	"encoding/binary"
	"encoding/json"
	"slices"
)

// The page decompresses the module itself, because static hosts may not compress it. Gzip is the
// only format that all supported browsers decompress, and it does badly on Go's WebAssembly, where
// ever-changing operands interrupt a few instruction sequences. So pack first moves these operands
// to streams of their own, which saves over a fifth and keeps a first visit under 12 MB. The
// transformation is lossless for any bytes: the patterns below affect only the size.
//
// A packed module is a gzip file with one line of JSON, which lists the streams of each part of the
// module, followed by those streams. static/lib/unpack.js decodes it.

// An operandRule selects the LEB128 operands of one stream.
type operandRule struct {
	after string // the preceding bytes, at most 4, without those of other streams
	delta bool   // store each byte as its difference from that of the previous operand
	table bool   // the operand is a count n, and n+1 more follow
}

// sectionRules has the rules by section ID. The first match applies.
var sectionRules = map[byte][]operandRule{
	10: { // code
		{after: "\x00\x20\x01\x42", delta: true},          // i64.const: a return address
		{after: "\x20\x00\x0e", delta: true, table: true}, // br_table: a function's resume points
		{after: "\x21\x00\x0c", delta: true},              // br: a jump
		{after: "\x21\x01\x0d", delta: true},              // br_if: unwinding after a call
		{after: "\x40\x41", delta: true},                  // i32.const: a jump target, after if
		{after: "\x0b\x41", delta: true},                  // the same, after end
		{after: "\x00\x41", delta: true},                  // the same, after a store
		{after: "\x20\x01\x41"},                           // i32.const: the size of a stack frame
		{after: "\x20\x01\xad\x42"},                       // i64.const: an offset in the stack frame
		{after: "\x10"},                                   // call
		{after: "\x42"},                                   // other i64.const
		{after: "\x20\x01\x29\x03"},                       // i64.load from the stack
		{after: "\x29\x03"},                               // other i64.load
		{after: "\x37\x03"},                               // i64.store
	},
	11: { // data
		{after: "\x00\x41", delta: true}, // the address of a segment
	},
}

const maxOperandBytes = 5

// A stream holds the operands that one rule selects, or all remaining bytes.
type stream struct {
	Context int32 `json:"context"` // the rule's preceding bytes, big-endian
	Mask    int32 `json:"mask"`
	Delta   bool  `json:"delta"`
	Table   bool  `json:"table"`
	Size    int   `json:"size"`

	data     []byte
	previous [maxOperandBytes]byte
}

// pack compresses a valid WebAssembly module.
func pack(module []byte) []byte {
	const headerBytes = 8
	parts := [][]*stream{split(module[:headerBytes], nil)}
	for rest := module[headerBytes:]; len(rest) > 0; {
		size, n := binary.Uvarint(rest[1:])
		end := 1 + n + int(size)
		parts = append(parts, split(rest[:end], sectionRules[rest[0]]))
		rest = rest[end:]
	}
	index, _ := json.Marshal(parts) // plain data
	chunks := [][]byte{index, {'\n'}}
	for _, s := range slices.Concat(parts...) {
		chunks = append(chunks, s.data)
	}
	return compress(chunks...)
}

// split returns the stream of the remaining bytes, and then one for each rule.
func split(data []byte, rules []operandRule) []*stream {
	main := &stream{}
	streams := []*stream{main}
	var byLastByte [256][]*stream
	for _, r := range rules {
		s := &stream{Delta: r.delta, Table: r.table}
		for _, b := range []byte(r.after) {
			s.Context, s.Mask = s.Context<<8|int32(b), s.Mask<<8|0xff
		}
		streams = append(streams, s)
		byLastByte[byte(s.Context)] = append(byLastByte[byte(s.Context)], s)
	}
	for recent := int32(0); len(data) > 0; {
		b := data[0]
		main.data, data, recent = append(main.data, b), data[1:], recent<<8|int32(b)
		for _, s := range byLastByte[b] {
			if recent&s.Mask == s.Context {
				data = s.take(data)
				break
			}
		}
	}
	for _, s := range streams {
		s.Size = len(s.data)
	}
	return streams
}

// take moves the operand or table at the start of data to the stream, and returns the rest.
func (s *stream) take(data []byte) []byte {
	count, data := s.takeOperand(data)
	for n := int32(0); s.Table && n <= count && len(data) > 0; n++ {
		_, data = s.takeOperand(data)
	}
	return data
}

func (s *stream) takeOperand(data []byte) (value int32, rest []byte) {
	for i, b := 0, byte(0x80); b >= 0x80 && i < maxOperandBytes && len(data) > 0; i++ {
		b, data = data[0], data[1:]
		s.data = append(s.data, b-s.previous[i])
		if s.Delta {
			s.previous[i] = b
		}
		value |= int32(b&0x7f) << (7 * i)
	}
	return value, data
}
