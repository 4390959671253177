package cli

import (
	"fmt"
	"io"
	"os"

	"interleave/internal/base/atomicfile"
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

// writeFile atomically writes an output file. An error begins with the flag that requested the file.
func writeFile(flag, path, text string) error {
	if err := atomicfile.Write(path, atomicfile.OwnPart, text); err != nil {
		return fmt.Errorf("%s: %w", flag, err)
	}
	return nil
}

// checkWritable returns an error if the output file of a flag cannot be written. An empty path means
// that the flag was not given.
func checkWritable(flag, path string) error {
	if path == "" {
		return nil
	}
	return atomicfile.CheckWritable(flag, path)
}
