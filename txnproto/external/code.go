package external

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"unicode/utf8"

	"interleave/internal/base/lazyregexp"
	"interleave/internal/base/userbug"
)

// maxKeptBytes limits the bytes of a data file that is kept with the results.
const maxKeptBytes = 1 << 20

// A module is a file of code that a program has loaded, from any directory.
type module struct {
	name string // the relative path at which a copy of the program would find it, with slashes
	path string // absolute, or relative to the program
}

// code is all that decides how a program behaves. Its hash does not depend on directories, so a copy has the same.
type code struct {
	path    string // of the program
	main    string
	sources map[string]string // by name
	data    []string          // the hashes of the data files
	kept    map[string]string // further files for a copy, by relative path
}

// readCode returns the files for a copy of the program by relative path, and sets its hash. If that is set already,
// readCode fails unless it is still right, because results would otherwise be credited to the wrong code.
func (p *program) readCode() (map[string]string, error) {
	switch {
	case p.Failure != "":
		var text []byte
		if p.language.interpreted {
			text, _ = readRegular(p.Path) // The failure may be that it is gone.
		}
		p.Hash = (&code{main: p.Failure + string(text)}).hash()
		return map[string]string{filepath.Base(p.Path): withoutCarriageReturns(text)}, nil
	case p.text != nil:
		p.Hash, p.isStarter = (&code{main: *p.text}).hash(), IsStarter(p.Path, *p.text)
		return map[string]string{filepath.Base(p.Path): *p.text}, nil
	}
	main, err := os.ReadFile(p.Path)
	if err != nil {
		return nil, fmt.Errorf("protocol: %w", err)
	}
	c := &code{path: p.Path, main: string(main), sources: map[string]string{}, kept: map[string]string{}}
	p.isStarter = IsStarter(p.Path, c.main)
	if p.workspace != nil { // No run of it is stored, and this process must not open what a submission names.
		p.Hash = c.hash()
		return nil, nil
	}
	if err := c.addDeclared(p.declared, javaModules(p.Path, p.Built)); err != nil {
		return nil, userbug.Errorf("%s: %v", p.Path, err)
	}
	maps.Copy(c.kept, c.sources)
	if p.language.interpreted || strings.HasPrefix(c.main, "#!") {
		c.main = withoutCarriageReturns(main)
		c.kept[filepath.Base(p.Path)] = c.main
	} else if files := cppFiles(p.Path); newerThan(p.Path, files) == "" {
		for _, file := range files {
			if text, err := os.ReadFile(file); err == nil { // It is kept for the reader, and does not run.
				c.keepIfBelow(file, withoutCarriageReturns(text))
			}
		}
	}
	hash := c.hash()
	if p.Hash = cmp.Or(p.Hash, hash); p.Hash != hash {
		return nil, userbug.Errorf("%s has changed since this command started: start the command again", p.Path)
	}
	return c.kept, nil
}

func (c *code) addDeclared(d *declaration, modules []module) error {
	for _, name := range d.sources {
		if file := beside(c.path, name); nameBelow(c.path, file) == "" {
			return fmt.Errorf("source: %q is not allowed, because it links to %s: %s", name, resolved(file), wantBelow)
		}
		modules = append(modules, module{name, name})
	}
	for _, m := range append(modules, d.modules...) {
		file := beside(c.path, m.path)
		text, err := readRegular(file)
		if err != nil {
			return fmt.Errorf("source: %w", err)
		}
		c.sources[m.name] = withoutCarriageReturns(text)
		c.keepIfBelow(file, c.sources[m.name]) // It may find its data by its own path.
	}
	for _, name := range d.data {
		file := beside(c.path, name)
		content, err := readRegular(file)
		if err != nil {
			return fmt.Errorf("data: %w", err)
		}
		if utf8.Valid(content) && !slices.Contains(content, 0) && len(content) <= maxKeptBytes {
			c.keepIfBelow(file, string(content))
		}
		c.data = append(c.data, fmt.Sprintf("%x", sha256.Sum256(content)))
	}
	return nil
}

// keepIfBelow leaves out hidden files and those of other directories, which the user may not mean to publish.
func (c *code) keepIfBelow(file, text string) {
	if name := nameBelow(c.path, file); name != "" && !strings.Contains("/"+name, "/.") {
		c.kept[name] = text
	}
}

func (c *code) hash() string {
	sum := sha256.New()
	fmt.Fprint(sum, c.main)
	for _, name := range slices.Sorted(maps.Keys(c.sources)) {
		fmt.Fprint(sum, "\x00", name, "\x00", c.sources[name])
	}
	for _, hash := range c.data {
		fmt.Fprint(sum, "\x00\x00", hash)
	}
	for _, variable := range namedVariables() {
		fmt.Fprint(sum, "\x00\x00\x00", variable)
	}
	return fmt.Sprintf("%x", sum.Sum(nil))
}

// readRegular refuses a device or a pipe, which may have no end.
func readRegular(file string) ([]byte, error) {
	if info, err := os.Stat(file); err == nil && !info.Mode().IsRegular() {
		return nil, fmt.Errorf("%s is not a regular file", file)
	}
	return os.ReadFile(file)
}

// withoutCarriageReturns gives a file the same hash wherever git has checked it out.
func withoutCarriageReturns(text []byte) string {
	return strings.ReplaceAll(string(text), "\r\n", "\n")
}

var (
	stringLiteral = lazyregexp.New(`(?m)^\s*#.*|//.*|"([^"\n]*)"|'([^'\n]*)'`)
	sourceName    = lazyregexp.New(`(?i)\.(py|java|cpp|cc|hpp|h)$`)
)

// literalsOf returns the short string literals of a source, apart from those of comments and of #include.
func literalsOf(name, text string) (literals []string) {
	if !sourceName().MatchString(name) || IsLibrary(name) {
		return nil
	}
	for _, match := range stringLiteral().FindAllStringSubmatch(text, -1) {
		if literal := match[1] + match[2]; literal != "" {
			literals = append(literals, literal)
		}
	}
	return literals
}

// undeclaredData returns a file that a source in Java or C++ names without declaring it, or "". Their libraries cannot see what is
// opened, so the runs of such a protocol must not be reused.
func (p *program) undeclaredData(sources map[string]string) string {
	if p.language == python {
		return ""
	}
	for _, name := range slices.Sorted(maps.Keys(sources)) {
		for _, literal := range literalsOf(name, sources[name]) {
			if _, isKept := sources[literal]; isKept || slices.Contains(p.declared.data, literal) {
				continue
			}
			for _, file := range []string{literal, beside(p.Path, literal)} {
				if info, err := os.Stat(file); err == nil && info.Mode().IsRegular() && !sameFile(file, p.Path) {
					return literal
				}
			}
		}
	}
	return ""
}
