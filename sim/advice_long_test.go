//go:build long

package sim_test

import (
	"strings"
	"testing"
)

// This test tries each piece of advice in more runs and with several seeds. Not every run gives the advice, but
// whenever a run does, following the advice must help.
func TestAdviceHelpsInOtherRuns(t *testing.T) {
	for _, a := range allAdvice {
		for _, settings := range append(a.more, a.quick) {
			if settings == "" {
				continue
			}
			t.Run(strings.TrimSpace(string(a.kind)+" "+a.phrase), func(t *testing.T) {
				prompted := false
				for _, seed := range []string{"2", "3"} {
					prompted = a.try(t, settings+" seed="+seed) || prompted
				}
				if !prompted {
					t.Errorf("%s does not prompt the advice", settings)
				}
			})
		}
	}
}
