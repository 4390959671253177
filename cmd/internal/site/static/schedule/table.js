// The tables of package webschedule.

import {h} from '../lib/dom.js'

/** @import {Cell, Chip, Phrase, Table} from './api.js' */

/** @param {Phrase} phrase */
export const phrase = ({text, tone}) => h('span', {class: tone}, text)

/** @param {Chip} chip */
const chip = ({name, text, tone = '', refused}) => h('span', {class: `chip ${tone}`}, h(refused ? 's' : 'span', {}, name && h('b', {}, name, ' '), text))

/** @param {Cell} cell */
const cellContent = cell => cell.chips ? h('div', {class: 'chips'}, cell.chips.map(chip)) : phrase(cell)

/**
 * A table with its note, but without its title.
 * @param {Table} table
 */
export const table = ({title, heads, rows, empty, note}) => [
	h('div', {class: 'scroll', tabindex: 0, role: 'group', 'aria-label': title},
		rows.length === 0 ? h('p', {class: 'muted'}, empty) : h('table', {class: 'table'},
			heads.length > 0 && h('thead', {}, h('tr', {}, heads.map(head => h('th', {scope: 'col'}, head)))),
			h('tbody', {}, rows.map(row => h('tr', {},
				row.map((cell, i) => i === 0 && row.length > 1 ? h('th', {scope: 'row'}, cellContent(cell)) : h('td', {}, cellContent(cell))),
			))),
		),
	),
	note && h('p', {class: 'note'}, note),
]
