// The cursor that the line charts of a page share.

/** @import {Point} from './api.js' */
/** @typedef {PointerEvent & {currentTarget: Element}} ChartEvent */

/**
 * Cursor follows a pointer that hovers over a chart, and then returns to the point that was selected by a click or a key.
 * It could otherwise not stay on a point while the pointer travels to the link in the readout.
 */
export class Cursor {
	#onChange
	/** @type {number | undefined} */
	selected
	/** @type {number | undefined} */
	#hovered

	/** @param {() => void} onChange */
	constructor(onChange) { this.#onChange = onChange }

	/**
	 * Returns the index of the point under the cursor or, on a page of bars, that of the selected group.
	 * @param {import('./api.js').SweepAxis} [sweep]
	 */
	index(sweep) { return sweep ? Math.min(this.#hovered ?? this.selected ?? sweep.cursor, sweep.points.length - 1) : this.selected ?? 0 }

	/**
	 * Returns the attributes that make an element, which spans the axis, move the cursor.
	 * @param {import('./api.js').SweepAxis} sweep
	 */
	slider(sweep) {
		const {points} = sweep, index = this.index(sweep), last = points.length - 1
		const onpointer = (/** @type {ChartEvent} */ event) => {
			const point = nearest(event, points)
			this.#set(event.buttons ? point : this.selected, point)
		}
		const onkeydown = (/** @type {KeyboardEvent} */ event) => {
			const target = {ArrowLeft: index - 1, ArrowDown: index - 1, ArrowRight: index + 1, ArrowUp: index + 1, Home: 0, End: last}[event.key]
			if (target === undefined) return
			event.preventDefault()
			this.#set(Math.min(Math.max(target, 0), last), undefined)
		}
		return {
			role: 'slider', tabindex: 0, 'aria-valuemin': 0, 'aria-valuemax': last, 'aria-valuenow': index,
			onkeydown, onpointerdown: onpointer, onpointermove: onpointer, onpointerleave: () => this.#set(this.selected, undefined),
		}
	}

	/**
	 * @param {number | undefined} selected
	 * @param {number | undefined} hovered
	 */
	#set(selected, hovered) {
		if (selected === this.selected && hovered === this.#hovered) return
		this.selected = selected
		this.#hovered = hovered
		this.#onChange()
	}
}

/**
 * @param {ChartEvent} event
 * @param {Point[]} points
 */
function nearest({clientX, currentTarget}, points) {
	const {left, width} = currentTarget.getBoundingClientRect()
	const distances = points.map(({at}) => Math.abs(left + at * width - clientX))
	return distances.indexOf(Math.min(...distances))
}
