// The geometry of a story's chart, which does not depend on the cursor.

import {Labels, widthOf} from './labels.js'
import {Scale} from './scale.js'
import {lengthText} from './time.js'

/** @import {Arrow, Mark, Span, Step, Story} from './api.js' */

const laneHeight = 33
const firstLane = 21
const margin = 28

/** @type {((a: Step, b: Step) => number)[]} */
const orders = [
	(a, b) => Math.sign(a.marks.length) - Math.sign(b.marks.length) || b.label.length - a.label.length,
	(a, b) => Math.sign(b.marks.length) - Math.sign(a.marks.length) || b.label.length - a.label.length,
	(a, b) => b.label.length - a.label.length,
	(a, b) => a.at - b.at,
	(a, b) => b.at - a.at,
]

export class Layout {
	/**
	 * @param {Story} story
	 * @param {number} frameWidth the chart is wider if its events need that
	 */
	constructor(story, frameWidth) {
		this.story = story
		this.frameWidth = frameWidth
		this.scale = new Scale(story, margin, frameWidth - margin)
		this.width = Math.max(frameWidth, Math.round(this.scale.right + margin))
		this.bottom = this.y(story.lanes.length - 1) + 20
		this.height = this.bottom + 16

		// Labels take their places one after the other. No order suits all stories, so the best of several applies.
		const [best] = orders.map(order => this.#placeLabels(order)).toSorted((a, b) => a.cost - b.cost)
		this.barLabels = best.bars
		this.stepLabels = best.steps
		this.captions = this.#captionAxis()
	}

	/** @param {number} lane */
	y(lane) { return firstLane + lane * laneHeight }

	/**
	 * Returns the ends of a span. One that outlasts the story reaches the edge of the chart.
	 * @param {Span} span
	 */
	extent({from, to}) { return {left: this.x(from), right: this.x(to)} }

	/** @param {number} time */
	x(time) { return time < this.scale.start ? 0 : time > this.scale.end ? this.width : this.scale.x(time) }

	/**
	 * Returns the ends of an arrow. It stops short of its lane, to leave room for a mark.
	 * @param {Arrow} arrow
	 */
	ends(arrow) {
		const from = {x: this.x(arrow.from), y: this.y(arrow.sender)}, to = {x: this.x(arrow.to), y: this.y(arrow.receiver)}
		const share = 1 - 5 / Math.max(Math.hypot(to.x - from.x, to.y - from.y), 5)
		return {from, to: {x: from.x + (to.x - from.x) * share, y: from.y + (to.y - from.y) * share}}
	}

	/** @param {(a: Step, b: Step) => number} order applies after the faults and the outcome */
	#placeLabels(order) {
		const labels = new Labels({left: 0, top: 0, right: this.width, bottom: this.bottom + 1})
		this.#reserveShapes(labels)
		const bars = this.story.bars.map(bar => this.#placeBarLabel(labels, bar))
		for (const bar of this.story.bars.filter(other => other.inDoubt)) {
			const {left, right} = this.extent(bar), y = this.y(bar.lane)
			labels.reserve({left, right, top: y - 7, bottom: y + 7})
		}
		const labelled = this.story.steps.filter(step => step.label).toSorted((a, b) => Number(!a.tone) - Number(!b.tone) || order(a, b))
		const steps = new Map(labelled.map(step => {
			const width = widthOf(step.label)
			const places = step.marks.length > 0 ? this.#aroundMarks(step.marks, width) : step.arrows.flatMap(arrow => this.#alongArrow(arrow, width))
			return [step, labels.place(width, places)]
		}))
		return {bars, steps, cost: labels.cost}
	}

	/** @param {Labels} labels */
	#reserveShapes(labels) {
		for (const {arrows, marks} of this.story.steps) {
			for (const {from, to} of arrows.map(arrow => this.ends(arrow))) labels.avoidLine(from, to)
			for (const mark of marks) {
				const x = this.x(mark.at), y = this.y(mark.lane)
				labels.reserve({left: x - 6, right: x + 6, top: y - 6, bottom: y + 6})
			}
		}
	}

	/**
	 * The label of a transaction in doubt is inside its bar if it fits. Others are beside the bar, or above it.
	 * @param {Labels} labels
	 * @param {import('./api.js').Bar} bar
	 */
	#placeBarLabel(labels, bar) {
		const {left, right} = this.extent(bar), y = this.y(bar.lane), width = widthOf(bar.label)
		const room = right - left - width - 12
		const along = (/** @type {number} */ height) => [0.5, 0.65, 0.35, 0.8, 0.2, 1, 0].map(share => ({x: left + 6 + width / 2 + room * share, y: height}))
		const beside = [{x: left - width / 2 - 6, y}, {x: right + width / 2 + 6, y}].filter(({x}) => x > width / 2 && x < this.width - width / 2)
		const inside = room > 0 ? along(y) : []
		return labels.place(width, bar.inDoubt ? [...inside, ...along(y + 15), ...along(y - 15)] : [...beside, ...along(y + 11), ...along(y - 11)])
	}

	/**
	 * @param {Mark[]} marks
	 * @param {number} width
	 */
	#aroundMarks(marks, width) {
		const shifts = [0, width / 2 - 6, 6 - width / 2, width / 2 + 8, -width / 2 - 8]
		return marks.flatMap(mark => {
			const x = this.x(mark.at), y = this.y(mark.lane)
			const beside = [{x: x + width / 2 + 10, y}, {x: x - width / 2 - 10, y}]
			const stacked = shifts.flatMap(shift => [{x: x + shift, y: y - 14}, {x: x + shift, y: y + 14}])
			// A label that is centred on a neighbouring mark would seem to belong to that.
			const neighbours = this.story.steps.flatMap(step => step.marks).filter(other => other.lane === mark.lane).map(other => this.x(other.at))
			const isClear = (/** @type {{x: number}} */ place) => neighbours.every(other => Math.abs(other - place.x) >= Math.abs(x - place.x))
			return [...stacked.filter(isClear), ...beside, ...stacked.filter(place => !isClear(place))]
		})
	}

	/**
	 * @param {Arrow} arrow
	 * @param {number} width
	 */
	#alongArrow(arrow, width) {
		const from = {x: this.x(arrow.from), y: this.y(arrow.sender)}, to = {x: this.x(arrow.to), y: this.y(arrow.receiver)}
		const crossed = Math.max(Math.abs(arrow.receiver - arrow.sender), 1)
		// The label stands between two lanes, and clears the slope of the arrow.
		const shares = Array.from({length: crossed}, (_, i) => (i + 0.5) / crossed).toSorted((a, b) => Math.abs(a - 0.5) - Math.abs(b - 0.5))
		const clearance = width / 2 + 5 + (to.x - from.x) / (crossed * laneHeight) * 7
		const beside = shares.flatMap(share => [-clearance, clearance].map(shift => ({x: from.x + (to.x - from.x) * share + shift, y: from.y + (to.y - from.y) * share})))
		const outwards = to.y > from.y ? 13 : -13
		return [...beside, {x: to.x, y: to.y + outwards}, {x: from.x, y: from.y - outwards}]
	}

	/** Returns the captions of the time axis: the lengths of the pauses, and the times of as many events as fit. */
	#captionAxis() {
		const labels = new Labels({left: 0, top: -10, right: this.width, bottom: 10})
		const pauses = this.scale.pauses.map(pause => {
			const {left, right} = this.extent(pause), length = lengthText(pause.to - pause.from), long = `${length}, compressed`
			return {x: (left + right) / 2, text: widthOf(long) < right - left + 10 ? long : `+${length}`, padding: 0}
		})
		const digits = this.scale.end - this.scale.start < 1e7 ? 4 : 3
		const events = this.story.steps.map(step => ({x: this.x(step.at), text: `${(step.at / 1e9).toFixed(digits)} s`, padding: 44}))
		return [...pauses, ...events].flatMap(({x, text, padding}) => {
			const width = widthOf(text)
			return labels.place(width + padding, [{x, y: 0}]) ? [{x, text, width}] : []
		})
	}
}
