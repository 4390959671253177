package cli

import (
	"fmt"

	"interleave/reports"
	"interleave/sim/pool"
	"interleave/sim/pool/store"
)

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
			if request := jobs[i].Request; request != nil { // A repeated run does not know which defaults were given.
				results[i] = results[i].AskedFor(*request)
			}
		}
		return results, nil
	})
}

// searchFiles returns the files of a search that this release has stored, given its request and the results of its runs.
func searchFiles(kind store.Kind, request string, find func(name string) (*reports.Result, error)) (map[string]string, error) {
	plan, err := restoreSearch(kind, request)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", kind.RequestFile(), err)
	}
	result, err := plan.replay(find)
	if err != nil {
		return nil, err
	}
	files, err := plan.files(result, func(string) {})
	files[kind.RequestFile()] = request
	return files, err
}
