package spec

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"interleave/internal/base/parts"
)

// incompatible returns the error for the run's value of setting, which its value of other rules out.
func (r *Run) incompatible(setting, other, reason, want string) error {
	return clashf([]string{setting, other}, "%w", &parts.IncompatibleError{
		Setting: setting, Value: r.Get(setting), Other: other, OtherValue: r.Get(other), Reason: reason, Want: want,
	})
}

// skipIncompatible drops the runs whose parts do not work together, and returns a note for each
// reason. If that is all runs, it returns the error of the first.
func skipIncompatible(runs []Run) (kept []Run, notes []string, err error) {
	var reasons []parts.IncompatibleError // without OtherValue
	others := map[parts.IncompatibleError][]string{}
	kept = runs[:0]
	for i := range runs {
		var e *parts.IncompatibleError
		refusal := runs[i].checkParts()
		if !errors.As(refusal, &e) {
			kept = append(kept, runs[i])
			continue
		}
		reason := *e
		if reason.OtherValue = ""; others[reason] == nil {
			reasons = append(reasons, reason)
		}
		if !slices.Contains(others[reason], e.OtherValue) {
			others[reason] = append(others[reason], e.OtherValue)
		}
		if err == nil {
			err = refusal
		}
	}
	if len(kept) == 0 {
		return nil, nil, err
	}
	for _, e := range reasons {
		subject := "it"
		if len(others[e]) > 1 {
			subject = "each"
		}
		notes = append(notes, fmt.Sprintf("skipping %s %s with %s %s: %s %s", e.Setting, e.Value, e.Other, strings.Join(others[e], ", "), subject, e.Reason))
	}
	return kept, notes, nil
}
