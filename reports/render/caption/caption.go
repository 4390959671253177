// Package caption writes the file that accompanies exported figures. A figure for a paper has no title or notes, so this
// file has all that a reader needs to interpret it.
package caption

import (
	"fmt"
	"slices"
	"strings"

	"interleave/internal/base/input"
	"interleave/internal/base/layout"
	"interleave/internal/base/shell"
	"interleave/reports/render/prose"
)

// Caption describes one figure.
type Caption struct {
	File string // the name of the figure's PDF file
	// Sentences are the text to print: what it shows, its main settings, and the meaning of its marks. Full stops are optional.
	Sentences []string
	Notes     []string // are for the author: the findings with their remedies, and all settings
	Commands  []string // those that repeat its runs
	Redraw    string   // the command that draws it from saved results, if any
}

// The names of the files of captions. They differ because searches can share a directory.
const (
	SweepFile       = "captions.txt"
	TuningFile      = "captions-tune.txt"
	SensitivityFile = "captions-sensitivity.txt"
	CalibrationFile = "captions-calibrate.txt"
)

// IsFile reports whether name is that of a file of captions.
func IsFile(name string) bool {
	return slices.Contains([]string{SweepFile, TuningFile, SensitivityFile, CalibrationFile}, name)
}

// mainKinds has the beginnings of the file names of the figures that answer a question, the most direct answer first.
var mainKinds = []string{"why", "metric", "throughput", "load-curve-p99", "aborts", "latency", "over-time-commits", "tuned", "pareto"}

// Main selects the few figures to look at first, given the file names of all in any order. Except for the most direct
// kind, it takes either all figures of a kind or none.
func Main(files []string) (main []string) {
	const few = 4
	files = slices.Sorted(slices.Values(files))
	kinds := mainKinds
	// A map is the answer to its sweep, unless that compares the protocols at their best values.
	if !slices.ContainsFunc(files, func(name string) bool { return strings.Contains(name, "-best") }) {
		kinds = append([]string{"map.pdf"}, kinds...)
	}
	// Only an open loop with faults or phases has a figure of its backlog.
	if slices.ContainsFunc(files, func(name string) bool { return strings.HasPrefix(name, "over-time-backlog") }) {
		kinds = append([]string{"over-time-commits", "over-time-backlog"}, kinds...)
	}
	kinds = append([]string{"over-time-phases"}, kinds...)
	for _, kind := range kinds {
		ofKind := slices.DeleteFunc(slices.Clone(files), func(name string) bool {
			return !strings.HasPrefix(name, kind) || strings.HasPrefix(name, "latency-cdf") || slices.Contains(main, name)
		})
		if len(main) == 0 || len(main)+len(ofKind) <= few {
			main = append(main, ofKind...)
		}
	}
	if len(main) == 0 {
		main = files
	}
	return layout.Sampled(main, few)
}

// Text returns the contents of a file of captions, with those of the Main figures first.
func Text(all []Caption) string {
	var files []string
	for i := range all {
		files = append(files, all[i].File)
	}
	main := Main(files)
	var b strings.Builder
	fmt.Fprintf(&b, "Start with:\n  %s\n\nEach figure comes as PDF and SVG, with its data as CSV.\n", strings.Join(main, "\n  "))
	for _, file := range main {
		all[slices.Index(files, file)].write(&b)
	}
	for i := range all {
		if !slices.Contains(main, all[i].File) {
			all[i].write(&b)
		}
	}
	return b.String()
}

func (c *Caption) write(b *strings.Builder) {
	const maxCommands = 12
	fmt.Fprintf(b, "\n\n%s\n%s\n", c.File, strings.Repeat("-", min(layout.Width(c.File), layout.ScreenWidth)))
	b.WriteString("\n")
	writeParagraph(b, "", "", c.Sentences...)
	if len(c.Notes) > 0 {
		b.WriteString("\nFor the author, and no part of the caption:\n")
	}
	for _, note := range c.Notes {
		writeParagraph(b, "  - ", "    ", note)
	}
	if len(c.Commands) > maxCommands {
		writeCommands(b, "Repeat the first runs (the CSV file has all commands):", c.Commands[0])
	} else if len(c.Commands) > 0 {
		writeCommands(b, "Repeat the runs:", c.Commands...)
	}
	if c.Redraw != "" {
		writeCommands(b, "Draw it again from saved results:", c.Redraw)
	}
}

func writeParagraph(b *strings.Builder, first, indent string, sentences ...string) {
	var words []string
	for _, s := range sentences {
		s = input.Printable(strings.ReplaceAll(prose.Breakable(s), "`", ""))
		words = append(words, strings.Fields(strings.TrimSuffix(s, ".")+".")...)
	}
	if words != nil {
		fmt.Fprintf(b, "%s\n", strings.Join(layout.Fill(first, indent, words, layout.ScreenWidth), "\n"))
	}
}

func writeCommands(b *strings.Builder, heading string, commands ...string) {
	fmt.Fprintf(b, "\n%s\n", heading)
	for _, command := range commands {
		fmt.Fprintf(b, "  %s\n", input.PrintableLines(shell.Requote(command))) // on one line, which suits every shell
	}
}
