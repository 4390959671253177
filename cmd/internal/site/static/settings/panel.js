// The sections of the Experiment view's side panel.

import {icon, linkButton} from '../lib/components.js'
import {h} from '../lib/dom.js'
import {checkbox, listInput, textInput, toggled, withValue} from './controls.js'
import {maxVaried} from './plan.js'
import {protocolChoice, protocolsOf} from './protocols.js'
import {searchSections} from './search.js'
import {splitList} from './settings.js'

/** @import {Setting, Task} from './api.js' */
/** @import {Fields} from './fields.js' */

/** @param {Fields} fields */
export const sections = fields => [
	taskSection(fields),
	protocolSection(fields),
	fields.plan.isComparison ? varySection(fields) : searchSections(fields),
	groupSection(fields, 'Workload', fields.rows('workload'), loadRows(fields), fields.rows('keys'), lengthRows(fields), fields.rows('read'), skewRows(fields)),
	groupSection(fields, 'Cluster', fields.rows('shards', 'replicas', 'network')),
	otherSection(fields),
]

/** @param {Fields} fields */
function taskSection({plan, settings}) {
	const button = (/** @type {Task} */ task) => (
		h('button', {type: 'button', 'aria-pressed': task === plan.task, onclick: () => plan.chooseTask(task)}, task.label)
	)
	return h('section', {key: 'task'},
		h('h2', {id: 'form-task'}, 'Task'),
		h('div', {class: 'segments', role: 'group', 'aria-labelledby': 'form-task'}, settings.catalog.tasks.map(button)),
	)
}

/** @param {Fields} fields */
function protocolSection(fields) {
	const {link, plan, settings, dialog} = fields, chosen = protocolsOf(settings, link)
	const onChange = (/** @type {string[]} */ names) => plan.setField('protocol', plan.listed.filter(name => names.includes(name)).join())
	return h('section', {key: 'protocols'},
		h('h2', {}, 'Protocols', linkButton('Add another', () => dialog.open('Protocols'))),
		plan.listed.map(name => protocolChoice(name, {settings, chosen, onChange}, `form-protocol-${name}`)),
		fields.claim('protocol'),
	)
}

/** @param {Fields} fields */
function varySection(fields) {
	const {plan, settings} = fields, {varied} = plan
	const toggleAll = () => {
		plan.listsAllVariables = !plan.listsAllVariables
		settings.redraw()
	}
	const runs = plan.runs > 0 ? String(plan.runs) : plan.link.getAll('seed').join()
	return h('section', {key: 'vary'},
		h('h2', {}, h('label', {for: 'form-varied'}, 'Vary'), linkButton(plan.listsAllVariables ? 'List the usual settings' : 'List all settings', toggleAll)),
		h('div', {class: 'fields values'},
			[...varied, undefined].slice(0, maxVaried).map((setting, index) => variedRows(fields, setting, index)),
			h('label', {for: 'form-seed', key: 'seed'}, ['Runs', 'Runs per value', 'Runs per pair'][varied.length]),
			textInput(runs, text => plan.setRuns(text), {...fields.props('seed'), title: 'A number, or auto to add runs until the winner is clear'}),
			plan.hasUsualSeeds ? fields.claim('seed') : fields.problemOf('seed'),
		),
	)
}

/**
 * One control under Vary: the choice of a setting, and its values.
 * @param {Fields} fields
 * @param {Setting | undefined} varied
 * @param {number} index
 */
function variedRows(fields, varied, index) {
	const {plan, settings} = fields, isFirst = index === 0, suffix = isFirst ? '' : `-${index + 1}`
	const variables = plan.variables.filter(setting => setting === varied || !plan.varied.includes(setting))
	const option = (/** @type {Setting} */ {name, label}) => h('option', {value: name}, label)
	const isCommon = (/** @type {Setting} */ {name}) => settings.catalog.common.includes(name)
	const isListedByGroup = (/** @type {Setting} */ setting) => !isCommon(setting) && (plan.listsAllVariables || setting === varied)
	const groups = Map.groupBy(variables.filter(isListedByGroup), setting => setting.group)
	const onchange = withValue(name => plan.vary(settings.find(name), varied))
	return [
		h('select', {id: `form-varied${suffix}`, class: 'varied', 'aria-label': isFirst ? undefined : 'Also vary', value: varied?.name ?? '', onchange},
			variables.filter(isCommon).map(option),
			h('option', {value: ''}, isFirst ? 'Nothing' : 'No second setting'),
			[...groups].map(([label, members]) => h('optgroup', {label, key: label}, members.map(option))),
		),
		varied && [valuesRow(fields, varied, `form-values${suffix}`), fields.claim(varied.name), fields.claim(varied.alias)],
	]
}

/**
 * The values of a varied setting: a checkbox for each choice, or else a text.
 * @param {Fields} fields
 * @param {Setting} setting
 * @param {string} id
 */
function valuesRow(fields, setting, id) {
	const field = fields.field(setting), chosen = splitList(field.values), name = `Values of ${setting.label}`
	const choices = setting.choices.map(choice => choice.value)
	if (choices.length === 0 || setting.open || !chosen.every(value => choices.includes(value))) {
		const props = {...field.props, id, 'aria-label': name, title: `${setting.help} Allowed: ${setting.allowed}.`}
		return [h('label', {for: id}, 'Values'), listInput({...field, props})]
	}
	return h('div', {class: 'choices', role: 'group', 'aria-label': name}, setting.choices.map(({value, label}) => {
		const toggle = (/** @type {boolean} */ checked) => field.onChange([toggled(chosen, value, checked).join()])
		return checkbox(chosen.includes(value), toggle, {id: `${id}-${value}`}, label)
	}))
}

/**
 * @param {Fields} fields
 * @param {string} group
 * @param {import('../lib/dom.js').Child[]} rows
 */
const groupSection = ({dialog}, group, ...rows) => h('section', {key: group},
	h('h2', {}, group, linkButton('More', () => dialog.open(group), `More ${group.toLowerCase()} settings`)),
	h('div', {class: 'fields'}, rows),
)

/**
 * The number of clients, or each protocol's peak.
 * @param {Fields} fields
 */
function loadRows(fields) {
	const {link, plan, settings} = fields, clients = settings.get('clients')
	if (plan.task.command === 'tune' || !settings.applies(link, clients)) return fields.rows('clients')
	const setPeak = (/** @type {boolean} */ checked) => {
		plan.stopVarying(clients) // The search varies the clients itself.
		plan.set(clients, checked ? ['peak'] : [])
	}
	const peak = checkbox(plan.isAtPeak, setPeak, {id: 'form-peak'}, 'Run each protocol at its peak load')
	return plan.isAtPeak ? [peak, fields.claim('clients'), limitRow(fields)] : [fields.rows('clients'), peak]
}

/**
 * The latency limit of a search for peak load, in milliseconds unless it has a unit. Any other condition is edited as
 * a whole, under the label that its errors use.
 * @param {Fields} fields
 */
function limitRow(fields) {
	const condition = fields.link.getAll('subject-to').join(' and ')
	const limit = condition && /^p99\s*<\s*([\d.]+\s*[nuµm]?s)$/.exec(condition)?.[1]
	if (limit === undefined) return fields.textRow('subject-to', 'None')
	const props = {...fields.props('subject-to'), placeholder: 'None'}
	const withUnit = (/** @type {string} */ text) => /^[\d.]+$/.test(text) ? `${text}ms` : text
	const set = (/** @type {string} */ text) => fields.plan.setField('subject-to', text && `p99<${withUnit(text)}`)
	const shown = limit.replace(/\s*ms$/, '')
	const input = textInput(shown, set, props, shown.endsWith('s') ? undefined : 'ms')
	return [h('label', {for: props.id}, 'p99 latency limit'), input, fields.claim('subject-to')]
}

/**
 * The number of operations, or the preset of classes that have their own.
 * @param {Fields} fields
 */
function lengthRows(fields) {
	const {link, plan, settings} = fields, classes = settings.get('classes'), ops = settings.get('ops')
	if (!settings.applies(link, classes) || plan.varied.includes(classes)) return fields.rows('ops')
	const {value, label, help} = settings.catalog.shortAndLong, isChosen = link.getAll('classes').join() === value
	const choose = (/** @type {boolean} */ checked) => {
		plan.stopVarying(ops)
		plan.set(ops, [])
		plan.set(classes, checked ? [value] : [])
	}
	return [
		checkbox(isChosen, choose, {id: 'form-short-and-long'}, label),
		isChosen ? [h('p', {class: 'note preset'}, help), fields.claim('classes')] : fields.rows('ops'),
	]
}

/**
 * The key distribution is omitted if it is the one that a skew implies.
 * @param {Fields} fields
 */
function skewRows(fields) {
	const {link, settings} = fields
	const implied = settings.get('theta').needs.filter(need => link.get('theta') && link.getAll(need.setting).join() === need.oneOf[0])
	return [implied.map(need => fields.claim(need.setting)), fields.rows('distribution', 'theta')]
}

/**
 * The fields of the link that no other section has shown.
 * @param {Fields} fields
 */
function otherSection(fields) {
	const items = fields.unclaimed().map(name => otherItem(fields, name))
	return items.length > 0 && h('section', {id: 'form-others'}, h('h2', {}, 'Other settings'), h('ul', {class: 'others'}, items))
}

/**
 * A button that leads to the other settings, which are often out of sight. The sections must have been made first.
 * @param {Fields} fields
 */
export function othersShortcut(fields) {
	const count = fields.unclaimed().length
	const show = () => document.getElementById('form-others')?.scrollIntoView({block: 'center'})
	return count > 0 && [linkButton(count === 1 ? '1 other setting' : `${count} other settings`, show), ' · ']
}

/**
 * @param {Fields} fields
 * @param {string} name
 */
function otherItem(fields, name) {
	const {link, plan, settings, dialog} = fields, setting = settings.find(name), label = settings.label(name)
	const value = (setting && settings.state(link, setting).value) || link.getAll(name).join(', ')
	const remove = () => {
		if (setting) plan.set(setting, [])
		else plan.setField(name)
		document.getElementById('form-run')?.focus({preventScroll: true})
	}
	return h('li', {key: name},
		setting ? linkButton(label, () => dialog.openAt(name)) : h('span', {}, label),
		h('span', {class: 'value', title: value}, value),
		h('button', {type: 'button', class: 'remove', 'aria-label': `Remove ${label}`, onclick: remove}, icon('close')),
		fields.problemOf(setting?.name ?? name),
	)
}
