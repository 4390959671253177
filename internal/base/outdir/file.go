package outdir

import (
	"cmp"
	"crypto/sha256"
	"errors"
	"fmt"
	"hash"
	"io"
	"path/filepath"
	"time"

	"interleave/internal/base/atomicfile"
)

// File is an output that a flag names by itself, and that is written as a stream. The rule applies in the directory that
// contains it. If its name is a link, that is the directory of the target, and the link stays.
type File struct {
	file *atomicfile.File
	path string
	hash hash.Hash
}

// recordedName differs from the name that Dir.Write records. A mistyped flag therefore cannot replace a part of a stored
// experiment, although this program wrote that too.
func recordedName(path string) string { return "./" + filepath.Base(path) }

// Create starts a file, under the temporary name for part.
func Create(path, part string) (*File, error) {
	path = atomicfile.BehindLinks(path)
	file, err := atomicfile.Create(path, part)
	return &File{file, path, sha256.New()}, err
}

// Writer returns the writer for the file's content.
func (f *File) Writer() io.Writer { return io.MultiWriter(f.file.Writer(), f.hash) }

// Commit gives the complete file its name. log may be nil.
func (f *File) Commit(log io.Writer) error {
	if err := f.file.Flush(); err != nil { // A full disk must not displace the old file.
		return err
	}
	d := openShared(filepath.Dir(f.path), log)
	defer d.Close()
	return d.Replace(map[string]Sum{recordedName(f.path): Sum(fmt.Sprintf("%x", f.hash.Sum(nil)))}, f.file.Commit)
}

// lockPatience is far longer than a command holds the lock of a directory.
var lockPatience = 5 * time.Second

// openShared is Open for a directory that is not ours, and that a script may have locked for good, as with flock(1).
func openShared(dir string, log io.Writer) *Dir {
	held, err := atomicfile.TryLock(dir)
	for waited, step := time.Duration(0), 10*time.Millisecond; errors.Is(err, atomicfile.ErrLocked) && waited < lockPatience; waited += step {
		time.Sleep(step)
		held, err = atomicfile.TryLock(dir)
	}
	return &Dir{dir, cmp.Or(log, io.Discard), held}
}

// Discard removes the file unless it was committed.
func (f *File) Discard() { f.file.Discard() }

// WriteFile writes a whole File.
func WriteFile(path string, log io.Writer, text string) error {
	f, err := Create(path, atomicfile.OwnPart)
	if err != nil {
		return err
	}
	defer f.Discard()
	_, _ = io.WriteString(f.Writer(), text) // Commit returns the error.
	return f.Commit(log)
}

// IsForeign reports whether a File at path would displace one that this program did not write, or that was edited.
func IsForeign(path string) bool {
	path = atomicfile.BehindLinks(path)
	d, name := &Dir{Path: filepath.Dir(path)}, recordedName(path)
	if !Exists(d.Path, name) {
		return false
	}
	sum, _ := SumOfFile(path) // An unreadable file is foreign.
	return sum == "" || sum != SumOf("") && sum != d.readRecord().sums[name]
}
