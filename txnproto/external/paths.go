package external

import (
	"os"
	"path/filepath"
	"strings"
)

// resolved returns an absolute path without symbolic links, as far as it exists.
func resolved(path string) string {
	if dir, err := os.Getwd(); err == nil && !filepath.IsAbs(path) {
		// Abs would apply ".." to a working directory that may itself pass through a link.
		path = filepath.Join(resolved(dir), path)
	}
	if target, err := filepath.EvalSymlinks(path); err == nil {
		return target
	}
	if dir := filepath.Dir(path); dir != path {
		return filepath.Join(resolved(dir), filepath.Base(path))
	}
	return path
}

// directoriesOf returns the directory of a program and, if the program is a symbolic link, that of its target.
func directoriesOf(program string) []string {
	dirs := []string{filepath.Dir(program)}
	if info, err := os.Lstat(program); err == nil && info.Mode()&os.ModeSymlink != 0 {
		dirs = append(dirs, filepath.Dir(resolved(program)))
	}
	return dirs
}

// beside returns the file that a program means by a path.
func beside(program, path string) (file string) {
	if filepath.IsAbs(path) {
		return path
	}
	for _, dir := range directoriesOf(program) {
		file = filepath.Join(dir, path)
		if _, err := os.Stat(file); err == nil {
			break
		}
	}
	return file
}

// nameBelow returns the path of a file relative to the directory of a program, with slashes. It returns "" if the file is
// elsewhere, or links to one that is.
func nameBelow(program, file string) string {
	for _, dir := range directoriesOf(program) {
		name, err := filepath.Rel(resolved(dir), resolved(file))
		if err != nil || !filepath.IsLocal(name) {
			continue
		}
		if link, err := filepath.Rel(dir, file); err == nil && filepath.IsLocal(link) {
			name = link // The program knows it by this name.
		}
		return filepath.ToSlash(name)
	}
	return ""
}

// stem returns a path without its extension.
func stem(path string) string { return strings.TrimSuffix(path, filepath.Ext(path)) }

// asOperand keeps a relative path from being taken for an option, or for a program on the PATH.
func asOperand(path string) string {
	if filepath.IsLocal(path) {
		return "." + string(filepath.Separator) + filepath.Clean(path)
	}
	return path
}

func sameFile(a, b string) bool {
	x, errX := os.Stat(a)
	y, errY := os.Stat(b)
	return errX == nil && errY == nil && os.SameFile(x, y)
}
