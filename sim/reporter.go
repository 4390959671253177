package sim

import (
	"cmp"

	"interleave/internal/base/message"
	"interleave/internal/base/note"
	"interleave/reports"
)

// reporter collects the verdict and the notes of a run in its result.
type reporter struct {
	result    *reports.Result            // nil until the measurement window has closed
	failures  map[reports.Verdict]string // the first explanation of each
	hasFaults bool
}

// note adds a remark that is not a failure.
func (r *reporter) note(kind note.Kind, args note.Args) { r.result.AddNotes(kind.With(args)) }

// text returns m as a string for a field of the result, which keeps the references of m.
func (r *reporter) text(m message.Message) string { return r.result.Messages().Add(m) }

func (r *reporter) verdict() reports.Verdict { return r.result.Verdict }

// fail records a failure. It becomes the verdict if it is the first, or overrides the current one.
func (r *reporter) fail(v reports.Verdict, format string, args ...any) {
	why := r.text(message.Sprintf(format, args...))
	r.failures[v] = cmp.Or(r.failures[v], why)
	if r.overrides(v) || r.verdict() == reports.VerdictOK {
		r.result.Verdict, r.result.Why = v, why
	}
}

// overrides reports whether v is more serious than the current verdict. A livelock must not hide
// a failure to recover, nor either a lost write.
func (r *reporter) overrides(v reports.Verdict) bool {
	if !r.hasFaults { // a broken invariant comes before the anomaly that explains it
		return severity(v) == safetyViolation && severity(r.verdict()) == 0
	}
	return severity(v) > severity(r.verdict())
}

// safetyViolation is the severity of a violation of safety.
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
