//go:build long && unix

package site

import (
	"testing"

	"interleave/internal/testutil/browser"
)

// checkLabels fails the test if two texts of the sequence chart overlap.
func checkLabels(t *testing.T, p *browser.Page) {
	t.Helper()
	var collisions []string
	p.Eval(`[...document.querySelectorAll('.figure text')].flatMap((a, i, all) => all.slice(0, i).filter(b => {
		const r = a.getBoundingClientRect(), s = b.getBoundingClientRect()
		return r.left < s.right && s.left < r.right && r.top + 2 < s.bottom - 2 && s.top + 2 < r.bottom - 2
	}).map(b => a.textContent + ' covers ' + b.textContent))`, &collisions)
	for _, c := range collisions {
		t.Error(c)
	}
}

func TestClusterScenarios(t *testing.T) {
	t.Parallel()
	p := native.open(t, "view=cluster")
	for _, s := range [][2]string{
		{"commit", "vote yes"}, {"crash-before", "crashes before"}, {"unreplicated", "no replica can answer"}, {"minority", "is cut off"}, {"crash-after", "finds the decision"},
	} {
		chooseFromMenu(p, "Scenario", s[0])
		p.Wait(shows(".answer", s[1]))
		checkLabels(t, p)
	}
	for _, s := range [][3]string{{"Nodes", "5", "5"}, {"Replicas of a shard", "5", "--replicas 5"}, {"Concurrency control", "occ", "occ"}, {"Commit protocol", "parallel", "parallel"}} {
		chooseFromMenu(p, s[0], s[1])
		p.Wait(shows(".command", s[2]))
		checkLabels(t, p)
	}
	p.Wait(shows(".story h2", "Parallel commit") + " && " + shows(".answer", "and then commits") + ` && document.querySelectorAll('.node').length === 5`)

	// The slider takes the keyboard, and Play moves the cursor.
	p.Eval(`document.querySelector('.plot input').focus()`, nil)
	p.Press("Home", "ArrowRight")
	p.Wait(shows(".clock", "0.001 s"))
	p.Press("Tab", "Enter")
	p.Wait("parseFloat(document.querySelector('.clock b').innerText) > 0.1")
	p.Press("Enter")

	p.Resize(390, 800)
	p.Wait(`document.documentElement.scrollWidth <= innerWidth`)
	audit(t, p)

	visit(p, "view=cluster&protocol=percolator")
	p.Wait(shows(".status.failed", "cannot draw") + ` && !document.querySelector('.node')`)
	audit(t, p)
}

// A lecturer hides the outcome, which then stays hidden in other scenarios and in the link.
func TestClusterHidesOutcome(t *testing.T) {
	t.Parallel()
	hidden := shows(".answer", "What happens next?") +
		` && !/aborted|aborts|T\d+ committed|decision: |What if|new coordinator|elected/.test(document.querySelector('.cluster main').textContent)`
	p := native.open(t, "view=cluster")
	p.Wait(shows(".answer", "and then commits"))
	p.Click("#hide-outcome")
	p.Wait(hidden)
	chooseFromMenu(p, "Scenario", "unreplicated")
	p.Wait(hidden + ` && /unreplicated.*outcome=hidden/.test(location.hash) && !document.querySelector('.stale')`)
	audit(t, p)

	press(p, ".answer", "Show the outcome")
	p.Wait(shows(".answer", "and then aborts") + ` && document.querySelector('#transaction').selectedOptions[0].text.includes('(aborted)')`)
	p.Press("ArrowLeft")
	p.Wait(shows(".answer", "What happens next?"))

	visit(p, "view=cluster&scenario=minority&outcome=hidden")
	p.Wait(hidden + " && " + shows(".event", "is cut off"))
	p.Click("#hide-outcome")
	p.Wait(shows(".answer", "and then aborts") + ` && !location.hash.includes('outcome')`)
}

func TestClusterOnAProjector(t *testing.T) {
	t.Parallel()
	p := native.open(t, "view=cluster")
	p.Resize(1366, 768)
	p.Wait(shows(".event", "crashes") + " && document.querySelector('.story').getBoundingClientRect().bottom <= innerHeight")
	var small []string
	p.Eval(`[...document.querySelectorAll('.cluster main *')].filter(e => parseFloat(getComputedStyle(e).fontSize) < 14).map(e => e.textContent)`, &small)
	if len(small) > 0 {
		t.Errorf("these texts are smaller than 14 px: %q", small)
	}

	t.Log("The arrow keys work without a click.")
	stepTo(t, p, "ArrowRight", "wins the election")
	stepTo(t, p, "ArrowLeft", "decides to commit")

	t.Log("Menus and the slider keep their keys.")
	p.Wait(`[...document.querySelectorAll('.cluster select, .plot input')].every(e =>
		e.dispatchEvent(new KeyboardEvent('keydown', {key: 'ArrowRight', bubbles: true, cancelable: true})))`)
	p.Wait(shows(".event", "decides to commit"))
}
