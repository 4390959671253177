package cli

import (
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"interleave/internal/course/run/stepwise"
	"interleave/internal/course/run/textbook"
	"interleave/internal/course/schedule"
)

// diagramFlags are the flags of simulate schedule that request diagrams.
type diagramFlags struct {
	dir                         string // the directory of --svg, to which all diagrams are written
	precedence, timeline, waits string
}

// define adds the flags to c.
func (f *diagramFlags) define(c *cobra.Command) {
	outputVar(c, &f.dir, "svg", directoryOutput, "write all diagrams to this `directory`")
	textVar(c, &f.precedence, "precedence", "a file, .svg or .dot", "write the precedence graph to this `file`, .svg or .dot")
	textVar(c, &f.timeline, "timeline", "a file, .svg", "write the timeline to this `file`, .svg")
	textVar(c, &f.waits, "waits", "a file, .svg or .dot", "write the largest waits-for graph to this `file`, .svg or .dot")
}

// diagramFile is the file that one flag requests.
type diagramFile struct {
	flag, path string
	extensions []string // the file name extensions that the flag allows
}

// files returns the individual files that were requested.
func (f *diagramFlags) files() []diagramFile {
	both := []string{".svg", ".dot"}
	all := []diagramFile{{"precedence", f.precedence, both}, {"timeline", f.timeline, both[:1]}, {"waits", f.waits, both}}
	return slices.DeleteFunc(all, func(d diagramFile) bool { return d.path == "" })
}

// uses reports which diagram flags were given, so that they can be rejected for input that has no diagrams.
func (f *diagramFlags) uses() []flagUse {
	return []flagUse{{"svg", f.dir != ""}, {"precedence", f.precedence != ""}, {"timeline", f.timeline != ""}, {"waits", f.waits != ""}}
}

// check rejects invalid or duplicate file names, and diagrams that the choice of protocols does not allow.
func (f *diagramFlags) check(protocols *protocolFlags) error {
	switch {
	case f.waits != "" && protocols.several():
		return badf("waits: requires --protocol with exactly one protocol")
	case f.precedence != "" && protocols.several():
		return badf("precedence: want at most one protocol; use --svg DIR for several")
	case f.timeline != "" && protocols.several():
		return badf("timeline: want at most one protocol; use --svg DIR for several")
	}
	files := f.files()
	for i, d := range files {
		if !slices.Contains(d.extensions, filepath.Ext(d.path)) {
			return badf("%s: %q: want a file name ending in %s", d.flag, d.path, strings.Join(d.extensions, " or "))
		}
		for _, earlier := range files[:i] {
			if filepath.Clean(d.path) == filepath.Clean(earlier.path) {
				return badf("%s: %q is also used by --%s: want a different file", d.flag, d.path, earlier.flag)
			}
		}
	}
	return nil
}

// prepare creates the directory, and checks that the files can be written without changing them.
func (f *diagramFlags) prepare() error {
	for _, d := range f.files() {
		if err := checkWritable(d.flag, d.path); err != nil {
			return err
		}
	}
	if f.dir == "" {
		return nil
	}
	if err := os.MkdirAll(f.dir, 0o777); err != nil {
		return badf("svg: %w", err)
	}
	return checkWritable("svg", filepath.Join(f.dir, "timeline.svg"))
}

// write writes the requested diagrams. If the user has selected one protocol, the individual files
// show the schedule as that protocol executed it, and otherwise as it was written.
func (f *diagramFlags) write(class *schedule.Classification, runs scheduleRuns, selected bool) error {
	if f.dir != "" {
		if err := f.writeAll(class, runs); err != nil {
			return err
		}
	}
	var one *stepwise.Result
	switch {
	case selected && runs.simulated == nil:
		return f.writeTextbook(runs.commitBit)
	case selected && len(runs.simulated) == 1:
		one = runs.simulated[0]
	}
	if f.precedence != "" {
		c := class
		if one != nil {
			if c = one.Class; c == nil {
				return badf("precedence: the execution under %s is not a single-version schedule, so it has no precedence graph", one.Protocol)
			}
		}
		if err := writeDiagram("precedence", f.precedence, c.GraphSVG, c.GraphDOT); err != nil {
			return err
		}
	}
	if f.timeline != "" {
		svg := func() string { return schedule.TimelineSVG(class.Schedule) }
		if one != nil {
			svg = one.TimelineSVG
		}
		if err := writeDiagram("timeline", f.timeline, svg, nil); err != nil {
			return err
		}
	}
	if f.waits == "" {
		return nil
	}
	return writeDiagram("waits", f.waits, one.Waits.SVG, one.Waits.DOT)
}

// writeTextbook writes the individual files for rules that are not simulated.
func (f *diagramFlags) writeTextbook(r *textbook.Result) error {
	if f.precedence != "" {
		return badf("precedence: does not apply to %s: omit --protocol for the graph of the schedule as written", r.Protocol)
	}
	if f.timeline != "" {
		if err := writeDiagram("timeline", f.timeline, r.TimelineSVG, nil); err != nil {
			return err
		}
	}
	if f.waits == "" {
		return nil
	}
	return writeDiagram("waits", f.waits, r.Waits.SVG, r.Waits.DOT)
}

// writeAll writes every diagram to the directory.
func (f *diagramFlags) writeAll(class *schedule.Classification, runs scheduleRuns) error {
	files := map[string]string{
		"precedence.svg": class.GraphSVG(), "precedence.dot": class.GraphDOT(),
		"timeline.svg": schedule.TimelineSVG(class.Schedule),
	}
	if r := runs.commitBit; r != nil {
		if files[r.Protocol+"-timeline.svg"] = r.TimelineSVG(); len(r.Waits.Edges) > 0 {
			files[r.Protocol+"-waits.svg"], files[r.Protocol+"-waits.dot"] = r.Waits.SVG(), r.Waits.DOT()
		}
	}
	for _, r := range runs.simulated {
		files[r.Protocol+"-timeline.svg"] = r.TimelineSVG()
		if r.Class != nil {
			files[r.Protocol+"-precedence.svg"], files[r.Protocol+"-precedence.dot"] = r.Class.GraphSVG(), r.Class.GraphDOT()
		}
		if len(r.Waits.Edges) > 0 {
			files[r.Protocol+"-waits.svg"], files[r.Protocol+"-waits.dot"] = r.Waits.SVG(), r.Waits.DOT()
		}
	}
	for _, name := range slices.Sorted(maps.Keys(files)) {
		if err := writeFile("svg", filepath.Join(f.dir, name), files[name]); err != nil {
			return err
		}
	}
	return nil
}

// writeDiagram writes a diagram in the format that the file's extension selects.
func writeDiagram(flag, path string, svg, dot func() string) error {
	if filepath.Ext(path) == ".dot" {
		return writeFile(flag, path, dot())
	}
	return writeFile(flag, path, svg())
}
