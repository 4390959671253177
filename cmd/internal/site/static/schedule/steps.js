// The debugger: its controls, a lane for each transaction, and the sentence that explains the current step.

import {icon} from '../lib/components.js'
import {h} from '../lib/dom.js'
import {upcoming} from './disclosure.js'
import {table} from './table.js'

/** @import {Run} from './api.js' */
/** @import {Player} from './player.js' */

/** On a narrow screen, time runs downwards. */
export const verticalLanes = matchMedia('(max-width: 759px)')

/**
 * @param {Run} run
 * @param {Player} player
 * @param {{reveals?: boolean}} options reveals also shows what happens in the later steps
 */
export function stepper(run, player, {reveals = false} = {}) {
	const shown = reveals ? [...run.steps.keys()] : [...Array(player.index + 1).keys(), ...upcoming(run.steps, player.index)]
	const step = run.steps[player.index]
	const layout = verticalLanes.matches ? 'vertical' : run.transcript ? 'vertical transcript' : 'horizontal'
	return h('section', {class: 'card debugger', 'aria-label': 'Steps'},
		controls(run, player),
		h('div', {class: `track ${layout}`, tabindex: 0, role: 'group', 'aria-label': 'Lanes'},
			h('ol', {class: 'lanes', style: `--lanes: ${Number(run.lanes.length)}`},
				h('li', {class: 'names', 'aria-hidden': true},
					run.lanes.map((lane, i) => h('b', {style: inLane(i)}, lane.name, lane.detail && h('small', {}, lane.detail)))),
				shown.map(i => stepItem(run, i, player, !reveals && i > player.index)),
			),
		),
		h('p', {class: 'explain', 'aria-live': 'polite'}, step.lead && h('b', {}, `${step.lead}: `), step.sentence),
		step.output && table(step.output),
	)
}

/**
 * The buttons are never disabled, so that they keep the focus at either end.
 * @param {Run} run
 * @param {Player} player
 */
function controls(run, player) {
	const {index, isAtEnd, isPlaying} = player, step = run.steps[index]
	return h('div', {class: 'row controls'},
		h('button', {type: 'button', class: 'button back', 'aria-disabled': index === 0, onclick: () => player.goTo(index - 1)}, icon('back'), 'Back'),
		h('button', {type: 'button', class: 'button primary', 'aria-disabled': isAtEnd, onclick: () => player.goTo(index + 1)}, 'Step', icon('step')),
		h('button', {type: 'button', class: 'button play', onclick: () => player.toggle()},
			icon(isPlaying ? 'pause' : 'play'), isPlaying ? 'Pause' : isAtEnd ? 'Replay' : 'Play'),
		h('span', {class: 'position wide'}, step.position),
		h('small', {class: 'push wide'}, h('kbd', {}, '←'), ' back ', h('kbd', {}, '→'), ' step ', h('kbd', {}, 'space'), ' play'),
	)
}

/**
 * The first track of the grid has the labels. Number keeps a forged response of the sandbox out of the style.
 * @param {number} lane
 */
const inLane = lane => `--track: ${Number(lane) + 2}`

/**
 * @param {Run} run
 * @param {number} index
 * @param {Player} player
 * @param {boolean} isLater hides the outcome
 */
function stepItem(run, index, player, isLater) {
	const step = run.steps[index], isCurrent = index === player.index
	return h('li', {class: isLater && 'later', 'aria-current': isCurrent ? 'step' : undefined, onclick: () => player.goTo(index)},
		h('small', {}, step.number > 0 && h('span', {class: 'number'}, step.number), !isLater && step.again && h('span', {class: 'wide'}, step.again)),
		!isLater && step.waiting.map(lane => h('i', {key: lane, class: 'blocked', style: inLane(lane)})),
		h('button', {key: 'op', type: 'button', class: `op ${isLater ? '' : step.tone}`, style: inLane(step.lane), tabindex: -1},
			h('span', {class: 'visually-hidden'}, `${run.lanes[step.lane].name}: `),
			h('code', {}, step.notRun && !isLater ? h('s', {}, step.op) : step.op),
			h('span', {}, isLater ? '?' : step.outcome),
		),
	)
}

/**
 * Scrolls the lanes, but not the page, if the current step is at their edge or beyond it.
 * @param {HTMLElement} root
 */
export function revealCurrentStep(root) {
	const track = root.querySelector('.track'), op = root.querySelector('[aria-current=step] .op')
	if (!track || !op) return
	const outer = track.getBoundingClientRect(), inner = op.getBoundingClientRect()
	track.scrollBy({
		left: distanceToCentre([inner.left, inner.right], [outer.left, outer.right]),
		top: distanceToCentre([inner.top, inner.bottom], [outer.top, outer.bottom]),
	})
}

/** The names of the lanes cover this much of one edge. */
const edgeMargin = 60

/**
 * Returns the distance that centres one interval in another, or 0 if it is well inside already.
 * @type {(inner: [number, number], outer: [number, number]) => number}
 */
const distanceToCentre = ([from, to], [min, max]) => from > min + edgeMargin && to < max - edgeMargin ? 0 : (from + to - min - max) / 2
