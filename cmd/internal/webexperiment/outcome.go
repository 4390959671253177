package webexperiment

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"slices"

	"interleave/reports/figures"
)

// outcome is the result of an experiment of any kind.
type outcome struct {
	view
	writers map[string]fileWriter // of the Files, by name
	// figures returns some of the files of the charts, including the named one if it exists.
	figures func(name string) ([]figures.File, error)
}

type fileWriter func(context.Context, io.Writer) error

// offer adds a file that covers the whole experiment.
func (o *outcome) offer(name, label string, write fileWriter) {
	if o.writers == nil {
		o.writers = map[string]fileWriter{}
	}
	o.Files, o.writers[name] = append(o.Files, download{name, label}), write
}

// offerReport adds the files of a tuning or a sensitivity analysis.
func (o *outcome) offerReport(writeHTML, writeJSON func(io.Writer) error) {
	o.offer("report.html", "HTML report", func(_ context.Context, w io.Writer) error { return writeHTML(w) })
	o.offer("results.json", "All data (JSON)", func(_ context.Context, w io.Writer) error { return writeJSON(w) })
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
