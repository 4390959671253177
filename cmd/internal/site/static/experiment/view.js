// The Experiment view: connects the form, the runs and the results.

import {download, linkButton, panelShortcut, split, toast} from '../lib/components.js'
import {h, render} from '../lib/dom.js'
import {ExperimentRunner} from './runner.js'
import {Link} from '../lib/link.js'
import {Memo} from '../lib/session.js'
import {loadStart} from '../lib/start.js'
import {Task, taskStatus} from '../lib/task.js'
import {Form} from './form.js'
import {History} from './history.js'
import {Results} from './results.js'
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

/**
 * Returns what determines the runs of a link.
 * @param {Link} link
 */
const settingsOf = link => String(link.without('view', 'chart', 'digest', 'version'))

/**
 * Returns the part of a link that the form holds. The metric of a sweep only selects a map.
 * @param {Link} link
 */
const formOf = link => link.get('command') === 'run' ? link.without('metric') : link

class ExperimentView {
	#root
	#start
	#router
	#runner = new ExperimentRunner()
	#form = new Form({settings, onChange: () => this.#edit(), onRun: () => this.#submit()})
	#results = new Results({
		onChange: () => this.#draw(),
		onDownload: file => this.#download(file),
		onVictim: victim => this.#worst.open(victim),
		onMetric: name => this.#recordMetric(name),
	})
	#worst = new WorstRequestDialog(() => this.#draw())
	#history = new History(() => this.#draw())
	/** @type {Task<Step>} */
	#experiment = new Task(() => this.#draw())
	/** @type {Task<void>} */
	#export = new Task(() => this.#draw())

	#link = new Link() // the experiment that was last started, as the address has it
	#settings = '' // of the form at that time
	/** @type {Step | undefined} what is shown */
	#step
	#stepIsCurrent = false // it belongs to the experiment that was last started
	#addressIsDraft = false // the current entry of the history has settings that have not been run
	/** @type {Memo<{link: string, ran: string}>} the last such settings, and the experiment whose results were beside them */
	#draft = new Memo('experiment draft')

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

	/** @param {Link} link */
	open(link) {
		this.#worst.close()
		const draft = this.#draft.get()
		if (draft?.link !== String(link)) {
			this.#openAndRun(link)
			return
		}
		// Returning to settings that the user has not run must not run them.
		this.#openAndRun(new Link(draft.ran))
		this.#form.open(link)
		this.#addressIsDraft = true
		this.#edit()
	}

	/** @param {boolean} visible */
	setVisible(visible) {
		if (!visible) this.#worst.close()
	}

	/** @param {Link} link */
	#openAndRun(link) {
		const isBare = settingsOf(link.without('command')) === '' && ['', 'run'].includes(link.get('command'))
		const isDefault = isBare || String(link) === String(new Link(this.#start.link))
		const opened = isDefault ? new Link(this.#start.link) : link.without('view', 'chart').with('command', link.get('command') || 'run')
		this.#form.open(formOf(opened))
		this.#addressIsDraft = false
		this.#run(opened, isDefault ? this.#start.first : null)
	}

	get #edited() { return settingsOf(this.#form.link) !== this.#settings }

	/** Records the form in the address. The first change adds an entry to the history, so that Back returns to the results. */
	#edit() {
		if (this.#edited && !this.#addressIsDraft) {
			this.#addressIsDraft = true
			this.#router.push(this.#form.link)
		} else if (this.#addressIsDraft) {
			this.#router.replace(this.#edited ? this.#form.link : this.#link)
		}
		if (this.#edited) this.#draft.set({link: String(this.#form.link), ran: String(this.#link)})
		this.#draw()
	}

	#submit() {
		this.#edit()
		this.#addressIsDraft = false
		this.#draft.set(undefined)
		scrollTo(0, 0) // On a narrow screen, the results precede the form.
		if (this.#edited) this.#run(this.#form.link)
		else if (this.#experiment.state === 'done') toast('These results are up to date.')
		else this.#run(this.#link)
	}

	/**
	 * @param {Link} link
	 * @param {Step | null} first what to show until the simulator has planned the runs, or their precomputed results
	 */
	#run(link, first = null) {
		const continues = this.#stepIsCurrent && link === this.#link
		this.#link = link
		this.#settings = settingsOf(this.#form.link)
		this.#stepIsCurrent = continues || first !== null
		this.#step = first ?? this.#step
		this.#router.replace(link)
		this.#export.set(undefined)
		if (first?.done) {
			this.#results.reset()
			this.#history.add(link, first)
			this.#experiment.set(first)
			return
		}
		this.#experiment.run(async options => {
			const last = await this.#runner.run(String(link), step => this.#show(step), options)
			options.signal.throwIfAborted()
			this.#link = new Link(last.link)
			if (!this.#addressIsDraft) this.#router.replace(this.#link)
			this.#history.add(this.#link, last)
			this.#show(last)
			return last
		})
	}

	/** @param {Step} step */
	#show(step) {
		if (!this.#stepIsCurrent) this.#results.reset()
		this.#step = step
		this.#stepIsCurrent = true
		this.#draw()
	}

	/** @param {string} name */
	#recordMetric(name) {
		this.#link = this.#link.with('metric', name)
		if (!this.#addressIsDraft) this.#router.replace(this.#link)
		this.#draw()
	}

	/** @param {string} file */
	#download(file) {
		this.#export.run(async ({signal, onProgress}) => {
			onProgress({phase: 'run', fraction: 0})
			const content = await this.#runner.file(String(formOf(this.#link)), file, {signal, onProgress})
			if (!signal.aborted) download(file, content)
		})
	}

	#draw() {
		const {state} = this.#experiment, edited = this.#edited
		const step = this.#stepIsCurrent || state === 'running' ? this.#step : undefined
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
			this.#form.render({running: state === 'running' && !edited, onStop: () => this.#experiment.cancel()}),
		))
	}

	/** Shows the progress of the runs, or why they have ended early. */
	#status() {
		const task = this.#experiment, step = this.#stepIsCurrent ? this.#step : undefined
		if (task.state === 'cancelled' && step && !step.done) {
			return h('div', {class: 'status cancelled'},
				h('span', {role: 'status'}, `Stopped: ${step.count}. Conclusions need all runs.`),
				!this.#edited && linkButton('Continue', () => this.#submit()),
			)
		}
		if (task.state === 'running' && task.progress?.phase === 'run' && step && !step.done) {
			return h('div', {class: 'status running'},
				h('span', {}, h('span', {role: 'status'}, step.stage), `: ${step.count}`),
				step.fraction > 0
					? h('progress', {'aria-label': step.stage, max: 1, value: step.fraction})
					: h('progress', {'aria-label': step.stage, key: 'indeterminate'}),
				linkButton('Stop', () => task.cancel()),
			)
		}
		return taskStatus(task, 'Planning the runs')
	}
}
