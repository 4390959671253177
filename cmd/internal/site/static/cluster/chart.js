// Draws the sequence chart of a story.

import {h} from '../lib/dom.js'
import {roleSoFar, spansSoFar} from './disclosure.js'
import {widthOf} from './labels.js'
import {seconds} from './time.js'

/** @import {Bar, Mark, Span, Step} from './api.js' */
/** @import {Cursor} from './cursor.js' */
/** @import {Layout} from './layout.js' */

/**
 * The names of the lanes, which stay in place while the chart scrolls.
 * @param {Layout} layout
 * @param {number} horizon
 */
export const laneNames = (layout, horizon) => h('ul', {class: 'lanes', 'aria-label': 'Lanes'},
	layout.story.lanes.map((lane, i) => h('li', {style: `top: ${layout.y(i)}px`}, h('b', {}, lane.name), h('small', {}, roleSoFar(lane, layout.scale.start, horizon)))),
)

/**
 * @param {Layout} layout
 * @param {Cursor} cursor
 */
export function chart(layout, cursor) {
	const {story, width, height, bottom} = layout, {horizon} = cursor
	const steps = cursor.hidesFuture ? story.steps.slice(0, cursor.step + 1) : story.steps
	// A label beyond the cursor would tell how long its bar lasts.
	const isLabelled = (/** @type {Bar} */ bar, /** @type {number} */ i) =>
		bar.to <= horizon || bar.from <= horizon && (layout.barLabels[i]?.x ?? 0) + widthOf(bar.label) / 2 <= layout.x(horizon)
	const stateOf = (/** @type {number} */ i) => i === cursor.step ? 'current' : i > cursor.step ? 'later' : ''
	return h('svg', {class: 'figure', width, height, role: 'img', 'aria-label': `The messages of T${story.txn}. The buttons Previous and Next event describe each.`},
		h('marker', {id: 'tip', markerUnits: 'userSpaceOnUse', markerWidth: 8, markerHeight: 8, refX: 7, refY: 4, orient: 'auto'}, h('path', {d: 'M0 .5L8 4 0 7.5z'})),
		h('g', {}, spansSoFar(layout.scale.pauses, horizon).filter(pause => layout.x(pause.to) - layout.x(pause.from) > 8).map(pause => {
			const {left, right} = layout.extent(pause)
			return h('rect', {class: 'gap', x: left + 4, y: 4, width: right - left - 8, height: bottom - 8})
		})),
		h('g', {}, story.lanes.map((_, i) => laneLines(layout, i, horizon))),
		h('g', {}, spansSoFar(story.bars, horizon).map(bar => {
			const {left, right} = layout.extent(bar), y = layout.y(bar.lane)
			return bar.inDoubt ? h('rect', {class: 'held', x: left, y: y - 8, width: right - left, height: 16, rx: 3}) : h('path', {class: 'waiting', d: `M${left} ${y}H${right}`})
		})),
		axis(layout, cursor),
		h('g', {}, steps.map((step, i) => h('g', {class: `step ${stateOf(i)}`}, arrows(layout, step)))),
		h('g', {}, story.bars.map((bar, i) => isLabelled(bar, i) && label(layout.barLabels[i], bar.label, bar.inDoubt ? 'waits doubt' : 'waits'))),
		h('g', {}, steps.map((step, i) => h('g', {class: `step ${stateOf(i)} ${step.tone ?? ''}`, onclick: () => cursor.moveToStep(i)},
			h('title', {}, step.title),
			arrows(layout, step, 'target'),
			step.marks.map(mark => symbol(layout, mark)),
			label(layout.stepLabels.get(step), step.label, ''),
		))),
	)
}

/**
 * @param {Layout} layout
 * @param {number} index
 * @param {number} horizon
 */
function laneLines(layout, index, horizon) {
	const {leads, faulty} = layout.story.lanes[index], y = layout.y(index)
	const line = (/** @type {Span[]} */ spans) => spansSoFar(spans, horizon).map(span => layout.extent(span)).map(({left, right}) => `M${left} ${y}H${right}`).join('')
	return h('g', {},
		h('path', {class: 'lane', d: `M0 ${y}H${layout.width}`}),
		h('path', {class: 'leads', d: line(leads)}),
		h('path', {class: 'faulty', d: line(faulty)}),
	)
}

/**
 * @param {Layout} layout
 * @param {Step} step
 * @param {string} className
 */
const arrows = (layout, step, className = 'message') => step.arrows.map(arrow => {
	const {from, to} = layout.ends(arrow)
	return h('path', {class: `${className} ${arrow.lost ? 'lost' : ''}`, d: `M${from.x} ${from.y}L${to.x} ${to.y}`})
})

/**
 * @param {Layout} layout
 * @param {Mark} mark
 */
function symbol(layout, {at, lane: index, shape}) {
	const x = layout.x(at), y = layout.y(index)
	if (shape === 'cross') return h('path', {class: shape, d: `M${x - 5} ${y - 5}l10 10m0-10l-10 10`})
	if (shape === 'ring' || shape === 'dot') return h('circle', {class: shape, cx: x, cy: y, r: 5})
	return h('rect', {class: shape, x: x - 5, y: y - 5, width: 10, height: 10, rx: 2})
}

/**
 * @param {import('./labels.js').Point | undefined} centre
 * @param {string} text
 * @param {string} className
 */
const label = (centre, text, className) => centre && h('text', {class: `label ${className}`, x: centre.x, y: centre.y + 5}, text)

/**
 * The time axis with the cursor, whose time displaces the captions near it.
 * @param {Layout} layout
 * @param {Cursor} cursor
 */
function axis(layout, {time, horizon}) {
	const shown = layout.scale.start <= time && time <= layout.scale.end
	const x = layout.x(time), text = seconds(time), y = layout.height - 3
	const isClear = (/** @type {{x: number, width: number}} */ caption) => !shown || Math.abs(caption.x - x) > (caption.width + widthOf(text)) / 2 + 4
	return h('g', {},
		layout.captions.map(caption => caption.x <= layout.x(horizon) && isClear(caption) && h('text', {class: 'middle', x: caption.x, y}, caption.text)),
		shown && [h('path', {class: 'now', d: `M${x} 4V${layout.bottom}`}), h('text', {class: 'middle strong', x, y}, text)],
	)
}
