// The controls that choose the run: the scenario, the protocols, the size of the cluster, and the list of faults.

import {catalog} from '../lib/catalog.js'
import {linkButton, shareButton} from '../lib/components.js'
import {h} from '../lib/dom.js'
import {millisecond, seconds} from './time.js'

/** @import {Choice, Setup, Start, View} from './api.js' */
/** @import {Actions} from './view.js' */

/**
 * @param {string} label
 * @param {Choice[]} choices
 * @param {string | number} value
 * @param {(value: string) => void} onPick
 */
const picker = (label, choices, value, onPick) => h('label', {class: 'row'},
	h('small', {}, label),
	h('select', {name: label, value, onchange: (/** @type {{target: HTMLSelectElement}} */ event) => onPick(event.target.value)},
		choices.map(choice => h('option', {value: choice.name, disabled: !choice.name}, choice.title)),
	),
)

/**
 * @param {Start} start
 * @param {string} scenario
 * @param {Actions} actions
 */
export const scenarioPicker = ({scenarios}, scenario, actions) =>
	picker('Scenario', scenario ? scenarios : [...scenarios, {name: '', title: 'Your own faults'}], scenario, actions.chooseScenario)

/** @param {number} most */
const upTo = most => Array.from({length: most}, (_, i) => ({name: String(i + 1), title: String(i + 1)}))

/**
 * @param {Start} start
 * @param {Setup} setup
 * @param {Actions} actions
 */
export const settings = (start, setup, actions) => h('div', {class: 'row choices'},
	picker('Concurrency control', catalog.protocols.filter(protocol => start.controllers.includes(protocol.name)), setup.protocol, protocol => actions.change({protocol})),
	picker('Commit protocol', start.commits, setup.commit, commit => actions.change({commit})),
	picker('Nodes', upTo(start.maxNodes), setup.nodes, nodes => actions.resize(Number(nodes))),
	picker('Replicas of a shard', upTo(setup.nodes), setup.replicas, replicas => actions.change({replicas, machines: String(setup.nodes)})),
	shareButton(),
)

/**
 * @param {View} view
 * @param {number} time
 * @param {Actions} actions
 */
export const faultList = ({faults}, time, actions) => faults.length > 0 && h('ul', {class: 'faults', 'aria-label': 'Faults'}, faults.map(({from, text}, fault) => {
	const control = (/** @type {string} */ label, /** @type {string} */ action, /** @type {number} */ at) =>
		linkButton(label, () => actions.edit({action, fault, at}), `${label}: ${text}`)
	return h('li', {class: 'row'},
		h('span', {}, `At ${seconds(from)}, `, h('b', {class: 'bad'}, text), '.'),
		from >= millisecond && control('1 ms earlier', 'move', from - millisecond),
		control('1 ms later', 'move', from + millisecond),
		time !== from && control('Move to the cursor', 'move', time),
		control('Undo', 'undo', time),
	)
}))
