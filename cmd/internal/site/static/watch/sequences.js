// The dialog "Follow one transaction", with the sequence chart of each protocol.

import {dialog} from '../lib/components.js'
import {h} from '../lib/dom.js'
import {Simulator} from '../lib/simulator.js'
import {Task, taskStatus} from '../lib/task.js'

/** @import {Methods, Sequences} from './api.js' */

export class SequencesDialog {
	#isOpen = false
	/** @type {Simulator<Methods>} */
	#simulator = new Simulator()
	/** @type {Task<Sequences>} */
	#task

	/** @param {() => void} onChange */
	constructor(onChange) {
		this.#task = new Task(onChange)
	}

	/** @param {import('../lib/link.js').Link} link */
	open(link) {
		this.#isOpen = true
		this.#task.run(options => this.#simulator.call('watch.follow', {link: String(link)}, options))
	}

	#close() {
		this.#isOpen = false
		this.#task.set(undefined)
	}

	render() {
		const sequences = this.#task.result
		return this.#isOpen && dialog('Follow one transaction', () => this.#close(),
			h('p', {class: 'muted'}, 'These are the messages of one transaction on an idle cluster. ',
				'It reads and writes one row on each of two shards, or two rows if there is one shard. ',
				'Time runs down. The orange line is the critical path: the steps that the client waits for.'),
			taskStatus(this.#task, 'Simulating'),
			sequences && [
				h('div', {class: 'scroll', tabindex: 0, role: 'group', 'aria-label': 'Counts'}, h('table', {class: 'table'},
					h('thead', {}, h('tr', {}, sequences.headings.map(heading => h('th', {scope: 'col'}, heading)))),
					h('tbody', {}, sequences.rows.map(row => h('tr', {}, row.map(cell => h('td', {}, cell))))),
				)),
				h('p', {class: 'note'}, sequences.note),
				sequences.pictures.map((innerHTML, i) =>
					h('div', {class: 'scroll sequence', tabindex: 0, role: 'group', 'aria-label': `Sequence chart ${i + 1}`, innerHTML})),
			],
		)
	}
}
