package external

import (
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strings"

	"interleave/internal/base/lazyregexp"
	"interleave/internal/base/shell"
)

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
	return shell.Portable(buildWords(source, executableOf(source))...)
}

func buildWords(source, program string) []string {
	return []string{"c++", "-std=c++17", "-O2", "-o", program, source}
}

// builtProgram is the output of compileCpp. Windows needs the extension.
const builtProgram = "protocol.exe"

// compileCpp builds a source as buildCommand does, but with the library, and returns the temporary directory of builtProgram.
func (p *program) compileCpp() (dir string, _ error) {
	compiler, dir, err := p.prepareBuild()
	if err != nil {
		return "", err
	}
	built := filepath.Join(dir, builtProgram)
	cmd := exec.Command(compiler, append(buildWords(asOperand(p.file()), built)[1:], "-I", dir)...)
	if p.workspace != nil && p.workspace.sandbox != nil {
		cmd.Args, cmd.Stdin = append(cmd.Args, "-x", "c++", "-"), strings.NewReader(libraryFile("confined.cpp"))
	}
	output, err := p.runCompiler(cmd, dir)
	if err != nil {
		return "", err
	}
	if !cmd.ProcessState.Success() {
		lines := strings.Split(output, "\n")
		return "", notCompiled(p.Path, strings.Join(lines[:min(len(lines), maxErrorLines)], "\n"))
	}
	return dir, os.Chmod(built, 0o700) // In a sandbox, the linker cannot.
}

// cppSource returns the C++ source beside an executable, or "".
func cppSource(path string) string {
	if languageOf(path) != executable {
		return ""
	}
	for _, source := range []string{stem(path) + ".cpp", stem(path) + ".cc"} {
		if _, err := os.Stat(source); err == nil {
			return source
		}
	}
	return ""
}

var includeDirective = lazyregexp.New(`(?m)^[\s\x{feff}]*#\s*include\s*["<]([^">\n]+)`)

// cppFiles returns the source beside an executable, and then the headers that it includes, directly or not. It knows no
// include path, and so looks only beside the including file and the source.
func cppFiles(path string) (files []string) {
	if source := cppSource(path); source != "" {
		files = append(files, source)
	}
	for i := 0; i < len(files); i++ {
		text, _ := readRegular(files[i]) // An unreadable file includes nothing.
		for _, match := range includeDirective().FindAllSubmatch(text, -1) {
			for _, from := range []string{files[i], files[0]} {
				header := beside(from, string(match[1]))
				isHeader := func(other string) bool { return sameFile(other, header) }
				// Without an extension, it is a standard header, and a file of that name is some executable.
				if info, err := os.Stat(header); err == nil && info.Mode().IsRegular() && filepath.Ext(header) != "" && !slices.ContainsFunc(files, isHeader) {
					files = append(files, header)
				}
			}
		}
	}
	return files
}

// newerThan returns the first of the files that was edited after an executable was built, or "".
func newerThan(path string, files []string) string {
	built, err := os.Stat(path)
	if err != nil {
		return ""
	}
	for _, file := range files {
		if info, err := os.Stat(file); err == nil && info.ModTime().After(built.ModTime()) {
			return file
		}
	}
	return ""
}
