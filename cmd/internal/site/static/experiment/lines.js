// A line chart with a cursor. It is drawn in percentages, so it takes any width while its text keeps its size.

import {h} from '../lib/dom.js'
import {percent, reading, timelinesLink} from './series.js'

/** @import {Chart, Mark, Point, Series, SweepAxis, Value} from './api.js' */
/** @typedef {{x: number, mark: Mark}} Vertex */

const maxMarkers = 9 // A line with more points has markers only at the cursor, and where they carry a symbol.

/**
 * @param {Chart} chart
 * @param {SweepAxis} sweep
 * @param {import('./cursor.js').Cursor} sharedCursor
 * @param {import('./series.js').OnVictim} onVictim
 */
export function lineChart(chart, sweep, sharedCursor, onVictim) {
	const {points, series} = sweep, cursor = sharedCursor.index(sweep)
	const spoken = `${points[cursor].label}: ${chart.lines.map((line, i) => `${series[i].title} ${line[cursor].text}`).join(', ')}`
	const description = {'aria-label': `${chart.title} by ${sweep.title}`, 'aria-valuetext': spoken}
	// The solid line comes first, so that it shows through the gaps of the dashed ones.
	const bottomUp = [...series.keys()].toSorted((a, b) => series[a].style.dash.localeCompare(series[b].style.dash))
	const markers = (/** @type {Point} */ point, /** @type {number} */ j) => {
		const values = chart.lines.map(line => line[j]), showAll = points.length <= maxMarkers || j === cursor
		const shown = bottomUp.filter(i => showAll || values[i].optimum || values[i].failed || values[i].unsteady)
		return shown.map(i => pointMarker(values[i], point, series[i]))
	}
	return h('div', {class: 'plot'},
		h('svg', {...sharedCursor.slider(sweep), ...description, class: 'picture'},
			h('rect', {class: 'target', x: -12, y: -8, height: '120%'}),
			h('svg', {viewBox: '0 0 100 100', preserveAspectRatio: 'none'},
				h('path', {class: 'grid', d: chart.ticks.map(({at}) => `M0 ${100 - 100 * at}H100`).join('')}),
				h('path', {class: 'cursor', d: `M${100 * points[cursor].at} 0V100`}),
				bottomUp.map(i => curves(segmentsOf(chart.lines[i], points), series[i], series.length)),
			),
			points.map(markers),
			h('g', {'text-anchor': 'end'}, chart.ticks.map(({at, label}) => h('text', {x: -14, y: percent(1 - at), dy: 4}, label))),
			h('g', {'text-anchor': 'middle'},
				points.map(({at, label, tick}, i) => tick && h('text', {class: i === cursor ? 'picked' : undefined, x: percent(at), y: '100%', dy: 18}, label)),
			),
		),
		h('p', {class: 'axis-title note'}, sweep.title),
		// The values at the cursor stand below the chart, where they cover no data.
		h('div', {class: 'readout'},
			h('p', {class: 'muted'}, `At ${points[cursor].label}`, points[cursor].timelines && ' · ', timelinesLink(points[cursor].timelines)),
			chart.lines.map((line, i) => reading(series[i], line[cursor], onVictim)),
		),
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
	const maxBands = 4, minBar = .04, cap = 'm-1 0h2', arrow = 'm-1-4 1 4 1-4'
	const y = (/** @type {number} */ at) => (100 - 100 * at).toFixed(2)
	const through = (/** @type {Vertex[]} */ vertices, /** @type {'at' | 'low' | 'high'} */ level) => vertices.map(({x, mark}) => `${100 * x} ${y(mark[level])}`).join(' ')
	const bars = segments.flat().filter(({mark}) => mark.high - mark.low > minBar)
	return h('g', {class: style.colour},
		count <= maxBands && h('path', {class: 'band', d: segments.map(s => `M${through(s, 'high')} ${through(s.toReversed(), 'low')}z`).join('')}),
		h('path', {class: 'spread', d: bars.map(({x, mark}) => `M${100 * x - 1} ${y(mark.high)}h2m-1 0V${y(mark.low)}${mark.open ? arrow : cap}`).join('')}),
		h('path', {class: `line ${style.dash}`, d: segments.map(s => `M${through(s, 'at')}`).join('')}),
	)
}

/**
 * @param {Value} value
 * @param {Point} point
 * @param {Series} series
 */
function pointMarker({mark, failed, unsteady, optimum}, point, {style, weak}) {
	return mark && h('svg', {x: percent(point.at), y: percent(1 - mark.at)}, h('g', {class: style.colour},
		h('path', {class: weak ? 'point hollow' : 'dot', d: style.marker, transform: 'scale(.85)'}),
		optimum && h('circle', {class: 'optimum', r: 8}),
		(failed || unsteady) && h('text', {class: failed ? 'failed' : undefined, y: -7, 'text-anchor': 'middle'}, failed ? '×' : '~'),
	))
}
