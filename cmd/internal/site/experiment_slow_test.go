//go:build slow && unix

package site

import (
	"fmt"
	"strings"
	"testing"

	"interleave/internal/testutil/browser"
)

func TestExperiment(t *testing.T) {
	t.Parallel()
	// Release 0.4.0 printed this link. It has no command, and opens as a chart because it sweeps a number.
	p := native.open(t, "protocol=2pl,occ&distribution=uniform&clients=2,4&replication=none&requests=50&version=0.4.0&digest=4dda05bdb147d73f")
	p.Wait(experimentDone + " && " + tableHasSeries(2) + " && " + shows(".facts", "match the link"))
	audit(t, p)
	expectArchive(t, p, download(p, "data.csv"))

	// One cursor moves in all four charts.
	cursorAt := func(clients string) string {
		return "[...document.querySelectorAll('.readout p a')].filter(a => /clients=" + clients + "(&|$)/.test(a.href)).length == 4"
	}
	p.Eval("document.querySelector('.plot [role=slider]').focus()", nil)
	p.Press("Home")
	p.Wait(cursorAt("2"))
	p.Press("ArrowRight")
	p.Wait(cursorAt("4"))

	// A change marks the results as stale, and Back returns to them.
	p.Click(".panel input[type=checkbox]:checked")
	p.Wait(shows(".notice", "out of date") + " && document.querySelector('.results.stale') != null")
	p.Click("#form-run")
	p.Wait(experimentDone + " && " + shows(".sections > .command", "--protocol occ "))
	p.Eval("history.back()", nil)
	p.Wait(experimentDone + " && " + tableHasSeries(2) + " && " + shows(".facts", "match the link"))

	failAndStopExperiment(t, p)
}

func failAndStopExperiment(t *testing.T, p *browser.Page) {
	visit(p, "command=run&protocol=occ&clients=many")
	p.Wait(shows(".head .status.failed", `"many" is not allowed`) + " && document.querySelector('.results') == null")

	// The last run does not end. The others stay on the charts, but nothing is concluded from them.
	const twoPoints = "document.querySelectorAll('.chart:first-child .dot').length == 2 && document.querySelector('.pending') != null"
	visit(p, "command=run&protocol=occ&distribution=uniform&replication=none&requests=50,100,100000000")
	p.Wait(shows(".head .status", "2 of 3 runs finished") + " && " + twoPoints)
	p.Wait("Math.abs(document.querySelector('.head progress').value - 2/3) < 1e-3")
	p.Click(".head .status button")
	p.Wait(shows(".head .status", "Stopped: 2 of 3") + " && " + twoPoints)
	p.Eval(`new MutationObserver(() => {
		window.firstCount ??= document.querySelector('.head .running')?.textContent.match(/\d of 3/)?.[0]
	}).observe(document.querySelector('.head'), {subtree: true, childList: true, characterData: true})`, nil)
	p.Click(".head .status button")
	p.Wait("window.firstCount == '2 of 3'")
	p.Click(".head .status button")
	p.Wait(shows(".head .status", "Stopped"))
}

func TestExperimentExplainsItsLead(t *testing.T) {
	t.Parallel()
	p := native.open(t, "command=run&protocol=tapir,occ&distribution=uniform&ops=2&clients=4&replication=quorum")
	p.Wait(experimentDone + " && " + tableHasSeries(2))
	var link string
	p.Eval("location.hash", &link)
	p.Click("#why")
	p.Wait(experimentDone + " && " + shows(".why", "The main cause is the log") + " && " + shows(".sections > .command", " --why"))
	audit(t, p)
	if data := download(p, "why.csv"); !strings.Contains(data, "\nno-log,") {
		t.Errorf("the figure's data lacks a control:\n%s", data)
	}
	p.Wait(fmt.Sprintf("location.hash == %q", link)) // The controls do not change the digest.
}
