// The settings of a link: their values, their defaults, and the rules for changing them. Package webform has the data.

import {Simulator} from '../lib/simulator.js'
import {Task} from '../lib/task.js'

/** @import {Link} from '../lib/link.js' */
/** @import {Description, Methods, Need, Setting, Start, State} from './api.js' */

/**
 * Returns the values that a link gives a setting, under either of its names.
 * @param {Link} link
 * @param {Setting} setting
 */
export const valuesOf = (link, {name, alias}) => [...new Set([name, alias])].flatMap(field => link.getAll(field))

/**
 * Returns the items of comma-separated lists.
 * @param {string[]} lists
 */
export const splitList = lists => lists.flatMap(list => list.split(',')).map(item => item.trim())

/** Settings joins the catalogue with the simulator's description of the link that a form shows. */
export class Settings {
	/** @readonly */
	catalog
	/** @readonly Asks the view to draw itself again. */
	redraw

	/** @type {Simulator<Methods>} */
	#simulator = new Simulator()
	/** @type {Task<{link: Link, description: Description}>} */
	#describing
	#requested = ''

	/**
	 * @param {Start} catalog
	 * @param {() => void} redraw
	 */
	constructor(catalog, redraw) {
		this.catalog = catalog
		this.redraw = redraw
		this.#describing = new Task(redraw)
	}

	/** @param {string} name */
	find(name) { return this.catalog.settings.find(setting => setting.name === name || setting.alias === name) }

	/** @param {string} name of a setting that exists */
	get(name) {
		const setting = this.find(name)
		if (!setting) throw new Error(`unknown setting ${name}`)
		return setting
	}

	/** @param {string} name of any field of a link */
	label(name) { return this.find(name)?.label ?? this.catalog.labels[name] ?? name }

	/**
	 * Returns the simulator's description of a link. If there is none yet, it requests one, and redraws when it arrives.
	 * @param {Link} link
	 */
	describe(link) {
		if (String(link) !== this.#requested) {
			this.#requested = String(link)
			// The task redraws at once, which must not happen while the view is drawing.
			queueMicrotask(() => this.#describing.run(async ({signal}) => (
				{link, description: await this.#simulator.call('settings.describe', {link: String(link)}, {signal})}
			)))
		}
		const last = this.#describing.result
		return String(last?.link) === String(link) ? last?.description : undefined
	}

	/**
	 * Returns how a setting stands in a link. Until the link is described, the nearest known state takes its place.
	 * @param {Link} link
	 * @param {Setting} setting
	 * @returns {State}
	 */
	state(link, {name}) {
		const exact = this.describe(link)?.states
		if (exact) return exact[name]
		const {states} = this.catalog, workload = this.#workloadOf(link), last = this.#describing.result
		const recent = last && this.#workloadOf(last.link) === workload ? last.description.states : undefined
		return {...(recent ?? states[workload] ?? states[this.get('workload').default])[name], value: undefined}
	}

	/**
	 * Returns the style of a protocol in the charts of the link that was last described.
	 * @param {string} protocol
	 */
	styleOf(protocol) { return this.#describing.result?.description.styles?.[protocol] }

	/**
	 * Reports whether a workload of the link has a setting.
	 * @param {Link} link
	 * @param {Setting} setting
	 */
	applies(link, {workloads}) {
		const chosen = splitList([this.#workloadOf(link)])
		return workloads.length === 0 || chosen.some(name => workloads.includes(name) || !(name in this.catalog.states))
	}

	/**
	 * Returns a link with other values of a setting, and with the changes of other settings that they call for.
	 * @param {Link} link
	 * @param {Setting} setting
	 * @param {string[]} values none for its default
	 * @returns {Link}
	 */
	change(link, setting, values) {
		const {name, alias} = setting
		let changed = (alias === name ? link : link.without(alias)).withSetting(name, ...values)
		if (values.some(Boolean)) {
			changed = changed.without(...setting.replaces)
			for (const need of setting.needs) {
				if (!this.#meets(changed, need)) changed = changed.with(need.setting, need.oneOf[0])
			}
		}
		const isOrphaned = (/** @type {Setting} */ other) => other.needs.some(need => need.setting === name && !this.#meets(changed, need))
		changed = changed.without(...this.catalog.settings.filter(isOrphaned).map(other => other.name))
		return name === 'workload' ? this.#adaptToWorkload(link, changed) : changed
	}

	/**
	 * Removes the settings that the new workload lacks, and gives typical values to those that the old one lacked.
	 * @param {Link} before
	 * @param {Link} after
	 */
	#adaptToWorkload(before, after) {
		let link = after.without('workload-param')
		for (const setting of this.catalog.settings) {
			if (!this.applies(after, setting)) link = link.without(setting.name, setting.alias)
			else if (setting.typical && !this.applies(before, setting)) link = this.change(link, setting, [setting.typical])
		}
		return link
	}

	/**
	 * @param {Link} link
	 * @param {Need} need
	 */
	#meets(link, {setting, oneOf}) {
		const given = splitList(link.getAll(setting))
		return given.length > 0 ? given.some(value => oneOf.includes(value)) : oneOf.includes(this.get(setting).default)
	}

	/** @param {Link} link */
	#workloadOf(link) { return link.getAll('workload').join() || (link.get('sql') ? 'sql' : this.get('workload').default) }
}
