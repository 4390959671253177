// The list of labs by topic, with a mark on those that the user has run.

import {h} from '../lib/dom.js'

/** @import {Attempt} from './attempt.js' */

const storageKey = 'interleave.labs.done'

/** DoneLabs has the names of the labs that have run in this browser. If it forbids storage, they last for one visit. */
export class DoneLabs {
	#names = new Set(storedNames())

	/** @param {string} name */
	has(name) { return this.#names.has(name) }

	/** @param {string[]} names */
	add(...names) { this.#save([...this.#names, ...storedNames(), ...names]) } // Another tab may have added some.

	/** Removes and returns all names. */
	clear() {
		const names = [...this.#names, ...storedNames()]
		this.#save([])
		return names
	}

	/** @param {string[]} names */
	#save(names) {
		this.#names = new Set(names)
		try {
			localStorage.setItem(storageKey, [...this.#names].join(' '))
		} catch {
			// The names remain in memory.
		}
	}
}

function storedNames() {
	try {
		return localStorage.getItem(storageKey)?.split(' ') ?? []
	} catch {
		return []
	}
}

/**
 * @param {Attempt[]} attempts
 * @param {Attempt | undefined} current
 * @param {DoneLabs} done
 * @param {() => void} onReset
 */
export function labList(attempts, current, done, onReset) {
	const doneCount = attempts.filter(({lab}) => done.has(lab.name)).length
	const topics = [...new Set(attempts.map(({lab}) => lab.topic))]
	const entry = (/** @type {Attempt} */ attempt) => h('li', {},
		h('a', {href: attempt.link.href, title: attempt.lab.question, 'aria-current': attempt === current ? 'true' : undefined},
			attempt.lab.name,
			done.has(attempt.lab.name) && h('span', {class: 'done', role: 'img', 'aria-label': 'done'}, '✓'),
		),
	)
	return h('nav', {class: 'panel', 'aria-label': 'Labs'},
		h('p', {class: 'row'},
			h('span', {}, h('b', {}, `${attempts.length} labs,`), h('span', {class: 'muted'}, doneCount ? ` ${doneCount} done` : ' one question each')),
			doneCount > 0 && h('button', {type: 'button', class: 'link note push', onclick: onReset}, 'Start over'),
		),
		topics.map(topic => h('section', {},
			h('h2', {}, topic),
			h('ul', {class: 'list'}, attempts.filter(({lab}) => lab.topic === topic).map(entry)),
		)),
	)
}
