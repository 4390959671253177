// The side panel: the editor, the protocol with its parameters, and the examples.

import {protocolNamed} from '../lib/catalog.js'
import {shareButton} from '../lib/components.js'
import {h} from '../lib/dom.js'
import {basicNotation, notationList} from './notation.js'

/** @import {Link} from '../lib/link.js' */
/** @import {Controls, Example, Param, Problem, Span} from './api.js' */
/** @typedef {{target: HTMLInputElement}} ControlEvent */

/**
 * @typedef {object} PanelProps
 * @property {Link} link
 * @property {Problem} [problem]
 * @property {Controls} [controls]
 * @property {Span} [current] the operation of the current step
 * @property {(Example & {href: string})[]} examples
 * @property {boolean} hasDiagrams
 * @property {(link: Link) => void} onEdit
 * @property {(protocol: string) => void} onProtocol
 * @property {(name: import('./view.js').DialogName) => void} onDialog
 */

/**
 * Returns the controls as a link describes them, for the time until the simulator answers.
 * @param {Link} link
 * @param {Controls | undefined} previous
 * @returns {Controls}
 */
export function controlsOf(link, previous) {
	const protocol = link.get('protocol'), known = previous?.protocols ?? []
	const choice = {name: protocol, title: protocolNamed(protocol)?.title ?? (protocol || 'Default'), group: 'From the link'}
	const params = link.getAll('param').map(text => text.split('=')).map(([name, value = '']) => ({name, value, default: '', help: '', choices: []}))
	return {
		protocol, params,
		protocols: known.some(({name}) => name === protocol) ? known : [choice, ...known],
		canRetry: link.get('retry') === 'true' || Boolean(previous?.canRetry),
	}
}

/** @param {PanelProps} props */
export function panel(props) {
	const {controls, examples, hasDiagrams, onDialog} = props
	return h('aside', {class: 'panel', 'aria-label': 'Input'},
		editor(props),
		controls && protocolSection(controls, props),
		[...Map.groupBy(examples, example => example.group)].map(([group, members]) => h('section', {class: 'examples'},
			h('h2', {}, group),
			h('ul', {class: 'list'}, members.map(example => h('li', {},
				h('a', {href: example.href, 'aria-current': example.text === props.link.get('schedule') || undefined}, example.title),
			))),
		)),
		h('section', {},
			h('h2', {}, 'Notation', h('button', {type: 'button', class: 'link', onclick: () => onDialog('notation')}, 'All forms')),
			notationList(basicNotation),
		),
		h('button', {type: 'button', class: 'button download', disabled: !hasDiagrams, onclick: () => onDialog('diagrams')}, 'Download the diagrams (SVG)'),
	)
}

/** A text of more lines than this is set in a smaller font. */
const maxLargeLines = 3

/**
 * A textarea cannot highlight text. So it is transparent, and lies over a copy of the text that has the highlight and
 * gives it its height.
 * @param {PanelProps} props
 */
function editor({link, problem, current, onEdit}) {
	const text = link.get('schedule'), span = problem ? problem.span : current
	const oninput = (/** @type {ControlEvent} */ event) => onEdit(link.with('schedule', event.target.value).without('note'))
	return h('section', {},
		h('h2', {}, h('label', {for: 'schedule-text'}, 'Schedule'), shareButton('link')),
		h('div', {class: text.split('\n').length > maxLargeLines ? 'editor long' : 'editor'},
			h('div', {class: 'highlights', 'aria-hidden': true},
				span ? [text.slice(0, span.from), h('mark', {class: problem && 'bad'}, text.slice(span.from, span.to)), text.slice(span.to)] : text, '\n'),
			h('textarea', {
				id: 'schedule-text', value: text, oninput, spellcheck: 'false', autocapitalize: 'off', autocomplete: 'off',
				'aria-invalid': Boolean(problem), 'aria-describedby': 'schedule-hint',
			}),
		),
		h('p', {id: 'schedule-hint', class: 'note'}, 'Type or paste. Results update at once.',
			problem && h('span', {class: 'problem bad'}, problem.message)),
	)
}

/**
 * @param {Controls} controls
 * @param {PanelProps} props
 */
function protocolSection({protocol, protocols, params, canRetry}, {link, onEdit, onProtocol}) {
	const onRetry = (/** @type {ControlEvent} */ event) => onEdit(link.with('retry', event.target.checked ? 'true' : ''))
	const setParam = (/** @type {Param} */ changed, /** @type {string} */ value) => {
		const values = params.map(param => param === changed ? {...param, value} : param).filter(param => param.value && param.value !== param.default)
		onEdit(link.with('protocol', protocol).with('param', ...values.map(param => `${param.name}=${param.value}`)))
	}
	const changed = params.filter(param => param.value).map(param => `${param.name}=${param.value}`)
	return h('section', {},
		h('h2', {}, h('label', {for: 'schedule-protocol'}, 'Protocol')),
		h('select', {id: 'schedule-protocol', value: protocol, onchange: (/** @type {ControlEvent} */ event) => onProtocol(event.target.value)},
			[...Map.groupBy(protocols, choice => choice.group)].map(([group, members]) => h('optgroup', {key: group, label: group},
				members.map(choice => h('option', {key: choice.name, value: choice.name}, choice.title)),
			)),
		),
		canRetry && h('label', {class: 'choice'},
			h('input', {type: 'checkbox', checked: link.get('retry') === 'true', onchange: onRetry}), 'Retry aborted transactions'),
		params.length > 0 && h('details', {class: 'params'},
			h('summary', {}, 'Parameters ', h('small', {}, changed.join(', '))),
			params.map(param => paramField(param, value => setParam(param, value))),
		),
	)
}

/**
 * @param {Param} param
 * @param {(value: string) => void} onChange
 */
function paramField(param, onChange) {
	const onchange = (/** @type {ControlEvent} */ event) => onChange(event.target.value.trim())
	const value = param.value || param.default
	return h('label', {key: param.name},
		h('code', {}, param.name),
		param.choices.length > 0
			? h('select', {value, onchange}, [...new Set([...param.choices, value])].map(choice => h('option', {value: choice}, choice)))
			: h('input', {type: 'text', value: param.value, placeholder: param.default, onchange}),
		h('small', {}, param.help),
	)
}
