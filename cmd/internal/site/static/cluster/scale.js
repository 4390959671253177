// The time axis of a story. Messages take milliseconds and elections take seconds, so long pauses are compressed.

/** @import {Story} from './api.js' */

/** A pause is compressed if it is this many times longer than a typical message takes. */
const longPause = 5
/** No other interval is drawn longer than this many messages. */
const longestInterval = 1.5
/** Two marks of one lane are at least this far apart, in messages. */
const markDistance = 0.5
const pauseWidth = 66
const captionWidth = 90
/** The chart grows beyond its frame, and scrolls, if a typical message would be narrower than this. */
const leastMessageWidth = 26
const greatestMessageWidth = 240

export class Scale {
	/** @type {{from: number, to: number}[]} the compressed periods */
	pauses = []
	/** @type {number[]} */
	#times
	/** @type {number[]} */
	#positions

	/**
	 * @param {Story} story
	 * @param {number} left
	 * @param {number} right the preferred end; see the property right
	 */
	constructor({steps, latency: message}, left, right) {
		const arrows = steps.flatMap(step => step.arrows), marks = steps.flatMap(step => step.marks)
		const times = [...steps.map(step => step.at), ...arrows.flatMap(arrow => [arrow.from, arrow.to]), ...marks.map(mark => mark.at)]
		this.#times = [...new Set(times)].toSorted((a, b) => a - b)

		/** @type {Map<number, number>} where each lane has its latest mark, in messages */
		const lastMarks = new Map()
		let total = 0
		const lengths = this.#times.slice(1).map((to, i) => {
			const from = this.#times[i], isPause = to - from > longPause * message
			const lanes = marks.filter(mark => mark.at === to).map(mark => mark.lane)
			if (isPause) {
				this.pauses.push({from, to})
				lastMarks.clear()
			}
			const clearances = lanes.map(lane => (lastMarks.get(lane) ?? -Infinity) + markDistance - total)
			const length = isPause ? 0 : Math.max(Math.min((to - from) / message, longestInterval), ...clearances)
			total += length
			for (const lane of lanes) lastMarks.set(lane, total)
			return isPause ? undefined : length
		})
		// The longest pause gets room for a caption that explains them all, if there is enough.
		const longest = Math.max(...this.pauses.map(({from, to}) => to - from)), available = right - left - this.pauses.length * pauseWidth
		const extra = this.pauses.length > 0 && available - captionWidth > total * leastMessageWidth ? captionWidth : 0
		const unit = Math.min(Math.max((available - extra) / (total || 1), leastMessageWidth), greatestMessageWidth)
		this.#positions = [left]
		for (const [i, length] of lengths.entries()) {
			const pause = pauseWidth + (this.#times[i + 1] - this.#times[i] === longest ? extra : 0)
			this.#positions.push(this.#positions[i] + (length === undefined ? pause : length * unit))
		}
	}

	get start() { return this.#times[0] }
	get end() { return this.#times[this.#times.length - 1] }
	get right() { return this.#positions[this.#positions.length - 1] }

	/** @param {number} time */
	x(time) { return interpolate(this.#times, this.#positions, time) }
}

/**
 * Evaluates the piecewise linear function through some points, which is constant beyond them.
 * @param {number[]} inputs in ascending order
 * @param {number[]} outputs
 * @param {number} input
 */
function interpolate(inputs, outputs, input) {
	const i = inputs.findLastIndex(other => other <= input)
	if (i < 0 || i === inputs.length - 1) return outputs[Math.max(i, 0)]
	return outputs[i] + (outputs[i + 1] - outputs[i]) * (input - inputs[i]) / (inputs[i + 1] - inputs[i])
}
