// The request whose bars the user has selected in a timeline, and the panel with its history.

import {icon, linkButton} from '../lib/components.js'
import {h} from '../lib/dom.js'
import {Task, taskStatus} from '../lib/task.js'
import {attemptsTable} from './attempts.js'
import {conflictIn} from './bars.js'

/**
 * @import {Link} from '../lib/link.js'
 * @import {Place, Request} from './api.js'
 * @import {Run} from './runs.js'
 */

/** A run is repeated only for a selection that lasts this long, because an arrow key may be held down. */
const settleMs = 100

export class Selection {
	/** @type {import('./address.js').Selected | undefined} */
	selected
	/** The call whose answer the task has, or waits for. */
	#requested = ''
	#runner
	/** @type {Task<Request>} */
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
	 * Asks for the history of the selected request, once its run has finished.
	 * @param {Link} link
	 * @param {Run[]} runs
	 */
	follow(link, runs) {
		const run = this.selected && runs[this.selected.run]
		if (!this.selected || !run?.outcome || run.stale) return
		const params = {link: String(link), run: run.index, request: this.selected.request, from: run.outcome.timeline.from}
		if (JSON.stringify(params) === this.#requested) return
		this.#requested = JSON.stringify(params)
		// The task redraws at once, which must not happen while the view is drawing.
		queueMicrotask(async () => {
			const request = await this.#task.run(async options => {
				await new Promise(resolve => { setTimeout(resolve, settleMs) })
				return this.#runner.workerOf(run.index).call('watch.request', params, options)
			})
			if (request) document.querySelector('.request')?.scrollIntoView({block: 'nearest'})
		})
	}

	/** @param {import('./address.js').Selected} [selected] */
	select(selected) {
		this.selected = selected && {...selected, tick: Math.floor(selected.tick)}
		this.#requested = ''
		this.#task.set(undefined)
	}

	/**
	 * Returns what the timeline of a run highlights.
	 * @param {Run} run
	 * @returns {import('./timeline.js').Highlight | undefined}
	 */
	highlight({index}) {
		if (this.selected?.run !== index) return undefined
		return {...this.selected, blockers: this.#task.stale ? [] : this.#task.result?.blockers ?? []}
	}

	/**
	 * @param {Run} run
	 * @param {(place: Place) => void} onInspect
	 */
	render(run, onInspect) {
		const selected = this.highlight(run), request = this.#task.stale ? undefined : this.#task.result
		if (!selected) return undefined
		const conflict = run.hasSchedules && run.recording && run.axis && conflictIn(run.recording, run.axis, selected)
		const close = (/** @type {{currentTarget: Element}} */ {currentTarget}) => {
			const rows = currentTarget.closest('.timeline')?.querySelector('.rows')
			if (rows instanceof HTMLElement) rows.focus()
			this.select()
		}
		return h('div', {class: 'request'},
			h('div', {class: 'row'},
				h('div', {},
					taskStatus(this.#task, 'Following the request'),
					h('div', {role: 'status'}, request && [h('h3', {}, request.title), h('p', {}, request.summary.join(' '))]),
				),
				h('button', {type: 'button', class: 'button push', 'aria-label': 'Close the request', onclick: close}, icon('close')),
			),
			request && attemptsTable(request),
			request && conflict && h('p', {class: 'row'},
				h('small', {}, request.blockers.length > 0 && 'Dashed: the requests in its way'),
				h('span', {class: 'push'}, linkButton('Open as a schedule', () => onInspect(conflict))),
			),
		)
	}
}
