package result

import (
	"bytes"
	"encoding/json"
	"encoding/json/jsontext"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"interleave/internal/base/input"
	"interleave/reports/analysis/settings"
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
	d.json = json.NewDecoder(d)
	err := d.readFile()
	var syntax *json.SyntaxError
	switch {
	case errors.Is(err, io.EOF) && d.json.InputOffset() == 0:
		return nil, errors.New("empty file")
	case errors.Is(err, io.EOF), errors.Is(err, io.ErrUnexpectedEOF):
		return nil, errors.New("truncated JSON")
	case errors.As(err, &syntax):
		return nil, fmt.Errorf("line %d: invalid JSON: %w", d.lineAt(syntax.Offset), err)
	case err != nil:
		return nil, err
	case len(d.file.Runs) == 0:
		return nil, errors.New("no runs found")
	}
	if _, err := d.json.Token(); !errors.Is(err, io.EOF) {
		return nil, errors.New("unexpected data after the results")
	}
	missing := d.file.missingCommands()
	for _, run := range d.file.Runs {
		run.commit = input.Printable(d.file.Commit)
		run.SetMissing(missing)
	}
	return d.file.Runs, nil
}

// resultDecoder reads one run at a time, so a wrong or endless file fails early.
type resultDecoder struct {
	text  io.Reader
	json  *json.Decoder
	read  int64 // the number of bytes read from text so far
	lines int   // the number of line ends among them
	start int64 // offset of the current list element
	file  File
}

// Read feeds the JSON decoder and enforces the size limits. It fills p completely if it can, because the decoder
// rescans white space after each read.
func (d *resultDecoder) Read(p []byte) (int, error) {
	left := d.start + maxRunBytes - d.read
	if left <= 0 {
		return 0, fmt.Errorf("run %d is %w", len(d.file.Runs)+1, &input.TooLargeError{Limit: maxRunBytes})
	}
	n, err := io.ReadFull(d.text, p[:min(int64(len(p)), left)])
	d.read += int64(n)
	d.lines += bytes.Count(p[:n], []byte{'\n'})
	if errors.Is(err, io.ErrUnexpectedEOF) {
		err = io.EOF
	}
	return n, err
}

// lineAt returns the line number of the byte at offset, which counts from 1. REQUIRES: the JSON decoder has not consumed that byte.
func (d *resultDecoder) lineAt(offset int64) int {
	unread, _ := io.ReadAll(d.json.Buffered()) // It reads from memory.
	later := min(int64(len(unread)), d.read-offset+1)
	return 1 + d.lines - bytes.Count(unread[int64(len(unread))-max(later, 0):], []byte{'\n'})
}

func (d *resultDecoder) readFile() error {
	return d.each('{', "not a JSON object", func() error {
		key, err := d.json.Token()
		if err != nil {
			return err
		}
		switch name, _ := key.(string); strings.ToLower(name) {
		case "version": // written first, since a newer format may change everything else
			err := d.json.Decode(&d.file.Version)
			if d.file.Version > FormatVersion {
				return fmt.Errorf("%w: version %d: want at most %d; upgrade Interleave to read it", ErrNewerFormat, d.file.Version, FormatVersion)
			}
			return inField(name, err)
		case "commit":
			return inField(name, d.json.Decode(&d.file.Commit))
		case "unmeasured":
			return inField(name, d.json.Decode(&d.file.Unmeasured))
		case "missing":
			return d.each('[', "missing is not a list", func() error {
				d.file.Missing = append(d.file.Missing, "")
				return inField(name, d.json.Decode(&d.file.Missing[len(d.file.Missing)-1]))
			})
		case "findings":
			return inField(name, d.json.Decode(&d.file.Findings))
		case "runs":
			return d.each('[', "runs is not a list", d.readRun)
		case "over_seeds", "crossovers": // recomputed from the runs
			return d.each('[', name+" is not a list", d.skip)
		default:
			return d.skip()
		}
	})
}

func (d *resultDecoder) skip() error { return d.json.Decode(new(json.RawMessage)) }

// each calls read for every member of the next object or list. Null has no members.
func (d *resultDecoder) each(open json.Delim, mismatch string, read func() error) error {
	if t, err := d.json.Token(); err != nil || t == nil {
		return err
	} else if t != open {
		return errors.New(mismatch)
	}
	for n := 0; d.json.More(); n++ {
		if n == maxFileRuns {
			return fmt.Errorf("more entries than the limit of %d", maxFileRuns)
		}
		if open == '[' {
			d.start = d.json.InputOffset()
		}
		if err := read(); err != nil {
			return err
		}
	}
	_, err := d.json.Token()
	return err
}

func (d *resultDecoder) readRun() error {
	var text json.RawMessage
	if err := d.json.Decode(&text); err != nil {
		return err
	}
	name := fmt.Sprint("run ", len(d.file.Runs)+1)
	if countValues(text) > maxRunValues {
		return fmt.Errorf("%s has more values than the limit of %d", name, maxRunValues)
	}
	names := jsontext.NewDecoder(bytes.NewBuffer(text), jsontext.AllowInvalidUTF8(true))
	if repeated, ok := errors.AsType[*jsontext.SyntacticError](names.SkipValue()); ok { // All other syntax has been checked.
		path := strings.Join(slices.Collect(repeated.JSONPointer.Tokens()), ".")
		return fmt.Errorf("%s, %.80s: the field is given twice", name, input.Printable(path))
	}
	run := &Result{}
	if err := run.UnmarshalJSON(text); err != nil {
		return inField(name, err)
	}
	run.fromFile = true
	if run.Digest == "" || len(run.Spec) == 0 || run.Spec[0] != '{' || len(settings.NamesIn(run.Spec)) == 0 {
		return fmt.Errorf("%s is missing its spec or digest", name)
	}
	// Specs are compared as text, so it must not matter which characters their writer has escaped.
	if respelled := rewriteStrings(run.Spec, func(s string) string { return s }); respelled != nil {
		run.Spec = respelled
	}
	if err := run.checkRanges(); err != nil {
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

// inField describes a type mismatch by its JSON path instead of Go types.
func inField(name string, err error) error {
	var mismatch *json.UnmarshalTypeError
	if !errors.As(err, &mismatch) {
		return err
	}
	if mismatch.Field != "" {
		name += ", " + input.Printable(mismatch.Field)
	}
	return fmt.Errorf("%s: unexpected %.40s", name, mismatch.Value)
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
