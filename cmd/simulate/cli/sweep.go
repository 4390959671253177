package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"slices"

	"interleave/experiments/followup"
	"interleave/experiments/htmlreport"
	"interleave/experiments/outfiles"
	"interleave/internal/base/atomicfile"
	"interleave/internal/base/exit"
	"interleave/reports"
	"interleave/reports/result"
	"interleave/sim/pool"
	"interleave/sim/pool/store"
	"interleave/sim/spec"
)

// sweep executes the runs of one simulate run command, and publishes their results.
type sweep struct {
	env        *environment
	spec       *spec.Spec
	runs       []spec.Run // those of the spec that --part selects
	otherParts []string   // the commands of the runs that it leaves to the other parts
	executor   *executor
	output     *output
	link       linkReporter
	svg        string // the file of --svg
	addsSeeds  bool   // runs has only the first seeds; see spec.Spec.MayAddSeeds
	// experiment says whether to write the files of outfiles.Sweep to the --out directory once it has all the
	// runs. It is set only if the spec alone can reproduce those runs, so not with --part or --until.
	experiment bool
	written    []string // the names of those files, once they have been written
}

// close lists the files that were written, and releases the --out directory.
func (s *sweep) close() {
	if s.output.format.isText() { // the other formats are read by programs
		listExperiment(s.env, s.executor.store.Dir, s.written)
	}
	s.output.files.list(s.env, s.output.format)
	s.env.claim.Release()
}

// execute executes the runs, and those of any further automatic seeds. It returns them all, with their results.
func (s *sweep) execute(ctx context.Context) ([]spec.Run, []*reports.Result, error) {
	for i, r := range s.runs {
		if r.History != "" && (i == 0 || filepath.Dir(r.History) != filepath.Dir(s.runs[i-1].History)) {
			atomicfile.RemoveAbandoned(filepath.Dir(r.History))
		}
	}
	results, err := s.executor.run(ctx, s.runs)
	if err != nil || ctx.Err() != nil || !s.addsSeeds {
		return s.runs, results, err
	}
	runs, results, err := followup.ForRanking(s.spec, s.runs, results, func(more []spec.Run) ([]*reports.Result, error) {
		results, err := s.executor.run(ctx, more)
		return results, cmp.Or(err, ctx.Err())
	})
	if err != nil {
		return runs, results, err
	}
	return runs, results, s.executor.store.Settle(runs)
}

// followUp returns the results with the follow-up runs that --require, the goal of an exercise and --why need, and stores them.
func (s *sweep) followUp(ctx context.Context, runs []spec.Run, results []*reports.Result) ([]*reports.Result, error) {
	bounds := slices.Concat(s.output.metrics.require.all, s.link.link.Bounds())
	execute := func(jobs []pool.Job) ([]*reports.Result, error) {
		results, err := s.executor.pool().Run(ctx, jobs)
		return results, cmp.Or(err, ctx.Err())
	}
	followed, err := followup.ForBounds(bounds, runs, results, execute)
	if err == nil && s.output.why {
		followed, err = followup.ForControls(s.spec, s.output.metrics.rank.value(), runs, followed, execute)
	}
	return followed, cmp.Or(err, s.executor.update(runs, results, followed))
}

// compare executes the runs and prints their results in order.
func (s *sweep) compare(ctx context.Context) error {
	runs, results, err := s.execute(ctx)
	if err == nil && ctx.Err() == nil {
		results, err = s.followUp(ctx, runs, results)
	}
	results = store.NameRows(s.spec, results)
	var done []*reports.Result
	var unfinished []string
	for i := range runs {
		if i < len(results) && results[i] != nil {
			done = append(done, results[i])
		}
		if i >= len(results) || results[i] == nil || results[i].Verdict == reports.VerdictCutShort {
			unfinished = append(unfinished, runs[i].Command())
		}
	}
	setMissing(done, slices.Concat(unfinished, s.otherParts))
	succeeded := err == nil && ctx.Err() == nil
	incomplete := err != nil && ctx.Err() == nil
	total := plural(len(runs), "run")
	err = s.publish(ctx, done, err, fmt.Sprintf("interrupted after %d of %s", len(runs)-len(unfinished), total), func() error {
		if incomplete && s.output.format.isText() {
			s.env.show(fmt.Sprintf("%s  %d of %s finished: stopped after an error\n\n", styler.Bad("INCOMPLETE"), len(done), total))
		}
		if err := s.output.print(s.spec, done); err != nil || !succeeded {
			return err
		}
		s.output.printWhy(done)
		return nil
	})
	s.noteHistoryFiles(runs, results)
	if ctx.Err() == nil {
		setMissing(done, unfinished) // Each part checks its own runs.
		s.output.checkThresholds(done)
	}
	return err
}

func setMissing(results []*reports.Result, commands []string) {
	for _, r := range results {
		r.SetMissing(commands)
	}
}

// publish writes the requested files for the results, and then calls show to print them. runErr is
// the error that stopped the runs, if any. publish returns the error of the command: interruptMessage
// if a signal arrived, or else runErr, or else an error from writing the files.
func (s *sweep) publish(ctx context.Context, results []*reports.Result, runErr error, interruptMessage string, show func() error) error {
	s.env.failOnVerdicts(results...)
	// The files are written first, because printing to a closed pipe, as with head(1), kills the process.
	experiment := s.experiment && runErr == nil && ctx.Err() == nil && s.executor.store.Whole()
	filesErr := s.writeFiles(ctx, results, experiment)
	s.env.claim.Release()
	printedLink := runErr == nil && ctx.Err() == nil && s.link.report(s.spec, results)
	if !printedLink && (len(results) > 0 || runErr == nil) {
		s.output.markPart()
		s.showQuestion()
		if err := show(); err != nil {
			return resultsWriteError(err)
		}
	}
	if ctx.Err() != nil {
		return exit.Interrupted(interruptMessage)
	}
	return cmp.Or(runErr, filesErr)
}

// writeFiles writes the files of --svg, --html and --figures for the runs that finished, if there are
// any. If experiment is set, it also writes the derived files of the --out directory.
func (s *sweep) writeFiles(ctx context.Context, results []*reports.Result, experiment bool) error {
	results, _ = result.Finished(results)
	if len(results) == 0 {
		return nil
	}
	files := &s.output.files
	var pictures htmlreport.Pictures
	var err error
	if files.html != "" || experiment {
		pictures, err = htmlreport.DrawPictures(ctx, s.executor.replay, results, s.env.note)
	} else if s.svg != "" {
		pictures.Clients, err = htmlreport.DrawClients(ctx, s.executor.replay, results)
	}
	if err != nil {
		return err
	}
	if s.svg != "" {
		if pictures.Clients == nil {
			return errors.New("svg: nothing to draw: the run ended during warm-up")
		}
		if err := s.env.writeFile("svg", s.svg, pictures.Clients.File()); err != nil {
			return err
		}
	}
	if kinds := s.spec.Figures(); (files.figures == "" || files.charts != nil) && experiment && len(kinds) > 0 {
		s.output.warnOfMissingGlyphs(results, kinds)
	}
	if err := s.output.writeHTML(s.spec, results, pictures); err != nil {
		return err
	}
	if err := s.output.writeFigures(s.spec, results); err != nil || !experiment {
		return err
	}
	s.written, err = writeExperiment(s.env, s.executor.store.Dir, func() (map[string]string, error) { return outfiles.Sweep(s.spec, results, pictures) })
	return err
}

// showQuestion prints the spec's question above the results, in the text formats.
func (s *sweep) showQuestion() {
	if q := s.spec.Get("question"); q != "" && s.output.format.isText() {
		describe(s.env.out, "%s", "", oneLine(q))
		fmt.Fprintln(s.env.out)
	}
}

// noteHistoryFiles names the history files of a sweep of several runs, because their names differ
// from the one that --history gave.
func (s *sweep) noteHistoryFiles(runs []spec.Run, results []*reports.Result) {
	var written []string
	for i, r := range results {
		if runs[i].History != "" && r != nil && r.Verdict != reports.VerdictCutShort {
			written = append(written, runs[i].History)
		}
	}
	switch n := len(written); {
	case len(runs) == 1 || n == 0:
	case n == 1:
		s.env.notef("wrote 1 history file: %s", written[0])
	default:
		s.env.notef("wrote %d history files: %s to %s", n, written[0], written[n-1])
	}
}
