// Finds a conflict of a timeline or an anomaly of a run, and opens it in the Schedule view.

import {icon, sentence} from '../lib/components.js'
import {h} from '../lib/dom.js'
import {Task, taskStatus} from '../lib/task.js'

/**
 * @import {Link} from '../lib/link.js'
 * @import {Place} from './api.js'
 * @import {Run} from './runs.js'
 */

export class Inspector {
	/** The index of the card whose conflict is being looked for. */
	#index = -1
	#runner
	/** @type {Task<void>} */
	#task

	/**
	 * @param {import('./runner.js').Runner} runner
	 * @param {() => void} onChange
	 */
	constructor(runner, onChange) {
		this.#runner = runner
		this.#task = new Task(onChange)
	}

	/**
	 * @param {Link} link
	 * @param {Run} run
	 * @param {Place} [place]
	 */
	inspect(link, {index, recording, axis}, place) {
		if (!recording || !axis) return
		this.#index = index
		const params = {link: String(link), run: index, from: recording.timeline.from, span: axis.span, place}
		this.#task.run(async options => {
			location.hash = (await this.#runner.workerOf(index).call('watch.inspect', params, options)).link
		})
	}

	/**
	 * @param {Link} link
	 * @param {Run} run
	 */
	showAnomaly(link, {index}) {
		this.#index = index
		this.#task.run(async options => {
			location.hash = (await this.#runner.workerOf(index).call('watch.anomaly', {link: String(link), run: index}, options)).link
		})
	}

	/** Cancels any search, and removes its message. */
	dismiss() {
		if (this.#task.stale) this.#task.set(undefined)
	}

	/**
	 * Returns the progress of the search, or why it has found nothing.
	 * @param {Run} run
	 */
	render({index}) {
		const {state, error, refused} = this.#task
		if (index !== this.#index || state === 'done' || state === 'cancelled') return undefined
		if (!refused) return h('div', {class: 'card inspection'}, taskStatus(this.#task, 'Finding the conflict'))
		return h('div', {class: 'card inspection row'},
			h('p', {role: 'alert'}, sentence(error)),
			h('button', {type: 'button', class: 'button push', 'aria-label': 'Dismiss', onclick: () => this.dismiss()}, icon('close')),
		)
	}
}
