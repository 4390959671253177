// A line chart with a cursor. It is drawn in percentages, so it takes any width while its text keeps its size.

import {h} from '../lib/dom.js'
import {maxNameLength, percent, seriesName, timelinesLink} from './series.js'

/** @import {Chart, Mark, Point, Series, SweepAxis, Value} from './api.js' */
/** @typedef {{x: number, mark: Mark}} Vertex */

const maxMarkers = 25 // on one line

/**
 * @param {Chart} chart
 * @param {SweepAxis} sweep
 * @param {import('./cursor.js').Cursor} sharedCursor
 */
export function lineChart(chart, sweep, sharedCursor) {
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
		cursor >= 0 && readout(chart, sweep, cursor, freeCorner(segments.flat(), series)),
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
 * Returns the CSS classes of a corner in which the readout covers no line, or "below" if there is none.
 * @param {Vertex[][]} segments
 * @param {Series[]} series
 */
function freeCorner(segments, series) {
	const longestName = Math.max(...series.map(({title, short}) => (title.length > maxNameLength ? short : title).length))
	const width = (6.2 * longestName + 112) / 366, height = (16 * series.length + 24) / 170 // as fractions of a typical plot
	const samples = segments.flatMap(segment => segment.flatMap((to, i) => {
		const from = segment[i - 1] ?? to
		return [.2, .4, .6, .8, 1].map(t => ({x: from.x + t * (to.x - from.x), y: from.mark.at + t * (to.mark.at - from.mark.at)}))
	}))
	const corners = [{top: true, left: true}, {top: false, left: true}, {top: true, left: false}, {top: false, left: false}]
	const free = corners.find(({top, left}) => !samples.some(({x, y}) => (left ? x : 1 - x) < width && (top ? 1 - y : y) < height))
	return free && width < .8 && height < .7 ? `${free.top ? 'top' : 'bottom'}-${free.left ? 'left' : 'right'}` : 'below'
}

/**
 * Lists the values at the cursor.
 * @param {Chart} chart
 * @param {SweepAxis} sweep
 * @param {number} cursor
 * @param {string} corner
 */
function readout({lines}, {points, series}, cursor, corner) {
	const {label, timelines} = points[cursor]
	const row = (/** @type {Value} */ value, /** @type {Series} */ s) => h('tr', {},
		h('th', {scope: 'row'}, seriesName(s, value, corner !== 'below' && s.title.length > maxNameLength)),
		h('td', {}, value.text),
		h('td', {class: value.failed ? 'bad' : 'muted'}, value.half),
	)
	return h('div', {class: `readout ${corner}`},
		h('p', {}, `At ${label}`, timelines && ' · ', timelinesLink(timelines)),
		h('table', {}, h('tbody', {}, lines.map((line, i) => row(line[cursor], series[i])))),
	)
}
