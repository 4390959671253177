package gate

import (
	"testing"

	"interleave/reports/analysis/caveat"
	"interleave/reports/finding"
	"interleave/reports/result"
	"interleave/reports/result/note"
)

func TestAHotSetThatNeverMovedWithholdsALead(t *testing.T) {
	moved := caveat.Side{Runs: []*result.Result{run("", 1000, 0)}}
	static := caveat.Side{Runs: []*result.Result{run("", 1000, 0, func(r *result.Result) { r.AddNotes(finding.Note(finding.HotSetStatic, note.Args{})) })}}
	for _, c := range []struct {
		leader, rival caveat.Side
		want          note.Kind
	}{{moved, moved, ""}, {static, moved, finding.HotSetStatic}, {moved, static, finding.HotSetStatic}} {
		if got := Withheld(Claim{Side: c.leader, Behind: []caveat.Side{c.rival}}); got.Finding != c.want {
			t.Errorf("got %q, want %q", got.Finding, c.want)
		}
	}
}
