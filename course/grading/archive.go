package grading

import (
	"archive/tar"
	"archive/zip"
	"bufio"
	"compress/bzip2"
	"compress/gzip"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path"
	"slices"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding/charmap"

	"interleave/internal/base/lazyregexp"
)

const (
	// maxClassBytes limits the bytes that the archive of a class unpacks to.
	maxClassBytes int64 = 4 << 30
	// maxClassFiles limits the files in the archive of a class.
	maxClassFiles = 100_000
	// maxStudentBytes limits the bytes of one student's archives, their contents and the files beside them.
	maxStudentBytes = 100 << 20
	// maxStudentFiles limits the files of one student who has handed in an archive.
	maxStudentFiles = 5000
	// maxNesting limits the levels of archives within each other, for one student.
	maxNesting = 3
	// maxPathDepth limits the levels of directories in an archive.
	maxPathDepth = 32
)

var errLimit = errors.New("beyond the limit")

// archiveSuffix also matches formats that cannot be unpacked, so that their owners get a row which says so.
var archiveSuffix = lazyregexp.New(`(?i)(\.tar)?\.(zip|tar|gz|tgz|bz2|xz|7z|rar)$`)

func isArchive(path string) bool { return archiveSuffix().MatchString(path) }

// An unpacker writes files below one directory, within a budget. It makes only directories and regular files.
type unpacker struct {
	root            *os.Root
	maxBytes, bytes int64
	maxFiles, files int
}

// write creates a file. The budget counts the bytes that arrive, because a header can state any size.
func (u *unpacker) write(name string, mode fs.FileMode, from io.Reader) error {
	if u.files++; u.files > u.maxFiles {
		return fmt.Errorf("the number of files is %w: want at most %d", errLimit, u.maxFiles)
	}
	if err := u.root.MkdirAll(path.Dir(name), 0o700); err != nil {
		return err
	}
	to, err := u.root.OpenFile(name, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600|mode&0o100)
	if err != nil {
		return err
	}
	return errors.Join(u.copy(to, from), to.Close())
}

func (u *unpacker) copy(to io.Writer, from io.Reader) error {
	size, err := io.Copy(to, io.LimitReader(from, u.maxBytes-u.bytes+1))
	if u.bytes += size; u.bytes > u.maxBytes {
		return fmt.Errorf("the size of the files is %w: want at most %d MiB", errLimit, u.maxBytes>>20)
	}
	return err
}

// unpack writes the files of an archive below dir. The contents decide the format, because students rename files.
func (u *unpacker) unpack(archive, dir string) error {
	f, err := os.Open(archive)
	if err != nil {
		return err
	}
	defer f.Close()
	buffered := bufio.NewReader(f)
	head, _ := buffered.Peek(2) // A shorter file is no tar archive either.
	var stream io.Reader = buffered
	switch string(head) {
	case "PK":
		return u.unpackZip(archive, dir)
	case "BZ":
		stream = bzip2.NewReader(buffered)
	case "\x1f\x8b":
		if stream, err = gzip.NewReader(buffered); err != nil {
			return err
		}
	}
	return u.unpackTar(tar.NewReader(stream), dir)
}

func (u *unpacker) unpackZip(archive, dir string) error {
	r, err := zip.OpenReader(archive)
	if err != nil {
		return fmt.Errorf("it is damaged or incomplete: %w", err)
	}
	defer r.Close()
	for _, f := range r.File {
		const encrypted = 1
		name, err := entryName(f.Name, f.Mode())
		switch {
		case err != nil:
			return err
		case name == "":
			continue
		case f.Flags&encrypted != 0:
			return errors.New("it has a password")
		}
		contents, err := f.Open()
		if err == nil {
			err = errors.Join(u.write(path.Join(dir, name), f.Mode(), contents), contents.Close())
		}
		if err != nil {
			return err
		}
	}
	return nil
}

func (u *unpacker) unpackTar(r *tar.Reader, dir string) error {
	for isFirst := true; ; isFirst = false {
		h, err := r.Next()
		switch {
		case errors.Is(err, io.EOF):
			return nil
		case err != nil && isFirst:
			return errors.New("its format is not supported: want .zip, .tar, .tar.gz or .tar.bz2")
		case err != nil:
			return fmt.Errorf("it is damaged or incomplete: %w", err)
		}
		name, err := entryName(h.Name, h.FileInfo().Mode())
		if err != nil {
			return err
		}
		if isFile := h.Typeflag == tar.TypeReg; isFile && name != "" {
			err = u.write(path.Join(dir, name), h.FileInfo().Mode(), r)
		} else { // To skip an entry means to decompress it.
			const headerBytes = 512
			u.bytes += headerBytes
			err = u.copy(io.Discard, r)
		}
		if err != nil {
			return err
		}
	}
}

// entryName returns where an entry of an archive belongs, or "" if it is left out.
func entryName(name string, mode fs.FileMode) (string, error) {
	if !utf8.ValidString(name) {
		name, _ = charmap.CodePage437.NewDecoder().String(name) // It is the default of ZIP, and has every byte.
	}
	name = strings.ReplaceAll(name, `\`, "/") // PowerShell writes these.
	if !mode.IsRegular() || strings.HasSuffix(name, "/") {
		return "", nil
	}
	name = path.Clean(name)
	switch parts := strings.Split(name, "/"); {
	case !fs.ValidPath(name):
		return "", fmt.Errorf("its entry %s is outside the archive: want relative paths that stay within it", printable(name))
	case slices.ContainsFunc(parts, isClutter):
		return "", nil
	case len(parts) > maxPathDepth:
		return "", fmt.Errorf("the depth of its directories is %w: want at most %d", errLimit, maxPathDepth)
	default:
		return name, nil
	}
}
