//go:build long && unix

package site

import (
	"fmt"
	"net/http"
	"slices"
	"testing"

	"interleave/reports/render/draw"
)

func TestWatchExercise(t *testing.T) {
	t.Parallel()
	p := native.open(t, "protocol=2pl&"+briefRuns)
	p.Wait(shows(".provenance", "Simulated"))
	p.Eval(recordCopies, nil)
	p.Click("#create-exercise")
	p.Eval(`void Object.assign(document.querySelector('[name=task]'), {value: 'x'.repeat(1001)}).dispatchEvent(new Event('input'))`, nil)
	p.Wait("document.querySelector('[name=task]').validationMessage.includes('1001 characters')")
	const task = "Beat <b>2pl</b> & don't guess."
	enter(p, "[name=task]", task)
	p.Click("[name=free][value^='retry,']")
	p.Click(".create summary")
	p.Click("[name=free][value=param]")
	p.Click("[name=target]")
	p.Type("650")
	audit(t, p)
	p.Press("Enter")
	p.Wait(shows(".assignment", "at least 650 txn/s") + " && " + shows(".grade", "Not solved yet") + " && window.copied.includes('don%27t+guess.&goal=')")
	p.Wait("document.querySelector('#contention').disabled && !document.querySelector('#start-tour')")
	p.Wait(shows(".assignment .task", task) + " && " + shows(".assignment .muted", "requires serializability") + " && " + shows(".assignment", "Protocol parameters"))
	code := p.Text(".assignment code")

	choose(p, ".run select", "none")
	p.Wait(shows(".grade.bad", "requires serializability") + " && " + shows(".run .bad", "guarantees no isolation"))
	choose(p, ".run select", "calvin")
	p.Wait(shows(".grade", "✓ Solved") + " && " + shows(".assignment code", code))
	p.Click(".assignment button")
	p.Wait("document.querySelector('.all-settings')")
	enter(p, ".all-settings [type=search]", "first backoff")
	enter(p, "#setting-backoff", "5ms")
	p.Wait("location.hash.includes('&backoff=5ms') && " + watchIsDone + " && " + shows(".grade", "✓ Solved") + " && " + shows(".assignment code", code))
	p.Press("Escape")
	p.Wait("!document.querySelector('.all-settings')")
	p.Click(".actions a")
	p.Wait(shows(".grade", "Not solved yet") + " && " + shows(".assignment code", code))
	p.Eval("void (location.hash = location.hash.replace('&theta=0.9', '&theta=0.5'))", nil)
	p.Wait(shows(".grade", "is fixed at 0.9, but was changed to 0.5"))
}

func TestWatchSelectsARequest(t *testing.T) {
	t.Parallel()
	p := native.open(t, "protocol=occ,none&log-writes=async&classes=short:1:ops%3D2%3Blong:1:ops%3D12&"+briefRuns)
	p.Wait(watchIsDone + " && " + shows(".answer", "updates were lost") + " && " + shows(".findings .bad", "lost"))
	p.Click(".run .rows")
	p.Wait("/of client 1[12], class (short|long)/.test(document.querySelector('.request h3')?.textContent)")
	p.Press("Escape")
	p.Wait("!document.querySelector('.request')")

	p.Press("ArrowRight", "ArrowDown", "ArrowDown")
	p.Wait(shows(".request h3", "of client 2,") + " && document.querySelector('.selected').getBBox().y == 20.5")
	p.Wait(shows(".attempts", "validation failure"))
	audit(t, p)
	p.Resize(390, 800)
	p.Wait("document.documentElement.scrollWidth <= innerWidth")
	p.Click(".request .link")
	p.Wait(shows(".schedule .origin", "T1 (client 2)"))
}

func TestWatchAcceptsAFault(t *testing.T) {
	t.Parallel()
	p := native.open(t, "protocol=2pl&distribution=uniform&think=100ms&replication=quorum&duration=6s")
	p.Wait(watchIsDone)
	p.Click("#settings")
	p.Wait("document.querySelector('.all-settings')")
	enter(p, ".all-settings [type=search]", "fault plan")
	enter(p, "#setting-fault", "crash:n1@3s+1s")
	p.Wait(watchIsDone + " && " + shows(".answer", "With faults, the unavailable time is"))
	p.Press("Escape")
	p.Wait(shows(".marks", "Fault crash:n1 from 3.00") + " && " + shows(".marks", "Recovered at") + " && " + shows(".findings", "longest failover"))
	p.Wait(`['fault', 'outage', 'recovery'].every(kind => {
		const mark = document.querySelector('.rows .' + kind), rows = mark.parentElement
		return mark.offsetLeft > rows.offsetWidth / 3 && mark.offsetLeft + mark.offsetWidth < rows.offsetWidth
	})`)
	audit(t, p)
}

func TestWatchInWebAssembly(t *testing.T) {
	t.Parallel()
	p, m := openMetered(t, "view=none")

	m.override(moduleFile, http.NotFound)
	visit(p, withDigest(t, "protocol=2pl&distribution=uniform&think=200ms&fault=crash:leader0@200ms%2B1s,slow-disk=10:n2@1s"))
	p.Wait(shows(".status.failed", "The simulator cannot be loaded (simulator.bin: 404"))

	truncated := built(t)[moduleFile][:100_000]
	m.override(moduleFile, func(w http.ResponseWriter, _ *http.Request) { _, _ = w.Write(truncated) })
	p.Click(".status.failed button")
	p.Wait(shows(".status.failed", "simulator.bin is incomplete or damaged"))

	m.override(moduleFile, nil)
	p.Click(".status.failed button")
	p.Wait(shows(".provenance", reproduced))

	visit(p, withDigest(t, "protocol=cockroach,foundationdb&replication=quorum&requests=50&warmup=10ms"))
	p.Wait(shows(".run h2", "FoundationDB") + " && " + shows(".provenance", reproduced))
	visit(p, withDigest(t, "protocol=postgres&replication=none&workload=sql&workload-param=sql=tpcb-like&requests=50"))
	p.Wait(shows(".run", "PostgreSQL") + " && " + shows(".provenance", reproduced))

	visit(p, "protocol=occ&commit=parallel&"+briefRuns)
	p.Wait(watchIsDone + " && " + shows(".run", "Optimistic"))
	p.Click("#follow")
	p.Wait(shows(".sequence svg", "writes-durable") + " && document.querySelectorAll('dialog tr').length == 2")
	audit(t, p)
}

func TestWatchExerciseInAPhase(t *testing.T) {
	t.Parallel()
	p := native.open(t, "protocol=2pl,occ&theta=0.3&replication=quorum&warmup=50ms&phases=calm:1s%3Bsale:2s:theta=0.99")
	const selectedGoal = "document.querySelector('[name=goal]')?.selectedOptions[0].text"
	showPhase := func(name string) {
		press(p, ".phases", name)
		p.Wait(shows(".phases [aria-pressed=true]", name) + " && " + watchIsDone)
	}
	p.Wait(watchIsDone)
	p.Eval(recordCopies, nil)
	showPhase("Phase sale")
	p.Click("#create-exercise")
	p.Wait(selectedGoal + ".endsWith('in phase sale')")
	choose(p, "[name=goal]", "3")
	p.Wait(selectedGoal + " == 'Maximum starved share (%) in phase sale'")
	p.Click("[name=target]")
	p.Type("1")
	p.Press("Enter")
	waitForFields(p, "goal=phase:sale.starved<=1%")
	p.Wait(shows(".assignment h1", "phase sale") + " && " + shows(".grade", "Solved") + " && " + watchIsDone)
	p.Wait(shows(".run .good", "Goal met") + " && " + shows(".run .bad", "Goal not met"))
	p.Wait(`[...document.querySelectorAll('.run')].every(card =>
		(parseFloat(card.querySelector('.metrics div:last-child dd').innerText) <= 1) == card.innerText.includes('Goal met'))`)

	// The goal stays with its phase, whichever is in view.
	for i, view := range []string{"Phase sale", "Phase calm", "Whole run"} {
		showPhase(view)
		p.Wait(shows(".grade", "Solved"))
		p.Click("#create-exercise")
		p.Wait(fmt.Sprint(selectedGoal, " == 'Maximum starved share (%) in phase sale' && document.querySelector('[name=target]').value == ", i+1))
		enter(p, "[name=target]", fmt.Sprint(i+2))
		p.Click(".create .primary")
		waitForFields(p, fmt.Sprint("goal=phase:sale.starved<=", i+2, "%"))
		p.Wait(watchIsDone)
	}

	visit(p, "protocol=2pl&distribution=uniform&replication=quorum&ops=1&clients=4&requests=200&goal=max<8ms")
	p.Wait(shows(".run", "(follow-up: mean of 3 seeds)"))
}

func TestWatchNamesRowsAndWaits(t *testing.T) {
	t.Parallel()
	p := native.open(t, "rows=Batched+%3D+calvin+colour%3Dgreen&rows=Brisk+%3D+calvin+epoch%3D4ms&distribution=uniform&replication=quorum&requests=1000")
	p.Wait(watchIsDone + " && " + shows(".answer", "Brisk has the highest throughput"))
	green := fmt.Sprint(".c", slices.Index(draw.ColourNames, "green"))
	p.Wait(shows(".run:has(h2 "+green+"):has(.bar"+green+") h2", "Batched") + " && " + shows(".run h2 small", "Calvin"))
	p.Wait(shows(".run footer", "waits for the end of an epoch") + " && " + shows(".legend", "waiting for the end of an epoch"))
	p.Wait("document.querySelector('.rows .epoch').getBBox().width > 0")
	audit(t, p)
}
