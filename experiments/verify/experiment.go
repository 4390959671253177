package verify

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"

	"interleave/experiments/followup"
	"interleave/experiments/htmlreport"
	"interleave/internal/base/input"
	"interleave/internal/base/units"
	"interleave/reports"
	"interleave/reports/analysis/runset"
	"interleave/reports/render/suggest"
	runresult "interleave/reports/result"
	"interleave/sim"
	"interleave/sim/pool"
	"interleave/sim/pool/store"
	"interleave/sim/spec"
)

// experiment is a set of stored results under verification: the --out directory of a sweep or of a search, or a
// JSON file. It is checked in two steps. It is intact if its checksums match and its files agree with each other,
// and it is reproduced if this build gives the same results. Another release may have derived other metrics and files
// from the same events, so only the digests of its results are compared, and only the first step can prove damage.
type experiment struct {
	dir      string
	files    map[string]string // the checksum file and the files that it lists, by name; nil except for a sweep
	spec     *spec.Spec        // nil except for a sweep of this release
	searches []storedSearch    // empty except for the directory of a search that has its request
	runs     []spec.Run
	names    []string          // the file name or the number of each run
	stored   []*reports.Result // the stored result of each run
	builds   []string          // the distinct build IDs of the stored results; nil for a JSON file
	// original has the same results with their rows, and any measured ones. The files are regenerated from them.
	original []*reports.Result
	measured int // the number of measured results, which are only in original
	// otherSource is set unless the results are known to come from the same source as this program.
	otherSource bool
	program     suggest.Program // starts the commands that reproduce a mismatch
}

// mismatchError describes, in one or more lines, how an experiment differs from its reproduction. It
// is a finding of the command, not a failure to run it.
type mismatchError string

// Error implements error.
func (e mismatchError) Error() string { return string(e) }

func mismatchf(format string, args ...any) error { return mismatchError(fmt.Sprintf(format, args...)) }

// verifyExperiment repeats the runs of an experiment and regenerates its files, and compares both with
// the stored ones. It prints what it finds, and reports whether they agree.
func (v *Verifier) verifyExperiment(ctx context.Context, path string, searches []store.Kind) (verified bool, _ error) {
	e, err := v.readExperiment(path, searches)
	if err == nil {
		err = e.reproduce(ctx, v)
	} else {
		err = cmp.Or(checkRunFiles(path), err)
	}
	if mismatch, ok := errors.AsType[mismatchError](err); ok {
		v.Show(styler.Bad("DIFFERENT") + "  " + strings.TrimSpace(string(mismatch)) + "\n")
	} else if other, ok := errors.AsType[*otherReleaseError](err); ok {
		v.Show(other.text(path))
	} else {
		return err == nil, err
	}
	v.Fail()
	return false, nil
}

// reproduce returns a mismatchError or an otherReleaseError for the first difference, or prints a summary if there
// is none.
func (e *experiment) reproduce(ctx context.Context, v *Verifier) error {
	if err := checkProtocolFiles(e.dir, e.stored); err != nil {
		return err
	}
	if err := e.identifySource(v); err != nil {
		return err
	}
	e.noteOtherCode(v)
	if e.files != nil && e.otherSource && !e.madeByOtherRelease() {
		if err := e.checkData(); err != nil {
			return err
		}
	}
	results, err := e.repeat(ctx, v)
	if err != nil {
		return err
	}
	followUps, err := e.followUps()
	if err == nil && followUps.runs != nil {
		_, err = followUps.repeat(ctx, v)
	}
	if err != nil {
		return err
	}
	if e.measured > 0 {
		return e.concludeMeasurement(v)
	}
	summary := e.describeReproduced("run")
	if e.files == nil {
		derived, err := e.reproduceSearches(v, results)
		if err == nil {
			fmt.Fprint(v.Out, summary, derived)
		}
		return err
	}
	if e.madeByOtherRelease() {
		fmt.Fprint(v.Out, summary, checksumsMatch)
		return nil
	}
	if err := e.checkAutoSeeds(results); err != nil {
		return err
	}
	pictures, err := htmlreport.DrawPictures(ctx, v.Replay, store.NameRows(e.spec, results), v.note)
	if err != nil {
		return err
	}
	files, err := v.SweepFiles(e.spec, e.original, pictures)
	if err != nil {
		return err
	}
	changed, err := e.compareFiles(store.SumsFile, e.files, files)
	if err != nil {
		return err
	}
	fmt.Fprint(v.Out, summary, describeRegenerated(len(files), changed))
	return nil
}

// repeat executes the runs, and returns their results if they equal the stored ones.
func (e *experiment) repeat(ctx context.Context, v *Verifier) ([]*reports.Result, error) {
	jobs := pool.NewJobs(e.runs)
	for i, stored := range e.stored {
		if stored.RaftModel {
			jobs[i].Mode = pool.OnModel
		}
	}
	results, err := v.Execute(ctx, jobs)
	if ctx.Err() != nil {
		return nil, errInterrupted
	}
	if err != nil {
		return nil, err
	}
	return results, e.compareResults(v, results)
}

// followUps returns the follow-up runs of the stored results, as an experiment that can be repeated.
func (e *experiment) followUps() (*experiment, error) {
	all := &experiment{dir: e.dir, otherSource: e.otherSource, program: e.program}
	for i, stored := range e.stored {
		for n, f := range stored.FollowUps {
			name := fmt.Sprintf("%s, follow-up run %d", e.names[i], n+1)
			run, err := followup.Derive(&e.runs[i], stored, f.Changes)
			if err != nil {
				return nil, mismatchf("%s: %s", name, input.Printable(err.Error()))
			}
			all.add(name, f.Result)
			all.runs = append(all.runs, run)
		}
	}
	return all, nil
}

// describeReproduced returns the lines that say what was found to be identical. noun names one of the results.
func (e *experiment) describeReproduced(noun string) string {
	count := units.Plural(len(e.stored), noun)
	followUps := 0
	for _, r := range e.stored {
		followUps += len(r.FollowUps)
	}
	if followUps > 0 {
		count += " and " + units.Plural(followUps, "follow-up run")
	}
	at := slices.IndexFunc(e.stored, isOfOtherRelease)
	if at < 0 {
		return count + " reproduced: identical events and metrics\n"
	}
	return count + " reproduced: identical events\n" +
		"metrics were not compared: that needs Interleave " + input.Printable(e.stored[at].Version) + ", which computed them\n"
}

// checkAutoSeeds returns a mismatchError if a sweep with automatic seeds has stopped before it should.
func (e *experiment) checkAutoSeeds(results []*reports.Result) error {
	if !e.spec.HasAutoSeeds() || e.otherSource {
		return nil
	}
	wanted, err := followup.WantedSeeds(e.spec, e.runs, results)
	if len(wanted) > 0 {
		return mismatchf("runs are missing: the automatic seeds ask for more of %s", units.Plural(len(wanted), "row"))
	}
	return err
}

// identifySource sets otherSource.
func (e *experiment) identifySource(v *Verifier) error {
	build, err := v.BuildID()
	e.otherSource = e.builds == nil || e.madeByOtherRelease()
	for _, b := range e.builds {
		if err == nil && b != build {
			v.notef("stored by another build (%s); this is %s", input.Printable(b), build)
			e.otherSource = e.otherSource || !store.SameSource(b, build)
		}
	}
	return err
}

// compareResults returns the first difference between the stored runs and their repetitions.
func (e *experiment) compareResults(v *Verifier, results []*reports.Result) error {
	if e.builds == nil || e.measured > 0 { // A JSON file has the losses to faults, which are derived from several runs.
		results, e.stored = runresult.WithLosses(results), runresult.WithLosses(e.stored)
	}
	var differences []error
	var changed []*reports.Result
	valuesUnknown := 0
	for i, r := range results {
		if err := e.compareRepetition(e.names[i], e.stored[i], r); err != nil {
			differences, changed = append(differences, err), append(changed, e.stored[i])
		}
		if e.stored[i].ValueDigest == "" {
			valuesUnknown++
		}
	}
	if differences != nil {
		return e.changedResults(changed, differences)
	}
	if valuesUnknown > 0 {
		v.notef("written values were not compared for %s: older results have no value digest", units.Plural(valuesUnknown, "run"))
	}
	return nil
}

// changedResults returns the error for the stored runs that were not reproduced, given the difference of each.
func (e *experiment) changedResults(changed []*reports.Result, differences []error) error {
	count := fmt.Sprintf("%d of %s", len(changed), units.Plural(len(e.stored), "run"))
	switch own := slices.IndexFunc(changed, func(r *reports.Result) bool { return !isOfOtherRelease(r) }); {
	case own < 0:
		protocols := input.Printable(strings.Join(runset.Protocols(changed), ", "))
		reason := fmt.Sprintf("%s gives other results in %s, under %s", sim.Version, count, protocols)
		if retired := retiredSettings(changed); retired != nil {
			reason += "\nit no longer has these settings of the runs: " + input.Printable(strings.Join(retired, ", "))
		}
		return e.needsReleaseOf(changed[0], reason)
	case e.otherSource:
		return mismatchf("%s\nresults changed in %s, which another build may have stored", strings.TrimSpace(differences[own].Error()), count)
	default:
		return differences[own]
	}
}

// compareRepetition returns a mismatchError if the stored result of the named run differs from its repetition.
func (e *experiment) compareRepetition(name string, stored, repeated *reports.Result) error {
	differs := func(what, stored, now string) error {
		return mismatchf("%s: %s\n  stored: %s\n  now:    %s\n  reproduce: %s", name, what, input.Printable(stored), now, input.Printable(e.program.Command(repeated.Command)))
	}
	switch {
	case stored.Digest != repeated.Digest:
		return differs("events differ (digest)", stored.Digest, repeated.Digest)
	case stored.ValueDigest != "" && stored.ValueDigest != repeated.ValueDigest:
		return differs("events match, but written values differ (value digest)", stored.ValueDigest, repeated.ValueDigest)
	case isOfOtherRelease(stored):
		return nil
	}
	x, errX := json.Marshal(e.comparable(stored, repeated))
	y, errY := json.Marshal(repeated)
	if err := errors.Join(errX, errY); err != nil || bytes.Equal(x, y) {
		return err
	}
	return mismatchf("%s: events match, but metrics differ (stored and now):\n%s", name, differingMetrics(x, y))
}

// comparable returns a copy of a stored result of this release that must equal its repetition.
func (e *experiment) comparable(stored, repeated *reports.Result) *reports.Result {
	r := stored.AskedFor(repeated.Settings().Request) // The request is that of the experiment, which may be another.
	if e.otherSource {
		ignoreBuildDifferences(r, repeated)
	}
	r.Version, r.Wall, r.Row = repeated.Version, nil, nil // They describe the program, the machine and the experiment, not the run.
	r.ConditionalSettings, r.AutoSeeds, r.ProtocolFile = nil, false, repeated.ProtocolFile
	r.ValueDigest, r.FollowUps = repeated.ValueDigest, nil // Those are repeated separately.
	return r
}
