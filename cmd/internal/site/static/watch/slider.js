// The slider that sets contention.

import {h} from '../lib/dom.js'

const maxTheta = 1.3
const levels = [['0', 'uniform'], ['0.5', 'low'], ['0.8', 'medium'], ['1.0', 'high'], ['1.2', 'extreme']]

/**
 * @param {import('./api.js').Contention} contention
 * @param {(theta: string) => void} onInput
 */
export function slider({theta, label, adjustable}, onInput) {
	const oninput = (/** @type {{target: HTMLInputElement}} */ {target}) => onInput(target.value)
	const style = `--share: ${Math.min(theta / maxTheta, 1)}`
	return [
		h('label', {for: 'contention'},
			h('b', {}, label),
			h('small', {}, h('span', {class: 'long'}, 'How much clients favour a few hot keys')),
		),
		h('div', {class: 'slider'},
			h('input', {id: 'contention', type: 'range', min: 0, max: maxTheta, step: 0.1, value: theta, disabled: !adjustable, style, oninput}),
			h('p', {class: 'note', 'aria-hidden': true}, levels.map(([level, name]) =>
				h('span', {style: `--at: ${Number(level) / maxTheta}`}, level, h('span', {class: 'long'}, ` ${name}`)))),
		),
	]
}
