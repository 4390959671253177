// The Watch view: the runs of a link side by side, as timelines with their metrics. Package webwatch is its other half.

import {catalog} from '../lib/catalog.js'
import {copyLink, toast} from '../lib/components.js'
import {h, messageOf, render} from '../lib/dom.js'
import {Link} from '../lib/link.js'
import {Memo} from '../lib/session.js'
import {loadStart} from '../lib/start.js'
import {taskStatus} from '../lib/task.js'
import {linkOf, stateOf} from './address.js'
import {ExerciseDialog} from './author.js'
import {card} from './card.js'
import {details} from './details.js'
import {assignmentCard} from './exercise.js'
import {Inspector} from './inspector.js'
import {definitions, scores} from './metrics.js'
import {Playback} from './playback.js'
import {Runner} from './runner.js'
import {runsOf, sharedAxis} from './runs.js'
import {Selection} from './selection.js'
import {SequencesDialog} from './sequences.js'
import {slider} from './slider.js'
import {ComparisonState} from './state.js'
import {legend} from './timeline.js'
import {Tour} from './tour.js'

/**
 * @import {Router, View} from '../main.js'
 * @import {Start} from './api.js'
 */

/**
 * @param {HTMLElement} root
 * @param {Start} start
 * @param {Router} router
 * @returns {View}
 */
export const createView = (root, start, router) => new WatchView(root, start, router)

class WatchView {
	#root
	#start
	#router
	#state
	#playback
	#inspector
	#selection
	#sequences
	#tour
	/** @type {import('../settings/dialog.js').SettingsDialog | undefined} is loaded when it is first opened */
	#settings
	#author
	/** @type {Memo<string>} */
	#savedBeforeTour = new Memo('before the tour')
	/** The link to which the tour returns. */
	#beforeTour = new Link(this.#savedBeforeTour.get() ?? 'view=watch')
	/** The link that was last opened. */
	#opened = new Link('view=watch')
	/** @type {Link | undefined} see WatchState */
	#exerciseStart
	/** Whether the slider has made the last change. All its moves share one entry of the history. */
	#isSliding = false

	/**
	 * @param {HTMLElement} root
	 * @param {Start} start
	 * @param {Router} router
	 */
	constructor(root, start, router) {
		const draw = () => this.#draw(), runner = new Runner(start)
		this.#root = root
		this.#start = start
		this.#router = router
		this.#state = new ComparisonState(start.comparison, runner, router, draw)
		this.#playback = new Playback(root, draw)
		this.#inspector = new Inspector(runner, draw)
		this.#selection = new Selection(runner, draw)
		this.#sequences = new SequencesDialog(draw)
		this.#author = new ExerciseDialog(start, {onChange: draw, onCreate: link => this.#createExercise(link)})
		this.#tour = new Tour(start.tour, {onChange: draw, onQuestion: link => this.#ask(link), onClose: () => this.#closeTour()})
	}

	/** @returns {import('./address.js').WatchState} */
	get #shown() {
		return {runs: this.#state.link, start: this.#exerciseStart, prediction: this.#tour.prediction, selected: this.#selection.selected, paused: this.#playback.paused}
	}

	/** @param {Link} link */
	open(link) {
		const {runs, start, prediction, selected, paused} = stateOf(link)
		scrollTo(0, 0)
		this.#opened = runs
		this.#exerciseStart = start
		this.#isSliding = false
		this.#playback.paused = paused
		const question = this.#tour.open(runs, prediction)
		this.#selection.selected = undefined
		if (question) this.#state.open(question, {mayChart: false})
		else if (runs.without('view', 'tour').fields.length === 0) this.#state.showDefault()
		else this.#state.open(runs.without('tour'), {mayChart: true})
		this.#selection.select(selected)
		this.#inspector.dismiss()
		this.#closeDialogs()
	}

	#record() {
		const link = linkOf(this.#shown)
		// The front page keeps its plain address until the user changes something.
		const isFront = this.#state.isDefault && link.changesTo(this.#state.link) === '' && this.#opened.without('view').fields.length === 0
		this.#router.replace(isFront ? this.#opened : link)
	}

	/** @param {boolean} visible */
	setVisible(visible) {
		this.#playback.setVisible(visible)
		if (visible) return
		this.#inspector.dismiss()
		this.#closeDialogs()
	}

	#closeDialogs() {
		for (const dialog of this.#root.querySelectorAll('dialog')) dialog.close()
	}

	/** @param {Link} question */
	#ask(question) {
		if (!this.#tour.active) {
			this.#beforeTour = linkOf(this.#shown)
			this.#savedBeforeTour.set(String(this.#beforeTour))
			this.#router.checkpoint()
		}
		this.open(question)
	}

	#closeTour() {
		this.open(this.#beforeTour)
		document.getElementById('start-tour')?.focus()
	}

	/**
	 * Ends what belongs to the runs that are shown, before a control changes them. Back returns to those runs.
	 * @param {{isSliding?: boolean}} options
	 */
	#beforeChange({isSliding = false} = {}) {
		if (!(isSliding && this.#isSliding)) this.#router.checkpoint()
		this.#isSliding = isSliding
		if (this.#state.plan.exercise) this.#exerciseStart ??= this.#state.base
		this.#tour.active = false
		this.#selection.selected = undefined
		queueMicrotask(() => this.#inspector.dismiss()) // It redraws, which has to wait for the change.
	}

	/** @param {string} theta */
	#setContention(theta) {
		this.#beforeChange({isSliding: true})
		this.#state.setContention(theta)
	}

	/** @param {string[]} protocols */
	#setProtocols(protocols) {
		this.#beforeChange()
		this.#state.show(this.#state.base.withSetting('protocol', protocols.join(',')))
	}

	/** @param {string} group */
	async #openSettings(group) {
		try {
			const [{Settings}, {SettingsDialog}, start] =
				await Promise.all([import('../settings/settings.js'), import('../settings/dialog.js'), loadStart('settings')])
			this.#settings ??= new SettingsDialog(new Settings(start, () => this.#draw()), link => {
				this.#beforeChange()
				this.#state.showOrChart(link)
			})
			this.#settings.open(group)
			this.#draw()
		} catch (error) {
			toast(`The settings cannot be loaded (${messageOf(error)}).`)
		}
	}

	/** @param {Link} exercise */
	#createExercise(exercise) {
		this.#beforeChange()
		const link = exercise.with('version', catalog.version)
		this.#exerciseStart = undefined
		copyLink(link)
		this.#state.show(link)
		scrollTo(0, 0)
	}

	#draw() {
		const state = this.#state, tour = this.#tour, {plan} = state
		const runs = runsOf(state, this.#start.protocols)
		this.#record()
		this.#selection.follow(new Link(plan.link), runs)
		/** @type {import('./card.js').CardContext} */
		const context = {
			runs,
			metrics: state.current?.summary?.metrics ?? this.#start.metrics,
			disclosure: tour.disclosure,
			protocols: tour.active ? [] : plan.protocols,
			onProtocols: protocols => this.#setProtocols(protocols),
			onInspect: (run, place) => this.#inspector.inspect(state.link, run, place),
			onAnomaly: run => this.#inspector.showAnomaly(state.link, run),
			onHover: place => {
				this.#playback.scrub(place.x)
				this.#record()
			},
			selection: this.#selection,
			onSelect: (run, pick) => this.#selection.select(pick && {run: run.index, ...pick}),
			inspection: run => this.#inspector.render(run),
		}
		render(this.#root, h('main', {class: state.isBlank && 'blank', 'data-state': state.task.state},
			this.#heading(),
			h('div', {class: 'card drive'}, slider(state.contention, theta => this.#setContention(theta)), this.#playback.render(sharedAxis(runs))),
			this.#phases(),
			this.#answer(),
			scores(context),
			h('div', {class: 'runs', 'data-count': runs.length}, runs.map(run => card(run, context))),
			legend(plan, runs, !tour.active),
			definitions(context.metrics, plan.during),
			!tour.active && details(state.current?.summary, plan.chart, this.#actions(), plan.exercise ? (this.#exerciseStart ?? state.base).href : '#view=watch'),
			this.#dialogs(),
		))
	}

	#heading() {
		const {plan, current} = this.#state
		if (this.#tour.active) return this.#tour.render(current?.summary !== undefined)
		if (plan.exercise) return assignmentCard(plan.exercise, current?.summary, () => this.#openSettings('Workload'))
		return h('div', {class: 'hero'},
			h('div', {},
				h('h1', {}, 'What happens when transactions conflict?'),
				h('p', {}, 'Interleave simulates a distributed database to compare concurrency control protocols on the same workload.'),
			),
			this.#tour.invitation(),
			this.#tour.startButton('link'),
		)
	}

	#phases() {
		const state = this.#state, {phases, during} = state.plan
		const show = (/** @type {string} */ phase) => {
			this.#beforeChange()
			state.show(phase ? state.base.with('during', phase) : state.base.without('during'))
		}
		return phases.length > 0 && h('div', {class: 'segments phases', role: 'group', 'aria-label': 'Phase'}, ['', ...phases].map(phase =>
			h('button', {type: 'button', 'aria-pressed': phase === during, onclick: () => show(phase)}, phase ? `Phase ${phase}` : 'Whole run')))
	}

	#answer() {
		const summary = this.#tour.active ? undefined : this.#state.current?.summary
		const sentences = summary?.answer.map(phrases => [phrases.map(({text, protocol}) => protocol ? h('b', {}, text) : text), ' '])
		return h('div', {class: 'answer'},
			taskStatus(this.#state.task, 'Simulating'),
			h('p', {role: 'status'}, sentences),
			summary?.caveats?.map(text => h('p', {class: 'note'}, text)),
			summary?.differs && h('p', {class: 'note'}, summary.provenance),
		)
	}

	#actions() {
		const {plan, current, link} = this.#state, disabled = !current, summary = current?.summary
		// Unlike the address of a precomputed comparison, the shared link always has a digest.
		const share = () => summary && copyLink(linkOf({...this.#shown, runs: new Link(summary.link)}))
		const settings = [
			{id: 'protocols', label: 'Protocols', onclick: () => this.#openSettings('Protocols')},
			{id: 'settings', label: 'Settings', onclick: () => this.#openSettings('Workload')},
		]
		return [
			...plan.isPoint ? [] : settings,
			{id: 'follow', label: 'Follow one transaction', disabled, onclick: () => this.#sequences.open(link)},
			{id: 'create-exercise', label: plan.exercise ? 'Edit the exercise' : 'Create an exercise', disabled, onclick: () => this.#author.show(new Link(plan.link))},
			{id: 'share', label: 'Share link', disabled: !summary, onclick: share},
		]
	}

	#dialogs() {
		const {plan, link} = this.#state
		return [
			this.#settings?.render(link, {isEditable: name => plan.exercise?.editable.includes(name) ?? true}),
			this.#sequences.render(),
			this.#author.render(),
		]
	}
}
