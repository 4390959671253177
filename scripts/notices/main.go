// Command notices writes THIRD_PARTY_NOTICES: the licences of the modules that are
// linked into the command, which whoever passes it on must pass on too.
//
//	go generate ./scripts/notices
//
// The file covers Linux, macOS and Windows on amd64 and arm64 together, so that it is the
// same wherever it is written.
package main

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
)

//go:generate go run . ../../THIRD_PARTY_NOTICES

// linked is the command whose modules are wanted, from this directory.
const linked = "../../cmd/simulate"

// goAuthors is a module with the licence of the Go standard library, whose own file not
// every installation of Go has.
const goAuthors = "golang.org/x/sys"

// module is a module that is linked, with its directory in the module cache.
type module struct{ path, version, dir string }

func main() {
	if len(os.Args) != 2 {
		fmt.Fprintln(os.Stderr, "notices: want the name of the file to write")
		os.Exit(2)
	}
	text, err := notices()
	// Writing the same text again would invalidate the cached results of the tests that read it.
	if old, _ := os.ReadFile(os.Args[1]); err == nil && !bytes.Equal(old, text) {
		err = os.WriteFile(os.Args[1], text, 0o644)
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "notices:", err)
		os.Exit(1)
	}
}

func notices() ([]byte, error) {
	modules, err := linkedModules()
	if err != nil {
		return nil, err
	}
	var out bytes.Buffer
	out.WriteString("The command simulate contains, beside Interleave itself, the following software under\nthe following licences. Which modules there are depends a little on the system: these\nare those of Linux, macOS and Windows together.\n")
	for _, m := range modules {
		name, text, err := licence(m.dir)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", m.path, err)
		}
		if m.path == goAuthors {
			writeNotice(&out, "The Go standard library and runtime", name, "", text)
		}
		source := ""
		if name == "MPL-2.0" {
			source = fmt.Sprintf("Its source is the Go module %s, unchanged:\ngo mod download %s@%s\n", m.path, m.path, m.version)
		}
		writeNotice(&out, m.path+" "+m.version, name, source, text)
	}
	writeNotice(&out, "Pyodide, in a program that contains the static web UI", "MPL-2.0", "", "The web UI has its notice, as python/NOTICE.txt.")
	return out.Bytes(), nil
}

func writeNotice(out *bytes.Buffer, what, licence, source, text string) {
	fmt.Fprintf(out, "\n%s\n%s\nLicence: %s\n%s\n%s\n", strings.Repeat("=", 80), what, licence, source, text)
}

// linkedModules returns the modules of all systems, in order of their paths.
func linkedModules() ([]module, error) {
	var all []module
	for _, system := range []string{"linux", "darwin", "windows"} {
		for _, processor := range []string{"amd64", "arm64"} {
			list := exec.Command("go", "list", "-deps", "-f", "{{with .Module}}{{if not .Main}}{{.Path}}\t{{.Version}}\t{{.Dir}}{{end}}{{end}}", linked)
			list.Env = append(os.Environ(), "GOOS="+system, "GOARCH="+processor, "CGO_ENABLED=0", "GOFLAGS=", "GOWORK=off")
			list.Stderr = os.Stderr
			out, err := list.Output()
			if err != nil {
				return nil, fmt.Errorf("go list for %s on %s: %w", system, processor, err)
			}
			for line := range strings.Lines(string(out)) {
				f := strings.Split(strings.TrimSpace(line), "\t")
				if len(f) != 3 {
					return nil, fmt.Errorf("go list says %q: want path, version and directory", line)
				}
				all = append(all, module{f[0], f[1], f[2]})
			}
		}
	}
	slices.SortFunc(all, func(a, b module) int { return cmp.Compare(a.path, b.path) })
	return slices.Compact(all), nil
}

// licence returns the name and the text of the licence files in dir, and of a NOTICE,
// which the Apache licence wants passed on.
func licence(dir string) (name, text string, err error) {
	entries, err := os.ReadDir(dir)
	if err != nil {
		return "", "", err
	}
	var texts []string
	for _, e := range entries {
		file := strings.ToUpper(e.Name())
		if e.IsDir() || !strings.HasPrefix(file, "LICENSE") && !strings.HasPrefix(file, "LICENCE") && !strings.HasPrefix(file, "COPYING") && !strings.HasPrefix(file, "NOTICE") {
			continue
		}
		data, err := os.ReadFile(filepath.Join(dir, e.Name()))
		if err != nil {
			return "", "", err
		}
		texts = append(texts, plain(data))
	}
	text = strings.Join(texts, "\n\n")
	name, err = nameOf(text)
	return name, text, err
}

// plain ends lines in one way, and leaves out blanks at their ends.
func plain(data []byte) string {
	lines := strings.Split(string(data), "\n")
	for i := range lines {
		lines[i] = strings.TrimRight(lines[i], " \t\r")
	}
	return strings.Trim(strings.Join(lines, "\n"), "\n")
}

// nameOf recognizes a licence by words that only it has.
func nameOf(text string) (string, error) {
	words := strings.ToLower(strings.Join(strings.Fields(text), " "))
	for _, l := range []struct{ name, words string }{
		{"MPL-2.0", "mozilla public license, version 2.0"},
		{"Apache-2.0", "apache license version 2.0, january 2004"},
		{"MIT", "permission is hereby granted, free of charge"},
		{"ISC", "for any purpose with or without fee is hereby granted"},
		{"BSD-3-Clause", "neither the name of"},
		{"BSD-3-Clause", "spdx-license-identifier: bsd-3-clause or "}, // We choose the first.
		{"PostgreSQL", "the postgresql global development group permission to use, copy, modify, and distribute this software and its documentation for any purpose, without fee, and without a written agreement is hereby granted"},
	} {
		if strings.Contains(words, l.words) {
			return l.name, nil
		}
	}
	return "", errors.New("unrecognised licence: review it and add it to scripts/notices")
}
