//go:build long && unix

package site

import (
	"strings"
	"testing"
)

func TestScheduleRevealsNothingLater(t *testing.T) {
	t.Parallel()
	p := native.open(t, "view=schedule")
	expect := func(lanes string, edges int) {
		t.Helper()
		var got struct {
			Lanes, Text string
			Edges       int
		}
		p.Eval(`{lanes: [...document.querySelectorAll('.op')].map(op => op.lastChild.textContent == '?' ? op.querySelector('code').innerHTML : '-').join(' '),
			text: document.querySelector('.result').textContent, edges: document.querySelectorAll('.state .card:last-child .edge').length}`, &got)
		if got.Lanes != lanes || got.Edges != edges {
			t.Errorf("the lanes are %q with %d edges, want %q with %d", got.Lanes, got.Edges, lanes, edges)
		}
		for _, later := range []string{"abort", "Deadlock", "erializable", "resume", "x=110", "other protocols"} {
			if strings.Contains(got.Text, later) {
				t.Errorf("%q is revealed in: %s", later, got.Text)
			}
		}
	}
	waitForSchedule(p, ".position", "1 of 6")
	expect("- r(x) w(x=x+10) w(x=x-5) commit commit", 0)
	p.Press("ArrowRight", "ArrowRight")
	waitForSchedule(p, ".position", "3 of 6")
	expect("- - - w(x=x-5) commit commit", 1)
	audit(t, p)

	// Once the outcome is shown, it stays while the user types.
	p.Click("#skip-steps")
	waitForSchedule(p, ".verdict", "T2 aborts in a deadlock")
	typeSchedule(p, "r1(x) r1(y) r1(z) r2(x) r2(y) r2(z) c1 c2")
	waitForSchedule(p, ".position", "8 of 8")
	waitForSchedule(p, ".verdict", "Serializable")
}

func TestAdviceInANoteIsAControl(t *testing.T) {
	t.Parallel()
	p := native.open(t, scheduleLink("xl1(A) xl2(B) xl1(B) xl2(A)", "2pl")+"&step=end")
	p.Wait(shows("ul.note", "use the parameter detect=off") + " && !" + shows("ul.note", "--param"))
	p.Click("ul.note button")
	p.Wait(shows(".params summary", "detect=off") + " && !document.querySelector('.stale') && !" + shows("ul.note", "The victim"))

	visit(p, "view=labs&lab=lost-update")
	runLab(t, p, "lost-update")
	p.Wait(`document.querySelector('.explanation a[href="manual/evidence/simulator.html"]')`)
}
