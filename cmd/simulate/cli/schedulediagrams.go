package cli

import (
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"interleave/course"
	"interleave/course/render"
)

// defineDiagramFlags adds the flags of simulate schedule that request diagrams.
func defineDiagramFlags(c *cobra.Command, d *course.Diagrams) {
	outputVar(c, &d.Directory, "svg", directoryOutput, "write all diagrams to this `directory`")
	textVar(c, &d.Precedence, "precedence", "a file, .svg or .dot", "write the precedence graph to this `file`, .svg or .dot")
	textVar(c, &d.Timeline, "timeline", "a file, .svg", "write the timeline to this `file`, .svg")
	textVar(c, &d.Waits, "waits", "a file, .svg or .dot", "write the largest waits-for graph to this `file`, .svg or .dot")
}

// diagramFile is the file that one flag requests.
type diagramFile struct {
	flag, path string
	extensions []string // the file name extensions that the flag allows
	choose     func(*course.Answer) (render.Diagram, error)
}

// diagramFiles returns the individual files that were requested.
func diagramFiles(d course.Diagrams) []diagramFile {
	both := []string{".svg", ".dot"}
	all := []diagramFile{
		{"precedence", d.Precedence, both, render.Precedence},
		{"timeline", d.Timeline, both[:1], render.Timeline},
		{"waits", d.Waits, both, render.Waits},
	}
	return slices.DeleteFunc(all, func(f diagramFile) bool { return f.path == "" })
}

// checkDiagramFiles rejects invalid or duplicate file names.
func checkDiagramFiles(d course.Diagrams) error {
	files := diagramFiles(d)
	for i, f := range files {
		if !slices.Contains(f.extensions, filepath.Ext(f.path)) {
			return badf("%s: %q: want a file name ending in %s", f.flag, f.path, strings.Join(f.extensions, " or "))
		}
		for _, earlier := range files[:i] {
			if filepath.Clean(f.path) == filepath.Clean(earlier.path) {
				return badf("%s: %q is also used by --%s: want a different file", f.flag, f.path, earlier.flag)
			}
		}
	}
	return nil
}

// prepareDiagrams creates the directory, and checks that the files can be written without changing them.
func prepareDiagrams(env *environment, d course.Diagrams) error {
	for _, f := range diagramFiles(d) {
		if err := env.checkWritable(f.flag, f.path); err != nil {
			return err
		}
	}
	if d.Directory == "" {
		return nil
	}
	if err := os.MkdirAll(d.Directory, 0o777); err != nil {
		return badf("svg: %w", err)
	}
	return env.checkWritable("svg", filepath.Join(d.Directory, "timeline.svg"))
}

// writeDiagrams writes the diagrams that the answer's request has asked for.
func writeDiagrams(env *environment, a *course.Answer) error {
	if dir := a.Request.Diagrams.Directory; dir != "" {
		files := map[string]string{}
		for _, d := range render.Diagrams(a) {
			files[d.Name+".svg"] = d.SVG()
			if d.DOT != nil {
				files[d.Name+".dot"] = d.DOT()
			}
		}
		if err := env.writeFiles("svg", dir, files); err != nil {
			return err
		}
	}
	for _, f := range diagramFiles(a.Request.Diagrams) {
		d, err := f.choose(a)
		if err != nil {
			return err
		}
		draw := d.SVG
		if filepath.Ext(f.path) == ".dot" {
			draw = d.DOT
		}
		if err := env.writeFile(f.flag, f.path, draw()); err != nil {
			return err
		}
	}
	return nil
}
