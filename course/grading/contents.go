package grading

import (
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"unicode"

	"interleave/internal/base/input"
	"interleave/internal/base/outdir"
	"interleave/txnproto/external"
)

// filesBelow returns the regular files of a directory, or a file itself. It follows only links to files in the directory, because
// any other could be to another student's.
func filesBelow(dir string) (files []string) {
	if info, err := os.Stat(dir); err == nil && info.Mode().IsRegular() {
		return []string{dir}
	}
	root, err := os.OpenRoot(dir)
	if err != nil {
		return nil // What cannot be read cannot be loaded.
	}
	defer root.Close()
	_ = fs.WalkDir(root.FS(), ".", func(name string, e fs.DirEntry, _ error) error { // Likewise.
		clutter := name != "." && isClutter(e.Name())
		if info, err := root.Stat(name); err == nil && info.Mode().IsRegular() && !clutter {
			files = append(files, filepath.Join(dir, name))
		} else if clutter && e.IsDir() {
			return fs.SkipDir
		}
		return nil
	})
	return files
}

// within returns the name of a path below dir.
func within(dir, path string) string {
	name, _ := filepath.Rel(dir, path) // It is below.
	return name
}

// textOf returns the text of a source, or "" if the file is none.
func textOf(path string) string {
	const maxBytes = 1 << 20
	if info, err := os.Stat(path); err != nil || !info.Mode().IsRegular() {
		return ""
	}
	text, _ := input.ReadFile(path, maxBytes) // Any other file has none.
	return string(text)
}

// wordsOf returns the identifiers in a text file.
func wordsOf(path string) map[string]bool {
	words := map[string]bool{}
	for word := range strings.FieldsFuncSeq(textOf(path), func(c rune) bool { return c != '_' && !unicode.IsLetter(c) && !unicode.IsDigit(c) }) {
		words[word] = true
	}
	return words
}

// withNeighbours returns a file, and the files and packages beside it that it names, directly or not.
func withNeighbours(path string) []string {
	files, dir := []string{path}, filepath.Dir(path)
	neighbours, _ := os.ReadDir(dir) // Then it cannot load them either.
	for i := 0; i < len(files); i++ {
		if !external.IsSource(files[i]) {
			continue
		}
		words := wordsOf(files[i])
		neighbours = slices.DeleteFunc(neighbours, func(e fs.DirEntry) bool {
			isNamed := words[stem(e.Name())] && e.Name() != filepath.Base(path)
			if neighbour := filepath.Join(dir, e.Name()); isNamed && (!e.IsDir() || isPackage(neighbour)) {
				files = append(files, filesBelow(neighbour)...)
			}
			return isNamed
		})
	}
	return files
}

// withHelpers returns a file that is graded by itself, and the code beside it that it names. Its directory may be the grader's, so
// it gets neither data nor another protocol.
func withHelpers(path string) []string {
	return slices.DeleteFunc(withNeighbours(path), func(file string) bool {
		return file != path && (!external.IsSource(file) && !isHeader(file) || wordsOf(file)["Controller"])
	})
}

func isHeader(path string) bool { return slices.Contains([]string{".h", ".hpp"}, filepath.Ext(path)) }

func isPackage(dir string) bool {
	entries, _ := os.ReadDir(dir) // Then it is none.
	return slices.ContainsFunc(entries, func(e fs.DirEntry) bool { return external.IsSource(e.Name()) })
}

func sumOf(path string) outdir.Sum {
	sum, _ := outdir.SumOfFile(path) // A file that cannot be read cannot be graded.
	return sum
}

// digest changes with the contents of the submission, but not with the place of a copy.
func (s *Submission) digest() outdir.Sum {
	text := []byte(s.withoutTemporary(s.file))
	for _, path := range s.files {
		text = fmt.Appendf(text, "\x00%s\x00%s", within(s.root, path), sumOf(path))
	}
	return outdir.SumOf(string(text))
}
