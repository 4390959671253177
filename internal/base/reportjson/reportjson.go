// Package reportjson writes and reads the JSON reports of tune, sensitivity and calibrate, which have a format_version.
// Result files are decoded by the same rules.
package reportjson

import (
	"bytes"
	"encoding/json"
	"encoding/json/jsontext"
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
	if err := Decode(text, &version); err != nil {
		return err
	}
	if version.Format < 1 || version.Format > latest {
		return fmt.Errorf("unsupported format_version %d: want 1 to %d; upgrade Interleave to read a newer format", version.Format, latest)
	}
	return Decode(text, report)
}

// CheckMagnitudes refuses numbers that no run produces, and that no axis can be scaled to. REQUIRES: Read has accepted the text.
func CheckMagnitudes(text []byte) error {
	for d := NewDecoder(bytes.NewReader(text)); ; {
		token, err := d.ReadToken()
		if err != nil { // the end of the text
			return nil
		}
		if token.Kind() != jsontext.KindNumber {
			continue
		}
		if x, err := token.Float(); err != nil || x != 0 && (math.Abs(x) > 1e100 || math.Abs(x) < 1e-100) {
			return fmt.Errorf("the number %.40s is out of range", token)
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
