//go:build !webcore

package live

import (
	"fmt"
	"slices"
	"strings"

	"interleave/internal/base/layout"
	"interleave/internal/course/run/exercise"
	"interleave/internal/course/schedule"
)

// stepThroughExercise reads a text that schedule.Parse has refused. It returns either the schedule of
// transactions that are named by letters, or the answer to a lock or validation exercise.
func stepThroughExercise(text, protocol string) (*schedule.Schedule, *Steps, error) {
	s, e, err := schedule.ParseExercise(text)
	if e == nil {
		return s, nil, err
	}
	answer, steps := exercise.New(e), &Steps{}
	if !e.Unordered {
		if allowed := exercise.Protocols(e.Kind); !slices.Contains(allowed, protocol) {
			steps.Notes = fmt.Sprintf("Run under %s instead of %s. A %s exercise runs under one of %s.", allowed[0], protocol, answer.Kind, strings.Join(allowed, ", "))
			protocol = allowed[0]
		}
		if err := answer.Run(protocol, exercise.Options{Explain: true}); err != nil {
			return nil, nil, err
		}
	}
	steps.Report = answer.Report(layout.Styler{})
	return nil, steps, nil
}
