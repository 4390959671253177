// Places the labels of a chart so that none covers another.

/** @typedef {{left: number, top: number, right: number, bottom: number}} Box */
/** @typedef {{x: number, y: number}} Point */

const lineHeight = 14
const costOfOmission = 100
const context = /** @type {CanvasRenderingContext2D} */ (document.createElement('canvas').getContext('2d'))
context.font = `600 14px ${getComputedStyle(document.body).fontFamily}`

/**
 * Returns the width of a label. It assumes bold type, which a label has while its event is the current one.
 * @param {string} text
 */
export const widthOf = text => context.measureText(text).width

/**
 * @param {Box} a
 * @param {Box} b
 */
const overlap = (a, b) => a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom

/** Labels keeps track of the space that is taken. */
export class Labels {
	/** How bad the places are that the labels have got. */
	cost = 0
	/** @type {Box[]} no label may cover these */
	#solid = []
	/** @type {Point[]} points of lines, which a label covers only for lack of a better place */
	#lines = []
	#bounds

	/** @param {Box} bounds */
	constructor(bounds) {
		this.#bounds = bounds
	}

	/** @param {Box} box */
	reserve(box) { this.#solid.push(box) }

	/**
	 * @param {Point} from
	 * @param {Point} to
	 */
	avoidLine(from, to) {
		const points = Math.ceil(Math.hypot(to.x - from.x, to.y - from.y) / 4) + 1
		for (let i = 0; i <= points; i++) this.#lines.push({x: from.x + (to.x - from.x) * i / points, y: from.y + (to.y - from.y) * i / points})
	}

	/**
	 * Takes the best place for a label, and returns its centre. It returns undefined if no place is free.
	 * @param {number} width
	 * @param {Point[]} centres the possible places, in order of preference
	 */
	place(width, centres) {
		const {left, top, right, bottom} = this.#bounds
		let best
		for (const [rank, wanted] of centres.entries()) {
			const centre = {x: Math.min(Math.max(wanted.x, left + width / 2), right - width / 2), y: wanted.y}
			const box = {left: centre.x - width / 2 - 2, right: centre.x + width / 2 + 2, top: centre.y - lineHeight / 2, bottom: centre.y + lineHeight / 2}
			if (best && rank >= best.cost) break
			if (box.top < top || box.bottom > bottom || this.#solid.some(other => overlap(box, other))) continue
			const covered = this.#lines.filter(({x, y}) => box.left < x && x < box.right && box.top < y && y < box.bottom).length
			const cost = rank + 8 * covered
			if (!best || cost < best.cost) best = {cost, centre, box}
		}
		if (best) this.reserve(best.box)
		this.cost += best?.cost ?? costOfOmission
		return best?.centre
	}
}
