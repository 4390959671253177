package external

import (
	"strings"

	"interleave/internal/base/param"
	"interleave/internal/base/protofile"
	"interleave/txnproto"
)

// EditorPath is the path of the protocol that LoadText registers.
const EditorPath = "./mine.py"

// edited is the program of the latest call of LoadText.
var edited *program

// LoadText registers the protocol of a text in Python, in place of that of the previous call. It works
// only in the browser's sandbox: no process ever executes such a text. An error that is due to the code wraps a *userbug.Error.
func LoadText(text string) error {
	if edited != nil {
		edited.stop()
	}
	p := &program{description: description{Name: protofile.PlainName(EditorPath), Path: EditorPath}, language: python, text: &text}
	edited = p
	if err := p.execute(); err != nil {
		return err
	}
	protocol, err := p.describe(true)
	if err != nil {
		return err
	}
	if registered, ok := txnproto.ProtocolNamed(p.Name); ok {
		*registered = *protocol
		registered.Params = param.Unshadowed(protocol.Params)
	} else {
		txnproto.Register(protocol)
	}
	return nil
}

// PythonStarter returns the text that simulate new writes for Python.
func PythonStarter() string { return libraryFile(python.starterName) }

// PythonLibrary returns the part of its library that concerns a protocol.
func PythonLibrary() string {
	public, _, _ := strings.Cut(libraryFile(python.libraryName), "\n\n# The rest of this file")
	return public
}
