package testbed

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"interleave/internal/base/input"
)

// File is a configuration that can be converted many times. It is immutable.
type File struct {
	Name string // errors begin with it
	// Steady restricts the conversion to the first phase, for a command that cannot run phases. Set it before any other use.
	Steady bool

	xml   string
	edits []Setting // of its elements
	// These are set for a header.
	directives []directive
	source     *preprocessor
}

// Open reads a configuration whose format Detect has recognized.
func Open(name string, data []byte) (*File, error) {
	decoded, err := input.Decode(name, data, MaxBytes)
	if err != nil {
		return nil, err
	}
	text := input.Plain(string(decoded))
	if Detect(decoded) != Header {
		return &File{Name: name, xml: text}, nil
	}
	directives, openComment := splitDirectives(strings.ToUpper(text))
	if openComment > 0 {
		return nil, fmt.Errorf("%s:%d: the comment does not end: want */", name, openComment)
	}
	return openHeader(name, directives)
}

func openHeader(name string, directives []directive) (*File, error) {
	source, err := preprocess(directives)
	if err != nil {
		return nil, fmt.Errorf("%s:%d: %w", name, source.line, err)
	}
	return &File{Name: name, directives: directives, source: source}, nil
}

// Convert returns the file's settings, except for those that are in overrides.
func (f *File) Convert(overrides Overrides) (*Config, error) {
	c := &conversion{file: f.Name, overrides: overrides, steady: f.Steady}
	if f.source != nil {
		convertHeader(c, f.source.clone())
	} else {
		convertBenchBase(c, f.xml, f.edits)
	}
	if c.err != nil {
		return nil, c.err
	}
	return &c.Config, nil
}

// HasProtocol reports whether the file selects a protocol, even if it is one that the simulator lacks.
func (f *File) HasProtocol() bool {
	config, err := f.Convert(nil)
	return err != nil || slices.ContainsFunc(config.Settings, func(s Setting) bool { return s.Key == "protocol" })
}

// Macros returns the settings of a header, in upper case: the macros that it defines, other than constants such as SILO, and
// those that a conversion would read. For XML, it returns the elements that can be edited, in lower case.
func (f *File) Macros() map[string]bool {
	if f == nil {
		return nil
	}
	if f.source == nil {
		elements := map[string]bool{}
		if document, _, err := parseXML(f.xml); err == nil && len(document.children) == 1 { // Convert reports the error.
			for _, e := range editable(document.children[0]) {
				elements[e.name] = true
			}
		}
		return elements
	}
	macros, constants := maps.Clone(f.source.anywhere), f.source.constants()
	maps.DeleteFunc(macros, func(name string, _ bool) bool { return constants[name] }) // order: each name is tested independently
	for _, name := range f.source.knownMacros() {
		macros[name] = true
	}
	return macros
}

// Edit returns the header with other bodies in every #define of some macros, which are the keys of edits. A macro that the
// header lacks is defined before its first line. In XML, it replaces the text of elements.
func (f *File) Edit(edits []Setting) (*File, error) {
	if len(edits) == 0 {
		return f, nil
	}
	if f.source == nil {
		return &File{Name: f.Name, Steady: f.Steady, xml: f.xml, edits: slices.Concat(f.edits, edits)}, nil
	}
	directives := slices.Clone(f.directives)
	for _, e := range edits {
		rest := e.Key + " " + strings.ToUpper(e.Value)
		for i, d := range directives {
			if d.name == "DEFINE" && strings.HasPrefix(d.rest, e.Key) && macroName().FindString(d.rest) == e.Key {
				directives[i] = directive{name: d.name, rest: rest} // An error is not that of the file's line.
			}
		}
		if !f.source.anywhere[e.Key] {
			directives = slices.Insert(directives, 0, directive{name: "DEFINE", rest: rest})
		}
	}
	return openHeader(f.Name, directives)
}
