package tracefmt

import (
	"fmt"
	"strings"

	"interleave/internal/base/layout"
	"interleave/sim/stepwise/trace"
	"interleave/txnproto"
)

// Exercise is the Wording of a lock exercise or a validation exercise.
func Exercise(s *trace.Step, style layout.Styler) string {
	switch s.Decision {
	case trace.Granted:
		return resumes(s) + style.Good("granted") + qualification(s, style)
	case trace.Blocked:
		return resumes(s) + blockedBy(&s.Reason, style) + deadlock(s, style)
	case trace.Released:
		return resumes(s) + "released " + s.Held + qualification(s, style)
	case trace.Deferred:
		return "deferred while " + s.Txn.String() + " is blocked"
	case trace.Aborted:
		if s.Op.Action != trace.Abort && s.Reason.Kind.Is(txnproto.Validation) {
			return style.Bad("INVALID") + ": " + s.Txn.String() + " aborts"
		}
		text := style.Bad("ABORTED") + ": " + exerciseAbort(&s.Reason)
		if s.Reason.Comparisons != nil {
			text += ": " + trace.List(s.Reason.Comparisons)
		}
		return text
	case trace.NotRun:
		return "not run"
	case trace.Valid:
		text := style.Good("valid")
		if len(s.Reason.Intersections) == 0 {
			text += " (nothing to compare)"
		}
		if s.Finishes {
			text += "; finishes"
		}
		return text
	default:
		return resumes(s) + done(s, style)
	}
}

func done(s *trace.Step, style layout.Styler) string {
	switch r := &s.Reason; {
	case s.Finishes:
		return "write phase ends"
	case s.Decision == trace.Committed:
		return "committed"
	case s.Decision == trace.RolledBack:
		return "rolled back"
	case s.Op.Action == trace.Unlock, s.Op.Action == trace.Downgrade:
		if s.Held == "" {
			return "holds no such lock"
		}
		return "keeps " + s.Held
	case r.Kind == trace.PrivateCopy:
		return "ok (private copy)"
	case r.Kind == trace.MissingLock:
		return style.Bad("without its lock")
	case r.Kind == trace.ImplicitLock:
		return fmt.Sprintf("ok (locked implicitly by %s(%s))", r.Mode, r.Item)
	case r.Kind == trace.NoHierarchy:
		return "not checked: a lock on an ancestor may cover it"
	}
	return "ok"
}

// qualification is the suffix of a grant or a release.
func qualification(s *trace.Step, style layout.Styler) string {
	switch r := &s.Reason; r.Kind {
	case trace.AlreadyHeld:
		return " (already holds " + s.Held + ")"
	case trace.Upgrade:
		return " (upgrade from " + s.Held + ")"
	case trace.MissingIntention:
		return fmt.Sprintf(", but %s: it needs %s(%s) first", style.Bad("NOT ALLOWED"), r.Mode, r.Item)
	case trace.LockedChild:
		return fmt.Sprintf(", but %s: it must release %s(%s) first", style.Bad("NOT ALLOWED"), r.Mode, r.Item)
	default:
		return ""
	}
}

func blockedBy(r *trace.Reason, style layout.Styler) string {
	var parts []string
	if wounded := blockerList(r, true); wounded != "" {
		parts = append(parts, style.Bad("wounds")+" "+wounded)
	}
	if waits := blockerList(r, false); waits != "" {
		parts = append(parts, style.Wait("blocked")+" by "+waits)
	}
	return strings.Join(parts, "; ")
}

func blockerList(r *trace.Reason, wounded bool) string {
	var list []string
	for _, b := range r.Blockers {
		switch {
		case b.Wounded != wounded:
		case b.Queued:
			list = append(list, b.Txn.String()+" (queued ahead)")
		default:
			list = append(list, b.Txn.String()+" (holds "+b.Holds+")")
		}
	}
	return strings.Join(list, ", ")
}

func exerciseAbort(r *trace.Reason) string {
	switch {
	case r.Kind.Is(txnproto.Deadlock):
		return "deadlock victim (" + r.Policy + ")"
	case r.Kind.Is(txnproto.WaitDie) && r.By != nil:
		return "dies, because " + r.By.String() + " is older"
	case r.Kind.Is(txnproto.Wounded) && r.By != nil:
		return "wounded by " + r.By.String()
	case r.By != nil:
		return "its read set intersects WS(" + r.By.String() + ")"
	case r.Blockers != nil:
		return "conflicts with " + blockerList(r, false)
	}
	return string(r.Kind)
}
