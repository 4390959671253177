// The nodes at the cursor, with the buttons that add and end their faults.

import {h} from '../lib/dom.js'
import {phrases} from './phrases.js'
import {contains, latest, seconds} from './time.js'

/** @import {Replica, View} from './api.js' */
/** @import {Actions} from './view.js' */

const faultKinds = [['crash', 'Crash'], ['partition', 'Partition'], ['pause', 'Pause']]

/**
 * @param {View} view
 * @param {number} time
 * @param {Actions} actions
 */
export const nodeCards = (view, time, actions) => [
	h('div', {class: 'nodes'}, view.nodes.map((_, index) => nodeCard(view, index, time, actions))),
	h('ul', {class: 'legend muted'},
		h('li', {}, 'The end of each replica’s Raft log:'),
		h('li', {}, h('i', {class: 'key'}), 'committed'),
		h('li', {}, h('i', {class: 'key open'}), 'not yet known here to be committed'),
		h('li', {class: 'push'}, explainButtons(view, time)),
	),
]

/**
 * @param {View} view
 * @param {number} time
 */
function explainButtons({duration, faults}, time) {
	if (time >= duration) return 'The run has ended. Move the cursor back to add a fault.'
	if (faults.length > 0) return `A node’s buttons add a fault at ${seconds(time)}. The list at the bottom moves one.`
	return `A node’s buttons replay the run with that fault added at ${seconds(time)}.`
}

/**
 * @param {View} view
 * @param {number} index
 * @param {number} time
 * @param {Actions} actions
 */
function nodeCard(view, index, time, actions) {
	const node = view.nodes[index], status = latest(node.statuses, time)
	const fault = view.faults.findLast(other => other.nodes.includes(index) && contains(other, time))
	const isDown = fault?.state === 'crashed'
	return h('section', {class: `card node ${fault ? 'struck' : ''} ${isDown ? 'down' : ''}`, 'data-node': node.name},
		h('header', {class: 'row'},
			h('h2', {}, `Node ${node.name}`),
			fault && h('span', {class: 'bad'}, fault.state),
			h('span', {class: 'row push', role: 'group', 'aria-label': `Faults of ${node.name}`},
				fault ? endButtons(view, fault, time, actions) : addButtons(view, index, time, actions),
			),
		),
		node.replicas.map(replica => replicaRow(view, replica, time)),
		h('p', {class: `state ${status?.inDoubt ? 'doubt' : ''}`}, status && phrases(status.phrases, actions.follow)),
	)
}

/**
 * @param {string} text
 * @param {() => void} onclick
 * @param {boolean} disabled
 */
const button = (text, onclick, disabled = false) => h('button', {type: 'button', class: 'button', 'aria-disabled': disabled, onclick: disabled ? undefined : onclick}, text)

/**
 * A button moves the node's next fault of its kind if that is near, because the two would overlap.
 * @param {View} view
 * @param {number} node
 * @param {number} at
 * @param {Actions} actions
 */
const addButtons = ({faults, duration}, node, at, actions) => faultKinds.map(([kind, text]) => {
	const fault = faults.findIndex(next => next.kind === kind && next.nodes.includes(node) && at < next.from && next.from - at < next.to - next.from)
	if (fault >= 0) return button(`Move ${kind} here`, () => actions.edit({action: 'move', fault, at}))
	return button(text, () => actions.edit({action: 'add', kind, node, at}), at >= duration)
})

/**
 * @param {View} view
 * @param {import('./api.js').Fault} current
 * @param {number} at
 * @param {Actions} actions
 */
function endButtons(view, current, at, actions) {
	const fault = view.faults.indexOf(current)
	return [
		button(`Undo ${current.kind}`, () => actions.edit({action: 'undo', fault, at})),
		button(current.end, () => actions.edit({action: 'end', fault, at}), at === current.from),
	]
}

/**
 * @param {View} view
 * @param {Replica} replica
 * @param {number} time
 */
function replicaRow({entries, story}, {shard, states}, time) {
	const {role, term, commit, last, tail} = latest(states, time) ?? states[0]
	const shown = tail.map(position => entries[position]), earlier = last - shown.length
	const stateOf = (/** @type {number} */ index) => index > commit ? 'open' : ''
	return h('div', {class: 'replica'},
		h('b', {}, shard),
		h('p', {}, role === 'Leader' ? h('b', {}, '★ Leader') : h('span', {}, role), h('small', {}, `term ${term}`)),
		h('ol', {},
			earlier > 0 && h('li', {class: stateOf(earlier), title: `Entries up to ${earlier}`}, `…${earlier}`),
			shown.map(entry => h('li', {
				class: `entry ${stateOf(entry.index)} ${entry.txn && entry.txn === story.txn ? 'mine' : ''}`,
				title: `Entry ${entry.index} of term ${entry.term}, ${entry.text}: ${entry.index > commit ? 'not yet known here to be committed' : 'committed'}`,
			}, h('i', {}, entry.index), ` ${entry.text}`)),
		),
	)
}
