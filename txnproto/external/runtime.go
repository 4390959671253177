package external

import (
	"bytes"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"

	"interleave/internal/base/lazyregexp"
	"interleave/internal/base/memlimit"
	"interleave/internal/base/sandbox"
	"interleave/internal/base/tempdir"
)

// Confinement has what submissions may use beside their own files.
type Confinement struct {
	Runtimes map[string]Runtime // by the name of the language's library
}

// Runtime is an installed language. The zero value has only the system's programs and libraries.
type Runtime struct {
	// Tool is the interpreter or the compiler itself, and not a shim that chooses one by the user's files.
	Tool      string
	Readable  []string // patterns
	Variables []string
}

// systemFiles has the patterns of what every runtime needs. Other parts of /usr and /etc may hold the grader's files.
var systemFiles = slices.Concat(installedIn("/", "/usr", "/usr/local"), strings.Fields(`/nix/store /usr/share/zoneinfo /usr/share/java*
	/etc/ld.so.cache /etc/java* /etc/python3* /etc/crypto-policies /sys/devices/system/cpu /proc/cpuinfo /proc/meminfo /dev/*random /dev/zero`))

// installedIn returns the patterns of the software below some prefixes, which may also hold a project or a home directory.
func installedIn(prefixes ...string) (patterns []string) {
	for _, prefix := range prefixes {
		for name := range strings.FieldsSeq("bin lib lib32 lib64 libexec include *-linux-gnu pyvenv.cfg") {
			patterns = append(patterns, filepath.Join(literally(prefix), name))
		}
	}
	return patterns
}

var literally = strings.NewReplacer(`\`, `\\`, `*`, `\*`, `?`, `\?`, `[`, `\[`).Replace

// NewConfinement finds the runtimes of some files. It returns an error unless they work in a sandbox, and that hides the files.
// It passes over a language that is not installed.
func NewConfinement(paths []string) (*Confinement, error) {
	if err := sandbox.Check(); err != nil {
		return nil, err
	}
	c := &Confinement{Runtimes: map[string]Runtime{}}
	readable := new(Runtime).readable()
	for _, path := range paths {
		l := languageOf(path)
		if _, known := c.Runtimes[l.libraryName]; known || l == executable {
			continue
		}
		var r Runtime
		if tool, err := l.find(path); err == nil {
			if r, err = findRuntime(l, tool); err != nil {
				return nil, fmt.Errorf("%s does not run confined: %w", tool, err)
			}
		}
		c.Runtimes[l.libraryName], readable = r, append(readable, r.readable()...)
	}
	for _, path := range paths {
		for _, dir := range readable {
			if name, err := filepath.Rel(dir, resolved(path)); err == nil && filepath.IsLocal(name) {
				return nil, fmt.Errorf("%s is below %s, which every submission must be able to read", path, dir)
			}
		}
	}
	return c, nil
}

// RuntimeOf returns the runtime of a file. c may be nil.
func (c *Confinement) RuntimeOf(path string) Runtime {
	if c == nil {
		return Runtime{}
	}
	return c.Runtimes[languageOf(path).libraryName]
}

// pythonPlaces prints the interpreter, the base and the directory of the user's packages, and the prefixes.
const pythonPlaces = `import os, site, sys; os.write(1, b"\0".join(map(os.fsencode, [sys.executable, site.getuserbase(), ` +
	`site.getusersitepackages() if site.ENABLE_USER_SITE else "", sys.prefix, sys.base_prefix, sys.base_exec_prefix])))`

var javaHome = lazyregexp.New(`(?m)^\s*java\.home = (.+)$`)

// findRuntime asks a tool where it is installed, and tries it in a sandbox.
func findRuntime(l *language, tool string) (r Runtime, _ error) {
	ask := func(args ...string) (answer, log string, _ error) {
		var stderr bytes.Buffer
		cmd := exec.Command(tool, args...)
		cmd.Env, cmd.Stderr = append(runtimeEnvironment(), "PYTHONSAFEPATH=1"), &stderr
		out, err := cmd.Output()
		if err != nil {
			err = fmt.Errorf("%w: %.300s", err, bytes.TrimSpace(stderr.Bytes()))
		}
		return string(out), stderr.String(), err
	}
	prefixOf := func(program string) string { return filepath.Dir(filepath.Dir(resolved(program))) }
	var trial []string
	switch l {
	case python:
		answer, _, err := ask("-c", pythonPlaces)
		places := strings.Split(answer, "\x00")
		if len(places) != 6 {
			return r, fmt.Errorf("want %s: %v", l.requirement, err)
		}
		r = Runtime{places[0], append(installedIn(places[3:]...), literally(places[2])), []string{"PYTHONUSERBASE=" + places[1]}}
		trial = []string{"-c", "import mmap, random, select, threading"}
	case java:
		_, log, err := ask("-J-XshowSettings:properties", "-version")
		found := javaHome().FindStringSubmatch(log)
		if found == nil {
			return r, fmt.Errorf("want %s: %v", l.requirement, err)
		}
		r = Runtime{Tool: filepath.Join(found[1], "bin", "javac"), Readable: []string{literally(found[1])}}
		if parent := filepath.Dir(found[1]); filepath.Base(parent) == "lib" { // Conda keeps the JDK's libraries there.
			r.Readable = append(r.Readable, literally(parent))
		}
		trial = []string{"-J-Xmx64m", "-version"}
	default:
		answer, _, err := ask("-print-libgcc-file-name")
		if err != nil {
			return r, err
		}
		prefix, _, _ := strings.Cut(filepath.Clean(answer), "/lib/gcc/") // That of the compiler behind a wrapper.
		r = Runtime{Tool: tool, Readable: installedIn(prefix, prefixOf(tool))}
		trial = []string{"-x", "c++", "-"}
	}
	return r, r.try(trial)
}

// try runs the tool in a sandbox, with a program in C++ as its input.
func (r *Runtime) try(args []string) error {
	scratch, remove, err := tempdir.New(resolved(os.TempDir()))
	if err != nil {
		return err
	}
	defer remove()
	r.keepLibraryPath()
	cmd := exec.Command(r.Tool, args...)
	cmd.Dir, cmd.Env, cmd.Stdin = scratch, r.environment(scratch), strings.NewReader("#include <cstdio>\nint main() {}")
	return r.sandbox(scratch, memlimit.GB).Try(cmd)
}

// keepLibraryPath passes on the directories of LD_LIBRARY_PATH that belong to the runtime, as under environment modules.
func (r *Runtime) keepLibraryPath() {
	readable := r.readable()
	own := slices.DeleteFunc(filepath.SplitList(os.Getenv("LD_LIBRARY_PATH")), func(dir string) bool { return !slices.Contains(readable, resolved(dir)) })
	if len(own) > 0 {
		r.Variables = append(r.Variables, "LD_LIBRARY_PATH="+strings.Join(own, ":"))
	}
}

func (r *Runtime) readable() (paths []string) {
	for _, pattern := range slices.Concat(systemFiles, r.Readable) {
		matches, _ := filepath.Glob(pattern) // The patterns are valid.
		for _, match := range matches {
			paths = append(paths, resolved(match))
		}
	}
	slices.Sort(paths)
	return slices.Compact(paths)
}

func (r *Runtime) sandbox(scratch string, memory memlimit.Bytes) *sandbox.Sandbox {
	return &sandbox.Sandbox{Readable: r.readable(), Scratch: scratch, Memory: memory}
}

func (r *Runtime) environment(scratch string) []string {
	path := "/usr/local/bin:/usr/bin:/bin"
	if r.Tool != "" {
		path = filepath.Dir(r.Tool) + ":" + path
	}
	return slices.Concat([]string{"PATH=" + path, "HOME=" + scratch, "TMPDIR=" + scratch, "USER=student"}, fixedVariables, r.Variables)
}
