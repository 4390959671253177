// The dialog with the attempts of the worst request of a starved share.

import {dialog} from '../lib/components.js'
import {h} from '../lib/dom.js'
import {Simulator} from '../lib/simulator.js'
import {Task, taskStatus} from '../lib/task.js'
import {attemptsTable} from '../watch/attempts.js'

/** @import {Methods, Request, Victim} from './api.js' */

export class WorstRequestDialog {
	/** @type {Simulator<Methods>} */
	#simulator = new Simulator()
	/** @type {Victim | undefined} is set while the dialog is open */
	#victim
	/** @type {Task<Request>} */
	#task

	/** @param {() => void} onChange */
	constructor(onChange) { this.#task = new Task(onChange) }

	/** @param {Victim} victim */
	open(victim) {
		this.#victim = victim
		this.#task.run(options => this.#simulator.call('experiment.request', victim, options))
	}

	close() {
		if (!this.#victim) return
		this.#victim = undefined
		this.#task.set(undefined)
	}

	render() {
		const victim = this.#victim, request = this.#task.stale ? undefined : this.#task.result
		return victim && dialog('The worst starved request', () => this.close(),
			h('p', {class: 'muted'}, victim.label),
			request ? [
				h('div', {}, h('h3', {}, request.title), h('p', {}, request.summary.join(' ')), h('p', {class: 'note'}, victim.hints.join(' '))),
				attemptsTable(request),
			] : taskStatus(this.#task, 'Repeating the run'),
		)
	}
}
