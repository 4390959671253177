package cli

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"io/fs"

	"interleave/internal/base/layout"
	"interleave/internal/experiment/store"
	"interleave/reports"
	"interleave/reports/figures"
	"interleave/reports/page"
	"interleave/sim/spec"
)

// experimentFiles returns the files that come of the runs of s, by name. They depend on
// the spec and the results alone: whoever makes them again, elsewhere and later, gets the
// same bytes. The files of the runs are not among them, since these name the build that
// made them.
func experimentFiles(s *spec.Spec, results []*reports.Result, drawn pagePictures) (map[string]string, error) {
	files := map[string]string{store.SpecFile: s.YAML()}
	if kinds := s.Figures(); len(kinds) > 0 {
		charts, err := figures.Files(results, kinds...)
		if err != nil {
			return nil, fmt.Errorf("figures: %w", err)
		}
		for _, f := range charts {
			files["figures/"+f.Name] = f.Text
		}
	}
	for name, write := range map[string]func(*bytes.Buffer) error{ // order: into a map
		store.DataFile:   func(b *bytes.Buffer) error { return reports.WriteCSV(b, results) },
		store.ReportFile: func(b *bytes.Buffer) error { return writePage(b, results, drawn, s, reports.Ranking{}) },
	} {
		var text bytes.Buffer
		if err := write(&text); err != nil {
			return nil, fmt.Errorf("%s: %w", name, err)
		}
		files[name] = text.String()
	}
	files[store.SumsFile] = store.Checksums(files)
	return files, nil
}

// writePage writes the HTML report, with the question and the named rows of s, which may be nil.
func writePage(w io.Writer, results []*reports.Result, drawn pagePictures, s *spec.Spec, by reports.Ranking) error {
	if s == nil {
		s = spec.New()
	}
	return page.WriteWith(w, results, drawn.clients, page.About{Question: s.Get("question"), Source: s.Get("source")}, by, s.Rows(), drawn.sequences)
}

// ask puts the question above the answer, where people read it.
func (a *app) ask(o *outputFlags) {
	if q := o.spec.Get("question"); q != "" && (o.format == "answer" || o.format == "table") {
		describe(a.out, "%s", "", oneLine(q))
		fmt.Fprintln(a.out)
	}
}

// showExperiment is showRanked, but its summary has full tables if s names their rows. s may be nil.
func (a *app) showExperiment(s *spec.Spec, v *view, results []*reports.Result) error {
	if s == nil || s.Rows() == nil || v.format != "answer" {
		return a.showRanked(v.format, v.rank.by, results)
	}
	var text layout.Styled
	err := v.rank.by.WriteTables(&text, results, a.screen.width, s.Rows())
	a.show(text.String())
	return err
}

// writeExperiment writes the files of a finished experiment. Who can read the directory
// alone still has the answer.
func (a *app) writeExperiment(o *outputFlags, results []*reports.Result, drawn pagePictures) error {
	files, err := experimentFiles(o.spec, results, drawn)
	if err == nil {
		err = store.ReplaceAll(o.out, files)
	}
	if errors.Is(err, fs.ErrPermission) {
		fmt.Fprintf(a.err, "simulate: note: the files in %s were not updated: %v\n", o.out, err)
		return nil
	}
	if err != nil {
		return fmt.Errorf("out: %w", err)
	}
	return nil
}
