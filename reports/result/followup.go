package result

import (
	"errors"
	"fmt"
	"slices"

	"interleave/reports/result/note"
)

// FollowUp is a run that was made to settle a doubt about another one, such as a longer run or one on another seed.
type FollowUp struct {
	Changes note.Changes `json:"changes"` // the settings in which it differs from that run
	Result  *Result      `json:"result"`  // its result, which has no follow-up runs of its own
}

// FollowUp returns the result of the follow-up run with the given changes, or nil if it has not been made. Without changes,
// it returns r.
func (r *Result) FollowUp(changes note.Changes) *Result {
	if len(changes) == 0 {
		return r
	}
	if at := slices.IndexFunc(r.FollowUps, func(f FollowUp) bool { return slices.Equal(f.Changes, changes) }); at >= 0 {
		return r.FollowUps[at].Result
	}
	return nil
}

// WithFollowUp returns a copy of r that has one more follow-up run.
func (r *Result) WithFollowUp(f FollowUp) *Result {
	extended := *r
	extended.FollowUps = append(slices.Clip(r.FollowUps), f)
	return &extended
}

// checkFollowUps rejects follow-up runs that no real run can have.
func (r *Result) checkFollowUps() error {
	for i, f := range r.FollowUps {
		err := errors.New("want changes, and a result without follow-up runs")
		if f.Changes != nil && f.Result != nil && f.Result.FollowUps == nil {
			err = f.Result.checkRanges()
		}
		if err != nil {
			return fmt.Errorf("follow-up run %d: %w", i+1, err)
		}
	}
	return nil
}
