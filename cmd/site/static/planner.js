// @ts-check
// The form that describes an experiment. It converts the user's choices to a link, and back.

import {byID, create} from './dom.js'
import {known, protocolHelp, protocolLabel, settingNamed} from './registry.js'
import {words} from './words.js'

/** @import {Link} from './link.js' */
/** @typedef {'run' | 'tune' | 'sensitivity'} Command */

const text = words.experiment

/** The protocols that always have a check box. The first three are checked at first. */
const commonProtocols = ['2pl', 'to', 'occ', 'mvto', 'si']

/** @type {Record<string, {sweep: string, single?: string}>} The suggested values of the settings in text.settings. Without single, a search uses the default. */
const suggestions = {
	theta: {sweep: '0, 0.3, 0.6, 0.9, 1.2', single: '0.9'},
	clients: {sweep: '4, 8, 16, 32, 64'},
	ops: {sweep: '2, 4, 8, 16', single: '4'},
	keys: {sweep: '100, 1000, 10000, 100000', single: '100000'},
	mpl: {sweep: '2, 4, 8, 16, 24', single: '8'},
	backoff: {sweep: '100us, 1ms, 10ms, 100ms'},
	shards: {sweep: '1, 2, 3, 6'},
	network: {sweep: '100us, 1ms, 10ms'},
	fsync: {sweep: '100us, 1ms, 10ms', single: '1ms'},
}

/** The settings that are checked at first. They keep a search to a few dozen runs for each protocol. */
const defaultVary = {run: [], tune: ['backoff', 'backoff-max'], sensitivity: ['clients', 'backoff']}

/** The fields of a link that the form replaces, besides the protocols and the setting. */
const ownFields = ['command', 'vary', 'budget', 'maximize', 'minimize', 'metric', 'chart', 'goal', 'fixed', 'free']

/** @param {Link} link */
const withoutOwnFields = link => ownFields.reduce((l, field) => l.with(field, ''), link)

/**
 * Reports whether a value is a list or a range. The comma in a distribution such as uniform:1ms,3ms separates nothing.
 * @param {string} value
 */
const isList = value => /\n|\.\.|^[^:]*,/.test(value)

/** A group of check boxes, to which values can be added. */
class Choices {
	#parent
	/** @type {Map<string, HTMLInputElement>} */
	#boxes = new Map()

	/** @param {HTMLElement} parent */
	constructor(parent) { this.#parent = parent }

	/**
	 * @param {string} value
	 * @param {string} label
	 * @param {string} title
	 */
	add(value, label = value, title = '') {
		let box = this.#boxes.get(value)
		if (!box) {
			box = create('input', {type: 'checkbox', value})
			this.#boxes.set(value, box)
			this.#parent.append(create('label', {title}, box, ' ' + label))
		}
		return box
	}

	get values() { return [...this.#boxes.values()].filter(box => box.checked).map(box => box.value) }

	set values(values) {
		for (const value of values) this.add(value)
		for (const box of this.#boxes.values()) box.checked = values.includes(box.value)
	}
}

export class Planner {
	#form = byID('plan', HTMLFormElement)
	#setting = byID('plan-setting', HTMLSelectElement)
	#values = byID('plan-values', HTMLInputElement)
	#seeds = byID('plan-seeds', HTMLInputElement)
	#budget = byID('plan-budget', HTMLInputElement)
	#metric = byID('plan-metric', HTMLSelectElement)
	#protocols = new Choices(byID('plan-protocols', HTMLElement))
	#vary = {tune: new Choices(byID('plan-tune', HTMLElement)), sensitivity: new Choices(byID('plan-sensitivity', HTMLElement))}
	/** @type {Map<string, string>} The last values of each setting, by #valuesKey. They return with their setting. */
	#entered = new Map()
	/** The objective that the last link maximized. The form minimizes all others but throughput. */
	#maximized = ''

	/** @param {() => void} onSubmit */
	constructor(onSubmit) {
		this.#listProtocols()
		this.#listSettings()
		for (const command of /** @type {const} */ (['tune', 'sensitivity'])) {
			for (const [name, label] of Object.entries(text.vary[command])) this.#vary[command].add(name, label, name)
			this.#vary[command].values = defaultVary[command]
		}
		this.#metric.append(...Object.entries(text.objectives).map(([value, label]) => new Option(label, value)))
		this.#setting.onchange = () => this.#suggestValues()
		this.#values.oninput = () => this.#entered.set(this.#valuesKey, this.#values.value)
		byID('plan-command', HTMLElement).onchange = () => {
			this.#showCommand()
			this.#suggestValues()
		}
		this.#form.onsubmit = event => {
			event.preventDefault()
			onSubmit()
		}
		this.#showCommand()
		this.#suggestValues()
	}

	/** @param {string} name */
	#addProtocol(name) { return this.#protocols.add(name, text.protocols[name] ?? name, protocolHelp(name)) }

	#listProtocols() {
		for (const name of commonProtocols) this.#addProtocol(name)
		this.#protocols.values = commonProtocols.slice(0, 3)
		const more = byID('plan-more', HTMLSelectElement), add = byID('plan-add', HTMLButtonElement)
		more.append(new Option(text.moreProtocols, ''))
		for (const {name} of known.protocols) {
			if (!commonProtocols.includes(name)) more.append(new Option(protocolLabel(name), name))
		}
		// A change event would add every protocol that the arrow keys pass.
		more.onchange = () => { add.hidden = more.value === '' }
		add.onclick = () => {
			const box = this.#addProtocol(more.value)
			box.checked = add.hidden = true
			box.focus()
			more.value = ''
		}
	}

	#listSettings() {
		const others = create('optgroup', {label: text.otherSettings})
		for (const {name, label, many, pairs} of known.settings) {
			if (many && !pairs && !(name in text.settings) && name !== 'protocol' && name !== 'seed') others.append(new Option(label, name))
		}
		this.#setting.append(...Object.entries(text.settings).map(([name, label]) => new Option(label, name)), new Option(text.noSetting, ''), others)
	}

	get #radios() { return /** @type {RadioNodeList} */ (this.#form.elements.namedItem('command')) }

	get #command() { return /** @type {Command} */ (this.#radios.value) }

	#showCommand() {
		for (const part of this.#form.querySelectorAll('[data-for]')) {
			part.toggleAttribute('hidden', !part.getAttribute('data-for')?.split(' ').includes(this.#command))
		}
		// A hidden field must not fail validation.
		this.#seeds.disabled = this.#command !== 'run'
		this.#budget.disabled = this.#command !== 'tune'
	}

	/** A comparison usually has several values, and a search has one, so they are remembered separately. */
	get #valuesKey() { return `${this.#command === 'run' ? 'sweep' : 'single'} ${this.#setting.value}` }

	#suggestValues() {
		const name = this.#setting.value
		const setting = settingNamed(name)
		const suggested = {sweep: suggestions[name]?.sweep ?? setting?.choices?.join(', ') ?? '', single: suggestions[name]?.single ?? setting?.default ?? ''}
		this.#setValues(this.#entered.get(this.#valuesKey) ?? (this.#command === 'run' ? suggested.sweep : suggested.single))
	}

	/** @param {string} values one on each line, or separated by commas */
	#setValues(values) {
		const name = this.#setting.value
		const setting = settingNamed(name)
		this.#values.value = values.replaceAll('\n', setting?.lines ? ' | ' : ', ')
		this.#entered.set(this.#valuesKey, this.#values.value)
		this.#values.disabled = name === ''
		const help = /** @type {Record<string, string>} */ (words.settings)[name] ?? setting?.help
		byID('plan-help', HTMLElement).textContent = setting ? text.valuesHelp(help, setting.lines) : ''
	}

	/**
	 * Returns the link of the chosen experiment.
	 * @param {Link} base provides the settings that the form does not show
	 */
	link(base) {
		const command = this.#command, name = this.#setting.value
		if (this.#protocols.values.length === 0) throw new Error(text.noProtocol)
		if (!this.#form.reportValidity()) throw new Error(text.incomplete)
		let link = withoutOwnFields(base).with('protocol', this.#protocols.values.join(','))
		if (name) link = link.with(name, this.#values.value.replaceAll(' | ', '\n').replaceAll(', ', ','))
		if (name === 'theta' && ['', 'uniform'].includes(link.get('distribution'))) link = link.with('distribution', 'zipfian')
		if (command !== 'tune') link = link.with('subject-to', '')
		link = link.with('command', command)

		const seeds = this.#seedsOf(link)
		if (command === 'run') {
			const count = this.#seeds.valueAsNumber
			return seeds.length === count ? link : link.with('seed', `${seeds[0]}..${BigInt(seeds[0]) + BigInt(count - 1)}`)
		}
		const metric = this.#metric.value
		link = link.with('seed', seeds[0] === '1' ? '' : seeds[0]).with('vary', this.#vary[command].values.join('\n'))
		if (metric !== 'throughput') link = link.with(command !== 'tune' ? 'metric' : metric === this.#maximized ? 'maximize' : 'minimize', metric)
		return command === 'tune' ? link.with('budget', this.#budget.value) : link
	}

	/**
	 * Returns the settings of an experiment that outlast it. The values of the varied setting belong to the form, so that
	 * setting returns to its earlier value.
	 * REQUIRES: the form shows the link.
	 * @param {Link} link in canonical form
	 * @param {Link} earlier the settings to which the form was applied
	 */
	base(link, earlier = link) {
		const name = this.#setting.value, value = earlier.get(name)
		let base = withoutOwnFields(link)
		if (name === 'theta' && !value) base = base.with('distribution', earlier.get('distribution'))
		return base.with(name, !isList(value) ? value : name === 'theta' ? suggestions.theta.single : '')
	}

	/**
	 * REQUIRES: the simulator has put the link into canonical form, which has no ranges.
	 * @param {Link} link
	 * @returns {string[]}
	 */
	#seedsOf(link) { return (link.get('seed') || '1').split(/[,\n]/) }

	/**
	 * Shows the choices of a link.
	 * @param {Link} link in canonical form
	 * @param {boolean} keepSetting is true if the link came from the form, which then varies the same setting as before
	 */
	show(link, keepSetting = false) {
		const command = /** @type {Command} */ (link.get('command') || 'run')
		this.#radios.value = command
		this.#showCommand()
		const protocols = link.get('protocol').split(/[,\n]/)
		for (const name of protocols) this.#addProtocol(name)
		this.#protocols.values = protocols

		const names = [this.#setting.value, ...[...this.#setting.options].map(option => option.value)].filter(name => name && link.get(name))
		if (!keepSetting || !link.get(this.#setting.value)) {
			this.#setting.value = names.find(name => isList(link.get(name))) ?? names.find(name => name === this.#setting.value) ?? ''
		}
		this.#setValues(link.get(this.#setting.value).replace(/^[^:]*$/, (/** @type {string} */ all) => all.replaceAll(',', ', ')))

		if (command === 'run') {
			this.#seeds.valueAsNumber = this.#seedsOf(link).length
			return
		}
		this.#vary[command].values = link.get('vary').split('\n').filter(Boolean).flatMap((/** @type {string} */ v) => v.includes('=') ? v : v.split(','))
		this.#maximized = link.get('maximize')
		const metric = this.#maximized || link.get('minimize') || link.get('metric') || 'throughput'
		if (![...this.#metric.options].some(option => option.value === metric)) this.#metric.append(new Option(metric))
		this.#metric.value = metric
		if (link.get('budget')) this.#budget.value = link.get('budget')
	}
}
