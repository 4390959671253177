// The input of a setting, and the conversion between its text and the values of a link.

import {linkButton, sentence} from '../lib/components.js'
import {h} from '../lib/dom.js'

/** @import {Props} from '../lib/dom.js' */
/** @import {Problem, Setting, State} from './api.js' */

/**
 * @typedef {object} Field
 * @property {Setting} setting
 * @property {State} state
 * @property {string[]} values those in the link
 * @property {(values: string[]) => void} onChange
 * @property {Props} props of the element, such as its id
 */

const verbatim = {autocomplete: 'off', autocapitalize: 'off', spellcheck: 'false'}

/**
 * Returns a handler of the event change that passes on the value of the control.
 * @param {(value: string) => void} handler
 */
export const withValue = handler => (/** @type {{target: HTMLInputElement}} */ event) => handler(event.target.value.trim())

/**
 * A checkbox with its label.
 * @param {boolean} checked
 * @param {(checked: boolean) => void} onChange
 * @param {Props} props of the input
 * @param {import('../lib/dom.js').Child[]} label
 */
export function checkbox(checked, onChange, props, ...label) {
	const onchange = (/** @type {{target: HTMLInputElement}} */ event) => onChange(event.target.checked)
	return h('label', {class: 'choice', key: props.id}, h('input', {type: 'checkbox', checked, onchange, ...props}), label)
}

/**
 * Returns a list with or without an item.
 * @param {string[]} list
 * @param {string} item
 * @param {boolean} included
 */
export const toggled = (list, item, included) => [...list.filter(other => other !== item), ...included ? [item] : []]

/**
 * A line of text, with its unit inside the box.
 * @param {string} value
 * @param {(value: string) => void} onChange
 * @param {Props} props of the input
 * @param {string} [unit]
 */
export function textInput(value, onChange, props, unit) {
	const input = h('input', {type: 'text', value, onchange: withValue(onChange), ...verbatim, ...props})
	return h('span', {class: 'input', key: props.id}, input, unit && h('small', {}, unit))
}

/**
 * The control that suits a setting. A choice that has a list of values, or a value of another form, is edited as text.
 * @param {Field} field
 */
export function control(field) {
	const {setting, state, values, onChange, props} = field
	const isSingleChoice = values.length === 0 || setting.choices.some(choice => choice.value === values.join())
	if (setting.control === 'choice' && isSingleChoice) return select(field, setting.sweep.length > 0)
	if (setting.control === 'checkbox' && isSingleChoice) {
		const byDefault = setting.choices.find(choice => choice.label === state.default)?.value
		const set = (/** @type {boolean} */ checked) => onChange(String(checked) === byDefault ? [] : [String(checked)])
		return checkbox((values[0] ?? byDefault) === 'true', set, props)
	}
	return setting.control === 'integer' ? integerInput(field) : listInput(field)
}

/**
 * A comma separates values, as on the command line, so 128,256 is a list. The exceptions are round numbers such as
 * 1,500, and those in which a group begins with a zero.
 * @param {Field} field
 */
function integerInput({setting, state, values, onChange, props}) {
	const isOneNumber = (/** @type {string} */ typed) => /^\d{1,3}(,\d{3})+$/.test(typed) && /,0|00$/.test(typed)
	const set = (/** @type {string} */ typed) => onChange([isOneNumber(typed) ? typed.replaceAll(',', '') : typed])
	return textInput(listText(values), set, {placeholder: state.default, ...props}, setting.unit)
}

/**
 * Puts a space after each comma, except within a distribution such as uniform:1ms,3ms.
 * @param {string[]} values
 */
const listText = values => values.map(value => value.includes(':') ? value : value.replaceAll(/,\s*/g, ', ')).join(', ')

/**
 * A text input for any number of values.
 * @param {Field} field
 */
export function listInput({setting, state, values, onChange, props}) {
	const common = {placeholder: state.default, ...props}
	if (setting.control === 'lines') {
		const onchange = withValue(text => onChange(text.split('\n').map(line => line.trim())))
		return h('textarea', {rows: Math.max(2, values.length), value: values.join('\n'), onchange, ...verbatim, ...common})
	}
	const isPercent = setting.control === 'percent'
	const text = setting.control === 'text' ? values.join(' and ') : listText(values)
	return textInput(isPercent ? toPercent(text) : text, typed => onChange([isPercent ? fromPercent(typed) : typed]), common, setting.unit)
}

/** The value of the option that turns a select into a text input with the setting's suggested values. */
const several = ','

/**
 * A select whose empty value is the default. It also has an option for any other value of the link.
 * @param {Field} field
 * @param {boolean} offerSeveral
 */
export function select({setting, state, values, onChange, props}, offerSeveral = false) {
	const choices = setting.choices.map(({value, label}) => ({value: label === state.default ? '' : value, label}))
	const given = values.join(), chosen = setting.choices.findIndex(choice => choice.value === given)
	const options = [
		...choices.some(choice => choice.value === '') ? [] : [{value: '', label: state.default}],
		...choices,
		...given && chosen < 0 ? [{value: given, label: state.value ?? given}] : [],
		...offerSeveral ? [{value: several, label: setting.open ? 'Other values…' : 'Several values…'}] : [],
	]
	const onchange = withValue(value => onChange([value === several ? setting.sweep.join() : value]))
	return h('select', {value: choices[chosen]?.value ?? given, onchange, ...props},
		options.map(({value, label}) => h('option', {value}, label)))
}

/** Matches each number of a list that has no percent sign. */
const bareNumbers = /(?<=^|,\s*)\d*\.?\d+(?=\s*(,|$))/g

/** @param {string} text */
const toPercent = text => text.replaceAll(bareNumbers, number => `${Number((100 * Number(number)).toPrecision(12))}%`)

/**
 * The simulator reads both 0.8 and 80%. Numbers without a sign are percentages too if one of them exceeds 1.
 * @param {string} text
 */
function fromPercent(text) {
	return text.match(bareNumbers)?.some(number => Number(number) > 1) ? text.replaceAll(bareNumbers, '$&%') : text
}

/**
 * The text of a problem, with a button for each other setting that it names.
 * @param {Problem} problem
 * @param {string} id
 * @param {import('./settings.js').Settings} settings
 * @param {(name: string) => void} show
 */
export function problemText({text, related}, id, settings, show) {
	const button = (/** @type {string} */ name) => [' ', linkButton(`Go to ${settings.label(name)}`, () => show(name))]
	return h('p', {id, class: 'problem', role: 'alert'}, sentence(text), related.filter(name => settings.find(name)).map(button))
}
