package cli

import (
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"interleave/internal/base/input"
	"interleave/internal/base/settingtable"
	"interleave/reports/render/caption"
	"interleave/reports/render/figures"
)

// reportFiles are the flags that request files in addition to standard output.
type reportFiles struct {
	html    string // the file of the HTML report
	figures string // the directory of the charts
	charts  chartsFlag
	written []string // the names of the files in figures
}

// define adds --html and --figures to c.
func (f *reportFiles) define(c *cobra.Command) {
	outputVar(c, &f.html, "html", htmlOutput, "write a self-contained HTML report to this `file`")
	outputVar(c, &f.figures, "figures", directoryOutput, "plot each chart (graph) in this `directory` as PDF and SVG, with its data as CSV")
}

// defineCharts adds --charts to c.
func (f *reportFiles) defineCharts(c *cobra.Command) {
	c.Flags().Var(&f.charts, "charts", "with --figures or --out, write only these charts (comma-separated): "+strings.Join(settingtable.FigureKinds, ", "))
	completeWith(c, "charts", settingtable.FigureKinds)
}

// prepare creates the directory of the charts, and checks that the files can be written. Commands
// call it before they simulate anything.
func (f *reportFiles) prepare(env *environment) error {
	if err := env.checkWritable("html", f.html); err != nil {
		return err
	}
	if f.figures == "" {
		return nil
	}
	if err := os.MkdirAll(f.figures, 0o777); err != nil {
		return badf("figures: %w: want a writable directory", err)
	}
	return env.checkWritable("figures", filepath.Join(f.figures, "throughput.svg"))
}

// write writes the page and then the charts, as far as they were requested. Commands call it before they print,
// because printing to a closed pipe, as with head(1), kills the process.
func (f *reportFiles) write(env *environment, page func(io.Writer) error, charts func() ([]figures.File, error)) error {
	if err := f.writeHTML(env, page); err != nil {
		return err
	}
	return f.writeFigures(env, charts)
}

// writeHTML writes the page that render produces, if --html was given.
func (f *reportFiles) writeHTML(env *environment, render func(io.Writer) error) error {
	if f.html == "" {
		return nil
	}
	var text strings.Builder
	if err := render(&text); err != nil {
		return fmt.Errorf("html: %w", err)
	}
	return env.writeFile("html", f.html, text.String())
}

// writeFigures writes the files that render returns, if --figures was given.
func (f *reportFiles) writeFigures(env *environment, render func() ([]figures.File, error)) error {
	if f.figures == "" {
		return nil
	}
	files, err := render()
	if err != nil {
		return fmt.Errorf("figures: %w", err)
	}
	texts := map[string]string{}
	var names []string
	for _, file := range files {
		texts[file.Name] = file.Text
		names = append(names, file.Name)
	}
	if err := env.writeFiles("figures", f.figures, texts); err != nil {
		return err
	}
	f.written = names
	return nil
}

// list names the charts that --figures wrote, unless the output is in a format that programs read.
func (f *reportFiles) list(env *environment, format outputFormat) {
	if format.isText() && f.written != nil {
		fmt.Fprintln(env.err)
		listFigures(env, input.Printable(f.figures), f.written)
	}
}

// listFigures names the main figures among the files of dir and their captions, on standard error.
func listFigures(env *environment, dir string, files []string) {
	captions := slices.IndexFunc(files, caption.IsFile)
	if captions < 0 {
		return
	}
	all := slices.DeleteFunc(slices.Clone(files), func(name string) bool { return filepath.Ext(name) != ".pdf" })
	main := caption.Main(all)
	text := strings.Join(main, " ")
	if rest := len(all) - len(main); rest > 0 {
		text += fmt.Sprintf(" and %d more", rest)
	}
	fmt.Fprintf(env.err, "Figures  %s%c, as PDF, SVG and CSV:\n", filepath.Clean(dir), filepath.Separator)
	describe(env.err, "%-9s", "", text)
	fmt.Fprintf(env.err, "Captions %s\n", filepath.Join(dir, files[captions]))
}

// chartsFlag lists the kinds of chart that --figures writes; nil means all. The flag may be repeated.
type chartsFlag []string

func (f *chartsFlag) String() string { return strings.Join(*f, ",") }

func (f *chartsFlag) Set(s string) error {
	for name := range strings.SplitSeq(input.Unquote(s), ",") {
		kind := input.Choice(strings.TrimSpace(name), settingtable.FigureKinds)
		if !slices.Contains(settingtable.FigureKinds, kind) {
			return errInvalidValue
		}
		*f = append(*f, kind)
	}
	return nil
}

// Type implements pflag.Value.
func (f *chartsFlag) Type() string { return "names" }

func (f *chartsFlag) allowed() string {
	return "one or more of " + strings.Join(settingtable.FigureKinds, ", ")
}
