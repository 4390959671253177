package external

import (
	"embed"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
)

//go:embed lib/*.py lib/*.java lib/*.hpp lib/*.cpp
var libraryFiles embed.FS

func libraryFile(name string) string {
	text, err := libraryFiles.ReadFile("lib/" + name)
	if err != nil {
		panic(err)
	}
	return string(text)
}

// language says how to start a protocol in it, and how to run one.
type language struct {
	libraryName, starterName string // in lib
	interpreted              bool   // Its source is what runs, and is in the hash.
	// tool has the names of the program that makes a file run: its interpreter, or its compiler.
	tool        []string
	requirement string // what the user must install to get one
}

var (
	python     = &language{"interleave.py", "starter.py", true, pythonInterpreters(), "Python 3.9 or later"}
	java       = &language{"Controller.java", "Starter.java", true, []string{"javac"}, "a JDK of Java 17 or later"}
	cpp        = &language{"interleave.hpp", "starter.cpp", false, []string{"c++"}, "a C++17 compiler"}
	executable = &language{}
)

func languageOf(path string) *language {
	switch strings.ToLower(filepath.Ext(path)) {
	case ".py":
		return python
	case ".java":
		return java
	case ".cpp", ".cc":
		return cpp
	default:
		return executable
	}
}

// locate returns the path of the file to load, or says why there is none.
func (l *language) locate(path string) (string, error) {
	info, err := os.Stat(path)
	if errors.Is(err, fs.ErrNotExist) && runtime.GOOS == "windows" && filepath.Ext(path) == "" {
		return l.locate(path + ".exe")
	}
	if _, errSource := os.Stat(stem(path) + ".cpp"); err != nil && l == executable && errSource == nil {
		return "", fmt.Errorf("protocol: %s does not exist yet: build it with %s", path, buildCommand(stem(path)+".cpp"))
	}
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return "", fmt.Errorf("protocol: %s does not exist: want a file such as simulate new writes", path)
	case err != nil:
		return "", fmt.Errorf("protocol: %w", err)
	case !info.Mode().IsRegular():
		return "", fmt.Errorf("protocol: %s is not a regular file: want a .py or .java file, or an executable", path)
	case l == cpp:
		return "", fmt.Errorf("protocol: %s must be built first: run %s, and then name %s", path, buildCommand(path), executableOf(path))
	case IsLibrary(path):
		return "", fmt.Errorf("protocol: %s is the library: want the file with your protocol", path)
	default:
		return path, nil
	}
}

// find returns the tool that a file needs, by the first of its names that is installed.
func (l *language) find(path string) (string, error) {
	for _, name := range l.tool {
		if found, err := exec.LookPath(name); err == nil {
			return found, nil
		}
	}
	return "", fmt.Errorf("protocol: %s needs %s, but %s is not on the PATH: install it", path, l.requirement, l.tool[0])
}

// command returns the command that starts a child. Its environment has only the variables of its language.
func (p *program) command() (*exec.Cmd, error) {
	switch p.language {
	case python:
		return p.pythonCommand()
	case java:
		return p.javaCommand()
	case cpp:
		return exec.Command(filepath.Join(p.Built, builtProgram)), nil
	default:
		return exec.Command(asOperand(p.file())), nil
	}
}
