// Package input turns files and typed values into the plain UTF-8 text that parsers expect.
// Every file that a user supplies is read through NewReader, or through Read, ReadFile or Decode,
// which build on it.
package input

import (
	"bytes"
	"fmt"
	"io"
	"os"
)

// TooLargeError reports a file whose decoded text exceeds the limit for its kind.
type TooLargeError struct {
	Limit int64 // bytes
}

// Error implements error.
func (e *TooLargeError) Error() string {
	size := fmt.Sprintf("%d bytes", e.Limit)
	for i, unit := range []string{"KiB", "MiB", "GiB"} {
		if n := int64(1) << (10 * (i + 1)); e.Limit%n == 0 {
			size = fmt.Sprintf("%d %s", e.Limit/n, unit)
		}
	}
	return "larger than the limit of " + size
}

// Read returns the decoded text of r, or a *TooLargeError if it exceeds limit bytes. Errors
// begin with name.
func Read(name string, r io.Reader, limit int64) ([]byte, error) {
	text, err := io.ReadAll(io.LimitReader(NewReader(r), limit+1))
	if err == nil && int64(len(text)) > limit {
		err = &TooLargeError{limit}
	}
	if path, ok := err.(*os.PathError); ok {
		err = path.Err // its message would repeat the name
	}
	if err != nil {
		return nil, fmt.Errorf("%s: %w", name, err)
	}
	return text, nil
}

// ReadFile is Read for a file on disk.
func ReadFile(name string, limit int64) ([]byte, error) {
	f, err := os.Open(name)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	return Read(name, f, limit)
}

// Decode is Read for content in memory. Decoding a text again does not change it.
func Decode(name string, data []byte, limit int64) ([]byte, error) {
	return Read(name, bytes.NewReader(data), limit)
}
