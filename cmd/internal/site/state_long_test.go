//go:build long && unix

package site

import (
	"strings"
	"testing"
)

// recordCopies makes the page store what it copies in window.copied.
const recordCopies = "void (navigator.clipboard.writeText = async text => { window.copied = text })"

func TestPredictionIsFixedByItsRun(t *testing.T) {
	t.Parallel()
	p := native.open(t, "view=labs&lab=two-transfers")
	p.Wait(shows("h1", "Do both transfers commit?"))
	p.Click(".answers label:nth-child(3)")
	p.Click(".labs footer a")
	p.Wait(shows(".labs main > header b", "conversion-deadlock"))
	p.Click(".list a[href*=two-transfers]")
	p.Wait(shows("h1", "Do both transfers commit?"))
	p.Click(".answers label:nth-child(2)")
	runLab(t, p, "two-transfers")
	goBack(p)
	goBack(p)
	const fixed = "document.querySelector('.answers label:nth-child(2) :checked:disabled') && document.querySelector('.findings')"
	p.Wait(fixed + " && location.hash.includes('prediction=2')")
	expectRestored(t, p)

	press(p, ".panel", "Start over")
	p.Wait("!document.querySelector('.answers :checked, .findings, .list .done')")
	audit(t, p)
	press(p, "#undo", "Undo")
	p.Wait(fixed + " && document.querySelectorAll('.list .done').length == 1")
}

func TestClusterSharesTheScreen(t *testing.T) {
	t.Parallel()
	p := native.open(t, "view=cluster&scenario=crash-before&outcome=hidden")
	p.Wait(shows(".answer", "What happens next?"))
	p.Eval(recordCopies, nil)
	for !strings.Contains(p.Text(".story header"), "Event 1 of") {
		p.Press("ArrowLeft")
	}
	simultaneous := 0
	for isLast := false; !isLast; p.Eval("document.querySelector('#next-event').ariaDisabled == 'true'", &isLast) {
		p.Press("ArrowRight")
		var hasEvent bool
		if p.Eval("import('./lib/address.js').then(m => m.currentLink().get('event') != '')", &hasEvent); hasEvent && simultaneous < 2 {
			simultaneous++
			expectRestored(t, p)
		}
	}
	if simultaneous == 0 {
		t.Error("no link names one of several simultaneous events")
	}

	t.Log("During playback, the link has the time of the click.")
	p.Click("#play")
	p.Wait("parseFloat(document.querySelector('.clock b').innerText) > 0")
	var times [2]string
	p.Eval(`([...document.querySelectorAll('button')].find(b => b.innerText == 'Share link').click(),
		[parseFloat(new URLSearchParams(copied).get('at')).toFixed(3) + ' s', document.querySelector('.clock b').innerText])`, &times)
	if times[0] != times[1] {
		t.Errorf("the link is at %s, and the screen at %s", times[0], times[1])
	}
}

func TestExperimentKeepsTheUsersWork(t *testing.T) {
	t.Parallel()
	p := native.open(t, "command=run&protocol=2pl,to&distribution=zipfian&theta=0,0.5,0.9&ops=2,4&"+tinyRuns)
	p.Wait(experimentDone)
	p.Click(".map input[aria-label^='theta 0.5, ops 4']")
	p.Click(".map .segments button:nth-child(3)")
	reload(p)
	p.Wait(experimentDone + " && " + shows(".cell-values", "theta 0.5, ops 4") + " && " + shows(".sections > .command", "--metric p99"))

	p.Click(".history")
	press(p, ".history + div", "Clear the history")
	p.Wait("document.querySelector('.history').disabled")
	press(p, "#undo", "Undo")
	p.Wait("document.querySelectorAll('.history + div a').length == 1")

	enter(p, "#form-seed", "3")
	waitForFields(p, "seed=1..3")
	enter(p, "#form-seed", "auto")
	waitForFields(p, "seed=auto")
	p.Wait(shows("#form-run", "Run at least"))
	expectRestored(t, p)
	enter(p, "#form-seed", "many")
	p.Wait(shows("#form-problem", `"many"`))
	enter(p, "#form-seed", "2")

	t.Log("Back returns to the form that a preset has replaced.")
	p.Click(".presets button:nth-child(3)")
	waitForFields(p, "rate=220")
	goBack(p)
	p.Wait(shows(".notice", "out of date") + " && document.querySelector('#form-seed').value == '2'")

	t.Log("A double click starts the runs.")
	p.Wait(shows("#form-run", "Run 24"))
	p.DoubleClick("#form-run")
	p.Wait(experimentDone + " && " + shows(".sections > .command", "--seed 1"))
}

func TestExerciseSurvivesAMistake(t *testing.T) {
	t.Parallel()
	p := native.open(t, "protocol=occ&"+briefRuns+"&task=Wait+less.&goal=throughput>=900&free=protocol,backoff")
	p.Wait(shows(".grade", "olved"))
	choose(p, ".run select", "to")
	p.Wait(watchIsDone + " && " + shows(".run h2", "Timestamp"))
	p.Click(".assignment button")
	p.Wait("document.querySelector('.all-settings')")
	enter(p, ".all-settings [type=search]", "first backoff")
	enter(p, "#setting-backoff", "5")
	refused := shows(".status.failed", `"5"`) + " && " + shows(".assignment", "Wait less.") + " && " + shows(".run h2", "Timestamp")
	p.Wait(refused)
	expectRestored(t, p)
	reload(p)
	p.Wait(refused)
	p.Click(".actions a")
	p.Wait(watchIsDone + " && " + shows(".run h2", "Optimistic") + " && " + shows(".assignment", "Wait less."))
}

func TestTypedTextIsKept(t *testing.T) {
	t.Parallel()
	p := native.open(t, "protocol=2pl&"+briefRuns)
	openForm := func(want string) {
		p.Wait(watchIsDone + " && !document.querySelector('dialog')")
		p.Eval(recordCopies, nil)
		p.Click("#create-exercise")
		p.Wait("[...new FormData(document.querySelector('.create')).values()].join('|') == " + quote(want))
	}
	openForm("|0||serializable|protocol")
	enter(p, "[name=task]", "Be quick.")
	choose(p, "[name=goal]", "2")
	enter(p, "[name=target]", "12.5")
	p.Click("[name=free][value=mpl]")
	p.Press("Escape")
	const typed = "Be quick.|2|12.5|serializable|protocol|mpl"
	openForm(typed)
	reload(p)
	openForm(typed)
	press(p, ".create", "Discard")
	press(p, "#undo", "Undo")
	openForm(typed)
	press(p, ".create", "Create")
	p.Wait(shows(".assignment", "at most 12.5ms"))
	openForm(typed)

	t.Log("An edit keeps a goal and fixed settings that the form cannot make.")
	visit(p, "protocol=2pl&"+briefRuns+"&goal=throughput>=400,p99<50ms&fixed=theta")
	p.Wait(shows(".assignment", "at least 400"))
	openForm("|5|serializable")
	enter(p, "[name=task]", "Both.")
	press(p, ".create", "Create")
	waitForFields(p, "task=Both.", "goal=throughput>=400,p99<50ms", "fixed=theta=0.9")

	t.Log("Escape keeps the value of a setting, and a pasted file.")
	visit(p, "protocol=2pl&"+briefRuns)
	p.Wait(watchIsDone + " && document.querySelector('.hero')")
	p.Click("#settings")
	p.Wait("document.querySelector('#setting-ops')")
	press(p, ".all-settings", "Import")
	enter(p, ".import textarea", "ops: 2")
	p.Press("Escape")
	press(p, ".all-settings", "Import")
	p.Wait("document.querySelector('.import textarea')?.value == 'ops: 2'")
	p.Press("Escape")
	p.Click("#setting-ops")
	p.Type("3")
	p.Press("Escape")
	waitForFields(p, "ops=3")
}

func TestManualKeepsItsSearch(t *testing.T) {
	t.Parallel()
	p := native.open(t, "view=labs")
	followToPage(p, ".top nav a:last-child")
	enter(p, "#query", "election timeout")
	const result = `#found a[href*="settings.html"]`
	p.Wait("document.querySelector(" + quote(result) + ")")
	p.Click(result)
	p.WaitAcrossReloads("document.readyState == 'complete' && location.pathname.endsWith('settings.html')")
	for _, width := range []int{1280, 390} {
		p.Resize(width, 800)
		p.Eval("void (window.heading = [...document.querySelectorAll('article h3')].at(5)).scrollIntoView()", nil)
		p.Wait(`(tabs => scrollY > 0 && tabs.top >= 0 && tabs.bottom <= heading.getBoundingClientRect().top)(
			document.querySelector('.top nav').getBoundingClientRect())`)
	}
	goBack(p)
	p.Wait("document.querySelector('#query').value == 'election timeout' && document.querySelector(" + quote(result) + ")?.checkVisibility()")
}
