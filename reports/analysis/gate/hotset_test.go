package gate

import (
	"testing"

	"interleave/internal/base/note"
	"interleave/reports/analysis/caveat"
	"interleave/reports/result"
)

func TestAHotSetThatNeverMovedWithholdsALead(t *testing.T) {
	moved := caveat.Side{Runs: []*result.Result{run("", 1000, 0)}}
	static := caveat.Side{Runs: []*result.Result{run("", 1000, 0, func(r *result.Result) { r.AddNotes(note.HotSetStatic.Note()) })}}
	for _, c := range []struct {
		leader, rival caveat.Side
		want          note.Kind
	}{{moved, moved, ""}, {static, moved, note.HotSetStatic}, {moved, static, note.HotSetStatic}} {
		if got := Withheld(Claim{Side: c.leader, Behind: []caveat.Side{c.rival}}); got.Finding != string(c.want) {
			t.Errorf("got %q, want %q", got.Finding, c.want)
		}
	}
}
