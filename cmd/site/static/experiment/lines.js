// A line chart with a cursor. It is drawn in percentages, so it takes any width while its text keeps its size.

import {h} from '../lib/dom.js'
import {percent, seriesName, timelinesLink, valueText} from './series.js'

/** @import {Chart, Mark, Point, Series, SweepAxis, Value} from './api.js' */
/** @typedef {{x: number, mark: Mark}} Vertex */

const maxMarkers = 25 // on one line

/**
 * @param {Chart} chart
 * @param {SweepAxis} sweep
 * @param {import('./cursor.js').Cursor} sharedCursor
 * @param {import('./series.js').OnVictim} onVictim
 */
export function lineChart(chart, sweep, sharedCursor, onVictim) {
	const {points, series} = sweep, cursor = sharedCursor.index(sweep)
	const spoken = cursor >= 0 && `${points[cursor].label}: ${chart.lines.map((line, i) => `${series[i].title} ${line[cursor].text}`).join(', ')}`
	const description = {'aria-label': `${chart.title} by ${sweep.title}`, 'aria-valuetext': spoken || undefined}
	const segments = chart.lines.map(line => segmentsOf(line, points))
	return h('div', {class: 'plot'},
		h('svg', {...sharedCursor.slider(sweep), ...description, class: 'picture'},
			h('rect', {class: 'target', x: -12, y: -8, height: '120%'}),
			h('svg', {viewBox: '0 0 100 100', preserveAspectRatio: 'none'},
				h('path', {class: 'grid', d: chart.ticks.map(({at}) => `M0 ${100 - 100 * at}H100`).join('')}),
				cursor >= 0 && h('path', {class: 'cursor', d: `M${100 * points[cursor].at} 0V100`}),
				segments.map((line, i) => curves(line, series[i], series.length)),
			),
			chart.lines.map((line, i) => h('g', {class: series[i].style.colour},
				line.map((value, j) => (points.length <= maxMarkers || j === cursor) && pointMarker(value, points[j], series[i])))),
			h('g', {'text-anchor': 'end'}, chart.ticks.map(({at, label}) => h('text', {x: -9, y: percent(1 - at), dy: 4}, label))),
			h('g', {'text-anchor': 'middle'},
				points.map(({at, label, tick}, i) => tick && h('text', {class: i === cursor ? 'picked' : undefined, x: percent(at), y: '100%', dy: 18}, label)),
				h('text', {x: '50%', y: '100%', dy: 34}, sweep.title),
			),
		),
		cursor >= 0 && readout(chart, sweep, cursor, onVictim),
	)
}

/**
 * Splits a line where it has no value.
 * @param {Value[]} line
 * @param {Point[]} points
 */
function segmentsOf(line, points) {
	/** @type {Vertex[][]} */
	const segments = [[]]
	for (const [i, {mark}] of line.entries()) {
		if (mark) segments[segments.length - 1].push({x: points[i].at, mark})
		else segments.push([])
	}
	return segments.filter(segment => segment.length > 0)
}

/**
 * Draws a line with the band and the bars of its confidence intervals.
 * @param {Vertex[][]} segments
 * @param {Series} series
 * @param {number} count of all series
 */
function curves(segments, {style}, count) {
	const maxSolid = 4, minBar = .04
	const y = (/** @type {number} */ at) => (100 - 100 * at).toFixed(2)
	const through = (/** @type {Vertex[]} */ vertices, /** @type {keyof Mark} */ level) => vertices.map(({x, mark}) => `${100 * x} ${y(mark[level])}`).join(' ')
	const bars = segments.flat().filter(({mark}) => mark.high - mark.low > minBar)
	return h('g', {class: style.colour},
		count <= maxSolid && h('path', {class: 'band', d: segments.map(s => `M${through(s, 'high')} ${through(s.toReversed(), 'low')}z`).join('')}),
		h('path', {class: 'spread', d: bars.map(({x, mark}) => `M${100 * x - 1} ${y(mark.high)}h2m-1 0V${y(mark.low)}m-1 0h2`).join('')}),
		h('path', {class: `line ${count > maxSolid ? style.dash : ''}`, d: segments.map(s => `M${through(s, 'at')}`).join('')}),
	)
}

/**
 * @param {Value} value
 * @param {Point} point
 * @param {Series} series
 */
function pointMarker({mark, failed, unsteady}, point, {style, weak}) {
	return mark && h('svg', {x: percent(point.at), y: percent(1 - mark.at)},
		h('path', {class: weak ? 'point hollow' : 'dot', d: style.marker}),
		(failed || unsteady) && h('text', {class: failed ? 'failed' : undefined, y: -7, 'text-anchor': 'middle'}, failed ? '×' : '~'),
	)
}

/**
 * Lists the values at the cursor. It stands below the chart, where it covers no data.
 * @param {Chart} chart
 * @param {SweepAxis} sweep
 * @param {number} cursor
 * @param {import('./series.js').OnVictim} onVictim
 */
function readout({lines}, {points, series}, cursor, onVictim) {
	const {label, timelines} = points[cursor]
	const row = (/** @type {Value} */ value, /** @type {Series} */ s) => h('tr', {},
		h('th', {scope: 'row'}, seriesName(s, value, false)),
		h('td', {}, valueText(value, onVictim)),
		h('td', {class: value.failed ? 'bad' : 'muted'}, value.half),
	)
	return h('div', {class: 'readout'},
		h('p', {}, `At ${label}`, timelines && ' · ', timelinesLink(timelines)),
		h('table', {}, h('tbody', {}, lines.map((line, i) => row(line[cursor], series[i])))),
	)
}
