package external

import (
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"

	"interleave/internal/base/lazyregexp"
	"interleave/internal/base/userbug"
)

// compileJava compiles a file with the library, and returns the temporary directory of the classes.
func (p *program) compileJava() (dir string, _ error) {
	javac, dir, err := p.prepareBuild()
	if err != nil {
		return "", err
	}
	library, source := filepath.Join(dir, java.libraryName), asOperand(p.file())
	if class, text := javaClass(p.Path); class != stem(filepath.Base(p.Path)) { // javac wants a public class in a file of its name.
		source = filepath.Join(dir, class+".java")
		if err := os.WriteFile(source, text, 0o600); err != nil {
			return "", fmt.Errorf("protocol: compile %s: %w", p.Path, err)
		}
	}
	var args []string
	for _, option := range p.jvmOptions() {
		args = append(args, "-J"+option)
	}
	sourcePath := directoriesOf(p.Path)
	if p.workspace != nil {
		sourcePath = []string{"."}
	}
	cmd := exec.Command(javac, append(args, "-encoding", "UTF-8", "-proc:none", "-Xmaxerrs", "3",
		"-d", dir, "-classpath", dir, "-sourcepath", strings.Join(sourcePath, string(filepath.ListSeparator)), library, source)...)
	switch output, err := p.runCompiler(cmd, dir); {
	case err != nil:
		return "", err
	case cmd.ProcessState.Success():
		return dir, nil
	case strings.Contains(output, library): // An older compiler cannot read the library.
		return "", fmt.Errorf("protocol: %s needs %s: %s", p.Path, java.requirement, output)
	default:
		return "", compileError(p.Path, strings.ReplaceAll(output, source, asOperand(p.file())))
	}
}

// jvmOptions leave a quarter of the limit on memory to the JVM itself. Its log would go to standard output.
func (p *program) jvmOptions() []string {
	options := []string{"-Xlog:disable", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-XX:-UsePerfData"}
	if p.MaxMemory > 0 {
		options = append(options, fmt.Sprintf("-Xmx%dm", p.MaxMemory*3/4>>20))
	}
	if p.workspace != nil {
		options = append(options, "-Djava.io.tmpdir="+p.workspace.scratch, "-Duser.home="+p.workspace.scratch)
	}
	return options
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

// javaCommand prefers the JVM of the compiler's own JDK, because an older one cannot load its classes.
func (p *program) javaCommand() (*exec.Cmd, error) {
	javac, err := p.tool()
	if err != nil {
		return nil, err
	}
	jvm, err := exec.LookPath(filepath.Join(filepath.Dir(resolved(javac)), "java"))
	if err != nil {
		jvm = "java"
	}
	class, _ := javaClass(p.Path)
	return exec.Command(jvm, append(p.jvmOptions(), "-ea", "-classpath", p.Built, stem(java.libraryName), class, fmt.Sprint(librarySeconds(libraryCallLimit)))...), nil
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
