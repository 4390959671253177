package webform

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"path"
	"slices"
	"strings"
	"testing/fstest"

	"interleave/cmd/internal/live"
	"interleave/cmd/internal/webapi"
	"interleave/cmd/internal/weblink"
	"interleave/cmd/internal/webtext"
	"interleave/internal/base/input"
	"interleave/internal/base/message"
	"interleave/internal/base/rtttable"
	"interleave/internal/base/settingtable"
	"interleave/internal/base/zones"
	"interleave/sim/spec"
	"interleave/sim/spec/testbed"
)

// upload is a file that the user has chosen or pasted.
type upload struct {
	Name string `json:"name"`
	Data []byte `json:"data"`
}

// uploads is the file system of the uploaded files. A browser gives only their base names, so it ignores directories.
type uploads []upload

// Open implements fs.FS.
func (u uploads) Open(name string) (fs.File, error) {
	base := path.Base(strings.ReplaceAll(name, `\`, "/"))
	for _, f := range u {
		if f.Name == base {
			return fstest.MapFS{"file": {Data: f.Data}}.Open("file")
		}
	}
	return nil, fmt.Errorf("%s was not uploaded: choose a latency table together with its spec, and pass SQL files to simulate run", name)
}

type importParams struct {
	Link    string  `json:"link"` // the current one
	Files   uploads `json:"files"`
	Regions string  `json:"regions"` // to keep from a latency table
	Table   int     `json:"table"`   // counted from 1, or 0
}

// imported is the result of an import.
type imported struct {
	Link    string   `json:"link"`
	Table   bool     `json:"table"` // the file was a latency table, so the link keeps the other settings
	Summary string   `json:"summary"`
	Notes   []string `json:"notes"`
}

// importFiles converts files to a link. If one of them is a spec or a testbed configuration, it replaces all settings,
// and the others are the files that it names. Otherwise, the only file must be a latency table, which replaces the
// network of the current link.
func importFiles(_ context.Context, p importParams, _ webapi.Progress) (*imported, error) {
	files, part := p.Files, selection(p.Table, p.Regions)
	refusals := []error{errors.New("the input cannot be read")}
	for _, f := range files {
		s := spec.New()
		s.Files = files
		err := s.Load(f.Name, f.Data)
		switch {
		case err != nil && testbed.Detect(f.Data) != testbed.None: // The error may suggest a flag.
			return nil, fmt.Errorf("%w\nThe settings of this page do not override a file, so edit the file or use the command line", err)
		case err != nil:
			refusals = append(refusals, fmt.Errorf("as a spec or a testbed configuration: %w", err))
		case !slices.ContainsFunc(spec.Fields(), func(f spec.Field) bool { return s.Texts(f.Name) != nil }):
			refusals = append(refusals, fmt.Errorf("as a spec or a testbed configuration: %s has no settings", f.Name))
		case part.Table != 0 || part.Zones != nil:
			return nil, fmt.Errorf("regions and a table number apply only to a latency table, but %s has settings: leave both fields empty", f.Name)
		default:
			return linkToSpec(s)
		}
	}
	if len(files) == 1 {
		matrix, notes, err := readTable(files[0], part)
		if err == nil {
			return withNetwork(p.Link, matrix, notes)
		}
		if !slices.Contains([]string{".yaml", ".yml"}, path.Ext(files[0].Name)) {
			refusals = append(refusals, fmt.Errorf("as a latency table: %w", err))
		}
	}
	return nil, errors.Join(refusals...)
}

func linkToSpec(s *spec.Spec) (*imported, error) {
	s.MaxRuns = weblink.MaxRuns
	if _, err := s.Expand(); err != nil {
		return nil, err
	}
	link := live.LinkTo(s)
	if _, _, err := link.Open(); err != nil {
		return nil, err
	}
	notes := webtext.Browser.RenderAll(s.Provenance().Notes)
	if ignored := s.Provenance().Ignored; len(ignored) > 0 {
		notes = append(notes, "ignored: "+strings.Join(ignored, ", "))
	}
	for _, name := range append([]string{"history", "data-dir", "question", "source", "figures", "metric"}, settingtable.LayoutKeys...) {
		if s.Texts(name) != nil {
			notes = append(notes, name+" has no effect in the web UI")
		}
	}
	return &imported{Link: link.String(), Summary: "The file has replaced all settings.", Notes: notes}, nil
}

// selection returns the part of a latency table that the form's fields select. Commas or + separate the regions.
func selection(table int, regions string) rtttable.Selection {
	part := rtttable.Selection{Table: max(table, 0)}
	for name := range strings.SplitSeq(strings.ReplaceAll(regions, "+", ","), ",") {
		if name = strings.TrimSpace(name); name != "" {
			part.Zones = append(part.Zones, name)
		}
	}
	return part
}

// formFields has the label of the form's field for each syntax with which the command line selects a part of a table.
var formFields = map[string]string{rtttable.TableForm: "“Table number”", rtttable.ZonesForm: "“Regions to keep”"}

// onForm renders the messages about a table that was given to the form.
var onForm message.Renderer = func(p message.Part) string {
	if p.Kind == message.KindSyntax {
		return formFields[p.Text]
	}
	return webtext.Browser(p)
}

// readTable returns the value of the setting network for a latency table.
func readTable(f upload, part rtttable.Selection) (matrix string, notes []string, err error) {
	text, err := input.Decode(f.Name, f.Data, rtttable.MaxBytes)
	if err != nil {
		return "", nil, err
	}
	m, messages, err := rtttable.Read(string(text), part)
	if err != nil {
		return "", nil, errors.New(onForm.Render(message.Of(err)))
	}
	return m.String(), onForm.RenderAll(messages), nil
}

// withNetwork returns the current link with another network.
func withNetwork(current, matrix string, notes []string) (*imported, error) {
	fields, err := weblink.Parse(current)
	if err != nil {
		return nil, err
	}
	fields = slices.DeleteFunc(fields, func(f weblink.Field) bool {
		return f.Name == "network" || f.Name == "regions" || f.Name == "digest" || f.Name == "version"
	})
	address := weblink.Format(append(fields, weblink.Field{Name: "network", Value: matrix}))
	link, err := live.ParseLink(address)
	if err != nil {
		return nil, err
	}
	_, runs, err := link.Open()
	if err != nil {
		return nil, err
	}
	if n, nodes := zones.Count(matrix), runs[0].Machines; n > nodes {
		notes = append(notes, webtext.Browser.Sprintf("only %d of the %d regions have a node: raise %v to put one in each", nodes, n, message.Setting("nodes")))
	}
	const summary = "The table has replaced the network. The other settings are unchanged."
	return &imported{Link: address, Table: true, Summary: summary, Notes: notes}, nil
}
