// The Labs view: the list of labs, and one lab from its prediction to its explanation.

import {commandBar, panelShortcut, shareButton, split} from '../lib/components.js'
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
	let requestedName = ''
	/** @type {SavedResults<Result>} */
	const results = new SavedResults('lab', labs.length)
	/** @type {Memo<Record<string, {link: string, hasRun: boolean}>>} by lab. Another browser tab must not reveal a result. */
	const progress = new Memo('labs')
	const earlier = progress.get()
	for (const attempt of attempts) {
		const {link = '', hasRun = false} = earlier?.[attempt.lab.name] ?? {}
		attempt.restore(new Link(link))
		if (hasRun) results.get(attempt.lab.name).then(result => result && attempt.task.set(result))
	}

	/**
	 * @param {Attempt} attempt
	 * @param {boolean} hasRun
	 */
	const saveProgress = ({lab, link}, hasRun) => progress.set({...progress.get(), [lab.name]: {link: String(link), hasRun}})

	/** @param {Link} link */
	function open(link) {
		const previous = current
		requestedName = link.get('lab') || labs[0].name
		current = attempts.find(attempt => attempt.lab.name === requestedName)
		current?.restore(link)
		draw()
		simulator.preload()
		if (previous && previous !== current) showTop()
	}

	/**
	 * @param {Attempt} attempt
	 * @returns {import('./stages.js').Actions}
	 */
	function actionsOf(attempt) {
		const changed = () => {
			router.replace(attempt.link)
			saveProgress(attempt, attempt.task.result !== undefined)
			draw()
		}
		return {
			predict(answer) {
				attempt.prediction = answer
				changed()
			},
			selectCase(index) {
				attempt.caseIndex = index
				changed()
			},
			run: () => attempt.task.run(async options => {
				const result = await simulator.call('labs.run', {lab: attempt.lab.name}, options)
				done.add(attempt.lab.name)
				results.set(attempt.lab.name, result)
				saveProgress(attempt, true)
				return result
			}),
		}
	}

	/** Forgets all predictions and results, as a lecturer needs between two classes. */
	function startOver() {
		done.clear()
		progress.set(undefined)
		for (const attempt of attempts) attempt.reset()
		if (current) router.replace(current.link)
		showTop()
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
		h('p', {role: 'alert'}, `No lab is named “${requestedName}”. Choose one from the list.`),
	)

	function draw() {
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
