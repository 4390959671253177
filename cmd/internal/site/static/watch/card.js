// The card of one run.

import {catalog} from '../lib/catalog.js'
import {icon, linkButton, marker, sentence} from '../lib/components.js'
import {h} from '../lib/dom.js'
import {Link} from '../lib/link.js'
import {signed} from './exercise.js'
import {readings} from './metrics.js'
import {timeline} from './timeline.js'

/**
 * @import {Child} from '../lib/dom.js'
 * @import {Place} from './api.js'
 * @import {Run} from './runs.js'
 */

/**
 * @typedef {object} CardContext
 * @property {Run[]} runs
 * @property {import('./api.js').Metric[]} metrics in the order of an outcome's readings
 * @property {import('./metrics.js').Disclosure} disclosure
 * @property {string[]} protocols those that are compared; empty if they cannot change
 * @property {(protocols: string[]) => void} onProtocols
 * @property {(run: Run, place?: Place) => void} onInspect
 * @property {(run: Run) => void} onAnomaly
 * @property {(place: Place) => void} onHover
 * @property {import('./selection.js').Selection} selection
 * @property {(run: Run, pick?: import('./bars.js').Pick) => void} onSelect
 * @property {(run: Run) => Child} inspection the state of the search for a conflict
 */

/**
 * @param {Run} run
 * @param {CardContext} context
 */
export function card(run, context) {
	const {outcome, stale, recording, staleRecording, axis} = run
	const name = [run.title, run.variant].filter(Boolean).join(', ')
	const onSelect = (/** @type {import('./bars.js').Pick | undefined} */ pick) => context.onSelect(run, pick)
	const highlight = context.selection.highlight(run)
	return h('section', {class: 'card run', 'aria-label': name},
		h('header', {class: 'row'},
			h('h2', {class: 'row'}, marker(run.style), h('span', {}, run.title, run.abbreviation && h('small', {}, run.abbreviation))),
			context.protocols.length > 0 && protocolSwitch(run, context),
		),
		h('div', {class: 'about'},
			h('p', {class: 'muted'}, run.summary),
			run.variant && h('p', {}, h('b', {}, run.variant)),
			run.grade && h('p', {class: run.grade.tone}, signed(run.grade.tone, run.grade.text)),
			run.grade && h('p', {}, run.grade.values),
			!stale && outcome?.failure && h('p', {class: 'bad'}, `Failed. ${sentence(outcome.failure)}`),
			run.error && h('p', {class: 'bad error'}, sentence(run.error)),
			(run.error || !stale && outcome?.failure) && catalog.files?.includes(run.protocol)
				&& h('p', {}, h('a', {href: new Link([['view', 'protocol'], ['protocol', run.protocol]]).href}, 'Find the bug')),
		),
		h('div', {}, readings(run, context), !stale && !context.disclosure.concealed && findings(run, name, context)),
		h('div', {class: 'timeline'},
			h('div', {class: staleRecording && 'stale', inert: staleRecording}, recording && axis
				? timeline(recording, axis, `Timeline of the clients: ${name}`, {highlight, onSelect, onHover: context.onHover})
				: h('p', {class: 'pending muted'}, run.error ? 'The run has failed' : 'No result yet'),
			),
			context.selection.render(run, place => context.onInspect(run, place)),
			!highlight && h('p', {class: 'hint', 'aria-hidden': true}, 'Select a bar to see its request'),
			context.inspection(run),
		),
		footer(run, name, context),
	)
}

/**
 * @param {Run} run
 * @param {string} name
 * @param {CardContext} context
 */
function findings(run, name, {onSelect, onAnomaly}) {
	const all = run.outcome?.findings ?? []
	return all.length > 0 && h('ul', {class: 'findings'}, all.map(({title, text, isBad, isAnomaly, example}) => h('li', {class: isBad && 'bad'},
		h('b', {}, `${title}: `), text, ' ',
		isAnomaly && run.hasSchedules && !run.outcome?.failure && linkButton('Show an anomaly', () => onAnomaly(run), `Show an anomaly: ${name}`),
		example !== undefined && linkButton('Worst request', () => onSelect(run, {request: example, tick: 0}), `Worst request: ${name}`),
	)))
}

/**
 * @param {Run} run
 * @param {string} name
 * @param {CardContext} context
 */
function footer(run, name, {disclosure, onInspect, onAnomaly}) {
	const overhead = run.stale || disclosure.concealed ? undefined : run.outcome?.overhead
	const disabled = run.staleRecording || !run.recording
	const violates = !run.stale && run.outcome?.failure && run.outcome.findings.some(finding => finding.isAnomaly)
	const label = violates ? 'Show the violation' : 'Inspect a conflict'
	const inspect = {type: 'button', class: 'link push', 'aria-label': `${label}: ${name}`, disabled, onclick: () => (violates ? onAnomaly : onInspect)(run)}
	return h('footer', {class: 'row'},
		h('span', {}, overhead && [h('b', {}, overhead.share), ` ${overhead.text}`]),
		run.hasSchedules ? h('button', inspect, label) : h('span', {class: 'muted push'}, 'System model: no schedule'),
	)
}

/**
 * A list of all protocols, which lies invisibly over the card's heading. Choosing one that another card has swaps the two.
 * @param {Run} run
 * @param {CardContext} context
 */
function protocolSwitch({protocol: own, index}, {protocols, onProtocols}) {
	const onchange = (/** @type {{target: HTMLSelectElement}} */ {target: {value}}) =>
		onProtocols(protocols.map(name => name === own ? value : name === value ? own : name).filter(Boolean))
	return [
		h('select', {'aria-label': `Protocol of card ${index + 1}`, title: 'Change the protocol', value: own, onchange},
			protocolOptions(),
			protocols.length > 1 && h('option', {value: ''}, 'Remove this protocol'),
		),
		h('span', {class: 'push muted row'}, icon('down')),
	]
}

const protocolOptions = () => [...Map.groupBy(catalog.protocols, protocol => protocol.family)].map(([family, protocols]) =>
	h('optgroup', {label: family}, protocols.map(({name, title}) => h('option', {value: name}, title))))
