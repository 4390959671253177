// The inputs of the side panel.

import {h} from '../lib/dom.js'
import {control, problemText, select, textInput} from './controls.js'
import {valuesOf} from './settings.js'

/** @import {Problem, Setting} from './api.js' */

/** The fields of a link that the panel neither shows nor lists. */
const hiddenFields = ['command', 'view', 'chart', 'point', 'during', 'version', 'digest']

/**
 * Fields makes the inputs for one drawing of the panel. It records which fields of the link have one, so that the panel
 * can list the others, and shows the link's problem exactly once.
 */
export class Fields {
	#shown = new Set(hiddenFields)
	/** @type {Problem | null | undefined} */
	#problem
	#isProblemShown = false

	/**
	 * @param {import('./settings.js').Settings} settings
	 * @param {import('./plan.js').Plan} plan
	 * @param {import('./dialog.js').SettingsDialog} dialog
	 */
	constructor(settings, plan, dialog) {
		this.settings = settings
		this.plan = plan
		this.dialog = dialog
		this.link = plan.link
		this.#problem = settings.describe(plan.link)?.problem
	}

	/**
	 * The labels and controls of settings, except those that are shown elsewhere, or are neither set nor in effect.
	 * @param {string[]} names
	 */
	rows(...names) {
		return names.filter(name => !this.#shown.has(name)).map(name => {
			const field = this.field(this.settings.get(name)), {setting, state, values, props} = field
			if (values.length === 0 && (state.unused || !this.settings.applies(this.link, setting))) return undefined
			const input = setting.control === 'choice' ? select(field) : control(field)
			return [h('label', {for: props.id, key: name}, setting.label), input, this.claim(name)]
		})
	}

	/**
	 * The label and input of a field that is edited as plain text.
	 * @param {string} name
	 * @param {string} placeholder
	 * @param {string} [unit]
	 */
	textRow(name, placeholder, unit) {
		const props = {...this.props(name), placeholder}
		const input = textInput(this.link.getAll(name).join(' and '), text => this.plan.setField(name, text), props, unit)
		return [h('label', {for: props.id}, this.settings.label(name)), input, this.claim(name)]
	}

	/**
	 * @param {Setting} setting
	 * @returns {import('./controls.js').Field}
	 */
	field(setting) {
		return {
			setting,
			state: this.settings.state(this.link, setting),
			values: valuesOf(this.link, setting),
			onChange: values => this.plan.set(setting, values),
			props: {...this.props(setting.name), title: setting.help},
		}
	}

	/** @param {string} name */
	props(name) {
		const invalid = this.#problem?.field === name
		return {id: `form-${name}`, 'aria-invalid': invalid, 'aria-describedby': invalid ? 'form-problem' : undefined}
	}

	/**
	 * Records that a field is shown, and returns its problem if it has one.
	 * @param {string} name
	 */
	claim(name) {
		this.#shown.add(name)
		return this.problemOf(name)
	}

	/** @param {string} name */
	problemOf(name) { return this.#problem?.field === name && this.#takeProblem(this.#problem) }

	/** Returns the names of the link's fields that are not shown. */
	unclaimed() { return [...new Set(this.link.fields.map(field => field[0]))].filter(name => !this.#shown.has(name)) }

	/** Returns the link's problem, unless it is shown beside its field. */
	unclaimedProblem() {
		const problem = this.#problem
		return problem && this.#takeProblem({...problem, related: [problem.field, ...problem.related]})
	}

	/** @param {Problem} problem */
	#takeProblem(problem) {
		if (this.#isProblemShown) return undefined
		this.#isProblemShown = true
		return problemText(problem, 'form-problem', this.settings, name => this.dialog.openAt(name))
	}
}
