package cli

import (
	"fmt"
	"path/filepath"

	"interleave/internal/base/input"
	"interleave/internal/experiment/pool"
	"interleave/internal/experiment/store"
	"interleave/reports"
)

// searchCommands names the command of each kind of search.
var searchCommands = map[store.Kind]string{
	store.Limits: "simulate run --until", store.Tuning: "simulate tune", store.Sensitivity: "simulate sensitivity", store.Calibration: "simulate calibrate",
}

// unfinishedError reports an --out directory whose command has not completed.
func unfinishedError(dir, command string) error {
	return badf("%s is unfinished, because %s was interrupted or has run only in parts: repeat that command without --part", input.Printable(dir), command)
}

// checkFinished returns an error if a search of one of the kinds has not finished in dir.
func checkFinished(dir string, kinds ...store.Kind) error {
	for _, kind := range kinds {
		if store.Exists(dir, kind.PendingFile()) {
			return unfinishedError(dir, searchCommands[kind])
		}
	}
	return nil
}

// replay derives the result of a search without simulating. find returns the result in a run file, or nil.
func (p *searchPlan) replay(find func(name string) (*reports.Result, error)) (*searchResult, error) {
	return p.run(func(_ string, jobs []pool.Job) ([]*reports.Result, error) {
		results := make([]*reports.Result, len(jobs))
		for i := range jobs {
			name := store.FileName(&jobs[i].Spec)
			var err error
			if results[i], err = find(name); err != nil {
				return nil, err
			} else if results[i] == nil {
				return nil, fmt.Errorf("the search needs %s, which is not stored", name)
			}
		}
		return results, nil
	})
}

// replayStored derives the result of the finished search in dir from its stored runs.
func replayStored(dir string, kind store.Kind) (*searchResult, error) {
	request, err := store.ReadBytes(filepath.Join(dir, kind.RequestFile()))
	if err != nil {
		return nil, err
	}
	plan, err := restoreSearch(kind, string(request))
	if err != nil {
		return nil, fmt.Errorf("%s: %w", kind.RequestFile(), err)
	}
	result, err := plan.replay(func(name string) (*reports.Result, error) {
		r, _, err := store.ReadRun(filepath.Join(dir, kind.RunsDir, name))
		return r, err
	})
	if err == nil && result.extra != nil { // The report names these files.
		_, err = result.extra(func(string) {})
	}
	return result, err
}
