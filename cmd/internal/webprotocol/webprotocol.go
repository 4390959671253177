// Package webprotocol implements the web UI's Protocol view, which tests a user's protocol and steps through its failures.
//
//	protocol.test, until the report is complete ─► protocol.replay, for the failure that is shown
//	protocol.compare, for the code of the editor
//	protocol.assignment, for the page of one that does not come with the program
//
// The protocol is either a file of simulate serve, or the code of the editor. Their workers differ from those of the other views:
//
//   - A test starts a file again after each exception, so its worker process cannot give up that right. No request
//     for a file therefore has settings, which could name other files.
//   - The editor's worker runs in the sandbox of static/protocol/sandbox in package site. In any other, its code does not load.
package webprotocol

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"strings"

	"interleave/cmd/internal/webapi"
	"interleave/course/assignment"
	"interleave/internal/base/protofile"
	"interleave/internal/base/userbug"
	"interleave/txnproto"
	"interleave/txnproto/external"
)

// Methods returns the methods that the view calls. They share the state of one worker.
func Methods() []webapi.Method {
	w := &worker{}
	return []webapi.Method{
		webapi.NewMethod("protocol.test", w.test),
		webapi.NewMethod("protocol.replay", w.replay),
		webapi.NewMethod("protocol.assignment", describeAssignment),
		webapi.NewMethod("protocol.compare", w.compare),
	}
}

// StartData is what the editor begins with.
type StartData struct {
	FileName    string       `json:"fileName"`
	Starter     string       `json:"starter"`
	Library     string       `json:"library"`
	Assignments []Assignment `json:"assignments"` // those that come with the program
}

// Start computes the StartData.
func Start(ctx context.Context) (*StartData, error) {
	start := &StartData{FileName: filepath.Base(external.EditorPath), Starter: external.PythonStarter(), Library: external.PythonLibrary()}
	for _, name := range assignment.Names() {
		a, err := describeAssignment(ctx, assignmentParams{name}, nil)
		if err != nil {
			return nil, err
		}
		start.Assignments = append(start.Assignments, *a)
	}
	return start, nil
}

// Source selects a protocol.
type Source struct {
	// File is the name of a protocol that the command line has loaded. If it is "", the protocol is Code.
	File string `json:"file"`
	Code string `json:"code"`
}

// worker is the state between calls. It only saves work: the page may replace a worker at any time.
type worker struct {
	code    *string // that of the editor, if it has loaded
	running *runningTest
}

// load returns the protocol of a source. An error that is due to its code wraps a *userbug.Error, and comes with the
// file if there is one.
func (w *worker) load(s Source) (*txnproto.Protocol, *protofile.File, error) {
	name := s.File
	if name == "" {
		name = protofile.PlainName(external.EditorPath)
	}
	if s.File == "" && (w.code == nil || *w.code != s.Code) {
		w.endTest()
		w.code = nil
		if err := external.LoadText(s.Code); err != nil {
			return nil, nil, err
		}
		w.code = &s.Code
	}
	file := protofile.Named(name)
	protocol, registered := txnproto.ProtocolNamed(name)
	switch {
	case file == nil || !registered:
		return nil, nil, fmt.Errorf("protocol: %.60q is not loaded: want a file that follows simulate serve --protocol", name)
	case file.Failure != "":
		return nil, file, &userbug.Error{Text: file.Failure}
	default:
		return protocol, file, nil
	}
}

var errNeedsEditor = errors.New("only the editor has assignments and comparisons: for a file, use simulate test --assignment, or the Watch view")

// Listing is the main source file of a protocol.
type Listing struct {
	Name string `json:"name"`
	Text string `json:"text"`
}

// listingOf returns no text for an executable without its source.
func listingOf(f *protofile.File) Listing {
	stem := strings.TrimSuffix(f.Base(), filepath.Ext(f.Base()))
	for _, name := range []string{f.Base(), stem + ".cpp", stem + ".cc"} {
		if text, ok := f.Sources[name]; ok {
			return Listing{name, text}
		}
	}
	return Listing{Name: f.Base()}
}
