package store

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"path/filepath"
	"slices"
	"strings"

	"interleave/internal/base/atomicfile"
	"interleave/internal/base/input"
	"interleave/internal/base/outdir"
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
func ReplaceAll(dir string, log io.Writer, files map[string]string) error {
	d := outdir.Open(dir, log)
	defer d.Close()
	return replaceAll(d, SumsFile, files)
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

// replaceAll is ReplaceAll for the checksums in sumsFile.
func replaceAll(d *outdir.Dir, sumsFile string, files map[string]string) error {
	changed, err := changedFiles(d.Path, files)
	if err != nil || changed == nil {
		return err
	}
	if err := removeChecksums(d, sumsFile, files); err != nil {
		return err
	}
	others := maps.Clone(files)
	// order: each is judged alone
	maps.DeleteFunc(others, func(name, _ string) bool { return name == sumsFile || !slices.Contains(changed, name) })
	if err := d.Write(others); err != nil {
		return err
	}
	return d.Write(map[string]string{sumsFile: files[sumsFile]})
}

// removeChecksums removes the checksums, and the figures that they list and keep does not. The names of figures
// depend on the sweep, so they would be left beside the new ones.
func removeChecksums(d *outdir.Dir, sumsFile string, keep map[string]string) error {
	sums, _ := ReadText(filepath.Join(d.Path, sumsFile)) // an unfinished directory has none
	var stale []string
	for line := range strings.Lines(string(sums)) {
		_, name, ok := ParseChecksum(line)
		if _, kept := keep[name]; ok && !kept && filepath.Dir(name) == FiguresDir {
			stale = append(stale, name)
		}
	}
	// The checksums go last, because the next command needs them to find a figure that this one cannot remove.
	stale = append(stale, sumsFile)
	if err := atomicfile.CheckClosed(d.Path, stale...); err != nil {
		return err
	}
	return d.Remove(stale...)
}
