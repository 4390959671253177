package spec

import (
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
)

// inputFiles opens the files that settings name.
type inputFiles struct {
	fsys     fs.FS  // Spec.Files
	specPath string // the spec file being loaded, if any
	notes    *notes
}

// resolve returns the path to open for an input file that a setting names. In a spec file, a
// relative name refers to the spec's directory. A file of that name in the working directory
// takes precedence, because earlier releases looked only there. A spec written on Windows may
// separate directories with backslashes.
func (in *inputFiles) resolve(name string) string {
	if in.specPath == "" || filepath.IsAbs(name) {
		return name
	}
	beside := filepath.Join(filepath.Dir(in.specPath), name)
	here, err := os.Stat(name)
	if err != nil {
		if _, err := os.Stat(beside); err != nil && strings.Contains(name, `\`) {
			return in.resolve(strings.ReplaceAll(name, `\`, "/"))
		}
		return beside
	}
	if there, err := os.Stat(beside); err == nil && !os.SameFile(here, there) {
		in.notes.add(fmt.Sprintf("%s is read from the working directory, although %s also exists", name, beside))
	}
	return name
}

func (in *inputFiles) isFile(name string) bool {
	var info fs.FileInfo
	var err error
	if in.fsys != nil {
		info, err = fs.Stat(in.fsys, name)
	} else {
		info, err = os.Stat(in.resolve(name))
	}
	return err == nil && !info.IsDir()
}

// open opens a file that a setting names.
func (in *inputFiles) open(name string) (fs.File, error) {
	if in.fsys != nil {
		return in.fsys.Open(name)
	}
	return os.Open(in.resolve(name))
}
