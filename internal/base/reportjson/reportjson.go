// Package reportjson writes and reads the JSON reports of tune, sensitivity and calibrate, which have a format_version.
package reportjson

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"math"
)

// MaxBytes bounds the JSON of a report. A search of tune with the default budget takes about 20 kB.
const MaxBytes = 256 << 20

// Write writes a report as indented JSON.
func Write(w io.Writer, report any) error {
	e := json.NewEncoder(w)
	e.SetIndent("", "  ")
	e.SetEscapeHTML(false)
	return e.Encode(report)
}

// Read decodes a report whose format_version is from 1 to latest. implied is the version of a report that states
// none, or 0 if it must state one.
func Read(text []byte, report any, implied, latest int) error {
	// The version is read alone, since a newer format may change the type of any other field.
	version := struct {
		Format int `json:"format_version"`
	}{implied}
	if err := json.Unmarshal(text, &version); err != nil {
		return DecodingError(err)
	}
	if version.Format < 1 || version.Format > latest {
		return fmt.Errorf("unsupported format_version %d: want 1 to %d; upgrade Interleave to read a newer format", version.Format, latest)
	}
	if err := json.Unmarshal(text, report); err != nil {
		return DecodingError(err)
	}
	return nil
}

// CheckMagnitudes refuses numbers that no run produces, and that no axis can be scaled to.
func CheckMagnitudes(text []byte) error {
	d := json.NewDecoder(bytes.NewReader(text))
	for {
		token, err := d.Token()
		if errors.Is(err, io.EOF) {
			return nil
		} else if err != nil {
			return DecodingError(err)
		}
		if x, ok := token.(float64); ok && x != 0 && (math.Abs(x) > 1e100 || math.Abs(x) < 1e-100) {
			return fmt.Errorf("the number %g is out of range", x)
		}
	}
}

// FactsOr returns the facts of a stored report or, if it has none, those that follow from its version.
func FactsOr(facts []string, version string) []string {
	if facts == nil {
		return []string{"simulated", "Interleave " + version}
	}
	return facts
}

// DecodingError rewords an error of package json for users.
func DecodingError(err error) error {
	if mismatch, ok := errors.AsType[*json.UnmarshalTypeError](err); ok {
		return fmt.Errorf("%s: unexpected %s", mismatch.Field, mismatch.Value)
	}
	return fmt.Errorf("invalid JSON: %w", err)
}
