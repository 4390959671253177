//go:build long

package eventrun_test

import (
	"fmt"
	"testing"
)

func TestEventsOfManyRandomPlans(t *testing.T) {
	for i := range uint64(200) {
		seed := quickRandomPlans + i
		t.Run(fmt.Sprint(seed), func(t *testing.T) { checkRandomPlan(t, seed) })
	}
}
