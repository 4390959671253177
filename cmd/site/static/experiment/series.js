// What line charts and bar charts show alike.

import {linkButton, marker} from '../lib/components.js'
import {h} from '../lib/dom.js'

/** @import {Series, Value, Victim} from './api.js' */
/** @typedef {(victim: Victim) => void} OnVictim */

/** A longer name leaves too little room for the data. */
export const maxNameLength = 20

/**
 * The marker and the name of a series. The name links to the timelines of a value that has its own.
 * @param {Series} series
 * @param {Value} value
 * @param {boolean} abbreviate shows the short name even where there is room
 */
export function seriesName({title, short, style}, {timelines}, abbreviate) {
	const name = title === short ? title : [!abbreviate && h('span', {class: 'long'}, title), h('abbr', {class: abbreviate ? undefined : 'short', title}, short)]
	return [marker(style), timelines ? h('a', {href: `#${timelines}`, title: 'Show its timelines'}, name) : name]
}

/**
 * The text of a value. A starved share opens its worst request.
 * @param {Value} value
 * @param {OnVictim} onVictim
 */
export const valueText = ({text, worst}, onVictim) => worst ? linkButton(text, () => onVictim(worst), `${text} starved: show the worst request`) : text

/** @param {string} [link] */
export const timelinesLink = link => link && h('a', {href: `#${link}`}, 'timelines')

/** @param {number} fraction */
export const percent = fraction => `${+(100 * fraction).toFixed(2)}%`
