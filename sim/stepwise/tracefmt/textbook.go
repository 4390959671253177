package tracefmt

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"interleave/internal/base/layout"
	"interleave/sim/stepwise/trace"
	"interleave/txnproto"
)

// Textbook is the Wording of a run under a textbook's rules for timestamp ordering.
func Textbook(s *trace.Step, style layout.Styler) string {
	parts := []string{ruling(s, style)}
	if access := textbookAccess(s); access != "" {
		parts = append(parts, access)
	}
	if s.Removes != nil {
		var names []string
		for _, v := range s.Removes {
			names = append(names, trace.VersionName(v.Item, v.Version))
		}
		parts = append(parts, "removes "+strings.Join(names, ", "))
	}
	if s.Sets != nil {
		parts = append(parts, "sets "+trace.List(s.Sets))
	}
	return strings.Join(parts, "; ")
}

func ruling(s *trace.Step, style layout.Styler) string {
	switch r := &s.Reason; s.Decision {
	case trace.Begun:
		return begins(s, style)
	case trace.Granted:
		return resumes(s) + "accepted"
	case trace.Blocked:
		delayed := style.Wait("delayed")
		if s.Resumed {
			delayed = "now " + delayed
		}
		if r.Comparisons != nil {
			delayed += " (Thomas write rule): " + trace.List(r.Comparisons) + ", but"
		} else {
			delayed += ":"
		}
		return fmt.Sprintf("%s %v's write of %s is uncommitted%s", delayed, r.Blockers[0].Txn, r.Item, deadlock(s, style))
	case trace.Deferred:
		return "deferred while " + s.Txn.String() + " is delayed"
	case trace.Ignored:
		return resumes(s) + "ignored (Thomas write rule): " + trace.List(r.Comparisons)
	case trace.Aborted:
		if r.Kind.Is(txnproto.Cascade) {
			return fmt.Sprintf("%s (cascading rollback): it read %s from %v", style.Bad("ROLLED BACK"), r.Item, r.By)
		}
		return fmt.Sprintf("%s%s: %s; %v is rolled back", resumes(s), style.Bad("REJECTED"), trace.List(r.Comparisons), s.Txn)
	case trace.Unrecoverable:
		return fmt.Sprintf("%s: it read %s from %v, but has committed and cannot be rolled back", style.Bad("UNRECOVERABLE"), r.Item, r.By)
	case trace.Committed:
		return resumes(s) + style.Good("committed")
	case trace.RolledBack:
		return resumes(s) + "rolled back"
	case trace.Computed, trace.Done:
		return resumes(s) + cmp.Or(computed(s), "ok")
	case trace.NotRun:
		return "not run"
	default:
		panic("tracefmt: textbook rules have decided " + string(s.Decision))
	}
}

// textbookAccess is like accessed, but names a version that is written, and omits a read that tells nothing.
func textbookAccess(s *trace.Step) string {
	if w := s.Wrote; w != nil && w.Version != nil {
		text := "creates "
		if s.Reason.Kind == trace.OwnVersion {
			text = "overwrites its own version "
		}
		return text + strings.TrimSuffix(trace.VersionName(w.Item, w.Version)+"="+w.Number(), "=")
	}
	if s.Decision != trace.Granted || slices.ContainsFunc(s.Reads, isTrivial) && len(s.Reads) == 1 {
		return ""
	}
	return accessed(s)
}

// isTrivial reports whether v is the unknown initial value of an item without versions.
func isTrivial(v trace.Value) bool {
	return v.State == trace.Unknown && v.Writer == nil && v.Version == nil
}
