// The list of finished experiments. It has only their links, because the runner finds their runs among the saved results.

import {catalog} from '../lib/catalog.js'
import {icon, offerUndo} from '../lib/components.js'
import {h} from '../lib/dom.js'
import {Memo} from '../lib/session.js'
import {menu} from './menu.js'

/** @typedef {{link: string, heading: string, command: string, code?: string}} Entry */

const maxEntries = 50

/**
 * Identifies the code that a command would run now: the release, and the protocols in files that it names.
 * @param {string} command
 */
const codeOf = command => [catalog.version, ...(catalog.code ?? []).filter(code => command.includes(code.split('@')[0]))].join()

export class History {
	/** @type {Memo<Entry[]>} */
	#saved = new Memo('experiments', 'localStorage')
	/** The newest comes first. */
	#entries = this.#saved.get() ?? []
	#onChange

	/** @param {() => void} onChange */
	constructor(onChange) { this.#onChange = onChange }

	/**
	 * Adds an experiment. One that was reopened keeps its place.
	 * @param {import('../lib/link.js').Link} link
	 * @param {import('./api.js').Step} last its last step
	 */
	add(link, {view, command}) {
		const entries = this.#saved.get() ?? this.#entries // Another tab may have added some.
		const entry = {link: String(link), heading: view.answer.Sentence.replaceAll('`', ''), command, code: codeOf(command)}
		const index = entries.findIndex(other => other.command === command)
		this.#set(index < 0 ? [entry, ...entries].slice(0, maxEntries) : entries.with(index, entry))
	}

	/** @param {Entry[]} entries */
	#set(entries) {
		this.#entries = entries
		this.#saved.set(entries)
	}

	/** @param {Entry[]} cleared follow the experiments that have finished since */
	#restore(cleared) {
		const newer = (this.#saved.get() ?? this.#entries).filter(entry => !cleared.some(other => other.command === entry.command))
		this.#set([...newer, ...cleared].slice(0, maxEntries))
		this.#onChange()
	}

	/** @param {string | undefined} shown the command of the results on the page */
	render(shown) {
		const clear = () => {
			const cleared = this.#saved.get() ?? this.#entries
			this.#set([])
			this.#onChange()
			// The menu closes first, which moves the focus.
			setTimeout(() => offerUndo('The history has been cleared.', () => this.#restore(cleared)))
		}
		return menu({label: ['History', icon('down')], class: 'button history', disabled: this.#entries.length === 0}, [
			this.#entries.map(({link, heading, command, code}) => h('a', {href: `#${link}`, 'aria-current': command === shown},
				code !== codeOf(command) && h('b', {}, 'From older code: '), heading, h('small', {}, command))),
			h('button', {type: 'button', onclick: clear}, 'Clear the history'),
		])
	}
}
