//go:build long && unix

package site

import (
	"net/http"
	"testing"
)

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

	m.holdModule(t, 0.5)
	p.Click(".status.failed button")
	p.Wait(showsLoading("#view", 0.5))
	expireDownload(p)
	p.Wait(shows(".status.failed", "the download has stalled"))

	// After Stop, the run that was shown must not pass for that of the link.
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
