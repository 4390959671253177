package cli

import (
	"io"
	"os"

	"interleave/internal/base/input"
)

// openInput opens a file. The name "-" means stdin.
func openInput(file string, stdin io.Reader) (io.ReadCloser, error) {
	if file == "-" {
		return io.NopCloser(stdin), nil
	}
	return os.Open(file)
}

// readInput returns the decoded text of a file. The name "-" means stdin. A file of more than limit
// bytes is an error.
func readInput(file string, stdin io.Reader, limit int64) ([]byte, error) {
	f, err := openInput(file, stdin)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	return input.Read(file, f, limit)
}
