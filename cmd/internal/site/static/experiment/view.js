// The Experiment view: connects the form, the runs and the results.

import {catalog} from '../lib/catalog.js'
import {download, linkButton, panelShortcut, split, toast, workButton} from '../lib/components.js'
import {h, render} from '../lib/dom.js'
import {ExperimentRunner} from './runner.js'
import {Link} from '../lib/link.js'
import {loadStart} from '../lib/start.js'
import {Task, taskStatus} from '../lib/task.js'
import {Form} from './form.js'
import {History} from './history.js'
import {Results} from './results.js'
import {isEdited, linkOf, stateOf} from './state.js'
import {WorstRequestDialog} from './worstrequest.js'

/** @import {Start, Step} from './api.js' */
/** @import {Router, View} from '../main.js' */

const settings = await loadStart('settings')

/**
 * @param {HTMLElement} root
 * @param {Start} start
 * @param {Router} router
 * @returns {View}
 */
export const createView = (root, start, router) => new ExperimentView(root, start, router)

class ExperimentView {
	#root
	#start
	#router
	#runner = new ExperimentRunner()
	#form = new Form({settings, onChange: () => this.#edit(), onRun: () => this.#submit(), onOpen: link => this.#replace(link)})
	#results = new Results({
		onChange: () => this.#draw(),
		onDownload: file => this.#download(file),
		onVictim: victim => this.#worst.open(victim),
		onWhy: () => this.#run(this.#ran, null, true),
	})
	#worst = new WorstRequestDialog(() => this.#draw())
	#history = new History(() => this.#draw())
	/** @type {Task<Step>} */
	#experiment = new Task(() => this.#draw())
	/** @type {Task<void>} */
	#export = new Task(() => this.#draw())

	#ran = new Link() // the experiment that was last started
	#explains = false // it goes on to explain its leads
	/** @type {Step | undefined} what is shown */
	#step
	#stepIsCurrent = false // it belongs to the experiment that was last started
	#drawnForm = '' // its link when the view was last drawn

	/**
	 * @param {HTMLElement} root
	 * @param {Start} start
	 * @param {Router} router
	 */
	constructor(root, start, router) {
		this.#root = root
		this.#start = start
		this.#router = router
	}

	/** @returns {import('./state.js').ExperimentState} */
	get #state() { return {form: this.#form.link, layout: this.#form.layout, ran: this.#ran, selection: this.#results.selection} }

	/** @param {Link} link */
	open(link) {
		const given = stateOf(link), first = new Link(this.#start.link)
		const isBare = given.form.get('command') === 'run' && given.form.without('command', 'digest', 'version').fields.length === 0
		const {form, layout, ran, selection} = isBare ? {...given, form: first, ran: first} : given
		this.#form.open(form, layout)
		this.#results.selection = selection
		const isDefault = ran.without('version').changesTo(first) === '' && ['', catalog.version].includes(ran.get('version'))
		this.#run(ran, isDefault ? this.#start.first : null)
		this.#worst.close()
	}

	/** @param {boolean} visible */
	setVisible(visible) {
		if (!visible) this.#worst.close()
	}

	/** @param {Link} link takes the place of the form and of the results, to which Back returns */
	#replace(link) {
		this.#router.checkpoint()
		scrollTo(0, 0)
		this.open(link)
	}

	get #edited() { return isEdited({form: this.#form.link, ran: this.#ran}) }

	/** A change can displace other values of the form, so Back undoes it. */
	#edit() {
		if (String(this.#form.link) !== this.#drawnForm) this.#router.checkpoint()
		this.#draw()
	}

	#submit() {
		this.#edit()
		scrollTo(0, 0) // On a narrow screen, the results precede the form.
		if (this.#edited) {
			this.#results.selection = {}
			this.#run(this.#form.link)
		} else if (this.#experiment.state === 'done') {
			toast('These results are up to date.')
		} else {
			this.#run(this.#ran, null, this.#explains)
		}
	}

	/**
	 * @param {Link} link
	 * @param {Step | null} first what to show until the simulator has planned the runs, or their precomputed results
	 * @param {boolean} why
	 */
	#run(link, first = null, why = false) {
		const continues = this.#stepIsCurrent && link === this.#ran, {metric} = this.#results.selection
		this.#ran = link
		this.#explains = why
		this.#stepIsCurrent = continues || first !== null
		this.#step = first ?? this.#step
		this.#export.set(undefined)
		if (first?.done) {
			this.#history.add(link, first)
			this.#experiment.set(first)
			return
		}
		const request = String(metric && link.get('command') === 'run' ? link.with('metric', metric) : link)
		this.#experiment.run(async options => {
			const last = await this.#runner.run({link: request, why}, step => this.#show(step), options)
			options.signal.throwIfAborted()
			if (!this.#edited) this.#form.respell(new Link(last.link))
			this.#ran = new Link(last.link)
			this.#history.add(this.#ran, last)
			this.#show(last)
			return last
		})
	}

	/** @param {Step} step */
	#show(step) {
		this.#step = step
		this.#stepIsCurrent = true
		this.#draw()
	}

	/** @param {string} file */
	#download(file) {
		this.#export.run(async ({signal, onProgress}) => {
			onProgress({phase: 'run', fraction: 0})
			const content = await this.#runner.file({link: String(this.#ran), why: this.#explains}, file, {signal, onProgress})
			if (!signal.aborted) download(file, content)
		})
	}

	#draw() {
		const {state} = this.#experiment, edited = this.#edited
		const step = this.#stepIsCurrent || state === 'running' ? this.#step : undefined
		this.#drawnForm = String(this.#form.link)
		this.#router.replace(linkOf(this.#state))
		render(this.#root, split(
			h('main', {'data-state': state},
				panelShortcut('Settings'),
				edited && step && h('p', {class: 'notice', role: 'status'},
					'The settings have changed, so these results are out of date. ', linkButton('Run the new settings', () => this.#submit())),
				this.#results.render(step, {
					stale: edited || !this.#stepIsCurrent,
					canExport: this.#stepIsCurrent && state === 'done',
					status: this.#status(),
					history: this.#history.render(step?.command),
				}),
				h('div', {class: 'export-status'}, taskStatus(this.#export, 'Preparing the file')),
				this.#worst.render(),
			),
			// The next action after a change is to run it, even if the last experiment has not ended.
			this.#form.render({running: state === 'running' && !edited}),
		))
	}

	/** Shows the progress of the runs, or why they have ended early. */
	#status() {
		const task = this.#experiment, step = this.#stepIsCurrent ? this.#step : undefined
		if (task.state === 'cancelled' && step && !step.done) {
			return h('div', {class: 'status cancelled'},
				h('span', {role: 'status'}, `Stopped: ${step.count}. Conclusions need all runs.`),
				!this.#edited && workButton('Continue', () => this.#submit()),
			)
		}
		if (task.state === 'running' && task.progress?.phase === 'run' && step && !step.done) {
			return h('div', {class: 'status running'},
				h('span', {}, h('span', {role: 'status'}, step.stage), `: ${step.count}`),
				step.fraction > 0
					? h('progress', {'aria-label': step.stage, max: 1, value: step.fraction})
					: h('progress', {'aria-label': step.stage, key: 'indeterminate'}),
				workButton('Stop', () => task.cancel()),
			)
		}
		return taskStatus(task, 'Planning the runs')
	}
}
