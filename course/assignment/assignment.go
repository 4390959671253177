// Package assignment says what a lecturer requires of a protocol. An assignment is a YAML file, and executes nothing. It
// narrows the properties of simulate test, and adds its own:
//
//	isolation    the protocol declares the required level, or a stronger one
//	schedule-N   a schedule ends as expected; see expectation.go
//	own-work     it is not the unchanged starter; see credit.go
//	run          the simulations pass their checks
//	goal         they meet the conditions, as under --require
//
// Package grading applies an assignment to submissions.
package assignment

import (
	"embed"
	"errors"
	"fmt"
	"io/fs"
	"slices"
	"strings"

	"github.com/goccy/go-yaml/ast"

	"interleave/internal/base/input"
	"interleave/internal/base/input/yamlfile"
	"interleave/internal/base/names"
	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/rank"
	"interleave/txnproto/conformance/property"
	"interleave/txnproto/history"
	"interleave/txnproto/schedule"
)

// Assignment is a valid file, with the flags applied.
type Assignment struct {
	Source      Source
	Title       string
	Description string // the task, as plain text with line feeds
	Isolation   history.Level
	Scope       property.Scope
	Required    []string // the properties that may not be skipped
	Cases       []Case
	Goal        metric.Conjunction
	RankedBy    rank.By // the metric of the leaderboard

	run         ast.Node // the settings of the simulations, or nil
	choosesKeys bool     // run has defaultKeys
	points      points
	creditsAll  bool
	baselines   func() []baseline
}

// Case is a schedule with its expected outcome.
type Case struct {
	Title    string // may be ""
	Schedule *schedule.Schedule
	expected expectation
	written  []string // the same, in the words of the file
}

// Source is all that defines an assignment, in a form that another process can parse.
type Source struct {
	Name string // that of the file, or "" if there is none: the assignment then has the defaults
	Text []byte
	// Flags replaces the shards of the file, and adds to its waivers.
	Flags property.Scope
}

//go:embed *.yaml
var shipped embed.FS

// Names returns the assignments that come with the program.
func Names() []string {
	files, _ := fs.Glob(shipped, "*.yaml") // The pattern is valid.
	for i, file := range files {
		files[i] = strings.TrimSuffix(file, ".yaml")
	}
	return files
}

// Shipped returns the source of one of Names.
func Shipped(name string) Source {
	text, err := shipped.ReadFile(name + ".yaml")
	if err != nil {
		panic("assignment: " + err.Error())
	}
	return Source{Name: name, Text: text}
}

// Open reads a file or, if no regular file has that name, one of Names.
func Open(name string) (Source, error) {
	text, err := input.ReadFile(name, yamlfile.MaxBytes)
	switch choice := input.Choice(name, Names()); {
	case err == nil:
		return Source{Name: name, Text: text}, nil
	case slices.Contains(Names(), choice):
		return Shipped(choice), nil
	case errors.Is(err, fs.ErrNotExist):
		return Source{}, fmt.Errorf("%q does not exist%s: want a YAML file, or one of %s", name, names.Suggestion(name, Names()), strings.Join(Names(), ", "))
	default:
		return Source{}, err
	}
}
