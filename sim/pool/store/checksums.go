package store

import (
	"cmp"
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"interleave/internal/base/atomicfile"
	"interleave/internal/base/input"
)

// Checksums writes the SHA-256 of files as sha256sum does.
func Checksums(files map[string]string) string {
	var b strings.Builder
	for _, name := range slices.Sorted(maps.Keys(files)) {
		fmt.Fprintf(&b, "%x  %s\n", sha256.Sum256([]byte(files[name])), name)
	}
	return b.String()
}

// ParseChecksum reads a line of checksums, whose file must be inside the directory.
func ParseChecksum(line string) (sum, name string, ok bool) {
	sum, name, ok = strings.Cut(strings.TrimSuffix(line, "\n"), "  ")
	return sum, name, ok && filepath.IsLocal(name) && name == input.Printable(name)
}

// ReplaceAll makes files those of dir, unless they are. No file there ever contradicts the checksums:
// they are removed before the first write and written last, and one command does this at a time.
func ReplaceAll(dir string, files map[string]string) error {
	held := atomicfile.Lock(dir)
	defer held.Close() // nil is none, which is no fault
	return replaceAll(dir, SumsFile, files)
}

// changedFiles returns the sorted names of the files that dir lacks, or has with other contents.
func changedFiles(dir string, files map[string]string) (changed []string, _ error) {
	for _, name := range slices.Sorted(maps.Keys(files)) {
		old, err := ReadBytes(filepath.Join(dir, filepath.FromSlash(name)))
		var large *input.TooLargeError
		if err != nil && !errors.Is(err, fs.ErrNotExist) && !errors.As(err, &large) {
			return nil, err
		}
		if err != nil || string(old) != files[name] {
			changed = append(changed, name)
		}
	}
	return changed, nil
}

// replaceAll is ReplaceAll for the checksums in sumsFile. REQUIRES: the lock of dir.
func replaceAll(dir, sumsFile string, files map[string]string) error {
	changed, err := changedFiles(dir, files)
	if err != nil || changed == nil {
		return err
	}
	if err := removeChecksums(dir, sumsFile, files); err != nil {
		return err
	}
	// A file that cannot be replaced must not keep the others stale, because commands read some without the checksums.
	for _, name := range changed {
		if name != sumsFile {
			err = cmp.Or(err, writeIn(dir, name, files[name]))
		}
	}
	if err != nil {
		return err
	}
	return writeIn(dir, sumsFile, files[sumsFile])
}

func writeIn(dir, name, text string) error {
	path := filepath.Join(dir, filepath.FromSlash(name))
	if err := os.MkdirAll(filepath.Dir(path), 0o777); err != nil {
		return err
	}
	atomicfile.RemoveAbandoned(filepath.Dir(path))
	return atomicfile.Write(path, atomicfile.OwnPart, text)
}

// removeChecksums removes the checksums of dir, and the unedited figures that they list and keep
// does not. The names of figures depend on the sweep, so they would be left beside the new ones.
// REQUIRES: the lock of dir.
func removeChecksums(dir, sumsFile string, keep map[string]string) error {
	sums, _ := ReadText(filepath.Join(dir, sumsFile)) // an unfinished directory has none
	var stale []string
	for line := range strings.Lines(string(sums)) {
		sum, name, ok := ParseChecksum(line)
		if _, kept := keep[name]; !ok || kept || filepath.Dir(name) != FiguresDir {
			continue
		}
		text, err := ReadBytes(filepath.Join(dir, name))
		if errors.Is(err, atomicfile.ErrBlocked) {
			return err
		}
		if err == nil && fmt.Sprintf("%x", sha256.Sum256(text)) == sum {
			stale = append(stale, name)
		}
	}
	// The checksums go last, because the next command needs them to find a figure that this one cannot remove.
	stale = append(stale, sumsFile)
	if err := atomicfile.CheckClosed(dir, stale...); err != nil {
		return err
	}
	for _, name := range stale {
		if err := atomicfile.Remove(filepath.Join(dir, name)); err != nil {
			return err
		}
	}
	return nil
}
