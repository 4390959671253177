//go:build slow

package cli

import "testing"

func TestNoSearchAnswersBesideAFindingThatInvalidatesIt(t *testing.T) {
	checkAnswersAreWithheld(t, 1, func(a positiveAnswer) bool { return a.slow })
}
