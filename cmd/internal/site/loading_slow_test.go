//go:build (slow || long) && unix

package site

import (
	"fmt"
	"net/http"
	"testing"
)

// maxVisitBytes limits everything that a first visit to the static site downloads.
const maxVisitBytes = 12_000_000

// showsLoading returns a JavaScript condition: an element shows that a fraction of the simulator has arrived.
func showsLoading(selector string, fraction float64) string {
	return fmt.Sprintf(`[...document.querySelectorAll(%s)].some(e => e.checkVisibility() &&
		/Loading the simulator…\s+[\d.]+ of [\d.]+ MB/.test(e.innerText) && Math.abs(e.querySelector('progress').value - %v) < 0.02)`,
		quote(selector+" .status"), fraction)
}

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
	visit(p, "protocol=si,ssi&"+briefRuns)
	waits("watch")
	p.Wait("!document.querySelector('.rows') && !" + shows(".metrics", "txn/s"))
	audit(t, p)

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
	typeSchedule(p, "r7(z) c7")
	waits("schedule")

	resume()
	waitForSchedule(p, ".debugger", "T7")
	for _, view := range [][2]string{
		{"watch", watchIsDone + " && document.querySelectorAll('.rows svg').length == 2"},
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

// A failed download says nothing about the settings, so the next change adds to them.
func TestInputSurvivesAFailedDownload(t *testing.T) {
	t.Parallel()
	p, m := openMetered(t, "view=none")
	m.override(moduleFile, http.NotFound)
	failed := shows(".status.failed", "The simulator cannot be loaded")

	visit(p, "view=watch")
	p.Wait(watchIsDone)
	choose(p, ".run:nth-child(2) select", "mvto")
	p.Wait(failed)
	choose(p, ".run:nth-child(1) select", "si")
	p.Wait(failed + " && location.hash.includes('protocol=si,mvto,')")

	visit(p, "view=cluster")
	p.Wait(shows(".answer", "and then commits"))
	choose(p, "[name=Scenario]", "minority")
	p.Wait(failed)
	choose(p, "[name='Concurrency control']", "occ")
	p.Wait(failed + " && document.querySelector('.results.stale') && document.querySelector('[name=Scenario]').value == 'minority'")

	start := built(t)[moduleFile][:100_000]
	m.override(moduleFile, func(w http.ResponseWriter, r *http.Request) {
		_, _ = w.Write(start)
		<-r.Context().Done()
	})
	p.Click(".status.failed button")
	p.Wait(shows(".status.failed", "the download has stalled"))

	// After Stop, the run that was shown must not pass for that of the link.
	m.holdModule(t, 0.5)
	visit(p, "view=cluster&scenario=minority&network=20ms")
	p.Wait(showsLoading("#view", 0.5))
	p.Click("#view .status.loading button")
	p.Wait(shows(".status", "Stopped.") + " && !document.querySelector('.results')")
}

func TestSliderFollowsSettingsWhileLoading(t *testing.T) {
	t.Parallel()
	p, m := openMetered(t, "view=none")
	m.holdModule(t, 0.5)
	visit(p, "view=watch")
	p.Wait(watchIsDone)
	p.Click("#settings")
	p.Wait("document.querySelector('#setting-ops')")
	enter(p, "#setting-ops", "7") // The site has no precomputed results for this.
	enter(p, "#setting-theta", "0.3")
	p.Wait(shows("[for=contention]", "Zipfian skew (theta): 0.3") + " && document.querySelector('#contention').value == '0.3'")
	choose(p, "#setting-distribution", "uniform")
	p.Wait("document.querySelector('#contention').value == '0'")
}

func TestClusterAddressWhileLoading(t *testing.T) {
	t.Parallel()
	p, m := openMetered(t, "view=none")
	resume := m.holdModule(t, 0.5)
	first := shows(".answer", "and then commits") + " && !document.querySelector('.stale') && location.hash.includes('scenario=crash-after')"
	visit(p, "view=cluster")
	p.Wait(first)

	t.Log("Pending choices are in the address, and share one entry of the history.")
	choose(p, "[name=Scenario]", "minority")
	choose(p, "[name='Concurrency control']", "occ")
	waitForFields(p, "scenario=minority", "protocol=occ")
	p.Eval("void history.back()", nil)
	p.Wait(first)

	t.Log("Stop brings back the address of the run that is shown.")
	choose(p, "[name=Scenario]", "minority")
	p.Wait(showsLoading("#view", 0.5))
	p.Click("#view .status.loading button")
	p.Wait(first)

	t.Log("A reload restores the run and the cursor without the simulator.")
	choose(p, "[name=Scenario]", "minority")
	resume()
	p.Wait(shows(".answer", "is cut off") + " && location.hash.includes('&at=')")
	var atFault string
	p.Eval("location.hash", &atFault)
	p.Click("#next-event")
	p.Wait("location.hash != " + quote(atFault))
	clock := p.Text(".clock b")
	m.override(moduleFile, http.NotFound)
	reload(p)
	p.Wait(shows(".answer", "is cut off") + " && " + shows(".clock b", clock))
	choose(p, "[name=Scenario]", "commit")
	p.Wait(shows(".status.failed", "The simulator cannot be loaded")) // It was not in the browser's cache.
}
