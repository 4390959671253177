//go:build (slow || long) && unix

package site

import (
	"testing"

	"interleave/internal/testutil/browser"
)

// The other tests use Chromium. This one opens a link of each view in Firefox, at the width of a phone.
func TestViewsInFirefox(t *testing.T) {
	t.Parallel()
	address := listen(t, Handler(built(t)))
	p := browser.Start(t, browser.Firefox, browser.Look{Width: 390, Height: 800, Dark: true, Still: true})
	fits := func(view string) {
		t.Helper()
		var width int
		if p.Eval("document.documentElement.scrollWidth", &width); width > 390 {
			t.Errorf("%s is %d pixels wide", view, width)
		}
	}

	p.Open(address + "#" + withDigest(t, "protocol=si,ssi&"+briefRuns))
	p.Wait(shows(".provenance", reproduced))
	fits("Watch")

	visit(p, scheduleLink("r1(x) r1(y) r2(x) r2(y) w1(x) w2(y) c1 c2", "si")+"&step=5")
	waitForSchedule(p, ".verdict", "What happens next?")
	p.Click(".controls .primary")
	p.Wait("location.hash.includes('step=6')")
	fits("Schedule")

	visit(p, "command=run&"+withDigest(t, "protocol=2pl,occ&clients=2,4&"+briefRuns))
	p.Wait(experimentDone + " && " + shows(".facts", "match the link"))
	fits("Experiment")

	visit(p, "view=labs&lab=two-transfers")
	runLab(t, p, "two-transfers")
	fits("Labs")

	// Each tab leads back to what its view showed.
	p.Click("nav [data-view=schedule]")
	p.Wait("location.hash.includes('step=6') && " + shows(".explain", "T2 writes y"))

	p.Open(listen(t, native.handler(t)) + "#" + withDigest(t, "protocol=si,ssi&"+briefRuns))
	p.Wait(shows(".provenance", reproduced))
}
