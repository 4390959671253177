package cli

import (
	"io"

	"interleave/internal/render/tunereport"
	"interleave/reports/figures"
	"interleave/reports/page"
)

// showTuning writes the requested files for a result of simulate tune, and prints it.
func showTuning(env *environment, r *tunereport.Report, format outputFormat, files *reportFiles) error {
	if r.Failed() {
		env.fail()
	}
	defer files.list(env, format)
	filesErr := files.write(func(w io.Writer) error { return page.WriteTuning(w, r) },
		func() ([]figures.File, error) { return figures.Tuning(r) })
	if format != formatJSON {
		env.show(r.Text(styler, env.terminal.width, env.program.invocation))
	} else if err := r.WriteJSON(env.out); err != nil {
		return resultsWriteError(err)
	}
	return filesErr
}
