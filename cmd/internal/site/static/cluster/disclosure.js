// What the view may show while the outcome is hidden. Nothing may tell what happens after the cursor, so that a lecturer
// can ask. The faults stay, because they are the question.

/** @import {Lane, Span} from './api.js' */

/**
 * Returns the parts of some periods up to a time.
 * @template {Span} S
 * @param {S[]} spans
 * @param {number} horizon
 */
export const spansSoFar = (spans, horizon) => spans.filter(span => span.from <= horizon).map(span => ({...span, to: Math.min(span.to, horizon)}))

/**
 * Returns the role of a lane, which is not "old" or "new" until the lane has lost or won its leadership.
 * @param {Lane} lane
 * @param {number} start of the story
 * @param {number} horizon
 */
export function roleSoFar({role, firstRole, leads}, start, horizon) {
	const hasChanged = leads.flatMap(({from, to}) => [from, to]).some(time => start < time && time <= horizon)
	return hasChanged ? role : firstRole ?? role
}
