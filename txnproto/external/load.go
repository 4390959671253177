package external

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"interleave/internal/base/exit"
	"interleave/internal/base/memlimit"
	"interleave/internal/base/names"
	"interleave/internal/base/protofile"
	"interleave/internal/base/userbug"
	"interleave/txnproto"
)

// description is what a process learns by executing a file. It passes that on to its workers.
type description struct {
	Name, Path  string
	Built       string   // the temporary directory with the output of a compiler, or ""
	Declaration []string // the lines that the child has written first
	Hash        string
	// Undeclared has the timestamps that the protocol uses without declaring them. It pays for them all the same.
	Undeclared txnproto.Draws
	// MaxMemory, unless it is 0, limits each child.
	MaxMemory memlimit.Bytes `json:",omitempty"`
	// Failure is that of protofile.File. Declaration is then that of earlier code.
	Failure string `json:",omitempty"`
}

// heritage is a description in JSON, whose strings could not hold a path that is not UTF-8.
type heritage struct {
	description
	Path, Built, Declaration []byte
}

// programs are those that this process has registered. The list changes only before the first run.
var programs []*program

// Load executes the files and registers their protocols, and returns notes for the user. What the files print goes to
// output, which may be nil. An error that is due to a file's code wraps a *userbug.Error. The caller must call Close.
func Load(paths []string, output *os.File) (notes []string, err error) {
	paths, err = distinctFiles(paths)
	if err != nil {
		return nil, exit.Bad(err)
	}
	for _, path := range paths {
		p := newProgram(description{Name: nameAmong(path, paths), Path: path}, output, true)
		if err := p.load(); err != nil {
			return nil, exit.Bad(err)
		}
		if p.Name != protofile.PlainName(path) {
			notes = append(notes, fmt.Sprintf("%s is called %s, because another protocol has its name", path, p.Name))
		}
		if p.Undeclared != 0 {
			notes = append(notes, undeclaredNote(path, p.Undeclared))
		}
		if name := withheldVariable(protofile.Named(p.Name)); name != "" {
			notes = append(notes, fmt.Sprintf("%s names the environment variable %s, which a protocol gets only with %s=%[2]s", path, name, NamesVariable))
		}
		if err := checkBuilt(path); err != nil {
			notes = append(notes, err.Error())
		}
	}
	return notes, nil
}

// checkBuilt returns an error if an executable is older than its source.
func checkBuilt(path string) error {
	if edited := newerThan(path, cppFiles(path)); edited != "" {
		return fmt.Errorf("%s is newer than %s: to use your changes, build it again with %s", edited, path, buildCommand(cppSource(path)))
	}
	return nil
}

// IsSource reports whether a file is in one of the languages, and is not its library.
func IsSource(path string) bool { return languageOf(path) != executable && !IsLibrary(path) }

// IsLibrary reports whether a file has the name of one that simulate new writes beside a protocol.
func IsLibrary(path string) bool {
	isNamed := func(l *language) bool { return strings.EqualFold(filepath.Base(path), l.libraryName) }
	return slices.ContainsFunc([]*language{python, java, cpp}, isNamed)
}

// distinctFiles returns the paths without repetitions, or an error for one that cannot be a protocol.
func distinctFiles(paths []string) (files []string, _ error) {
	for _, path := range paths {
		if !protofile.IsPath(path) {
			path = "./" + path
		}
		path, err := languageOf(path).locate(path)
		if err != nil {
			return nil, err
		}
		if err := checkFileName(path); err != nil {
			return nil, fmt.Errorf("protocol: %w", err)
		}
		i := slices.IndexFunc(files, func(other string) bool { return protofile.QualifiedName(other) == protofile.QualifiedName(path) })
		if i < 0 {
			files = append(files, path)
		} else if !sameFile(files[i], path) {
			return nil, fmt.Errorf("protocol: %s and %s would have the same name: want files with different names", files[i], path)
		}
	}
	return files, nil
}

func checkFileName(path string) error {
	if protofile.PlainName(path) == "" || strings.Contains(filepath.Base(path), ",") {
		return fmt.Errorf("%q cannot name a protocol: want a file name with a letter or a digit, and no comma", path)
	}
	return nil
}

// nameAmong returns the name of a file's protocol. It never replaces another, with which the user may want to compare it.
func nameAmong(path string, all []string) string {
	name := protofile.PlainName(path)
	if slices.ContainsFunc(all, func(other string) bool { return other != path && protofile.PlainName(other) == name }) {
		name = protofile.QualifiedName(path)
	}
	return freeName(name)
}

func freeName(name string) string {
	for isTaken(name) {
		name = "my-" + name
	}
	return name
}

func isTaken(name string) bool {
	_, registered := txnproto.ProtocolNamed(name)
	return registered || name == "all" || names.MeansCommitBitRules(name)
}

// load builds and starts the program, and registers what it declares.
func (p *program) load() error {
	if err := p.execute(); err != nil {
		return err
	}
	return p.register(true)
}

// execute builds and starts the program, and keeps its declaration.
func (p *program) execute() (err error) {
	switch p.language {
	case java:
		p.Built, err = p.compileJava()
	case cpp:
		p.Built, err = p.compileCpp()
	}
	if err != nil {
		return err
	}
	p.Declaration, err = p.start()
	return err
}

// Inherit registers the protocols of the parent process, which are values of protofile.InheritedFlag. It executes
// nothing. If polls is set, this process and its children spend CPU time on faster calls. The caller must call Close.
func Inherit(inherited []string, output *os.File, polls bool) error {
	for _, text := range inherited {
		var h heritage
		if err := json.Unmarshal([]byte(text), &h); err != nil {
			return exit.Badf("%s: %w", protofile.InheritedFlag, err)
		}
		d := h.description
		d.Path, d.Built, d.Declaration = string(h.Path), string(h.Built), strings.FieldsFunc(string(h.Declaration), func(c rune) bool { return c == '\n' })
		p := newProgram(d, output, polls)
		if err := p.register(false); err != nil {
			return err
		}
	}
	return nil
}

// register makes the protocol available. See describe for probe.
func (p *program) register(probe bool) error {
	protocol, err := p.describe(probe)
	if err == nil {
		txnproto.Register(protocol)
	}
	return err
}

// describe reads the declaration and the code, and adds the file to package protofile. If probe is set, it also finds out which
// timestamps the protocol uses.
func (p *program) describe(probe bool) (_ *txnproto.Protocol, err error) {
	if p.declared, err = parseDeclaration(p.Declaration); err != nil {
		return nil, userbug.Errorf("%s: %v", p.Path, err)
	}
	sources, err := p.readCode()
	if err != nil {
		return nil, err
	}
	file := &protofile.File{
		Name: p.Name, Path: p.Path, Hash: p.Hash, Sources: sources, Failure: p.Failure, IsStarter: p.isStarter,
		Scans: p.declared.has(methodScan), Recovers: p.declared.has(methodRecover), Prepares: p.declared.has(methodPrepare),
	}
	if undeclared := p.undeclaredData(sources); undeclared != "" {
		file.MarkUnhashed(undeclared)
	}
	protofile.Add(file)
	protocol := p.declared.protocol
	protocol.Name, protocol.Family, protocol.Help = p.Name, "from a file", "the protocol in "+filepath.Base(p.Path)
	protocol.Source, protocol.New = filepath.Base(p.Path), p.newController
	if probe {
		p.Undeclared = p.undeclaredTimestamps(protocol)
	}
	protocol.Draws |= p.Undeclared
	inherited, err := json.Marshal(heritage{p.description, []byte(p.Path), []byte(p.Built), []byte(strings.Join(p.Declaration, "\n"))})
	if err != nil {
		return nil, err
	}
	file.Inherited, file.UndeclaredTimestamps = string(inherited), p.Undeclared != 0
	return &protocol, nil
}

// StartAll starts the children now, for a process that is about to lose the right to do so. A protocol that does not start
// fails only the runs that need it.
func StartAll() {
	for _, p := range programs {
		p.mu.Lock()
		if err := p.ensureChild(); err != nil {
			p.Failure = err.Error()
		}
		p.mu.Unlock()
	}
}
