// The map of who wins where. Go draws it, and radio buttons that lie over its cells select one.

import {h} from '../lib/dom.js'
import {withNames} from './blocks.js'
import {percent} from './series.js'

/** @import {MapCell, WinnerMap} from './api.js' */
/** @import {Child} from '../lib/dom.js' */

/**
 * Returns the map of one metric, and the values of its selected cell.
 * @param {WinnerMap[]} maps
 * @param {{metric: number, page: number, point: number}} selected
 * @param {{onMetric: (index: number) => void, onCell: (cell: MapCell) => void, saveMenu: Child}} actions
 */
export function winnerMap(maps, {metric, page, point}, {onMetric, onCell, saveMenu}) {
	const {chart, cells, sentence, tables} = maps[metric]
	const chosen = cells.find(cell => cell.page === page && cell.point === point)
	const button = (/** @type {MapCell} */ cell) => h('input', {
		type: 'radio', name: 'map-cell', checked: cell === chosen, title: cell.lines.join('\n'), 'aria-label': cell.lines[0], onchange: () => onCell(cell),
		style: `left: ${percent(cell.left)}; top: ${percent(cell.top)}; width: ${percent(cell.width)}; height: ${percent(cell.height)}`,
	})
	return {
		tables,
		picture: h('section', {class: 'map'},
			h('div', {class: 'segments', role: 'group', 'aria-label': 'Metric of the map'},
				maps.map((map, i) => h('button', {type: 'button', 'aria-pressed': i === metric, onclick: () => onMetric(i)}, map.metric))),
			h('header', {}, h('h2', {class: 'visually-hidden'}, chart.title), saveMenu),
			h('div', {class: 'cells', role: 'radiogroup', 'aria-label': 'Cell'}, h('div', {innerHTML: chart.svg}), cells.map(button)),
			chart.unit && h('p', {class: 'note'}, chart.unit),
		),
		details: [
			metric > 0 && h('p', {class: 'map-sentence'}, withNames(sentence)),
			h('div', {class: 'cell-values', 'aria-live': 'polite'}, chosen && [
				h('b', {}, chosen.lines[0]),
				h('ul', {}, chosen.lines.slice(1).map(line => h('li', {}, line))),
				chosen.timelines && h('a', {href: `#${chosen.timelines}`}, 'Open in Watch'),
			], h('p', {class: 'note'}, 'Select a cell to see its values and its charts.')),
		],
	}
}
