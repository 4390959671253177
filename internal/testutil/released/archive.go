package released

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"strings"
	"sync"
	"testing/fstest"
)

// An archive has the files of one release. Those of the manual are most of the bytes, and only slow tests need them. They
// therefore come last in the tar file, and are decompressed on demand.
type archive struct {
	samples fs.FS
	manual  func() (fs.FS, error)
}

func readArchive(version string, compressed []byte) (*archive, error) {
	stream, err := gzip.NewReader(bytes.NewReader(compressed))
	if err != nil {
		return nil, err
	}
	entries := tar.NewReader(stream)
	next, err := entries.Next()

	// readPart reads the files of a directory, up to the end of the archive or the first name that ends the part.
	readPart := func(dir string, ends func(name string) bool) (fs.FS, error) {
		files := fstest.MapFS{}
		for ; err == nil && !ends(next.Name); next, err = entries.Next() {
			name, inside := strings.CutPrefix(next.Name, dir)
			if !inside || next.Typeflag != tar.TypeReg {
				return nil, fmt.Errorf("unexpected entry %s: want a file in %s", next.Name, dir)
			}
			files[name] = &fstest.MapFile{Data: make([]byte, next.Size)}
			if _, err := io.ReadFull(entries, files[name].Data); err != nil {
				return nil, err
			}
		}
		switch {
		case err != nil && !errors.Is(err, io.EOF):
			return nil, err
		case len(files) == 0:
			return nil, fmt.Errorf("no files in %s", dir)
		default:
			return files, nil
		}
	}

	manualDir := version + "/manual/"
	samples, samplesErr := readPart(version+"/", func(name string) bool { return strings.HasPrefix(name, manualDir) })
	if samplesErr != nil {
		return nil, samplesErr
	}
	manual := sync.OnceValues(func() (fs.FS, error) { return readPart(manualDir, func(string) bool { return false }) })
	return &archive{samples, manual}, nil
}
