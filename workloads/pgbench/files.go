package pgbench

import (
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"interleave/internal/base/input"
)

// ParseFiles reads a list of scripts with their weights, such as transfer.sql@3+report.sql@1. A
// weight that is not given is 1.
func ParseFiles(list string) ([]File, error) {
	return FindFiles(list, func(string) bool { return false })
}

// FindFiles is ParseFiles for paths that may contain + and @. These characters are separators
// unless a file exists only under the name that includes them.
func FindFiles(list string, exists func(name string) bool) ([]File, error) {
	var files []File
	parts := strings.Split(list, "+")
	if len(parts) > maxScripts {
		return nil, fmt.Errorf("more than the limit of %d scripts", maxScripts)
	}
	found := existing(parts, exists)
	for at := 0; at < len(parts); at += max(found[at].parts, 1) {
		f := found[at].File
		if found[at].parts == 0 {
			var err error
			if f, err = weighted(parts[at]); err != nil {
				return nil, err
			}
		}
		if f.Name == "" {
			return nil, fmt.Errorf("%q is not a file: want FILE[@WEIGHT] joined by +, as in transfer.sql@3+report.sql@1", list)
		}
		if slices.ContainsFunc(files, func(g File) bool { return g.Name == f.Name }) {
			return nil, fmt.Errorf("%q lists %s twice: want it once, with a weight", list, f.Name)
		}
		files = append(files, f)
	}
	return files, nil
}

const (
	maxScripts   = 1000 // scripts of one spec
	maxPathParts = 16   // between the plus signs of one path
)

// match is an existing file that consecutive parts of a list name.
type match struct {
	File
	parts    int
	complete bool // the rest of the list names existing files too
}

// existing returns the shortest match that starts at each part, preferring complete ones.
func existing(parts []string, exists func(string) bool) []match {
	found := make([]match, len(parts)+1)
	found[len(parts)].complete = true
	for at := len(parts) - 1; at >= 0; at-- {
		for n := 1; n <= min(len(parts)-at, maxPathParts) && !found[at].complete; n++ {
			entry := strings.Join(parts[at:at+n], "+")
			f, err := weighted(entry)
			if _, builtin := Builtin(f.Name); err != nil || !builtin && !exists(f.Name) {
				if f = (File{Name: strings.TrimSpace(entry), Weight: 1}); !exists(f.Name) {
					continue
				}
			}
			if complete := found[at+n].complete; complete || found[at].parts == 0 {
				found[at] = match{f, n, complete}
			}
		}
	}
	return found
}

// weighted reads name or name@weight.
func weighted(entry string) (File, error) {
	name := strings.TrimSpace(entry)
	at := strings.LastIndexByte(name, '@')
	if at < 0 || strings.ContainsAny(name[at:], `/\`) {
		return File{Name: name, Weight: 1}, nil
	}
	w, err := strconv.Atoi(name[at+1:])
	if err != nil || w < 0 || w > 1_000_000 {
		return File{}, fmt.Errorf("%q: the weight after @ must be an integer from 0 to 1000000", entry)
	}
	return File{Name: name[:at], Weight: w}, nil
}

// decode normalises the encoding and the line endings of the file's text.
func (f *File) decode() error {
	text, err := input.Decode(f.Name, []byte(f.Text), math.MaxInt32)
	f.Text = string(text)
	return err
}

// Files returns the names of the files that a list of scripts, or a schema, needs.
func Files(param, value string) ([]string, error) {
	if param == SchemaName {
		if value == own {
			return nil, nil
		}
		return []string{value}, nil
	}
	files, err := ParseFiles(value)
	var list []string
	for _, f := range files {
		if _, ok := Builtin(f.Name); !ok {
			list = append(list, f.Name)
		}
	}
	return list, err
}
