package verify

import (
	"bytes"
	"encoding/json"
	"fmt"
	"path/filepath"
	"slices"

	"interleave/experiments/outfiles"
	"interleave/internal/base/exit"
	"interleave/internal/base/input"
	"interleave/internal/base/shell"
	"interleave/internal/base/units"
	"interleave/reports"
	"interleave/reports/analysis/runset"
	"interleave/sim/pool/store"
	"interleave/sim/spec"
)

// readMeasurement reads a directory that simulate measure has completed, and checks that its files agree.
func (e *experiment) readMeasurement() (err error) {
	unfinished := exit.Badf("%s is unfinished: repeat the simulate measure command to resume it", input.Printable(e.dir))
	resultsOnly := store.LayoutOf(e.dir).ResultsOnly && !store.Exists(e.dir, store.SumsFile)
	if !resultsOnly {
		if !store.Exists(e.dir, store.SumsFile) {
			return unfinished
		}
		e.files, err = readChecksummed(e.dir, store.SumsFile, store.SpecFile, store.DataFile, store.ResultsFile, store.CalibratedFile)
		if err != nil {
			return err
		}
	}
	results, err := store.ReadMeasurement(e.dir)
	if err != nil {
		return exit.Bad(err)
	}
	if measured, _ := runset.Paired(results); measured == nil {
		return mismatchf("%s does not have pairs of a prediction and a measurement", store.ResultsFile)
	}
	for i, r := range runset.Align(results) {
		e.add(fmt.Sprintf("run %d of %s", i+1, store.ResultsFile), r)
	}
	switch {
	case resultsOnly:
		return nil
	case results[0].MissingRuns() > 0:
		return unfinished
	}
	if err := store.ReadFit(e.dir, nil); err != nil {
		return unreadableRun(store.FitFile, err)
	}
	return e.checkRunFiles()
}

// checkRunFiles checks that the run files have exactly the measurements that were read.
func (e *experiment) checkRunFiles() error {
	_, names, err := store.SplitRuns(e.dir, nil)
	if err != nil {
		return err
	}
	unmatched := runset.WithoutPredictions(e.original)
	for _, name := range names {
		r, build, err := store.ReadRun(filepath.Join(e.dir, name))
		if err != nil {
			return unreadableRun(name, err)
		}
		at := slices.IndexFunc(unmatched, func(listed *reports.Result) bool { return listed.Digest == r.Digest && sameRun(*r, *listed) })
		if at < 0 {
			return mismatchf("%s does not match %s", input.Printable(name), store.ResultsFile)
		}
		unmatched = slices.Delete(unmatched, at, at+1)
		if !slices.Contains(e.builds, build) {
			e.builds = append(e.builds, build)
		}
	}
	if len(unmatched) > 0 {
		return mismatchf("the file of this run is missing:\n  %s", input.Printable(shell.Requote(unmatched[0].Command)))
	}
	return nil
}

// sameRun reports whether two results are equal, apart from what describes their experiment, which may have been extended.
func sameRun(a, b reports.Result) bool {
	a.Row, a.ConditionalSettings = b.Row, b.ConditionalSettings
	if a.Availability != nil && b.Availability != nil {
		a.Availability = new(*a.Availability)
		a.Availability.ThroughputLost = b.Availability.ThroughputLost
	}
	x, errX := json.Marshal(&a)
	y, errY := json.Marshal(&b)
	return errX == nil && errY == nil && bytes.Equal(x, y)
}

// concludeMeasurement regenerates the files of a measurement whose predictions were reproduced, and prints a summary.
func (e *experiment) concludeMeasurement(v *Verifier) error {
	integrity := "no checksums were tested, so an edit may have gone unnoticed\n"
	if e.files != nil && e.madeByOtherRelease() {
		integrity = checksumsMatch
	} else if e.files != nil {
		calibrated := spec.New()
		if err := calibrated.Load(filepath.Join(e.dir, store.CalibratedFile), []byte(e.files[store.CalibratedFile])); err != nil {
			return exit.Bad(err)
		}
		files, err := outfiles.Measurement{
			Request: e.files[store.SpecFile], Calibrated: calibrated, CalibratedText: e.files[store.CalibratedFile],
			Results: e.original, Commit: e.original[0].Commit(), Figures: calibrated.Figures(),
		}.Files()
		if err != nil {
			return err
		}
		changed, err := e.compareFiles(store.SumsFile, e.files, files)
		if err != nil {
			return err
		}
		integrity = describeRegenerated(len(files), changed)
	}
	fmt.Fprint(v.Out, e.describeReproduced("prediction"), integrity)
	fmt.Fprintf(v.Out, "%s measured on real servers: measurements cannot be repeated\n", units.Plural(e.measured, "run"))
	return nil
}
