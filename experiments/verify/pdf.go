package verify

import (
	"compress/zlib"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// Go does not promise that its compressors give the same bytes in every version, and they do not. PDF figures are the
// only stored files with compressed data. Their writer always compresses the font, so verification has to decompress them.

var (
	// compressedStream matches the dictionary of a compressed stream, up to the first byte of the data.
	compressedStream = regexp.MustCompile(`<<[^<>]*/FlateDecode[^<>]*>>\nstream\n`)
	streamLength     = regexp.MustCompile(`/Length \d+`)
	// fileOffset matches an entry of the cross-reference table, and the line that says where that table starts.
	fileOffset = regexp.MustCompile(`\d{10} 00000 n|\d+\n%%EOF`)
)

// maxPDFContent is the number of bytes that pdfContent decompresses. A figure has about 200 kB.
const maxPDFContent = 64 << 20

// A span is the range of bytes from start up to, but not including, end.
type span struct{ start, end int }

// pdfContent returns a text that is equal for two PDF figures if and only if they differ at most in how their streams were
// compressed. It returns a file with a damaged stream unchanged.
func pdfContent(pdf string) string {
	var content strings.Builder
	var plain []span // the parts of the file between its compressed streams
	at := 0
	for {
		found := compressedStream.FindStringIndex(pdf[at:])
		if found == nil {
			break
		}
		start, data := at+found[0], at+found[1]
		inflated, size, err := inflate(pdf[data:], maxPDFContent-content.Len())
		dictionary, length := pdf[start:data], "/Length "+strconv.Itoa(size)
		if err != nil || streamLength.FindString(dictionary) != length {
			return pdf
		}
		content.WriteString(pdf[at:start])
		content.WriteString(strings.Replace(dictionary, length, "/Length", 1))
		content.Write(inflated)
		plain = append(plain, span{at, start})
		at = data + size
	}
	plain = append(plain, span{at, len(pdf)})

	// Offsets depend on the sizes of the streams. They cannot be ignored, because they select the objects that a viewer draws.
	content.WriteString(fileOffset.ReplaceAllStringFunc(pdf[at:], func(entry string) string {
		digits := strings.IndexAny(entry, " \n")
		offset, _ := strconv.Atoi(entry[:digits]) // On overflow, it is beyond the file.
		i, found := slices.BinarySearchFunc(plain, offset, span.compare)
		if !found {
			return entry
		}
		return fmt.Sprintf("%d bytes after stream %d:%s", offset-plain[i].start, i, entry[digits:])
	}))
	return content.String()
}

// compare returns 0 if s contains the offset, -1 if s is before it, and 1 if s is after it.
func (s span) compare(offset int) int {
	switch {
	case s.end <= offset:
		return -1
	case s.start > offset:
		return 1
	default:
		return 0
	}
}

// inflate decompresses the zlib stream with which data begins, and returns the size that it has in data.
func inflate(data string, limit int) (inflated []byte, size int, _ error) {
	in := strings.NewReader(data) // The decompressor does not read ahead in an io.ByteReader.
	r, err := zlib.NewReader(in)
	if err != nil {
		return nil, 0, err
	}
	inflated, err = io.ReadAll(io.LimitReader(r, int64(limit)+1))
	if len(inflated) > limit {
		return nil, 0, fmt.Errorf("the stream has more than %d bytes", limit)
	}
	return inflated, len(data) - in.Len(), err
}
