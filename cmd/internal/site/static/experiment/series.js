// What line charts and bar charts show alike.

import {linkButton, marker} from '../lib/components.js'
import {h} from '../lib/dom.js'

/** @import {Series, Value, Victim} from './api.js' */
/** @typedef {(victim: Victim) => void} OnVictim */

/**
 * The marker and the name of a series, with one of its values. The name links to the timelines of a value that has its
 * own, and a starved share opens its worst request.
 * @param {Series} series
 * @param {Value} value
 * @param {OnVictim} onVictim
 */
export function reading({title, short, style}, {text, interval, timelines, worst, failed, optimum}, onVictim) {
	const name = h('abbr', {title}, short)
	return h('p', {class: 'reading'},
		optimum ? h('span', {class: `ringed ${style.colour}`, role: 'img', 'aria-label': 'optimum'}, marker(style)) : marker(style),
		timelines ? h('a', {href: `#${timelines}`}, name) : name,
		h('b', {}, worst ? linkButton(text, () => onVictim(worst), `${text} starved: show the worst request`) : text),
		h('span', {class: failed ? 'bad' : 'muted'}, interval),
	)
}

/** @param {string} [link] */
export const timelinesLink = link => link && h('a', {href: `#${link}`}, 'timelines')

/** @param {number} fraction */
export const percent = fraction => `${+(100 * fraction).toFixed(2)}%`
