package external

import (
	"context"
	_ "embed" // for the libraries
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"time"

	"interleave/internal/base/input"
	"interleave/internal/base/shell"
	"interleave/internal/base/userbug"
)

var (
	//go:embed lib/interleave.py
	pythonLibrary string
	//go:embed lib/Controller.java
	javaLibrary string
	//go:embed lib/interleave.hpp
	cppLibrary string
	//go:embed lib/starter.py
	pythonStarter string
	//go:embed lib/Starter.java
	javaStarter string
	//go:embed lib/starter.cpp
	cppStarter string
)

// language says how to start a protocol in it, and how to run one.
type language struct {
	libraryName, library, starter string
	// interpreters are the programs that can run a file, in order of preference. It is nil if the file is executable.
	interpreters []string
	requirement  string // what the user must install to get one
}

var (
	python     = &language{"interleave.py", pythonLibrary, pythonStarter, pythonInterpreters(), "Python 3.9 or later"}
	java       = &language{"Controller.java", javaLibrary, javaStarter, []string{"java"}, "a JDK of Java 17 or later"}
	cpp        = &language{libraryName: "interleave.hpp", library: cppLibrary, starter: cppStarter}
	executable = &language{}
)

func pythonInterpreters() []string {
	if runtime.GOOS == "windows" { // python3 is often only a link to the Microsoft Store.
		return []string{"py", "python", "python3"}
	}
	return []string{"python3", "python"}
}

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

// stem returns a path without its extension.
func stem(path string) string { return strings.TrimSuffix(path, filepath.Ext(path)) }

// executableOf returns the path of the program that buildCommand makes.
func executableOf(source string) string {
	path := stem(source)
	if filepath.Base(path) == path {
		path = "./" + path
	}
	if runtime.GOOS == "windows" {
		path += ".exe"
	}
	return path
}

func buildCommand(source string) string {
	return shell.Portable("c++", "-std=c++17", "-O2", "-o", executableOf(source), source)
}

// cppSource returns the C++ source beside an executable, or "", and whether it was edited after the build.
func cppSource(path string) (source string, newer bool) {
	built, err := os.Stat(path)
	if err != nil || languageOf(path) != executable {
		return "", false
	}
	for _, extension := range []string{".cpp", ".cc"} {
		if info, err := os.Stat(stem(path) + extension); err == nil {
			return stem(path) + extension, info.ModTime().After(built.ModTime())
		}
	}
	return "", false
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
	case strings.EqualFold(filepath.Base(path), l.libraryName):
		return "", fmt.Errorf("protocol: %s is the library: want the file with your protocol", path)
	default:
		return path, nil
	}
}

// find returns the first of the programs that is installed.
func (l *language) find(path string, programs ...string) (string, error) {
	for _, name := range programs {
		if found, err := exec.LookPath(name); err == nil {
			return found, nil
		}
	}
	return "", fmt.Errorf("protocol: %s needs %s, but %s is not on the PATH: install it", path, l.requirement, programs[0])
}

const compileLimit = 2 * time.Minute

// build compiles a Java file with the library, and returns the temporary directory of the classes, even with an error.
// Other languages have none.
func (l *language) build(path string) (dir string, _ error) {
	if l != java {
		return "", nil
	}
	javac, err := l.find(path, "javac")
	if err != nil {
		return "", err
	}
	if dir, err = os.MkdirTemp("", "interleave-classes-"); err != nil {
		return "", fmt.Errorf("protocol: compile %s: %w", path, err)
	}
	library := filepath.Join(dir, l.libraryName)
	if err := os.WriteFile(library, []byte(l.library), 0o600); err != nil {
		return dir, fmt.Errorf("protocol: compile %s: %w", path, err)
	}
	ctx, cancel := context.WithTimeout(context.Background(), compileLimit)
	defer cancel()
	cmd := exec.CommandContext(ctx, javac, "-J-XX:TieredStopAtLevel=1", "-encoding", "UTF-8", "-proc:none", "-Xmaxerrs", "3",
		"-d", dir, "-classpath", dir, "-sourcepath", filepath.Dir(path), library, asOperand(path))
	cmd.WaitDelay = time.Second // A process that it has started may keep its output open.
	output, err := cmd.CombinedOutput()
	switch text := input.PrintableLines(strings.TrimSpace(string(output))); {
	case err == nil, errors.Is(err, exec.ErrWaitDelay):
		return dir, nil
	case ctx.Err() != nil:
		return dir, fmt.Errorf("protocol: %s has not compiled %s within %v", javac, path, compileLimit)
	case strings.Contains(text, library): // An older compiler cannot read the library.
		return dir, fmt.Errorf("protocol: %s needs %s: %s", path, l.requirement, text)
	default:
		return dir, userbug.Errorf("%s does not compile:\n%s", path, text)
	}
}

// javaSources returns the other files beside path that the compiler has read for the classes in built.
func javaSources(path, built string) (sources []string) {
	classes, _ := os.ReadDir(built) // Other languages have no directory.
	for _, class := range classes {
		name := stem(class.Name()) + ".java"
		if _, err := os.Stat(filepath.Join(filepath.Dir(path), name)); err == nil && name != java.libraryName && name != filepath.Base(path) {
			sources = append(sources, name)
		}
	}
	return sources
}

// asOperand keeps a relative path from being taken for an option, or for a program on the PATH.
func asOperand(path string) string {
	if filepath.IsLocal(path) {
		return "." + string(filepath.Separator) + filepath.Clean(path)
	}
	return path
}

// pythonBootstrap runs the library from the environment, so that nothing is written to disk. It first takes the working
// directory off the import path, where a file could hide a module of the standard library.
const pythonBootstrap = `import os, sys; sys.path[:] = filter(None, sys.path); ` +
	`sys.version_info < (3, 9) and sys.exit(print("error this is Python %d.%d: want 3.9 or later" % sys.version_info[:2])); ` +
	`exec(compile(os.environ.pop("INTERLEAVE_LIBRARY"), "<interleave>", "exec"))`

// command returns the command that starts a child.
func (l *language) command(path, built string) (*exec.Cmd, error) {
	if l == executable {
		return exec.Command(asOperand(path)), nil
	}
	interpreter, err := l.find(path, l.interpreters...)
	if err != nil {
		return nil, err
	}
	if l == java { // The JVM logs to standard output.
		return exec.Command(interpreter, "-ea", "-Xlog:disable", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-XX:-UsePerfData",
			"-classpath", built, stem(l.libraryName), stem(filepath.Base(path))), nil
	}
	cmd := exec.Command(interpreter, "-B", "-c", pythonBootstrap, path)
	cmd.Env = append(os.Environ(), "PYTHONHASHSEED=0", "INTERLEAVE_LIBRARY="+l.library) // The seed fixes the order of sets of strings.
	return cmd, nil
}
