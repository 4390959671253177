package pool

import (
	"interleave/reports"
	"interleave/reports/result"
	"interleave/sim/spec"
)

// FailedCheck reports whether a run is incorrect. One that merely makes no progress has only a bad choice of
// settings, as have timeouts that fail every SQL script, although they give the verdict invariant.
func FailedCheck(r *reports.Result) bool {
	noProgress := r.Verdict.NoProgress() || r.Verdict == reports.VerdictVirtualTimeBound || r.Verdict == reports.VerdictInvariant && r.Committed == 0
	return r.Verdict.Failed() && !noProgress
}

// FailureCommand returns the command that shows the failure of a run again.
func FailureCommand(run spec.Run, r *reports.Result) string {
	if r.Verdict == result.VerdictModelDiffers {
		return run.CommandStating("simulate verify")
	}
	return run.Command()
}
