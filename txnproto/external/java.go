package external

import (
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"time"
	"unicode"

	"interleave/internal/base/input"
	"interleave/internal/base/lazyregexp"
	"interleave/internal/base/userbug"
)

// compileLimit limits the time to compile a protocol.
const compileLimit = 2 * time.Minute

// compileJava compiles a file with the library, and returns the temporary directory of the classes.
func compileJava(path string) (dir string, _ error) {
	javac, err := java.find(path, "javac")
	if err != nil {
		return "", err
	}
	if dir, err = temporaryDirectory(); err != nil {
		return "", fmt.Errorf("protocol: compile %s: %w", path, err)
	}
	library, source := filepath.Join(dir, java.libraryName), asOperand(path)
	if class, text := javaClass(path); class != stem(filepath.Base(path)) { // javac wants a public class in a file of its name.
		source = filepath.Join(dir, class+".java")
		if err := os.WriteFile(source, text, 0o600); err != nil {
			return "", fmt.Errorf("protocol: compile %s: %w", path, err)
		}
	}
	cmd := jdkCommand(path, javac, "-J-XX:TieredStopAtLevel=1", "-J-XX:-UsePerfData", "-encoding", "UTF-8", "-proc:none", "-Xmaxerrs", "3",
		"-d", dir, "-classpath", dir, "-sourcepath", strings.Join(directoriesOf(path), string(filepath.ListSeparator)), library, source)
	var output string
	if err = os.WriteFile(library, []byte(libraryFile(java.libraryName)), 0o600); err == nil {
		output, err = runCompiler(cmd, dir)
	}
	switch {
	case err != nil:
		return "", fmt.Errorf("protocol: compile %s: %w", path, err)
	case cmd.ProcessState.Success():
		return dir, nil
	case strings.Contains(output, library): // An older compiler cannot read the library.
		return "", fmt.Errorf("protocol: %s needs %s: %s", path, java.requirement, output)
	default:
		return "", compileError(path, strings.ReplaceAll(output, source, asOperand(path)))
	}
}

var controllerClass = lazyregexp.New(`(?m)^(?:public\s+)?(?:final\s+)?class\s+(\w+)\s+extends\s+Controller\b`)

// javaClass returns the name of a file's protocol, and the text of the file. That is the file's own name, unless the file has
// been renamed, as learning platforms do with submissions.
func javaClass(path string) (name string, text []byte) {
	name = stem(filepath.Base(path))
	text, _ = os.ReadFile(path) // The compiler reports a file that it cannot read.
	hasOwnName, _ := regexp.Match(`\bclass\s+`+regexp.QuoteMeta(name)+`\b`, text)
	if found := controllerClass().FindAllSubmatch(text, 2); !hasOwnName && len(found) == 1 {
		name = string(found[0][1])
	}
	return name, text
}

// runCompiler returns the output of cmd. That goes to a file in dir, because a process that cmd starts may keep a pipe open.
func runCompiler(cmd *exec.Cmd, dir string) (string, error) {
	log, err := os.Create(filepath.Join(dir, "compiler.log"))
	if err != nil {
		return "", err
	}
	cmd.Stdout, cmd.Stderr = log, log
	var compiler supervised
	err = supervise(&compiler, cmd)
	_ = log.Close() // The compiler has its own descriptor.
	if err != nil {
		return "", err
	}
	defer release(&compiler)
	defer compiler.await(compileLimit)()
	compiler.process.wait()
	if compiler.timedOut.Load() {
		return "", fmt.Errorf("%s has not finished within %v", cmd.Path, compileLimit)
	}
	output, err := os.ReadFile(log.Name())
	return input.PrintableLines(strings.TrimSpace(withoutCarriageReturns(output))), err
}

var (
	packageDeclaration = lazyregexp.New(`^(?:\s|//.*\n|/\*(?s:.*?)\*/)*(package\s+[^\s;]+\s*;)`)
	byteOrderMarkError = lazyregexp.New(`(?m)^(.*\.java):1: .*'\\ufeff'`)
)

// compileError names the cause where the compiler's own messages would not.
func compileError(path, output string) error {
	if match := byteOrderMarkError().FindStringSubmatch(output); match != nil {
		return userbug.Errorf("%s begins with a byte order mark, which javac refuses: save it as UTF-8 without one", match[1])
	}
	text, _ := os.ReadFile(path) // The compiler reports a file that it cannot read.
	if strings.HasPrefix(string(text), "\xff\xfe") || strings.HasPrefix(string(text), "\xfe\xff") {
		return userbug.Errorf("%s is in UTF-16: save it as UTF-8, without a byte order mark", path)
	}
	if match := packageDeclaration().FindSubmatch(text); match != nil {
		return userbug.Errorf("%s must be in no package, like the library: remove %q", path, match[1])
	}
	return notCompiled(path, output)
}

func notCompiled(path, output string) error {
	return &userbug.Error{Text: fmt.Sprintf("%s does not compile:\n%s", path, output), Summary: "it does not compile"}
}

// javaCommand prefers the JVM of the compiler's own JDK, because an older one cannot load its classes.
func javaCommand(d *description) (*exec.Cmd, error) {
	jvm, err := java.find(d.Path, java.interpreters...)
	if javac, errCompiler := exec.LookPath("javac"); errCompiler == nil {
		if own, errOwn := exec.LookPath(filepath.Join(filepath.Dir(resolved(javac)), "java")); errOwn == nil {
			jvm, err = own, nil
		}
	}
	if err != nil {
		return nil, err
	}
	// The JVM would log to standard output.
	args := []string{"-ea", "-Xlog:disable", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-XX:-UsePerfData"}
	if d.MaxMemory > 0 {
		args = append(args, fmt.Sprintf("-Xmx%dm", d.MaxMemory>>20))
	}
	class, _ := javaClass(d.Path)
	args = append(args, "-classpath", d.Built, stem(java.libraryName), class, fmt.Sprint(libraryCallLimit.Seconds()))
	return jdkCommand(d.Path, jvm, args...), nil
}

// jdkCommand returns a command that can open the protocol. The JDK decodes file names by the locale, which may know only ASCII.
func jdkCommand(path, program string, args ...string) *exec.Cmd {
	cmd := exec.Command(program, args...)
	if strings.ContainsFunc(path+resolved(path)+resolved(".")+os.TempDir(), func(c rune) bool { return c > unicode.MaxASCII }) {
		cmd.Env = append(os.Environ(), "LC_ALL=C.UTF-8")
	}
	return cmd
}

// javaModules returns the other files that the compiler has read for the classes in built.
func javaModules(path, built string) (modules []module) {
	if built == "" {
		return nil
	}
	_ = fs.WalkDir(os.DirFS(built), ".", func(class string, _ fs.DirEntry, _ error) error { // It returns no error.
		name := strings.TrimSuffix(class, ".class") + ".java"
		isOther := filepath.Ext(class) == ".class" && name != java.libraryName && name != filepath.Base(path)
		if _, err := os.Stat(beside(path, name)); err == nil && isOther {
			modules = append(modules, module{name, name})
		}
		return nil
	})
	return modules
}
