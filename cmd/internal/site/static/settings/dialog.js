// The dialog with all settings. Each change takes effect at once.

import {catalog} from '../lib/catalog.js'
import {dialog, linkButton, sentence} from '../lib/components.js'
import {h} from '../lib/dom.js'
import {control, problemText, withValue} from './controls.js'
import {ImportDialog} from './import.js'
import {protocolList, protocolsOf} from './protocols.js'
import {valuesOf} from './settings.js'

/** @import {Link} from '../lib/link.js' */
/** @import {Parameter, Setting} from './api.js' */

export class SettingsDialog {
	#settings
	#onChange
	#importDialog
	#isOpen = false
	#group = ''
	#search = ''

	/**
	 * @param {import('./settings.js').Settings} settings
	 * @param {(link: Link) => void} onChange
	 * @param {(link: Link) => void} [onImport] takes the place of onChange when a file has replaced all settings
	 */
	constructor(settings, onChange, onImport = onChange) {
		this.#settings = settings
		this.#onChange = onChange
		this.#importDialog = new ImportDialog(settings.redraw, (link, isTable) => isTable ? onChange(link) : onImport(link))
	}

	/** @param {string} [group] such as "Cluster" */
	open(group = 'Workload') { this.#show(group, '') }

	/** @param {string} name of the setting that gets the focus */
	openAt(name) {
		const setting = this.#settings.get(name)
		this.open(setting.group)
		requestAnimationFrame(() => document.getElementById(`setting-${setting.name}`)?.focus())
	}

	openImport() { this.#importDialog.open() }

	/**
	 * Returns the dialogs that are open.
	 * @param {Link} link
	 * @param {{isEditable?: (name: string) => boolean}} options isEditable restricts the dialog to the settings of an exercise
	 */
	render(link, {isEditable = () => true} = {}) {
		const close = () => {
			this.#isOpen = false
			this.#settings.redraw()
		}
		return [this.#isOpen && dialog('All settings', close, this.#content(link, isEditable)), this.#importDialog.render(link)]
	}

	/**
	 * @param {string} group
	 * @param {string} search takes precedence over the group
	 */
	#show(group, search) {
		this.#isOpen = true
		this.#group = group
		this.#search = search
		this.#settings.redraw()
		document.querySelector('.list-of-settings')?.scrollTo(0, 0)
		requestAnimationFrame(() => document.querySelector('.all-settings [aria-pressed=true]')?.scrollIntoView({block: 'nearest'}))
	}

	/**
	 * @param {Link} link
	 * @param {(name: string) => boolean} isEditable
	 */
	#content(link, isEditable) {
		const all = this.#settings.catalog.settings, editable = all.filter(setting => isEditable(setting.name))
		const groups = Map.groupBy(editable, setting => setting.group)
		const current = groups.has(this.#group) ? this.#group : editable[0]?.group
		const shown = this.#search ? this.#found(editable) : groups.get(current) ?? []
		const problem = this.#settings.describe(link)?.problem
		const oninput = withValue(text => this.#show(this.#group, text))
		return h('div', {class: 'all-settings'},
			h('input', {type: 'search', value: this.#search, oninput, placeholder: 'Search', 'aria-label': 'Search', autofocus: true}),
			h('nav', {'aria-label': 'Groups of settings'}, [...groups].map(([group, members]) => {
				const changed = members.filter(setting => valuesOf(link, setting).length > 0).length
				return h('button', {type: 'button', 'aria-pressed': !this.#search && group === current, onclick: () => this.open(group)},
					group, changed > 0 && h('small', {}, `${changed} set`))
			})),
			h('div', {class: 'list-of-settings', tabindex: 0, role: 'group', 'aria-label': this.#search ? 'Search results' : current},
				shown.map(setting => setting.name === 'protocol' ? this.#protocols(link) : this.#row(link, setting, isEditable)),
				shown.length === 0 && h('p', {class: 'muted', role: 'status'}, 'No setting matches.'),
			),
			h('footer', {},
				problem && !shown.some(setting => setting.name === problem.field && setting.name !== 'protocol')
					&& this.#problem({...problem, related: [problem.field, ...problem.related]}),
				h('div', {class: 'row'},
					editable.length === all.length
						? linkButton('Import a file', () => this.openImport())
						: h('small', {}, 'The exercise fixes the other settings.'),
					h('form', {method: 'dialog', class: 'push'}, h('button', {class: 'button primary'}, 'Done')),
				),
			),
		)
	}

	/** @param {string[]} texts */
	#matches(...texts) {
		const text = texts.join(' ').toLowerCase()
		return this.#search.toLowerCase().split(/\s+/).every(word => text.includes(word.replace(/^--/, '')))
	}

	/**
	 * Returns the settings that match the search, starting with those whose names match.
	 * @param {Setting[]} settings
	 */
	#found(settings) {
		const byName = settings.filter(({name, label, alias}) => (
			name === 'protocol' ? this.#foundProtocols().length > 0 : this.#matches(label, alias)
		))
		const byText = settings.filter(({name, label, group, help, choices}) => (
			name !== 'protocol' && this.#matches(label, group, help, ...choices.map(choice => choice.label))
		))
		return [...new Set([...byName, ...byText])]
	}

	#foundProtocols() { return catalog.protocols.filter(({name, title, family}) => this.#matches('protocols', name, title, family)) }

	/** @param {Link} link */
	#protocols(link) {
		const onChange = (/** @type {string[]} */ chosen) => this.#onChange(link.withSetting('protocol', chosen.join()))
		return protocolList(this.#foundProtocols(), {settings: this.#settings, chosen: protocolsOf(this.#settings, link), onChange})
	}

	/**
	 * @param {Link} link
	 * @param {Setting} setting
	 * @param {(name: string) => boolean} isEditable
	 */
	#row(link, setting, isEditable) {
		const settings = this.#settings, id = `setting-${setting.name}`
		const values = valuesOf(link, setting), state = settings.state(link, setting), problem = settings.describe(link)?.problem
		const isSet = values.length > 0, applies = settings.applies(link, setting), invalid = problem?.field === setting.name
		const onChange = (/** @type {string[]} */ changed) => {
			// In an exercise, the rules must not change a setting that the student cannot change back.
			const adjusted = settings.change(link, setting, changed)
			const isIntact = (/** @type {Setting} */ other) => valuesOf(adjusted, other).join() === valuesOf(link, other).join()
			const isAllowed = settings.catalog.settings.every(other => isEditable(other.name) || isIntact(other))
			this.#onChange(isAllowed ? adjusted : link.withSetting(setting.name, ...changed))
			// The change may remove the element that has the focus.
			requestAnimationFrame(() => document.activeElement === document.body && document.getElementById(id)?.focus())
		}
		const describedBy = invalid ? `setting-problem ${id}-help` : `${id}-help`
		const props = {id, disabled: !applies && !isSet, 'aria-invalid': invalid, 'aria-describedby': describedBy}
		const allowed = (setting.choices.length === 0 || setting.open) && ` Allowed: ${setting.allowed}.`
		return h('div', {class: 'setting', key: setting.name},
			h('div', {},
				h('div', {class: 'row'}, h('label', {for: id}, setting.label), h('code', {}, setting.alias)),
				h('p', {id: `${id}-help`, class: 'note'}, setting.help, allowed),
				state.parameters && parameterList(state.parameters),
			),
			h('div', {},
				control({setting, state, values, onChange, props}),
				h('p', {class: 'note'},
					applies ? `Default: ${state.default}` : 'This benchmark does not have it.',
					isSet && [' · ', linkButton('Reset', () => onChange([]), `Reset ${setting.label}`)],
				),
				applies && state.unused && h('p', {class: 'note'}, 'No effect with the other settings'),
			),
			invalid && this.#problem(problem),
		)
	}

	/** @param {import('./api.js').Problem} problem */
	#problem(problem) { return problemText(problem, 'setting-problem', this.#settings, name => this.openAt(name)) }
}

/** @param {Parameter[]} parameters */
const parameterList = parameters => h('details', {class: 'note'},
	h('summary', {}, 'Parameters and their defaults'),
	h('dl', {}, parameters.map(({example, help}) => [h('dt', {}, h('code', {}, example)), h('dd', {}, sentence(help))])),
)
