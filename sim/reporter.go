package sim

import (
	"cmp"

	"interleave/internal/base/message"
	"interleave/reports"
	"interleave/reports/finding"
	"interleave/reports/result/note"
)

// reporter records a run's verdict and notes in the run's result.
type reporter struct {
	result    *reports.Result            // nil until the measurement window has closed
	failures  map[reports.Verdict]string // the first explanation given for each verdict
	hasFaults bool
}

// note adds a note to the result. A note does not fail the run.
func (r *reporter) note(kind note.Kind, args note.Args) { r.result.AddNotes(finding.Note(kind, args)) }

func (r *reporter) verdict() reports.Verdict { return r.result.Verdict }

// fail records a failure. It becomes the run's verdict if it is the first failure, or if it is more
// serious than the current verdict.
func (r *reporter) fail(v reports.Verdict, format string, args ...any) {
	why := message.Sprintf(format, args...)
	r.failures[v] = cmp.Or(r.failures[v], why.String())
	if r.overrides(v) || r.verdict() == reports.VerdictOK {
		r.result.Verdict = v
		r.result.SetWhy(why)
		if v.NoProgress() {
			r.result.Evidence().Stalled = true
		}
	}
}

// overrides reports whether v is more serious than the current verdict. A safety violation, such as a lost
// write, overrides a failure to recover, which in turn overrides a livelock.
func (r *reporter) overrides(v reports.Verdict) bool {
	// Without faults, a broken invariant stays the verdict even if an isolation anomaly is found later.
	if !r.hasFaults {
		return severity(v) == safetyViolation && severity(r.verdict()) == 0
	}
	return severity(v) > severity(r.verdict())
}

// safetyViolation is the highest severity.
const safetyViolation = 2

func severity(v reports.Verdict) int {
	switch v {
	case reports.VerdictIsolation, reports.VerdictWrongRead, reports.VerdictWrongWrite, reports.VerdictDurability,
		reports.VerdictExactlyOnce, reports.VerdictAtomicity, reports.VerdictReplicasDiffer, reports.VerdictStaleRead:
		return safetyViolation
	case reports.VerdictUnrecovered, reports.VerdictInvariant, reports.VerdictLaw:
		return 1
	default:
		return 0
	}
}
