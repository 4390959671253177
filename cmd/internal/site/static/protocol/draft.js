// The editor's text, and every version of it that the browser keeps.
//
// A page writes only the versions that it has created, each under a key of its own, and none is deleted unless the user asks.
// Tabs therefore cannot overwrite each other's work, whatever the order of their edits.

import {Memo} from '../lib/session.js'

/** @typedef {{name: string, assignment: string, time: number, text: string}} Version the assignment is as in a link, or "" */

const namePrefix = 'version '

const newName = () => namePrefix + crypto.getRandomValues(new Uint32Array(2)).join('-')

/** @type {(name: string) => Memo<Version>} */
const stored = name => new Memo(name, 'localStorage')

/** @type {(assignment: string) => Memo<string>} what this tab has last typed, which a reload returns to */
const typed = assignment => new Memo(`draft of ${assignment}`)

export class Draft {
	text
	assignment = ''
	/** @type {string | undefined} the code of a link, which is shown in place of the text, and runs only after replace */
	offered

	#starter
	#onChange
	/** The name of the version that an edit writes. */
	#name = newName()
	/** @type {Map<string, Version>} */
	#versions = new Map()
	/** @type {Set<string>} the names of those that the storage has refused */
	#unsaved = new Set()

	/**
	 * @param {string} starter
	 * @param {() => void} onChange is called when the versions change, except by an edit
	 */
	constructor(starter, onChange) {
		this.text = this.#starter = starter
		this.#onChange = onChange
		addEventListener('storage', () => {
			this.#load()
			onChange()
		})
		addEventListener('beforeunload', event => this.isKept || event.preventDefault())
	}

	get isStarter() { return this.text === this.#starter }
	get isKept() { return this.#unsaved.size === 0 }

	/** The newest first. */
	get versions() { return [...this.#versions.values()].toSorted((a, b) => b.time - a.time) }

	/** The newest version of this assignment. */
	get newest() { return this.versions.find(({assignment}) => assignment === this.assignment) }

	/** @param {string} assignment */
	open(assignment) {
		this.assignment = assignment
		this.#load()
		if (this.isKept) this.#convertFormerDrafts()
		this.beginVersion()
		this.text = typed(assignment).get() ?? this.newest?.text ?? this.#starter
		this.#keep()
	}

	/** Saves the text if no version has it, as after a reload with a full storage. */
	#keep() {
		if (!this.isStarter && !this.versions.some(({text}) => text === this.text)) this.edit(this.text)
	}

	/** Leaves the current version as it is. */
	beginVersion() { this.#name = newName() }

	/** @param {string} text */
	edit(text) {
		this.text = text
		if (!typed(this.assignment).set(text)) typed(this.assignment).set(undefined)
		// It must be the newest, even if the clock has been set back.
		this.#save({name: this.#name, assignment: this.assignment, time: Math.max(Date.now(), (this.newest?.time ?? 0) + 1), text})
	}

	/** @param {string} [text] the starter by default */
	replace(text = this.#starter) {
		this.offered = undefined
		this.#keep()
		this.beginVersion()
		this.edit(text.replace(/\r\n?/g, '\n'))
		this.beginVersion()
	}

	/** The versions that differ from each other, from the text and from the starter. */
	get others() {
		const seen = new Set([this.text, this.#starter])
		const ownFirst = this.versions.toSorted((a, b) => Number(b.assignment === this.assignment) - Number(a.assignment === this.assignment))
		return ownFirst.filter(({text}) => !seen.has(text) && seen.add(text))
	}

	/**
	 * Deletes a version and its copies.
	 * @param {Version} version
	 */
	delete(version) {
		for (const {name} of this.versions.filter(({text, assignment}) => text === version.text && assignment === version.assignment)) {
			stored(name).set(undefined)
			this.#versions.delete(name)
			this.#unsaved.delete(name)
		}
		this.#flush()
		this.#onChange()
	}

	#load() {
		const unsaved = this.versions.filter(({name}) => this.#unsaved.has(name))
		const saved = Memo.lastingNames().filter(name => name.startsWith(namePrefix)).flatMap(name => stored(name).get() ?? [])
		this.#versions = new Map([...saved, ...unsaved].map(version => [version.name, version]))
	}

	/** @param {Version} version */
	#save(version) {
		this.#versions.set(version.name, version)
		this.#unsaved.add(version.name)
		this.#flush()
	}

	#flush() {
		for (const name of this.#unsaved) if (stored(name).set(this.#versions.get(name))) this.#unsaved.delete(name)
	}

	/** Release 0.11.0 kept one draft for all assignments, one for each tab, and a list of replaced ones. */
	#convertFormerDrafts() {
		/** @type {Memo<string>[]} */
		const [ofTab, latest] = [new Memo('draft'), new Memo('draft', 'localStorage')]
		/** @type {Memo<{time: number, text: string}[]>} */
		const earlier = new Memo('earlier drafts', 'localStorage')
		/** @type {(text: string | undefined, time: number, assignment: string) => void} */
		const add = (text, time, assignment) => {
			const isKnown = this.versions.some(version => version.text === text && version.assignment === assignment)
			if (text !== undefined && !isKnown) this.#save({name: newName(), assignment, time, text})
		}
		const now = Date.now(), own = ofTab.get() === this.#starter ? undefined : ofTab.get()
		for (const assignment of [this.assignment, '']) add(latest.get(), now, assignment)
		for (const {text, time} of earlier.get() ?? []) add(text, time, '')
		add(own, now - 1, this.assignment)
		if (own === undefined || typed(this.assignment).set(own)) ofTab.set(undefined)
		if (this.isKept) for (const memo of [latest, earlier]) memo.set(undefined)
	}
}
