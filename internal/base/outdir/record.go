package outdir

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"os"
	"slices"
	"strconv"
	"strings"

	"interleave/internal/base/atomicfile"
	"interleave/internal/base/input"
)

// RecordFile has the checksums of the files that this program wrote in a directory.
const RecordFile = ".simulate-written"

const (
	recordHeader   = "# simulate wrote these files, and replaces them without a copy while they have these checksums.\n"
	maxRecordBytes = 64 << 20
)

// Sum is a SHA-256 in hexadecimal.
type Sum string

// SumOf returns the checksum of a text.
func SumOf(text string) Sum { return Sum(fmt.Sprintf("%x", sha256.Sum256([]byte(text)))) }

// SumOfFile returns the checksum of a regular file.
func SumOfFile(path string) (Sum, error) {
	if info, err := os.Stat(path); err == nil && !info.Mode().IsRegular() {
		return "", &fs.PathError{Op: "read", Path: path, Err: errors.New("not a regular file")}
	}
	f, err := atomicfile.Read(path, os.Open)
	if err != nil {
		return "", err
	}
	defer f.Close()
	h := sha256.New()
	_, err = io.Copy(h, f)
	return Sum(fmt.Sprintf("%x", h.Sum(nil))), err
}

type record struct {
	name   string
	sums   map[string]Sum
	edited bool // The file has more than sums, so the rule protects it too.
}

func (d *Dir) readRecord() *record {
	r := &record{name: RecordFile, sums: map[string]Sum{}}
	if info, err := os.Stat(d.Path); err == nil && info.Mode()&fs.ModeSticky != 0 { // In /tmp, users cannot replace each other's files.
		r.name += "-" + strconv.Itoa(os.Getuid())
	}
	info, err := os.Lstat(d.file(r.name))
	if err != nil {
		return r
	}
	var text []byte
	if info.Mode().IsRegular() {
		text, _ = input.ReadFile(d.file(r.name), maxRecordBytes) // Without it, every file counts as a user's.
	}
	for line := range strings.Lines(string(text)) {
		sum, quoted, _ := strings.Cut(strings.TrimSpace(line), " ")
		if name, err := strconv.Unquote(quoted); err == nil && len(sum) == 2*sha256.Size {
			r.sums[name] = Sum(sum)
		}
	}
	r.edited = string(text) != r.text()
	return r
}

func (r *record) text() string {
	text := []byte(recordHeader)
	for _, name := range slices.Sorted(maps.Keys(r.sums)) {
		text = fmt.Appendf(text, "%s %q\n", r.sums[name], name)
	}
	return string(text)
}

// writeRecord ignores errors, because the outputs themselves are complete.
func (d *Dir) writeRecord(r *record) {
	if r.edited && d.preserve(r.name) != nil {
		return
	}
	// order: each is judged alone
	maps.DeleteFunc(r.sums, func(name string, sum Sum) bool { return sum == "" || !Exists(d.Path, name) })
	if len(r.sums) == 0 {
		_ = atomicfile.Remove(d.file(r.name))
		return
	}
	_ = atomicfile.Write(d.file(r.name), atomicfile.OwnPart, r.text())
}
