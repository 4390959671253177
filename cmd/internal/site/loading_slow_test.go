//go:build slow && unix

package site

import (
	"testing"
)

// maxVisitBytes limits everything that a first visit to the static site downloads.
const maxVisitBytes = 12_000_000

// Each view appears without the simulator, takes input, and shows the progress of the one download that all share.
func TestViewsWhileLoading(t *testing.T) {
	t.Parallel()
	const arrived = 0.5
	p, m := openMetered(t, "view=none")
	resume := m.holdModule(t, arrived)
	waits := func(view string) {
		t.Helper()
		p.Wait(showsLoading("#view ."+view, arrived) + " && !" + showsLoading("#loading", arrived))
	}

	// The default comparison must not pass for that of the link.
	visit(p, withDigest(t, "protocol=si,ssi&"+briefRuns))
	waits("watch")
	p.Wait("!document.querySelector('.rows') && !" + shows(".metrics", "txn/s"))

	visit(p, "view=cluster")
	p.Wait(shows(".answer", "and then commits") + " && " + showsLoading("#loading", arrived))
	choose(p, "[name=Scenario]", "minority")
	choose(p, "[name='Concurrency control']", "occ")
	waits("cluster")
	p.Wait("document.querySelector('[name=Scenario]').value == 'minority'")

	visit(p, "view=experiment")
	p.Wait(experimentDone)
	visit(p, "command=run&protocol=2pl&clients=2,4&"+briefRuns)
	waits("experiment")

	visit(p, "view=labs&lab=two-transfers")
	p.Wait("document.querySelector('#run-lab')")
	p.Click("#run-lab")
	waits("labs")

	visit(p, "view=schedule")
	waitForSchedule(p, ".verdict", "What happens next?")
	p.Click(".controls .primary")
	waitForSchedule(p, ".explain", "T2 reads x=100 under a shared lock")
	typeSchedule(p, "r7(z) c7")
	waits("schedule")

	resume()
	waitForSchedule(p, ".debugger", "T7")
	for _, view := range [][2]string{
		{"watch", shows(".provenance", reproduced) + " && document.querySelectorAll('.rows svg').length == 2"},
		{"cluster", shows(".answer", "is cut off") + " && " + shows(".command", "occ")},
		{"experiment", experimentDone + " && location.hash.includes('clients=2,4')"},
		{"labs", "document.querySelector('.labs .findings')"},
	} {
		p.Click("nav [data-view=" + view[0] + "]")
		p.Wait(view[1] + " && !document.querySelector('.status.loading')")
	}

	module, all := m.bytes(moduleFile)
	t.Logf("all views take %d bytes", all)
	if want := len(built(t)[moduleFile]); module != want {
		t.Errorf("the page has downloaded %d bytes of the simulator, which has %d", module, want)
	}
	if all > maxVisitBytes {
		t.Errorf("all views take %d bytes, want at most %d", all, maxVisitBytes)
	}
}
