// Package outdir applies the one rule for the files that a command replaces or removes: it may destroy only what this
// program wrote and nobody has edited. Anything else first moves to the subdirectory [Previous]. If that is impossible, the
// operation fails.
//
// A hidden record in the directory has the checksum of each file that was written there. It is updated after the files,
// so a record that is lost or outdated costs only a needless copy.
package outdir

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"interleave/internal/base/atomicfile"
	"interleave/internal/base/input"
)

// Previous is the subdirectory that receives what a command would otherwise destroy. Nothing in it is ever replaced or removed.
const Previous = "previous"

// editedLabel names the subdirectories of Previous that have users' files.
const editedLabel = "edited"

// Dir is a directory that is locked against other commands. The names of its files are separated by slashes.
type Dir struct {
	Path string
	log  io.Writer
	held *os.File
}

// Open waits for the lock of an existing directory. Notes on moved files go to log, which may be nil.
func Open(dir string, log io.Writer) *Dir {
	return &Dir{dir, cmp.Or(log, io.Discard), atomicfile.Lock(dir)}
}

// Close releases the lock.
func (d *Dir) Close() { _ = d.held.Close() }

func (d *Dir) file(name string) string { return filepath.Join(d.Path, filepath.FromSlash(name)) }

// Write opens a directory, and writes files to it.
func Write(dir string, log io.Writer, files map[string]string) error {
	d := Open(dir, log)
	defer d.Close()
	return d.Write(files)
}

// Write writes files, each atomically. One that cannot be written does not keep the others stale.
func (d *Dir) Write(files map[string]string) error {
	sums := map[string]Sum{}
	for name, text := range files { // order: into a map
		sums[name] = SumOf(text)
	}
	return d.Replace(sums, func() (err error) {
		swept := map[string]bool{}
		for _, name := range slices.Sorted(maps.Keys(files)) {
			if parent := filepath.Dir(d.file(name)); !swept[parent] {
				swept[parent] = true
				err = cmp.Or(err, os.MkdirAll(parent, 0o777))
				atomicfile.RemoveAbandoned(parent)
			}
			err = cmp.Or(err, atomicfile.Write(d.file(name), atomicfile.OwnPart, files[name]))
		}
		return err
	})
}

// Remove removes files in order. They need not exist.
func (d *Dir) Remove(names ...string) error {
	sums := map[string]Sum{}
	for _, name := range names {
		sums[name] = ""
	}
	return d.Replace(sums, func() error {
		for _, name := range names {
			if err := atomicfile.Remove(d.file(name)); err != nil {
				return err
			}
		}
		return nil
	})
}

// Replace applies the rule to the files that change is about to write or remove, and then calls it. sums has their new
// checksums, which are "" for a removal.
func (d *Dir) Replace(sums map[string]Sum, change func() error) error {
	written := d.readRecord()
	var foreign []string
	for _, name := range slices.Sorted(maps.Keys(sums)) {
		if lost, err := d.wouldLose(name, written.sums[name], sums[name]); err != nil {
			return err
		} else if lost {
			foreign = append(foreign, path.Clean(name))
		}
	}
	if err := d.preserve(foreign...); err != nil {
		return err
	}
	err := change()
	for name, sum := range sums { // order: into a map
		if err == nil || d.has(name, sum) {
			written.sums[name] = sum
		}
	}
	d.writeRecord(written)
	return err
}

// wouldLose reports whether a file has contents other than the expendable ones, of which Previous has no copy.
func (d *Dir) wouldLose(name string, expendable ...Sum) (bool, error) {
	entry, err := os.Lstat(d.file(name))
	if err != nil {
		return false, nil // If it cannot be reached, it cannot be replaced either.
	}
	sum, err := SumOfFile(d.file(name))
	switch {
	case errors.Is(err, fs.ErrNotExist): // a link to nothing
		return true, nil
	case err != nil:
		return false, err
	case sum == SumOf(""), slices.Contains(expendable, sum): // Scripts reserve a name with an empty file.
		return false, nil
	case !entry.Mode().IsRegular(): // A write would go through the link.
		return true, nil
	}
	archives, _ := os.ReadDir(d.file(Previous)) // Mostly, there is none.
	return !slices.ContainsFunc(archives, func(a fs.DirEntry) bool {
		kept := filepath.Join(Previous, a.Name(), name)
		info, err := os.Lstat(d.file(kept))
		return err == nil && info.Mode().IsRegular() && info.Size() == entry.Size() && !os.SameFile(info, entry) && d.has(kept, sum)
	}), nil
}

func (d *Dir) has(name string, sum Sum) bool {
	found, err := SumOfFile(d.file(name))
	return err == nil && found == sum
}

func (d *Dir) preserve(names ...string) error {
	if len(names) == 0 {
		return nil
	}
	const maxListed = 5
	list := input.Printable(strings.Join(names[:min(len(names), maxListed)], ", "))
	if len(names) > maxListed {
		list += fmt.Sprintf(" and %d more", len(names)-maxListed)
	}
	to, err := d.Archive(editedLabel, names, nil)
	if err != nil {
		return fmt.Errorf("cannot preserve %s: %w", list, atomicfile.WithAdvice(err, "want another place for the output"))
	}
	fmt.Fprintf(d.log, "simulate: note: moved your %s to %s\n", list, input.Printable(to))
	return nil
}

// Archive moves files, in order, to a subdirectory of Previous in which they replace nothing, and returns its path. That
// is named after label. It also gets the files of context, and is not shared with archives that have another context.
func (d *Dir) Archive(label string, names []string, context map[string][]byte) (string, error) {
	if err := atomicfile.CheckClosed(d.Path, names...); err != nil {
		return "", err
	}
	isTaken := func(to string) bool {
		for name, text := range context { // order: any will do
			if other, _ := os.ReadFile(filepath.Join(to, name)); Exists(to, name) && !bytes.Equal(other, text) {
				return true
			}
		}
		return slices.ContainsFunc(names, func(name string) bool { return Exists(to, name) })
	}
	base := filepath.Join(d.Path, Previous, label)
	to := base
	for n := 2; isTaken(to); n++ {
		to = fmt.Sprint(base, "-", n)
	}
	for _, name := range append(slices.Sorted(maps.Keys(context)), names...) {
		if err := os.MkdirAll(filepath.Dir(filepath.Join(to, name)), 0o777); err != nil {
			return "", err
		}
	}
	for name, text := range context { // order: each has its own file
		if err := atomicfile.Write(filepath.Join(to, name), atomicfile.OwnPart, string(text)); err != nil {
			return "", err
		}
	}
	for _, name := range names {
		// On a file system without locks, another command may have moved the file.
		if err := atomicfile.Rename(d.file(name), filepath.Join(to, name)); err != nil && Exists(d.Path, name) {
			return "", err
		}
	}
	return to, nil
}

// Exists reports whether dir has an entry of that name.
func Exists(dir, name string) bool {
	_, err := os.Lstat(filepath.Join(dir, name))
	return err == nil
}
