package grading

import (
	"crypto/sha256"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"unicode"

	"interleave/internal/base/input"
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

// wordsOf returns the identifiers in a text file.
func wordsOf(path string) map[string]bool {
	const maxBytes = 1 << 20
	words := map[string]bool{}
	if info, err := os.Stat(path); err != nil || !info.Mode().IsRegular() {
		return words
	}
	text, _ := input.ReadFile(path, maxBytes) // Any other file has none.
	for word := range strings.FieldsFuncSeq(string(text), func(c rune) bool { return c != '_' && !unicode.IsLetter(c) && !unicode.IsDigit(c) }) {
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

func isPackage(dir string) bool {
	entries, _ := os.ReadDir(dir) // Then it is none.
	return slices.ContainsFunc(entries, func(e fs.DirEntry) bool { return external.IsSource(e.Name()) })
}

// digest changes with the contents of the submission.
func (s *Submission) digest() string {
	sum := sha256.New()
	for _, path := range s.files {
		fmt.Fprintf(sum, "\x00%s\x00", path)
		if f, err := os.Open(path); err == nil {
			_, _ = io.Copy(sum, f) // A file that cannot be read fails the submission.
			_ = f.Close()
		}
	}
	return fmt.Sprintf("%x", sum.Sum(nil))
}
