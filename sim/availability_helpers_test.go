//go:build slow || long

package sim_test

import (
	"testing"

	"interleave/reports"
	"interleave/reports/result"
)

func availabilityOf(t *testing.T, settings string) (*reports.Result, *result.Availability) {
	t.Helper()
	r := runFaulty(t, "replication=raft "+settings)
	mustBeOK(t, r)
	return r, r.Availability
}
