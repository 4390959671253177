package verify

import (
	"bytes"
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"path/filepath"
	"slices"
	"strings"

	"interleave/internal/base/exit"
	"interleave/internal/base/input"
	"interleave/internal/base/units"
	"interleave/sim/pool/store"
)

// readChecksummed returns a checksum file of dir and the files that it lists, by name. It returns a mismatchError
// if one of them is missing or was changed, or if it does not list the required ones.
func readChecksummed(dir, sumsFile string, required ...string) (map[string]string, error) {
	sums, err := store.ReadText(filepath.Join(dir, sumsFile))
	if errors.Is(err, fs.ErrNotExist) && store.IsSweep(dir) {
		return nil, store.Unfinished(dir, "simulate run")
	} else if errors.Is(err, fs.ErrNotExist) {
		return nil, exit.Badf("%s: %s not found: want the directory of a completed simulate run --out", dir, sumsFile)
	} else if err != nil {
		return nil, exit.Bad(err)
	}
	files := map[string]string{sumsFile: string(sums)}
	for line := range strings.Lines(string(sums)) {
		sum, name, ok := store.ParseChecksum(line)
		if !ok {
			return nil, mismatchf("%s was changed after it was written: invalid checksum line %.200q", sumsFile, input.Printable(strings.Join(strings.Fields(line), " ")))
		}
		text, err := store.ReadBytes(filepath.Join(dir, filepath.FromSlash(name)))
		if errors.Is(err, fs.ErrNotExist) {
			return nil, mismatchf("%s is missing", name)
		} else if err != nil {
			return nil, exit.Bad(err)
		}
		matches := func() bool { return fmt.Sprintf("%x", sha256.Sum256(text)) == sum }
		if !matches() {
			text = bytes.ReplaceAll(text, []byte("\r\n"), []byte("\n")) // Git may have converted the line endings.
			if !matches() {
				return nil, mismatchf("%s was changed after it was written", name)
			}
		}
		files[name] = string(text)
	}
	for _, name := range required {
		if _, listed := files[name]; !listed {
			return nil, unlistedError(sumsFile, name)
		}
	}
	return files, nil
}

func unlistedError(sumsFile, name string) error {
	return mismatchf("%s was changed after it was written: it omits %s", sumsFile, name)
}

// compareFiles compares the stored files with those that this build renders from the stored
// results. It returns the names of the files that another build merely rendered differently; checkData has
// compared the contents of its data.csv.
func (e *experiment) compareFiles(sumsFile string, files, rendered map[string]string) (changed []string, err error) {
	rendered = compressedAsStored(sumsFile, files, rendered)
	e.otherSource = e.otherSource || !sameSources(files, rendered)
	for _, name := range slices.Sorted(maps.Keys(rendered)) {
		stored, listed := files[name]
		switch {
		case !listed && (!e.otherSource || store.Exists(e.dir, name)):
			return nil, unlistedError(sumsFile, name)
		case stored == rendered[name], name == sumsFile:
		case !e.otherSource:
			return nil, mismatchf("%s: the regenerated file differs: %s", name, firstDifferentLine(contentOf(name, stored), contentOf(name, rendered[name])))
		}
	}
	for _, name := range slices.Sorted(maps.Keys(files)) {
		if files[name] != rendered[name] {
			changed = append(changed, name)
		}
	}
	if changed != nil && !e.otherSource {
		return nil, mismatchf("%s was changed after it was written", sumsFile)
	}
	return changed, nil
}

// compressedAsStored returns a copy of the rendered files. Those that differ from the stored ones only in their compression
// have the stored bytes and checksums.
func compressedAsStored(sumsFile string, stored, rendered map[string]string) map[string]string {
	files := maps.Clone(rendered)
	for name, text := range rendered { // order: each file has its own checksum line
		if text == stored[name] || contentOf(name, text) != contentOf(name, stored[name]) {
			continue
		}
		files[name] = stored[name]
		if sums, ok := files[sumsFile]; ok {
			line := func(text string) string { return store.Checksums(map[string]string{name: text}) }
			files[sumsFile] = strings.Replace(sums, line(text), line(stored[name]), 1)
		}
	}
	return files
}

// contentOf returns the text of a file in a form that does not depend on its compression.
func contentOf(name, text string) string {
	if filepath.Ext(name) == ".pdf" {
		return pdfContent(text)
	}
	return text
}

// checksumsMatch is the line on files that were not regenerated.
const checksumsMatch = "all stored files match their checksums\n"

// describeRegenerated returns the lines on so many regenerated files, of which changed were rendered differently.
func describeRegenerated(files int, changed []string) string {
	if changed == nil {
		return units.Plural(files, "file") + " regenerated: identical contents\n"
	}
	return "results unchanged; all stored files match their checksums\n" +
		"not verified, because this build renders them differently:\n" + hanging("  ", strings.Join(changed, ", ")) +
		"to check their numbers, use the build that made them, or simulate report\n"
}

// firstDifferentLine shows the first line in which two texts differ.
func firstDifferentLine(a, b string) string {
	x, y := strings.Split(a, "\n"), strings.Split(b, "\n")
	for i := range min(len(x), len(y)) {
		if x[i] != y[i] {
			return fmt.Sprintf("line %d\n  stored: %.200s\n  now:    %.200s", i+1, input.Printable(x[i]), input.Printable(y[i]))
		}
	}
	return fmt.Sprintf("%d lines stored, %d now", len(x), len(y))
}
