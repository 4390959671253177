package result

import (
	"bytes"
	"cmp"
	"encoding/json/jsontext"
	"encoding/json/v2"
	"errors"
	"fmt"
	"io"
	"strconv"
	"strings"

	"interleave/internal/base/input"
	"interleave/internal/base/reportjson"
)

// ErrNewerFormat is the error of ReadJSON for results of a later format than it knows.
var ErrNewerFormat = errors.New("unsupported result format")

// Limits of a result file. A typical run has 12 kB and 500 values; the largest runs are those that include their
// SQL text.
const (
	maxFileRuns  = 100_000  // runs in a result file
	maxRunBytes  = 32 << 20 // bytes of one run in a result file or in --out
	maxRunValues = 500_000  // JSON values of one run in a result file or in --out
)

// ReadJSON reads a result file of this or an earlier release, and returns its runs in the current form. It accepts
// UTF-8 and UTF-16 with any line endings.
func ReadJSON(r io.Reader) ([]*Result, error) {
	d := &resultDecoder{text: input.NewReader(r)}
	d.json = reportjson.NewDecoder(d)
	switch err := d.readFile(); {
	case d.failure != nil:
		return nil, d.failure
	case errors.Is(err, io.EOF):
		return nil, errors.New("empty file")
	case err != nil:
		return nil, inRun(reportjson.Explain(err, d.lineAt))
	case len(d.file.Runs) == 0:
		return nil, errors.New("no runs found")
	}
	if _, err := d.json.ReadToken(); !errors.Is(err, io.EOF) {
		return nil, errors.New("unexpected data after the results")
	}
	missing := d.file.missingCommands()
	for _, run := range d.file.Runs {
		run.commit = input.Printable(d.file.Commit)
		run.SetMissing(missing)
	}
	return d.file.Runs, nil
}

// inRun names the run of a field by its number, in place of its index.
func inRun(err error) error {
	if e, ok := errors.AsType[*reportjson.FieldError](err); ok && len(e.Path) > 2 && e.Path[0] == "runs" {
		index, _ := strconv.Atoi(e.Path[1]) // Only a list of runs is read.
		e.Path = e.Path[2:]
		return fmt.Errorf("run %d, %w", index+1, e)
	}
	return err
}

// resultDecoder reads one run at a time, so a wrong or endless file fails early.
type resultDecoder struct {
	text    io.Reader
	json    *jsontext.Decoder
	read    int64 // the number of bytes read from text so far
	lines   int   // the number of line ends among them
	start   int64 // offset of the current list element
	failure error // why text could not be read, without the wording of the JSON decoder
	file    File
}

// Read feeds the JSON decoder and enforces the size limits.
func (d *resultDecoder) Read(p []byte) (int, error) {
	left := d.start + maxRunBytes - d.read
	if left <= 0 {
		d.failure = fmt.Errorf("run %d is %w", len(d.file.Runs)+1, &input.TooLargeError{Limit: maxRunBytes})
		return 0, d.failure
	}
	n, err := d.text.Read(p[:min(int64(len(p)), left)])
	d.read += int64(n)
	d.lines += bytes.Count(p[:n], []byte{'\n'})
	if !errors.Is(err, io.EOF) {
		d.failure = err
	}
	return n, err
}

// lineAt returns the number of the line that has the byte at offset. REQUIRES: the JSON decoder has not consumed that byte.
func (d *resultDecoder) lineAt(offset int64) int {
	unread := d.json.UnreadBuffer()
	later := min(int64(len(unread)), max(d.read-offset, 0))
	return 1 + d.lines - bytes.Count(unread[int64(len(unread))-later:], []byte{'\n'})
}

func (d *resultDecoder) readFile() error {
	return d.each(jsontext.KindBeginObject, "not a JSON object", func() error {
		key, err := d.json.ReadToken()
		if err != nil {
			return err
		}
		switch name := strings.ToLower(key.String()); name {
		case "version": // written first, since a newer format may change everything else
			err := json.UnmarshalDecode(d.json, &d.file.Version)
			if errors.As(err, new(*json.SemanticError)) { // Other JSON of the program has its release there.
				return errors.New("version is not the number of a result format")
			}
			if d.file.Version > FormatVersion {
				return fmt.Errorf("%w: version %d: want at most %d; upgrade Interleave to read it", ErrNewerFormat, d.file.Version, FormatVersion)
			}
			return err
		case "commit":
			return json.UnmarshalDecode(d.json, &d.file.Commit)
		case "unmeasured":
			return json.UnmarshalDecode(d.json, &d.file.Unmeasured)
		case "missing":
			return d.each(jsontext.KindBeginArray, "missing is not a list", func() error {
				d.file.Missing = append(d.file.Missing, "")
				return json.UnmarshalDecode(d.json, &d.file.Missing[len(d.file.Missing)-1])
			})
		case "findings":
			return json.UnmarshalDecode(d.json, &d.file.Findings)
		case "runs":
			return d.each(jsontext.KindBeginArray, "runs is not a list", d.readRun)
		case "over_seeds", "crossovers": // recomputed from the runs
			return d.each(jsontext.KindBeginArray, name+" is not a list", d.json.SkipValue)
		default:
			return d.json.SkipValue()
		}
	})
}

// each calls read for every member of the next object or list. Null has no members.
func (d *resultDecoder) each(open jsontext.Kind, mismatch string, read func() error) error {
	if t, err := d.json.ReadToken(); err != nil || t.Kind() == jsontext.KindNull {
		return err
	} else if t.Kind() != open {
		return errors.New(mismatch)
	}
	for n := 0; d.json.PeekKind() != jsontext.KindEndObject && d.json.PeekKind() != jsontext.KindEndArray; n++ {
		if n == maxFileRuns {
			return fmt.Errorf("more entries than the limit of %d", maxFileRuns)
		}
		if open == jsontext.KindBeginArray {
			d.start = d.json.InputOffset()
		}
		if err := read(); err != nil {
			return err
		}
	}
	_, err := d.json.ReadToken()
	return err
}

func (d *resultDecoder) readRun() error {
	text, err := d.json.ReadValue()
	if err != nil {
		return err
	}
	name := fmt.Sprint("run ", len(d.file.Runs)+1)
	if countValues(text) > maxRunValues {
		return fmt.Errorf("%s has more values than the limit of %d", name, maxRunValues)
	}
	run := &Result{}
	if err := reportjson.Decode(text, run); err != nil {
		return fmt.Errorf("%s, %w", name, err)
	}
	run.fromFile = true
	// Specs are compared as text, so it must not matter which characters their writer has escaped.
	if respelled := rewriteStrings(run.Spec, func(s string) string { return s }); respelled != nil {
		run.Spec = respelled
	}
	if run.Digest == "" || len(run.Settings().Names()) == 0 {
		return fmt.Errorf("%s is missing its spec or digest", name)
	}
	if run.Committed > 0 || run.Throughput > 0 { // Any other run supports no answer.
		err = reportjson.CheckComplete(text, run)
	}
	if err := cmp.Or(err, run.checkRanges(), run.checkFollowUps()); err != nil {
		return fmt.Errorf("%s, %w", name, err)
	}
	d.file.Runs = append(d.file.Runs, run)
	return nil
}

// checkRanges rejects values that no real run can produce. Statistics and charts are undefined for such values.
func (r *Result) checkRanges() error {
	const maxThroughput = 1e30
	switch n := r.Confidence.Batches; {
	case r.Throughput < 0 || r.Throughput > maxThroughput:
		return fmt.Errorf("throughput: %g is not between 0 and %g", r.Throughput, maxThroughput)
	case r.Standard != nil && len(r.Standard.Responses) > len(r.Classes):
		return fmt.Errorf("standard: %d response times for %d classes", len(r.Standard.Responses), len(r.Classes))
	case r.StarvedCount > 0 && len(r.Classes) == 0:
		return fmt.Errorf("starved_count: %d without classes", r.StarvedCount)
	case n < 0 || n == 1:
		return fmt.Errorf("confidence.batches: %d is neither 0 nor at least 2", n)
	default:
		return r.checkHistograms()
	}
}

// countValues counts the scalars and empty containers in valid JSON. Their number needs its own limit, because a
// value of two bytes can take hundreds of bytes of memory once decoded.
func countValues(text []byte) int {
	n := 1
	for i := 0; i < len(text); i++ {
		switch text[i] {
		case ',':
			n++
		case '"':
			i = closingQuote(text, i)
		}
	}
	return n
}

// closingQuote returns the index of the quote that ends the string starting at text[i]. REQUIRES: valid JSON.
func closingQuote(text []byte, i int) int {
	for i++; text[i] != '"'; i++ {
		if text[i] == '\\' {
			i++
		}
	}
	return i
}
