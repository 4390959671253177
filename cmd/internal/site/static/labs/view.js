// The Labs view: the list of labs, and one lab from its prediction to its explanation.

import {commandBar, offerUndo, panelShortcut, shareButton, split} from '../lib/components.js'
import {h, render} from '../lib/dom.js'
import {Link} from '../lib/link.js'
import {SavedResults} from '../lib/results.js'
import {Memo} from '../lib/session.js'
import {Simulator} from '../lib/simulator.js'
import {Attempt} from './attempt.js'
import {DoneLabs, labList} from './list.js'
import {explanationStage, predictStage, resultStage, runStage} from './stages.js'

/** @import {Lab, Methods, Result, Start} from './api.js' */

/**
 * @param {HTMLElement} root
 * @param {Start} start
 * @param {import('../main.js').Router} router
 * @returns {import('../main.js').View}
 */
export function createView(root, {labs}, router) {
	/** @type {Simulator<Methods>} */
	const simulator = new Simulator()
	const done = new DoneLabs()
	const attempts = labs.map(lab => new Attempt(lab, draw))
	/** @type {Attempt | undefined} undefined if the link names no lab that exists */
	let current
	let requested = new Link()
	/** @type {SavedResults<Result>} */
	const results = new SavedResults('lab', labs.length)
	/** @type {Memo<string[]>} the links of all labs. Another browser tab must not reveal a result. */
	const progress = new Memo('lab links')
	for (const link of (progress.get() ?? []).map(text => new Link(text))) attemptOf(link)?.open(link)

	/** @param {Link} link */
	function attemptOf(link) { return attempts.find(({lab}) => lab.name === (link.get('lab') || labs[0].name)) }

	/** @param {Link} link */
	function open(link) {
		const previous = current
		requested = link
		current = attemptOf(link)
		current?.open(link)
		showResult()
		simulator.preload()
		if (previous && previous !== current) showTop()
	}

	/** Draws the current lab, and fetches or repeats its result if it has run. */
	function showResult() {
		const attempt = current
		if (!attempt?.state.hasRun || attempt.task.result || attempt.task.state === 'running') draw()
		else attempt.task.run(async options => await results.get(attempt.lab.name) ?? simulate(attempt, options))
	}

	/**
	 * @param {Attempt} attempt
	 * @param {import('../lib/simulator.js').CallOptions} options
	 */
	async function simulate({lab}, options) {
		const result = await simulator.call('labs.run', {lab: lab.name}, options)
		results.set(lab.name, result)
		return result
	}

	/**
	 * @param {Attempt} attempt
	 * @returns {import('./stages.js').Actions}
	 */
	function actionsOf(attempt) {
		const change = (/** @type {Partial<import('./attempt.js').LabState>} */ changes) => {
			attempt.state = {...attempt.state, ...changes}
			draw()
		}
		return {
			predict: prediction => change({prediction}),
			selectCase: caseIndex => change({caseIndex}),
			run: () => attempt.task.run(async options => {
				const result = await simulate(attempt, options)
				options.signal.throwIfAborted()
				done.add(attempt.lab.name)
				change({hasRun: true})
				return result
			}),
		}
	}

	/** Forgets all predictions and results, as a lecturer needs between two classes. */
	function startOver() {
		const names = done.clear(), links = attempts.map(attempt => attempt.link)
		for (const attempt of attempts) attempt.reset()
		scrollTo(0, 0)
		offerUndo('All predictions and results have been cleared.', () => {
			done.add(...names)
			// What the user has done since in an untouched lab stays.
			for (const link of links.filter(({fields}) => fields.length > 2)) attemptOf(link)?.reset(link)
			showResult()
		})
	}

	function showTop() {
		scrollTo(0, 0)
		root.querySelector('h1')?.focus({preventScroll: true})
	}

	/** @param {Attempt} attempt */
	function labPage(attempt) {
		const {lab, task} = attempt, actions = actionsOf(attempt)
		const next = attempts[(attempts.indexOf(attempt) + 1) % attempts.length]
		return h('main', {key: lab.name},
			panelShortcut('All labs'),
			heading(lab),
			predictStage(attempt, actions),
			runStage(attempt, actions),
			task.result && h('div', {class: `findings ${task.stale ? 'stale' : ''}`}, resultStage(task.result), explanationStage(task.result)),
			h('footer', {class: 'row'},
				commandBar(lab.command),
				shareButton(),
				h('a', {class: `button ${task.result || lab.obstacle ? 'primary' : ''}`, href: next.link.href}, `Next: ${next.lab.name} →`),
			),
		)
	}

	const missingPage = () => h('main', {},
		h('h1', {tabindex: -1}, 'This lab does not exist'),
		h('p', {role: 'alert'}, `No lab is named “${requested.get('lab')}”. Choose one from the list.`),
	)

	function draw() {
		router.replace(current?.link ?? requested)
		progress.set(attempts.map(({link}) => String(link)))
		render(root, split(current ? labPage(current) : missingPage(), labList(attempts, current, done, startOver)))
	}

	return {open}
}

/** @param {Lab} lab */
const heading = lab => h('header', {},
	h('p', {class: 'note'}, `${lab.topic} / `, h('b', {}, lab.name), lab.system && ` · ${lab.system}`),
	h('h1', {tabindex: -1}, lab.question),
	h('p', {class: 'setup'}, lab.setup),
)
