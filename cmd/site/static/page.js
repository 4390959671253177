// The page: experiments, pictures of a comparison, a slider under which they change, and around them
// the tour, the steps of a schedule, all settings, and exercises.

import {unbroken} from './dom.js'
import {words} from './words.js'
import {known, protocolHelp, protocolTitle, runName, runsSchedules, settingLabel, settingNamed} from './registry.js'
import {Link} from './link.js'
import {noteItems} from './notes.js'
import {FullBuildError, Simulator} from './simulator.js'
import {showSettings} from './settings.js'
import {showSteps} from './steps.js'
import {showSequences} from './sequences.js'
import {showTour} from './tour.js'
import {Workbench} from './workbench.js'
import {showImport} from './import.js'

const $ = id => document.getElementById(id)

let link = new Link(location.hash || known.first.link)
const simulator = new Simulator(link.needsFull)
let shown = known.first // the comparison of the pictures
const sequences = showSequences(simulator)
const view = document.body.dataset // see page.css
let wanted = 0 // counts comparisons: the last one is the one that is wanted

for (const e of document.querySelectorAll('[data-word]')) e.textContent = words[e.dataset.word]
document.title = words.title + ' · Interleave'
document.documentElement.lang = words.language
$('notes').setAttribute('aria-label', words.notes)
$('runs').dataset.loading = words.simulating

$('legend').replaceChildren(...known.keys.map((key, i) => {
	const item = document.createElement('li')
	item.innerHTML = key.sample
	item.append(words.colours[i])
	return item
}))

// say shows how things stand. What is wrong is shown until the next comparison, and at once
// where the reader is.
const say = (text, wrong) => sayIn($('status'), text, wrong)

function sayIn(status, text, wrong = false) {
	status.textContent = text
	status.classList.toggle('bad', wrong)
	const {top, bottom} = status.getBoundingClientRect()
	if (wrong && (bottom < 0 || top > innerHeight)) hint(text)
}

// why says what went wrong with a question to the simulator.
const why = e => simulator.broken ? words.broken(e.message) : e instanceof FullBuildError ? words.brokenFull(e.message) : e.message

// hint shows a text at the upper edge of the window for some seconds.
let hinted
function hint(text) {
	clearTimeout(hinted)
	$('hint').textContent = text
	hinted = setTimeout(() => { $('hint').textContent = '' }, 6000)
}

// hintLoading shows the progress of the download that a schedule has to wait for.
function hintLoading(done, total, loading) {
	if (loading) hint(done < total ? words.loadingFull(Math.floor(100 * done / total)) : '')
}

// spanText formats the length of a timeline.
function spanText(ns) {
	const [unit, size] = ns < 1e6 ? ['µs', 1e3] : ns < 1e9 ? ['ms', 1e6] : ['s', 1e9]
	return `${+(ns / size).toPrecision(3)} ${unit}`
}

// element makes one with a class and a text.
function element(name, of, text = '') {
	const e = document.createElement(name)
	if (of) e.className = of
	e.textContent = text
	return e
}

// draw shows a comparison.
function draw(comparison) {
	shown = comparison
	const most = Math.max(...comparison.runs.map(r => r.throughput), 1)
	const sharedAxis = comparison.runs.every(r => r.span_ns === comparison.span_ns)
	$('runs').replaceChildren(...comparison.runs.map((run, i) => {
		const item = element('li'), about = element('div'), lines = element('div', 'lines')
		const bar = element('div', 'bar'), title = element('h2')
		title.append(runName(run), ' ', element('small', '', protocolTitle(run.protocol)))
		bar.append(element('i'))
		bar.firstChild.style.width = `${100 * run.throughput / most}%`
		const figures = element('p', 'figures')
		figures.append(element('strong', '', run.commits), ' ' + words.commits, ', ' + words.aborted(run.aborts))
		if (run.starved > 0) figures.append(', ' + words.starved(run.starved))
		about.append(title, element('p', 'help', protocolHelp(run.protocol)), bar, figures)
		const reached = comparison.asked?.reached[i]
		if (reached !== undefined) about.append(element('p', reached ? 'figures' : 'figures failed', reached ? words.met : words.missed))
		if (run.failed) about.append(element('p', 'figures failed', run.failed))
		const two = element('button', '', words.two)
		two.type = 'button'
		two.setAttribute('aria-label', `${words.two}: ${runName(run)}`)
		two.onclick = () => meet(i, -1, 0)
		if (runsSchedules(run.protocol)) about.append(two)
		lines.innerHTML = run.picture
		lines.firstChild.setAttribute('preserveAspectRatio', 'none')
		lines.onclick = e => {
			const box = lines.getBoundingClientRect()
			meet(i, (e.clientX - box.left) / box.width, (e.clientY - box.top) / box.height)
		}
		item.append(about, lines)
		if (!sharedAxis) item.append(element('p', 'span', spanText(run.span_ns)))
		return item
	}))
	$('axis').hidden = !sharedAxis
	$('span').textContent = spanText(comparison.span_ns)
	$('command').replaceChildren(...unbroken(comparison.command))
	showNotes(comparison)
	sequences.show(comparison.link)
	judge(comparison.asked)
}

// showNotes lists the simulator's warnings, such as a run that is too short.
function showNotes(comparison) {
	$('notes').replaceChildren(...noteItems(comparison))
	if (comparison.runs.some(run => run.unsteady)) $('notes').prepend(element('li', '', words.unsteady))
}

// judge says whether the runs solve the exercise of their link, if it has one.
function judge(asked) {
	if (!asked) return
	const changed = asked.fixed.filter(f => f.changed)
	$('code').textContent = words.code(asked.code)
	$('verdict').textContent = asked.solved ? words.solved
		: changed.map(f => words.changed(settingLabel(f.name), f.value, f.now)).join(' ') || words.unsolved
	$('verdict').className = changed.length > 0 ? 'failed' : ''
}

// slide puts the slider where the runs are.
function slide(theta) {
	$('theta').value = $('theta-value').textContent = theta
}

// sync has the controls show the settings of the link.
function sync() {
	settings.show(link)
	const goal = link.get('goal')
	$('exercise').hidden = !goal
	$('tour').hidden = $('experiment').hidden = Boolean(goal) // they would take the place of the exercise
	$('theta').disabled = link.stays('theta')
	$('verdict').textContent = ''
	$('asked').textContent = goal && words.exercise(goal.split(',').map(goalText), link.free.map(settingLabel), [...link.fixed].map(([name, value]) =>
		`${settingLabel(name)} = ${value || settingNamed(name)?.default}`))
}

// goalText says a condition of a goal in the words of the pictures.
function goalText(condition) {
	const goal = words.goals.find(g => condition.startsWith(g.is))
	return goal ? goal.say(+(condition.slice(goal.is.length) / goal.unit).toPrecision(6)) : condition
}

// restore goes back to the comparison of the pictures, after another one was refused or
// stopped.
function restore() {
	if (!$('runs').firstChild) {
		draw(shown)
		clearImport()
	}
	link = new Link(shown.link)
	sync()
	slide(shown.theta)
}

// compare shows the user's own settings, as an experiment or as timelines. It closes the tour, whose
// question no longer applies.
async function compare(next) {
	tour.close()
	if (!next.get('command')) return simulate(next, 'open')
	await runExperiment(next)
}

// runExperiment starts an experiment. If it is refused, the controls return to the last valid settings.
async function runExperiment(next) {
	if (await workbench.run(next)) return
	if (view.view) sync()
	else restore()
	if (!view.view) say('')
}

// leaveExperiment closes the experiment, if there is one, before timelines take its place.
function leaveExperiment() {
	workbench.close()
	if (!view.view) return
	delete view.view
	shown = known.first
	$('runs').replaceChildren()
}

// showPoint shows the timeline of one run of an experiment.
async function showPoint(point) {
	const mine = ++wanted
	view.view = 'point'
	$('point').textContent = words.experiment.timelineOf(point.name)
	$('runs').classList.add('old')
	$('stop').hidden = false
	say(words.simulating)
	try {
		const comparison = await simulator.ask({ask: 'compare', link: `${link}&point=${point.run}`}, progress(mine))
		if (mine !== wanted) return
		say(comparison ? '' : words.stopped)
		if (!comparison) return
		draw(comparison)
		$('runs').classList.remove('old')
		$('pictures').scrollIntoView({block: 'nearest'})
	} catch (e) {
		if (mine === wanted) say(why(e), true)
	} finally {
		if (mine === wanted) $('stop').hidden = true
	}
}

// progress returns the function that reports on a comparison for as long as it is the wanted one.
const progress = mine => (done, total, loading) => {
	if (mine === wanted) say((loading ? words.loadingFull : words.running)(Math.floor(100 * done / total)))
}

// simulate runs a link and draws the results. It returns the comparison, or nothing if it
// failed, was stopped or was superseded. If ask is open, a sweep becomes an experiment instead.
async function simulate(next, ask = 'compare') {
	leaveExperiment()
	link = next
	const mine = ++wanted
	sync()
	const late = setTimeout(() => {
		if (mine !== wanted) return
		if (simulator.ready) say(words.running(0))
		$('stop').hidden = false
		$('runs').classList.toggle('old', !next.get('digest')) // they are not what is asked for
	}, 500)
	try {
		const comparison = await simulator.ask({ask, link: String(next)}, progress(mine))
		if (comparison?.sweep) {
			if (mine === wanted) runExperiment(next)
			return
		}
		if (!comparison) {
			if (mine === wanted) {
				say($('runs').firstChild ? words.stopped : words.stoppedLink)
				restore()
				history.replaceState(null, '', '#' + shown.link)
			}
			return
		}
		draw(comparison)
		if (mine !== wanted) return
		slide(comparison.theta)
		link = new Link(comparison.link)
		if (location.hash || comparison.link !== known.first.link) history.replaceState(null, '', '#' + comparison.link)
		say(words.sameness[comparison.same](comparison.version, next.get('version')), comparison.same === 'differs')
		return comparison
	} catch (e) {
		if (mine === wanted) {
			const invalid = !$('runs').firstChild && !simulator.broken && !(e instanceof FullBuildError)
			say(invalid ? words.brokenLink(e.message) : why(e), true)
			restore()
		}
	} finally {
		clearTimeout(late)
		if (mine === wanted) {
			$('stop').hidden = true
			$('runs').classList.remove('old')
		}
	}
}

// meet opens the transactions that met at a place of a picture.
async function meet(run, across, down) {
	try {
		const meeting = await simulator.ask({ask: 'meet', link: shown.link, run, across, down}, hintLoading)
		if (meeting) steps.open(meeting)
	} catch (e) {
		hint(why(e))
	}
}

// change sets one setting. While an experiment is shown, it runs the experiment that is in the form.
async function change(name, value) {
	if (!view.view) await compare(link.with(name, value))
	else if (!await workbench.submit(l => l.with(name, value))) sync()
}

// keepInHistory lets the browser's Back button return to what the page shows now.
const keepInHistory = () => history.pushState(null, '', location.href)

const settings = showSettings($('settings'), $('choose'), known, (name, value) => {
	if (name === 'network') clearImport()
	change(name, value)
})
const steps = showSteps(simulator, known, hintLoading)
const tour = showTour(text => {
	clearImport()
	return simulate(new Link(text))
})
const workbench = new Workbench({
	link: () => link,
	adopt(next) {
		link = next
		sync()
		history.replaceState(null, '', '#' + link)
	},
	begin(isNew) {
		if (isNew) keepInHistory()
		wanted++
		simulator.stop()
		tour.close()
		view.view = 'experiment'
		$('experiment').open = true
		$('runs').replaceChildren()
		$('notes').replaceChildren()
		$('stop').hidden = true
		$('result').scrollIntoView({block: 'nearest'})
	},
	showTimeline: showPoint,
	say: sayIn,
})
const clearImport = showImport(() => link, async (next, isTable) => {
	if (isTable) return change('network', next.get('network'))
	keepInHistory()
	const comparison = await compare(next)
	if (comparison) workbench.fill(new Link(comparison.link))
})
$('result-copy').onclick = () => copy(String(link), text => sayIn($('download-status'), text))
$('result-close').onclick = () => {
	keepInHistory()
	const {base} = workbench
	simulate(base.with('subject-to', '').with('seed', base.get('seed').split(/[,\n]/)[0]))
	$('theta').focus()
}
$('plan-settings').onclick = e => {
	e.preventDefault() // the address holds the link
	$('more').open = true
	$('more').firstElementChild.focus()
	$('more').scrollIntoView()
}

// While the slider is dragged the runs are only as long as their picture, so that the lines
// follow. Whole ones are made when it is let go.
let dragged
$('theta').oninput = e => {
	$('theta-value').textContent = e.target.value
	dragged = (dragged ?? link).with('distribution', 'zipfian').with('theta', e.target.value)
	const plain = !['warmup', 'duration', 'workload', 'network', 'goal'].some(name => dragged.get(name))
	tour.close()
	simulate(plain ? dragged.with('requests', '').with('duration', '300ms') : dragged)
}
$('theta').onchange = () => {
	if (dragged) simulate(dragged)
	dragged = undefined
}
$('skew').onsubmit = e => e.preventDefault()
$('stop').onclick = () => simulator.stop()
$('copy').onclick = () => copy(String(link))
$('goal').append(...words.goals.map((g, i) => new Option(g.choice, i)))
$('free').append(...['protocol', 'theta', 'clients', 'ops', 'keys', 'mpl', 'shards'].filter(name => known.settings.some(s => s.name === name)).map(name => {
	const label = element('label'), box = element('input')
	box.type = 'checkbox'
	box.value = name
	box.checked = name === 'protocol'
	label.append(box, ' ' + name, element('small', '', words.settings[name]))
	return label
}))
$('task').onsubmit = e => {
	e.preventDefault()
	const goal = words.goals[$('goal').value]
	const free = [...$('free').querySelectorAll(':checked')].map(box => box.value)
	if (free.includes('theta')) free.push('distribution') // the slider sets both
	const task = link.with('goal', goal.is + +($('bound').value * goal.unit).toPrecision(6)).with('fixed', '').with('free', free.join(','))
	compare(task).then(c => { if (c) copy(c.link, text => { $('made').textContent = text }) })
}

async function copy(text, tell = say) {
	const address = location.href.replace(/#.*/, '') + '#' + text
	try {
		await navigator.clipboard.writeText(address)
		tell(words.copied)
	} catch {
		tell(address) // a page without the right to copy shows what is to be copied
	}
}

addEventListener('hashchange', () => {
	clearImport()
	compare(new Link(location.hash || known.first.link))
})

sync()
if (location.hash) {
	$('experiment').open = Boolean(link.get('command')) // a link to timelines shows them first
	say(words.loading)
	compare(link)
} else {
	draw(known.first)
	slide(known.first.theta)
	say(words.recorded)
	// The simulator takes over: it makes the recorded runs again, which must be the same.
	compare(link)
}
