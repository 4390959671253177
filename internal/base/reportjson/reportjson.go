// Package reportjson writes and reads the JSON reports of tune and sensitivity, which have a format_version.
package reportjson

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
)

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

// DecodingError rewords an error of package json for users.
func DecodingError(err error) error {
	if mismatch, ok := errors.AsType[*json.UnmarshalTypeError](err); ok {
		return fmt.Errorf("%s: unexpected %s", mismatch.Field, mismatch.Value)
	}
	return fmt.Errorf("invalid JSON: %w", err)
}
