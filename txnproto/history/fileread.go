package history

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
	"math"

	"interleave/internal/base/input"
)

const (
	// maxLineBytes limits the bytes of any other line of a history file. It allows a scan of millions of rows.
	maxLineBytes = 1 << 28
	// maxHeaderBytes limits the bytes of the header of a history file.
	maxHeaderBytes = 1 << 23
	// minPrefixBytes limits how long the Reader waits for the end of a line that does not begin like a JSON object.
	// After this many bytes, the Reader rejects the line.
	minPrefixBytes = 1 << 10
)

// ErrNoHeader is wrapped by the error of NewReader when the first line is not the header
// of a history file.
var ErrNoHeader = errors.New("no header")

// Reader reads a history file. Its errors name the line and the field.
type Reader struct {
	Header Header

	in      *bufio.Scanner
	longest int // the maximum length of a line, in bytes
	line    int
	records int
	parse   lineParser
	c       Commit
	writes  []Write
}

// NewReader reads the header. The file may be UTF-8 or UTF-16, with any line endings and with
// blank lines.
func NewReader(r io.Reader) (*Reader, error) { return newReader(r, maxLineBytes) }

func newReader(r io.Reader, longest int) (*Reader, error) {
	fr := &Reader{in: bufio.NewScanner(filling{input.NewReader(r)}), longest: longest}
	fr.in.Buffer(make([]byte, min(1<<16, longest)), longest)
	fr.in.Split(fr.split)
	if !fr.next() {
		if err := fr.readError(); err != nil {
			return nil, err
		}
		return nil, fr.fail(fmt.Errorf("%w (the file is empty)", ErrNoHeader))
	}
	if err := fr.header(); err != nil {
		return nil, fr.fail(err)
	}
	return fr, nil
}

// header reads the first line.
func (r *Reader) header() error {
	p, h := &r.parse, &r.Header
	p.reset(r.in.Bytes())
	seen := map[string]bool{}
	err := p.object(func(name string) (err error) {
		var n uint64
		var level string
		switch name {
		case "history":
			n, err = p.number(math.MaxInt32)
			h.Format = int(n)
		case "protocol":
			h.Protocol, err = p.text()
		case "level":
			if level, err = p.text(); err == nil {
				h.Level, err = ParseLevel(input.Choice(level, levelNames[:]))
			}
		case "seed":
			h.Seed, err = p.number(math.MaxUint64)
		case "base_keys":
			h.BaseKeys, err = p.number(math.MaxUint64)
		case "spec":
			h.Spec, err = p.text()
		default:
			return fmt.Errorf("unknown field %.60q", name)
		}
		if err != nil {
			return fmt.Errorf("field %s: %w", name, err)
		}
		if seen[name] {
			return fmt.Errorf("field %s: given twice", name)
		}
		seen[name] = true
		return nil
	})
	if err == nil {
		err = p.end()
	}
	switch {
	case !seen["history"] && err != nil:
		return fmt.Errorf("%w (%w)", ErrNoHeader, err)
	case !seen["history"]:
		return fmt.Errorf("%w (missing field history)", ErrNoHeader)
	case err != nil:
		return fmt.Errorf("header: %w", err)
	case h.Format != FormatVersion:
		return fmt.Errorf("header: field history: format %d: want %d", h.Format, FormatVersion)
	case !seen["level"]:
		h.Level = Serializable
	}
	return nil
}

// split is like bufio.ScanLines, except that it does not wait for the end of a line that cannot be valid. Input
// such as /dev/zero has no line ends, so the wait could be endless. Instead, split returns the part of the line
// that has arrived, and the parser rejects that part.
func (r *Reader) split(data []byte, atEOF bool) (advance int, line []byte, err error) {
	advance, line, err = bufio.ScanLines(data, atEOF)
	if failed := r.in.Err(); failed != nil && bytes.IndexByte(data, '\n') < 0 {
		return 0, nil, failed // report the read error, not a syntax error in the truncated line
	}
	if advance > 0 || err != nil || len(data) < minPrefixBytes {
		return advance, line, err
	}
	if r.Header.Format == 0 && len(data) >= maxHeaderBytes {
		r.longest = maxHeaderBytes
		return 0, nil, bufio.ErrTooLong
	}
	start := bytes.TrimLeft(data[:minPrefixBytes], " \t")
	if bytes.HasPrefix(start, []byte("{")) {
		return 0, nil, nil
	}
	return len(data), data, nil
}

// next advances to the next line that is not blank. After maxBlankBytes of blank lines it stops at a
// blank line, which the caller rejects. Endless white space therefore cannot hang the reader.
func (r *Reader) next() bool {
	const maxBlankBytes = 1 << 16 // bytes of consecutive blank lines in a history file
	blank := 0
	for r.line++; r.in.Scan(); r.line++ {
		if blank += len(r.in.Bytes()) + 1; blank > maxBlankBytes || len(bytes.TrimSpace(r.in.Bytes())) > 0 {
			return true
		}
	}
	return false
}

// filling is a reader whose Read fills the whole buffer unless an error occurs. A bufio.Scanner searches
// the whole line again after each Read, which would take quadratic time if a long line arrived in small
// pieces.
type filling struct{ io.Reader }

func (f filling) Read(p []byte) (n int, err error) {
	for n < len(p) && err == nil {
		var k int
		k, err = f.Reader.Read(p[n:])
		n += k
	}
	return n, err
}

func (r *Reader) fail(err error) error {
	return fmt.Errorf("history file: line %d: %w", r.line, err)
}

// ReadAll passes every record to sink in order. If it returns an error, sink has received the
// records before the invalid line. It must be called only once.
func (r *Reader) ReadAll(sink Sink) error {
	for r.next() {
		last, err := r.record(sink)
		if err != nil {
			return r.fail(err)
		}
		if last {
			if r.next() {
				return r.fail(errors.New("unexpected data after the trailer"))
			}
			return r.readError()
		}
		r.records++
	}
	if err := r.readError(); err != nil {
		return err
	}
	return fmt.Errorf("history file: truncated after line %d: missing trailer {\"records\":N}", r.line-1)
}

func (r *Reader) readError() error {
	switch err := r.in.Err(); {
	case errors.Is(err, bufio.ErrTooLong):
		return r.fail(fmt.Errorf("the line is longer than %d bytes", r.longest))
	case err != nil:
		return fmt.Errorf("history file: %w", err) // an error from decoding the text already has the line number
	}
	return nil
}

// These bits stand for the JSON fields of a record's line; see rawRecord.has.
const (
	fieldCommit = 1 << iota
	fieldAbort
	fieldInstall
	fieldRecords
	fieldRequest
	fieldClient
	fieldClass
	fieldBegin
	fieldEnd
	fieldWrites
	fieldReads
	fieldScans
	fieldShard
	fieldUnfinished
	fieldLevel

	kindFields    = fieldCommit | fieldAbort | fieldInstall | fieldRecords
	commitFields  = fieldCommit | fieldRequest | fieldClient | fieldClass | fieldBegin | fieldEnd | fieldLevel | fieldWrites | fieldReads | fieldScans
	installFields = fieldInstall | fieldShard | fieldWrites
	trailerFields = fieldRecords | fieldUnfinished
)

// rawRecord holds the fields of a line until all are parsed and the type of the record is known.
type rawRecord struct {
	has        int // the fields that are present, as a set of the field bits above
	txn        uint64
	records    uint64
	shard      int64
	count      int64 // the value of "writes" in a commit
	counted    bool  // "writes" is a number, not a list
	unfinished bool
}

// record parses the current line and passes the record to sink. The result last is true if the line is the trailer.
func (r *Reader) record(sink Sink) (last bool, err error) {
	raw := rawRecord{count: WritesUnknown, shard: int64(AllShards)}
	r.c = Commit{Reads: r.c.Reads[:0], Scans: r.c.Scans[:0]}
	r.writes = r.writes[:0]
	r.parse.reset(r.in.Bytes())
	err = r.parse.object(func(name string) error { return r.recordField(name, &raw) })
	if err == nil {
		err = r.parse.end()
	}
	if err != nil {
		return false, err
	}
	allowed := 0
	switch raw.has & kindFields {
	case fieldCommit:
		allowed = commitFields
	case fieldAbort:
		allowed = fieldAbort
	case fieldInstall:
		allowed = installFields
	case fieldRecords:
		allowed = trailerFields
	default:
		return false, errors.New("want exactly one of the fields commit, abort, install, records")
	}
	if raw.has&^allowed != 0 {
		return false, errors.New("a field is not valid for this record type")
	}
	if raw.has&fieldWrites != 0 && raw.counted != (raw.has&fieldCommit != 0) {
		return false, errors.New("field writes: want a number in a commit, a list in an install")
	}
	switch {
	case raw.has&fieldCommit != 0:
		r.c.Txn, r.c.Writes = TxnID(raw.txn), int(raw.count)
		sink.Commit(&r.c)
	case raw.has&fieldAbort != 0:
		sink.Abort(TxnID(raw.txn))
	case raw.has&fieldInstall != 0:
		sink.Install(TxnID(raw.txn), ShardID(raw.shard), r.writes)
	default:
		if raw.records != uint64(r.records) {
			return false, fmt.Errorf("field records: %d does not match the number of records, %d", raw.records, r.records)
		}
		if raw.unfinished {
			sink.MarkUnfinished()
		}
		return true, nil
	}
	return false, nil
}

// recordField parses the value of one field.
func (r *Reader) recordField(name string, raw *rawRecord) (err error) {
	p := &r.parse
	bit := 0
	var n uint64
	switch name {
	case "commit":
		bit = fieldCommit
		raw.txn, err = p.number(math.MaxUint64)
	case "abort":
		bit = fieldAbort
		raw.txn, err = p.number(math.MaxUint64)
	case "install":
		bit = fieldInstall
		raw.txn, err = p.number(math.MaxUint64)
	case "records":
		bit = fieldRecords
		raw.records, err = p.number(math.MaxUint64)
	case "request":
		bit = fieldRequest
		n, err = p.number(math.MaxUint64)
		r.c.Request = RequestID(n)
	case "client":
		bit = fieldClient
		n, err = p.number(math.MaxUint32)
		r.c.Client = uint32(n)
	case "class":
		bit = fieldClass
		n, err = p.number(math.MaxUint16)
		r.c.Class = uint16(n)
	case "begin_ns":
		bit = fieldBegin
		r.c.Begin, err = p.time()
	case "end_ns":
		bit = fieldEnd
		r.c.End, err = p.time()
	case "level":
		bit = fieldLevel
		var level string
		if level, err = p.text(); err == nil {
			r.c.Level, err = ParseLevel(input.Choice(level, levelNames[:]))
		}
	case "writes":
		bit = fieldWrites
		if p.peek() == '[' {
			err = p.array(r.writeItem)
			break
		}
		raw.counted = true
		n, err = p.number(math.MaxInt32)
		raw.count = int64(n)
	case "reads":
		bit = fieldReads
		err = p.array(func() error { return p.readPair(&r.c.Reads) })
	case "scans":
		bit = fieldScans
		err = p.array(r.scanItem)
	case "shard":
		bit = fieldShard
		n, err = p.number(math.MaxInt32 - 1)
		raw.shard = int64(n)
	case "unfinished":
		bit = fieldUnfinished
		raw.unfinished = p.word("true")
		if !raw.unfinished && !p.word("false") {
			err = fmt.Errorf("want true or false, got %s", p.got())
		}
	default:
		return fmt.Errorf("unknown field %.60q", name)
	}
	if err != nil {
		return fmt.Errorf("field %s: %w", name, err)
	}
	if raw.has&bit != 0 {
		return fmt.Errorf("field %s: given twice", name)
	}
	raw.has |= bit
	return nil
}

// writeItem parses one [key, version, value] of an install.
func (r *Reader) writeItem() (err error) {
	p := &r.parse
	var w Write
	var n uint64
	if err = p.want('['); err != nil {
		return err
	}
	if n, err = p.number(math.MaxUint64); err != nil {
		return err
	}
	w.Key = Key(n)
	if err = p.want(','); err != nil {
		return err
	}
	if n, err = p.number(math.MaxInt64); err != nil {
		return err
	}
	w.Version = Version(n)
	if err = p.want(','); err != nil {
		return err
	}
	if p.word("null") {
		w.Tombstone = true
	} else if w.Value, err = p.signed(); err != nil {
		return err
	}
	r.writes = append(r.writes, w)
	return p.want(']')
}

// scanItem parses one scan of a commit.
func (r *Reader) scanItem() error {
	p := &r.parse
	s := Scan{Shard: AllShards}
	seen := 0
	err := p.object(func(name string) (err error) {
		bit := 0
		var n uint64
		switch name {
		case "lo":
			bit = 1
			n, err = p.number(math.MaxUint64)
			s.Lo = Key(n)
		case "hi":
			bit = 2
			n, err = p.number(math.MaxUint64)
			s.Hi = Key(n)
		case "shard":
			bit = 4
			n, err = p.number(math.MaxInt32 - 1)
			s.Shard = ShardID(n)
		case "seen":
			bit = 8
			err = p.array(func() error { return p.readPair(&s.Seen) })
		default:
			return fmt.Errorf("unknown field %.60q", name)
		}
		if err != nil {
			return fmt.Errorf("field %s: %w", name, err)
		}
		if seen&bit != 0 {
			return fmt.Errorf("field %s: given twice", name)
		}
		seen |= bit
		return nil
	})
	if err != nil {
		return err
	}
	if seen&3 != 3 {
		return errors.New("a scan requires the fields lo and hi")
	}
	r.c.Scans = append(r.c.Scans, s)
	return nil
}
