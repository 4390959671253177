// Shows paragraphs, commands and tables.

import {commandBar, marker} from '../lib/components.js'
import {h} from '../lib/dom.js'

/** @import {Block, Row, Table, View} from './api.js' */

/**
 * @param {Block[]} blocks
 * @param {View} view
 */
export const renderBlocks = (blocks, view) => blocks.map(block => {
	switch (block.kind) {
	case 'heading':
		return h('h3', {}, block.text)
	case 'command':
		return commandBar(block.text)
	case 'failure':
		return h('p', {class: 'failure', tabindex: 0}, block.text)
	default:
		return block.table ? table(block.table, view) : paragraph(block.text)
	}
})

/**
 * Emphasizes the names in a text, which are in backquotes.
 * @param {string} text
 */
export const withNames = text => text.split('`').map((part, i) => i % 2 ? h('b', {}, part) : part)

/** @param {string} text */
export const paragraph = text => h('p', {}, withNames(text))

/**
 * @param {Table} table
 * @param {View} view
 */
export function table({Title, Heads, Names, Prose, Rows, Note}, {series = {}}) {
	const align = (/** @type {number} */ column) => column >= Names && column < Heads.length - Prose ? 'number' : undefined
	const row = (/** @type {Row} */ {Heading, Series, Cells}) => h('tr', {},
		Heading && h('th', {colspan: Heads.length, scope: 'rowgroup'}, Heading),
		Cells.map(({Text, Interval, Mark}, i) => h('td', {class: align(i), 'data-mark': Mark || undefined},
			i === 0 && series[Series] && marker(series[Series].style),
			Mark && h('small', {class: Mark === 'warning' && 'visually-hidden'}, `${Mark} `),
			Text,
			Interval && h('small', {}, ` ${Interval}`),
		)),
	)
	return h('div', {class: 'scroll', tabindex: 0, role: 'group', 'aria-label': Title || 'Table'},
		h('table', {class: 'table values'},
			Title && h('caption', {}, Title),
			h('thead', {}, h('tr', {}, Heads.map((head, i) => h('th', {scope: 'col', class: align(i)}, head)))),
			h('tbody', {}, Rows.map(row)),
		),
		Note && h('p', {class: 'note'}, withNames(Note)),
	)
}
