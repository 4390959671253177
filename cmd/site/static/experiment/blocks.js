// Shows paragraphs, commands and tables.

import {commandBar} from '../lib/components.js'
import {h} from '../lib/dom.js'

/** @import {Block} from './api.js' */

/** @param {Block[]} blocks */
export const renderBlocks = blocks => blocks.map(block => {
	switch (block.kind) {
	case 'heading':
		return h('h3', {}, block.text)
	case 'command':
		return commandBar(block.text)
	case 'failure':
		return h('p', {class: 'failure', tabindex: 0}, block.text)
	case 'table':
		return table(block)
	default:
		return h('p', {}, block.text.split('`').map((part, i) => i % 2 ? h('b', {}, part) : part))
	}
})

/** @param {Block} block */
function table({rows: [heads, ...rows], names = 0, prose = 0}) {
	const align = (/** @type {number} */ column) => column >= names && column < heads.length - prose ? 'number' : undefined
	const row = (/** @type {string[]} */ cells) => cells.length === 1
		? h('tr', {}, h('th', {colspan: heads.length, scope: 'colgroup'}, cells[0]))
		: h('tr', {}, cells.map((cell, i) => h('td', {class: align(i)}, cell)))
	return h('div', {class: 'scroll', tabindex: 0, role: 'group', 'aria-label': 'Table'}, h('table', {class: 'table'},
		h('thead', {}, h('tr', {}, heads.map((head, i) => h('th', {scope: 'col', class: align(i)}, head)))),
		h('tbody', {}, rows.map(row)),
	))
}
