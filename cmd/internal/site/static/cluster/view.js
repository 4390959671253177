// The Cluster view: the nodes of one run at a cursor, the commit of one transaction, and buttons that add faults.

import {commandBar, linkButton, toast} from '../lib/components.js'
import {h, render} from '../lib/dom.js'
import {Link} from '../lib/link.js'
import {SavedResults} from '../lib/results.js'
import {Simulator} from '../lib/simulator.js'
import {Task, taskStatus} from '../lib/task.js'
import {Cursor} from './cursor.js'
import {Layout} from './layout.js'
import {nodeCards} from './nodes.js'
import {overview} from './overview.js'
import {phrases} from './phrases.js'
import {faultList, scenarioPicker, settings} from './setup.js'
import {storyCard} from './story.js'
import {second} from './time.js'

/** @import {Edit, Methods, Setup, Start, View} from './api.js' */

/**
 * @typedef {object} Actions
 * @property {(edit: Edit) => void} edit changes the faults
 * @property {(txn: number) => void} follow
 * @property {(name: string) => void} chooseScenario
 * @property {(values: Record<string, string>) => void} change sets some settings
 * @property {(nodes: number) => void} resize sets the number of nodes
 * @property {(element: HTMLElement) => void} measure redraws the view whenever the element's width changes
 */

/**
 * A run to show: a link, an edit of its faults, and what the menus show until the simulator has answered.
 * @typedef {{link: Link, edit?: Edit, setup: Setup, step?: number}} Request step is the event to begin at
 */

/** The number of runs that stay in memory, for the Back button. */
const cacheSize = 10

/**
 * @param {HTMLElement} root
 * @param {Start} start
 * @param {import('../main.js').Router} router
 * @returns {import('../main.js').View}
 */
export function createView(root, start, router) {
	/** @type {Simulator<Methods>} */
	const simulator = new Simulator()
	/** @type {Task<View>} */
	const task = new Task(onTaskChange)
	const cursor = new Cursor(drawAndReveal)
	/** The widths of the two charts, by the class of their frames. Reading them for each drawing would force a layout. */
	const widths = {plot: 1000, scroll: 1000}
	const resizes = new ResizeObserver(entries => {
		for (const {target} of entries.filter(entry => entry.target.clientWidth > 0)) widths[target.matches('.plot') ? 'plot' : 'scroll'] = target.clientWidth
		requestAnimationFrame(drawAndReveal)
	})
	/** @type {View | undefined} the one that the cursor belongs to */
	let shown
	/** @type {Layout | undefined} */
	let layout
	/** @type {Request} the one that the task was last started for */
	let requested
	/** @type {SavedResults<View>} by their own links, so that a reload does not wait for the simulator */
	const saved = new SavedResults('cluster', cacheSize)

	/** @param {Link} link */
	const withOutcome = link => link.with('outcome', cursor.hidesOutcome ? 'hidden' : '')

	/** @param {View} view */
	const linkOf = view => withOutcome(new Link(view.link).with('at', `${(cursor.time / second).toFixed(9).replace(/\.?0+$/, '')}s`))

	/** Returns the link of the screen. Until the simulator has answered a request, that is the link of the request. */
	const address = () => task.result && !isPending() ? linkOf(task.result).withIndex('event', cursor.ambiguousStep) : withOutcome(requested.link)

	/**
	 * Is the inverse of linkOf. It returns undefined for any other link, or if the run has not been saved.
	 * @param {Link} link
	 * @returns {Promise<View | undefined>}
	 */
	async function restore(link) {
		const at = link.get('at'), key = String(link.without('at', 'event', 'outcome'))
		if (!['', 'hidden'].includes(link.get('outcome')) || !/^\d+(\.\d+)?s$/.test(at)) return undefined
		const view = key === String(new Link(start.first.link)) ? start.first : await saved.get(key)
		return view && {...view, cursor: Math.min(Math.round(parseFloat(at) * second), view.duration)}
	}

	/** @returns {Request} that of the run that is shown */
	function displayed() {
		const view = task.result ?? start.first
		return {link: linkOf(view), setup: view.setup}
	}

	/** Reports whether the simulator has yet to answer the last request. */
	const isPending = () => task.state === 'running' || task.couldNotStart

	/** Returns the request that a menu changes. Choices add up while the simulator is loading or busy. */
	const latest = () => isPending() ? requested : displayed()

	/** @param {Link} link */
	async function open(link) {
		cursor.pause()
		cursor.hidesOutcome = link.get('outcome') === 'hidden'
		const request = requested = {link, setup: {...displayed().setup, scenario: link.get('scenario')}, step: link.getIndex('event')}
		if (String(link.without('view', 'outcome')) === '') {
			task.set(start.first)
			cursor.reset(start.first) // It may be shown already, at another time.
		} else if (!await show(request) && requested === request && task.stale) {
			task.result = undefined // It belongs to another link.
			draw()
		}
		simulator.preload()
	}

	/** @param {Request} request */
	function show(request) {
		cursor.pause()
		requested = request
		return task.run(async options => {
			const {link, edit} = request, known = edit ? undefined : await restore(link)
			if (known) return known
			const view = await simulator.call('cluster.show', {link: String(link), edit}, options)
			// A warning can be about the link that was opened, which the view's own link replaces.
			if (view.warnings.length === 0) saved.set(String(new Link(view.link)), view)
			return view
		})
	}

	/**
	 * Shows another run or transaction in a new entry of the history, so that the Back button undoes the change.
	 * @param {Request} request
	 */
	async function go(request) {
		if (!task.stale) router.checkpoint() // A choice that has no result is not worth returning to.
		const view = await show(request)
		// The change can remove the button that has made it.
		restoreFocus()
		return view
	}

	function restoreFocus() {
		const next = root.querySelector('#next-event')
		if (document.activeElement === document.body && next instanceof HTMLElement) next.focus({preventScroll: true})
	}

	/**
	 * Follows another transaction. The cursor stays where it is if that is within the new story.
	 * @param {number} txn
	 */
	async function follow(txn) {
		const {time} = cursor, {link, setup} = displayed()
		const view = await go({link: link.with('txn', String(txn)).without('at'), setup})
		const steps = view?.story.steps ?? []
		if (steps.some(step => step.at <= time) && steps.some(step => step.at >= time)) cursor.moveTo(time)
	}

	/** @param {Edit} edit */
	function editFaults(edit) {
		const {link, setup} = displayed()
		return go({link, edit, setup: {...setup, scenario: ''}})
	}

	/** @param {string} scenario */
	function chooseScenario(scenario) {
		const {link, setup} = latest(), kept = ['view', 'protocol', 'commit', ...setup.nodes > 3 ? ['machines'] : []]
		go({link: new Link(link.fields.filter(([field]) => kept.includes(field))).with('scenario', scenario), setup: {...setup, scenario}})
	}

	/** @param {Record<string, string>} values */
	function change(values) {
		const {link, edit, setup} = latest()
		// Parameters belong to one protocol. A scenario finds its fault again, because the events have other times.
		const outdated = ['txn', 'at', ...values.protocol ? ['param'] : [], ...setup.scenario ? ['fault'] : []]
		const {protocol = setup.protocol, commit = setup.commit, machines = setup.nodes, replicas = setup.replicas} = values
		go({
			link: Object.entries(values).reduce((changed, [name, value]) => changed.withSetting(name, value), link.without(...outdated)),
			edit,
			setup: {...setup, protocol, commit, nodes: Number(machines), replicas: Number(replicas)},
		})
	}

	/**
	 * Changes the number of nodes. It first undoes the user's faults of the nodes that it removes.
	 * @param {number} nodes
	 */
	async function resize(nodes) {
		let view = task.result
		while (view && !view.setup.scenario) {
			const fault = view.faults.findIndex(other => other.nodes.some(node => node >= nodes))
			if (fault < 0) break
			view = await editFaults({action: 'undo', fault, at: cursor.time})
		}
		if (view) change({machines: String(nodes), replicas: String(Math.min(latest().setup.replicas, nodes))})
	}

	/**
	 * Refuses an action on the faults or transactions that are shown, while another run waits for the download.
	 * @param {() => void} action
	 */
	function unlessLoading(action) {
		if (task.progress?.phase === 'download') toast('The simulator is still loading for your previous change.')
		else action()
	}

	/** @type {Actions} */
	const actions = {
		edit: edit => unlessLoading(() => task.state !== 'running' && editFaults(edit)),
		follow: txn => unlessLoading(() => follow(txn)),
		chooseScenario,
		change,
		resize,
		measure: element => resizes.observe(element),
	}

	function onTaskChange() {
		const isNew = task.result !== shown
		shown = task.result
		if (shown && isNew) cursor.reset(shown, requested.step)
		else draw()
	}

	/** Also scrolls the chart to the cursor. */
	function drawAndReveal() {
		draw()
		const scroller = root.querySelector('.sequence .scroll')
		if (!scroller || !layout || layout.width <= widths.scroll) return
		const centred = layout.x(cursor.time) - widths.scroll / 2
		if (Math.abs(scroller.scrollLeft - centred) > widths.scroll / 4) scroller.scrollLeft = centred
	}

	/** @param {View} view */
	function results(view) {
		const {story} = view, width = widths.scroll
		if (story.steps.length > 0 && (layout?.story !== story || layout.frameWidth !== width)) layout = new Layout(story, width)
		return h('div', {class: `results ${isPending() ? 'stale' : ''}`},
			view.warnings.map(warning => h('p', {class: 'status failed', role: 'alert'}, warning)),
			overview(view, cursor, widths.plot, actions.measure),
			nodeCards(view, cursor.time, actions),
			layout?.story === story && storyCard(view, layout, cursor, actions),
			h('section', {class: 'card setup', 'aria-label': 'Settings'}, settings(start, latest().setup, actions), faultList(view, cursor.time, actions)),
			commandBar(view.command),
		)
	}

	/** @param {View} view */
	function answer(view) {
		if (!cursor.hidesFuture) return phrases(view.answer, actions.follow)
		const skip = () => {
			cursor.moveToStep(view.story.steps.length - 1)
			restoreFocus()
		}
		return [h('b', {}, 'What happens next?'), ' The outcome appears at the last event. ', linkButton('Show the outcome', skip)]
	}

	function toggleOutcome() {
		cursor.hidesOutcome = !cursor.hidesOutcome
		draw()
	}

	function draw() {
		const view = task.result, whatIf = !cursor.hidesFuture && view?.whatIf
		const stale = view && isPending() && 'stale'
		router.replace(address())
		render(root, h('main', {},
			h('header', {},
				h('h1', {class: stale}, view?.question ?? (task.refused ? 'This link cannot be drawn' : 'Cluster')),
				h('label', {class: 'row'},
					h('input', {id: 'hide-outcome', type: 'checkbox', checked: cursor.hidesOutcome, onchange: toggleOutcome}),
					h('small', {}, 'Hide the outcome'),
				),
				scenarioPicker(start, view || isPending() ? latest().setup.scenario : '', actions),
				h('div', {class: stale},
					h('p', {class: 'answer', 'aria-live': 'polite'}, view && answer(view)), ' ',
					h('p', {class: 'what-if'}, whatIf && linkButton(`${whatIf.text} →`, () => actions.edit(whatIf.edit))),
				),
			),
			taskStatus(task, 'Simulating'),
			view && results(view),
		))
	}

	addEventListener('keydown', event => root.isConnected && cursor.handleKey(event))
	return {open, setVisible: visible => visible || cursor.pause()}
}
