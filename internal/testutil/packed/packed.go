// Package packed makes archives for tests. Each function takes the name and the text of each file in turn. A text that begins
// with "-> " makes a symbolic link.
package packed

import (
	"archive/tar"
	"archive/zip"
	"compress/gzip"
	"io"
	"io/fs"
	"strings"
)

func check(err error) {
	if err != nil {
		panic(err)
	}
}

// Zip returns a ZIP archive.
func Zip(files ...string) string {
	var out strings.Builder
	w := zip.NewWriter(&out)
	for i := 0; i < len(files); i += 2 {
		header := &zip.FileHeader{Name: files[i], Method: zip.Deflate}
		text, isLink := strings.CutPrefix(files[i+1], "-> ")
		if isLink {
			header.SetMode(fs.ModeSymlink | 0o777)
		}
		entry, err := w.CreateHeader(header)
		check(err)
		_, err = io.WriteString(entry, text)
		check(err)
	}
	check(w.Close())
	return out.String()
}

// TarGz returns a tar archive that is compressed with gzip.
func TarGz(files ...string) string {
	var out strings.Builder
	compressor := gzip.NewWriter(&out)
	w := tar.NewWriter(compressor)
	for i := 0; i < len(files); i += 2 {
		if target, isLink := strings.CutPrefix(files[i+1], "-> "); isLink {
			check(w.WriteHeader(&tar.Header{Name: files[i], Typeflag: tar.TypeSymlink, Linkname: target}))
			continue
		}
		check(w.WriteHeader(&tar.Header{Name: files[i], Mode: 0o644, Size: int64(len(files[i+1]))}))
		_, err := io.WriteString(w, files[i+1])
		check(err)
	}
	check(w.Close())
	check(compressor.Close())
	return out.String()
}
