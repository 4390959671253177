// The experiment that the side panel edits: a link, and the edits that change several of its fields together.

import {Link} from '../lib/link.js'
import {protocolsOf} from './protocols.js'
import {splitList, valuesOf} from './settings.js'

/** @import {Setting} from './api.js' */

/**
 * How the panel differs from the one that its link alone would get.
 * @typedef {object} Layout
 * @property {string[]} [listed] see Plan
 * @property {string[]} [varied] the names of the settings under Vary
 * @property {boolean} [listsAll]
 */

/** The number of controls under Vary, one for each axis of a map. Any further setting is swept in its own field. */
export const maxVaried = 2

/**
 * Plan holds a link. Its other fields never affect what runs. They keep a control in its place while the user edits it,
 * and bring back values that an edit has displaced.
 */
export class Plan {
	link = new Link()
	/** @type {readonly Setting[]} the settings under Vary, even if they have only one value at the moment */
	varied = []
	/** @type {string[]} the protocols that have a checkbox */
	listed = []
	/** Vary lists every setting, instead of the usual ones. */
	listsAllVariables = false

	#settings
	/** @type {Map<Setting, string[]>} the values that the varied settings had before they were varied */
	#displaced = new Map()
	/** @type {Map<string, {link: Link, varied: readonly Setting[]}>} the plan as it was when the user last left each task */
	#earlier = new Map()
	#isRedrawPending = false

	/** @param {import('./settings.js').Settings} settings */
	constructor(settings) { this.#settings = settings }

	get task() {
		const {tasks} = this.#settings.catalog
		return tasks.find(task => task.command === this.link.get('command')) ?? tasks[0]
	}

	get isComparison() { return this.task === this.#settings.catalog.tasks[0] }

	get isAtPeak() { return this.link.get('clients') === 'peak' }

	/** The settings that can be varied, with the common ones first. */
	get variables() {
		const settings = this.#settings, {catalog} = settings
		const all = new Set([...catalog.common.map(name => settings.get(name)), ...catalog.settings])
		return [...all].filter(setting => this.varied.includes(setting) || setting.canVary && settings.applies(this.link, setting))
	}

	/** The settings that a search offers to try, except those that the link leaves no room for. */
	get candidates() {
		return this.task.candidates.filter(name => {
			const setting = this.#settings.get(name), isReplaced = setting.replaces.some(other => this.link.get(other))
			return this.#settings.applies(this.link, setting) && !isReplaced && !(name === 'clients' && this.isAtPeak)
		})
	}

	/** What a search tries: names, or NAME=VALUES. The latter has commas of its own, and so is a field by itself. */
	get tried() { return this.link.getAll('vary').flatMap(value => value.includes('=') ? [value] : splitList([value])) }

	set tried(all) { this.setField('vary', all.filter(one => !one.includes('=')).join(), ...all.filter(one => one.includes('='))) }

	/**
	 * @param {Link} link
	 * @param {Layout} layout
	 */
	open(link, {listed = [], varied = [], listsAll = false} = {}) {
		const settings = this.#settings
		this.link = link.get('command') ? link : new Link([['command', 'run'], ...link.without('view', 'command').fields])
		this.#setVaried([])
		this.listed = [...new Set([...listed, ...protocolsOf(settings, link)])]
		this.listsAllVariables = listsAll
		this.#earlier.clear()
		if (this.isComparison) this.#setVaried([...varied.map(name => settings.find(name)), ...this.#swept()])
	}

	/** @returns {Layout} */
	get layout() {
		const unless = (/** @type {string[]} */ list, /** @type {string[]} */ usual) => list.join() === usual.join() ? undefined : list
		return {
			listed: unless(this.listed, protocolsOf(this.#settings, this.link)),
			varied: unless(this.varied.map(({name}) => name), this.#swept().slice(0, maxVaried).map(({name}) => name)),
			listsAll: this.listsAllVariables,
		}
	}

	/**
	 * Takes a changed link. If a change of the workload has removed all varied settings, another takes their place.
	 * @param {Link} link
	 * @param {Setting} [edited] keeps its place under Vary even if it has lost its values
	 */
	update(link, edited) {
		const before = this.link, {varied, candidates} = this, protocols = protocolsOf(this.#settings, link)
		this.link = link.get('protocol') ? link : link.with('protocol', protocols.join())
		this.listed = [...new Set([...this.listed, ...protocols])]
		if (before.get('clients') === 'peak' && !this.isAtPeak && this.task.command !== 'tune') this.link = this.link.without('subject-to')
		const removed = varied.filter(setting => setting !== edited && valuesOf(before, setting).length > 0 && valuesOf(link, setting).length === 0)
		if (this.isComparison) this.#setVaried([...varied.filter(setting => !removed.includes(setting)), ...this.#swept()])
		if (this.varied.length === 0 && removed.some(setting => !this.#settings.applies(link, setting))) this.vary(this.#firstVariable())
		this.#stopTrying(candidates.filter(name => !this.candidates.includes(name)))
		this.#changed()
	}

	/**
	 * @param {Setting} setting
	 * @param {string[]} values
	 */
	set(setting, values) { this.update(this.#settings.change(this.link, setting, values), setting) }

	/**
	 * Changes a field without the rules of the settings.
	 * @param {string} name
	 * @param {string[]} values
	 */
	setField(name, ...values) { this.update(this.link.withSetting(name, ...values)) }

	/**
	 * Varies a setting, in addition to the others or in the place of one.
	 * @param {Setting | undefined} setting
	 * @param {Setting} [replaced] gets a single value again
	 */
	vary(setting, replaced) {
		if (replaced) this.set(replaced, this.#displaced.get(replaced) ?? [replaced.typical])
		this.#setVaried(replaced ? this.varied.map(other => other === replaced ? setting : other) : [...this.varied, setting])
		if (setting) this.#sweep(setting)
		this.#changed()
	}

	/** @param {Setting} setting */
	stopVarying(setting) {
		if (this.varied.includes(setting)) this.vary(undefined, setting)
	}

	/**
	 * Replaces the fields of the current task with those that the next had when the user left it, or with its first ones.
	 * @param {import('./api.js').Task} next
	 */
	chooseTask(next) {
		const {task} = this, earlier = this.#earlier.get(next.command)
		if (next === task) return
		this.#earlier.set(task.command, {link: this.link, varied: this.varied})
		for (const setting of this.varied) this.stopVarying(setting)
		if (next.command === 'tune' && this.isAtPeak) this.set(this.#settings.get('clients'), [])
		const own = earlier?.link.fields.filter(field => next.fields.includes(field[0])) ?? new Link(next.start).fields
		this.link = new Link([...this.link.withSetting('command', next.command).without(...task.fields, ...next.fields).fields, ...own])
		this.#setVaried([])
		this.#stopTrying(next.candidates.filter(name => !this.candidates.includes(name)))
		this.#changed()
		if (!this.isComparison) return
		const wanted = earlier?.varied ?? [this.#swept()[0] ?? this.#firstVariable()]
		this.#setVaried([...wanted.filter(setting => setting && this.#settings.applies(this.link, setting)), ...this.#swept()])
		for (const setting of this.varied) {
			this.#sweep(setting)
			if (earlier?.varied.includes(setting)) this.set(setting, valuesOf(earlier.link, setting))
		}
	}

	/** The number of seeds, or NaN if they are not whole numbers and simple ranges. */
	get runs() {
		const count = (/** @type {string} */ part) => {
			const [first, last = first] = part.split('..').map(Number)
			return last - first + 1
		}
		return this.#seeds.reduce((sum, part) => sum + count(part), 0)
	}

	/** @param {string} text a number of runs, or else seeds such as auto, about which the simulator decides */
	setRuns(text) {
		const number = /^-?[\d.]+$|^\d+(,\d{3})+$/.test(text) ? Number(text.replaceAll(',', '')) : NaN
		const first = BigInt(/^\d+/.exec(this.#seeds[0])?.[0] ?? 1), count = Math.round(number)
		if (!Number.isFinite(count)) this.setField('seed', text.toLowerCase())
		else this.setField('seed', count > 1 ? `${first}..${first + BigInt(count - 1)}` : `${first}`)
	}

	/** Reports whether the number of runs says all about the seeds. */
	get hasUsualSeeds() {
		const seeds = this.#seeds
		return this.isComparison && (['auto', `1..${this.runs}`].includes(seeds.join()) || seeds.every((seed, i) => seed === `${i + 1}`))
	}

	/** @param {(Setting | undefined)[]} settings in order of preference */
	#setVaried(settings) {
		this.varied = [...new Set(settings)].filter(setting => setting !== undefined).slice(0, maxVaried)
		this.#displaced = new Map([...this.#displaced].filter(([setting]) => this.varied.includes(setting)))
	}

	/**
	 * Gives a setting its suggested values, unless it already has several.
	 * @param {Setting} setting
	 */
	#sweep(setting) {
		if (this.#swept().includes(setting)) return
		this.#displaced.set(setting, valuesOf(this.link, setting))
		if (setting.sweep.length > 0) this.set(setting, [setting.sweep.join()])
	}

	/** @param {string[]} names */
	#stopTrying(names) {
		if (this.tried.some(name => names.includes(name))) this.tried = this.tried.filter(name => !names.includes(name))
	}

	/** An edit can have several steps, and the view must see only its result. */
	#changed() {
		if (this.#isRedrawPending) return
		this.#isRedrawPending = true
		queueMicrotask(() => {
			this.#isRedrawPending = false
			this.#settings.redraw()
		})
	}

	get #seeds() { return splitList([this.link.getAll('seed').join() || this.#settings.get('seed').default]) }

	#firstVariable() { return this.variables.find(setting => setting.name !== 'clients' || !this.isAtPeak) }

	/** Returns the settings that have a list or a range. The comma in uniform:1ms,3ms separates no values. */
	#swept() {
		return this.variables.filter(setting => {
			const values = valuesOf(this.link, setting)
			return values.length > 1 || setting.control !== 'lines' && /\.\.|^[^:]*,|,.*:/.test(values[0] ?? '')
		})
	}
}
