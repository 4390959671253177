package cli

import (
	"fmt"
	"mime"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"interleave/internal/base/atomicfile"
	"interleave/internal/base/outdir"
	"interleave/sim/spec"
)

// outputKind is what an output flag writes. It completes the phrase "want ..." in an error message.
type outputKind string

const (
	svgOutput       outputKind = "an SVG file"
	htmlOutput      outputKind = "an HTML file"
	traceOutput     outputKind = "a JSON file"
	directoryOutput outputKind = "a directory"
)

// outputVar is like textVar for the path of an output. Each needs a row in TestNoOutputLosesAFile.
func outputVar(c *cobra.Command, path *string, name string, kind outputKind, help string) {
	c.Flags().Var(&outputFlag{textFlag{text: path, want: string(kind)}}, name, help)
}

// outputFlag is a textFlag that rejects the name of a picture in another format, which no viewer would open, and a
// report's name for a new directory.
type outputFlag struct{ textFlag }

func (f *outputFlag) Set(s string) error {
	if err := f.textFlag.Set(s); err != nil {
		return err
	}
	format := mime.TypeByExtension(filepath.Ext(*f.text))
	isPicture := strings.HasPrefix(format, "image/") || format == "application/pdf"
	suits := outputKind(f.want) == svgOutput && strings.EqualFold(filepath.Ext(*f.text), ".svg")
	isReport := outputKind(f.want) == directoryOutput && slices.ContainsFunc([]string{"text/csv", "text/html", "application/json"},
		func(report string) bool { return strings.HasPrefix(format, report) })
	if (isPicture && !suits || isReport) && !isDirectory(*f.text) {
		return errInvalidValue
	}
	return nil
}

// writeFile writes the output file of a flag, with which an error begins.
func (e *environment) writeFile(flag, path, text string) error {
	return withFlag(flag, outdir.WriteFile(path, e.err, text))
}

// writeFiles writes files, by name, to the output directory of a flag.
func (e *environment) writeFiles(flag, dir string, files map[string]string) error {
	return withFlag(flag, outdir.Write(dir, e.err, files))
}

func withFlag(flag string, err error) error {
	if err != nil {
		return fmt.Errorf("%s: %w", flag, err)
	}
	return nil
}

// checkWritable returns an error if the output file of a flag cannot be written, or is one of the user's files that the
// command reads. An empty path means that the flag was not given.
func (e *environment) checkWritable(flag, path string) error {
	if path == "" {
		return nil
	}
	if e.isArgument(path, flag) && outdir.IsForeign(path) {
		return badf("%s: %s is also an input of this command: want a different file", flag, path)
	}
	return atomicfile.CheckWritable(flag, path)
}

// isArgument reports whether the command line names an existing file, other than as the value of a flag.
func (e *environment) isArgument(path, exceptFlag string) bool {
	file, err := os.Stat(path)
	words := strings.FieldsFunc(strings.Join(e.args, "\x00"), func(c rune) bool { return c == 0 || c == '=' || c == ',' })
	for i, word := range words {
		named, _ := os.Stat(word) // Most words name no file.
		if err == nil && os.SameFile(file, named) && (i == 0 || words[i-1] != "--"+exceptFlag) {
			return true
		}
	}
	return false
}

// checkRunFiles checks the files that the runs write themselves, including that of --trace, which may be "". It announces
// those that will move, because a worker process cannot.
func (e *environment) checkRunFiles(s *spec.Spec, runs []spec.Run, trace string) error {
	if err := s.CheckFiles(runs); err != nil {
		return bad(err)
	}
	paths := []string{trace}
	for i := range runs {
		if err := e.checkWritable("history", runs[i].History); err != nil {
			return err
		}
		paths = append(paths, runs[i].History)
	}
	if err := e.checkWritable("trace", trace); err != nil {
		return err
	}
	paths = slices.DeleteFunc(paths, func(path string) bool { return path == "" || !outdir.IsForeign(path) })
	if len(paths) > 0 {
		name := paths[0]
		if len(paths) > 1 {
			name += fmt.Sprintf(" and %d more", len(paths)-1)
		}
		previous := filepath.Join(filepath.Dir(atomicfile.BehindLinks(paths[0])), outdir.Previous)
		e.note("your " + name + " will be kept in " + previous + " if the new contents differ")
	}
	return nil
}
