// Command archive packs a built simulate command for scripts/release:
//
//	go run ./scripts/archive NAME.tar.gz|NAME.zip PROGRAM
//
// The archive holds a directory NAME with the program, the manual and the licences. Its
// bytes depend only on their contents, not on times, owners or the umask.
package main

import (
	"archive/tar"
	"archive/zip"
	"bytes"
	"cmp"
	"compress/gzip"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"
)

// modified is the time of every entry. Zip cannot store the Unix epoch.
var modified = time.Date(2000, 1, 1, 0, 0, 0, 0, time.UTC)

type entry struct {
	name string
	mode fs.FileMode
	data []byte
}

func main() {
	if len(os.Args) != 3 {
		fmt.Fprintln(os.Stderr, "usage: archive NAME.tar.gz|NAME.zip PROGRAM")
		os.Exit(2)
	}
	if err := pack(os.Args[1], os.Args[2], os.DirFS(".")); err != nil {
		fmt.Fprintln(os.Stderr, "archive:", err)
		os.Exit(1)
	}
}

func pack(archive, program string, checkout fs.FS) error {
	write, command := writeTar, "simulate"
	dir, ok := strings.CutSuffix(filepath.Base(archive), ".tar.gz")
	if !ok {
		write, command = writeZip, "simulate.exe"
		if dir, ok = strings.CutSuffix(dir, ".zip"); !ok {
			return fmt.Errorf("%s: want a name that ends in .tar.gz or .zip", archive)
		}
	}
	data, err := os.ReadFile(program)
	if err != nil {
		return err
	}
	entries := []entry{{dir + "/" + command, 0o755, data}}
	contents, _ := fs.Glob(checkout, "docs/*.*")
	manual, _ := fs.Glob(checkout, "docs/*/*.*")
	examples, _ := fs.Glob(checkout, "examples/*.*")
	for _, name := range append(slices.Concat(contents, manual, examples), "README.md", "ARCHITECTURE.md", "CHANGELOG.md", "CONTRIBUTING.md", "CITATION.cff", "LICENSE", "THIRD_PARTY_NOTICES") {
		if data, err = fs.ReadFile(checkout, name); err != nil {
			return err
		}
		entries = append(entries, entry{dir + "/" + name, 0o644, data})
	}
	var packed bytes.Buffer
	if err := write(&packed, entries); err != nil {
		return err
	}
	return os.WriteFile(archive, packed.Bytes(), 0o666)
}

func writeTar(out io.Writer, entries []entry) error {
	compressed := gzip.NewWriter(out)
	w := tar.NewWriter(compressed)
	for _, e := range entries {
		if err := w.WriteHeader(&tar.Header{Name: e.name, Mode: int64(e.mode), Size: int64(len(e.data)), ModTime: modified}); err != nil {
			return err
		}
		if _, err := w.Write(e.data); err != nil {
			return err
		}
	}
	return cmp.Or(w.Close(), compressed.Close())
}

func writeZip(out io.Writer, entries []entry) error {
	w := zip.NewWriter(out)
	for _, e := range entries {
		header := &zip.FileHeader{Name: e.name, Method: zip.Deflate, Modified: modified}
		header.SetMode(e.mode)
		f, err := w.CreateHeader(header)
		if err != nil {
			return err
		}
		if _, err := f.Write(e.data); err != nil {
			return err
		}
	}
	return w.Close()
}
