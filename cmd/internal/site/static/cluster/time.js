// Simulated times, which are in nanoseconds.

export const millisecond = 1e6
export const second = 1e9

/**
 * @param {number} time
 * @param {number} digits after the point
 */
export const seconds = (time, digits = 3) => `${(time / second).toFixed(digits)} s`

/**
 * Returns a length of time with three significant digits.
 * @param {number} length
 */
export const lengthText = length => length >= 0.9995 * second ? `${(length / second).toPrecision(3)} s` : `${(length / millisecond).toPrecision(3)} ms`

/**
 * Returns the last item that is not later than a time.
 * @template {{at: number}} Item
 * @param {Item[]} items
 * @param {number} time
 */
export const latest = (items, time) => items.findLast(item => item.at <= time)

/**
 * @param {{from: number, to: number}} span
 * @param {number} time
 */
export const contains = (span, time) => span.from <= time && time < span.to

/**
 * Returns the smallest of 1, 2, 5, 10, 20 and so on that is at least a given interval.
 * @param {number} least
 */
export function roundInterval(least) {
	const power = 10 ** Math.floor(Math.log10(least))
	return power * ([1, 2, 5].find(factor => factor * power >= least) ?? 10)
}
