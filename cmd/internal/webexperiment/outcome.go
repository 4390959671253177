package webexperiment

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"slices"

	"interleave/experiments/outfiles"
	"interleave/reports/render/figures"
	"interleave/sim/pool/store"
	"interleave/sim/spec"
)

// outcome is the result of an experiment of any kind.
type outcome struct {
	view
	writers map[string]fileWriter // of the Files, by name
	// figures returns some of the files of the charts, including the named one if it exists.
	figures func(name string) ([]figures.File, error)
	// derived returns the files of the --out directory other than the runs. Only a search records its request and the
	// checksums of its runs.
	derived func(ctx context.Context, request outfiles.Request, runSums string) (map[string]string, error)
}

type fileWriter func(context.Context, io.Writer) error

// offer adds a file that covers the whole experiment.
func (o *outcome) offer(name, label string, write fileWriter) {
	if o.writers == nil {
		o.writers = map[string]fileWriter{}
	}
	o.Files, o.writers[name] = append(o.Files, download{name, label}), write
}

// offerSearch adds the files of a tuning or a sensitivity analysis.
func (o *outcome) offerSearch(kind store.Kind, s *spec.Spec, options any, r outfiles.Report) {
	o.offer("report.html", "HTML report", func(_ context.Context, w io.Writer) error { return r.Page(w) })
	o.offer("results.json", "All data (JSON)", func(_ context.Context, w io.Writer) error { return r.JSON(w) })
	o.figures = func(string) ([]figures.File, error) { return r.Charts() }
	o.derived = func(_ context.Context, request outfiles.Request, runSums string) (map[string]string, error) {
		text, err := request.Text(options)
		if err != nil {
			return nil, err
		}
		files, err := outfiles.Search(kind, s, r)
		return kind.Files(text, files, runSums), err
	}
}

// file returns a download, with the bytes that the command line writes under that name.
func (o *outcome) file(ctx context.Context, name string) ([]byte, error) {
	if write := o.writers[name]; write != nil {
		var out bytes.Buffer
		err := write(ctx, &out)
		return out.Bytes(), err
	}
	files, err := o.figures(name)
	if err != nil {
		return nil, err
	}
	if i := slices.IndexFunc(files, func(f figures.File) bool { return f.Name == name }); i >= 0 {
		return []byte(files[i].Text), nil
	}
	return nil, fmt.Errorf("file: %q is not allowed: want a download of this experiment", name)
}
