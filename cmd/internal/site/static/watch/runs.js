// Combines the plan, the finished runs and the previous comparison into what each card shows.

import {protocolNamed} from '../lib/catalog.js'

/**
 * @import {Axis, Card, CardGrade, Character, Outcome} from './api.js'
 * @import {Recording} from './runner.js'
 */

/**
 * @typedef {object} RunState
 * @property {number} index
 * @property {string} title
 * @property {import('../lib/api.js').Style} style
 * @property {Outcome | undefined} outcome
 * @property {string | undefined} error why the run has no outcome
 * @property {boolean} stale the outcome belongs to earlier settings
 * @property {Recording | undefined} recording
 * @property {boolean} staleRecording
 * @property {Axis | undefined} axis
 * @property {boolean[]} leads
 * @property {CardGrade | undefined} grade in an exercise
 *
 * @typedef {Card & Character & RunState} Run
 */

/**
 * @param {import('./state.js').ComparisonState} state
 * @param {Record<string, Character>} characters
 * @returns {Run[]}
 */
export function runsOf({plan, current, previous, staleOutcomes}, characters) {
	return plan.cards.map((card, index) => {
		const protocol = protocolNamed(card.protocol)
		if (!protocol) throw new Error(`the catalog lacks the protocol ${card.protocol}`)
		const fresh = current?.outcomes[index], standing = current?.summary?.cards[index]
		const before = previous.plan.cards.at(index)
		const outcome = fresh ?? (before?.protocol === card.protocol && before.variant === card.variant ? staleOutcomes[index] : undefined)
		const freshRecording = fresh ?? current?.previews?.[index], recording = freshRecording ?? outcome
		return {
			...card,
			...characters[card.protocol],
			index,
			title: protocol.title,
			...card.name && card.name !== protocol.title && {title: card.name, abbreviation: protocol.title},
			style: card.style ?? protocol.style,
			variant: standing?.variant ?? card.variant,
			outcome,
			error: current?.errors?.[index],
			stale: outcome !== fresh,
			recording,
			staleRecording: recording !== freshRecording,
			axis: standing?.axis ?? recording?.axis,
			leads: standing?.leads ?? [],
			grade: current?.summary?.grade?.cards[index],
		}
	})
}

/**
 * Returns the axis of the timelines, if they all have the same.
 * @param {Run[]} runs
 */
export function sharedAxis(runs) {
	const axes = runs.flatMap(run => run.axis ?? [])
	return axes.every(axis => axis.span === axes[0].span) ? axes.at(0) : undefined
}
